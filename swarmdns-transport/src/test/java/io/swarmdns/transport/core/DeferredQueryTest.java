package io.swarmdns.transport.core;

import static io.swarmdns.transport.UdpContract.address;
import static io.swarmdns.transport.UdpContract.total;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufAllocatorMetricProvider;
import io.swarmdns.transport.Engines;
import io.swarmdns.transport.FakeRelay;
import io.swarmdns.transport.Frontends;
import io.swarmdns.transport.Queries;
import io.swarmdns.transport.StreamClient;
import io.swarmdns.transport.TestFrontends;
import io.swarmdns.transport.TestStreams;
import io.swarmdns.transport.TlsContract;
import io.swarmdns.transport.UdpContract;
import io.swarmdns.transport.core.FrontendCounters.Counter;
import io.swarmdns.zone.name.Rcode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests responses that consist of many messages, such as zone transfers, over every type of
/// connection.
@Timeout(120)
@Tag("slow")
class DeferredQueryTest {
  private static final int MESSAGE_BYTES = 16 << 10;
  private static final int MANY = 5_000;
  private static final Duration SHORT = Duration.ofMillis(400);
  private static final int LONG_MILLIS = 10_000;
  private static final int SILENCE_MILLIS = 300;

  /// Longer than a test may take, so that a busy machine cannot cause a drain to cut off a
  /// response.
  private static final Duration DRAIN_TIMEOUT = Duration.ofMinutes(5);

  /// A generous upper bound for the data that the kernel buffers for a client that does not read.
  private static final int KERNEL_BYTES_MAX = 64 << 20;

  private static final int MEMORY_BYTES_MAX = 8 << 20;

  /// A combination of protocol, I/O transport and TLS engine.
  enum ConnectionType {
    NATIVE_TCP(IoTransport.NATIVE, null),
    NETTY_TCP(IoTransport.NETTY, null),
    NIO_TCP(IoTransport.NIO, null),
    JDK_TLS(IoTransport.NIO, TlsOptions.Engine.JDK),
    OPENSSL_TLS(IoTransport.NATIVE, TlsOptions.Engine.OPENSSL);

    private final IoTransport transport;
    private final TlsOptions.@Nullable Engine engine;

    ConnectionType(IoTransport transport, TlsOptions.@Nullable Engine engine) {
      this.transport = transport;
      this.engine = engine;
    }

    Frontends start(Relay relay, StreamOptions streams) throws IOException {
      TestFrontends options =
          TestFrontends.on(address("127.0.0.1", 0))
              .withTransport(transport)
              .withEventLoops(2)
              .withStreams(streams);
      if (engine != null) {
        options =
            options.withTls(
                new TlsOptions(
                    List.of(address("127.0.0.1", 0)),
                    new TlsOptions.SelfSigned("ns1.example"),
                    engine,
                    Duration.ofSeconds(5),
                    Duration.ofSeconds(5)));
      }
      return options.start(Engines::withRemoteZones, relay, Engines::recordLoopFailure);
    }

    StreamClient connect(Frontends frontends) throws Exception {
      return engine == null
          ? StreamClient.connect(frontends.tcpAddresses().getFirst())
          : new StreamClient(TlsContract.connect(frontends, TlsContract.trusting()));
    }
  }

  /// Sends numbered messages on its own thread, and counts the messages that the connection
  /// accepts.
  private static final class Sender {
    final AtomicInteger sent = new AtomicInteger();
    final CompletableFuture<Boolean> completed = new CompletableFuture<>();
    volatile long bytesMax;

    Sender(DeferredQuery exchange, int count) {
      Thread.startVirtualThread(() -> {
        try {
          completed.complete(sendAll(exchange, count));
        } catch (InterruptedException | RuntimeException e) {
          completed.completeExceptionally(e);
        }
      });
    }

    private boolean sendAll(DeferredQuery exchange, int count) throws InterruptedException {
      while (sent.get() < count) {
        ByteBuffer message = ByteBuffer.allocate(MESSAGE_BYTES);
        message.put(exchange.query(), 0, 2).putInt(sent.get());
        if (!exchange.send(message.array())) {
          exchange.done();
          return false;
        }
        sent.incrementAndGet();
        bytesMax = Math.max(bytesMax, bytesOfBuffers());
      }
      exchange.done();
      return true;
    }

    /// Waits until the connection has accepted no further message for `SILENCE_MILLIS`.
    void awaitStall() throws InterruptedException {
      int before = -1;
      while (sent.get() != before) {
        before = sent.get();
        Thread.sleep(SILENCE_MILLIS);
      }
    }
  }

  private static long bytesOfBuffers() {
    return ((ByteBufAllocatorMetricProvider) ByteBufAllocator.DEFAULT).metric().usedDirectMemory();
  }

  private static int number(byte[] message) {
    assertEquals(MESSAGE_BYTES, message.length);
    return ByteBuffer.wrap(message).getInt(2);
  }

  @ParameterizedTest
  @EnumSource
  void aSlowReaderGetsEveryMessageWithBoundedMemory(ConnectionType wire) throws Exception {
    FakeRelay relay = new FakeRelay();
    try (Frontends frontends = wire.start(relay, TestStreams.DEFAULTS);
        StreamClient client = wire.connect(frontends)) {
      client.send(Queries.framed(7));
      DeferredQuery exchange = relay.next().exchange();
      long before = bytesOfBuffers();
      Sender sending = new Sender(exchange, MANY);
      sending.awaitStall();
      assertTrue(
          sending.sent.get() < KERNEL_BYTES_MAX / MESSAGE_BYTES, sending.sent + " messages sent");
      for (int i = 0; i < MANY; i++) {
        byte[] message = client.receive();
        assertEquals(7, Queries.id(message));
        assertEquals(i, number(message));
      }
      assertTrue(sending.completed.get());
      long more = sending.bytesMax - before;
      assertTrue(more < MEMORY_BYTES_MAX, "buffer memory grew by " + more + " bytes");
      UdpContract.awaitTotal(1, frontends, Counter.RELAY_ANSWERED);
    }
  }

  @ParameterizedTest
  @EnumSource
  void aClientResetStopsTheSender(ConnectionType wire) throws Exception {
    FakeRelay relay = new FakeRelay();
    try (Frontends frontends = wire.start(relay, TestStreams.DEFAULTS)) {
      StreamClient client = wire.connect(frontends);
      client.send(Queries.framed(7));
      Sender sending = new Sender(relay.next().exchange(), MANY);
      for (int i = 0; i < 10; i++) {
        assertEquals(i, number(client.receive()));
      }
      sending.awaitStall();
      client.reset();
      assertFalse(sending.completed.get());
      try (StreamClient next = wire.connect(frontends)) {
        next.send(Queries.framed(8));
        relay.next().answer();
        assertEquals(8, Queries.id(next.receive()));
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void deferredAndImmediateAnswersShareAConnection(ConnectionType wire) throws Exception {
    int exchanges = 5;
    int messages = 500;
    FakeRelay relay = new FakeRelay();
    try (Frontends frontends = wire.start(relay, TestStreams.DEFAULTS);
        StreamClient client = wire.connect(frontends)) {
      client.send(Queries.pipeline(0, exchanges));
      for (int i = 0; i < exchanges; i++) {
        var _ = new Sender(relay.next().exchange(), messages);
      }
      Map<Integer, Integer> next = new HashMap<>();
      int answered = 0;
      for (int i = 0; i < exchanges * messages + exchanges * messages / 50; i++) {
        if (i % 50 == 0 && i / 50 < exchanges * messages / 50) {
          client.send(locallyAnsweredQuery(1000 + i / 50));
        }
        byte[] message = client.receive();
        int id = Queries.id(message);
        if (id < exchanges) {
          assertEquals(next.merge(id, 1, Integer::sum) - 1, number(message));
        } else {
          assertEquals(1000 + answered++, id);
          assertEquals(Rcode.REFUSED, Queries.rcode(message));
        }
      }
      assertEquals(exchanges * messages / 50, answered);
    }
  }

  /// Returns a query for a name below `xxample.`, which no node serves, so the query is refused
  /// locally.
  private static byte[] locallyAnsweredQuery(int id) {
    byte[] query = Queries.framed(id);
    query[query.length - "example".length() - 5] = 'x';
    return query;
  }

  @ParameterizedTest
  @EnumSource
  void aFailureInMidStreamSendsServfail(ConnectionType wire) throws Exception {
    FakeRelay relay = new FakeRelay();
    try (Frontends frontends = wire.start(relay, TestStreams.DEFAULTS);
        StreamClient client = wire.connect(frontends)) {
      client.send(Queries.framed(7));
      DeferredQuery exchange = relay.next().exchange();
      assertTrue(exchange.send(new byte[MESSAGE_BYTES]));
      assertTrue(exchange.send(new byte[MESSAGE_BYTES]));
      exchange.failed();
      assertFalse(exchange.send(new byte[MESSAGE_BYTES]));
      assertEquals(MESSAGE_BYTES, client.receive().length);
      assertEquals(MESSAGE_BYTES, client.receive().length);
      byte[] last = client.receive();
      assertEquals(7, Queries.id(last));
      assertEquals(Rcode.SERVFAIL, Queries.rcode(last));
    }
  }

  @ParameterizedTest
  @EnumSource
  void aClientThatDoesNotReadIsClosedAndStopsTheSender(ConnectionType wire) throws Exception {
    FakeRelay relay = new FakeRelay();
    try (Frontends frontends =
            wire.start(relay, TestStreams.withIdleTimeout(TestStreams.DEFAULTS, SHORT));
        StreamClient client = wire.connect(frontends)) {
      client.send(Queries.framed(7));
      assertFalse(new Sender(relay.next().exchange(), MANY).completed.get());
      assertEquals(1, total(frontends, Counter.STREAM_SLOW_READER));
    }
  }

  /// Without a limit on unsent data (TCP_NOTSENT_LOWAT), the kernel would buffer so much that this
  /// client would appear not to read for longer than the idle timeout.
  @ParameterizedTest
  @EnumSource(names = {"NATIVE_TCP", "NETTY_TCP", "OPENSSL_TLS"})
  void aSteadySlowReaderDoesNotTimeOut(ConnectionType wire) throws Exception {
    int messages = 320;
    StreamOptions streams =
        TestStreams.withIdleTimeout(TestStreams.DEFAULTS, Duration.ofSeconds(1));
    FakeRelay relay = new FakeRelay();
    try (Frontends frontends = wire.start(relay, streams);
        StreamClient client = wire.connect(frontends)) {
      client.send(Queries.framed(7));
      Sender sending = new Sender(relay.next().exchange(), messages);
      for (int i = 0; i < messages; i++) {
        assertEquals(i, number(client.receive()));
        Thread.sleep(20);
      }
      assertTrue(sending.completed.get());
    }
  }

  @ParameterizedTest
  @EnumSource
  void closingStopsTheSender(ConnectionType wire) throws Exception {
    FakeRelay relay = new FakeRelay();
    Frontends frontends = wire.start(relay, TestStreams.DEFAULTS);
    try (StreamClient client = wire.connect(frontends)) {
      client.send(Queries.pipeline(7, 2));
      Sender stuck = new Sender(relay.next().exchange(), MANY);
      DeferredQuery silent = relay.next().exchange();
      stuck.awaitStall();
      frontends.close();
      assertFalse(stuck.completed.get());
      assertFalse(silent.send(new byte[MESSAGE_BYTES]));
      silent.failed();
    } finally {
      frontends.close();
    }
  }

  @ParameterizedTest
  @EnumSource
  void drainingWaitsForTheLastMessage(ConnectionType wire) throws Exception {
    int messages = 2000;
    FakeRelay relay = new FakeRelay();
    Frontends frontends = wire.start(relay, TestStreams.DEFAULTS);
    try (StreamClient client = wire.connect(frontends)) {
      client.send(Queries.framed(7));
      Sender sending = new Sender(relay.next().exchange(), messages);
      CompletableFuture<Void> drained =
          CompletableFuture.runAsync(() -> frontends.drain(DRAIN_TIMEOUT));
      sending.awaitStall();
      for (int i = 0; i < messages; i++) {
        assertEquals(i, number(client.receive()));
      }
      assertTrue(client.isClosedWithin(LONG_MILLIS));
      drained.join();
    } finally {
      frontends.close();
    }
  }
}
