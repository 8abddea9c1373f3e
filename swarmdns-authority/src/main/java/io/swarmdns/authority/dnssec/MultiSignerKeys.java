package io.swarmdns.authority.dnssec;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.zone.sign.KeyData;
import java.security.spec.InvalidKeySpecException;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Maintains the keys of other providers that sign the same zone (RFC 8901, model 2). Each provider
/// publishes the keys of all providers, so that resolvers can validate any provider's answers.
/// Stateless.
public final class MultiSignerKeys {
  private static final int PROTOCOL = 3;
  private static final int FLAGS_MAX = KeyData.ZONE_KEY | KeyData.ENTRY_POINT;

  private MultiSignerKeys() {}

  /// @param add the DNSKEY RDATA of the keys to add; the zone's own keys are skipped
  /// @param remove the DNSKEY RDATA of the keys to remove
  /// @throws IllegalArgumentException if a key is invalid or unknown, or the zone has an offline
  ///   KSK
  public static SignedZone update(SignedZone zone, List<ByteString> add, List<ByteString> remove) {
    if (zone.hasOffline()) {
      throw new IllegalArgumentException(
          "cannot change foreign keys while the zone has an offline KSK; first switch"
              + " to a KSK in the cluster with swarmctl dnssec request --online");
    }
    var keys = new LinkedHashSet<>(zone.getForeignKeysList());
    for (var key : remove) {
      if (!keys.remove(key)) {
        throw new IllegalArgumentException(
            "the zone has no foreign key with key tag " + KeyData.tag(key.toByteArray()));
      }
    }
    var foreign = add.stream().filter(key -> !isOwn(zone, key)).toList();
    if (foreign.isEmpty() && !add.isEmpty()) {
      throw new IllegalArgumentException(
          "all given keys are this cluster's own keys; get the DNSKEY records"
              + " from a name server of the other operator");
    }
    for (var key : foreign) {
      validate(zone, key.toByteArray());
      keys.add(key);
    }
    return zone.toBuilder().clearForeignKeys().addAllForeignKeys(keys).build();
  }

  public static boolean isOwn(SignedZone zone, ByteString key) {
    return zone.getKeysList().stream()
        .anyMatch(own -> Arrays.equals(ZoneKeys.dnskeyRdata(own), key.toByteArray()));
  }

  /// Whether a new ZSK must wait until the other providers publish it (RFC 8901 §6.2). An expedited
  /// key does not wait. A key of a new algorithm waits after it has signed the zone.
  static boolean isAwaited(SignedZone zone, SigningKey key) {
    var zsk = key.getZone();
    return zone.getForeignKeysCount() > 0
        && !key.getPublishedByOthers()
        && zsk.getSinceMillis() > 0
        && (zsk.getStage() == Stage.COMING || zsk.getStage() == Stage.EARLY && zsk.getSettled());
  }

  public static List<SigningKey> awaited(SignedZone zone) {
    return zone.getKeysList().stream().filter(key -> isAwaited(zone, key)).toList();
  }

  /// Describes the operator's next action; empty if no key waits for the other providers.
  public static Optional<String> awaitedStep(SignedZone zone) {
    var tags =
        awaited(zone).stream()
            .map(key -> "key " + ZoneKeys.tag(key))
            .collect(Collectors.joining(" and "));
    var then =
        zone.getForeignServersCount() == 0
            ? ", then run swarmctl dnssec foreign confirm"
            : "; the cluster checks " + String.join(", ", zone.getForeignServersList());
    return tags.isEmpty() || zone.getEnding()
        ? Optional.empty()
        : Optional.of("waiting for the other operator: have them publish " + tags + then);
  }

  /// Records that the other providers publish the given keys. The keys' waiting period restarts,
  /// because caches may hold the providers' previous DNSKEY RRsets.
  ///
  /// @param ttlSeconds the TTL of the other providers' DNSKEY RRsets; 0 if it is unknown
  public static SignedZone markPublished(
      SignedZone zone, List<SigningKey> keys, int ttlSeconds, long nowMillis) {
    var next = zone.toBuilder();
    for (var key : keys) {
      var marked = next.getKeysBuilder(zone.getKeysList().indexOf(key));
      marked.setPublishedByOthers(true).getZoneBuilder().setSinceMillis(nowMillis);
      next.setKeyTtl(LoweredTtls.extend(zone.getKeyTtl(), ttlSeconds, nowMillis));
    }
    return next.build();
  }

  private static void validate(SignedZone zone, byte[] key) {
    if (key.length < 5 || key[2] != PROTOCOL || !hasValidFlags(key)) {
      throw new IllegalArgumentException(
          "the DNSKEY record is not a valid zone key: its flags"
              + " must be 256 or 257, and its protocol must be 3");
    }
    int tag = KeyData.tag(key);
    try {
      KeyData.publicKey(key);
    } catch (InvalidKeySpecException e) {
      throw new IllegalArgumentException(
          "the public key in DNSKEY record " + tag + " is invalid; copy the record again", e);
    }
    // RFC 4035 §2.2: every RRset must be signed with each algorithm in the DNSKEY RRset.
    if (zone.getKeysList().stream()
        .noneMatch(own -> own.getAlgorithm() == KeyData.algorithm(key))) {
      throw new IllegalArgumentException(
          "key "
              + tag
              + " uses a different algorithm than the zone's keys; all"
              + " providers must sign with the same algorithm");
    }
  }

  private static boolean hasValidFlags(byte[] key) {
    int flags = (key[0] & 0xff) << 8 | key[1] & 0xff;
    return (flags | KeyData.ENTRY_POINT) == FLAGS_MAX;
  }
}
