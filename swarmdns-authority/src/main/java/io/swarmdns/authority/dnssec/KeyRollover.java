package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SignedZone.CachedTtl;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningKey.Duty;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.system.TrustedTime;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The state machine for key rollovers. It times each step so that all records that resolvers may
/// have cached still validate (RFC 7583). A key has one or both of two roles, which roll
/// independently:
///
/// - The ZSK role (`zone`) signs the zone's records, and uses a pre-publication rollover. The new
///   key is published first, and starts signing when the old DNSKEY RRset has expired from caches.
///   The old key stays published until its signatures have expired from caches.
/// - The KSK role (`entry`) signs the DNSKEY RRset, and uses a double-KSK rollover. Both keys sign,
///   then the parent zone replaces the DS record, and the old key stays until the old DS RRset has
///   expired from caches.
///
/// In an algorithm rollover, the new keys sign the whole zone before they are published, and the
/// old keys continue to sign for a while after they are withdrawn (RFC 6781 §4.1.4).
public final class KeyRollover {
  private static final long MILLIS = 1_000;

  private static final Set<Stage> TRANSITIONAL =
      Set.of(Stage.EARLY, Stage.COMING, Stage.WANTED, Stage.REPLACED, Stage.LATE);

  private final SigningPolicy policy;
  private final Inputs inputs;

  /// The time up to which waiting periods count as over.
  private final long passedMillis;

  private SignedZone zone;

  /// The inputs to a rollover step that are not stored in the settings.
  ///
  /// @param zoneTtlSeconds the largest TTL that some name server may serve for the zone
  /// @param unsettled the tags of the keys that have started or stopped signing, but for which not
  ///   all RRSIG records have been added or removed yet
  /// @param replacedKeyTtlSeconds a former DNSKEY TTL that some name server may still serve; 0 if
  ///   there is none
  public record Inputs(
      long nowMillis, int zoneTtlSeconds, Set<Integer> unsettled, int replacedKeyTtlSeconds) {
    Inputs(long nowMillis, int zoneTtlSeconds, Set<Integer> unsettled) {
      this(nowMillis, zoneTtlSeconds, unsettled, 0);
    }
  }

  private KeyRollover(SignedZone zone, SigningPolicy policy, Inputs inputs, long passedMillis) {
    this.passedMillis = passedMillis;
    this.zone = zone;
    this.policy = policy;
    this.inputs = inputs;
  }

  private static boolean isInAnyState(SigningKey key, Set<Stage> stages) {
    return key.hasZone() && stages.contains(key.getZone().getStage())
        || key.hasEntry() && stages.contains(key.getEntry().getStage());
  }

  /// Whether any key is being introduced or retired.
  static boolean isRolling(SignedZone zone) {
    return zone.getKeysList().stream().anyMatch(key -> isInAnyState(key, TRANSITIONAL));
  }

  /// Whether the next step depends on a change to the DS records in the parent zone.
  static boolean waitsForParent(SignedZone zone) {
    return zone.getEnding()
        || zone.getKeysList().stream()
            .anyMatch(key ->
                key.hasEntry()
                    && (key.getEntry().getStage() == Stage.WANTED
                        || key.getEntry().getStage() == Stage.REPLACED));
  }

  /// Returns the signing state updated with the parent zone's current DS RRset. The state keeps the
  /// longest DS TTL that was ever seen, because caches hold the previous RRset with the previous
  /// TTL, and some registries use a short TTL only for a while after each change.
  ///
  /// @param tags the key tags in the parent's DS records
  /// @param ttlSeconds the TTL of the DS records; 0 if it is unknown or there are no records
  static SignedZone withParentDs(
      SignedZone zone, Set<Integer> tags, int ttlSeconds, long nowMillis) {
    int longest = Math.max(zone.getParentTtlSeconds(), ttlSeconds);
    var next = zone.toBuilder().setParentTtlSeconds(longest);
    if (zone.getParentMillis() > 0 && Set.copyOf(zone.getParentKeysList()).equals(tags)) {
      return next.build();
    }
    if (zone.getParentTtlSeconds() == 0 && longest > 0 && !tags.containsAll(formerDsTags(zone))) {
      // A DS record was removed before its TTL was seen.
      next.setParentTtlSeconds(Math.max(longest, RolloverTiming.PARENT_TTL_SECONDS));
    }
    return next.clearParentKeys()
        .addAllParentKeys(tags.stream().sorted().toList())
        .setParentMillis(nowMillis)
        .build();
  }

  /// Like [#withParentDs], for DS records that an operator has confirmed. Their TTL may have been
  /// raised since the parent zone was last queried.
  static SignedZone withConfirmedDs(SignedZone zone, Set<Integer> tags, long nowMillis) {
    boolean isOutdated = zone.getParentTtlSeconds() > 0 && !tags.containsAll(formerDsTags(zone));
    return withParentDs(zone, tags, isOutdated ? RolloverTiming.PARENT_TTL_SECONDS : 0, nowMillis);
  }

  /// Returns the tags of the keys that had a DS record when the parent zone was last seen. If it
  /// was never seen, as after an import, any KSK that has been active may have had one.
  private static List<Integer> formerDsTags(SignedZone zone) {
    if (zone.getParentMillis() > 0 || zone.getParentKeysCount() > 0) {
      return zone.getParentKeysList();
    }
    return zone.getKeysList().stream()
        .filter(key -> Set.of(Stage.ACTIVE, Stage.REPLACED).contains(key.getEntry().getStage()))
        .map(ZoneKeys::tag)
        .toList();
  }

  /// Returns the signing state after an operator has requested unsigning. The parent's DS records
  /// must then be checked again.
  ///
  /// @param atOnce whether to remove the signatures even if the parent zone still has a DS record
  public static SignedZone startUnsigning(SignedZone zone, boolean atOnce) {
    var next = zone.getEnding() ? zone.toBuilder() : zone.toBuilder().clearParentMillis();
    return next.setEnding(true).setStripping(atOnce || zone.getStripping()).build();
  }

  /// Returns the signing state after an operator has cancelled unsigning. The parent zone may have
  /// removed the DS records in the meantime, so the DS records must be confirmed again. If the
  /// removal of signatures has already begun, the keys go through the same states as in a newly
  /// signed zone.
  static SignedZone resumeSigning(SignedZone zone, long nowMillis) {
    if (!zone.getEnding()) {
      return zone;
    }
    var next = zone.toBuilder().clearEnding().clearStripping().clearParentMillis();
    for (var key : next.getKeysBuilderList()) {
      if (ZoneKeys.needsDs(key.build())) {
        key.getEntryBuilder()
            .setStage(zone.getStripping() ? Stage.COMING : Stage.WANTED)
            .setSinceMillis(nowMillis);
      } else if (zone.getStripping() && key.getEntry().getStage() == Stage.REPLACED) {
        key.getEntryBuilder().clearStage();
      }
    }
    return next.build();
  }

  /// Returns the state of old keys for a zone that is unsigned and has no DS record, so that the
  /// first DS record waits until the unsigned answers have expired.
  static SignedZone withoutDs(SignedZone zone, long nowMillis) {
    return resumeSigning(
        zone.toBuilder()
            .setEnding(true)
            .setStripping(true)
            .clearParentKeys()
            .clearParentDs()
            .build(),
        nowMillis);
  }

  /// Expedites a rollover because the old keys may be compromised. The new keys skip their waiting
  /// time, and keys from an unfinished rollover are abandoned. A new KSK is not expedited if the
  /// parent zone has no DS record, because no resolver trusts the old key.
  ///
  /// @param next the same signing state as `zone`, with the new keys appended
  static SignedZone expedite(SignedZone zone, SignedZone next) {
    var added = next.getKeysList().subList(zone.getKeysCount(), next.getKeysCount());
    boolean hasZsk = added.stream().anyMatch(key -> key.getZone().getStage() == Stage.COMING);
    boolean hasKsk = added.stream().anyMatch(key -> key.getEntry().getStage() == Stage.COMING);
    var hurried = next.toBuilder();
    for (int i = 0; i < next.getKeysCount(); i++) {
      boolean isNew = i >= zone.getKeysCount();
      var key = hurried.getKeysBuilder(i);
      if (hasZsk && key.getZone().getStage() == Stage.COMING) {
        skipWait(key.getZoneBuilder(), isNew);
      }
      if (hasKsk && key.getEntry().getStage() == Stage.COMING && (mayHaveDs(zone) || !isNew)) {
        skipWait(key.getEntryBuilder(), isNew);
      }
    }
    return hurried.build();
  }

  private static void skipWait(Duty.Builder coming, boolean isNew) {
    if (isNew) {
      coming.setSinceMillis(0);
    } else {
      coming.clearStage();
    }
  }

  /// Whether the parent zone may have a DS record for any of the zone's keys.
  static boolean mayHaveDs(SignedZone zone) {
    return zone.getKeysList().stream()
        .anyMatch(key -> ZoneKeys.needsDs(key) || key.getEntry().getStage() == Stage.REPLACED);
  }

  /// Returns the signing state after all transitions that are due. Keys do not change state while
  /// the zone is being unsigned.
  ///
  /// @param now the time up to which waiting periods count as over
  public static SignedZone next(
      SignedZone zone, SigningPolicy policy, Inputs inputs, TrustedTime now) {
    return next(zone, policy, inputs, now.millis());
  }

  /// Like [#next], as if the zone's keys were managed manually. Such keys are never removed by age,
  /// so this method needs no trusted time.
  public static SignedZone nextAsManual(SignedZone zone, SigningPolicy policy, Inputs inputs) {
    return next(ManualKeys.toManual(zone, inputs.nowMillis()), policy, inputs, inputs.nowMillis());
  }

  /// Like [#next], but no waiting period ends, because the clock is in doubt. An expedited rollover
  /// does not wait, and therefore proceeds.
  public static SignedZone nextWithoutWaits(SignedZone zone, SigningPolicy policy, Inputs inputs) {
    return zone.getManual() || zone.hasOffline() ? zone : next(zone, policy, inputs, 0);
  }

  private static SignedZone next(
      SignedZone zone, SigningPolicy policy, Inputs inputs, long passedMillis) {
    var rollover = new KeyRollover(zone, policy, inputs, passedMillis);
    rollover.recordTtls();
    if (zone.getEnding()) {
      return rollover.stripIfSafe();
    }
    if (zone.getManual()) {
      return ManualKeys.advance(rollover.zone, rollover.timing(), inputs);
    }
    rollover.recordSettled();
    rollover.advanceZsk();
    rollover.advanceKsk();
    rollover.retireOldAlgorithm();
    var next = rollover.withoutRetired();
    boolean isChecked =
        KeyPropagation.stateStartTimes(next).anyMatch(since -> since <= next.getPropagatedMillis());
    return isChecked ? next : next.toBuilder().clearPropagationSeconds().build();
  }

  private List<SigningKey> keys() {
    return zone.getKeysList();
  }

  private void change(int number, SigningKey key) {
    zone = zone.toBuilder().setKeys(number, key).build();
  }

  private void eachKey(Function<SigningKey, SigningKey> change) {
    for (int i = 0; i < keys().size(); i++) {
      change(i, change.apply(keys().get(i)));
    }
  }

  private Duty newState(Stage stage) {
    return Duty.newBuilder().setStage(stage).setSinceMillis(inputs.nowMillis()).build();
  }

  private SigningKey withZskState(SigningKey key, Stage stage) {
    return key.toBuilder().setZone(newState(stage)).build();
  }

  private SigningKey withKskState(SigningKey key, Stage stage) {
    return key.toBuilder().setEntry(newState(stage)).build();
  }

  private boolean hasPassed(long atMillis) {
    return passedMillis >= atMillis;
  }

  private RolloverTiming timing() {
    return new RolloverTiming(zone, policy, inputs.zoneTtlSeconds());
  }

  private void recordTtls() {
    int keyTtl =
        Math.max(SigningPolicyValues.keyTtlSeconds(policy), inputs.replacedKeyTtlSeconds());
    zone =
        zone.toBuilder()
            .setKeyTtl(longest(zone.getKeyTtl(), keyTtl))
            .setZoneTtl(longest(zone.getZoneTtl(), inputs.zoneTtlSeconds()))
            .build();
  }

  /// Tracks the largest TTL that caches may still use. A reduced TTL takes effect only after
  /// records with the old TTL have expired.
  private CachedTtl longest(CachedTtl known, int seconds) {
    boolean isOver = known.getUntilMillis() > 0 && hasPassed(known.getUntilMillis());
    if (seconds >= known.getSeconds() || isOver) {
      return CachedTtl.newBuilder().setSeconds(seconds).build();
    }
    long lasts =
        MILLIS * known.getSeconds() + MILLIS * SigningPolicyValues.propagationSeconds(policy);
    return known.getUntilMillis() > 0
        ? known
        : known.toBuilder().setUntilMillis(inputs.nowMillis() + lasts).build();
  }

  /// Starts the removal of signatures once no resolver can still expect the zone to be signed.
  private SignedZone stripIfSafe() {
    boolean isForgotten =
        zone.getParentMillis() > 0
            && zone.getParentKeysCount() == 0
            && hasPassed(timing().trustExpiry());
    return mayHaveDs(zone) && !isForgotten ? zone : zone.toBuilder().setStripping(true).build();
  }

  /// Records the time at which a new key has signed the whole zone, or all signatures of a replaced
  /// key have been removed. The next waiting period starts at that time.
  private void recordSettled() {
    eachKey(key -> {
      var duty = key.getZone();
      boolean waits = duty.getStage() == Stage.EARLY || duty.getStage() == Stage.REPLACED;
      boolean settled = !inputs.unsettled().contains(ZoneKeys.tag(key));
      return !waits || settled == duty.getSettled()
          ? key
          : key.toBuilder()
              .setZone(duty.toBuilder().setSettled(settled).setSinceMillis(inputs.nowMillis()))
              .build();
    });
  }

  private void advanceZsk() {
    eachKey(key -> {
      var duty = key.getZone();
      boolean isKnown = duty.getSettled() && hasPassed(timing().zoneExpiry(duty.getSinceMillis()));
      return switch (duty.getStage()) {
        case EARLY ->
            isKnown && !MultiSignerKeys.isAwaited(zone, key)
                ? withZskState(key, Stage.ACTIVE)
                : key;
        case REPLACED -> isKnown ? withZskState(key, Stage.STAGE_UNSPECIFIED) : key;
        case LATE ->
            hasPassed(timing().dnskeyExpiry(duty.getSinceMillis()))
                ? withZskState(key, Stage.STAGE_UNSPECIFIED)
                : key;
        default -> key;
      };
    });
    for (var next : keys()) {
      if (next.getZone().getStage() == Stage.COMING
          && !MultiSignerKeys.isAwaited(zone, next)
          && hasPassed(timing().dnskeyExpiry(next.getZone().getSinceMillis()))) {
        eachKey(key ->
            key.equals(next)
                ? withZskState(key, Stage.ACTIVE)
                : key.getAlgorithm() == next.getAlgorithm()
                        && key.getZone().getStage() == Stage.ACTIVE
                    ? withZskState(key, Stage.REPLACED)
                    : key);
        return;
      }
    }
  }

  /// Whether a KSK of a new algorithm is ready to be published. The whole zone must first be signed
  /// with that algorithm.
  private boolean mayBePublished(SigningKey key) {
    return key.getEntry().getStage() == Stage.EARLY
        && keys().stream()
            .anyMatch(other ->
                other.getAlgorithm() == key.getAlgorithm()
                    && other.getZone().getStage() == Stage.ACTIVE);
  }

  private void advanceKsk() {
    eachKey(key -> mayBePublished(key) ? withKskState(key, Stage.COMING) : key);
    for (var next : keys()) {
      if (next.getEntry().getStage() == Stage.COMING
          && hasPassed(timing().dsSubmitTime(next.getEntry()))) {
        eachKey(key ->
            key.equals(next)
                ? withKskState(key, Stage.WANTED)
                : ZoneKeys.needsDs(key) ? withKskState(key, Stage.REPLACED) : key);
        break;
      }
    }
    if (zone.getParentMillis() == 0) {
      return; // The parent's DS records are unknown.
    }
    eachKey(key ->
        key.getEntry().getStage() == Stage.WANTED && hasDs(key)
            ? withKskState(key, Stage.ACTIVE)
            : key);
    boolean isFollowed = keys().stream().anyMatch(key -> key.getEntry().getStage() == Stage.ACTIVE);
    eachKey(key ->
        key.getEntry().getStage() == Stage.REPLACED
                && isFollowed
                && !hasDs(key)
                && hasPassed(timing().kskRemovalTime(key.getEntry()))
            ? withKskState(key, Stage.STAGE_UNSPECIFIED)
            : key);
  }

  private boolean hasDs(SigningKey key) {
    return zone.getParentKeysList().contains(ZoneKeys.tag(key));
  }

  /// Withdraws the ZSKs of an algorithm that no longer has a KSK, including ZSKs that are
  /// pre-published or already replaced.
  private void retireOldAlgorithm() {
    var led =
        keys().stream()
            .filter(key -> key.getEntry().getStage() != Stage.STAGE_UNSPECIFIED)
            .map(SigningKey::getAlgorithm)
            .collect(Collectors.toSet());
    eachKey(key ->
        led.contains(key.getAlgorithm())
            ? key
            : switch (key.getZone().getStage()) {
              case ACTIVE -> withZskState(key, Stage.LATE);
              case COMING, REPLACED -> withZskState(key, Stage.STAGE_UNSPECIFIED);
              default -> key;
            });
  }

  private SignedZone withoutRetired() {
    var busy =
        keys().stream()
            .filter(key ->
                key.getZone().getStage() != Stage.STAGE_UNSPECIFIED
                    || key.getEntry().getStage() != Stage.STAGE_UNSPECIFIED)
            .toList();
    return busy.size() == keys().size()
        ? zone
        : zone.toBuilder().clearKeys().addAllKeys(busy).build();
  }
}
