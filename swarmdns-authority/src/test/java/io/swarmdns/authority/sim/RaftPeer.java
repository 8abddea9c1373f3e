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
import io.swarmdns.gossip.log.LogMember;
import io.swarmdns.gossip.log.LogMember.Vote;
import java.util.Collection;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// One peer's part in Raft (Ongaro's dissertation, 2014): elections with pre-vote, replication,
/// members by joint consensus. Knows nothing of what the entries are for. For one thread.
final class RaftPeer {
  /// How long a follower waits for its leader at least, and up to twice that.
  static final long ELECTION_MICROS = 700_000;

  /// How often a leader lets itself be heard, and everybody looks at the clock.
  static final long TICK_MICROS = 175_000;

  /// A leader that no majority has answered for so long leads no more.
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

  /// Who is told what happens.
  interface Listener {
    /// Entries up to there are committed and durable here.
    void committed(long index);

    void wonElection(long term);

    void lostLeadership(long term);

    /// Another peer leads.
    void leaderChanged(String leader);

    /// The leader sent a snapshot; it is durable.
    void installed(RaftStore.Snapshot snapshot);

    void removed();

    /// Nothing can be written.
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

  /// Begins to look at the clock.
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

  /// How long ago the leader was heard; empty while none is known.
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

  /// How the peer takes part by the members it knows; empty when it is none of them.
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

  /// Whether these are enough for both majorities that are needed.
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

  /// Puts an entry into the leader's log and on its way.
  ///
  /// @return its index, -1 when the disk takes nothing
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

  /// What is durable counts only as long as it was not truncated meanwhile.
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

  /// Ends candidature or leadership.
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
      return; // §4.2.3: removed and cut-off peers must not disturb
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

  /// Accepts the sender as leader of its term, or refuses.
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
          throw new IllegalStateException(id + " is to drop the committed entry " + entry.index());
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
