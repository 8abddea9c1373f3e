package io.swarmdns.transport.udp;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.swarmdns.testkit.time.Poll;
import io.swarmdns.transport.Engines;
import io.swarmdns.transport.FakeRelay;
import io.swarmdns.transport.Frontends;
import io.swarmdns.transport.Queries;
import io.swarmdns.transport.TestFrontends;
import io.swarmdns.transport.UdpContract;
import io.swarmdns.transport.core.FrontendCounters;
import io.swarmdns.transport.core.FrontendCounters.Counter;
import io.swarmdns.transport.core.IoTransport;
import io.swarmdns.transport.core.Relay;
import io.swarmdns.zone.answer.QueryCounters;
import io.swarmdns.zone.answer.Responder;
import io.swarmdns.zone.answer.ResponderSettings;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
@Tag("slow")
class NativeUdpListenerTest extends UdpContract {
  private static final int QUERIES_PER_ROUND = 100_000;
  private static final int ROUNDS_MAX = 20;
  private static final int IN_FLIGHT = 20;

  /// Allows 0.01 bytes per query for the event loop's periodic work.
  private static final long ALLOWED_BYTES = 1000;

  @Override
  public IoTransport transport() {
    return IoTransport.NATIVE;
  }

  @Test
  void autoIsNative() throws IOException {
    assertEquals(IoTransport.NATIVE, IoTransport.AUTO.resolve());
  }

  @Test
  void aWildcardAnswersFromAddressesThatNoInterfaceLists() throws IOException {
    TestFrontends options = TestFrontends.on(address("0.0.0.0", 0)).withTransport(transport());
    try (Frontends frontends =
            options.start(Engines::withoutZones, Relay.NONE, Engines::recordLoopFailure);
        DatagramSocket client = new DatagramSocket()) {
      int port = frontends.udpAddresses().getFirst().getPort();
      client.setSoTimeout(5000);
      for (String asked : new String[] {"127.0.0.2", "127.9.8.7", "127.0.0.1"}) {
        send(client, Queries.query(9), asked, port);
        assertEquals(InetAddress.ofLiteral(asked), receivePacket(client).getAddress());
      }
    }
  }

  /// However answers are batched, each answer must be complete and must come from the address that
  /// was queried.
  @Test
  void batchedAnswersHaveTheRightSourceAndDestination() throws Exception {
    TestFrontends options =
        TestFrontends.on(address("0.0.0.0", 0), address("::", 0))
            .withTransport(transport())
            .withEventLoops(1);
    try (Frontends frontends =
            options.start(Engines::withoutZones, Relay.NONE, Engines::recordLoopFailure);
        DatagramSocket one = new DatagramSocket();
        DatagramSocket other = new DatagramSocket()) {
      for (int round = 0; round < 50; round++) {
        for (int id = 0; id < 60; id++) {
          InetSocketAddress asked = destination(frontends, id);
          String server = asked.getAddress().getHostAddress();
          send(id % 2 == 0 ? one : other, query(id), server, asked.getPort());
        }
        for (int i = 0; i < 60; i++) {
          DatagramSocket client = i % 2 == 0 ? one : other;
          client.setSoTimeout(5000);
          DatagramPacket packet = receivePacket(client);
          byte[] answer = Arrays.copyOf(packet.getData(), packet.getLength());
          int id = Queries.id(answer);
          assertEquals(i % 2, id % 2);
          assertEquals(destination(frontends, id), packet.getSocketAddress());
          byte[] query = query(id);
          assertArrayEquals(question(query), question(answer));
        }
      }
      awaitTotal(3000, frontends, Counter.UDP_ANSWERED);
    }
  }

  private static InetSocketAddress destination(Frontends frontends, int id) {
    List<InetSocketAddress> wildcards = frontends.udpAddresses();
    return switch (id % 3) {
      case 0 -> address("127.0.0.1", wildcards.getFirst().getPort());
      case 1 -> address("127.0.0.2", wildcards.getFirst().getPort());
      default -> address("::1", wildcards.getLast().getPort());
    };
  }

  private static byte[] query(int id) {
    return Queries.query(id, "w".repeat(1 + id % 5));
  }

  private static byte[] question(byte[] message) {
    return Arrays.copyOfRange(message, Queries.HEADER_BYTES, message.length);
  }

  @Test
  void aWildcardSendsLateAnswersFromAddressesThatNoInterfaceLists() throws Exception {
    FakeRelay relay = new FakeRelay();
    TestFrontends options = TestFrontends.on(address("0.0.0.0", 0)).withTransport(transport());
    try (Frontends frontends =
            options.start(Engines::withRemoteZones, relay, Engines::recordLoopFailure);
        DatagramSocket client = new DatagramSocket()) {
      int port = frontends.udpAddresses().getFirst().getPort();
      client.setSoTimeout(5000);
      send(client, Queries.query(9), "127.9.8.7", port);
      relay.next().answer();
      assertEquals(InetAddress.ofLiteral("127.9.8.7"), receivePacket(client).getAddress());
    }
  }

  @Test
  void ipv4AndIpv6WildcardsAreIndependent() throws IOException {
    try (Frontends v4 =
        TestFrontends.on(address("0.0.0.0", 0))
            .start(Engines::withoutZones, Relay.NONE, Engines::recordLoopFailure)) {
      int port = v4.udpAddresses().getFirst().getPort();
      TestFrontends options = TestFrontends.on(address("::", port));
      try (Frontends v6 =
              options.start(Engines::withoutZones, Relay.NONE, Engines::recordLoopFailure);
          DatagramSocket client = new DatagramSocket()) {
        assertAnswered(client, "127.0.0.1", port, 1);
        assertAnswered(client, "::1", port, 2);
        assertEquals(1, total(v4, Counter.UDP_RECEIVED));
        assertEquals(1, total(v6, Counter.UDP_RECEIVED));
      }
    }
  }

  @Test
  void anUnexpectedEventLoopExitIsReported() throws Exception {
    TestFrontends options =
        TestFrontends.on(address("127.0.0.1", 0)).withTransport(transport()).withEventLoops(1);
    CountDownLatch lost = new CountDownLatch(1);
    Frontends frontends = options.start(Engines::withoutZones, Relay.NONE, lost::countDown);
    // A graceful close is impossible after an event loop has terminated, so a real node must exit.
    frontends.loops().getFirst().eventLoop().shutdownGracefully(0, 1, TimeUnit.SECONDS).get();
    assertTrue(lost.await(5, TimeUnit.SECONDS));
  }

  /// Code allocates until the JIT compiler has compiled it, and the number of warm-up rounds
  /// depends on the machine.
  @Test
  @Timeout(600) // JIT compilation can take minutes on a busy machine
  void aHundredThousandQueriesAllocateNothingOnceCompiled() throws Exception {
    TestFrontends options =
        TestFrontends.on(address("127.0.0.1", 0)).withTransport(transport()).withEventLoops(1);
    AtomicLong thread = new AtomicLong();
    try (Frontends frontends =
            options.start(() -> onThread(thread), Relay.NONE, Engines::recordLoopFailure);
        DatagramSocket client = new DatagramSocket()) {
      client.setSoTimeout(5000);
      int port = frontends.udpAddresses().getFirst().getPort();
      long allocated = Long.MAX_VALUE;
      for (int round = 0; round < ROUNDS_MAX && allocated > ALLOWED_BYTES; round++) {
        long before = allocatedBytes(thread.get());
        exchange(client, port, QUERIES_PER_ROUND);
        allocated = allocatedBytes(thread.get()) - before;
      }
      assertTrue(
          allocated <= ALLOWED_BYTES,
          allocated + " bytes allocated for " + QUERIES_PER_ROUND + " queries");
    }
  }

  private static Responder onThread(AtomicLong thread) {
    thread.set(Thread.currentThread().threadId());
    return Engines.withoutZones();
  }

  private static long allocatedBytes(long thread) {
    return ((ThreadMXBean) ManagementFactory.getThreadMXBean()).getThreadAllocatedBytes(thread);
  }

  private static void exchange(DatagramSocket client, int port, int queries) throws IOException {
    byte[] query = Queries.query(1);
    for (int done = 0; done < queries; done += IN_FLIGHT) {
      for (int i = 0; i < IN_FLIGHT; i++) {
        send(client, query, "127.0.0.1", port);
      }
      for (int i = 0; i < IN_FLIGHT; i++) {
        receivePacket(client);
      }
    }
  }

  /// The queries are delayed in the socket's receive queue, not by slow processing.
  @Test
  void socketQueueTimeAndDropsAreCounted() throws Exception {
    var stalled = new Semaphore(0);
    var zones = new ServedZones(new ZoneStore(new NameHash(131), ZoneValidator.NONE));
    Supplier<Responder> engines =
        () ->
            new Responder(
                zones,
                ResponderSettings.DEFAULT,
                new QueryCounters(),
                _ -> stalled.acquireUninterruptibly());
    var options =
        TestFrontends.on(address("127.0.0.1", 0)).withTransport(transport()).withEventLoops(1);
    try (var frontends = options.start(engines, Relay.NONE, Engines::recordLoopFailure);
        var client = new DatagramSocket()) {
      int sent = 100_000;
      try {
        for (int i = 0; i < sent; i++) {
          send(
              client, Queries.query(i), "127.0.0.1", frontends.udpAddresses().getFirst().getPort());
        }
        Thread.sleep(100);
      } finally {
        stalled.release(sent);
      }
      var counters = frontends.counters().getFirst();
      Poll.until(
          "every datagram is counted",
          () ->
              counters.value(Counter.UDP_RECEIVED) + counters.value(Counter.UDP_RECEIVE_FULL)
                  == sent);
      assertTrue(counters.value(Counter.UDP_RECEIVE_FULL) > 0);
      long unmeasured =
          counters.value(Counter.UDP_RECEIVED) - counters.waitedLongerThan(Duration.ofMillis(50));
      assertTrue(unmeasured <= FrontendCounters.SAMPLE_INTERVAL, "" + unmeasured);
    }
  }
}
