package io.swarmdns.admin.http.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.VaultPlace;
import io.swarmdns.system.pki.PemBlocks;
import io.swarmdns.system.pki.TrustStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests where trusted CAs are found, and that S3 vaults use them.
final class TrustStoreTest {
  private static final String MALFORMED = PemBlocks.write("CERTIFICATE", new byte[] {1, 2, 3});

  @TempDir
  @SuppressWarnings("NullAway.Init") // set by JUnit
  private Path root;

  private final PrivateCa ca = new PrivateCa();

  TrustStoreTest() throws Exception {}

  private void verify(TrustStore store) throws CertificateException {
    store.checkServerTrusted(new X509Certificate[] {ca.certificate}, "UNKNOWN");
  }

  private void assertTrusted(TrustStore store) throws CertificateException {
    verify(store);
    assertTrue(List.of(store.getAcceptedIssuers()).contains(ca.certificate));
  }

  private static void assertFails(Class<? extends Exception> type, String reason, Executable call) {
    var message = String.valueOf(assertThrows(type, call).getMessage());
    assertTrue(message.contains(reason), message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "etc/ssl/certs/ca-certificates.crt",
        "etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
        "etc/pki/tls/certs/ca-bundle.crt",
        "etc/ssl/ca-bundle.pem",
        "etc/ssl/cert.pem"
      })
  void theBundleOfEachDistributionIsReadDespiteOneBadCertificate(String path) throws Exception {
    var bundle = ca.write(root.resolve(path));
    Files.writeString(bundle, "# Főtanúsítvány\n" + MALFORMED + Files.readString(bundle));
    assertTrusted(TrustStore.system(Map.of(), root));
  }

  @Test
  void theEnvironmentReplacesTheBundleAndAddsDirectories() throws Exception {
    ca.write(root.resolve("etc/ssl/cert.pem"));
    var other = new PrivateCa().write(root.resolve("other/ca.pem")).toString();
    assertFails(
        CertificateException.class,
        "signature check failed", // the other CA has the same name
        () -> verify(TrustStore.system(Map.of("SSL_CERT_FILE", other), root)));
    var directories = root.resolve("missing") + ":" + root.resolve("etc/ssl");
    assertTrusted(
        TrustStore.system(Map.of("SSL_CERT_FILE", other, "SSL_CERT_DIR", directories), root));
  }

  @Test
  void aMissingFileIsReportedAndReadAgainLater() throws Exception {
    var store = TrustStore.of(Optional.of(root.resolve("ca.pem")));
    assertFails(CertificateException.class, "ca.pem: no such file", () -> verify(store));
    ca.write(root.resolve("ca.pem"));
    verify(store);
    assertEquals(List.of(ca.certificate), List.of(store.getAcceptedIssuers()));
  }

  @Test
  void anInvalidCaFileIsRejectedWithTheReason() throws Exception {
    var file = Files.write(root.resolve("ca.pem"), ca.certificate.getEncoded());
    assertFails(IOException.class, "contains no certificate", () -> TrustStore.read(file));
    Files.writeString(file, MALFORMED);
    assertFails(IOException.class, "malformed certificate", () -> TrustStore.read(file));
    Files.writeString(file, MALFORMED.replace("AQID", "A*"));
    assertFails(IOException.class, "malformed PEM", () -> TrustStore.read(file));
    assertFails(IOException.class, "is a directory", () -> TrustStore.read(root));
  }

  @Test
  void anS3StoreIsVerifiedWithItsCaFile() throws Exception {
    ca.write(root.resolve("ca.pem"));
    var objects = List.of(ObjectName.ofPoint(0, 1));
    var server = ca.serve("127.0.0.1", TrustStoreTest::notFound);
    var impostor = ca.serve("192.0.2.7", TrustStoreTest::notFound);
    try {
      var url = PrivateCa.url(server);
      assertEquals(1, bucket(url + "&ca-file=ca.pem").open().lacking(objects).size());
      assertFails(
          IOException.class, "CN=Example CA is not in", () -> bucket(url).open().lacking(objects));
      assertFails(
          IOException.class,
          "No subject alternative names matching",
          () -> bucket(PrivateCa.url(impostor) + "&ca-file=ca.pem").open().lacking(objects));
    } finally {
      server.stop(0);
      impostor.stop(0);
    }
    assertFails(
        IllegalArgumentException.class,
        "does not use https",
        () -> bucket("http://127.0.0.1&ca-file=ca.pem"));
  }

  private VaultPlace bucket(String endpoint) throws IOException {
    Files.writeString(
        root.resolve("keys"), "[default]\naws_access_key_id = a\naws_secret_access_key = b\n");
    return VaultPlace.parse("s3://b?credentials=keys&endpoint=" + endpoint).in(root);
  }

  private static void notFound(HttpExchange exchange) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(404, -1);
    }
  }
}
