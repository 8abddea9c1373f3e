package io.swarmdns.transport.probe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.Socket;
import io.netty.channel.unix.UnixChannel;
import io.netty.handler.ssl.OpenSsl;
import io.swarmdns.system.TaskMonitor;
import io.swarmdns.system.pki.PemBlocks;
import io.swarmdns.system.pki.TrustStore;
import io.swarmdns.testkit.peer.ClosedPort;
import io.swarmdns.testkit.time.Poll;
import io.swarmdns.transport.tls.SelfSignedCertificate;
import io.swarmdns.transport.tls.ServerKey;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.steer.AddressGuard;
import io.swarmdns.zone.steer.CheckRunner;
import io.swarmdns.zone.steer.HealthCheck;
import io.swarmdns.zone.steer.HealthCheck.Certificate;
import io.swarmdns.zone.steer.HealthCheck.Protocol;
import io.swarmdns.zone.steer.TargetCheck;
import io.swarmdns.zone.text.Prefix;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Probes servers that the test starts on the loopback address.
@Tag("slow")
class SocketProberTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final String HOST = "www.example.org";
  private static final String OK = "HTTP/1.1 200 OK\r\n";
  private static final byte FIRST_DATAGRAM = 1;
  private static final byte SECOND_DATAGRAM = 2;

  private static ServerKey key;
  private static TrustStore trust;

  private EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, SocketProber.ioHandlers());

  /// The SNI, if any, and the request lines that the server received.
  private final AtomicReference<List<String>> received = new AtomicReference<>(List.of());

  @BeforeAll
  static void createCertificate(@TempDir Path directory) throws Exception {
    key = SelfSignedCertificate.generate(HOST);
    var pem = PemBlocks.write("CERTIFICATE", key.chain().getFirst().getEncoded());
    trust = TrustStore.of(Optional.of(Files.writeString(directory.resolve("ca.pem"), pem)));
  }

  @AfterEach
  void stopLoop() {
    var _ = group.shutdownGracefully(0, 0, TimeUnit.SECONDS);
  }

  private static HealthCheck check(
      Protocol protocol, String host, String text, Certificate certificate, Integer... statuses) {
    return check(protocol, host, "", text, certificate, List.of(statuses));
  }

  private static HealthCheck check(
      Protocol protocol,
      String host,
      String serverName,
      String text,
      Certificate certificate,
      List<Integer> statuses) {
    return new HealthCheck(
        protocol,
        8080,
        host,
        serverName,
        "/health?full",
        statuses,
        text,
        "",
        RrType.A,
        certificate,
        HealthCheck.Timing.DEFAULT,
        HealthCheck.Reach.ANY);
  }

  private static HealthCheck check(Protocol protocol, String host) {
    return check(protocol, host, "", Certificate.VERIFIED);
  }

  private CompletableFuture<String> start(HealthCheck check, int port) {
    var prober =
        new SocketProber(group.next(), new CertificateVerifier(trust, InstantSource.system()));
    var address = new InetSocketAddress(LOOPBACK, port);
    return CompletableFuture.completedFuture(check)
        .thenComposeAsync(each -> prober.probe(each, "127.0.0.1", address), group)
        .thenApply(SocketProberTest::text)
        .orTimeout(Poll.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  private static String text(ProbeResult result) {
    return result instanceof ProbeResult.Failed(var reason, _) ? reason : result.toString();
  }

  private static void assertPassed(String result) {
    assertEquals(ProbeResult.PASSED.toString(), result);
  }

  /// Probes a server that reads a request, sends the response and closes the connection.
  private String probe(HealthCheck check, ServerSocket server, String response) throws IOException {
    try (server) {
      var result = start(check, server.getLocalPort());
      server.setSoTimeout((int) Poll.TIMEOUT.toMillis());
      try (var socket = server.accept()) {
        var lines = new ArrayList<String>();
        if (socket instanceof SSLSocket tls
            && tls.getSession() instanceof ExtendedSSLSession session) {
          session
              .getRequestedServerNames()
              .forEach(name -> lines.add(((SNIHostName) name).getAsciiName()));
        }
        received.set(lines);
        var reader = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
        for (var line = reader.readLine();
            line != null && !line.isEmpty();
            line = reader.readLine()) {
          lines.add(line);
        }
        socket.getOutputStream().write(response.getBytes(UTF_8));
      } catch (IOException _) {
        // The prober closes the connection as soon as it has a result.
      }
      return result.join();
    }
  }

  private static ServerSocket plain() throws IOException {
    return new ServerSocket(0, 1, LOOPBACK);
  }

  private static ServerSocket secured(ServerKey identity) throws Exception {
    var store = KeyStore.getInstance("JKS");
    store.load(null, null);
    store.setKeyEntry(
        "k", identity.key(), new char[0], identity.chain().toArray(X509Certificate[]::new));
    var keys = KeyManagerFactory.getInstance("SunX509");
    keys.init(store, new char[0]);
    var context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    return context.getServerSocketFactory().createServerSocket(0, 1, LOOPBACK);
  }

  private String http(String text, String response, Integer... statuses) throws IOException {
    return probe(
        check(Protocol.HTTP, HOST, text, Certificate.VERIFIED, statuses), plain(), response);
  }

  @Test
  void aTcpCheckNeedsOnlyAConnection() throws IOException {
    assertPassed(probe(check(Protocol.TCP, ""), plain(), ""));
    try (var closed = ClosedPort.hold()) {
      assertEquals("connection refused", start(check(Protocol.TCP, ""), closed.number()).join());
    }
  }

  @Test
  void anHttpsCheckSendsSniHostAndUserAgent() throws Exception {
    assertPassed(probe(check(Protocol.HTTPS, HOST), secured(key), OK + "\r\n"));
    assertEquals(
        List.of(
            HOST,
            "GET /health?full HTTP/1.1",
            "Host: www.example.org:8080",
            "User-Agent: SwarmDNS health check",
            "Accept: */*",
            "Connection: close"),
        received.get());
  }

  @Test
  void theServerNameSelectsTheCertificateButNotTheHostHeader() throws Exception {
    var check = check(Protocol.HTTPS, "app.test", HOST, "", Certificate.VERIFIED, List.of());
    assertPassed(probe(check, secured(key), OK + "\r\n"));
    assertEquals(
        List.of(HOST, "GET /health?full HTTP/1.1", "Host: app.test:8080"),
        received.get().subList(0, 3));
    var other = check(Protocol.HTTPS, HOST, "app.test", "", Certificate.VERIFIED, List.of());
    assertEquals(
        "the certificate is not valid for app.test", probe(other, secured(key), OK + "\r\n"));
  }

  @Test
  void theHostMayBeAnAddressOrHaveAPort() {
    var https = HealthCheck.of(Protocol.HTTPS, 443);
    assertEquals(new ProbeHost("lb.test", "lb.test"), ProbeHost.of(https, "lb.test."));
    assertEquals(new ProbeHost("2001:db8::1", "[2001:db8::1]"), ProbeHost.of(https, "2001:db8::1"));
    assertEquals(
        new ProbeHost("a.test", "a.test:81"),
        ProbeHost.of(check(Protocol.HTTP, "a.test:81"), "::1"));
  }

  @Test
  void aHostCannotAddHeaders() {
    assertThrows(IllegalArgumentException.class, () -> check(Protocol.HTTP, "a\r\nCookie:b"));
  }

  @Test
  void theStatusMustBeExpectedAndRedirectsAreNotFollowed() throws IOException {
    var redirect = "HTTP/1.1 302 secret\r\nLocation: /secret\r\n\r\n";
    assertEquals("HTTP status 302; redirects are not followed", http("", redirect));
    assertPassed(http("", redirect, 302));
    assertEquals("HTTP status 500", http("secret", "HTTP/1.1 500 secret\r\n\r\nsecret"));
    assertPassed(http("", "HTTP/1.1 103 Early Hints\r\n\r\n" + OK + "\r\n"));
  }

  @Test
  void theTextIsFoundAcrossChunksButNotInHeaders() throws IOException {
    var chunked = OK + "Transfer-Encoding: chunked\r\n\r\n3\r\n gr\r\n3\r\nün\r\n0\r\n\r\n";
    assertPassed(http("grün", chunked));
    assertEquals("the response does not contain the expected text", http("chunked", chunked));
    assertEquals("the response does not contain the expected text", http("up", OK + "\r\ndown"));
  }

  @Test
  void onlyTheStartOfAResponseIsRead() throws IOException {
    var padding = "x".repeat(HttpProbe.RESPONSE_BYTES_MAX - 100);
    assertPassed(http("up", OK + "\r\n" + padding + "up" + padding));
    assertTrue(http("up", OK + "\r\n" + padding + padding + "up").contains("first 64 KiB"));
    assertTrue(http("", "HTTP/1.1 100 Continue\r\n\r\n".repeat(3_000)).contains("first 64 KiB"));
  }

  @Test
  void anInvalidResponseFailsWithoutBeingQuoted() throws IOException {
    assertEquals("the response is not valid HTTP", http("", "SSH-2.0-secret\r\n"));
    assertEquals("connection closed before the response was complete", http("", ""));
    try (var server = plain()) {
      var result = start(check(Protocol.TLS, HOST), server.getLocalPort());
      try (var socket = server.accept()) {
        socket.getOutputStream().write("SSH-2.0-secret\r\n".getBytes(UTF_8));
        assertEquals("the port does not speak TLS", result.join());
      }
    }
  }

  @Test
  void theCertificateIsVerifiedUnlessTheCheckSaysOtherwise() throws Exception {
    var stranger = SelfSignedCertificate.generate(HOST);
    assertPassed(probe(check(Protocol.TLS, HOST), secured(key), ""));
    assertEquals(
        "the certificate is not valid for 127.0.0.1",
        probe(check(Protocol.TLS, ""), secured(key), ""));
    assertEquals(
        "the certificate is invalid or not signed by a trusted CA",
        probe(check(Protocol.HTTPS, HOST), secured(stranger), OK + "\r\n"));
    assertFalse(received.get().contains("Accept: */*"));
    assertPassed(probe(check(Protocol.TLS, "", "", Certificate.UNVERIFIED), secured(stranger), ""));
  }

  @Test
  void aRememberedCertificateIsValidOnlyForItsHostAndUntilItExpires() throws Exception {
    var chain = key.chain().toArray(X509Certificate[]::new);
    var expiry = chain[0].getNotAfter().toInstant();
    var now = new AtomicReference<Instant>(expiry.minusSeconds(1));
    var verifier = new CertificateVerifier(trust, now::get);
    assertPassed(text(verifier.verify(chain, HOST)));
    assertEquals("the certificate is not valid for a.test", text(verifier.verify(chain, "a.test")));
    now.set(expiry);
    assertEquals("the certificate has expired", text(verifier.verify(chain, HOST)));
  }

  @Test
  void aWildcardCoversExactlyOneLabel() {
    assertTrue(CertificateVerifier.matches("*.Example.org", HOST));
    assertFalse(CertificateVerifier.matches("*.example.org", "example.org"));
    assertFalse(CertificateVerifier.matches("*.example.org", "a." + HOST));
  }

  @Test
  void aDnsCheckIgnoresForeignResponsesAndNeedsNoerror() throws IOException {
    assertPassed(dns(0));
    assertEquals("the server answered SERVFAIL", dns(2));
  }

  /// Answers first with a wrong ID and the RCODE REFUSED, and then with the given RCODE.
  private String dns(int rcode) throws IOException {
    try (var server = new DatagramSocket(0, LOOPBACK)) {
      server.setSoTimeout((int) Poll.TIMEOUT.toMillis());
      var result = start(check(Protocol.DNS, HOST), server.getLocalPort());
      byte[] message = new byte[512];
      var packet = new DatagramPacket(message, message.length);
      server.receive(packet);
      message[2] |= (byte) 0x80;
      for (int code : new int[] {5, rcode}) {
        message[0] ^= 1;
        message[3] = (byte) code;
        server.send(packet);
      }
      return result.join();
    }
  }

  @Test
  void aFinishedProbeDoesNotReadFromTheSocketThatReusesItsDescriptor() throws Exception {
    assumeTrue(Epoll.isAvailable(), "only Netty's epoll channels expose their descriptors");
    var successor = new CompletableFuture<Socket>();
    var _ = group.shutdownGracefully(0, 0, TimeUnit.SECONDS);
    group =
        new SingleThreadIoEventLoop(
            null, Executors.defaultThreadFactory(), SocketProber.ioHandlers()) {
          @Override
          public ChannelFuture register(Channel channel) {
            int descriptor = ((UnixChannel) channel).fd().intValue();
            var _ =
                channel
                    .closeFuture()
                    .addListener(_ -> successor.complete(reuseDescriptor(descriptor)));
            return super.register(channel);
          }
        };
    assertPassed(dns(0));
    var socket = successor.get(Poll.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    try {
      group.submit(() -> {}).get(); // the loop has finished any read in progress
      sendToItself(socket, SECOND_DATAGRAM);
      var oldest = ByteBuffer.allocateDirect(1);
      Poll.until(() -> socket.recv(oldest, 0, 1) > 0);
      assertEquals(FIRST_DATAGRAM, oldest.get(0), "the probe consumed another socket's datagram");
    } finally {
      socket.close();
    }
  }

  /// Opens a UDP socket with the number of a closed descriptor, and queues a datagram on it. The
  /// kernel assigns the lowest free number, so lower numbers are occupied first.
  private static Socket reuseDescriptor(int descriptor) throws IOException {
    var lower = new ArrayList<Socket>();
    var socket = Socket.newSocketDgram();
    while (socket.intValue() < descriptor) {
      lower.add(socket);
      socket = Socket.newSocketDgram();
    }
    for (var each : lower) {
      each.close();
    }
    socket.bind(new InetSocketAddress(LOOPBACK, 0));
    sendToItself(socket, FIRST_DATAGRAM);
    return socket;
  }

  private static void sendToItself(Socket socket, byte content) throws IOException {
    var datagram = ByteBuffer.allocateDirect(1).put(0, content);
    assertEquals(1, socket.sendTo(datagram, 0, 1, LOOPBACK, socket.localAddress().getPort()));
  }

  @Test
  void theRunnerResolvesAHostNameAndProbesAnAllowedAddress() throws Exception {
    var report = new CompletableFuture<CheckRunner.Report>();
    var guard = new AddressGuard(List.of(Prefix.around(LOOPBACK, 32)), _ -> false);
    var hour = Duration.ofHours(1);
    try (var server = plain();
        var runner =
            new NettyCheckRunner(
                guard,
                trust,
                _ -> List.of(LOOPBACK),
                each -> new TargetCheck(each.check(), each.target(), false, ""),
                report::complete,
                new TaskMonitor("health checks"))) {
      var check =
          HealthCheck.of(Protocol.TCP, server.getLocalPort())
              .withTiming(new HealthCheck.Timing(hour, hour, 1, 1));
      runner.assign(
          List.of(new CheckRunner.Assignment(7, check, "a.test.", CheckRunner.State.UNKNOWN)));
      Poll.until(report::isDone);
      assertEquals(new CheckRunner.Report(7, CheckRunner.State.UP, ""), report.get());
    }
  }

  @Test
  void linesMayEndWithABareLineFeed() throws IOException {
    assertPassed(http("ok", "HTTP/1.1 200 OK\nContent-Length: 2\n\nok"));
  }

  @Test
  void aHandshakeThatBoringSslCannotMakeIsRepeated() throws Exception {
    try (var server = (SSLServerSocket) secured(key)) {
      var parameters = server.getSSLParameters();
      parameters.setProtocols(new String[] {"TLSv1.3"});
      parameters.setNamedGroups(new String[] {"x448"});
      var result = start(check(Protocol.TLS, HOST), server.getLocalPort());
      server.setSoTimeout((int) Poll.TIMEOUT.toMillis());
      for (int attempt = OpenSsl.isAvailable() ? 0 : 1; attempt < 2; attempt++) {
        try (var socket = (SSLSocket) server.accept()) {
          socket.setSSLParameters(parameters);
          var _ = socket.getSession();
        }
      }
      assertPassed(result.join());
    }
  }
}
