package io.swarmdns.authority.dnssec;

import com.google.protobuf.ByteString;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.zone.sign.KeyData;
import java.security.spec.InvalidKeySpecException;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;

/// Keys of others who sign the same zone (RFC 8901, model 2): each shows all keys, so that
/// resolvers can mix what they get. Stateless.
final class MultiSignerKeys {
  private static final int PROTOCOL = 3;
  private static final int FLAGS_MAX = KeyData.ZONE_KEY | KeyData.ENTRY_POINT;

  private MultiSignerKeys() {}

  /// @param add data of DNSKEY records
  /// @param remove the same
  /// @throws IllegalArgumentException where one does not fit
  static SignedZone update(SignedZone zone, List<ByteString> add, List<ByteString> remove) {
    if (zone.hasOffline()) {
      throw new IllegalArgumentException(
          "the zone's KSK is outside the swarm, and has not signed these keys: have one in the swarm"
              + " first (swarmctl dnssec request --online)");
    }
    var keys = new LinkedHashSet<>(zone.getForeignKeysList());
    for (var key : remove) {
      if (!keys.remove(key)) {
        throw new IllegalArgumentException(
            "the zone shows no key " + KeyData.tag(key.toByteArray()) + " of others");
      }
    }
    for (var key : add) {
      validate(zone, key.toByteArray());
      keys.add(key);
    }
    return zone.toBuilder().clearForeignKeys().addAllForeignKeys(keys).build();
  }

  private static void validate(SignedZone zone, byte[] key) {
    if (key.length < 5 || key[2] != PROTOCOL || !hasValidFlags(key)) {
      throw new IllegalArgumentException(
          "it is no key that signs zones: its flags are to be 256 or 257");
    }
    int tag = KeyData.tag(key);
    try {
      KeyData.publicKey(key);
    } catch (InvalidKeySpecException e) {
      throw new IllegalArgumentException("key " + tag + " is damaged: copy it again", e);
    }
    // RFC 4035 §2.2: all of the zone is to be signed by each algorithm that it shows.
    if (zone.getKeysList().stream()
        .noneMatch(own -> own.getAlgorithm() == KeyData.algorithm(key))) {
      throw new IllegalArgumentException(
          "key "
              + tag
              + " is of another algorithm than the zone's: all who sign it have to use one");
    }
    if (zone.getKeysList().stream()
        .anyMatch(own -> Arrays.equals(ZoneKeys.dnskeyRdata(own), key))) {
      throw new IllegalArgumentException("key " + tag + " is the swarm's own");
    }
  }

  private static boolean hasValidFlags(byte[] key) {
    int flags = (key[0] & 0xff) << 8 | key[1] & 0xff;
    return (flags | KeyData.ENTRY_POINT) == FLAGS_MAX;
  }
}
