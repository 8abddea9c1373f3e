package io.swarmdns.authority.dnssec;

import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SignedZone.CachedTtl;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningKey.Duty;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.proto.SigningPolicy;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// How the keys of a zone come and go, so that whatever resolvers have cached always fits together
/// (RFC 7583). Each key has up to two duties, which change hands apart from each other:
///
/// - *zone*, signs the records: the next key is shown first, signs once all resolvers can know it,
///   and the former stays to be seen until no signature of it is in use;
/// - *entry*, signs the keys: the next one signs beside the former, then the parent is to lead to
///   it, and the former stays until no resolver can have the old delegation.
///
/// The first keys of another algorithm sign everything before they are shown, and the last of the
/// former one for a while after that (RFC 6781 §4.1.4).
final class KeyRollover {
  private static final long MILLIS = 1_000;

  private static final Set<Stage> TRANSITIONAL =
      Set.of(Stage.EARLY, Stage.COMING, Stage.WANTED, Stage.REPLACED, Stage.LATE);

  private final SigningPolicy policy;
  private final Inputs inputs;
  private SignedZone zone;

  /// What counts beside the settings.
  ///
  /// @param zoneTtlSeconds the longest in the zone
  /// @param unsettled keys whose signatures are not yet as their stage wants them, by tag
  record Inputs(long nowMillis, int zoneTtlSeconds, Set<Integer> unsettled) {}

  private KeyRollover(SignedZone zone, SigningPolicy policy, Inputs inputs) {
    this.zone = zone;
    this.policy = policy;
    this.inputs = inputs;
  }

  private static boolean isInAnyState(SigningKey key, Set<Stage> stages) {
    return key.hasZone() && stages.contains(key.getZone().getStage())
        || key.hasEntry() && stages.contains(key.getEntry().getStage());
  }

  /// Whether keys come or go.
  static boolean isRolling(SignedZone zone) {
    return zone.getKeysList().stream().anyMatch(key -> isInAnyState(key, TRANSITIONAL));
  }

  /// Whether it goes on with what the parent has.
  static boolean waitsForParent(SignedZone zone) {
    return zone.getEnding()
        || zone.getKeysList().stream()
            .anyMatch(key ->
                key.hasEntry()
                    && (key.getEntry().getStage() == Stage.WANTED
                        || key.getEntry().getStage() == Stage.REPLACED));
  }

  /// The same once it is known what the parent has.
  ///
  /// @param tags of the keys that it leads to
  static SignedZone withParentDs(
      SignedZone zone, Set<Integer> tags, int ttlSeconds, long nowMillis) {
    return zone.getParentMillis() > 0 && Set.copyOf(zone.getParentKeysList()).equals(tags)
        ? zone
        : zone.toBuilder()
            .clearParentKeys()
            .addAllParentKeys(tags.stream().sorted().toList())
            .setParentTtlSeconds(ttlSeconds == 0 ? zone.getParentTtlSeconds() : ttlSeconds)
            .setParentMillis(nowMillis)
            .build();
  }

  /// The same once somebody wants it signed no more: what the parent has is looked at anew.
  ///
  /// @param atOnce whatever that is
  static SignedZone startUnsigning(SignedZone zone, boolean atOnce) {
    var next = zone.getEnding() ? zone.toBuilder() : zone.toBuilder().clearParentMillis();
    return next.setEnding(true).setStripping(atOnce || zone.getStripping()).build();
  }

  /// The same once somebody wants it signed after all. The parent may have lost its keys meanwhile;
  /// where signatures are gone already, it begins as a zone does that had none.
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

  /// The same with keys that take over at once, because somebody else may have the former ones:
  /// those that were on their way never do. Where the parent leads to no key, nobody is in danger.
  ///
  /// @param next with new keys behind the others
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

  /// Whether the parent may lead to a key.
  private static boolean mayHaveDs(SignedZone zone) {
    return zone.getKeysList().stream()
        .anyMatch(key -> ZoneKeys.needsDs(key) || key.getEntry().getStage() == Stage.REPLACED);
  }

  /// What the zone's keys are to be now. They rest while the parent is to forget them all.
  static SignedZone next(SignedZone zone, SigningPolicy policy, Inputs inputs) {
    var rollover = new KeyRollover(zone, policy, inputs);
    rollover.recordTtls();
    if (zone.getEnding()) {
      return rollover.stripIfSafe();
    }
    rollover.recordSettled();
    rollover.advanceZsk();
    rollover.advanceKsk();
    rollover.retireOldAlgorithm();
    return rollover.withoutRetired();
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
    return inputs.nowMillis() >= atMillis;
  }

  private RolloverTiming timing() {
    return new RolloverTiming(zone, policy, inputs.zoneTtlSeconds());
  }

  private void recordTtls() {
    int keyTtl = SigningPolicyValues.keyTtlSeconds(policy);
    zone =
        zone.toBuilder()
            .setKeyTtl(longest(zone.getKeyTtl(), keyTtl))
            .setZoneTtl(longest(zone.getZoneTtl(), inputs.zoneTtlSeconds()))
            .build();
  }

  /// A shorter TTL counts once no cache can have anything with the longer one.
  private CachedTtl longest(CachedTtl known, int seconds) {
    boolean isOver = known.getUntilMillis() > 0 && hasPassed(known.getUntilMillis());
    if (seconds >= known.getSeconds() || isOver) {
      return CachedTtl.newBuilder().setSeconds(seconds).build();
    }
    long lasts = MILLIS * (known.getSeconds() + SigningPolicyValues.propagationSeconds(policy));
    return known.getUntilMillis() > 0
        ? known
        : known.toBuilder().setUntilMillis(inputs.nowMillis() + lasts).build();
  }

  /// Once no resolver wants signatures any more.
  private SignedZone stripIfSafe() {
    boolean isForgotten =
        zone.getParentMillis() > 0
            && zone.getParentKeysCount() == 0
            && hasPassed(timing().trustExpiry());
    return mayHaveDs(zone) && !isForgotten ? zone : zone.toBuilder().setStripping(true).build();
  }

  /// Writes down since when the zone's signatures are as a stage wants them.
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
        case EARLY -> isKnown ? withZskState(key, Stage.ACTIVE) : key;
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

  /// A key of another algorithm begins once that has signed everything.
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
      return; // nobody knows what the parent has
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

  /// Once the parent leads to another algorithm alone, the former one is shown no more: not by keys
  /// either that sign no more, or not yet.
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
