package io.swarmdns.transport;

import static io.swarmdns.transport.ProxyHeaders.CLIENT_PORT;
import static io.swarmdns.transport.ProxyHeaders.DGRAM;
import static io.swarmdns.transport.ProxyHeaders.STREAM;
import static io.swarmdns.transport.ProxyHeaders.concat;
import static io.swarmdns.transport.ProxyHeaders.local;
import static io.swarmdns.transport.ProxyHeaders.padded;
import static io.swarmdns.transport.ProxyHeaders.proxy;
import static io.swarmdns.transport.ProxyHeaders.with;
import static io.swarmdns.transport.UdpContract.address;
import static io.swarmdns.transport.UdpContract.awaitTotal;
import static io.swarmdns.transport.UdpContract.total;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.swarmdns.testkit.time.Poll;
import io.swarmdns.transport.core.ClientAddress;
import io.swarmdns.transport.core.ClientPrefix;
import io.swarmdns.transport.core.FrontendCounters.Counter;
import io.swarmdns.transport.core.IoTransport;
import io.swarmdns.transport.core.ProxyHeader;
import io.swarmdns.transport.core.ProxyOptions;
import io.swarmdns.transport.core.Relay;
import io.swarmdns.transport.core.StreamOptions;
import io.swarmdns.transport.core.TlsOptions;
import io.swarmdns.zone.answer.Batch.Transport;
import io.swarmdns.zone.limit.Network;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The PROXY protocol tests that every listener must pass. The relay shows which client the
/// listener has determined.
@Tag("slow")
final class ProxyProtocolTest {
  private static final String PROXY = "127.0.0.1";
  private static final String OTHER_HOST = "127.0.0.2";
  private static final String CLIENT = "192.0.2.7";
  private static final String V6_CLIENT = "2001:db8::7";
  private static final InetSocketAddress PROXIED = address("127.0.0.1", 0);
  private static final InetSocketAddress DIRECT = address("127.0.0.3", 0);
  private static final int TIMEOUT_MILLIS = (int) Poll.TIMEOUT.toMillis();
  private static final StreamOptions PATIENT =
      TestStreams.withIdleTimeout(TestStreams.DEFAULTS, Duration.ofHours(1));

  private static final Map<Counter, byte[]> BAD_HEADERS =
      Map.of(
          Counter.PROXY_HEADER_MISSING, Queries.query(1),
          Counter.PROXY_HEADER_TRUNCATED, Arrays.copyOf(proxy(STREAM, CLIENT), 27),
          Counter.PROXY_HEADER_OVERSIZED, padded(proxy(STREAM, CLIENT), ProxyHeader.BYTES_MAX + 1),
          Counter.PROXY_HEADER_INVALID, with(proxy(STREAM, CLIENT), 13, 0));

  private final FakeRelay relay = new FakeRelay();

  enum StreamListener {
    NATIVE_TCP(IoTransport.NATIVE, Transport.TCP),
    NETTY_TCP(IoTransport.NETTY, Transport.TCP),
    NIO_TCP(IoTransport.NIO, Transport.TCP),
    TLS(IoTransport.NATIVE, Transport.TLS);

    final IoTransport io;
    final Transport transport;

    StreamListener(IoTransport io, Transport transport) {
      this.io = io;
      this.transport = transport;
    }
  }

  private static TestFrontends options(IoTransport io) {
    var proxy = ClientPrefix.of(InetAddress.ofLiteral(PROXY));
    return TestFrontends.on(PROXIED, DIRECT)
        .withTransport(io)
        .withEventLoops(1)
        .withProxy(
            new ProxyOptions(
                List.of(PROXIED), List.of(new Network(proxy.high(), proxy.low(), 128))));
  }

  private Frontends start(TestFrontends options) throws IOException {
    return options.start(Engines::withRemoteZones, relay, Engines::recordLoopFailure);
  }

  private Frontends start(StreamListener listener, StreamOptions streams) throws IOException {
    var tls =
        new TlsOptions(
            listener == StreamListener.TLS ? List.of(PROXIED, DIRECT) : List.of(),
            new TlsOptions.SelfSigned("ns1.example"),
            TlsOptions.Engine.AUTO,
            Duration.ofMinutes(1),
            Duration.ofMinutes(1));
    return start(options(listener.io).withStreams(streams).withTls(tls));
  }

  private static ClientAddress client(Transport transport, String address, int port) {
    return client(transport, address, port, ProxyHeaders.destination(address));
  }

  private static ClientAddress client(
      Transport transport, String address, int port, InetAddress local) {
    var from = ClientPrefix.of(InetAddress.ofLiteral(address));
    var to = ClientPrefix.of(local);
    return new ClientAddress(
        transport,
        from.high(),
        from.low(),
        port,
        "",
        to.high(),
        to.low(),
        FakeRelay.DEFAULT_OPTIONS);
  }

  /// Answers the next relayed query, which must be the query with ID 1, and returns its client.
  private ClientAddress answerNext() throws InterruptedException {
    var pending = relay.next();
    assertArrayEquals(Queries.query(1), pending.exchange().query());
    pending.answer();
    return pending.exchange().client();
  }

  private static DatagramSocket udp(String from, InetSocketAddress to) throws IOException {
    var socket = new DatagramSocket(address(from, 0));
    socket.setSoTimeout(TIMEOUT_MILLIS);
    socket.connect(to);
    return socket;
  }

  private static void send(DatagramSocket socket, byte[] message) throws IOException {
    socket.send(new DatagramPacket(message, message.length));
  }

  private ClientAddress query(DatagramSocket socket, byte[] header) throws Exception {
    send(socket, concat(header, Queries.query(1)));
    var client = answerNext();
    assertArrayEquals(Queries.answer(Queries.query(1)), UdpContract.receive(socket));
    return client;
  }

  @ParameterizedTest
  @EnumSource(names = {"NATIVE", "NETTY", "NIO"})
  void theHeaderOfADatagramNamesTheClient(IoTransport io) throws Exception {
    try (var frontends = start(options(io));
        var socket = udp(PROXY, frontends.udpAddresses().getFirst())) {
      assertEquals(client(Transport.UDP, CLIENT, CLIENT_PORT), query(socket, proxy(DGRAM, CLIENT)));
      assertEquals(
          client(Transport.UDP, V6_CLIENT, CLIENT_PORT),
          query(socket, padded(proxy(DGRAM, V6_CLIENT), ProxyHeader.BYTES_MAX)));
      assertEquals(
          client(Transport.UDP, PROXY, socket.getLocalPort(), socket.getInetAddress()),
          query(socket, local()));
      assertEquals(3, total(frontends, Counter.PROXY_HEADER_ACCEPTED));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"NATIVE", "NETTY", "NIO"})
  void aDatagramIsUnverifiedEvenIfItsHeaderReportsTcp(IoTransport io) throws Exception {
    relay.unverifiedCapacity = 0;
    try (var frontends = start(options(io));
        var socket = udp(PROXY, frontends.udpAddresses().getFirst())) {
      send(socket, concat(proxy(STREAM, CLIENT), Queries.query(1)));
      assertTrue(Queries.isTruncated(UdpContract.receive(socket)));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"NATIVE", "NETTY", "NIO"})
  void datagramsWithBadHeadersAreDroppedAndCounted(IoTransport io) throws Exception {
    try (var frontends = start(options(io));
        var socket = udp(PROXY, frontends.udpAddresses().getFirst())) {
      for (byte[] bad : BAD_HEADERS.values()) {
        send(socket, bad);
      }
      assertEquals(client(Transport.UDP, CLIENT, CLIENT_PORT), query(socket, proxy(DGRAM, CLIENT)));
      BAD_HEADERS.keySet().forEach(counter -> awaitTotal(1, frontends, counter));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"NATIVE", "NETTY", "NIO"})
  void otherDatagramsAreOrdinaryDns(IoTransport io) throws Exception {
    try (var frontends = start(options(io));
        var otherSource = udp(OTHER_HOST, frontends.udpAddresses().getFirst());
        var otherListener = udp(PROXY, frontends.udpAddresses().getLast())) {
      for (var socket : List.of(otherSource, otherListener)) {
        send(socket, concat(proxy(DGRAM, CLIENT), Queries.query(1)));
        byte[] error = UdpContract.receive(socket);
        assertEquals(0x0d0a, Queries.id(error), "the signature is read as a DNS header");
        assertNotEquals(0, Queries.rcode(error));
        assertEquals(socket.getLocalAddress(), query(socket, new byte[0]).address());
      }
      assertEquals(0, total(frontends, Counter.PROXY_HEADER_ACCEPTED));
    }
  }

  /// Code may allocate until the JIT compiler has compiled it, so the test repeats its rounds.
  @Test
  void proxiedDatagramsAllocateNothing() throws Exception {
    byte[] datagram = concat(proxy(DGRAM, V6_CLIENT), Queries.query(1));
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    int queries = 2_000;
    try (var frontends =
            options(IoTransport.NATIVE)
                .start(Engines::withoutZones, Relay.NONE, Engines::recordLoopFailure);
        var socket = udp(PROXY, frontends.udpAddresses().getFirst())) {
      long loop =
          frontends.loops().getFirst().eventLoop().submit(Thread::currentThread).get().threadId();
      Poll.until(
          "a round allocates less than one byte per query",
          () -> {
            long before = threads.getThreadAllocatedBytes(loop);
            for (int done = 0; done < queries; done += 20) {
              for (int i = 0; i < 20; i++) {
                send(socket, datagram);
              }
              for (int i = 0; i < 20; i++) {
                assertEquals(1, Queries.id(UdpContract.receive(socket)));
              }
            }
            return threads.getThreadAllocatedBytes(loop) - before < queries;
          });
    }
  }

  private static List<InetSocketAddress> addresses(Frontends frontends) {
    return frontends.tlsAddresses().isEmpty() ? frontends.tcpAddresses() : frontends.tlsAddresses();
  }

  /// Opens a TCP connection and sends the header, without a TLS handshake.
  private static Socket tcp(String from, InetSocketAddress to, byte[] header) throws IOException {
    var socket = new Socket(to.getAddress(), to.getPort(), InetAddress.ofLiteral(from), 0);
    socket.setTcpNoDelay(true);
    socket.getOutputStream().write(header);
    return socket;
  }

  private static Socket fromProxy(Frontends frontends, byte[] header) throws IOException {
    return tcp(PROXY, addresses(frontends).getFirst(), header);
  }

  private static StreamClient dns(StreamListener listener, Socket socket) throws Exception {
    return new StreamClient(
        listener == StreamListener.TLS
            ? TlsContract.trusting()
                .getSocketFactory()
                .createSocket(socket, "ns1.example", socket.getPort(), true)
            : socket);
  }

  private ClientAddress query(StreamClient connection) throws Exception {
    connection.send(Queries.framed(1));
    var client = answerNext();
    assertArrayEquals(Queries.answer(Queries.query(1)), connection.receive());
    return client;
  }

  private static void assertClosed(Socket socket) throws IOException {
    try (var connection = new StreamClient(socket)) {
      assertTrue(connection.isClosedWithin(TIMEOUT_MILLIS));
    }
  }

  @ParameterizedTest
  @EnumSource
  void theHeaderOfAConnectionNamesTheClient(StreamListener listener) throws Exception {
    byte[] largest = padded(proxy(STREAM, V6_CLIENT), ProxyHeader.BYTES_MAX);
    try (var frontends = start(listener, PATIENT);
        var v4 = dns(listener, fromProxy(frontends, proxy(STREAM, CLIENT)));
        var v6 = dns(listener, fromProxy(frontends, largest));
        var check = dns(listener, fromProxy(frontends, local()))) {
      assertEquals(client(listener.transport, CLIENT, CLIENT_PORT), query(v4));
      assertEquals(client(listener.transport, CLIENT, CLIENT_PORT), query(v4));
      assertEquals(client(listener.transport, V6_CLIENT, CLIENT_PORT), query(v6));
      assertEquals(InetAddress.ofLiteral(PROXY), query(check).address());
      assertEquals(3, total(frontends, Counter.PROXY_HEADER_ACCEPTED));
    }
  }

  @ParameterizedTest
  @EnumSource
  void aHeaderMayArriveInPieces(StreamListener listener) throws Exception {
    try (var frontends = start(listener, PATIENT);
        var socket = fromProxy(frontends, new byte[0]);
        var other = udp(OTHER_HOST, frontends.udpAddresses().getFirst())) {
      for (byte piece : padded(proxy(STREAM, CLIENT), 40)) {
        socket.getOutputStream().write(piece);
        query(other, new byte[0]); // lets the only event loop read the piece
      }
      assertEquals(client(listener.transport, CLIENT, CLIENT_PORT), query(dns(listener, socket)));
    }
  }

  @ParameterizedTest
  @EnumSource(names = "TLS", mode = EnumSource.Mode.EXCLUDE)
  void aQueryMayShareASegmentWithTheHeader(StreamListener listener) throws Exception {
    byte[] both = concat(proxy(STREAM, CLIENT), Queries.framed(1));
    try (var frontends = start(listener, PATIENT);
        var connection = dns(listener, fromProxy(frontends, both))) {
      assertEquals(client(Transport.TCP, CLIENT, CLIENT_PORT), answerNext());
      assertEquals(1, Queries.id(connection.receive()));
    }
  }

  @ParameterizedTest
  @EnumSource
  void connectionsWithBadHeadersAreClosedAndCounted(StreamListener listener) throws Exception {
    try (var frontends = start(listener, PATIENT)) {
      for (var bad : BAD_HEADERS.entrySet()) {
        try (var connection = new StreamClient(fromProxy(frontends, bad.getValue()))) {
          if (bad.getKey() == Counter.PROXY_HEADER_TRUNCATED) {
            connection.endOutput();
          }
          assertTrue(connection.isClosedWithin(TIMEOUT_MILLIS));
        }
        awaitTotal(1, frontends, bad.getKey());
      }
      assertTrue(relay.pending.isEmpty());
    }
  }

  @ParameterizedTest
  @EnumSource
  void theIdleTimeoutEndsAnIncompleteHeader(StreamListener listener) throws Exception {
    var streams = TestStreams.withIdleTimeout(PATIENT, StreamOptions.IDLE_TIMEOUT_MIN);
    try (var frontends = start(listener, streams)) {
      // On a busy machine, the timeout can expire before the bytes are sent.
      Poll.until(
          "a connection times out within its header",
          () -> {
            assertClosed(fromProxy(frontends, Arrays.copyOf(local(), 10)));
            return total(frontends, Counter.STREAM_PARTIAL_MESSAGE_TIMEOUT) > 0;
          });
      awaitTotal(1, frontends, Counter.PROXY_HEADER_TRUNCATED);
    }
  }

  @ParameterizedTest
  @EnumSource
  void otherConnectionsAreOrdinaryDns(StreamListener listener) throws Exception {
    try (var frontends = start(listener, PATIENT)) {
      var routes =
          Map.of(
              OTHER_HOST, addresses(frontends).getFirst(), PROXY, addresses(frontends).getLast());
      for (var route : routes.entrySet()) {
        try (var plain = dns(listener, tcp(route.getKey(), route.getValue(), new byte[0]));
            var socket = tcp(route.getKey(), route.getValue(), proxy(STREAM, CLIENT))) {
          assertEquals(InetAddress.ofLiteral(route.getKey()), query(plain).address());
          assertThrows(
              IOException.class,
              () -> {
                var connection = dns(listener, socket);
                connection.send(Queries.framed(1));
                connection.endOutput();
                connection.receive();
              });
        }
      }
      assertTrue(relay.pending.isEmpty());
      assertEquals(0, total(frontends, Counter.PROXY_HEADER_ACCEPTED));
    }
  }

  @ParameterizedTest
  @EnumSource
  void theConnectionLimitAppliesToEachClientAndNotToTheProxy(StreamListener listener)
      throws Exception {
    try (var frontends = start(listener, TestStreams.withMaxConnectionsPerClient(PATIENT, 1));
        var _ = fromProxy(frontends, new byte[0]);
        var other = dns(listener, fromProxy(frontends, proxy(STREAM, V6_CLIENT)))) {
      query(other);
      try (var first = dns(listener, fromProxy(frontends, proxy(STREAM, CLIENT)))) {
        query(first);
        assertClosed(fromProxy(frontends, proxy(STREAM, CLIENT)));
        assertEquals(1, total(frontends, Counter.STREAM_REFUSED_CLIENT_LIMIT));
      }
      awaitTotal(
          2, frontends, listener == StreamListener.TLS ? Counter.TLS_CLOSED : Counter.TCP_CLOSED);
      try (var next = dns(listener, fromProxy(frontends, proxy(STREAM, CLIENT)))) {
        assertEquals(client(listener.transport, CLIENT, CLIENT_PORT), query(next));
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void aUdpClientStaysUnverifiedOnAConnection(StreamListener listener) throws Exception {
    try (var frontends = start(listener, TestStreams.withMaxConnectionsPerClient(PATIENT, 1));
        var udpClient = dns(listener, fromProxy(frontends, proxy(DGRAM, CLIENT)));
        var tcpClient = dns(listener, fromProxy(frontends, proxy(STREAM, CLIENT)))) {
      assertEquals(client(Transport.UDP, CLIENT, CLIENT_PORT), query(udpClient));
      relay.unverifiedCapacity = 0;
      udpClient.send(Queries.framed(2));
      assertTrue(Queries.isTruncated(udpClient.receive()));
      assertEquals(client(listener.transport, CLIENT, CLIENT_PORT), query(tcpClient));
    }
  }
}
