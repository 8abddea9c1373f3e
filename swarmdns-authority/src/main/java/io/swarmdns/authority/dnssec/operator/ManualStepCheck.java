package io.swarmdns.authority.dnssec.operator;

import io.swarmdns.authority.dnssec.KeyPropagation;
import io.swarmdns.authority.dnssec.KnownDs;
import io.swarmdns.authority.dnssec.RolloverTiming;
import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.zone.name.ZoneId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// The part of the DNSSEC safety check that concerns resolver caches, for a manual change of keys.
/// It requires the waiting periods that `KeyRollover` observes by itself (RFC 7583). A zone that
/// resolvers do not validate has no waiting periods.
///
/// @param timing the timing of the zone's state before the change
record ManualStepCheck(ZoneId id, RolloverTiming timing, SignedZone after, long nowMillis) {
  private static final long NEVER = RolloverTiming.NEVER;

  /// The time after which to retry a step whose name servers have not been checked yet.
  private static final long RECHECK_MILLIS = 60_000;

  private SignedZone before() {
    return timing.zone();
  }

  /// Whether resolvers may validate the zone, because a KSK has a DS record or recently had one.
  boolean isSecure() {
    return !before().getStripping() && before().getKeysList().stream().anyMatch(this::isTrusted);
  }

  private boolean isTrusted(SigningKey key) {
    boolean mayBeCached = before().getParentMillis() == 0 || nowMillis < timing.trustExpiry();
    return ZoneKeys.signsKeys(key) && hasDs(key)
        || key.getEntry().getStage() == Stage.ACTIVE && mayBeCached;
  }

  private boolean hasDs(SigningKey key) {
    return new KnownDs(id, before()).hasDs(key);
  }

  /// Returns why the change would make a [secure][#isSecure] zone bogus, and what to do instead.
  Optional<String> problem() {
    return Stream.of(
            before().getKeysList().stream().map(this::kskProblem),
            before().getKeysList().stream().map(this::signerProblem),
            before().getKeysList().stream().map(this::withdrawalProblem),
            after.getKeysList().stream().map(this::algorithmProblem))
        .flatMap(problems -> problems.flatMap(Optional::stream))
        .findFirst();
  }

  /// A KSK may stop signing the DNSKEY RRset once all cached DS RRsets match another KSK.
  private Optional<String> kskProblem(SigningKey key) {
    if (!isTrusted(key) || ZoneKeys.signsKeys(in(after, key))) {
      return Optional.empty();
    }
    // Each algorithm in the DS RRset must sign the DNSKEY RRset (RFC 4035 §2.2).
    boolean keepsAlgorithm = ofAlgorithm(before(), key.getAlgorithm()).anyMatch(this::hasDs);
    boolean hasSuccessor =
        after.getKeysList().stream()
            .filter(other -> !keepsAlgorithm || other.getAlgorithm() == key.getAlgorithm())
            .filter(ZoneKeys::signsKeys)
            .anyMatch(this::hasDs);
    boolean isInsecure = before().getParentMillis() > 0 && before().getParentKeysCount() == 0;
    return problemUntil(
        hasSuccessor ? timing.dsExpiry() : isInsecure ? timing.trustExpiry() : NEVER,
        "resolvers may depend on the DS record for key " + ZoneKeys.id(key),
        "first replace it with the DS record for another active KSK, or set the zone's 'dnssec' field to false. The cluster learns of DS changes through swarmctl dnssec policy --parent or, within one algorithm, swarmctl dnssec ds --published");
  }

  /// A key may stop signing the zone once all cached DNSKEY RRsets have another key that signs with
  /// the same algorithm, or have no key of that algorithm.
  private Optional<String> signerProblem(SigningKey key) {
    var successors = signers(key.getAlgorithm());
    var next = in(after, key);
    if (successors.isEmpty() && ZoneKeys.signsZone(key) && !ZoneKeys.signsZone(next)) {
      return problemUntil(
          ofAlgorithm(before(), key.getAlgorithm()).mapToLong(this::forgottenAt).max().orElse(0),
          "resolvers may still expect signatures of algorithm " + key.getAlgorithm(),
          "first activate another key of this algorithm, or unpublish its keys and leave them active");
    }
    return successors.isEmpty() || !isSigner(key) || isSigner(next)
        ? Optional.empty()
        : problemUntil(
            earliest(successors, this::knownAt),
            "resolvers may not yet know the key that would sign instead of key " + ZoneKeys.id(key),
            "first publish the new key without activating it");
  }

  /// A key may leave the DNSKEY RRset once no cached RRset depends on its signature.
  private Optional<String> withdrawalProblem(SigningKey key) {
    if (!ZoneKeys.isPublished(key) || ZoneKeys.isPublished(in(after, key))) {
      return Optional.empty();
    }
    var successors = signers(key.getAlgorithm());
    if (successors.isEmpty()) {
      successors = after.getKeysList().stream().filter(ManualStepCheck::isSigner).toList();
    }
    long unusedAt = ZoneKeys.signsZone(key) ? NEVER : signatureExpiry(key);
    return problemUntil(
        Math.min(unusedAt, earliest(successors, this::signedAt)),
        "resolvers may have cached records that only key " + ZoneKeys.id(key) + " has signed",
        "first deactivate the key and leave it published");
  }

  /// An algorithm may enter the DNSKEY RRset once all cached RRsets are signed with it (RFC 6781
  /// §4.1.4).
  private Optional<String> algorithmProblem(SigningKey key) {
    return !ZoneKeys.isPublished(key)
            || ofAlgorithm(before(), key.getAlgorithm()).anyMatch(ZoneKeys::isPublished)
        ? Optional.empty()
        : problemUntil(
            earliest(signers(key.getAlgorithm()), this::signedAt),
            "resolvers may have cached records without a signature of algorithm "
                + key.getAlgorithm(),
            "first make the new ZSK or CSK active and unpublished, and publish it before any KSK");
  }

  private Optional<String> problemUntil(long safeMillis, String reason, String advice) {
    if (safeMillis == NEVER) {
      return Optional.of(reason + "; " + advice);
    }
    long minutes = Math.ceilDiv(safeMillis - nowMillis, 60_000);
    var time = Instant.ofEpochSecond(Math.ceilDiv(safeMillis, 1_000));
    return safeMillis <= nowMillis
        ? Optional.empty()
        : Optional.of("%s; retry in %d min, at %s".formatted(reason, minutes, time));
  }

  /// Returns the state of a key in a zone; a key without roles if the zone does not have the key.
  private static SigningKey in(SignedZone zone, SigningKey key) {
    return zone.getKeysList().stream()
        .filter(each -> ZoneKeys.id(each) == ZoneKeys.id(key))
        .findFirst()
        .orElse(SigningKey.getDefaultInstance());
  }

  private static Stream<SigningKey> ofAlgorithm(SignedZone zone, int algorithm) {
    return zone.getKeysList().stream().filter(key -> key.getAlgorithm() == algorithm);
  }

  private static boolean isSigner(SigningKey key) {
    return ZoneKeys.signsZone(key) && ZoneKeys.isPublished(key);
  }

  /// Returns the published keys that sign the zone with an algorithm after the change.
  private List<SigningKey> signers(int algorithm) {
    return ofAlgorithm(after, algorithm).filter(ManualStepCheck::isSigner).toList();
  }

  private long earliest(List<SigningKey> keys, ToLongFunction<SigningKey> time) {
    return keys.stream().map(key -> in(before(), key)).mapToLong(time).min().orElse(NEVER);
  }

  /// Returns when all cached DNSKEY RRsets contain the key.
  private long knownAt(SigningKey key) {
    return ZoneKeys.isPublished(key) ? dnskeyExpiry(key) : NEVER;
  }

  /// Returns when no cached DNSKEY RRset contains the key.
  private long forgottenAt(SigningKey key) {
    return ZoneKeys.isPublished(key) ? NEVER : dnskeyExpiry(key);
  }

  /// Returns when all cached RRsets are signed by the key.
  private long signedAt(SigningKey key) {
    return ZoneKeys.signsZone(key) ? signatureExpiry(key) : NEVER;
  }

  private long dnskeyExpiry(SigningKey key) {
    long since = key.getManual().getPublishedMillis();
    return afterPropagation(since, timing.dnskeyExpiry(since));
  }

  private long signatureExpiry(SigningKey key) {
    long since = key.getManual().getUnsettled() ? nowMillis : key.getManual().getSigningMillis();
    return afterPropagation(since, timing.zoneExpiry(since));
  }

  /// A waiting period counts only after [KeyPropagation] has found the change on all name servers.
  private long afterPropagation(long since, long expiry) {
    return since <= KeyPropagation.propagatedMillis(before(), nowMillis)
        ? expiry
        : Math.max(expiry, nowMillis + RECHECK_MILLIS);
  }
}
