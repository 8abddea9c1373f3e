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
final class LeaderNews {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderNews.class);

  /// An election takes less.
  private static final Duration ABSENT_MAX = Duration.ofSeconds(3);

  /// Others may be starting, too.
  private static final Duration AT_START = Duration.ofSeconds(15);

  private final String led;
  private final LongSupplier nanoTime;
  private String leader = "";
  private long heardNanos;
  private boolean isLost;

  /// @param nanoTime does not jump
  LeaderNews(int group, LongSupplier nanoTime) {
    led = group == 0 ? "the swarm" : "placement group " + group;
    this.nanoTime = nanoTime;
    heardNanos = nanoTime.getAsLong();
  }

  /// Takes over what is known now.
  ///
  /// @param heard the node that leads, if one is heard
  /// @param voters nodes that decide who leads
  /// @param fate why a node has ceased to lead
  void look(
      Optional<String> heard,
      Set<String> voters,
      Predicate<String> isAlive,
      UnaryOperator<String> fate) {
    var absent = Duration.ofNanos(nanoTime.getAsLong() - heardNanos);
    if (heard.isEmpty()) {
      if (!isLost && absent.compareTo(leader.isEmpty() ? AT_START : ABSENT_MAX) > 0) {
        isLost = true;
        LOG.warn(
            "no leader of {} is heard, so no zone can be changed from here: {}",
            led,
            why(voters, isAlive));
      }
      return;
    }
    var now = heard.get();
    if (isLost) {
      LOG.info("{} leads {}, after {} s without a leader", now, led, absent.toSeconds());
    } else if (leader.isEmpty()) {
      LOG.info("{} leads {}", now, led);
    } else if (!now.equals(leader)) {
      LOG.info("{} leads {}, no longer {}, which {}", now, led, leader, fate.apply(leader));
    }
    leader = now;
    isLost = false;
    heardNanos = nanoTime.getAsLong();
  }

  private static String why(Set<String> voters, Predicate<String> isAlive) {
    if (voters.isEmpty()) {
      return "its log does not run here";
    }
    List<String> silent = voters.stream().filter(isAlive.negate()).sorted().toList();
    return silent.isEmpty()
        ? "most of " + new TreeSet<>(voters) + " are gone, or this node is cut off"
        : silent.size() + " of " + voters.size() + " that vote are silent: " + silent;
  }
}
