package io.swarmdns.authority.leader;

import io.grpc.stub.StreamObserver;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.authority.state.SpoolFile;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.gossip.log.ReplicatedLog;
import io.swarmdns.proto.NewestRequest;
import io.swarmdns.proto.PeerGrpc;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SubmitReply;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Brings edits to whoever leads, from any node. While nobody does, it looks for a leader for two
/// seconds, then refuses: an election takes less. A request whose outcome a failing leader left
/// open is asked for again, which its id makes safe. Thread-safe.
public final class LeaderClient {
  /// How long a leader is looked for.
  static final Duration NO_LEADER_TIMEOUT = Duration.ofMillis(1_900);

  /// How long an edit may take in all before its outcome is called unknown.
  private static final Duration EDIT_TIMEOUT = Duration.ofSeconds(10);

  /// How long one leader is waited for before it is asked again, or another one is.
  private static final Duration TRY_TIMEOUT = Duration.ofMillis(2_500);

  /// The same for one edit of many, which waits in the [BulkEditQueue]: asked for again, it would
  /// wait there twice.
  private static final Duration BULK_TRY_TIMEOUT = Duration.ofSeconds(8);

  /// How long somebody is looked for who takes an upload.
  private static final Duration UPLOAD_TIMEOUT = Duration.ofMinutes(5);

  /// How long one leader may take for an upload. A leader that is dead or cut off is noticed by its
  /// connection, long before.
  static final Duration UPLOAD_TRY_TIMEOUT = Duration.ofHours(2);

  private static final long RETRY_MILLIS = 50;
  private static final long POLL_MILLIS = 250;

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

  /// What takes the edits when this node leads.
  private record LocalLeader(PeerService service, Uploader uploader) {}

  /// @param self this node's name
  /// @param localLeader takes the edits when this node leads
  /// @param peers how to reach a node, by name
  /// @param sender runs the sending, which does not block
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

  /// @param nanos a clock that only goes forward, as the timer's does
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

  /// Brings edits to the leader of a placement group that this node has no part in.
  ///
  /// @param members somebody of the group, who may know who leads; another one now and then
  /// @param peers how to reach a node, by name
  /// @param sender runs the sending, which does not block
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

  /// What became of all that was brought.
  public EditCounts counts() {
    return counts;
  }

  /// This node has taken the request, unless another one has handed it on to it.
  private SubmitRequest withReceiver(SubmitRequest request) {
    return request.getNode().isEmpty() ? request.toBuilder().setNode(self).build() : request;
  }

  /// Edits zones.
  public CompletableFuture<EditOutcome> submit(SubmitRequest request) {
    var taken = withReceiver(request);
    return new Attempt(
            EDIT_TIMEOUT,
            request.getBulk() ? BULK_TRY_TIMEOUT : TRY_TIMEOUT,
            () -> localLeader(now -> now.service().submit(taken)),
            (leader, stub, _) -> stream(leader, stub).submit(taken))
        .begin();
  }

  /// Changes settings.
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
        .begin();
  }

  /// Asks up to which index edits may have been acknowledged.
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
    attempt.send(); // it is not counted among the edits
    return attempt.outcome;
  }

  /// Uploads a zone: see [Uploader].
  ///
  /// @param stream the zone's canonical stream, open until the outcome is there
  /// @param zone the same, if it is built already, and held until then: this node may lead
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
        .begin();
  }

  private CompletableFuture<EditOutcome> localLeader(
      Function<LocalLeader, CompletableFuture<EditOutcome>> call) {
    return localLeader
        .map(call)
        .orElseGet(
            () -> CompletableFuture.completedFuture(new EditOutcome.NotLeader(Optional.empty())));
  }

  /// The stream of changesets to a leader.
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
        open.end("another node leads");
      }
      return opened;
    }
  }

  /// A call with one reply.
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
            outcome.complete(new EditOutcome.Unknown(String.valueOf(failure.getMessage())));
          }

          @Override
          public void onCompleted() {
            outcome.complete(new EditOutcome.Unknown("the leader gave no answer"));
          }
        });
    return outcome;
  }

  /// A call to another node.
  @FunctionalInterface
  private interface Remote {
    CompletableFuture<EditOutcome> call(String leader, PeerGrpc.PeerStub stub, long millis);
  }

  /// A call to this node.
  @FunctionalInterface
  private interface Local {
    CompletableFuture<EditOutcome> call();
  }

  /// One request on its way to its outcome.
  private final class Attempt {
    private final CompletableFuture<EditOutcome> outcome = new CompletableFuture<>();
    private final long startNanos = nanos.getAsLong();

    /// Since when somebody is looked for who takes it: the start, or the end of an upload that went
    /// on for longer than one may look.
    private long searchStartNanos = startNanos;

    private final Duration timeout;
    private final Duration tryTimeout;
    private final Local local;
    private final Remote remote;
    private String leaderHint = "";

    /// Whether some leader may have begun to do it.
    private boolean maybeStarted;

    private volatile @Nullable CompletableFuture<EditOutcome> currentTry;
    private volatile long tryStartNanos;

    Attempt(Duration timeout, Duration tryTimeout, Local local, Remote remote) {
      this.timeout = timeout;
      this.tryTimeout = tryTimeout;
      this.local = local;
      this.remote = remote;
    }

    CompletableFuture<EditOutcome> begin() {
      var _ =
          outcome.whenComplete((result, _) -> counts.count(result, nanos.getAsLong() - startNanos));
      send();
      return outcome;
    }

    private void send() {
      String leader = leaderHint.isEmpty() ? currentLeader.get().orElse("") : leaderHint;
      leaderHint = "";
      if (leader.isEmpty()) {
        retry("no node leads now");
        return;
      }
      tryStartNanos = nanos.getAsLong();
      if (leader.equals(self)) {
        var _ = local.call().whenComplete(this::onResult);
        return;
      }
      var stub = peers.apply(leader);
      if (stub.isEmpty()) {
        retry("the leader, " + leader + ", is not known to gossip");
        return;
      }
      long left = Math.max(tryTimeout.toMillis(), timeout.toMillis() - searchMillis());
      var answer = remote.call(leader, stub.get(), left);
      currentTry = answer;
      inFlight.add(this);
      scheduleTimeoutCheck();
      var _ = answer.whenComplete(this::onResult);
    }

    /// Gives a try up that takes too long: its leader hangs, stopped, or cut off without knowing
    /// it.
    void checkTimeout() {
      var answer = currentTry;
      if (answer != null && nanos.getAsLong() - tryStartNanos > tryTimeout.toNanos()) {
        answer.complete(new EditOutcome.Unknown("the leader has not answered in time"));
      }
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
          retry(String.valueOf(failure));
        }
        case EditOutcome.NotLeader(Optional<String> leader) -> {
          leaderHint = leader.map(PeerIds::node).filter(name -> !name.equals(self)).orElse("");
          retry("no node leads now");
        }
        case EditOutcome.Unknown(String reason) -> {
          maybeStarted = true;
          retry(reason);
        }
        case EditOutcome.Rejected(var refused)
            when maybeStarted && refused.getKind() == Refused.Kind.OVERLOADED ->
            // Said before the leader looked whether an earlier try had done it.
            retry("the leader has too much to do");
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

    /// swarmctl recognizes this refusal by its first words, and retries.
    private static EditOutcome noLeader(String reason) {
      return new EditOutcome.Rejected(
          ZoneMessages.refused(
              Refused.Kind.NO_LEADER,
              Optional.empty(),
              "no edits can be made now: "
                  + reason
                  + ". This node goes on answering; a majority of the voters must be reachable for"
                  + " edits"));
    }
  }
}
