package io.swarmdns.authority.dnssec.hsm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.system.SystemCall;
import io.swarmdns.testkit.peer.SoftHsmToken;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.sign.SigningAlgorithm;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.Signature;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests signing with keys that are stored in an HSM. Uses SoftHSM.
@Tag("slow")
final class HsmTest {
  private static final ZoneId ZONE = ZoneId.ofOrigin("example.");
  private static final SecureRandom RANDOM = new SecureRandom();

  @TempDir private static Path directory;
  private static SoftHsmToken token;

  /// SoftHSM reads the path of its configuration from an environment variable, so this method sets
  /// the variable with `setenv` before the library is loaded.
  @BeforeAll
  static void createToken() throws Exception {
    SoftHsmToken.TOOL.assumeInstalled();
    token = SoftHsmToken.create(directory);
    try (var arena = Arena.ofConfined()) {
      var name = arena.allocateFrom(SoftHsmToken.VARIABLE);
      var value = arena.allocateFrom(token.configuration().toString());
      long _ = SystemCall.of("setenv").call(name.address(), value.address(), 1);
    }
  }

  private static HsmOptions options(Path library, String label, String pin) throws IOException {
    var file = Files.writeString(Files.createTempFile(directory, "pin", ""), pin + "\n");
    return new HsmOptions(library, label, file);
  }

  private static Hsm hsm() throws IOException {
    return new Hsm(
        Optional.of(options(SoftHsmToken.LIBRARY, SoftHsmToken.LABEL, SoftHsmToken.PIN)));
  }

  @ParameterizedTest
  @EnumSource(SigningAlgorithm.class)
  void hsmSignaturesVerify(SigningAlgorithm algorithm) throws Exception {
    var hsm = hsm();
    var key = hsm.generateKey(ZONE, algorithm, RANDOM);
    byte[] data = KeyData.of(KeyData.ZONE_KEY, algorithm.number(), key.publicKey());
    var messages = IntStream.range(0, 50).mapToObj(i -> new byte[i * 11]).toList();
    var made = messages.parallelStream().map(each -> hsm.sign(key.name(), data, each)).toList();
    for (int i = 0; i < messages.size(); i++) {
      var signature = Signature.getInstance(algorithm.signatures());
      signature.initVerify(KeyData.publicKey(data));
      signature.update(messages.get(i));
      assertTrue(signature.verify(made.get(i)), algorithm + " " + i);
    }
    assertEquals(Optional.empty(), hsm.probe(Map.of(key.name(), data)));
    assertTrue(hsm.hasPrivateKey(key.name(), data));
    byte[] other = KeyData.of(KeyData.ZONE_KEY, algorithm.number(), other(algorithm));
    assertFalse(hsm.hasPrivateKey(key.name(), other));
    assertThrows(HsmException.class, () -> hsm.sign(key.name(), other, new byte[1]));
    assertTrue(hsm.probe(Map.of(key.name(), other)).orElseThrow().contains("does not match"));
    assertEquals(Optional.empty(), hsm.probe(Map.of(key.name(), data)));
    hsm.delete(key.name());
    assertEquals(
        Optional.of("the HSM has no key with the label or ID " + key.name()),
        hsm.probe(Map.of(key.name(), data)));
  }

  private static byte[] other(SigningAlgorithm algorithm) {
    return algorithm.publicKeyData(algorithm.generate().getPublic());
  }

  private static String checkError(Path library, String label, String pin) throws IOException {
    var options = options(library, label, pin);
    return String.valueOf(assertThrows(IOException.class, () -> Hsm.check(options)).getMessage());
  }

  @Test
  void configurationErrorsAreReported() throws Exception {
    var missing = Path.of("/no/such.so");
    assertEquals(
        "the PKCS #11 library /no/such.so does not exist or is not readable",
        checkError(missing, SoftHsmToken.LABEL, SoftHsmToken.PIN));
    assertTrue(
        checkError(token.configuration(), SoftHsmToken.LABEL, SoftHsmToken.PIN)
            .contains("as a PKCS #11 library"));
    assertEquals(
        "the HSM has no token with the label 'other'; available tokens: 'dnssec'",
        checkError(SoftHsmToken.LIBRARY, "other", SoftHsmToken.PIN));
    assertTrue(
        checkError(SoftHsmToken.LIBRARY, SoftHsmToken.LABEL, "9")
            .contains("for token 'dnssec'; correct the PIN"));
  }
}
