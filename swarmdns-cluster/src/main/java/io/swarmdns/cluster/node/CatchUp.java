package io.swarmdns.cluster.node;

import io.swarmdns.gossip.log.LogHealth;
import io.swarmdns.gossip.log.LogRole;
import io.swarmdns.gossip.log.LogStatus;
import io.swarmdns.zone.store.Freshness;
import java.time.Duration;
import java.util.function.LongSupplier;

/// Follows how what this node has of a placement group stands: against what it has answered with
/// before, while it reads its log again, and against what the others have. Thread-safe.
final class CatchUp {
  /// An edit that others have had for so long, and this node has not, is missing here.
  static final Duration LAG_MAX = Duration.ofSeconds(5);

  /// Once no leader has been heard for so long, nobody who knows more can be reached.
  static final Duration ALONE_AFTER = Duration.ofSeconds(10);

  /// What is to be reached is told by the others alone.
  private static final long UNKNOWN = Long.MAX_VALUE;

  private final LongSupplier clock;
  private Freshness freshness = Freshness.STARTING;

  /// Up to where the log is to be applied again.
  private long goal = UNKNOWN;

  /// The last edit that was answered with.
  private long answered = -1;

  /// What the leader had when this node had it last, or began to lack it.
  private long mark = -1;

  private long markNanos;
  private long leaderNanos;

  /// Whether this node had a part in the log when it was looked at last.
  private boolean isMember;

  /// @param clock nanoseconds that never go back
  CatchUp(LongSupplier clock) {
    this.clock = clock;
    leaderNanos = clock.getAsLong();
  }

  /// The log was opened. What has been answered with was committed, and the log on disk says up to
  /// where it was; one that is lost does not, or had to be repaired.
  ///
  /// @param outrun whether it was [#isOutrun] when the node ended
  synchronized void opened(LogStatus log, boolean outrun) {
    isMember = isMember(log);
    boolean whole = !log.members().isEmpty() && !(log.health() instanceof LogHealth.Repaired);
    goal = whole && !outrun ? log.committedIndex() : UNKNOWN;
  }

  /// Whether the log is still being fetched from other nodes, so that it is of no use after a
  /// restart. A log that is merely behind is used if no peer answers.
  synchronized boolean isOutrun() {
    return freshness != Freshness.CURRENT && goal == UNKNOWN;
  }

  /// What is here is wrong: it is replaced by what the others have.
  synchronized void giveUp() {
    goal = UNKNOWN;
    freshness = Freshness.STARTING;
  }

  /// @param log as it is now
  /// @param caughtUp whether this node has what was committed when it asked
  /// @param here the last edit that this node has applied
  /// @param atLeader the last one that the leader has; -1 when that is not known
  /// @param inCompany whether another node is alive that has the group
  synchronized Freshness look(
      LogStatus log, boolean caughtUp, long here, long atLeader, boolean inCompany) {
    long now = clock.getAsLong();
    // Whose log has stopped, on a full disk say, does not hear of the edits that others make.
    boolean blind = inCompany && !isMember(log);
    // A node becomes a member by its leader, who has yet to send it what it lacks.
    if (hearsLeader(log) || (isMember(log) && !isMember)) {
      leaderNanos = now;
    }
    isMember = isMember(log);
    boolean alone = now - leaderNanos > ALONE_AFTER.toNanos();
    if (freshness != Freshness.STARTING && here < answered) {
      giveUp(); // its log was opened again, and leads to all of it anew
    }
    freshness =
        switch (freshness) {
          case STARTING -> {
            boolean nobodyTells = alone && (!isMember || goal == UNKNOWN);
            boolean done = caughtUp || log.appliedIndex() >= goal || nobodyTells;
            yield !done ? Freshness.STARTING : caughtUp ? Freshness.CURRENT : Freshness.BEHIND;
          }
          case BEHIND -> !blind && (caughtUp || alone) ? Freshness.CURRENT : Freshness.BEHIND;
          case CURRENT -> {
            boolean late = isLate(here, atLeader, now) && !alone;
            yield blind || late ? Freshness.BEHIND : Freshness.CURRENT;
          }
        };
    answered = freshness == Freshness.STARTING ? -1 : Math.max(answered, here);
    if (freshness == Freshness.CURRENT) {
      goal = log.appliedIndex();
    }
    return freshness;
  }

  private static boolean isMember(LogStatus log) {
    return log.role() != LogRole.NONE && !log.members().isEmpty();
  }

  /// Whether a leader is heard; if none is, this node may have missed something.
  static boolean hearsLeader(LogStatus log) {
    return log.leads()
        || log.leaderSilentMillis().orElse(Long.MAX_VALUE)
            <= SwarmNode.LEADER_SILENCE_MAX.toMillis();
  }

  /// A node that applies edits all the time is a little behind all the time: what counts is how
  /// long it has lacked one and the same.
  private boolean isLate(long here, long atLeader, long now) {
    if (here >= mark) {
      mark = atLeader;
      markNanos = now;
    }
    return here < mark && now - markNanos > LAG_MAX.toNanos();
  }
}
