package io.swarmdns.authority.sim;

import io.swarmdns.authority.sim.RaftEntry.Config;
import io.swarmdns.authority.sim.RaftEntry.Payload;
import io.swarmdns.authority.sim.RaftMessage.AppendEntries;
import io.swarmdns.authority.sim.RaftMessage.AppendReply;
import io.swarmdns.authority.sim.RaftMessage.HardState;
import io.swarmdns.authority.sim.RaftMessage.InstallSnapshot;
import io.swarmdns.authority.sim.RaftMessage.Removed;
import io.swarmdns.authority.sim.RaftMessage.TimeoutNow;
import io.swarmdns.authority.sim.RaftMessage.VoteReply;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogMember.Vote;
import java.util.Collection;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// One Raft peer (Ongaro's dissertation, 2014), with pre-vote elections, log replication and
/// membership changes by joint consensus. Does not interpret the data in entries. Not thread-safe.
final class RaftPeer {
  /// The minimum election timeout. The actual timeout is random and up to twice as long.
  static final long ELECTION_MICROS = 700_000;

  /// The interval of heartbeats and timeout checks.
  static final long TICK_MICROS = 175_000;

  /// A leader steps down if no majority has responded for this long.
  private static final long LEADER_LEASE_MICROS = 2 * ELECTION_MICROS;

  private final String id;
  private final SimProcess process;
  private final SimNetwork network;
  private final RaftStore store;
  private final Listener listener;

  private RaftRole role = RaftRole.FOLLOWER;
  private @Nullable String leader;
  private @Nullable RaftLeaderState leadership;
  private final Set<String> votes = new TreeSet<>();
  private boolean preVoting;
  private long electionAtMicros;
  private long leaderHeardMicros = Long.MIN_VALUE / 2;
  private long committed = -1;
  private long durable;
  private int truncations;
  private boolean stopped;

  enum RaftRole {
    FOLLOWER,
    CANDIDATE,
    LEADER
  }

  /// Receives the events of a peer.
  interface Listener {
    /// Called when the entries up to the index are committed and locally durable.
    void committed(long index);

    void wonElection(long term);

    void lostLeadership(long term);

    /// Called when another peer has become the leader.
    void leaderChanged(String leader);

    /// Called when a snapshot from the leader has been stored durably.
    void installed(RaftStore.Snapshot snapshot);

    void removed();

    /// Called when a write fails because the disk is full.
    void diskFailed();
  }

  RaftPeer(String id, SimProcess process, SimNetwork network, RaftStore store, Listener listener) {
    this.id = id;
    this.process = process;
    this.network = network;
    this.store = store;
    this.listener = listener;
    durable = store.lastIndex();
    committed = store.snapshotIndex();
    resetElectionTimer();
  }

  /// Starts the periodic tick.
  void start() {
    process.after(process.random().nextLong(TICK_MICROS), this::tick);
  }

  void stop() {
    if (!stopped) {
      stepDown(store.hardState().term());
      stopped = true;
    }
  }

  RaftRole role() {
    return role;
  }

  Optional<String> leader() {
    return Optional.ofNullable(leader);
  }

  /// Returns the time since the last message from the leader; empty if no leader is known.
  OptionalLong leaderSilentMillis() {
    if (role == RaftRole.LEADER) {
      return OptionalLong.of(0);
    }
    return leader == null
        ? OptionalLong.empty()
        : OptionalLong.of((process.nowMicros() - leaderHeardMicros) / 1_000);
  }

  long term() {
    return store.hardState().term();
  }

  long committed() {
    return committed;
  }

  @Nullable RaftLeaderState leadership() {
    return leadership;
  }

  /// Returns this peer's vote in its newest configuration; empty if it is not a member.
  Optional<Vote> vote() {
    return vote(id);
  }

  private Optional<Vote> vote(String peer) {
    return store.config().members().stream()
        .filter(member -> member.peerId().equals(peer))
        .map(LogMember::vote)
        .findFirst();
  }

  private void resetElectionTimer() {
    long slower = vote().filter(Vote.WITNESS::equals).isPresent() ? 2 : 1;
    electionAtMicros =
        process.nowMicros()
            + slower * (ELECTION_MICROS + process.random().nextLong(ELECTION_MICROS));
  }

  private void tick() {
    if (stopped) {
      return;
    }
    process.after(TICK_MICROS, this::tick);
    var leading = leadership;
    if (leading != null) {
      boolean lostVote = leading.isSettled() && !isVoter();
      if (lostVote || leading.hasLostQuorum(process.nowMicros() - LEADER_LEASE_MICROS)) {
        stepDown(term());
        resetElectionTimer();
      } else {
        leading.tick();
      }
    } else if (process.nowMicros() >= electionAtMicros && isVoter()) {
      startElection(true, false);
    }
  }

  private boolean isVoter() {
    return voters(store.config().members()).contains(id)
        || voters(store.config().before()).contains(id);
  }

  static Set<String> voters(Collection<LogMember> members) {
    var voters = new TreeSet<String>();
    members.stream()
        .filter(member -> member.vote().isVoting())
        .forEach(member -> voters.add(member.peerId()));
    return voters;
  }

  /// Whether the peers are a majority of the configuration. A joint configuration requires a
  /// majority of both the old and the new voters.
  static boolean isMajority(Config config, Set<String> peers) {
    return isMajority(config.members(), peers)
        && (!config.isJoint() || isMajority(config.before(), peers));
  }

  private static boolean isMajority(Set<LogMember> members, Set<String> peers) {
    var voters = voters(members);
    int count = voters.size();
    voters.retainAll(peers);
    return voters.size() > count / 2;
  }

  private void startElection(boolean preVote, boolean handedOver) {
    resetElectionTimer();
    preVoting = preVote;
    leader = null;
    role = RaftRole.CANDIDATE;
    votes.clear();
    if (preVote) {
      countVote(id, true);
      sendVotes(term() + 1, true, false);
      return;
    }
    long term = term() + 1;
    store.write(new HardState(term, id));
    store.sync(
        process,
        () -> {
          if (term() == term && role == RaftRole.CANDIDATE) {
            sendVotes(term, false, handedOver);
            countVote(id, false);
          }
        });
  }

  private void sendVotes(long term, boolean preVote, boolean handedOver) {
    var peers = voters(store.config().members());
    peers.addAll(voters(store.config().before()));
    for (String peer : peers) {
      if (!peer.equals(id)) {
        send(
            new RaftMessage.RequestVote(
                id, peer, term, store.lastIndex(), store.lastTerm(), preVote, handedOver));
      }
    }
  }

  private void countVote(String from, boolean preVote) {
    if (role != RaftRole.CANDIDATE || preVoting != preVote) {
      return;
    }
    votes.add(from);
    if (!isMajority(store.config(), votes)) {
      return;
    }
    if (preVote) {
      startElection(false, false);
    } else {
      becomeLeader();
    }
  }

  private void becomeLeader() {
    role = RaftRole.LEADER;
    leader = id;
    leadership = new RaftLeaderState(id, process, store, this::send, this::leaderCommitted);
    listener.wonElection(term());
    append(new RaftEntry.NoOp());
  }

  private void leaderCommitted(long index) {
    commit(Math.min(index, durable));
  }

  /// Appends an entry to the leader's log and starts replicating it.
  ///
  /// @return the entry's index; -1 if this peer is not the leader or the disk is full
  long append(Payload payload) {
    var leading = leadership;
    if (leading == null || diskIsFull()) {
      return -1;
    }
    var entry = new RaftEntry(store.lastIndex() + 1, term(), payload);
    store.append(entry);
    syncEntries(() -> {
      if (leadership == leading) {
        leading.localDurable(durable);
        leaderCommitted(leading.committed());
      }
    });
    leading.appended();
    return entry.index();
  }

  private boolean diskIsFull() {
    if (store.isFull()) {
      listener.diskFailed();
      return true;
    }
    return false;
  }

  /// Syncs the log, then runs `done`. The durable index advances only if the log was not truncated
  /// during the sync.
  private void syncEntries(Runnable done) {
    long upTo = store.lastIndex();
    int before = truncations;
    store.sync(
        process,
        () -> {
          if (before == truncations) {
            durable = Math.max(durable, upTo);
          }
          if (!stopped) {
            done.run();
          }
        });
  }

  /// Becomes a follower.
  private void stepDown(long newTerm) {
    var was = leadership;
    long oldTerm = term();
    if (newTerm > oldTerm) {
      store.write(new HardState(newTerm, null));
    }
    role = RaftRole.FOLLOWER;
    leadership = null;
    if (was != null) {
      leader = null;
      listener.lostLeadership(oldTerm);
    }
  }

  void receive(RaftMessage message) {
    if (stopped || !message.to().equals(id)) {
      return;
    }
    switch (message) {
      case RaftMessage.RequestVote vote -> handleVoteRequest(vote);
      case VoteReply reply -> handle(reply);
      case AppendEntries append -> handle(append);
      case InstallSnapshot install -> handle(install);
      case AppendReply reply -> handle(reply);
      case TimeoutNow(var _, var _, long term) -> {
        if (term == term() && isVoter() && role != RaftRole.LEADER) {
          startElection(false, true);
        }
      }
      case Removed(var _, var _, long term) -> {
        if (term >= term()) {
          listener.removed();
        }
      }
    }
  }

  private void handleVoteRequest(RaftMessage.RequestVote asked) {
    var leading = leadership;
    if (leading != null && leading.isSettled() && vote(asked.from()).isEmpty()) {
      send(new Removed(id, asked.from(), term()));
      return;
    }
    boolean hasLeader =
        leading != null || process.nowMicros() - leaderHeardMicros < ELECTION_MICROS;
    if (hasLeader && !asked.leadershipTransfer()) {
      return; // §4.2.3: removed or partitioned peers must not disrupt the leader.
    }
    boolean upToDate =
        asked.lastTerm() > store.lastTerm()
            || (asked.lastTerm() == store.lastTerm() && asked.lastIndex() >= store.lastIndex());
    if (asked.preVote()) {
      boolean granted = asked.term() > term() && upToDate;
      send(new VoteReply(id, asked.from(), term(), asked.term(), true, granted));
      return;
    }
    if (asked.term() > term()) {
      stepDown(asked.term());
    }
    String votedFor = store.hardState().votedFor();
    boolean granted =
        asked.term() == term()
            && upToDate
            && (votedFor == null || votedFor.equals(asked.from()))
            && !diskIsFull();
    if (granted) {
      store.write(new HardState(term(), asked.from()));
      resetElectionTimer();
    }
    long term = term();
    store.sync(
        process, () -> send(new VoteReply(id, asked.from(), term, asked.term(), false, granted)));
  }

  private void handle(VoteReply reply) {
    if (reply.term() > term()) {
      stepDown(reply.term());
      return;
    }
    boolean current =
        reply.preVote() ? reply.requestedTerm() == term() + 1 : reply.requestedTerm() == term();
    if (reply.granted() && current) {
      countVote(reply.from(), reply.preVote());
    }
  }

  /// Accepts the sender as the leader of its term, or rejects the message if the term is outdated.
  private boolean acceptLeader(String from, long term, long round) {
    if (term < term()) {
      send(new AppendReply(id, from, term(), false, -1, round));
      return false;
    }
    if (term > term() || role != RaftRole.FOLLOWER) {
      stepDown(term);
    }
    boolean isNew = !from.equals(leader);
    leader = from;
    leaderHeardMicros = process.nowMicros();
    resetElectionTimer();
    if (isNew) {
      listener.leaderChanged(from);
    }
    return true;
  }

  private void handle(AppendEntries append) {
    if (!acceptLeader(append.from(), append.term(), append.round())) {
      return;
    }
    long previous = append.previousIndex();
    if (previous >= store.base() && store.termAt(previous) != append.previousTerm()) {
      long hint = Math.min(store.lastIndex(), previous - 1);
      send(new AppendReply(id, append.from(), term(), false, hint, append.round()));
      return;
    }
    if (!append.entries().isEmpty() && diskIsFull()) {
      return;
    }
    boolean wrote = false;
    for (var entry : append.entries()) {
      if (entry.index() <= store.base() || store.termAt(entry.index()) == entry.term()) {
        continue;
      }
      if (entry.index() <= store.lastIndex()) {
        if (entry.index() <= committed) {
          throw new IllegalStateException(
              id + " would have to truncate the committed entry " + entry.index());
        }
        store.truncate(entry.index());
        truncations++;
        durable = Math.min(durable, entry.index() - 1);
      }
      store.append(entry);
      wrote = true;
    }
    long last = previous + append.entries().size();
    if (wrote || durable < last) {
      syncEntries(() -> accepted(append, last));
    } else {
      accepted(append, last);
    }
  }

  private void accepted(AppendEntries append, long last) {
    if (append.term() != term()) {
      return;
    }
    long matched = Math.min(last, durable);
    send(new AppendReply(id, append.from(), term(), true, matched, append.round()));
    commit(Math.min(append.committed(), matched));
  }

  private void handle(InstallSnapshot install) {
    if (!acceptLeader(install.from(), install.term(), install.round())) {
      return;
    }
    var snapshot = install.snapshot();
    if (snapshot.index() > committed && !diskIsFull()) {
      store.install(snapshot);
      truncations++;
      durable = store.lastIndex();
      committed = snapshot.index();
      listener.installed(snapshot);
    }
    long matched = Math.min(snapshot.index(), committed);
    send(new AppendReply(id, install.from(), term(), true, matched, install.round()));
  }

  private void handle(AppendReply reply) {
    if (reply.term() > term()) {
      stepDown(reply.term());
      resetElectionTimer();
    } else if (leadership != null && reply.term() == term()) {
      leadership.handle(reply);
    }
  }

  private void commit(long index) {
    if (index > committed) {
      committed = index;
      listener.committed(index);
    }
  }

  void send(RaftMessage message) {
    network.send(process, SimLog.machineOf(message.to()), message);
  }
}
