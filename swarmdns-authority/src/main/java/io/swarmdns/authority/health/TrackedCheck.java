package io.swarmdns.authority.health;

import io.swarmdns.authority.health.CheckStatus.NodeResult;
import io.swarmdns.authority.health.Checker.Result;
import io.swarmdns.authority.health.VerdictFile.SavedVerdict;
import io.swarmdns.proto.CheckReport;
import io.swarmdns.zone.steer.CheckRunner;
import io.swarmdns.zone.steer.CheckRunner.Assignment;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One check of one target: the nodes that should run it, and the verdict from their results. Not
/// thread-safe.
final class TrackedCheck {
  /// A result expires after this many intervals.
  static final int FRESH_INTERVALS = 3;

  /// After a restart or an edit of the check, the votes arrive one after another. For this long, a
  /// single vote therefore cannot overturn a saved verdict if other nodes could vote too.
  static final Duration RESTART_HOLD = Duration.ofSeconds(10);

  private static final int TRANSITIONS_MAX = 10;

  private final Assignment definition;
  private List<CheckStatus.Transition> transitions = List.of();
  private final long knownNanos;
  private final boolean isRestored;
  private List<Checker> chosen = List.of();
  private boolean isRunning;
  private Verdict verdict;
  private Instant since;
  private long votedNanos;

  /// Whether the target has never been up, so that a tie has no earlier state to keep.
  private boolean isNew;

  TrackedCheck(Assignment definition, @Nullable SavedVerdict saved, long nowNanos, Instant now) {
    this.definition = definition;
    knownNanos = nowNanos;
    votedNanos = nowNanos;
    isRestored = saved != null;
    isNew = saved == null;
    verdict = saved == null ? Verdict.PENDING : saved.isUp() ? Verdict.UP : Verdict.DOWN;
    since = saved == null ? now : saved.since();
  }

  long id() {
    return definition.id();
  }

  Verdict verdict() {
    return verdict;
  }

  Instant since() {
    return since;
  }

  boolean isRunning() {
    return isRunning;
  }

  /// A node that takes over a failed target must see it rise. A node that takes over a healthy
  /// target has no opinion at first, so that it does not outvote nodes that see the target fail.
  Assignment assignment() {
    var initial = verdict == Verdict.DOWN ? CheckRunner.State.DOWN : CheckRunner.State.UNKNOWN;
    return new Assignment(id(), definition.check(), definition.target(), initial);
  }

  void chooseCheckers(Collection<Checker> nodes) {
    chosen = CheckerChoice.of(id(), nodes);
  }

  /// Decides whether this node runs the check. A new check waits for a tick, in which the peers
  /// announce that they know it too. A node that is no longer chosen continues until all chosen
  /// nodes vote, so that a handover never reduces the number of votes.
  ///
  /// @return whether the decision has changed
  boolean updateRunning(Checker self, long nowNanos) {
    boolean wasRunning = isRunning;
    isRunning =
        chosen.contains(self)
            ? nowNanos - knownNanos >= HealthTracker.TICK.toNanos()
            : isRunning && chosen.stream().anyMatch(node -> !votes(node, nowNanos));
    return isRunning != wasRunning;
  }

  private boolean votes(Checker node, long nowNanos) {
    var result = freshResult(node, nowNanos);
    return result != null && result.vote() != Verdict.PENDING;
  }

  private @Nullable Result freshResult(Checker node, long nowNanos) {
    var result = node.result(id());
    boolean isFresh =
        result != null
            && node.isVoting()
            && result.report().getState() != CheckReport.State.NOT_RUNNING
            && nowNanos - result.probedNanos()
                < FRESH_INTERVALS * definition.check().timing().interval().toNanos();
    return isFresh ? result : null;
  }

  /// Counts the fresh votes.
  ///
  /// @param primaries the number of enrolled primary nodes
  /// @return whether the verdict has changed
  boolean updateVerdict(Collection<Checker> nodes, int primaries, long nowNanos, Instant now) {
    int up = 0;
    int down = 0;
    for (var node : nodes) {
      var result = freshResult(node, nowNanos);
      if (result != null && result.vote() != Verdict.PENDING) {
        up += result.vote() == Verdict.UP ? 1 : 0;
        down += result.vote() == Verdict.DOWN ? 1 : 0;
        votedNanos += Math.max(0, result.probedNanos() - votedNanos);
      }
    }
    boolean isHeld = isRestored && primaries > 1 && nowNanos - knownNanos < RESTART_HOLD.toNanos();
    var next = isHeld && up + down == 1 ? verdict : majority(up, down);
    if (next == verdict) {
      return false;
    }
    var transition =
        new CheckStatus.Transition(
            now, verdict, next, next == Verdict.DOWN ? status(nodes, nowNanos).error() : "");
    transitions =
        Stream.concat(Stream.of(transition), transitions.stream()).limit(TRANSITIONS_MAX).toList();
    verdict = next;
    since = now;
    isNew &= next != Verdict.UP;
    return true;
  }

  private Verdict majority(int up, int down) {
    if (down > up) {
      return Verdict.DOWN;
    }
    return up > down || (isNew && up > 0) ? Verdict.UP : verdict;
  }

  CheckStatus status(Collection<Checker> nodes, long nowNanos) {
    var results = new ArrayList<NodeResult>();
    for (var node : nodes) {
      var result = freshResult(node, nowNanos);
      if (result != null) {
        results.add(
            new NodeResult(
                node.name(),
                node.region(),
                result.vote(),
                Instant.ofEpochMilli(result.report().getSinceMillis()),
                result.age(nowNanos),
                result.report().getLastError()));
      }
    }
    results.sort(Comparator.comparing(NodeResult::region).thenComparing(NodeResult::node));
    return new CheckStatus(
        verdict, since, Duration.ofNanos(nowNanos - votedNanos), results, transitions);
  }
}
