package io.swarmdns.authority.settings;

import io.swarmdns.proto.ClusterTime;
import io.swarmdns.proto.DeletionTime;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.system.NodeClock;
import io.swarmdns.system.TrustedTime;
import java.time.Duration;
import java.util.Optional;

/// The time by which backups and deleted zones age. Data is stamped with this time when it is
/// created, so its age does not depend on any date. Only a leader with a trusted clock advances it,
/// and a gap between two such readings counts as at most one day, unless an operator confirms it.
/// Immutable.
public record RetentionTime(ClusterTime state) {
  public static final SettingKey KEY = Settings.key(Kind.CLUSTER_TIME, Settings.SINGLETON);

  /// Less than [NodeClock#STEP_MAX], so that a node can check its clock against the last reading.
  public static final Duration UPDATE_INTERVAL = Duration.ofMinutes(30);

  private static final long GAP_MAX_MILLIS = Duration.ofDays(1).toMillis();
  private static final long SKEW_MAX_MILLIS = Duration.ofMinutes(2).toMillis();
  private static final int JUMPS_MAX = 400;

  /// Returns an empty result until the leader has started the time.
  public static Optional<RetentionTime> of(Settings cluster) {
    return cluster
        .get(KEY.getKind(), KEY.getName())
        .map(setting -> new RetentionTime(setting.getClusterTime()));
  }

  /// Starts at the earlier of the clock's reading and the expected time, which makes older data
  /// younger.
  public static RetentionTime start(long millis, long expectedMillis) {
    long first = Math.min(millis, expectedMillis);
    return new RetentionTime(
        ClusterTime.newBuilder()
            .setCalendarMillis(first)
            .setRetentionMillis(first)
            .setStartedMillis(first)
            .setLatestCalendarMillis(expectedMillis)
            .build());
  }

  /// Returns the retention time up to which data has aged.
  public long at(TrustedTime now) {
    return at(now.millis());
  }

  private long at(long calendarMillis) {
    return state.getRetentionMillis()
        + Math.clamp(calendarMillis - state.getCalendarMillis(), 0, GAP_MAX_MILLIS);
  }

  /// Returns the stamp for new data. If the clock has jumped, this is the latest possible retention
  /// time.
  public long stamp(long calendarMillis) {
    return calendarMillis < state.getCalendarMillis() - SKEW_MAX_MILLIS
        ? state.getRetentionMillis() + GAP_MAX_MILLIS
        : at(calendarMillis);
  }

  /// Returns the retention time from which data ages.
  ///
  /// @param stamp 0 if the data is older than the retention time
  /// @param calendarMillis the date of such data
  public long createdMillis(long stamp, long calendarMillis) {
    long created = stamp;
    if (stamp == 0) {
      created =
          calendarMillis <= state.getStartedMillis()
              ? calendarMillis
              : state.getStartedMillis() + GAP_MAX_MILLIS;
    }
    for (var jump : state.getJumpsList()) {
      if (jump.getFromMillis() <= created && created < jump.getToMillis()) {
        return jump.getToMillis();
      }
    }
    return created;
  }

  public DeletionTime deletionAt(long calendarMillis) {
    boolean hasJumped = calendarMillis > state.getCalendarMillis() + NodeClock.STEP_MAX.toMillis();
    return DeletionTime.newBuilder()
        .setRetentionMillis(stamp(calendarMillis))
        .setEarliestMillis(hasJumped ? state.getCalendarMillis() : calendarMillis)
        .build();
  }

  public boolean isUpdateDue(TrustedTime now) {
    return Math.abs(now.millis() - state.getCalendarMillis()) >= UPDATE_INTERVAL.toMillis();
  }

  /// Records a reading of a trusted clock.
  public RetentionTime advance(TrustedTime now) {
    return advance(now.millis());
  }

  private RetentionTime advance(long calendarMillis) {
    return new RetentionTime(
        state.toBuilder()
            .setCalendarMillis(calendarMillis)
            .setRetentionMillis(at(calendarMillis))
            .setLatestCalendarMillis(Math.max(calendarMillis, state.getLatestCalendarMillis()))
            .build());
  }

  /// Records a time that an operator has confirmed, and counts the gap in full. The return of a
  /// clock that was behind is no gap, because those dates have been counted before.
  public RetentionTime confirm(long calendarMillis) {
    var next = advance(calendarMillis).state.toBuilder();
    long gapMillis = calendarMillis - state.getLatestCalendarMillis();
    if (gapMillis > GAP_MAX_MILLIS) {
      next.setRetentionMillis(state.getRetentionMillis() + gapMillis);
      next.addJumpsBuilder()
          .setFromMillis(state.getRetentionMillis() + GAP_MAX_MILLIS)
          .setToMillis(next.getRetentionMillis());
    }
    if (next.getJumpsCount() > JUMPS_MAX) {
      next.removeJumps(0);
    }
    return new RetentionTime(next.build());
  }

  /// Returns the change that stores this time in place of the current one.
  public SettingsChange.Builder store(Settings cluster) {
    var change =
        SettingsChange.newBuilder().addSet(Setting.newBuilder().setKey(KEY).setClusterTime(state));
    cluster
        .get(KEY.getKind(), KEY.getName())
        .ifPresentOrElse(change::addExpected, () -> change.addAbsent(KEY));
    return change;
  }
}
