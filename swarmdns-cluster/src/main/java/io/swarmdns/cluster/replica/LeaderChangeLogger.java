package io.swarmdns.cluster.replica;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs the leader changes of a placement group, and the periods without a leader. Used by one
/// thread.
final class LeaderChangeLogger {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderChangeLogger.class);

  /// How long a group may have no leader before a warning is logged. A normal election is faster.
  private static final Duration LEADERLESS_MAX = Duration.ofSeconds(3);

  /// The warning is delayed for longer at startup, because the other nodes may be starting too.
  private static final Duration STARTUP_GRACE = Duration.ofSeconds(15);

  private final String groupLabel;
  private final LongSupplier nanoTime;
  private String leader = "";
  private long contactNanos;
  private boolean isLeaderless;

  /// @param nanoTime a monotonic clock
  LeaderChangeLogger(int group, LongSupplier nanoTime) {
    groupLabel = group == 0 ? "the cluster" : "placement group " + group;
    this.nanoTime = nanoTime;
    contactNanos = nanoTime.getAsLong();
  }

  /// Logs any change of leadership since the last call.
  ///
  /// @param heard the current leader, or empty if this node has no contact with a leader
  /// @param voters the names of the voters
  /// @param stepDownReason returns the reason why the named node is no longer the leader
  void update(
      Optional<String> heard,
      Set<String> voters,
      Predicate<String> isAlive,
      UnaryOperator<String> stepDownReason) {
    var absent = Duration.ofNanos(nanoTime.getAsLong() - contactNanos);
    if (heard.isEmpty()) {
      if (!isLeaderless
          && absent.compareTo(leader.isEmpty() ? STARTUP_GRACE : LEADERLESS_MAX) > 0) {
        isLeaderless = true;
        LOG.warn(
            "no leader of {} is reachable, so no zone can be changed through this node: {}",
            groupLabel,
            leaderlessReason(voters, isAlive));
      }
      return;
    }
    var now = heard.get();
    if (isLeaderless) {
      LOG.info("{} leads {}, after {} s without a leader", now, groupLabel, absent.toSeconds());
    } else if (leader.isEmpty()) {
      LOG.info("{} leads {}", now, groupLabel);
    } else if (!now.equals(leader)) {
      LOG.info(
          "{} leads {}, replacing {}, which {}",
          now,
          groupLabel,
          leader,
          stepDownReason.apply(leader));
    }
    leader = now;
    isLeaderless = false;
    contactNanos = nanoTime.getAsLong();
  }

  private static String leaderlessReason(Set<String> voters, Predicate<String> isAlive) {
    if (voters.isEmpty()) {
      return "the replicated log is not running on this node";
    }
    List<String> silent = voters.stream().filter(isAlive.negate()).sorted().toList();
    return silent.isEmpty()
        ? "the voters "
            + new TreeSet<>(voters)
            + " respond to gossip, so check their disks and the links between their log ports"
        : silent.size() + " of " + voters.size() + " voters are unreachable: " + silent;
  }
}
