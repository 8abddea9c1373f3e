package io.swarmdns.authority.dnssec.keys;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.peer.identity.IssuerKey;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.SigningAlgorithm;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Tests the encryption of zone keys when the issuing key is replaced and an attacker has kept the
/// old one.
class ZoneKeySealerTest {
  private static final ByteString CONTEXT = ByteString.copyFromUtf8("example.");
  private static final byte[] KEY = {1, 2, 3};

  private final ClusterCa.Founding founding = ClusterCa.found(InstantSource.system());
  private final IssuerKey first = founding.authority().issuing();
  private final ZoneKeySealer before = sealer(first);
  private final ZoneKeySealer after = sealer(next());

  private static ZoneKeySealer sealer(IssuerKey issuing) {
    return new ZoneKeySealer(
        () -> Optional.of(issuing.secret(ZoneKeySealer.PURPOSE)), new SecureRandom());
  }

  private IssuerKey next() {
    var made =
        ClusterCa.withNewIssuer(
                founding.rootKey(), founding.authority().root(), InstantSource.system())
            .issuing();
    return new IssuerKey(made.certificate(), made.key(), first.signer(), List.of());
  }

  private static Optional<byte[]> open(byte[] secret, ByteString sealed) {
    return ZoneKeySealer.open(secret, CONTEXT.toByteArray(), sealed.toByteArray());
  }

  @Test
  void theOldIssuingKeyCannotOpenNewKeys() {
    var seal = before.newSeal().orElseThrow();
    var old = before.seal(before.secret(Optional.of(seal)).orElseThrow(), CONTEXT, KEY);
    assertFalse(before.isOutdated(seal));
    assertTrue(after.isOutdated(seal));
    assertArrayEquals(KEY, open(after.secret(Optional.of(seal)).orElseThrow(), old).orElseThrow());

    var renewed = after.rotate(seal).orElseThrow();
    assertFalse(after.isOutdated(renewed));
    byte[] secret = after.secret(Optional.of(renewed)).orElseThrow();
    var later = after.seal(secret, CONTEXT, KEY);
    assertArrayEquals(
        KEY, open(secret, old).orElseThrow(), "keys sealed earlier must remain readable");
    assertArrayEquals(KEY, open(secret, later).orElseThrow());
    assertEquals(Optional.empty(), before.secret(Optional.of(renewed)));
    assertTrue(open(before.secret(Optional.of(seal)).orElseThrow(), later).isEmpty());
  }

  @Test
  void aKeyIsBoundToTheWireFormatOfItsOriginAndToItsView() {
    var algorithm = SigningAlgorithm.of(13).orElseThrow();
    var pair = algorithm.generate(algorithm.defaultBits(), new SecureRandom());
    byte[] secret = after.secret(after.newSeal()).orElseThrow();
    var zone = ZoneId.ofOrigin("example.");
    byte[] publicKey = algorithm.publicKeyData(pair.getPublic());
    var key = ZoneKeys.seal(zone, algorithm, publicKey, pair.getPrivate(), after, secret, 0);

    var context = ByteString.copyFromUtf8("\7example\0").concat(key.getPublicKey());
    assertArrayEquals(
        pair.getPrivate().getEncoded(),
        ZoneKeySealer.open(secret, context.toByteArray(), key.getSealed().toByteArray())
            .orElseThrow());
    var inOtherView = new ZoneId(zone.origin(), "office");
    assertThrows(IllegalStateException.class, () -> ZoneKeys.open(inOtherView, key, secret));
  }
}
