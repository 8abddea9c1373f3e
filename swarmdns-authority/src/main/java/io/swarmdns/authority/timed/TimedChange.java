package io.swarmdns.authority.timed;

import io.swarmdns.proto.StoredTimedChange;
import io.swarmdns.proto.StoredTimedChange.Stage;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.RRsetData;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A scheduled or temporary change of one zone. It has up to three steps:
///
/// 1. Lowering the TTL, if the author has requested that.
/// 2. The switch to the new records.
/// 3. The revert of a temporary change, or else the restoration of a lowered TTL.
///
/// Each step is one edit ([TimedSteps]) that changes the records together with the change's notes
/// ([TimedNotes]), on the condition that both are unchanged. A step therefore runs at most once,
/// whichever node leads. Immutable.
///
/// @param rrsets at least one
public record TimedChange(StoredTimedChange header, List<TimedRRset> rrsets) {
  /// How long the TTL stays lowered after the switch, so that the switch can be reverted quickly.
  public static final Duration LOWERED_AFTER_SWITCH = Duration.ofHours(1);

  /// The reason for stopping a change that a restore brings back after a step was due. The step may
  /// have run already, or a user may have confirmed or cancelled the change.
  public static final String OVERDUE_AFTER_RESTORE =
      "a step was overdue when the zone was restored";

  private static final int REASON_LENGTH_MAX = 300;

  public enum Step {
    LOWER_TTL,
    SWITCH,
    REVERT,
    RESTORE_TTL
  }

  public TimedChange {
    rrsets = List.copyOf(rrsets);
  }

  public String id() {
    return header.getId();
  }

  public boolean isTemporary() {
    return header.getEndMillis() != 0;
  }

  public boolean isStarted() {
    return header.getStage() == Stage.STARTED;
  }

  public boolean isStopped() {
    return !header.getStopReason().isEmpty();
  }

  /// Whether the records or their TTL are in a state that a later step will end.
  public boolean isInEffect() {
    return !isStopped() && header.getStage() != Stage.WAITING;
  }

  public Step nextStep() {
    if (isStarted()) {
      return isTemporary() ? Step.REVERT : Step.RESTORE_TTL;
    }
    return header.getStage() == Stage.WAITING && header.getLowerMillis() != 0
        ? Step.LOWER_TTL
        : Step.SWITCH;
  }

  public long dueMillis(Step step) {
    return switch (step) {
      case LOWER_TTL -> header.getLowerMillis();
      case SWITCH -> header.getStartMillis();
      case REVERT -> header.getEndMillis();
      case RESTORE_TTL -> header.getStartMillis() + LOWERED_AFTER_SWITCH.toMillis();
    };
  }

  /// Returns the time at which the next step is due.
  public long dueMillis() {
    return dueMillis(nextStep());
  }

  /// Returns the change as it is stored after its next step; empty if that step is the last one.
  public Optional<TimedChange> advanced() {
    return switch (nextStep()) {
      case LOWER_TTL -> Optional.of(with(header.toBuilder().setStage(Stage.LOWERED)));
      case SWITCH ->
          Optional.of(with(header.toBuilder().setStage(Stage.STARTED)))
              .filter(_ -> isTemporary() || lowersNewTtl());
      case REVERT, RESTORE_TTL -> Optional.empty();
    };
  }

  private boolean lowersNewTtl() {
    return rrsets.stream().anyMatch(rrset -> exceedsLoweredTtl(rrset.after()));
  }

  /// Whether the revert only removes records that the change has added.
  public boolean isAddition() {
    return rrsets.stream().allMatch(TimedRRset::isAddition);
  }

  /// A change that has already stopped keeps its reason.
  public TimedChange stopped(String reason) {
    return isStopped()
        ? this
        : with(header.toBuilder().setStopReason(shortened(reason, REASON_LENGTH_MAX)));
  }

  /// Returns a change whose revert restores source records only as restricted ones.
  public TimedChange withRestrictedSources() {
    var restricted = new ArrayList<TimedRRset>();
    for (var rrset : rrsets) {
      var stored = rrset.stored().toBuilder().setRestricted(RrType.isPseudo(rrset.type()));
      restricted.add(new TimedRRset(rrset.owner(), rrset.type(), stored.build()));
    }
    return new TimedChange(header, restricted);
  }

  /// Returns a change whose old answers expire no earlier than this long after the switch.
  TimedChange cachedAtLeast(int seconds) {
    long millis =
        Math.max(header.getCachedUntilMillis(), header.getStartMillis() + seconds * 1_000L);
    return with(header.toBuilder().setCachedUntilMillis(millis));
  }

  /// Returns a temporary change with a later revert.
  public TimedChange extended(Duration period) {
    return with(header.toBuilder().setEndMillis(header.getEndMillis() + period.toMillis()));
  }

  /// Returns the data that a remaining step will write, and that is not served yet.
  public @Nullable RRsetData pending(TimedRRset rrset) {
    if (isStopped()) {
      return null;
    }
    return switch (nextStep()) {
      case LOWER_TTL, SWITCH -> rrset.after();
      case REVERT -> rrset.before();
      case RESTORE_TTL -> null;
    };
  }

  /// Returns the time at which the [#pending] data will be written.
  public long pendingMillis() {
    return dueMillis(isStarted() ? Step.REVERT : Step.SWITCH);
  }

  TimedChange withRestoredTtl() {
    return with(header.toBuilder().clearLowerTtlSeconds());
  }

  private TimedChange with(StoredTimedChange.Builder next) {
    return new TimedChange(next.build(), rrsets);
  }

  /// Returns the data that the change's steps have given to an RRset so far.
  @Nullable RRsetData expected(TimedRRset rrset) {
    return switch (header.getStage()) {
      case WAITING, UNRECOGNIZED -> rrset.before();
      case LOWERED -> lowered(rrset.before());
      case STARTED -> lowered(rrset.after());
    };
  }

  /// Returns the data with the TTL that it has around the switch.
  @Nullable RRsetData lowered(@Nullable RRsetData data) {
    return data != null && exceedsLoweredTtl(data)
        ? new RRsetData(header.getLowerTtlSeconds(), data.records())
        : data;
  }

  boolean exceedsLoweredTtl(@Nullable RRsetData data) {
    return data != null
        && header.hasLowerTtlSeconds()
        && data.ttlSeconds() > header.getLowerTtlSeconds();
  }

  /// Describes the state, as in "scheduled for 2027-03-01T22:00:00Z".
  public String summary() {
    if (isStopped()) {
      return "stopped";
    }
    return switch (nextStep()) {
      case LOWER_TTL, SWITCH ->
          "scheduled for "
              + time(header.getStartMillis())
              + (isTemporary() ? " until " + time(header.getEndMillis()) : "");
      case REVERT -> "temporary until " + time(dueMillis());
      case RESTORE_TTL -> "switched, with a lowered TTL until " + time(dueMillis());
    };
  }

  @Override
  public String toString() {
    return "timed change %s (%s)".formatted(id(), summary());
  }

  public static Instant time(long millis) {
    return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS);
  }

  /// Cuts a text to at most `lengthMax` characters, without splitting a surrogate pair.
  static String shortened(String text, int lengthMax) {
    if (text.length() <= lengthMax) {
      return text;
    }
    int end = lengthMax - "...".length();
    return text.substring(0, Character.isLowSurrogate(text.charAt(end)) ? end - 1 : end) + "...";
  }
}
