package io.swarmdns.transport.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.swarmdns.testkit.time.Poll;
import io.swarmdns.transport.Engines;
import io.swarmdns.transport.FakeRelay;
import io.swarmdns.transport.Frontends;
import io.swarmdns.transport.Queries;
import io.swarmdns.transport.StreamClient;
import io.swarmdns.transport.TcpContract;
import io.swarmdns.transport.TestFrontends;
import io.swarmdns.transport.TestStreams;
import io.swarmdns.transport.UdpContract;
import io.swarmdns.transport.core.FrontendCounters.Counter;
import io.swarmdns.transport.core.IoTransport;
import io.swarmdns.transport.core.Relay;
import io.swarmdns.transport.core.StreamOptions;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class NativeTcpListenerTest extends TcpContract {
  private static final int QUERIES_PER_ROUND = 20_000;
  private static final int ROUNDS_MAX = 20;
  private static final int CONNECTIONS = 3_000;

  @Override
  public IoTransport transport() {
    return IoTransport.NATIVE;
  }

  /// The server neither reads from the connection nor has data to send, so only epoll can report
  /// the reset.
  @Test
  void aResetEndsAConnectionThatWaitsForOtherNodes() throws Exception {
    FakeRelay relay = new FakeRelay();
    StreamOptions patient =
        TestStreams.withIdleTimeout(TestStreams.DEFAULTS, StreamOptions.IDLE_TIMEOUT_MAX);
    try (Frontends frontends = start(patient, relay)) {
      StreamClient client = StreamClient.connect(frontends.tcpAddresses().getFirst());
      client.send(Queries.pipeline(0, 1000));
      relay.next();
      client.reset();
      awaitOpen(frontends, 0);
    }
  }

  /// One wakeup of the event loop reports the listener and then an idle connection. The first new
  /// connection evicts the idle one, and the second inherits its descriptor and its pending event.
  @Test
  void aConnectionIgnoresThePendingEventOfAnEvictedConnection() throws Exception {
    FakeRelay relay = new FakeRelay();
    TestFrontends options =
        TestFrontends.on(UdpContract.address("127.0.0.1", 0))
            .withTransport(transport())
            .withEventLoops(1)
            .withStreams(TestStreams.DEFAULTS.withMaxConnections(1));
    try (Frontends frontends =
            options.start(Engines::withRemoteZones, relay, Engines::recordLoopFailure);
        StreamClient idle = StreamClient.connect(frontends.tcpAddresses().getFirst())) {
      awaitOpen(frontends, 1);
      CountDownLatch released = blockEventLoop(frontends);
      try (StreamClient _ = StreamClient.connect(frontends.tcpAddresses().getFirst());
          StreamClient second = StreamClient.connect(frontends.tcpAddresses().getFirst())) {
        second.send(Queries.pipeline(0, 100)); // enough relayed queries to pause reading
        idle.send((byte) 0);
        released.countDown();
        relay.next().answer();
        assertEquals(0, Queries.id(second.receive()));
      }
    }
  }

  /// Returns when the first event loop is waiting for the returned latch.
  private static CountDownLatch blockEventLoop(Frontends frontends) throws InterruptedException {
    CountDownLatch blocked = new CountDownLatch(1);
    CountDownLatch released = new CountDownLatch(1);
    var loop = frontends.loops().getFirst().eventLoop();
    var _ =
        loop.submit(() -> {
          blocked.countDown();
          return released.await(Poll.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        });
    blocked.await();
    return released;
  }

  /// The event loop has thousands of connection resets pending before the datagram arrives.
  @Test
  void aDatagramDoesNotWaitForThousandsOfConnections() throws Exception {
    TestFrontends options =
        TestFrontends.on(UdpContract.address("127.0.0.1", 0))
            .withTransport(transport())
            .withEventLoops(1)
            .withStreams(
                TestStreams.withMaxConnectionsPerClient(TestStreams.DEFAULTS, CONNECTIONS));
    try (Frontends frontends =
            options.start(Engines::withoutZones, Relay.NONE, Engines::recordLoopFailure);
        DatagramSocket client = new DatagramSocket()) {
      client.connect(frontends.udpAddresses().getFirst());
      client.setSoTimeout(5000);
      long closed = CONNECTIONS;
      // Try several times, because this thread may be descheduled until all connections are closed.
      for (int round = 0; round < 5 && closed == CONNECTIONS; round++) {
        closed = closedBeforeAnAnswer(frontends, client);
      }
      assertTrue(
          closed < CONNECTIONS, "all connections were closed before the UDP query was answered");
    }
  }

  private static long closedBeforeAnAnswer(Frontends frontends, DatagramSocket client)
      throws Exception {
    List<StreamClient> connections = new ArrayList<>();
    for (int i = 0; i < CONNECTIONS; i++) {
      connections.add(StreamClient.connect(frontends.tcpAddresses().getFirst()));
    }
    awaitOpen(frontends, CONNECTIONS);
    CountDownLatch released = blockEventLoop(frontends);
    for (StreamClient connection : connections) {
      connection.reset(); // a normal close would occupy the port for a minute
    }
    byte[] query = Queries.query(1);
    client.send(new DatagramPacket(query, query.length));
    long before = UdpContract.total(frontends, Counter.TCP_CLOSED);
    released.countDown();
    client.receive(new DatagramPacket(new byte[512], 512));
    long closed = UdpContract.total(frontends, Counter.TCP_CLOSED) - before;
    awaitOpen(frontends, 0);
    return closed;
  }

  /// Netty's buffers allocate a measured 77 bytes per read and write, and pipelined queries share
  /// this cost.
  ///
  /// Code allocates more until the JIT compiler has compiled it, and the number of warm-up rounds
  /// depends on the machine.
  @ParameterizedTest
  @CsvSource({"1, 128", "20, 16"})
  @Timeout(600) // JIT compilation can take minutes on a busy machine
  void aQueryAllocatesAlmostNothingOnceCompiled(int pipelined, int bytesMax) throws Exception {
    TestFrontends options =
        TestFrontends.on(UdpContract.address("127.0.0.1", 0))
            .withTransport(transport())
            .withEventLoops(1);
    AtomicLong thread = new AtomicLong();
    try (Frontends frontends =
            options.start(
                () -> {
                  thread.set(Thread.currentThread().threadId());
                  return Engines.withoutZones();
                },
                Relay.NONE,
                Engines::recordLoopFailure);
        StreamClient client = StreamClient.connect(frontends.tcpAddresses().getFirst())) {
      long each = Long.MAX_VALUE;
      for (int round = 0; round < ROUNDS_MAX && each > bytesMax; round++) {
        long before = allocatedBytes(thread.get());
        exchange(client, pipelined);
        each = (allocatedBytes(thread.get()) - before) / QUERIES_PER_ROUND;
      }
      assertTrue(each <= bytesMax, each + " bytes allocated per query");
    }
  }

  private static void exchange(StreamClient client, int pipelined) throws IOException {
    byte[] queries = Queries.pipeline(1, pipelined);
    for (int done = 0; done < QUERIES_PER_ROUND; done += pipelined) {
      client.send(queries);
      for (int i = 0; i < pipelined; i++) {
        client.receive();
      }
    }
  }

  private static long allocatedBytes(long thread) {
    return ((ThreadMXBean) ManagementFactory.getThreadMXBean()).getThreadAllocatedBytes(thread);
  }
}
