package io.swarmdns.raft.ratis;

import io.swarmdns.raft.log.NotLeaderException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;

/// Evaluates the responses that this leader's [Replicator]s have received. Thread-safe.
///
/// Leadership is confirmed when a majority has responded to requests that were sent after the
/// confirmation began (Ongaro 2014, §6.4). One response counts for all waiting confirmations. The
/// read index of Ratis is unsuitable, because it succeeds at once if the same index has ever been
/// confirmed.
final class FollowerQuorum {
  private final Set<Replicator> replicators = ConcurrentHashMap.newKeySet();
  private final Set<Confirmation> waiting = ConcurrentHashMap.newKeySet();
  private final AtomicLong nextCallId = new AtomicLong();

  private record Confirmation(
      RaftServer.Division leader, long term, long firstCallId, CompletableFuture<Void> result) {}

  void add(Replicator replicator) {
    replicators.add(replicator);
  }

  void remove(Replicator replicator) {
    replicators.remove(replicator);
  }

  /// Numbers the requests to all followers in the order of their creation.
  long nextCallId() {
    return nextCallId.getAndIncrement();
  }

  /// Sends a request to every follower. The result completes when a majority has responded.
  CompletableFuture<Void> confirm(RaftServer.Division leader, Duration timeout) {
    var result = new CompletableFuture<Void>();
    var confirmation =
        new Confirmation(leader, leader.getInfo().getCurrentTerm(), nextCallId.get(), result);
    waiting.add(confirmation);
    replicators.forEach(replicator -> replicator.sendFrom(confirmation.firstCallId));
    check(confirmation);
    // Callbacks may call the log, so they must not run on a thread that holds a lock of Ratis.
    return result
        .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
        .handleAsync((_, failure) -> {
          waiting.remove(confirmation);
          if (failure != null) {
            throw RatisErrors.translate(failure);
          }
          return null;
        });
  }

  /// Completes the confirmations that a response or a loss of leadership has decided.
  void update() {
    waiting.forEach(this::check);
  }

  private void check(Confirmation confirmation) {
    var leader = confirmation.leader;
    if (!leader.getInfo().isLeader() || leader.getInfo().getCurrentTerm() != confirmation.term) {
      confirmation.result.completeExceptionally(new NotLeaderException(Optional.empty()));
      return;
    }
    var responded =
        followers(
            confirmation.term, replicator -> replicator.hasResponseFrom(confirmation.firstCallId));
    responded.add(leader.getId());
    if (isMajority(responded, leader)) {
      confirmation.result.complete(null);
    }
  }

  /// Returns a heartbeat for a follower that has requested one, or empty unless this node
  /// replicates to that follower.
  Optional<AppendEntriesRequestProto> heartbeatFor(RaftPeerId follower) {
    return replicators.stream()
        .filter(replicator -> replicator.getFollowerId().equals(follower))
        .flatMap(replicator -> replicator.requestedHeartbeat().stream())
        .findAny();
  }

  /// Returns whether a majority of the voters has synced an entry, without counting the leader.
  boolean hasSynced(RaftServer.Division leader, long index) {
    return isMajority(
        followers(
            leader.getInfo().getCurrentTerm(),
            replicator -> replicator.getFollower().getMatchIndex() >= index),
        leader);
  }

  private Set<RaftPeerId> followers(long term, Predicate<Replicator> condition) {
    var peers = new HashSet<RaftPeerId>();
    for (var replicator : replicators) {
      if (replicator.term() == term && condition.test(replicator)) {
        peers.add(replicator.getFollowerId());
      }
    }
    return peers;
  }

  /// During a membership change, both configurations need a majority (Raft §6).
  private static boolean isMajority(Set<RaftPeerId> peers, RaftServer.Division leader) {
    var members = leader.getRaftConf();
    var previous = members.getPreviousPeers(RaftPeerRole.FOLLOWER);
    return isMajority(peers, members.getCurrentPeers(RaftPeerRole.FOLLOWER))
        && (previous.isEmpty() || isMajority(peers, previous));
  }

  private static boolean isMajority(Set<RaftPeerId> peers, Collection<RaftPeer> voters) {
    return voters.stream().map(RaftPeer::getId).filter(peers::contains).count() > voters.size() / 2;
  }
}
