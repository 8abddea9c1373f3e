package io.swarmdns.cluster.node;

import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.gossip.log.LogMember.Vote;
import io.swarmdns.gossip.log.LogStatus;
import io.swarmdns.gossip.log.ReplicatedLog;
import io.swarmdns.system.ExceptionText;
import java.time.Duration;
import java.util.Comparator;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Transfers leadership to a voter that has caught up, which is faster than an election.
public final class LeadershipTransfer {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final Logger LOG = LoggerFactory.getLogger(LeadershipTransfer.class);

  private LeadershipTransfer() {}

  /// Attempts a transfer, and waits for at most two seconds. Does nothing if this node is not the
  /// leader or there is no suitable successor.
  ///
  /// @param self this node's peer ID
  /// @param eligible tests whether the named node may become the leader
  static void attempt(ReplicatedLog log, String self, Predicate<String> eligible) {
    attempt(log, self, eligible, 0);
  }

  /// Attempts a transfer to a voter that lags by at most `lagMax` log entries.
  public static void attempt(
      ReplicatedLog log, String self, Predicate<String> eligible, long lagMax) {
    var status = log.status();
    if (!status.isLeader()) {
      return;
    }
    var successor =
        status.members().stream()
            .filter(member -> member.vote() == Vote.VOTER && !member.peerId().equals(self))
            .filter(member -> eligible.test(PeerIds.node(member.peerId())))
            .filter(member -> status.isCaughtUp(member.peerId(), lagMax))
            .min(Comparator.comparingLong(member -> silentSeconds(status, member.peerId())));
    if (successor.isEmpty()) {
      return;
    }
    try {
      log.transferLeadership(successor.get().peerId())
          .get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      LOG.info("transferred leadership to {}", PeerIds.node(successor.get().peerId()));
    } catch (ExecutionException e) {
      LOG.warn("leadership transfer failed: {}", ExceptionText.of(e));
    } catch (TimeoutException e) {
      LOG.warn("leadership transfer timed out after {} s", TIMEOUT.toSeconds());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// In an idle log, a failed voter still counts as caught up. Its silence distinguishes it from
  /// the running voters, which respond to a heartbeat at least once a second.
  private static long silentSeconds(LogStatus status, String peerId) {
    var follower = Objects.requireNonNull(status.followers().get(peerId));
    return TimeUnit.MILLISECONDS.toSeconds(follower.lastContactMillis());
  }
}
