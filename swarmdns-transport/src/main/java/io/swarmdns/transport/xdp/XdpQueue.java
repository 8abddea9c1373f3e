package io.swarmdns.transport.xdp;

import io.netty.channel.IoEvent;
import io.netty.channel.IoRegistration;
import io.netty.channel.epoll.EpollIoHandle;
import io.netty.channel.epoll.EpollIoOps;
import io.netty.channel.unix.FileDescriptor;
import io.netty.util.concurrent.Future;
import io.swarmdns.transport.core.DnsEventLoop;
import io.swarmdns.transport.core.FrontendCounters;
import io.swarmdns.transport.core.FrontendCounters.Counter;
import io.swarmdns.transport.core.MessageLimits;
import io.swarmdns.transport.core.MessageTap;
import io.swarmdns.transport.core.QueryDispatcher;
import io.swarmdns.transport.core.ReturnPath;
import io.swarmdns.transport.udp.DatagramRing;
import io.swarmdns.transport.udp.NativeUdpListener;
import io.swarmdns.zone.answer.Batch;
import io.swarmdns.zone.memory.Memory;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Answers the queries of one [XdpSocket] on an event loop, with at most one system call per batch
/// and without allocating. Deferred responses, responses above the MTU and responses that find the
/// transmit ring full leave through the loop's UDP sockets. Confined to the loop's thread, except
/// for [#start] and [#stop].
final class XdpQueue implements EpollIoHandle {
  private static final Logger LOG = LoggerFactory.getLogger(XdpQueue.class);
  private static final int BATCH_MAX = MessageLimits.UDP_BATCH_MAX;

  /// After this many batches, the event loop serves its other sockets.
  private static final int BATCHES_PER_WAKEUP_MAX = 32;

  private static final long MAINTENANCE_MILLIS = 100;

  private final XdpSocket socket;
  private final DnsEventLoop loop;
  private final List<NativeUdpListener> listeners;
  private final FrontendCounters counters;
  private final QueryDispatcher dispatcher;
  private final Batch batch = new Batch(Batch.Transport.UDP, BATCH_MAX);

  /// The received frames. After [#load], the index is the slot in the batch.
  private final long[] queries = new long[BATCH_MAX];

  private final int[] lengths = new int[BATCH_MAX];
  private final long[] responses = new long[BATCH_MAX];
  private @Nullable IoRegistration registration;
  private @Nullable Future<?> maintenance;
  private long drops;

  @SuppressWarnings("UnusedVariable") // keeps the JIT compiler from removing the prefetch loads
  private int prefetched;

  /// @param listeners the UDP sockets of one event loop, which then also serves this queue
  XdpQueue(XdpSocket socket, List<NativeUdpListener> listeners) {
    this.socket = socket;
    this.listeners = listeners;
    this.loop = listeners.getFirst().loop();
    this.counters = loop.counters();
    this.dispatcher =
        new QueryDispatcher(
            loop,
            Batch.Transport.UDP,
            MessageTap.Protocol.UDP,
            slot -> new UnbufferedPath(listenerOf(slot).returnPath(batch, slot)),
            DatagramRing.ANSWER_BYTES);
  }

  /// Blocks until the event loop is polling the socket.
  void start() {
    var registered = loop.eventLoop().register(this).syncUninterruptibly().getNow();
    loop.eventLoop().submit(() -> onRegistered(registered)).syncUninterruptibly();
  }

  private void onRegistered(IoRegistration registered) {
    registration = registered;
    registered.submit(EpollIoOps.EPOLLIN);
    loop.add(this::answerBatch);
    maintenance =
        loop.eventLoop()
            .scheduleWithFixedDelay(this::maintain, 0, MAINTENANCE_MILLIS, TimeUnit.MILLISECONDS);
  }

  @Override
  public FileDescriptor fd() {
    return socket.fd();
  }

  @Override
  public void handle(IoRegistration ignored, IoEvent event) {
    for (int i = 0; i < BATCHES_PER_WAKEUP_MAX && answerBatch() > 0; i++) {}
  }

  /// Returns the number of frames received.
  private int answerBatch() {
    int received = fd().isOpen() ? socket.receive(queries, lengths) : 0;
    if (received > 0) {
      prefetch(received);
      // One batch of frames is never transmitted, so that the engine always has response buffers.
      int transmitMax = socket.reclaimFrames() - BATCH_MAX;
      load(received);
      dispatcher.answer(batch);
      respond(transmitMax);
      socket.flush();
    }
    return received;
  }

  /// Another core or the network card wrote the frames. A tight loop overlaps their cache misses.
  private void prefetch(int received) {
    int sum = 0;
    for (int i = 0; i < received; i++) {
      sum += Memory.getByte(queries[i]) + Memory.getByte(queries[i] + lengths[i]);
    }
    prefetched = sum;
  }

  private void load(int received) {
    counters.add(Counter.UDP_RECEIVED, received);
    counters.add(Counter.XDP_RECEIVED, received);
    batch.clear();
    for (int i = 0; i < received; i++) {
      long query = queries[i];
      int payloadBytes = UdpFrame.payloadLength(query, lengths[i]);
      if (payloadBytes == UdpFrame.MALFORMED) {
        counters.add(Counter.XDP_DROPPED_MALFORMED, 1);
      } else if (UdpFrame.sourcePort(query) == 0) {
        counters.add(Counter.UDP_DROPPED_PORT_ZERO, 1);
      } else {
        long response = socket.allocateFrame();
        int slot = UdpFrame.addTo(batch, query, payloadBytes, response);
        queries[slot] = query;
        responses[slot] = response;
      }
    }
  }

  private void respond(int transmitMax) {
    int transmitted = 0;
    for (int slot = 0; slot < batch.size(); slot++) {
      int length = batch.answerLength(slot);
      long response = responses[slot];
      if (length > 0 && transmitted < transmitMax && UdpFrame.fitsMtu(queries[slot], length)) {
        socket.transmit(response, UdpFrame.writeHeaders(queries[slot], response, length));
        transmitted++;
        continue;
      }
      if (length > 0) {
        counters.add(Counter.XDP_ANSWERED_BY_SOCKET, 1);
        listenerOf(slot).sendResponse(batch, slot);
      } else if (batch.relayedTo(slot) == Batch.NOT_RELAYED) {
        counters.add(Counter.UDP_UNANSWERED, 1);
      }
      socket.freeFrame(response);
    }
    counters.add(Counter.UDP_ANSWERED, transmitted);
    counters.add(Counter.XDP_ANSWERED, transmitted);
  }

  /// Returns the socket that would have received a query without XDP.
  private NativeUdpListener listenerOf(int slot) {
    int port = UdpFrame.destinationPort(queries[slot]);
    for (int i = 0; i < listeners.size(); i++) {
      if (listeners.get(i).accepts(batch.localHigh(slot), batch.localLow(slot), port)) {
        return listeners.get(i);
      }
    }
    throw new IllegalStateException("XDP redirected a query without a listener on port " + port);
  }

  /// Retries responses that the interface did not accept, and counts the kernel's drops.
  private void maintain() {
    socket.flush();
    long before = drops;
    drops = Math.max(before, socket.drops());
    counters.add(Counter.UDP_RECEIVE_FULL, drops - before);
  }

  /// Answers the remaining queries and closes the socket. The program must no longer redirect.
  void stop() {
    if (!loop.eventLoop().isShuttingDown()) {
      loop.eventLoop().submit(this::drainAndClose).awaitUninterruptibly();
    }
  }

  private void drainAndClose() {
    while (answerBatch() > 0) {}
    close();
  }

  @Override
  public void close() {
    if (maintenance != null) {
      maintenance.cancel(false);
    }
    try {
      socket.close();
    } catch (IOException e) {
      LOG.warn("cannot close an AF_XDP socket", e);
    }
    if (registration != null) {
      registration.cancel();
    }
  }

  /// Sends each message immediately. The sockets of an event loop share one [DatagramRing], so a
  /// buffered message could leave through the socket of the next deferred response.
  private record UnbufferedPath(ReturnPath path) implements ReturnPath {
    @Override
    public void write(byte[] message) {
      path.write(message);
      path.flush();
    }

    @Override
    public void flush() {}
  }
}
