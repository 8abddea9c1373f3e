package io.swarmdns.authority.leader;

import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.swarmdns.authority.live.ProgressTracker;
import io.swarmdns.authority.memory.MemoryMonitor;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.proto.AppliedReport;
import io.swarmdns.proto.MemoryReport;
import io.swarmdns.proto.PeerGrpc;
import io.swarmdns.proto.SwarmProgress;
import io.swarmdns.raft.log.LogListener;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.ReplicatedLog;
import io.swarmdns.system.AdaptivePoller;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Exchanges replication progress between the nodes of a placement group. A follower reports its
/// applied log index to the leader as soon as the index changes. The leader collects the reports
/// and sends all of them to every follower.
///
/// One thread sends all messages, and changes that occur during a send go into the next message.
/// While no client is waiting for an edit to be served by all nodes, the thread pauses after each
/// message. Without the pause, these messages would account for half of the cost of an edit.
public final class ProgressExchange implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ProgressExchange.class);

  /// The delay before a follower retries connecting to the leader.
  private static final long RETRY_MILLIS = 100;

  /// The interval of the periodic check, which detects changes for which no notification arrived. A
  /// follower also repeats its report at this interval, as a heartbeat.
  private static final long POLL_MILLIS = 2_000;

  private static final Duration HEARTBEAT_LIFETIME = Duration.ofSeconds(3);

  private static final long PAUSE_MILLIS = 50;

  /// After a client has waited for all nodes to serve an edit, progress reports are sent without
  /// pauses for this many poll intervals, because another such edit is likely to follow.
  private static final int URGENT_POLLS = 2;

  private final String self;
  private final ReplicatedLog log;
  private final GroupState state;
  private final ProgressTracker tracker;
  private final Function<String, Optional<PeerGrpc.PeerStub>> peers;
  private final ScheduledExecutorService thread;
  private final AtomicBoolean sending = new AtomicBoolean();
  private final AtomicInteger urgentPolls = new AtomicInteger();
  private volatile boolean leaderThrottles;
  private volatile boolean dirty;
  private final Map<String, Follower> followers = new ConcurrentHashMap<>();

  // The following fields are modified only by the sending thread.
  private String leader = "";
  private @Nullable ClientCallStreamObserver<AppliedReport> toLeader;
  private long reportedIndex = -1;
  private boolean isHeartbeatDue;
  private boolean reportedHeapFull;
  private Optional<MemoryReport> reportedMemory = Optional.empty();
  private boolean retrying;
  private boolean wasLeader;

  private volatile long committedAtLeader = -1;
  private volatile boolean isConnected;

  /// Creates an exchange with its own sending thread.
  ///
  /// @param self this node's name
  /// @param peers returns the gRPC stub for a node name
  public ProgressExchange(
      String self,
      ReplicatedLog log,
      GroupState state,
      ProgressTracker tracker,
      Function<String, Optional<PeerGrpc.PeerStub>> peers) {
    this(
        self,
        log,
        state,
        tracker,
        peers,
        Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("swarm-progress").daemon().factory()),
        AdaptivePoller::untilNextMultiple);
  }

  /// Creates an exchange that uses the given executor.
  ///
  /// @param thread the single thread that sends all messages; [#close] shuts it down
  public ProgressExchange(
      String self,
      ReplicatedLog log,
      GroupState state,
      ProgressTracker tracker,
      Function<String, Optional<PeerGrpc.PeerStub>> peers,
      ScheduledExecutorService thread) {
    this(self, log, state, tracker, peers, thread, UnaryOperator.identity());
  }

  /// @param alignment converts the poll interval to the delay until the next poll
  private ProgressExchange(
      String self,
      ReplicatedLog log,
      GroupState state,
      ProgressTracker tracker,
      Function<String, Optional<PeerGrpc.PeerStub>> peers,
      ScheduledExecutorService thread,
      UnaryOperator<Duration> alignment) {
    this.thread = thread;
    this.self = self;
    this.log = log;
    this.state = state;
    this.tracker = tracker;
    this.peers = peers;
    state.subscribe((position, _) -> {
      tracker.recordLocal(report(position));
      scheduleSend();
    });
    if (state.position().index() >= 0) {
      tracker.recordLocal(report(state.position())); // the position restored from disk
    }
    log.subscribe(
        new LogListener() {
          @Override
          public void leaderChanged() {
            scheduleSend();
          }

          @Override
          public void leadershipGained(long term) {
            scheduleSend();
          }
        });
    schedulePoll(alignment);
  }

  private void schedulePoll(UnaryOperator<Duration> alignment) {
    var _ =
        thread.schedule(
            () -> {
              schedulePoll(alignment);
              urgentPolls.updateAndGet(left -> Math.max(0, left - 1));
              isHeartbeatDue = true;
              poll();
            },
            alignment.apply(Duration.ofMillis(POLL_MILLIS)).toNanos(),
            TimeUnit.NANOSECONDS);
  }

  /// The commit index that a leader last reported to this node, or -1 if no leader has reported
  /// one.
  public long committedAtLeader() {
    return committedAtLeader;
  }

  /// Returns whether the leader has responded on the current stream.
  public boolean isConnected() {
    return isConnected;
  }

  /// On the leader, returns whether a node's reports arrive.
  public boolean hasHeartbeatFrom(String node) {
    var follower = followers.get(node);
    return node.equals(self)
        || (follower != null
            && System.nanoTime() - follower.reportedNanos < HEARTBEAT_LIFETIME.toNanos());
  }

  private AppliedReport report(GroupState.Position position) {
    return AppliedReport.newBuilder()
        .setNode(self)
        .setTerm(position.term())
        .setIndex(position.index())
        .setDigest(position.digest())
        .build();
  }

  /// On the leader, returns a voter that has reported a nearly full heap. Non-voting members are
  /// ignored, so that they cannot block edits.
  Optional<String> fullVoter() {
    return followers.entrySet().stream()
        .filter(follower -> follower.getValue().report.getHeapFull())
        .map(Map.Entry::getKey)
        .filter(this::votes)
        .findFirst();
  }

  /// On the leader, returns the newest report of each connected follower that has a memory limit.
  public List<AppliedReport> memoryReports() {
    return followers.values().stream()
        .map(follower -> follower.report)
        .filter(AppliedReport::hasMemory)
        .toList();
  }

  private boolean votes(String node) {
    return log.status().members().stream()
        .anyMatch(member ->
            member.vote() == LogMember.Vote.VOTER && PeerIds.node(member.peerId()).equals(node));
  }

  /// Suspends the pauses between progress reports, because a client is about to wait until all
  /// nodes serve an edit.
  void markUrgent() {
    if (urgentPolls.getAndSet(URGENT_POLLS) == 0) {
      execute(this::sendRound);
    }
  }

  private void scheduleSend() {
    dirty = true;
    if (sending.compareAndSet(false, true)) {
      execute(this::sendRound);
    }
  }

  private void sendRound() {
    dirty = false;
    poll();
    if (wasLeader ? urgentPolls.get() == 0 : leaderThrottles) {
      var _ = thread.schedule(this::endRound, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    } else {
      endRound();
    }
  }

  private void endRound() {
    sending.set(false);
    if (dirty) {
      scheduleSend();
    }
  }

  private void execute(Runnable task) {
    try {
      thread.execute(task);
    } catch (RejectedExecutionException e) {
      // The exchange is closed. Streams that end after that need no handling.
    }
  }

  /// Sends progress, and logs exceptions instead of throwing them, because the executor would
  /// discard them silently.
  private void poll() {
    try {
      send();
    } catch (RuntimeException e) {
      if (!thread.isShutdown()) {
        LOG.error("cannot send replication progress; retrying", e); // at the next poll
      }
    }
  }

  private void send() {
    var status = log.status();
    wasLeader = status.isLeader();
    if (wasLeader) {
      disconnect();
      broadcast(status.committedIndex(), status.term());
      return;
    }
    String now = status.leader().map(PeerIds::node).orElse("");
    if (!now.equals(leader) || toLeader == null) {
      disconnect();
      leader = now;
      connect();
    }
    if (toLeader == null) {
      retry();
    }
    var position = state.position();
    boolean full = HeapCheck.INSTANCE.isFull();
    var memory = MemoryMonitor.INSTANCE.report();
    if (toLeader != null
        && toLeader.isReady()
        && (isHeartbeatDue
            || position.index() != reportedIndex
            || full != reportedHeapFull
            || !memory.equals(reportedMemory))) {
      isHeartbeatDue = false;
      reportedIndex = position.index();
      reportedHeapFull = full;
      reportedMemory = memory;
      var report = report(position).toBuilder().setHeapFull(full);
      memory.ifPresent(report::setMemory);
      toLeader.onNext(report.build());
    }
  }

  private void retry() {
    if (!retrying && !thread.isShutdown()) {
      retrying = true;
      var _ = thread.schedule(this::retryNow, RETRY_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void retryNow() {
    retrying = false;
    poll();
  }

  private void broadcast(long committed, long term) {
    if (followers.isEmpty()) {
      return;
    }
    var progress =
        SwarmProgress.newBuilder()
            .setCommittedIndex(committed)
            .setTerm(term)
            .setLeader(self)
            .setUnhurried(urgentPolls.get() == 0)
            .addAllNodes(tracker.all())
            .build();
    followers.forEach((_, follower) -> follower.sendIfChanged(progress));
  }

  /// The leader's stream to one follower. Only the sending thread writes to the stream.
  private static final class Follower {
    private final ServerCallStreamObserver<SwarmProgress> stream;
    private volatile AppliedReport report = AppliedReport.getDefaultInstance();
    private volatile long reportedNanos = System.nanoTime();
    private SwarmProgress lastSent = SwarmProgress.getDefaultInstance();

    Follower(ServerCallStreamObserver<SwarmProgress> stream) {
      this.stream = stream;
    }

    void sendIfChanged(SwarmProgress progress) {
      if (!stream.isReady() || progress.equals(lastSent)) {
        return;
      }
      lastSent = progress;
      try {
        stream.onNext(progress);
      } catch (RuntimeException e) {
        // The stream has ended in the meantime. The stream's close handler removes the follower.
      }
    }
  }

  private void connect() {
    if (leader.isEmpty() || leader.equals(self)) {
      return;
    }
    reportedIndex = -1;
    peers.apply(leader).ifPresent(stub -> stub.progress(new LeaderObserver()));
  }

  private void disconnect() {
    isConnected = false;
    if (toLeader != null) {
      toLeader.cancel("the leader has changed", null);
      toLeader = null;
    }
    leader = "";
  }

  /// Receives the leader's progress messages on a follower.
  private final class LeaderObserver
      implements ClientResponseObserver<AppliedReport, SwarmProgress> {
    private @Nullable ClientCallStreamObserver<AppliedReport> call;

    @Override
    public void beforeStart(ClientCallStreamObserver<AppliedReport> stream) {
      call = stream;
      toLeader = stream;
      stream.setOnReadyHandler(ProgressExchange.this::scheduleSend);
    }

    @Override
    public void onNext(SwarmProgress progress) {
      committedAtLeader = progress.getCommittedIndex();
      isConnected = true;
      if (leaderThrottles != progress.getUnhurried()) {
        leaderThrottles = progress.getUnhurried();
        execute(ProgressExchange.this::sendRound);
      }
      for (var report : progress.getNodesList()) {
        if (!report.getNode().equals(self)) {
          tracker.recordPeer(report);
        }
      }
    }

    @Override
    public void onError(Throwable failure) {
      onCompleted();
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // streams are compared by identity
    public void onCompleted() {
      execute(() -> {
        if (toLeader == call) {
          toLeader = null;
          retry();
        }
      });
    }
  }

  /// Accepts a follower's progress stream. This node is the leader, or was the leader until
  /// recently.
  StreamObserver<AppliedReport> serve(
      String node, ServerCallStreamObserver<SwarmProgress> observer) {
    var follower = new Follower(observer);
    followers.put(node, follower);
    tracker.forget(node);
    observer.setOnReadyHandler(this::scheduleSend);
    observer.setOnCancelHandler(() -> followers.remove(node, follower));
    scheduleSend();
    return new StreamObserver<>() {
      @Override
      public void onNext(AppliedReport report) {
        if (report.getNode().equals(node)) {
          follower.report = report;
          follower.reportedNanos = System.nanoTime();
          tracker.recordPeer(report.toBuilder().clearMemory().build());
          scheduleSend();
        }
      }

      @Override
      public void onError(Throwable failure) {
        followers.remove(node, follower);
      }

      @Override
      public void onCompleted() {
        followers.remove(node, follower);
        observer.onCompleted();
      }
    };
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
