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
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import software.amazon.awssdk.core.sync.RequestBody;

/// Tests [S3Vault] against two S3 implementations, each running as a separate process.
@Tag("slow")
class S3VaultTest {
  private static final ObjectName POINT = ObjectName.ofPoint(3, 1);

  /// The minimum size of every part of a multipart upload except the last.
  private static final int PART_BYTES = 5 << 20;

  @TempDir
  @SuppressWarnings("NullAway.Init") // set by JUnit
  static Path directory;

  @SuppressWarnings("NullAway.Init")
  private static S3Server mock;

  @SuppressWarnings("NullAway.Init")
  private static S3Server proxy;

  enum Store {
    MOCK,
    PROXY
  }

  @BeforeAll
  static void start() throws Exception {
    mock = S3Server.mock(directory);
    proxy = S3Server.proxy(directory);
    mock.await();
    proxy.await();
    vault(Store.PROXY, "").client().createBucket(request -> request.bucket(S3Server.BUCKET));
  }

  @AfterAll
  static void stop() {
    mock.close();
    proxy.close();
  }

  /// @param prefix the key prefix, which must be different for each test
  private static S3Vault vault(Store store, String prefix) throws IOException {
    return vault(store, prefix, S3Server.SECRET);
  }

  private static S3Vault vault(Store store, String prefix, String secret) throws IOException {
    Path credentials = directory.resolve("credentials-" + secret);
    Files.writeString(
        credentials,
        """
        [default]
        aws_access_key_id = %s
        aws_secret_access_key = %s
        """
            .formatted(S3Server.KEY_ID, secret));
    String url = (store == Store.MOCK ? mock : proxy).url();
    var place =
        VaultPlace.parse(
            "s3://%s/%s?endpoint=%s&credentials=%s"
                .formatted(S3Server.BUCKET, prefix, url, credentials));
    return new S3Vault((VaultPlace.Bucket) place, PART_BYTES);
  }

  @ParameterizedTest
  @EnumSource
  void onlyAReplacementOverwritesAnObject(Store store) throws IOException {
    var vault = vault(store, "replace");
    vault.put(POINT, random(10));
    assertThrows(IOException.class, () -> vault.put(POINT, random(20)));

    vault.replace(POINT, random(20));

    assertEquals(List.of(20L), vault.listAll().values().stream().map(ListedObject::size).toList());
    try (var in = vault.open(POINT)) {
      assertArrayEquals(random(20), in.readAllBytes());
    }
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
  @EnumSource
  void existingObjectsAreNeverOverwritten(Store store) throws IOException {
    var vault = vault(store, "never/overwritten");
    assertFalse(vault.has(POINT));
    assertThrows(NoSuchFileException.class, () -> vault.read(POINT, 10));
    assertTrue(vault.put(POINT, new byte[] {1}));
    assertFalse(vault.put(POINT, new byte[] {1}));
    assertThrows(IOException.class, () -> vault.put(POINT, new byte[] {2}));
    assertArrayEquals(new byte[] {1}, vault.read(POINT, 1));
    assertThrows(IOException.class, () -> vault.read(POINT, 0));
  }

  @ParameterizedTest
  @EnumSource
  void objectsAreListedByPrefixInOrder(Store store) throws IOException {
    var vault = vault(store, "list");
    for (long sequence : new long[] {20, 3, 100}) {
      vault.put(ObjectName.ofPoint(1, sequence), new byte[1]);
    }
    vault.put(ObjectName.ofPoint(11, 1), new byte[1]);
    vault(store, "list/other").put(ObjectName.ofPoint(1, 1), new byte[1]);
    assertEquals(
        List.of(ObjectName.ofPoint(1, 3), ObjectName.ofPoint(1, 20), ObjectName.ofPoint(1, 100)),
        vault.list("points/1/"));
    assertEquals(4, vault.list("").size());
  }

  @ParameterizedTest
  @EnumSource
  void aLargeObjectUsesMultipartUpload(Store store) throws IOException {
    var vault = vault(store, "large");
    byte[] large = random(2 * PART_BYTES + 12_345);
    var name = nameOf(large);
    assertTrue(vault.put(name, large));
    assertArrayEquals(large, vault.read(name, large.length));
    assertFalse(vault.put(name, large));
  }

  @ParameterizedTest
  @EnumSource
  void anObjectMustMatchItsHash(Store store) throws IOException {
    var vault = vault(store, "damaged");
    byte[] bytes = random(100);
    var name = nameOf(bytes);
    assertThrows(IOException.class, () -> vault.put(name, random(99)));
    vault
        .client()
        .putObject(
            request -> request.bucket(S3Server.BUCKET).key("damaged/" + name),
            RequestBody.fromBytes(random(99)));
    assertThrows(IOException.class, () -> vault.read(name, 100));
  }

  @ParameterizedTest
  @EnumSource
  void oldObjectsCanBeDeleted(Store store) throws IOException {
    var vault = vault(store, "old");
    vault.put(POINT, new byte[] {1, 2, 3});
    assertTrue(vault.modifiedSeconds(POINT) > 0);
    vault.tryDelete(POINT);
    assertFalse(vault.has(POINT));
    assertThrows(NoSuchFileException.class, () -> vault.modifiedSeconds(POINT));
  }

  @Test
  void aWrongSecretIsReported() throws IOException {
    var failure =
        assertThrows(
            IOException.class, () -> vault(Store.PROXY, "", "wrong").put(POINT, new byte[1]));
    assertTrue(String.valueOf(failure.getMessage()).contains("s3://vault/"), failure.toString());
  }

  @ParameterizedTest
  @EnumSource
  void theWriteCheckStoresNothing(Store store) throws IOException {
    var vault = vault(store, "probe");
    vault.checkWritable();
    assertEquals(
        List.of(),
        vault
            .client()
            .listObjectsV2(request -> request.bucket(S3Server.BUCKET).prefix("probe/"))
            .contents());
  }

  @Test
  void theWriteCheckFindsAWrongSecret() throws IOException {
    assertThrows(IOException.class, vault(Store.PROXY, "probe", "wrong")::checkWritable);
  }
}
