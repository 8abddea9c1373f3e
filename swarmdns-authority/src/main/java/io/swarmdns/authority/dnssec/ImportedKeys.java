package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.client.RRsetClient;
import io.swarmdns.authority.dnssec.hsm.Hsm;
import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.proto.ZoneKeyPair;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.ApexSignatures;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.sign.SignatureEnds;
import io.swarmdns.zone.sign.SigningAlgorithm;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.ZoneVersion;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The existing keys of a signed zone that is being imported. Each private key is matched to its
/// DNSKEY record by a test signature, because key files identify keys in different ways or not at
/// all. Immutable.
public final class ImportedKeys {
  private static final byte[] TEST_MESSAGE = new byte[32];
  private static final int PROTOCOL = 3;

  private final ZoneId zone;
  private final List<ImportedKey> keys;
  private final ImportedOfflineKsks offlineKsks;
  private final List<ZoneKeyPair> skipped;
  private final SignedZone previous;
  private final Optional<RRsetClient.Result> parentDs;

  /// @param skipped the private keys that match no DNSKEY record
  /// @param previous the parameters and TTLs with which the zone has been served so far
  /// @param parentDs the parent's DS RRset; empty if it is unknown
  private ImportedKeys(
      ZoneId zone,
      List<ImportedKey> keys,
      ImportedOfflineKsks offlineKsks,
      List<ZoneKeyPair> skipped,
      SignedZone previous,
      Optional<RRsetClient.Result> parentDs) {
    this.zone = zone;
    this.keys = List.copyOf(keys);
    this.offlineKsks = offlineKsks;
    this.skipped = List.copyOf(skipped);
    this.previous = previous;
    this.parentDs = parentDs;
  }

  /// Matches the given private keys to the zone's DNSKEY records. Every DNSKEY record needs a
  /// private key, except for offline KSKs.
  ///
  /// @param zone a version on which the caller holds a lease
  /// @param given the keys, each with at least a private key or an HSM label or ID
  /// @param isKskOffline whether the private KSK stays outside the cluster
  /// @throws IllegalArgumentException if a key is missing or cannot be used for signing
  public static ImportedKeys of(
      ZoneVersion zone, List<ZoneKeyPair> given, boolean isKskOffline, Hsm hsm) {
    var origin = zone.origin();
    var apex = new NodeRRsets(origin);
    apex.read(zone.apex());
    var dnskeys = apex.ofType(RrType.DNSKEY);
    if (dnskeys == null) {
      throw new IllegalArgumentException(
          "cannot import keys: the zone has no DNSKEY records; import the"
              + " signed zone first, or sign the zone without these keys");
    }
    var keys = new ArrayList<ImportedKey>();
    var missing = new ArrayList<byte[]>();
    var skipped = new ArrayList<>(given);
    for (byte[] data : dnskeys.records()) {
      requireSupported(data);
      var matching = given.stream().filter(pair -> matches(pair, data, hsm)).toList();
      skipped.removeAll(matching);
      if (matching.isEmpty()) {
        missing.add(data);
      } else {
        boolean signsZone = !ApexSignatures.of(origin, apex, RrType.SOA, data).isEmpty();
        boolean signsKeys = !ApexSignatures.of(origin, apex, RrType.DNSKEY, data).isEmpty();
        keys.add(new ImportedKey(data, matching.getFirst(), signsZone, signsKeys));
      }
    }
    requireComplete(keys, missing, isKskOffline);
    var offline =
        isKskOffline ? ImportedOfflineKsks.of(origin, apex, missing) : ImportedOfflineKsks.NONE;
    return new ImportedKeys(
        zone.id(), keys, offline, skipped, previousState(zone, dnskeys), Optional.empty());
  }

  private static void requireSupported(byte[] data) {
    if (SigningAlgorithm.of(KeyData.algorithm(data)).isEmpty()) {
      throw new IllegalArgumentException(
          ("key %d has DNSSEC algorithm %d, which is not supported for signing; first roll the"
                  + " zone over to algorithm 13 on the old server")
              .formatted(KeyData.tag(data), KeyData.algorithm(data)));
    }
    if ((KeyData.flags(data) & KeyData.ZONE_KEY) == 0 || data[2] != PROTOCOL) {
      throw new IllegalArgumentException(
          "DNSKEY record %d is not a zone key (RFC 4034 §2.1); first remove it on the old server"
              .formatted(KeyData.tag(data)));
    }
  }

  private static void requireComplete(
      List<ImportedKey> keys, List<byte[]> missing, boolean isKskOffline) {
    int ksk = KeyData.ZONE_KEY | KeyData.ENTRY_POINT;
    boolean areRestOffline =
        isKskOffline
            && !keys.isEmpty()
            && missing.stream().allMatch(data -> KeyData.flags(data) == ksk);
    if (!missing.isEmpty() && !areRestOffline) {
      throw new IllegalArgumentException(
          "private keys are missing for the DNSKEY records with key tags "
              + tags(missing)
              + ": import those keys too, or remove their records from the zone"
              + " first; to keep a KSK offline, use --offline-ksk");
    }
    if (isKskOffline && missing.isEmpty()) {
      throw new IllegalArgumentException(
          "--offline-ksk was given, but the keys include the private"
              + " KSK: omit its file to keep the KSK offline");
    }
    if (keys.stream().allMatch(ImportedKey::isRevoked)) {
      throw new IllegalArgumentException(
          "all imported keys are revoked and cannot sign the zone; first add a key on the old server");
    }
  }

  private static SignedZone previousState(ZoneVersion zone, RRsetData dnskeys) {
    var state = SignedZone.newBuilder();
    state.getKeyTtlBuilder().setSeconds(dnskeys.ttlSeconds());
    state.getZoneTtlBuilder().setSeconds(SignatureEnds.of(zone).ttlSeconds());
    state
        .getOwnPolicyBuilder()
        .setDenial(SigningPolicy.Denial.valueOf(SigningPlan.Denial.closestTo(zone).name()))
        .setKeyTtlSeconds(dnskeys.ttlSeconds());
    return state.build();
  }

  /// Returns a copy with the given parent name servers added to the policy, for DS checks.
  public ImportedKeys withParents(List<String> servers) {
    var next = previous.toBuilder();
    next.getOwnPolicyBuilder().addAllParents(servers);
    return new ImportedKeys(zone, keys, offlineKsks, skipped, next.build(), parentDs);
  }

  /// Returns a copy that knows the parent's DS RRset.
  ///
  /// @throws IllegalArgumentException if there are DS records and none matches a key
  public ImportedKeys withParentDs(RRsetClient.Result rrset) {
    var usable = keys.stream().filter(key -> !key.isRevoked()).map(ImportedKey::data);
    new ParentDsCheck(zone.origin(), Stream.concat(usable, offlineKsks.keys().stream()).toList())
        .check(rrset.records());
    return new ImportedKeys(zone, keys, offlineKsks, skipped, previous, Optional.of(rrset));
  }

  /// Returns a policy that continues the zone's current signing parameters. Of several algorithms,
  /// it selects the newest one that has a DS record.
  public SigningPolicy policy() {
    var roles = new ImportedKeyRoles(this);
    var usable = keys.stream().filter(key -> !key.isRevoked()).toList();
    int algorithm =
        Collections.max(
                usable, Comparator.comparing(roles::hasDs).thenComparingInt(ImportedKey::algorithm))
            .algorithm();
    return previous.getOwnPolicy().toBuilder()
        .setAlgorithm(algorithm)
        .setTwoKeys(
            usable.stream()
                .anyMatch(
                    key -> key.algorithm() == algorithm && roles.isZsk(key) != roles.isKsk(key)))
        .setDevice(keys.stream().anyMatch(key -> !key.given().getDeviceKey().isEmpty()))
        .build();
  }

  /// Names the private keys that were skipped, and the keys that have no plain role.
  public List<String> warnings() {
    var roles = new ImportedKeyRoles(this);
    return Stream.concat(
            skippedWarnings().stream(), keys.stream().flatMap(key -> roles.warning(key).stream()))
        .toList();
  }

  /// Names the private keys that were skipped.
  public List<String> skippedWarnings() {
    return skipped.stream()
        .map(pair -> pair.getDeviceKey().isEmpty() ? pair.getSource() : pair.getDeviceKey())
        .map(name ->
            "skipped %s: it matches none of the zone's DNSKEY records"
                .formatted(name.isEmpty() ? "a private key" : name))
        .toList();
  }

  /// Checks a repeated import against the signing state that the zone already has.
  ///
  /// @throws IllegalArgumentException if the cluster signs the zone with other keys
  public void requireSameKeys(SignedZone known) {
    var own = known.getKeysList().stream().filter(key -> !key.getOffline());
    if (!own.map(SigningKey::getPublicKey)
        .collect(Collectors.toSet())
        .equals(keys.stream().map(key -> key.pair().getPublicKey()).collect(Collectors.toSet()))) {
      throw otherKeys(zone, known);
    }
  }

  /// Returns the error for an import into a zone that the cluster signs with other keys.
  public static IllegalArgumentException otherKeys(ZoneId zone, SignedZone known) {
    return new IllegalArgumentException(
        ("the cluster already signs %1$s with other keys (key tags %2$s), so nothing was imported;"
                + " to replace them, run swarmctl zone unsign %1$s, wait until the zone is unsigned,"
                + " and import the signed zone and its keys again")
            .formatted(
                ShellCommand.word(zone),
                tags(known.getKeysList().stream().map(ZoneKeys::dnskeyRdata).toList())));
  }

  ZoneId zone() {
    return zone;
  }

  List<ImportedKey> keys() {
    return keys;
  }

  ImportedOfflineKsks offlineKsks() {
    return offlineKsks;
  }

  Optional<RRsetClient.Result> parentDs() {
    return parentDs;
  }

  /// Returns a signing state without keys. It records the TTLs with which resolvers may have cached
  /// the previous signer's records.
  SignedZone.Builder cachedTtls() {
    return previous.toBuilder().clearOwnPolicy();
  }

  private static boolean matches(ZoneKeyPair pair, byte[] data, Hsm hsm) {
    return pair.getDeviceKey().isEmpty()
        ? isKeyPair(data, pair.getPrivateKey().toByteArray())
        : hsm.hasPrivateKey(pair.getDeviceKey(), data);
  }

  private static String tags(List<byte[]> keys) {
    return String.join(", ", keys.stream().map(data -> String.valueOf(KeyData.tag(data))).toList());
  }

  /// Whether the encoded private key belongs to the DNSKEY RDATA, as verified by a test signature.
  private static boolean isKeyPair(byte[] data, byte[] encoded) {
    var algorithm = SigningAlgorithm.of(KeyData.algorithm(data));
    if (algorithm.isEmpty()) {
      return false;
    }
    try {
      var signature = Signature.getInstance(algorithm.get().signatures());
      signature.initSign(algorithm.get().privateKey(encoded));
      signature.update(TEST_MESSAGE);
      byte[] made = signature.sign();
      signature.initVerify(KeyData.publicKey(data));
      signature.update(TEST_MESSAGE);
      return signature.verify(made);
    } catch (GeneralSecurityException e) {
      return false; // The private key is for another algorithm.
    }
  }
}
