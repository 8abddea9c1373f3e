package io.swarmdns.authority.health;

import io.swarmdns.proto.CheckReport;
import io.swarmdns.proto.HealthUpdate;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The checks that one primary node knows, and that node's latest results. The node may be this
/// node. Not thread-safe.
///
/// Silence is counted in ticks instead of time, so that a pause of this node does not make the
/// other nodes appear dead.
final class Checker {
  /// After this many ticks without a message, other nodes take over the node's checks.
  static final int TAKEOVER_TICKS = 4;

  /// After this many ticks without a message, the node's results no longer count. The successors
  /// have reported by then, so a remaining node that cannot reach a target does not decide alone.
  static final int VOTING_TICKS = 8;

  /// @param probedNanos the time of the probe, by this node's monotonic clock
  record Result(CheckReport report, long probedNanos) {
    Verdict vote() {
      return switch (report.getState()) {
        case UP -> Verdict.UP;
        case DOWN -> Verdict.DOWN;
        case NOT_RUNNING, UNDECIDED, UNRECOGNIZED -> Verdict.PENDING;
      };
    }

    Duration age(long nowNanos) {
      return Duration.ofNanos(nowNanos - probedNanos);
    }
  }

  private final String name;
  private final Map<Long, Result> results = new HashMap<>();
  private String region;
  private int silentTicks;
  private boolean isConnected = true;

  Checker(String name, String region) {
    this.name = name;
    this.region = region;
  }

  String name() {
    return name;
  }

  String region() {
    return region;
  }

  Set<Long> knownChecks() {
    return results.keySet();
  }

  /// Returns null if the node does not know the check.
  @Nullable Result result(long id) {
    return results.get(id);
  }

  void put(CheckReport report, long probedNanos) {
    results.put(report.getId(), new Result(report, probedNanos));
  }

  void remove(long id) {
    results.remove(id);
  }

  /// @return whether the update may change the choice of checkers
  boolean apply(HealthUpdate update, long nowNanos) {
    boolean wasAvailable = isAvailable();
    int knownBefore = results.size();
    silentTicks = 0;
    region = update.getRegion();
    for (var report : update.getChangedList()) {
      put(report, nowNanos - Duration.ofMillis(report.getAgeMillis()).toNanos());
    }
    for (long id : update.getRefreshedList()) {
      results.computeIfPresent(id, (_, known) -> new Result(known.report(), nowNanos));
    }
    boolean hasGrown = results.size() > knownBefore;
    update.getRemovedList().forEach(results::remove);
    return !wasAvailable || hasGrown || update.getRemovedCount() > 0;
  }

  /// Counts a tick without a message.
  ///
  /// @return whether the node has just become unavailable
  boolean tick() {
    silentTicks = Math.min(silentTicks + 1, VOTING_TICKS);
    return silentTicks == TAKEOVER_TICKS;
  }

  void disconnect() {
    isConnected = false;
  }

  /// Returns whether the node can be chosen to run checks.
  boolean isAvailable() {
    return isConnected && silentTicks < TAKEOVER_TICKS;
  }

  boolean isVoting() {
    return silentTicks < VOTING_TICKS;
  }
}
