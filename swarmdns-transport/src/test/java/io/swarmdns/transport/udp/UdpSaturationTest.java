package io.swarmdns.transport.udp;

import static io.swarmdns.transport.UdpContract.address;
// after
import static io.swarmdns.transport.UdpContract.awaitTotal;
import static io.swarmdns.transport.UdpContract.receivePacket;
import static io.swarmdns.transport.UdpContract.send;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.netty.channel.IoEventLoop;
import io.swarmdns.testkit.time.Poll;
import io.swarmdns.transport.Engines;
import io.swarmdns.transport.Frontends;
import io.swarmdns.transport.Queries;
import io.swarmdns.transport.StreamClient;
import io.swarmdns.transport.TestFrontends;
import io.swarmdns.transport.core.FrontendCounters.Counter;
import io.swarmdns.transport.core.IoTransport;
import io.swarmdns.transport.core.MessageTap;
import io.swarmdns.transport.core.Relay;
import io.swarmdns.zone.answer.Batch;
import io.swarmdns.zone.answer.QueryCounters;
import io.swarmdns.zone.answer.Responder;
import io.swarmdns.zone.answer.ResponderSettings;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneBuilder;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.DatagramSocket;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// Tests the transitions of a UDP socket between epoll and polling.
///
/// A flood must keep the socket full on any machine. The event loop therefore sends it itself:
/// after each batch, it sends as many new queries as it has answered.
@EnabledOnOs(OS.LINUX)
@Tag("slow")
@Timeout(600) // JIT compilation can take minutes on a busy machine
class UdpSaturationTest {
  private static final long SEED = 20270105;
  private static final long ENDLESS = Long.MAX_VALUE / 2;

  /// More than a batch, but few enough for the default socket buffer.
  private static final int WAITING = 2 * DatagramRing.SLOTS;

  private static final DomainName ORIGIN = DomainName.parse("example");

  private final ZoneStore store = new ZoneStore(new NameHash(132), ZoneValidator.NONE);
  private final ByteBuffer floodQuery =
      ByteBuffer.allocateDirect(512).put(Queries.query(1, "none")).flip();
  private final AtomicLong unsent = new AtomicLong();
  private final AtomicLong receivedAtTcpQuery = new AtomicLong();
  private final AtomicBoolean failsOnce = new AtomicBoolean();
  private DatagramChannel flooder;
  private Frontends frontends;
  private long loopThread;

  @BeforeEach
  void start() throws IOException {
    var options =
        TestFrontends.on(address("127.0.0.1", 0))
            .withTransport(IoTransport.NATIVE)
            .withEventLoops(1);
    reload(0);
    frontends =
        Frontends.start(
            options.options(),
            this::newResponder,
            FailingTap::new,
            Relay.NONE,
            Engines::recordLoopFailure);
    flooder = DatagramChannel.open().connect(frontends.udpAddresses().getFirst());
  }

  @AfterEach
  void stop() throws IOException {
    frontends.close();
    flooder.close();
  }

  private Responder newResponder() {
    loopThread = Thread.currentThread().threadId();
    return new Responder(store, ResponderSettings.DEFAULT, new QueryCounters(), this::afterBatch);
  }

  /// Throws outside the query engine, where nothing catches the error.
  private final class FailingTap implements MessageTap {

    @Override
    public void answered(Protocol protocol, Batch batch) {
      if (failsOnce.getAndSet(false)) {
        throw new IllegalStateException("a failure that the test has requested");
      }
    }
  }

  private void afterBatch(Batch answered) {
    if (answered.transport() == Batch.Transport.UDP) {
      sendFlood(answered.size());
    } else {
      receivedAtTcpQuery.set(received());
    }
  }

  private void sendFlood(int queries) {
    try {
      for (int i = 0; i < queries && unsent.get() > 0; i++) {
        flooder.write(floodQuery.rewind());
        unsent.decrementAndGet();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private IoEventLoop eventLoop() {
    return frontends.loops().getFirst().eventLoop();
  }

  private void startFlood(long queries) {
    eventLoop()
        .submit(() -> {
          unsent.set(queries);
          sendFlood(WAITING);
        })
        .syncUninterruptibly();
  }

  /// Loads a zone version in which the address of `www` is the version's number.
  private void reload(int number) {
    byte[] soa = new byte[2 + 5 * Integer.BYTES];
    ByteBuffer.wrap(soa).putInt(2, number + 1);
    byte[] www = DomainName.parse("www.example").wire();
    byte[] address = ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    try (var zone = new ZoneBuilder(ZoneId.of(ORIGIN), store.hasher())) {
      zone.record(ORIGIN.wire(), ORIGIN.wireLength(), RrType.SOA, 60, soa, 0, soa.length, 0);
      zone.record(www, www.length, RrType.A, 60, address, 0, address.length, 0);
      store.commit(List.of(new ZoneChange.Replace(zone.build())));
    }
  }

  private static int versionIn(byte[] response) {
    return ByteBuffer.wrap(response).getInt(response.length - Integer.BYTES);
  }

  private int queryByUdp() throws IOException {
    try (var client = new DatagramSocket()) {
      client.setSoTimeout(10_000);
      send(client, Queries.query(2), "127.0.0.1", frontends.udpAddresses().getFirst().getPort());
      var packet = receivePacket(client);
      return versionIn(Arrays.copyOf(packet.getData(), packet.getLength()));
    }
  }

  private int queryByTcp() throws IOException {
    try (var client = StreamClient.connect(frontends.tcpAddresses().getFirst())) {
      client.send(Queries.framed(3));
      return versionIn(client.receive());
    }
  }

  private long received() {
    return frontends.counters().getFirst().value(Counter.UDP_RECEIVED);
  }

  private void awaitReceived(long total) {
    while (received() < total) {
      LockSupport.parkNanos(100_000);
      assertFalse(Thread.interrupted(), "the socket is silent after " + received() + " datagrams");
    }
  }

  /// Returns whether an epoll instance of this process watches the server's UDP socket.
  private boolean isWatchedByEpoll() {
    try (var descriptors = Files.newDirectoryStream(Path.of("/proc/self/fdinfo"))) {
      String entry = " ino:%x ".formatted(socketInode());
      for (var descriptor : descriptors) {
        try {
          if (Files.readString(descriptor).contains(entry)) {
            return true;
          }
        } catch (IOException _) {
          // The descriptor has been closed meanwhile.
        }
      }
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private long socketInode() throws IOException {
    String local = ": 0100007F:%04X ".formatted(frontends.udpAddresses().getFirst().getPort());
    var sockets = Files.readAllLines(Path.of("/proc/self/net/udp"));
    String line = sockets.stream().filter(row -> row.contains(local)).findFirst().orElseThrow();
    return Long.parseLong(line.strip().split(" +", -1)[9]);
  }

  /// The floods end before, at and after the point at which the socket leaves epoll.
  @Test
  void everyQueryIsAnsweredWhileFloodsAndSilenceAlternate() throws Exception {
    var random = new Random(SEED);
    long sent = 0;
    for (int round = 1; round <= 1000; round++) {
      String message = "seed %d, round %d".formatted(SEED, round);
      int queries =
          random.nextBoolean() ? random.nextInt(1500) : DatagramRing.SLOTS * random.nextInt(20);
      startFlood(queries);
      reload(round);
      assertEquals(round, queryByTcp(), message);
      awaitReceived(sent + queries);
      Thread.sleep(random.nextInt(3));

      assertEquals(round, queryByUdp(), message);
      assertEquals(round, queryByTcp(), message);
      sent += queries + 1;
    }
    awaitTotal(sent, frontends, Counter.UDP_ANSWERED);
  }

  @Test
  void aSocketIsOutsideEpollOnlyDuringAFlood() throws Exception {
    assertTrue(isWatchedByEpoll());

    startFlood(ENDLESS);
    Poll.until("the socket leaves epoll", () -> !isWatchedByEpoll());
    startFlood(0);

    Poll.until("the socket returns to epoll", this::isWatchedByEpoll);
    assertEquals(0, queryByUdp());
  }

  @Test
  void aFailureOutsideEpollDoesNotSilenceTheSocket() throws Exception {
    startFlood(ENDLESS);
    Poll.until("the socket leaves epoll", () -> !isWatchedByEpoll());

    failsOnce.set(true);
    Poll.until("a batch fails", () -> !failsOnce.get());
    startFlood(0);

    assertEquals(0, queryByUdp());
  }

  /// Netty interrupts a series of tasks only after a second, which would be thousands of batches.
  @Test
  void theEventLoopReadsItsOtherSocketsBetweenTurns() throws Exception {
    try (var client = StreamClient.connect(frontends.tcpAddresses().getFirst())) {
      startFlood(ENDLESS);
      awaitReceived(10_000);

      long fewest = Long.MAX_VALUE;
      for (int i = 0; i < 5; i++) {
        long before =
            eventLoop()
                .submit(() -> {
                  client.send(Queries.framed(3));
                  return received();
                })
                .get();
        assertEquals(0, versionIn(client.receive()));
        fewest = Math.min(fewest, receivedAtTcpQuery.get() - before);
      }
      assertTrue(fewest <= 512, "each TCP query waited for " + fewest + " datagrams");
    }
  }

  @Test
  void aFloodAllocatesNothingOnceCompiled() {
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    startFlood(ENDLESS);
    long allocated = Long.MAX_VALUE;
    for (int round = 0; round < 40 && allocated > 0; round++) {
      long before = threads.getThreadAllocatedBytes(loopThread);
      awaitReceived(received() + 50_000);
      allocated = threads.getThreadAllocatedBytes(loopThread) - before;
    }
    assertEquals(0, allocated);
  }
}
