package io.swarmdns.cluster.node;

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

/// Tells the node's log who leads a placement group, and when nobody does. Belongs to one thread.
final class LeaderChangeLogger {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderChangeLogger.class);

  /// An election takes less.
  private static final Duration LEADERLESS_MAX = Duration.ofSeconds(3);

  /// Others may be starting, too.
  private static final Duration STARTUP_GRACE = Duration.ofSeconds(15);

  private final String groupLabel;
  private final LongSupplier nanoTime;
  private String leader = "";
  private long contactNanos;
  private boolean isLeaderless;

  /// @param nanoTime does not jump
  LeaderChangeLogger(int group, LongSupplier nanoTime) {
    groupLabel = group == 0 ? "the swarm" : "placement group " + group;
    this.nanoTime = nanoTime;
    contactNanos = nanoTime.getAsLong();
  }

  /// Takes over what is known now.
  ///
  /// @param heard the node that leads, if one is heard
  /// @param voters nodes that decide who leads
  /// @param stepDownReason why a node has ceased to lead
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
            "no leader of {} is heard, so no zone can be changed from here: {}",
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
          "{} leads {}, no longer {}, which {}",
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
      return "its log does not run here";
    }
    List<String> silent = voters.stream().filter(isAlive.negate()).sorted().toList();
    return silent.isEmpty()
        ? "most of " + new TreeSet<>(voters) + " are gone, or this node is cut off"
        : silent.size() + " of " + voters.size() + " that vote are silent: " + silent;
  }
}
