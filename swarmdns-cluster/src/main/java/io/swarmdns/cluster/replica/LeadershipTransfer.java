package io.swarmdns.cluster.replica;

import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.raft.log.ReplicatedLog;
import io.swarmdns.raft.log.Successors;
import io.swarmdns.system.ExceptionText;
import java.time.Duration;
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
        Successors.choose(
            status.members(),
            status.followers(),
            peer ->
                !peer.equals(self)
                    && eligible.test(PeerIds.node(peer))
                    && status.isCaughtUp(peer, lagMax));
    if (successor.isEmpty()) {
      return;
    }
    try {
      log.transferLeadership(successor.get()).get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      LOG.info("transferred leadership to {}", PeerIds.node(successor.get()));
    } catch (ExecutionException e) {
      LOG.warn("leadership transfer failed: {}", ExceptionText.of(e));
    } catch (TimeoutException e) {
      LOG.warn("leadership transfer timed out after {} s", TIMEOUT.toSeconds());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
