package io.swarmdns.zone.sign;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DnskeyPublicKeyTest {
  @ParameterizedTest
  @EnumSource(SigningAlgorithm.class)
  void thePublicKeyFollowsFromAKeyFile(SigningAlgorithm algorithm)
      throws IOException, GeneralSecurityException {
    int bits = algorithm.isRsa() ? 1024 : algorithm.defaultBits();
    // Several keys, because an ECDSA key has either of two y coordinates.
    for (int i = 0; i < (algorithm.isRsa() ? 1 : 6); i++) {
      var pair = algorithm.generate(bits, new SecureRandom());
      var text = BindPrivateKey.of(algorithm, pair.getPrivate().getEncoded());
      assertEquals(algorithm, PrivateKeyText.algorithm(text).orElseThrow());
      byte[] derived =
          DnskeyPublicKey.of(algorithm, algorithm.privateKey(PrivateKeyText.read("key", text)));
      assertArrayEquals(algorithm.publicKeyData(pair.getPublic()), derived);
      assertEquals(bits, algorithm.bits(derived));
    }
  }

  @Test
  void aKeyOfAnotherCurveIsRejected() {
    var key = SigningAlgorithm.ECDSAP384SHA384.generate().getPrivate();
    assertThrows(
        GeneralSecurityException.class,
        () -> DnskeyPublicKey.of(SigningAlgorithm.ECDSAP256SHA256, key));
  }

  @Test
  void aKeyFileMayHaveTabsAndNoBreakSpaces() throws IOException, GeneralSecurityException {
    var algorithm = SigningAlgorithm.ECDSAP256SHA256;
    var text = BindPrivateKey.of(algorithm, algorithm.generate().getPrivate().getEncoded());
    for (var space : List.of("\t", "\u00a0")) {
      var pasted = text.replace(" ", space);
      assertEquals(algorithm, PrivateKeyText.algorithm(pasted).orElseThrow());
      assertArrayEquals(PrivateKeyText.read("key", text), PrivateKeyText.read("key", pasted));
    }
  }
}
