package io.swarmdns.authority.dnssec;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningKey.Duty;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.sign.Signature;
import io.swarmdns.zone.sign.ZoneKey;
import io.swarmdns.zone.store.RRsetData;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Looks up the signatures that offline KSKs have created in advance. Stateless.
public final class OfflineKsks {
  /// How far the inception of a signature is backdated, to allow for validators with slow clocks.
  private static final int INCEPTION_OFFSET_SECONDS = 3_600;

  private OfflineKsks() {}

  /// Creates the settings entry for an offline KSK, which has no private key.
  ///
  /// @param data the key's DNSKEY RDATA
  public static SigningKey key(byte[] data, Stage stage, long nowMillis) {
    return SigningKey.newBuilder()
        .setOffline(true)
        .setAlgorithm(KeyData.algorithm(data))
        .setPublicKey(ByteString.copyFrom(data, 4, data.length - 4))
        .setCreatedMillis(nowMillis)
        .setEntry(Duty.newBuilder().setStage(stage).setSinceMillis(nowMillis))
        .build();
  }

  /// Returns the keys that sign the key RRsets at the given time: the online KSKs, and the offline
  /// KSKs with their stored signatures.
  ///
  /// @param apex the DNSKEY, CDS and CDNSKEY RRsets, by type
  static List<ZoneKey> keySigners(
      List<ZoneKey> online, SignedZone zone, Map<Integer, RRsetData> apex, long nowMillis) {
    if (!zone.hasOffline()) {
      return online;
    }
    var offline =
        signers(zone)
            .map(key -> {
              var made = new HashMap<Integer, byte[]>();
              apex.forEach((type, records) ->
                  findSignature(zone, key, type, records, nowMillis)
                      .ifPresent(data -> made.put(type, data)));
              return ZoneKey.elsewhere(ZoneKeys.dnskeyRdata(key), made);
            });
    return Stream.concat(online.stream(), offline).toList();
  }

  private static Stream<SigningKey> signers(SignedZone zone) {
    return zone.getKeysList().stream().filter(key -> key.getOffline() && ZoneKeys.signsKeys(key));
  }

  /// Returns the newest stored signature by `signer` over the RRset, among those with an inception
  /// time in the past. Prefers signatures with an inception time at least an hour ago, which
  /// validators with slow clocks also accept.
  private static Optional<byte[]> findSignature(
      SignedZone zone, SigningKey signer, int type, RRsetData records, long nowMillis) {
    var wanted = hash(ZoneKeys.dnskeyRdata(signer), type, records);
    int now = (int) (nowMillis / 1_000);
    return zone.getOffline().getSignaturesList().stream()
        .filter(each -> each.getRecords().equals(wanted))
        .map(each -> each.getData().toByteArray())
        .filter(data -> age(data, now) >= 0)
        .max(
            Comparator.comparing((byte[] data) -> age(data, now) >= INCEPTION_OFFSET_SECONDS)
                .thenComparingInt(data -> -age(data, now)));
  }

  private static int age(byte[] signature, int nowSeconds) {
    return nowSeconds - Signature.begin(signature); // serial arithmetic (RFC 4034 §3.1.5)
  }

  /// Removes the CDS and CDNSKEY RRsets if an offline KSK has not signed them. This happens if the
  /// zone was imported without these RRsets.
  static Map<Integer, RRsetData> withoutUnsigned(
      SignedZone zone, Map<Integer, RRsetData> apex, long nowMillis) {
    if (!zone.hasOffline()) {
      return apex;
    }
    var signed = new HashMap<>(apex);
    signed
        .entrySet()
        .removeIf(each ->
            each.getKey() != RrType.DNSKEY
                && signers(zone)
                    .anyMatch(key ->
                        findSignature(zone, key, each.getKey(), each.getValue(), nowMillis)
                            .isEmpty()));
    return signed;
  }

  /// Returns the hash that identifies a pair of signing key and RRset among the stored signatures.
  public static ByteString hash(byte[] signer, int type, RRsetData records) {
    try {
      var hash = MessageDigest.getInstance("SHA-256");
      hash.update(signer);
      hash.update(ByteBuffer.allocate(8).putInt(type).putInt(records.ttlSeconds()).flip());
      for (byte[] data : records.records()) {
        hash.update(ByteBuffer.allocate(4).putInt(data.length).flip());
        hash.update(data);
      }
      return ByteString.copyFrom(hash.digest());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this Java runtime does not support SHA-256", e);
    }
  }

  /// Whether every offline KSK has a currently valid signature for the zone's DNSKEY, CDS and
  /// CDNSKEY RRsets.
  public static boolean haveSigned(
      DomainName origin, SignedZone zone, SigningPolicy policy, long nowMillis) {
    return secondsLeft(origin, zone, policy, nowMillis) > 0;
  }

  /// Returns the remaining validity of the offline signatures for the zone's key RRsets. The result
  /// is not positive if a signature is missing or has expired.
  static int secondsLeft(DomainName origin, SignedZone zone, SigningPolicy policy, long nowMillis) {
    int ttl = zone.getOffline().getTtlSeconds();
    var apex =
        ClusterSigner.keyRRsets(
            origin, zone, policy.toBuilder().setKeyTtlSeconds(ttl).build(), CdsMetadata.UNSET);
    int now = (int) (nowMillis / 1_000);
    return signers(zone)
        .flatMap(key ->
            apex.entrySet().stream()
                .map(each -> findSignature(zone, key, each.getKey(), each.getValue(), nowMillis)))
        .mapToInt(made -> made.map(data -> Signature.end(data) - now).orElse(0))
        .min()
        .orElse(Integer.MAX_VALUE);
  }

  /// Returns the end of the period for which the offline KSKs have created signatures in advance.
  /// The signatures remain valid somewhat longer, as a grace period.
  public static long untilSeconds(SignedZone zone) {
    return zone.hasOffline() ? zone.getOffline().getUntilMillis() / 1_000 : Long.MAX_VALUE;
  }
}
