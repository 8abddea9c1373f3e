package io.swarmdns.authority.leader;

import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.swarmdns.authority.live.ProgressTracker;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.gossip.log.LogListener;
import io.swarmdns.gossip.log.LogMember;
import io.swarmdns.gossip.log.ReplicatedLog;
import io.swarmdns.proto.AppliedReport;
import io.swarmdns.proto.PeerGrpc;
import io.swarmdns.proto.SwarmProgress;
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
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tells the leader how far this node has applied the log, the moment it has, and hears from the
/// leader how far all are. On the leader: hears all, tells all.
///
/// One thread sends; what changes while it does goes with the next message. While nobody waits for
/// an edit to be live, a pause follows each: these messages would else be half of all that an edit
/// costs.
public final class ProgressExchange implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ProgressExchange.class);

  /// Until it tries again to reach the leader.
  private static final long RETRY_MILLIS = 100;

  /// How often it looks whether there is anything that nobody has told it.
  private static final long POLL_MILLIS = 2_000;

  private static final long PAUSE_MILLIS = 50;

  /// For how many looks another edit is expected that somebody waits for.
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

  // Of the thread alone.
  private String leader = "";
  private @Nullable ClientCallStreamObserver<AppliedReport> toLeader;
  private long reportedIndex = -1;
  private boolean reportedHeapFull;
  private boolean retrying;

  private volatile long committedAtLeader = -1;

  /// @param self this node's name
  /// @param peers how to reach a node, by name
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
            Thread.ofPlatform().name("swarm-progress").daemon().factory()));
  }

  /// @param thread sends; ends with this
  public ProgressExchange(
      String self,
      ReplicatedLog log,
      GroupState state,
      ProgressTracker tracker,
      Function<String, Optional<PeerGrpc.PeerStub>> peers,
      ScheduledExecutorService thread) {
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
      tracker.recordLocal(
          report(state.position())); // what was read from disk, until something changes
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
    var _ =
        thread.scheduleWithFixedDelay(
            () -> {
              urgentPolls.updateAndGet(left -> Math.max(0, left - 1));
              poll();
            },
            POLL_MILLIS,
            POLL_MILLIS,
            TimeUnit.MILLISECONDS);
  }

  /// What a leader has said last to be committed, -1 when none has said anything to this node.
  public long committedAtLeader() {
    return committedAtLeader;
  }

  private AppliedReport report(GroupState.Position position) {
    return AppliedReport.newBuilder()
        .setNode(self)
        .setTerm(position.term())
        .setIndex(position.index())
        .setDigest(position.digest())
        .build();
  }

  /// On the leader: a voter that says that its heap is full. Who has no vote holds nobody up.
  Optional<String> fullVoter() {
    return followers.entrySet().stream()
        .filter(follower -> follower.getValue().heapFull)
        .map(Map.Entry::getKey)
        .filter(this::votes)
        .findFirst();
  }

  private boolean votes(String node) {
    return log.status().members().stream()
        .anyMatch(member ->
            member.vote() == LogMember.Vote.VOTER && PeerIds.node(member.peerId()).equals(node));
  }

  /// Somebody will wait until an edit is live.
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
    if (log.status().isLeader() ? urgentPolls.get() == 0 : leaderThrottles) {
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
      // Closed: streams end afterwards, and nobody is to be told of it.
    }
  }

  /// A timer's task that throws is not run again: then nobody would notice a new leader.
  private void poll() {
    try {
      send();
    } catch (RuntimeException e) {
      LOG.error("telling how far this node is", e); // and again at the next look
    }
  }

  private void send() {
    var status = log.status();
    if (status.isLeader()) {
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
    boolean full = HeapGuard.INSTANCE.isFull();
    if (toLeader != null
        && toLeader.isReady()
        && (position.index() != reportedIndex || full != reportedHeapFull)) {
      reportedIndex = position.index();
      reportedHeapFull = full;
      toLeader.onNext(report(position).toBuilder().setHeapFull(full).build());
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

  /// A node that listens to this one. Told by the thread alone.
  private static final class Follower {
    private final ServerCallStreamObserver<SwarmProgress> stream;
    private volatile boolean heapFull;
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
        // It has ended meanwhile, which its own handler sees.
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
    if (toLeader != null) {
      toLeader.cancel("another node leads", null);
      toLeader = null;
    }
    leader = "";
  }

  /// The leader's side of the stream, here at a follower.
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
    @SuppressWarnings("ReferenceEquality") // a stream is itself and nothing else
    public void onCompleted() {
      execute(() -> {
        if (toLeader == call) {
          toLeader = null;
          retry();
        }
      });
    }
  }

  /// A follower's stream, here at the leader, or at a node that was.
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
          follower.heapFull = report.getHeapFull();
          tracker.recordPeer(report);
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
