package io.swarmdns.authority.leader;

import io.grpc.stub.StreamObserver;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.edit.FloorGate;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.state.SpoolFile;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.NewestRequest;
import io.swarmdns.proto.PeerGrpc;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SubmitReply;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.raft.log.ReplicatedLog;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Sends edits from any node to the current leader. If there is no leader, the client waits for up
/// to two seconds, which is longer than an election takes, and then rejects the edit. If a leader
/// fails and leaves the outcome unknown, or another leader is elected meanwhile, the client
/// retries; the request ID makes the retry safe. Thread-safe.
public final class LeaderClient {
  /// How long to wait for a leader before a request is rejected.
  static final Duration NO_LEADER_TIMEOUT = Duration.ofMillis(1_900);

  /// The total time allowed for an edit, including retries. After this time the outcome is reported
  /// as unknown.
  public static final Duration EDIT_TIMEOUT = Duration.ofSeconds(10);

  /// How long to wait for the leader's reply before retrying with the same leader or a new one.
  private static final Duration TRY_TIMEOUT = Duration.ofMillis(2_500);

  /// How long to wait for the leader's reply to a bulk edit. This timeout is longer than for other
  /// edits, because a bulk edit waits in the [BulkEditQueue], and a retry would be queued there a
  /// second time.
  private static final Duration BULK_TRY_TIMEOUT = Duration.ofSeconds(8);

  /// How long to keep retrying until a leader accepts an upload.
  private static final Duration UPLOAD_TIMEOUT = Duration.ofMinutes(5);

  /// How long to wait for one leader to process an upload. A dead or unreachable leader is detected
  /// much earlier, because the connection fails.
  static final Duration UPLOAD_TRY_TIMEOUT = Duration.ofHours(2);

  private static final long RETRY_MILLIS = 50;

  /// Bounds the delay between the end of an election and the retry at the new leader.
  private static final long POLL_MILLIS = 25;

  private final String self;
  private final Supplier<Optional<String>> currentLeader;
  private final Optional<LocalLeader> localLeader;
  private final Function<String, Optional<PeerGrpc.PeerStub>> peers;
  private final ScheduledExecutorService timer;
  private final Executor sender;
  private final LongSupplier nanos;
  private final Set<Attempt> inFlight = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean checkScheduled = new AtomicBoolean();
  private final EditCounts counts = new EditCounts();
  private final PlacementBatcher placementBatcher = new PlacementBatcher(this::send);
  private final Object streamLock = new Object();
  private @Nullable SubmitStream stream;
  private String streamTo = "";
  private volatile IntSupplier featureLevel = () -> FeatureLevel.FLOOR;
  private volatile LongFunction<CompletableFuture<?>> localServing =
      CompletableFuture::completedFuture;

  /// The services that handle edits and uploads when this node is the leader.
  private record LocalLeader(PeerService service, Uploader uploader) {}

  /// Creates a client that uses the system's monotonic clock.
  ///
  /// @param self this node's name
  /// @param localLeader handles edits when this node is the leader
  /// @param peers returns the gRPC stub for a node name
  /// @param sender runs the tasks that send messages; these tasks do not block
  public LeaderClient(
      String self,
      ReplicatedLog log,
      PeerService localLeader,
      Uploader uploader,
      Function<String, Optional<PeerGrpc.PeerStub>> peers,
      ScheduledExecutorService timer,
      Executor sender) {
    this(self, log, localLeader, uploader, peers, timer, sender, System::nanoTime);
  }

  /// Creates a client with the given clock.
  ///
  /// @param nanos a monotonic clock that is consistent with `timer`
  public LeaderClient(
      String self,
      ReplicatedLog log,
      PeerService localLeader,
      Uploader uploader,
      Function<String, Optional<PeerGrpc.PeerStub>> peers,
      ScheduledExecutorService timer,
      Executor sender,
      LongSupplier nanos) {
    this(
        self,
        () -> log.leader().map(PeerIds::node),
        Optional.of(new LocalLeader(localLeader, uploader)),
        peers,
        timer,
        sender,
        nanos);
  }

  /// Creates a client for a placement group of which this node is not a member.
  ///
  /// @param members supplies a member of the group to contact, and should supply different members
  ///   over time; a member that is not the leader redirects the client
  /// @param peers returns the gRPC stub for a node name
  /// @param sender runs the tasks that send messages; these tasks do not block
  public static LeaderClient forRemoteGroup(
      Supplier<Optional<String>> members,
      Function<String, Optional<PeerGrpc.PeerStub>> peers,
      ScheduledExecutorService timer,
      Executor sender) {
    return new LeaderClient("", members, Optional.empty(), peers, timer, sender, System::nanoTime);
  }

  private LeaderClient(
      String self,
      Supplier<Optional<String>> currentLeader,
      Optional<LocalLeader> localLeader,
      Function<String, Optional<PeerGrpc.PeerStub>> peers,
      ScheduledExecutorService timer,
      Executor sender,
      LongSupplier nanos) {
    this.self = self;
    this.currentLeader = currentLeader;
    this.localLeader = localLeader;
    this.peers = peers;
    this.timer = timer;
    this.sender = sender;
    this.nanos = nanos;
  }

  /// Delays each committed outcome until this node serves the edit.
  ///
  /// @param serving given a log index, returns a future that completes at that moment
  public void setLocalServing(LongFunction<CompletableFuture<?>> serving) {
    localServing = serving;
  }

  /// Sets the source of the cluster's level, for the [FloorGate].
  public void setFeatureLevel(IntSupplier level) {
    featureLevel = level;
  }

  private CompletableFuture<EditOutcome> whenServed(EditOutcome outcome) {
    return outcome instanceof EditOutcome.Committed committed
        ? localServing.apply(committed.index()).handle((_, _) -> outcome)
        : CompletableFuture.completedFuture(outcome);
  }

  private boolean isMember() {
    return localLeader.isPresent();
  }

  private void scheduleTimeoutCheck() {
    if (!checkScheduled.get() && checkScheduled.compareAndSet(false, true)) {
      var _ = timer.schedule(this::checkTimeouts, POLL_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void checkTimeouts() {
    checkScheduled.set(false);
    inFlight.forEach(Attempt::checkTimeout);
    if (!inFlight.isEmpty()) {
      scheduleTimeoutCheck();
    }
  }

  /// The outcome statistics of all requests sent through this client.
  public EditCounts counts() {
    return counts;
  }

  /// Records this node as the receiver of the request, unless the request was forwarded and already
  /// names a receiver. Also records the settings that this node has seen.
  private SubmitRequest withReceiver(SubmitRequest request) {
    var taken = request.toBuilder().setNode(request.getNode().isEmpty() ? self : request.getNode());
    return localLeader.map(local -> local.uploader().barrier().stamp(taken)).orElse(taken).build();
  }

  /// Sends an edit of zones to the leader.
  public CompletableFuture<EditOutcome> submit(SubmitRequest request) {
    var taken = withReceiver(request);
    return new Attempt(
            EDIT_TIMEOUT,
            request.getBulk() ? BULK_TRY_TIMEOUT : TRY_TIMEOUT,
            () -> localLeader(now -> now.service().submit(taken)),
            (leader, stub, _) -> stream(leader, stub).submit(taken))
        .beginUnless(FloorGate.rejection(featureLevel.getAsInt()));
  }

  /// Sends a settings change to the leader.
  public CompletableFuture<EditOutcome> change(SettingsChange change) {
    return placementBatcher.submit(change);
  }

  private CompletableFuture<EditOutcome> send(SettingsChange change) {
    var taken = change.toBuilder().setNode(self).build();
    return new Attempt(
            EDIT_TIMEOUT,
            TRY_TIMEOUT,
            () -> localLeader(now -> now.service().change(taken)),
            (_, stub, millis) ->
                callUnary(
                    millis, stub, (timed, observer) -> timed.changeSettings(change, observer)))
        .beginUnless(FloorGate.rejection(featureLevel.getAsInt(), change));
  }

  /// Requests the leader's commit index (Raft's read index). Every acknowledged edit is at or below
  /// that index.
  public CompletableFuture<EditOutcome> readIndex() {
    var attempt =
        new Attempt(
            NO_LEADER_TIMEOUT,
            TRY_TIMEOUT,
            () -> localLeader(now -> now.service().newest()),
            (_, stub, millis) ->
                callUnary(
                    millis,
                    stub,
                    (timed, observer) ->
                        timed.newest(NewestRequest.getDefaultInstance(), observer)));
    attempt.send(); // bypasses beginUnless(), so it is not counted as an edit
    return attempt.outcome;
  }

  /// Uploads a whole zone to the leader; see [Uploader].
  ///
  /// @param stream the zone's canonical stream, which must stay open until the outcome is known
  /// @param zone the same zone, if already built, for use if this node is the leader; must stay
  ///   retained until the outcome is known
  public CompletableFuture<EditOutcome> upload(
      SubmitRequest header, SpoolFile stream, Optional<ZoneVersion> zone) {
    var taken = withReceiver(header);
    return new Attempt(
            UPLOAD_TIMEOUT,
            UPLOAD_TRY_TIMEOUT,
            () -> localLeader(now -> now.uploader().upload(taken, stream, zone)),
            (_, stub, millis) ->
                UploadStream.send(
                    stub.withDeadlineAfter(millis, TimeUnit.MILLISECONDS), taken, stream))
        .beginUnless(FloorGate.rejection(featureLevel.getAsInt()));
  }

  private CompletableFuture<EditOutcome> localLeader(
      Function<LocalLeader, CompletableFuture<EditOutcome>> call) {
    return localLeader
        .map(call)
        .orElseGet(
            () -> CompletableFuture.completedFuture(new EditOutcome.NotLeader(Optional.empty())));
  }

  /// Returns the open stream of changesets to the given leader, and opens a new stream if
  /// necessary.
  private SubmitStream stream(String leader, PeerGrpc.PeerStub stub) {
    synchronized (streamLock) {
      var open = stream;
      if (open != null && streamTo.equals(leader) && open.isOpen()) {
        return open;
      }
      var opened = new SubmitStream(leader, stub, sender);
      stream = opened;
      streamTo = leader;
      if (open != null) {
        open.end("the leader has changed");
      }
      return opened;
    }
  }

  /// A gRPC call with a single reply.
  @FunctionalInterface
  private interface UnaryCall {
    void call(PeerGrpc.PeerStub stub, StreamObserver<SubmitReply> observer);
  }

  private static CompletableFuture<EditOutcome> callUnary(
      long millis, PeerGrpc.PeerStub stub, UnaryCall call) {
    var outcome = new CompletableFuture<EditOutcome>();
    call.call(
        stub.withDeadlineAfter(millis, TimeUnit.MILLISECONDS),
        new StreamObserver<>() {
          @Override
          public void onNext(SubmitReply reply) {
            outcome.complete(SubmitReplies.of(reply));
          }

          @Override
          public void onError(Throwable failure) {
            outcome.complete(new EditOutcome.Unknown(ExceptionText.of(failure)));
          }

          @Override
          public void onCompleted() {
            outcome.complete(new EditOutcome.Unknown("the leader ended the call without a reply"));
          }
        });
    return outcome;
  }

  /// Sends the request to a leader on another node.
  @FunctionalInterface
  private interface Remote {
    CompletableFuture<EditOutcome> call(String leader, PeerGrpc.PeerStub stub, long millis);
  }

  /// Submits the request locally, when this node is the leader.
  @FunctionalInterface
  private interface Local {
    CompletableFuture<EditOutcome> call();
  }

  /// A request that was sent to another node.
  ///
  /// @param knownLeader the leader according to this node's log at that time; differs from
  ///   `receiver` after a redirect
  private record Try(String receiver, String knownLeader, CompletableFuture<EditOutcome> answer) {}

  /// The state of one request, across all retries, until its outcome is known.
  private final class Attempt {
    private final CompletableFuture<EditOutcome> outcome = new CompletableFuture<>();
    private final long startNanos = nanos.getAsLong();

    /// The time from which the overall timeout is measured. This is the start of the request, or
    /// the end of an upload attempt that lasted longer than the overall timeout.
    private long searchStartNanos = startNanos;

    private final Duration timeout;
    private final Duration tryTimeout;
    private final Local local;
    private final Remote remote;
    private String leaderHint = "";

    /// Whether it is possible that a leader has started to process the request.
    private boolean maybeStarted;

    private volatile @Nullable Try currentTry;
    private volatile long tryStartNanos;

    Attempt(Duration timeout, Duration tryTimeout, Local local, Remote remote) {
      this.timeout = timeout;
      this.tryTimeout = tryTimeout;
      this.local = local;
      this.remote = remote;
    }

    CompletableFuture<EditOutcome> beginUnless(Optional<EditOutcome> rejection) {
      var _ =
          outcome.whenComplete((result, _) -> counts.count(result, nanos.getAsLong() - startNanos));
      rejection.ifPresentOrElse(outcome::complete, this::send);
      return outcome.thenCompose(LeaderClient.this::whenServed);
    }

    private void send() {
      String known = leaderHint.isEmpty() || isMember() ? currentLeader.get().orElse("") : "";
      String leader = leaderHint.isEmpty() ? known : leaderHint;
      leaderHint = "";
      if (leader.isEmpty()) {
        retry("there is currently no leader");
        return;
      }
      tryStartNanos = nanos.getAsLong();
      if (leader.equals(self)) {
        var _ = local.call().whenComplete(this::onResult);
        return;
      }
      var stub = peers.apply(leader);
      if (stub.isEmpty()) {
        retry("the address of the leader, " + leader + ", is not known from gossip");
        return;
      }
      long left = Math.max(tryTimeout.toMillis(), timeout.toMillis() - searchMillis());
      CompletableFuture<EditOutcome> answer;
      try {
        answer = remote.call(leader, stub.get(), left);
      } catch (RejectedExecutionException _) {
        var reason = "this node has closed its copy of the placement group";
        outcome.complete(maybeStarted ? new EditOutcome.Unknown(reason) : noLeader(reason));
        return;
      }
      currentTry = new Try(leader, known, answer);
      inFlight.add(this);
      scheduleTimeoutCheck();
      var _ = answer.whenComplete(this::onResult);
    }

    /// Abandons the current attempt if it has timed out, or if another leader has been elected. The
    /// leader might be hung or suspended, or cut off by a network partition that it has not
    /// detected yet.
    void checkTimeout() {
      var sent = currentTry;
      if (sent == null) {
        return;
      }
      if (nanos.getAsLong() - tryStartNanos > tryTimeout.toNanos()) {
        sent.answer().complete(new EditOutcome.Unknown("the leader did not reply in time"));
      } else if (hasNewLeader(sent)) {
        sent.answer().complete(new EditOutcome.Unknown("the leader has changed"));
      }
    }

    /// A member's log names another leader only in a higher term.
    private boolean hasNewLeader(Try sent) {
      return isMember()
          && currentLeader
              .get()
              .filter(now -> !now.equals(sent.receiver()) && !now.equals(sent.knownLeader()))
              .isPresent();
    }

    private void onResult(@Nullable EditOutcome result, @Nullable Throwable failure) {
      inFlight.remove(this);
      if (tryTimeout.compareTo(timeout) > 0
          && nanos.getAsLong() - tryStartNanos > timeout.toNanos()) {
        searchStartNanos = nanos.getAsLong();
      }
      switch (result) {
        case null -> {
          maybeStarted = true;
          retry(failure == null ? "the leader returned no outcome" : ExceptionText.of(failure));
        }
        case EditOutcome.NotLeader(Optional<String> leader) -> {
          leaderHint = leader.map(PeerIds::node).filter(name -> !name.equals(self)).orElse("");
          retry("there is currently no leader");
        }
        case EditOutcome.Unknown(String reason) -> {
          maybeStarted = true;
          retry(reason);
        }
        case EditOutcome.Rejected(var refused)
            when maybeStarted && refused.getKind() == Refused.Kind.OVERLOADED ->
            // An earlier attempt might have been committed, and the leader can report overload
            // without checking for that. This rejection is therefore not final.
            retry("the leader is overloaded");
        case EditOutcome.Committed _, EditOutcome.Rejected _ -> outcome.complete(result);
      }
    }

    private long searchMillis() {
      return Duration.ofNanos(nanos.getAsLong() - searchStartNanos).toMillis();
    }

    private void retry(String reason) {
      long limit =
          maybeStarted
              ? timeout.toMillis()
              : Math.min(timeout.toMillis(), NO_LEADER_TIMEOUT.toMillis());
      if (searchMillis() + RETRY_MILLIS > limit) {
        outcome.complete(maybeStarted ? new EditOutcome.Unknown(reason) : noLeader(reason));
        return;
      }
      var _ = timer.schedule(this::send, RETRY_MILLIS, TimeUnit.MILLISECONDS);
    }

    /// Creates the rejection for a missing leader. swarmctl recognizes the first words of the
    /// message and retries, so these words must not change.
    private static EditOutcome noLeader(String reason) {
      return new EditOutcome.Rejected(
          ZoneMessages.refused(
              Refused.Kind.NO_LEADER,
              Optional.empty(),
              "no edits can be made now: "
                  + reason
                  + ". This node still answers queries, but changes"
                  + " require a reachable majority of the voters"));
    }
  }
}
