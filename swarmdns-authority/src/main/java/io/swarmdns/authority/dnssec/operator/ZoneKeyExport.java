package io.swarmdns.authority.dnssec.operator;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.dnssec.ZoneKeyGenerator;
import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.proto.ZoneKeyPair;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;

/// Exports the DNSSEC keys of a zone, so that another signer can continue to sign it.
public record ZoneKeyExport(ZoneKeyGenerator keys) {
  /// Returns the zone's key pairs with their private keys, omitting offline KSKs.
  ///
  /// @throws IllegalStateException if this node is not a primary node
  public List<ZoneKeyPair> of(ZoneId zone) {
    byte[] secret = keys.secret(keys.seal());
    return keys.cluster().get().zoneKeys(zone).stream()
        .flatMap(signed ->
            signed.getKeysList().stream()
                .filter(key -> !key.getOffline())
                .map(key -> pair(zone, signed, key, secret)))
        .toList();
  }

  /// An imported KSK can be active without a DS record. The next signer must not rely on that key
  /// when it removes another one.
  private static Stage kskState(SignedZone zone, SigningKey key) {
    boolean lacksDs =
        zone.getParentMillis() > 0 && !zone.getParentKeysList().contains(ZoneKeys.tag(key));
    var stage = key.getEntry().getStage();
    return stage == Stage.ACTIVE && lacksDs ? Stage.WANTED : stage;
  }

  private static ZoneKeyPair pair(ZoneId zone, SignedZone signed, SigningKey key, byte[] secret) {
    var pair =
        ZoneKeyPair.newBuilder()
            .setFlags(ZoneKeys.flags(key))
            .setAlgorithm(key.getAlgorithm())
            .setPublicKey(key.getPublicKey())
            .setPrivateKey(ByteString.copyFrom(ZoneKeys.open(zone, key, secret).getEncoded()))
            .setCreatedMillis(key.getCreatedMillis());
    return ZoneKeys.isRevoked(key)
        ? pair.setKskState(Stage.REPLACED).build()
        : pair.setZskState(key.getZone().getStage()).setKskState(kskState(signed, key)).build();
  }
}
