package io.swarmdns.backup.vault;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.testkit.peer.S3Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests S3 stores that reject newer features: conditional writes and SHA-256 checksums.
@Tag("slow")
class S3CompatibilityTest {
  private static final ObjectName POINT = ObjectName.ofPoint(3, 1);
  private static final int PART_BYTES = 5 << 20;
  private static final String CONDITIONS = "if-none-match";
  private static final String SUMS = "x-amz-checksum";

  @TempDir
  @SuppressWarnings("NullAway.Init") // set by JUnit
  static Path directory;

  @SuppressWarnings("NullAway.Init")
  private static S3Server store;

  @BeforeAll
  static void start() throws Exception {
    store = S3Server.mock(directory);
    store.await();
    Files.writeString(
        directory.resolve("credentials"),
        "[default]\naws_access_key_id=a\naws_secret_access_key=b\n");
  }

  @AfterAll
  static void stop() {
    store.close();
  }

  private static S3Vault vault(RejectingProxy gateway, String prefix) {
    var place =
        VaultPlace.parse(
            "s3://%s/%s?endpoint=%s&credentials=%s"
                .formatted(
                    S3Server.BUCKET, prefix, gateway.url(), directory.resolve("credentials")));
    return new S3Vault((VaultPlace.Bucket) place, PART_BYTES);
  }

  private static byte[] random(int bytes) {
    byte[] random = new byte[bytes];
    new Random(bytes).nextBytes(random);
    return random;
  }

  private static ObjectName nameOf(byte[] bytes) {
    return ObjectName.ofHash(ByteString.copyFrom(ObjectName.sha256().digest(bytes)));
  }

  @ParameterizedTest
  @CsvSource({
    "501, if-none-match, if-none-match",
    "400, if-none-match, if-none-match",
    "501, x-amz-checksum, x-amz-sdk-checksum",
    "400, x-amz-checksum, x-amz-sdk-checksum",
    "501, x-amz-checksum, if-none-match",
    "400, x-amz-checksum, if-none-match"
  })
  void unsupportedFeaturesAreDetectedOnce(int status, String first, String second)
      throws IOException {
    var starts = first.equals(second) ? Set.of(first) : Set.of(first, second);
    try (var gateway = new RejectingProxy(store.url(), RejectingProxy.headers(status, starts))) {
      var vault = vault(gateway, status + first + second);
      assertTrue(vault.put(POINT, new byte[] {1}));
      assertTrue(gateway.refused() > 0);

      assertFalse(vault.put(POINT, new byte[] {1}));
      assertThrows(IOException.class, () -> vault.put(POINT, new byte[] {2}));
      assertArrayEquals(new byte[] {1}, vault.read(POINT, 1));
      byte[] large = random(PART_BYTES + 12_345);
      assertTrue(vault.put(nameOf(large), large));
      assertFalse(vault.put(nameOf(large), large));
      assertArrayEquals(large, vault.read(nameOf(large), large.length));
      assertEquals(0, gateway.refused());
    }
  }

  /// The store does not support SHA-256 checksums, so the vault must detect the damage itself.
  @Test
  void anUploadDamagedInTransitIsRetried() throws IOException {
    try (var gateway = new RejectingProxy(store.url(), RejectingProxy.headers(501, Set.of(SUMS)))) {
      var vault = vault(gateway, "damaged");
      byte[] bytes = random(1_000);
      gateway.damage(sent -> sent.length == bytes.length ? random(bytes.length - 1) : sent);
      assertThrows(IOException.class, () -> vault.put(nameOf(bytes), bytes));
      assertFalse(vault.has(nameOf(bytes)));
      gateway.damage(sent -> sent);
      assertTrue(vault.put(nameOf(bytes), bytes));
      assertArrayEquals(bytes, vault.read(nameOf(bytes), bytes.length));
    }
  }

  /// Such rejections can result from a wrong clock, or from a bucket without Object Lock.
  @Test
  void otherRejectionsAreFailures() throws IOException {
    try (var gateway =
        new RejectingProxy(
            store.url(), exchange -> exchange.getRequestMethod().equals("PUT") ? 400 : 0)) {
      var vault = vault(gateway, "refused");
      assertThrows(IOException.class, () -> vault.put(POINT, new byte[] {1}));
      assertFalse(vault.has(POINT));
    }
  }

  /// A temporary error does not show that the store lacks a feature.
  @Test
  void aTransientRejectionDoesNotDisableFeatures() throws IOException {
    var first = new AtomicBoolean(true);
    var conditions = RejectingProxy.headers(501, Set.of(CONDITIONS));
    var asked = new AtomicInteger();
    try (var gateway =
        new RejectingProxy(
            store.url(),
            exchange -> {
              if (exchange.getRequestMethod().equals("PUT")) {
                asked.addAndGet(conditions.status(exchange) == 501 ? 1 : 0);
                return first.getAndSet(false) ? 400 : 0;
              }
              return 0;
            })) {
      var vault = vault(gateway, "once");
      assertTrue(vault.put(POINT, new byte[] {1}));
      assertTrue(vault.put(ObjectName.ofPoint(3, 2), new byte[] {1}));
      assertEquals(3, asked.get());
    }
  }
}
