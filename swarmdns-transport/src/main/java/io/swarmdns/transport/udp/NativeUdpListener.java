package io.swarmdns.transport.udp;

import io.netty.channel.IoEvent;
import io.netty.channel.IoRegistration;
import io.netty.channel.SingleThreadEventLoop;
import io.netty.channel.unix.FileDescriptor;
import io.netty.util.concurrent.Future;
import io.swarmdns.transport.core.ClientPrefix;
import io.swarmdns.transport.core.DnsEventLoop;
import io.swarmdns.transport.core.FrontendCounters;
import io.swarmdns.transport.core.FrontendCounters.Counter;
import io.swarmdns.transport.core.LinuxSyscalls;
import io.swarmdns.transport.core.LinuxUdpSocket;
import io.swarmdns.transport.core.MessageTap;
import io.swarmdns.transport.core.NativeListener;
import io.swarmdns.transport.core.QueryDispatcher;
import io.swarmdns.transport.core.ReturnPath;
import io.swarmdns.transport.core.TrustedProxies;
import io.swarmdns.transport.core.UdpLatencyProbe;
import io.swarmdns.transport.core.UdpOptions;
import io.swarmdns.zone.answer.Batch;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Serves DNS over UDP on one socket of one event loop, with direct system calls.
///
/// Each wakeup receives a batch of datagrams with one system call, passes them to the query engine,
/// and sends all responses with a second system call. This path does not allocate. Confined to its
/// event loop's thread.
///
/// While epoll watches a socket, the kernel calls epoll for every datagram that is received or
/// sent, which costs about 4 % of the throughput. A socket that never becomes empty needs no
/// wakeups, so it leaves epoll, and is polled until it is empty.
public final class NativeUdpListener extends NativeListener {
  private static final Logger LOG = LoggerFactory.getLogger(NativeUdpListener.class);

  /// The maximum number of batches per turn. The event loop then serves its other sockets,
  /// including TCP.
  private static final int BATCHES_PER_TURN_MAX = 4;

  /// The number of consecutive full turns after which the socket leaves epoll. Returning to epoll
  /// allocates a registration, which is not worthwhile for a short burst.
  private static final int FULL_TURNS_MIN = 2;

  /// The number of attempts to send into a full socket buffer before the rest of the batch is
  /// dropped. The event loop must not block, and a client retries if a response is lost.
  private static final int SEND_ATTEMPTS_MAX = 4;

  private final DnsEventLoop loop;
  private final FrontendCounters counters;
  private final DatagramRing ring;
  private final QueryDispatcher dispatcher;
  private final UdpLatencyProbe probe;
  private final TrustedProxies proxies;
  private final ClientPrefix bound;
  private final Runnable poll = this::poll;
  private final Runnable submitPoll = this::submitPoll;

  /// The number of consecutive turns that have not emptied the socket.
  private int fullTurns;

  private NativeUdpListener(
      DnsEventLoop loop,
      DatagramRing ring,
      InetSocketAddress address,
      FileDescriptor socket,
      TrustedProxies proxies) {
    super(socket, address);
    this.loop = loop;
    this.counters = loop.counters();
    this.ring = ring;
    this.proxies = proxies;
    this.bound = ClientPrefix.of(address.getAddress());
    this.probe = new UdpLatencyProbe(socket.intValue(), counters);
    this.dispatcher =
        new QueryDispatcher(
            loop,
            Batch.Transport.UDP,
            MessageTap.Protocol.UDP,
            slot -> new UdpReturnPath(ring.returnPath(slot)),
            DatagramRing.ANSWER_BYTES);
  }

  /// Opens a socket and starts answering queries on it. `ring` must be the ring of `loop`.
  public static NativeUdpListener open(
      DnsEventLoop loop,
      DatagramRing ring,
      InetSocketAddress address,
      UdpOptions options,
      TrustedProxies proxies)
      throws IOException {
    NativeUdpListener udp =
        new NativeUdpListener(loop, ring, address, LinuxUdpSocket.open(address, options), proxies);
    udp.listen(loop.eventLoop());
    loop.eventLoop().submit(() -> loop.add(udp::answerWaiting)).syncUninterruptibly();
    return udp;
  }

  public DnsEventLoop loop() {
    return loop;
  }

  public boolean usesProxyProtocol() {
    return !proxies.isEmpty();
  }

  /// Returns whether this socket receives the datagrams for a local address and port. Thread-safe.
  public boolean accepts(long high, long low, int port) {
    return port == address().getPort()
        && (address().getAddress().isAnyLocalAddress()
            ? ClientPrefix.isMapped(high, low) == ClientPrefix.isMapped(bound.high(), bound.low())
            : high == bound.high() && low == bound.low());
  }

  /// Sends the response to a query that bypassed this socket.
  public void sendResponse(Batch batch, int slot) {
    ring.adopt(batch, slot);
    send(ring.stage());
    ring.recycle(1);
  }

  /// Returns the path for deferred responses to a query that bypassed this socket.
  public ReturnPath returnPath(Batch batch, int slot) {
    byte[] path = ring.returnPath(ring.adopt(batch, slot));
    ring.recycle(1);
    return new UdpReturnPath(path);
  }

  @Override
  public void handle(IoRegistration ignored, IoEvent event) {
    fullTurns = answerTurn() ? fullTurns + 1 : 0;
    if (fullTurns == FULL_TURNS_MIN) {
      fullTurns = 0;
      leaveEpoll();
      pollAgain();
    }
  }

  /// Answers queries while epoll does not watch the socket, and returns to epoll once the socket is
  /// empty. After any failure the polling continues, because the socket would otherwise stay
  /// silent.
  private void poll() {
    boolean isWatched = false;
    try {
      if (fd().isOpen() && !answerTurn()) {
        joinEpoll(loop.eventLoop());
        isWatched = true;
      }
    } finally {
      if (!isWatched && fd().isOpen()) {
        pollAgain();
      }
    }
  }

  /// Schedules [#poll] for the event loop's next iteration. Netty runs each of its two task queues
  /// until that queue is empty, so a task that resubmitted itself would starve the other sockets. A
  /// timer would allocate.
  private void pollAgain() {
    ((SingleThreadEventLoop) loop.eventLoop()).executeAfterEventLoopIteration(submitPoll);
  }

  private void submitPoll() {
    loop.eventLoop().execute(poll);
  }

  /// Answers queries until the socket is empty or the turn ends.
  ///
  /// @return whether more datagrams are probably waiting
  private boolean answerTurn() {
    for (int i = 0; i < BATCHES_PER_TURN_MAX; i++) {
      // A partial batch usually means that the socket is empty. If not, epoll reports it again.
      if (answerBatch() < DatagramRing.SLOTS) {
        return false;
      }
    }
    return true;
  }

  /// Answers one batch of queued queries while the event loop is busy with other sockets.
  void answerWaiting() {
    if (fd().isOpen()) {
      var _ = answerBatch();
    }
  }

  /// Receives and answers one batch.
  ///
  /// @return the number of datagrams received, or -1 if there were none
  private int answerBatch() {
    int received = ring.receive(fd().intValue(), probe.batchMax(DatagramRing.SLOTS));
    if (received <= 0) {
      int errno = ring.errno();
      if (errno != LinuxSyscalls.EAGAIN && errno != LinuxSyscalls.EINTR) {
        counters.add(Counter.UDP_RECEIVE_FAILED, 1);
      }
      return -1;
    }
    counters.add(Counter.UDP_RECEIVED, received);
    ring.load(received, bound, proxies, counters);
    dispatcher.answer(ring.batch);
    int messages = ring.stage();
    int dealtWith = ring.answers(0, messages) + ring.batch.relayed();
    counters.add(Counter.UDP_UNANSWERED, ring.batch.size() - dealtWith);
    send(messages);
    ring.recycle(received);
    probe.answered(received);
    return received;
  }

  private void send(int staged) {
    int messages = staged;
    int done = 0;
    int attempts = 0;
    while (done < messages) {
      int sent = ring.send(fd().intValue(), done, messages - done);
      if (sent > 0) {
        counters.add(Counter.UDP_ANSWERED, ring.answers(done, sent));
        done += sent;
      } else if (isRetryable(ring.errno())) {
        if (++attempts == SEND_ATTEMPTS_MAX) {
          counters.add(Counter.UDP_SEND_FULL, ring.answers(done, messages - done));
          return;
        }
      } else if (ring.answers(done, 1) > 1 && isGsoUnsupported(ring.errno())) {
        LOG.info(
            "disabling UDP segmentation offload (GSO), because a segmented send failed: {}",
            LinuxSyscalls.message(ring.errno()));
        messages = ring.stageWithoutGso(done);
        done = 0;
      } else {
        // This client is unreachable. Continue with the remaining responses.
        counters.add(Counter.UDP_SEND_FAILED, ring.answers(done, 1));
        done++;
      }
    }
  }

  /// Returns whether the error means that the outgoing interface does not support GSO for this
  /// message.
  private static boolean isGsoUnsupported(int errno) {
    return errno == LinuxSyscalls.EIO
        || errno == LinuxSyscalls.EINVAL
        || errno == LinuxSyscalls.EMSGSIZE;
  }

  private static boolean isRetryable(int errno) {
    return errno == LinuxSyscalls.EAGAIN
        || errno == LinuxSyscalls.ENOBUFS
        || errno == LinuxSyscalls.EINTR;
  }

  @Override
  public Future<?> stop() {
    return loop.eventLoop().submit(this::drainAndClose);
  }

  private void drainAndClose() {
    if (fd().isOpen()) {
      for (int i = 0; i < BATCHES_PER_TURN_MAX && answerBatch() > 0; i++) {}
      close();
    }
  }

  /// Sends deferred responses through the same ring as immediate responses.
  private final class UdpReturnPath implements ReturnPath {
    /// The client's address and control message, from [DatagramRing#returnPath].
    private final byte[] path;

    private UdpReturnPath(byte[] path) {
      this.path = path;
    }

    @Override
    public void write(byte[] message) {
      ring.add(path, message);
      if (ring.batch.size() == DatagramRing.SLOTS) {
        flush();
      }
    }

    @Override
    public void flush() {
      int late = ring.batch.size();
      if (late > 0 && fd().isOpen()) {
        send(ring.stage());
      }
      ring.recycle(late);
    }
  }
}
