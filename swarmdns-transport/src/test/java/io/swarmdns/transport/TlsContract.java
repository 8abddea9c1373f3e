package io.swarmdns.transport;

import static io.swarmdns.transport.UdpContract.address;
import static io.swarmdns.transport.UdpContract.total;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.testkit.time.Poll;
import io.swarmdns.transport.core.FrontendCounters.Counter;
import io.swarmdns.transport.core.IoTransport;
import io.swarmdns.transport.core.Relay;
import io.swarmdns.transport.core.StreamOptions;
import io.swarmdns.transport.core.TlsOptions;
import io.swarmdns.transport.tls.SelfSignedCertificate;
import io.swarmdns.transport.tls.ServerKey;
import io.swarmdns.transport.tls.TlsIdentity;
import io.swarmdns.zone.answer.Batch;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The DNS over TLS tests that every TLS engine must pass.
@Timeout(60)
public abstract class TlsContract {
  private static final int LONG_MILLIS = 10_000;
  private static final int SHORT_MILLIS = 1_000;
  private static final TlsOptions.Identity SELF_SIGNED = new TlsOptions.SelfSigned("ns1.example");

  private final TlsOptions.Engine engine;

  @TempDir Path directory;

  TlsContract(TlsOptions.Engine engine) {
    this.engine = engine;
  }

  private TlsOptions tls(TlsOptions.Identity identity) {
    return new TlsOptions(
        List.of(), identity, engine, Duration.ofSeconds(5), Duration.ofSeconds(5));
  }

  private Frontends start(TlsOptions.Identity identity, IoTransport transport) throws IOException {
    return start(identity, transport, TestStreams.DEFAULTS, Duration.ofSeconds(5));
  }

  private Frontends start(
      TlsOptions.Identity identity,
      IoTransport transport,
      StreamOptions streams,
      Duration handshakeTimeout)
      throws IOException {
    return options(identity, transport, streams, handshakeTimeout)
        .start(Engines::withoutZones, Relay.NONE, Engines::recordLoopFailure);
  }

  private TestFrontends options(
      TlsOptions.Identity identity,
      IoTransport transport,
      StreamOptions streams,
      Duration handshakeTimeout) {
    TlsOptions tls =
        new TlsOptions(
            List.of(address("127.0.0.1", 0)),
            identity,
            engine,
            handshakeTimeout,
            Duration.ofMillis(50));
    return TestFrontends.on(address("127.0.0.1", 0))
        .withTransport(transport)
        .withEventLoops(2)
        .withStreams(streams)
        .withTls(tls);
  }

  public static SSLSocket connect(Frontends frontends, SSLContext context, String... protocols)
      throws IOException {
    InetSocketAddress server = frontends.tlsAddresses().getFirst();
    SSLSocket socket =
        (SSLSocket) context.getSocketFactory().createSocket(server.getAddress(), server.getPort());
    SSLParameters parameters = socket.getSSLParameters();
    if (protocols.length > 0) {
      parameters.setProtocols(protocols);
    }
    parameters.setApplicationProtocols(new String[] {"dot"});
    socket.setSSLParameters(parameters);
    return socket;
  }

  @ParameterizedTest
  @EnumSource(names = {"NATIVE", "NIO"})
  void pipelinedQueriesAreAnswered(IoTransport transport) throws Exception {
    try (Frontends frontends = start(SELF_SIGNED, transport);
        StreamClient client = new StreamClient(connect(frontends, trusting()))) {
      client.send(Queries.pipeline(0, 1000));
      Set<Integer> answered = new HashSet<>();
      for (int i = 0; i < 1000; i++) {
        answered.add(Queries.id(client.receive()));
      }
      assertEquals(1000, answered.size());
      assertEquals(1000, total(frontends, Counter.TLS_ANSWERED));
      assertEquals(1, total(frontends, Counter.TLS_HANDSHAKES));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"NATIVE", "NIO"})
  void relayedQueriesAreAnswered(IoTransport transport) throws Exception {
    FakeRelay relay = new FakeRelay();
    TestFrontends options =
        options(SELF_SIGNED, transport, TestStreams.DEFAULTS, Duration.ofSeconds(5));
    try (Frontends frontends =
            options.start(Engines::withRemoteZones, relay, Engines::recordLoopFailure);
        StreamClient client = new StreamClient(connect(frontends, trusting()))) {
      client.send(Queries.pipeline(0, 1000));
      if (engine == TlsOptions.Engine.JDK) {
        client.endOutput(); // OpenSSL would close both directions, as in TLS 1.2
      }
      Set<Integer> answered = new HashSet<>();
      for (int i = 0; i < 1000; i++) {
        FakeRelay.PendingQuery asked = relay.next();
        assertEquals(Batch.Transport.TLS, asked.exchange().client().transport());
        asked.answer();
        answered.add(Queries.id(client.receive()));
      }
      assertEquals(1000, answered.size());
      assertEquals(engine == TlsOptions.Engine.JDK, client.isClosedWithin(SHORT_MILLIS));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.3", "TLSv1.2"})
  void tlsVersionAndAlpnAreNegotiated(String version) throws Exception {
    try (Frontends frontends = start(SELF_SIGNED, IoTransport.AUTO);
        SSLSocket socket = connect(frontends, trusting(), version)) {
      socket.startHandshake();
      assertEquals(version, socket.getSession().getProtocol());
      assertEquals("dot", socket.getApplicationProtocol());
    }
  }

  @Test
  void aSelfSignedCertificateHasTheHostName() throws Exception {
    try (Frontends frontends = start(SELF_SIGNED, IoTransport.AUTO)) {
      assertEquals("CN=ns1.example", presented(frontends));
    }
  }

  @Test
  void aSessionIsResumed() throws Exception {
    SSLContext context = trusting();
    try (Frontends frontends = start(SELF_SIGNED, IoTransport.AUTO)) {
      long first;
      try (SSLSocket socket = connect(frontends, context);
          StreamClient client = new StreamClient(socket)) {
        client.send(Queries.framed(1));
        assertEquals(1, Queries.id(client.receive()));
        first = socket.getSession().getCreationTime();
      }
      Thread.sleep(20);
      try (SSLSocket socket = connect(frontends, context)) {
        socket.startHandshake();
        assertEquals(first, socket.getSession().getCreationTime());
      }
    }
  }

  @Test
  void aNewCertificateIsPresentedAfterReloading() throws Exception {
    TlsOptions.PemFiles files = write("old.example", "old.example");
    try (Frontends frontends = start(files, IoTransport.AUTO)) {
      assertEquals("CN=old.example", presented(frontends));
      write("new.example", "new.example");
      frontends.reloadCertificate();
      assertEquals("CN=new.example", presented(frontends));
    }
  }

  @Test
  void changedFilesAreNoticed() throws Exception {
    Executor here = Runnable::run;
    TlsOptions.PemFiles files = write("old.example", "old.example");
    TlsIdentity identity = new TlsIdentity(tls(files), here);
    Object before = identity.context();
    identity.reloadIfChanged();
    assertSame(before, identity.context());
    write("new.example", "new.example");
    FileTime later = FileTime.fromMillis(System.currentTimeMillis() + 5000);
    Files.setLastModifiedTime(files.certificateChain(), later);
    identity.reloadIfChanged();
    assertNotSame(before, identity.context());
  }

  @Test
  void aRunningServerReloadsChangedFiles() throws Exception {
    TlsOptions.PemFiles files = write("old.example", "old.example");
    try (Frontends frontends = start(files, IoTransport.AUTO)) {
      Files.delete(files.privateKey());
      Files.writeString(files.certificateChain(), "damaged");
      Poll.throughout(
          Duration.ofMillis(500),
          "the old certificate is presented",
          () -> presented(frontends).equals("CN=old.example"));
      write("new.example", "new.example");
      Poll.until(
          "the new certificate is presented", () -> presented(frontends).equals("CN=new.example"));
    }
  }

  @Test
  void changedFilesAreNoticedDespiteTheSameMtime() throws Exception {
    TlsOptions.PemFiles files = write("one.example", "one.example");
    FileTime time = FileTime.fromMillis(1_000_000);
    Files.setLastModifiedTime(files.certificateChain(), time);
    Files.setLastModifiedTime(files.privateKey(), time);
    TlsIdentity identity = new TlsIdentity(tls(files), Runnable::run);
    Object before = identity.context();
    write("two.example", "two.example");
    Files.setLastModifiedTime(files.certificateChain(), time);
    Files.setLastModifiedTime(files.privateKey(), time);
    identity.reloadIfChanged();
    assertNotSame(before, identity.context());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n",
        "-----BEGIN EC PRIVATE KEY-----\nMAMCAQE=\n-----END EC PRIVATE KEY-----\n",
        "-----BEGIN PRIVATE KEY-----\n*\n",
        "-----BEGIN CERTIFICATE-----\nAAAA\n"
      })
  void damagedFilesAreReportedAndTheOldCertificateStays(String damaged) throws Exception {
    TlsOptions.PemFiles files = write("old.example", "old.example");
    try (Frontends frontends = start(files, IoTransport.AUTO)) {
      Files.writeString(files.privateKey(), damaged);
      assertThrows(IOException.class, frontends::reloadCertificate);
      Files.writeString(files.certificateChain(), damaged);
      assertThrows(IOException.class, frontends::reloadCertificate);
      assertEquals("CN=old.example", presented(frontends));
    }
  }

  @Test
  void filesThatCannotBeUsedKeepTheOldCertificate() throws Exception {
    TlsOptions.PemFiles files = write("old.example", "old.example");
    try (Frontends frontends = start(files, IoTransport.AUTO)) {
      Files.writeString(files.certificateChain(), "no certificate");
      assertThrows(IOException.class, frontends::reloadCertificate);
      Files.delete(files.privateKey());
      assertThrows(IOException.class, frontends::reloadCertificate);
      assertEquals("CN=old.example", presented(frontends));
    }
  }

  @Test
  void aMismatchedKeyIsRejected() throws Exception {
    TlsOptions.PemFiles files = write("one.example", "other.example");
    IOException refused =
        assertThrows(IOException.class, () -> start(files, IoTransport.AUTO).close());
    assertTrue(
        refused.toString().contains("does not match the first certificate"), refused.toString());
  }

  @Test
  void aMissingHandshakeTimesOut() throws Exception {
    try (Frontends frontends =
            start(
                SELF_SIGNED,
                IoTransport.AUTO,
                TestStreams.DEFAULTS,
                TlsOptions.HANDSHAKE_TIMEOUT_MIN);
        StreamClient silent = StreamClient.connect(frontends.tlsAddresses().getFirst())) {
      assertTrue(silent.isClosedWithin(LONG_MILLIS));
      assertEquals(1, total(frontends, Counter.TLS_HANDSHAKES_FAILED));
    }
  }

  @Test
  void plainDnsIsNotAnsweredOnTheTlsPort() throws Exception {
    try (Frontends frontends = start(SELF_SIGNED, IoTransport.AUTO);
        StreamClient plain = StreamClient.connect(frontends.tlsAddresses().getFirst())) {
      plain.send(Queries.framed(1));
      assertTrue(plain.isClosedWithin(LONG_MILLIS));
      assertEquals(0, total(frontends, Counter.TLS_RECEIVED));
    }
  }

  @Test
  void anIdleConnectionIsClosedGracefully() throws Exception {
    // On a busy machine, a shorter timeout can end the connection before the first query.
    StreamOptions streams =
        TestStreams.withIdleTimeout(TestStreams.DEFAULTS, Duration.ofSeconds(2));
    try (Frontends frontends =
            start(SELF_SIGNED, IoTransport.AUTO, streams, Duration.ofSeconds(5));
        StreamClient client = new StreamClient(connect(frontends, trusting()))) {
      client.send(Queries.framed(1));
      assertEquals(1, Queries.id(client.receive()));
      assertTrue(client.isClosedWithin(LONG_MILLIS));
      assertEquals(1, total(frontends, Counter.STREAM_IDLE_TIMEOUT));
    }
  }

  @Test
  void renegotiationIsRefused() throws Exception {
    try (Frontends frontends = start(SELF_SIGNED, IoTransport.AUTO);
        SSLSocket socket = connect(frontends, trusting(), "TLSv1.2");
        StreamClient client = new StreamClient(socket)) {
      client.send(Queries.framed(1));
      assertEquals(1, Queries.id(client.receive()));
      assertThrows(
          IOException.class,
          () -> {
            socket.startHandshake();
            client.send(Queries.framed(2));
            client.receive();
          });
    }
  }

  @Test
  void onlyAuthenticatedEncryptionWithForwardSecrecyIsOffered() throws Exception {
    List<String> suites = new TlsIdentity(tls(SELF_SIGNED), Runnable::run).context().cipherSuites();
    assertTrue(suites.size() >= 6, suites.toString());
    for (String suite : suites) {
      assertTrue(suite.contains("_GCM_") || suite.contains("_CHACHA20_"), suite);
      assertTrue(!suite.startsWith("TLS_RSA_"), suite);
    }
  }

  @Test
  void anOldProtocolIsRefused() throws Exception {
    try (Frontends frontends = start(SELF_SIGNED, IoTransport.AUTO);
        SSLSocket socket = connect(frontends, trusting(), "TLSv1.1")) {
      assertThrows(SSLException.class, socket::startHandshake);
    }
  }

  private static String presented(Frontends frontends)
      throws IOException, GeneralSecurityException {
    try (SSLSocket socket = connect(frontends, trusting())) {
      socket.startHandshake();
      X509Certificate certificate = (X509Certificate) socket.getSession().getPeerCertificates()[0];
      return certificate.getSubjectX500Principal().getName();
    }
  }

  /// Writes a certificate and a private key as PEM files. The key does not match the certificate if
  /// the two names differ.
  private TlsOptions.PemFiles write(String certificateName, String keyName) throws IOException {
    ServerKey certificate = SelfSignedCertificate.generate(certificateName);
    ServerKey key =
        keyName.equals(certificateName) ? certificate : SelfSignedCertificate.generate(keyName);
    Path chainFile = directory.resolve("chain.pem");
    Path keyFile = directory.resolve("key.pem");
    try {
      Files.writeString(chainFile, pem("CERTIFICATE", certificate.chain().getFirst().getEncoded()));
    } catch (GeneralSecurityException e) {
      throw new IOException(e);
    }
    Files.writeString(keyFile, pem("PRIVATE KEY", key.key().getEncoded()));
    return new TlsOptions.PemFiles(chainFile, keyFile);
  }

  private static String pem(String type, byte[] content) {
    String text = Base64.getMimeEncoder().encodeToString(content);
    return "-----BEGIN " + type + "-----\n" + text + "\n-----END " + type + "-----\n";
  }

  public static SSLContext trusting() throws GeneralSecurityException {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, new TrustManager[] {new TrustEverything()}, null);
    return context;
  }

  private static final class TrustEverything extends X509ExtendedTrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
