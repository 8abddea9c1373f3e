package io.swarmdns.raft.ratis;

import io.swarmdns.system.AdaptivePoller;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.TaskFailure;
import io.swarmdns.system.TaskMonitor;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.ElectionTimer;
import org.apache.ratis.server.impl.ElectionTimer.Contact;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Detects the failure of a follower's leader after an exact time, and starts the election.
///
/// 1. After two heartbeat intervals of silence, the follower requests a heartbeat. The request uses
///    the follower's own connection, so it is not delayed by a packet that the leader's connection
///    has lost. It also gives the leader time to respond after a pause of the follower.
/// 2. After one more interval without any heartbeat, the follower forgets the leader.
/// 3. The followers become candidates in their [CandidateOrder], two intervals apart.
///
/// The randomized timer of Ratis remains for all other cases, such as a start or a failed election.
/// It checks for silence only after sleeping for a whole timeout, and can split the vote.
/// Thread-safe.
final class LeaderMonitor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderMonitor.class);

  /// Lets the monitor wake up just after every second heartbeat, which halves its wake-ups.
  private static final Duration HEARTBEAT_TOLERANCE = Duration.ofMillis(10);

  private static final Duration CONNECT_INTERVAL = Duration.ofSeconds(2);

  private final TaskMonitor task = new TaskMonitor("leader monitor");
  private final RatisLogOptions options;
  private final RaftConnections connections;
  private final Supplier<RaftServer.@Nullable Division> division;
  private final ScheduledThreadPoolExecutor timer;

  /// Is open except between steps 1 and 2.
  private volatile CountDownLatch decided = new CountDownLatch(0);

  private volatile @Nullable Loss loss;

  /// The most recent loss of a leader.
  ///
  /// @param heartbeat the response to the request of step 1
  /// @param candidates the [CandidateOrder]
  /// @param hasUsedTurn whether this node has started the election of step 3
  private record Loss(
      Contact last, Future<?> heartbeat, List<RaftPeerId> candidates, AtomicBoolean hasUsedTurn) {}

  /// @param division supplies this log's Raft group in the Ratis server, or null while this node is
  ///   not a member
  LeaderMonitor(
      RatisLogOptions options,
      RaftConnections connections,
      Supplier<RaftServer.@Nullable Division> division) {
    this.options = options;
    this.connections = connections;
    this.division = division;
    timer =
        new ScheduledThreadPoolExecutor(
            1,
            Thread.ofPlatform().daemon().name(options.peerId() + "-leader-monitor").factory(),
            new ThreadPoolExecutor.DiscardPolicy());
    timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  void start() {
    schedule(this::check, Duration.ZERO);
    schedule(this::connectToMembers, Duration.ZERO);
  }

  Optional<TaskFailure> failure() {
    return task.failure();
  }

  /// Opens the connections that this follower needs to request a heartbeat, to be elected, and to
  /// lead. Each TLS handshake would otherwise add two round trips.
  private void connectToMembers() {
    schedule(this::connectToMembers, AdaptivePoller.untilNextMultiple(CONNECT_INTERVAL));
    var current = division.get();
    if (current == null || !current.getInfo().isFollower()) {
      return;
    }
    for (var role : List.of(RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)) {
      for (var member : current.getRaftConf().getAllPeers(role)) {
        if (!member.getId().equals(current.getId())) {
          connections.connect(member);
        }
      }
    }
  }

  private void check() {
    var delay = options.timing().heartbeatInterval();
    try {
      delay = checkContact();
    } finally {
      schedule(this::check, delay);
    }
  }

  /// Returns the time until the next check.
  private Duration checkContact() {
    var interval = options.timing().heartbeatInterval();
    var silenceMax = interval.multipliedBy(2).plus(HEARTBEAT_TOLERANCE);
    var current = division.get();
    if (current == null) {
      return silenceMax;
    }
    if (isDemoted(current) && current.getInfo().getLeaderId() == null) {
      ElectionTimer.restart(current);
      return interval;
    }
    var silence = ElectionTimer.lastContact(current).map(Contact::silence).orElse(Duration.ZERO);
    if (silence.compareTo(silenceMax) < 0) {
      return silenceMax.minus(silence);
    }
    suspect(current, interval.minus(HEARTBEAT_TOLERANCE));
    return interval;
  }

  /// Returns whether this node has lost its vote since its start. Ratis then still starts
  /// elections, and closes the log when it finds that the node is no voter.
  private static boolean isDemoted(RaftServer.Division current) {
    return current.getInfo().isFollower()
        && current.getRaftConf().getCurrentPeers(RaftPeerRole.LISTENER).stream()
            .anyMatch(listener -> listener.getId().equals(current.getId()));
  }

  /// Step 1.
  private void suspect(RaftServer.Division current, Duration patience) {
    ElectionTimer.restart(current); // The timer of Ratis must not start an election out of turn.
    var last = ElectionTimer.lastContact(current).orElse(null);
    if (last == null) {
      return;
    }
    var heartbeat = requestHeartbeat(current, last.leader());
    var _ = heartbeat.thenAcceptAsync(response -> deliver(current, last, response), timer);
    decided = new CountDownLatch(1);
    schedule(() -> decide(current, last, heartbeat), patience);
  }

  private CompletableFuture<AppendEntriesRequestProto> requestHeartbeat(
      RaftServer.Division current, RaftPeerId leader) {
    var group = current.getMemberId().getGroupId().toByteString();
    var request =
        RaftRpcRequestProto.newBuilder()
            .setRequestorId(current.getId().toByteString())
            .setReplyId(leader.toByteString())
            .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(group))
            .build();
    try {
      return connections.start(RaftMethods.REQUEST_HEARTBEAT, request, request);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /// Passes a requested heartbeat to Ratis. A late heartbeat still ends this node's pre-vote.
  private static void deliver(
      RaftServer.Division current, Contact last, AppendEntriesRequestProto heartbeat) {
    // Unlike a request, a response is not checked against the certificate of its sender.
    boolean isExpected =
        heartbeat.getServerRequest().getRequestorId().equals(last.leader().toByteString())
            && heartbeat.getLeaderTerm() == last.term()
            && heartbeat.getEntriesCount() == 0
            && !heartbeat.hasPreviousLog();
    try {
      if (isExpected) {
        var _ = current.getRaftServer().appendEntriesAsync(heartbeat);
      }
    } catch (IOException e) {
      LOG.debug("cannot process the leader's heartbeat: {}", ExceptionText.of(e));
    }
  }

  /// Step 2.
  private void decide(RaftServer.Division current, Contact last, Future<?> heartbeat) {
    try {
      if (ElectionTimer.forgetLeader(current, last)) {
        ElectionTimer.restart(current);
        var voters = current.getRaftConf().getCurrentPeers(RaftPeerRole.FOLLOWER);
        var candidates = CandidateOrder.of(options.group(), voters, last.leader());
        var lost = new Loss(last, heartbeat, candidates, new AtomicBoolean());
        loss = lost;
        int own = candidates.indexOf(current.getId());
        if (own >= 0) {
          scheduleElection(current, lost, own);
        }
      }
    } finally {
      decided.countDown();
    }
  }

  /// Step 3.
  private void scheduleElection(RaftServer.Division current, Loss lost, int earlierCandidates) {
    Runnable election =
        () -> {
          if (!lost.hasUsedTurn().getAndSet(true)) {
            ElectionTimer.startElection(current, lost.last().term());
          }
        };
    schedule(election, options.timing().heartbeatInterval().multipliedBy(2L * earlierCandidates));
  }

  /// Waits for step 2 if it is imminent. All followers lose the leader at about the same time, and
  /// a pre-vote must not fail because it has arrived a moment too early.
  void awaitDecision() throws IOException {
    try {
      var _ = decided.await(options.timing().heartbeatInterval().toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while waiting for the leader", e);
    }
  }

  /// Moves this node's turn forward after it has denied a pre-vote, usually because its own log is
  /// longer. If its turn came too early, while the denied candidate still had a leader, this node
  /// starts another election.
  void onPreVoteDenied(RaftPeerId deniedCandidate) {
    var current = division.get();
    var lost = loss;
    if (current == null || lost == null || current.getInfo().getLeaderId() != null) {
      return;
    }
    int denied = lost.candidates().indexOf(deniedCandidate);
    int own = lost.candidates().indexOf(current.getId());
    if (denied < 0 || own < 0) {
      return;
    }
    if (own > denied) {
      scheduleElection(current, lost, own - denied - 1);
    } else {
      schedule(() -> ElectionTimer.startElection(current, lost.last().term()), Duration.ZERO);
    }
  }

  /// Returns whether a peer is the lost leader, and has still not responded to the request for a
  /// heartbeat. That request has a timeout.
  boolean isUnresponsiveLeader(RaftPeerId peer) {
    var lost = loss;
    return lost != null && lost.last().leader().equals(peer) && !lost.heartbeat().isDone();
  }

  private void schedule(Runnable step, Duration delay) {
    var _ = timer.schedule(() -> task.run(step::run), delay.toNanos(), TimeUnit.NANOSECONDS);
  }

  @Override
  public void close() {
    timer.shutdown();
  }
}
