package io.swarmdns.authority.sim;

import io.swarmdns.authority.sim.RaftMessage.AppendEntries;
import io.swarmdns.authority.sim.RaftMessage.AppendReply;
import io.swarmdns.authority.sim.RaftMessage.InstallSnapshot;
import io.swarmdns.raft.log.FollowerProgress;
import io.swarmdns.raft.log.LogMember;
import java.util.ArrayList;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// The replication state that a leader keeps for its followers during one term.
final class RaftLeaderState {
  /// The maximum number of entries in one message.
  private static final int ENTRIES_MAX = 16;

  private final String id;
  private final long term;
  private final SimProcess process;
  private final RaftStore store;
  private final Consumer<RaftMessage> send;
  private final LongConsumer committedTo;
  private final Map<String, Follower> followers = new TreeMap<>();
  private long localDurable = -1;
  private long committed;
  private long rounds;

  /// The replication state of one follower.
  private static final class Follower {
    long next;
    long matched = -1;
    long answeredRound;
    long sentRound;
    long answeredMicros;

    Follower(long next, long nowMicros) {
      this.next = next;
      answeredMicros = nowMicros;
    }
  }

  RaftLeaderState(
      String id,
      SimProcess process,
      RaftStore store,
      Consumer<RaftMessage> send,
      LongConsumer committedTo) {
    this.id = id;
    this.term = store.hardState().term();
    this.process = process;
    this.store = store;
    this.send = send;
    this.committedTo = committedTo;
    committed = -1;
  }

  /// Whether an entry of this term is committed, and the newest configuration is committed and not
  /// joint.
  boolean isSettled() {
    return committed >= 0 && store.configIndex() <= committed && !store.config().isJoint();
  }

  /// The commit index; -1 until an entry of this term is committed.
  long committed() {
    return committed;
  }

  /// Returns the progress of every other member, by peer ID.
  Map<String, FollowerProgress> followers() {
    var all = new TreeMap<String, FollowerProgress>();
    followers.forEach((peer, follower) ->
        all.put(
            peer,
            new FollowerProgress(
                follower.matched, (process.nowMicros() - follower.answeredMicros) / 1_000)));
    return all;
  }

  long matched(String peer) {
    var follower = followers.get(peer);
    return follower == null ? -1 : follower.matched;
  }

  /// Whether fewer than a majority of the voters have responded since the given time.
  boolean hasLostQuorum(long sinceMicros) {
    var heard = new TreeSet<String>();
    heard.add(id);
    followers.forEach((peer, follower) -> {
      if (follower.answeredMicros >= sinceMicros) {
        heard.add(peer);
      }
    });
    return !RaftPeer.isMajority(store.config(), heard);
  }

  /// Sends pending entries or a heartbeat to every follower.
  void tick() {
    updateFollowers();
    followers.forEach(this::sendTo);
  }

  /// @return the round number of the last message sent, for [#majorityAcked]
  long sendNow() {
    tick();
    return rounds;
  }

  /// Whether a majority has responded to messages of the given round or a later one.
  boolean majorityAcked(long round) {
    var heard = new TreeSet<String>();
    heard.add(id);
    followers.forEach((peer, follower) -> {
      if (follower.answeredRound >= round) {
        heard.add(peer);
      }
    });
    return RaftPeer.isMajority(store.config(), heard);
  }

  /// Sends a newly appended entry to every follower that has no message in flight.
  void appended() {
    updateFollowers();
    followers.forEach((peer, follower) -> {
      if (follower.answeredRound == follower.sentRound) {
        sendTo(peer, follower);
      } // Otherwise the entry is sent when the pending reply arrives.
    });
  }

  private void updateFollowers() {
    var peers = new TreeSet<String>();
    store.config().members().stream().map(LogMember::peerId).forEach(peers::add);
    store.config().before().stream().map(LogMember::peerId).forEach(peers::add);
    peers.remove(id);
    followers.keySet().retainAll(peers);
    for (String peer : peers) {
      followers.computeIfAbsent(
          peer, _ -> new Follower(store.lastIndex() + 1, process.nowMicros()));
    }
  }

  private void sendTo(String peer, Follower follower) {
    long round = ++rounds;
    follower.sentRound = round;
    long previous = follower.next - 1;
    long previousTerm = store.termAt(previous);
    var snapshot = store.snapshot();
    if (previousTerm < 0 && snapshot != null) {
      send.accept(new InstallSnapshot(id, peer, term, snapshot, round));
      return;
    }
    var entries = store.from(follower.next, ENTRIES_MAX);
    send.accept(
        new AppendEntries(id, peer, term, previous, previousTerm, entries, committed, round));
  }

  void handle(AppendReply reply) {
    var follower = followers.get(reply.from());
    if (follower == null || reply.round() <= follower.answeredRound) {
      return;
    }
    follower.answeredRound = reply.round();
    follower.answeredMicros = process.nowMicros();
    if (reply.accepted()) {
      follower.matched = Math.max(follower.matched, reply.matched());
      follower.next = Math.max(follower.next, follower.matched + 1);
      commit();
    } else {
      follower.next = Math.max(0, Math.min(follower.next - 1, reply.matched() + 1));
    }
    boolean more = follower.next <= store.lastIndex() || !reply.accepted();
    if (more && reply.round() == follower.sentRound) {
      sendTo(reply.from(), follower);
    }
  }

  /// Records the index up to which the leader's own log is durable.
  void localDurable(long index) {
    localDurable = Math.max(localDurable, index);
    commit();
  }

  /// Advances the commit index. Replicas are counted only for entries of this term (Raft
  /// dissertation §3.6.2).
  private void commit() {
    for (long index = store.lastIndex(); index > committed; index--) {
      if (store.termAt(index) != term) {
        return;
      }
      var have = new TreeSet<String>();
      if (localDurable >= index) {
        have.add(id);
      }
      for (var follower : followers.entrySet()) {
        if (follower.getValue().matched >= index) {
          have.add(follower.getKey());
        }
      }
      if (RaftPeer.isMajority(store.config(), have)) {
        committed = index;
        committedTo.accept(index);
        return;
      }
    }
  }

  /// Returns another voter that has the leader's whole log, or null if there is none. Witnesses
  /// qualify only if `fullVotersOnly` is false.
  @Nullable String transferTarget(boolean fullVotersOnly) {
    var heirs = new ArrayList<String>();
    for (var member : store.config().members()) {
      boolean suits =
          member.vote() == LogMember.Vote.VOTER || (!fullVotersOnly && member.vote().isVoting());
      if (suits && !member.peerId().equals(id) && matched(member.peerId()) >= store.lastIndex()) {
        heirs.add(member.peerId());
      }
    }
    return heirs.isEmpty() ? null : heirs.getFirst();
  }

  void sendTimeoutNow(String peer) {
    send.accept(new RaftMessage.TimeoutNow(id, peer, term));
  }
}
