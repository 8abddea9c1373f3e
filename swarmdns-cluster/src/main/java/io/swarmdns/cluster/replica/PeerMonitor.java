package io.swarmdns.cluster.replica;

import io.swarmdns.authority.leader.ProgressExchange;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.raft.log.LogStatus;

/// Detects the network faults of one placement group that Raft does not notice, and queries the
/// other holders while the leader cannot report their progress. Thread-safe, but one thread calls
/// [#tick].
final class PeerMonitor {
  private final int group;
  private final Peers peers;
  private final ProgressExchange progress;
  private final PeerComparison comparison;
  private final IsolatedLeaderMonitor isolation;
  private final LeaderLink leaderLink = new LeaderLink(System::nanoTime);

  /// @param transferLeadership must not block
  PeerMonitor(
      int group,
      Peers peers,
      ProgressExchange progress,
      PeerComparison comparison,
      Runnable transferLeadership) {
    this.group = group;
    this.peers = peers;
    this.progress = progress;
    this.comparison = comparison;
    isolation = new IsolatedLeaderMonitor(System::nanoTime, transferLeadership);
  }

  void tick(LogStatus status) {
    leaderLink.update(status.hasLeaderContact() && !status.isLeader(), progress.isConnected());
    isolation.update(
        status.isLeader(), status.isLeader() ? lacksMajority(status) : !progress.isConnected());
    if (status.leaderContactMillis().orElse(Long.MAX_VALUE) > CatchUpTracker.ELECTION_MAX.toMillis()
        || leaderLink.isBroken()) {
      comparison.poll(peers.otherHolders(group));
    }
  }

  /// Gossip alone is too slow: with the WAN profile, it suspects a node for over 15 s.
  private boolean lacksMajority(LogStatus status) {
    var voters = PeerIds.voters(status);
    long connected =
        voters.stream().filter(peers::isAlive).filter(progress::hasHeartbeatFrom).count();
    return voters.size() > 2 && connected <= voters.size() / 2;
  }

  /// See [LeaderLink].
  boolean isLeaderLinkBroken() {
    return leaderLink.isBroken();
  }

  PeerComparison comparison() {
    return comparison;
  }

  /// Compares the index of this node's last edit with the other live holders.
  PeerComparison.Result compare(long localIndex) {
    return comparison.compare(peers.otherHolders(group), localIndex);
  }
}
