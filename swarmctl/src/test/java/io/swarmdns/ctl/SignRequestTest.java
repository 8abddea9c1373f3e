package io.swarmdns.ctl;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.offline.KeyRequest;
import io.swarmdns.zone.offline.KeyRequest.ListedKey;
import io.swarmdns.zone.offline.KeyRequest.Period;
import io.swarmdns.zone.offline.KeyRequest.Role;
import io.swarmdns.zone.offline.KeyResponse;
import io.swarmdns.zone.offline.RequestText;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.sign.SigningAlgorithm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests `swarmctl dnssec sign-request`, which works on local files and needs no cluster.
class SignRequestTest {
  private final long now = Instant.now().getEpochSecond();
  @TempDir private Path directory;
  private Cli cli = new Cli(Path.of(""));

  @BeforeEach
  void start() {
    cli = new Cli(directory);
  }

  private String path(String name) {
    return directory.resolve(name).toString();
  }

  private void request(SigningAlgorithm algorithm, long untilSeconds) throws IOException {
    byte[] publicKey = algorithm.publicKeyData(algorithm.generate().getPublic());
    var key = new ListedKey(Role.SWARM, KeyData.of(256, algorithm.number(), publicKey));
    var period = new Period(now, untilSeconds + 864_000, List.of(0));
    var request =
        new KeyRequest(
            DomainName.parse("example.org."),
            now,
            untilSeconds,
            3_600,
            List.of(key),
            List.of(period));
    Files.writeString(
        directory.resolve("request"), RequestText.write(request, ZoneId.DEFAULT_VIEW));
  }

  private String sign(String... more) {
    var ran = cli.run(arguments(more));
    assertEquals(0, ran.code(), ran::err);
    return ran.out();
  }

  private String[] arguments(String... more) {
    var all = new String[4 + more.length];
    var first = new String[] {"dnssec", "sign-request", path("request"), path("response")};
    System.arraycopy(first, 0, all, 0, first.length);
    System.arraycopy(more, 0, all, first.length, more.length);
    return all;
  }

  private void assertRefused(String why, String... more) {
    var ran = cli.run(arguments(more));
    assertNotEquals(0, ran.code());
    assertTrue(ran.err().contains(why), ran::err);
    assertFalse(Files.exists(directory.resolve("response")));
  }

  /// Returns the KSK of the response file and deletes the file. Parsing the response verifies all
  /// its signatures.
  private byte[] signer() throws IOException {
    var response = KeyResponse.read(Files.readString(directory.resolve("response")));
    Files.delete(directory.resolve("response"));
    return response.request().of(Role.KSK).getFirst();
  }

  private String generatedKeyFile() throws IOException {
    try (var files = Files.list(directory.resolve("keys"))) {
      return files
          .filter(file -> file.toString().endsWith(".private"))
          .findFirst()
          .orElseThrow()
          .toString();
    }
  }

  @ParameterizedTest
  @EnumSource(SigningAlgorithm.class)
  void keysOfEveryAlgorithmCanSign(SigningAlgorithm algorithm) throws Exception {
    request(algorithm, now + 864_000);
    assertTrue(sign("--new-key", path("keys")).contains("new KSK"));
    byte[] first = signer();
    sign("--key", generatedKeyFile());
    assertArrayEquals(first, signer());
    var pem =
        Base64.getMimeEncoder().encodeToString(algorithm.generate().getPrivate().getEncoded());
    Files.writeString(
        directory.resolve("key.pem"),
        "-----BEGIN PRIVATE KEY-----\n" + pem + "\n-----END PRIVATE KEY-----\n");
    sign("--key", path("key.pem"));
    assertFalse(Arrays.equals(first, signer()));
  }

  @Test
  void mismatchedKeysAndInvalidRequestsAreRejected() throws Exception {
    request(SigningAlgorithm.ED25519, now + 864_000);
    assertRefused("specify the KSK with --key");
    sign("--new-key", path("keys"));
    signer();
    var key = Path.of(generatedKeyFile());
    var other = directory.resolve("Kexample.net.+015+00001.private");
    Files.copy(key, other);
    assertRefused("is a key for example.net.", "--key", other.toString());
    request(SigningAlgorithm.ECDSAP256SHA256, now + 864_000);
    assertRefused("is not a key of the zone's algorithm", "--key", key.toString());
    request(SigningAlgorithm.ED25519, now - Duration.ofDays(1).toSeconds());
    assertRefused("expired at", "--key", key.toString());
    var file = directory.resolve("request");
    Files.writeString(file, Files.readString(file).replace("ttl: 3600", "ttl: 36000"));
    assertRefused("has been modified: its checksum does not match", "--key", key.toString());
  }
}
