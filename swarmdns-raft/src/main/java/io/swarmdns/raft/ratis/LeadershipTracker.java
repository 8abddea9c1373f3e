package io.swarmdns.raft.ratis;

import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.raft.log.LogListener;
import io.swarmdns.raft.log.LogMember;
import java.util.Set;

/// Tracks the leadership state reported to listeners, so that `leadershipGained` and
/// `leadershipLost` strictly alternate. Thread-safe.
final class LeadershipTracker {
  private static final long NONE = -1;

  private final LogEvents events;
  private long term = NONE;

  LeadershipTracker(LogEvents events) {
    this.events = events;
  }

  synchronized void gained(long newTerm) {
    if (newTerm == term) {
      return;
    }
    lost();
    term = newTerm;
    events.publish(listener -> listener.leadershipGained(newTerm));
  }

  synchronized void lost() {
    if (term == NONE) {
      return;
    }
    long oldTerm = term;
    term = NONE;
    events.publish(listener -> listener.leadershipLost(oldTerm));
  }

  /// Reports a loss of leadership if this node is tracked as the leader, but Ratis shows that the
  /// node is not the leader or is in another term. This prevents the node from continuing to act as
  /// the leader after Ratis has delivered callbacks in an unexpected order.
  synchronized void reconcile(boolean leads, long engineTerm) {
    if (term != NONE && (!leads || engineTerm != term)) {
      lost();
    }
  }

  synchronized void subscribe(LogListener listener) {
    long now = term;
    events.add(
        listener,
        added -> {
          if (now != NONE) {
            added.leadershipGained(now);
          }
        });
  }

  void leaderChanged() {
    events.publish(LogListener::leaderChanged);
  }

  void membersChanged(Set<LogMember> members) {
    events.publish(listener -> listener.membersChanged(members));
  }

  void healthChanged(LogHealth health) {
    events.publish(listener -> listener.healthChanged(health));
  }
}
