package io.swarmdns.authority.dnssec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.dnssec.keys.OpenSslSigner;
import io.swarmdns.system.LibCrypto;
import io.swarmdns.zone.sign.JavaSignatures;
import io.swarmdns.zone.sign.SigningAlgorithm;
import io.swarmdns.zone.sign.ZoneKey;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.util.ArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Checks that the signatures from both the Java signer and the OpenSSL signer verify with the JDK.
@Tag("slow")
class SignerInteropTest {
  private static final int MESSAGES = 50;

  private static void check(
      SigningAlgorithm algorithm, PublicKey publicKey, ZoneKey.PrivateHalf privateKey)
      throws GeneralSecurityException {
    var random = new SecureRandom();
    var messages = new ArrayList<byte[]>();
    for (int i = 0; i < MESSAGES; i++) {
      byte[] message = new byte[i * 11];
      random.nextBytes(message);
      messages.add(message);
    }
    var signatures = messages.parallelStream().map(privateKey::sign).toList(); // signs concurrently
    for (int i = 0; i < MESSAGES; i++) {
      var signature = Signature.getInstance(algorithm.signatures());
      signature.initVerify(publicKey);
      signature.update(messages.get(i));
      assertTrue(signature.verify(signatures.get(i)), algorithm + " " + i);
    }
  }

  @ParameterizedTest
  @EnumSource(SigningAlgorithm.class)
  void javaAndOpenSslSignaturesVerify(SigningAlgorithm algorithm) throws Exception {
    var pair = algorithm.generate();
    check(algorithm, pair.getPublic(), new JavaSignatures(algorithm, pair.getPrivate()));
    var fast = OpenSslSigner.of(algorithm, pair.getPrivate());
    if (algorithm.name().startsWith("ECDSA")) {
      assertEquals(LibCrypto.find().isPresent(), fast.isPresent(), "OpenSSL accepts the key");
    }
    if (fast.isPresent()) {
      check(algorithm, pair.getPublic(), fast.get());
    }
  }
}
