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
  static final Duration NO_LEADER_MAX = Duration.ofMillis(1_900);

  /// How long an edit may take in all before its outcome is called unknown.
  private static final Duration EDIT_MAX = Duration.ofSeconds(10);

  /// How long one leader is waited for before it is asked again, or another one is.
  private static final Duration TRY_MAX = Duration.ofMillis(2_500);

  /// The same for one edit of many, which waits in the [BulkLane]: asked for again, it would wait
  /// there twice.
  private static final Duration BULK_TRY_MAX = Duration.ofSeconds(8);

  /// How long somebody is looked for who takes an upload.
  private static final Duration UPLOAD_MAX = Duration.ofMinutes(5);

  /// How long one leader may take for an upload. A leader that is dead or cut off is noticed by its
  /// connection, long before.
  static final Duration UPLOAD_TRY_MAX = Duration.ofHours(2);

  private static final long RETRY_MILLIS = 50;
  private static final long LOOK_MILLIS = 250;

  private final String self;
  private final Supplier<Optional<String>> leading;
  private final Optional<Here> here;
  private final Function<String, Optional<PeerGrpc.PeerStub>> peers;
  private final ScheduledExecutorService timer;
  private final Executor sender;
  private final LongSupplier nanos;
  private final Set<Attempt> onTheirWay = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean looking = new AtomicBoolean();
  private final EditCounts counts = new EditCounts();
  private final PlaceChanges places = new PlaceChanges(this::send);
  private final Object streamLock = new Object();
  private @Nullable SubmitStream stream;
  private String streamTo = "";

  /// What takes the edits when this node leads.
  private record Here(PeerService service, Uploader uploader) {}

  /// @param self this node's name
  /// @param here takes the edits when this node leads
  /// @param peers how to reach a node, by name
  /// @param sender runs the sending, which does not block
  public LeaderClient(
      String self,
      ReplicatedLog log,
      PeerService here,
      Uploader uploader,
      Function<String, Optional<PeerGrpc.PeerStub>> peers,
      ScheduledExecutorService timer,
      Executor sender) {
    this(self, log, here, uploader, peers, timer, sender, System::nanoTime);
  }

  /// @param nanos a clock that only goes forward, as the timer's does
  public LeaderClient(
      String self,
      ReplicatedLog log,
      PeerService here,
      Uploader uploader,
      Function<String, Optional<PeerGrpc.PeerStub>> peers,
      ScheduledExecutorService timer,
      Executor sender,
      LongSupplier nanos) {
    this(
        self,
        () -> log.leader().map(PeerIds::node),
        Optional.of(new Here(here, uploader)),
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
  public static LeaderClient toOthers(
      Supplier<Optional<String>> members,
      Function<String, Optional<PeerGrpc.PeerStub>> peers,
      ScheduledExecutorService timer,
      Executor sender) {
    return new LeaderClient("", members, Optional.empty(), peers, timer, sender, System::nanoTime);
  }

  private LeaderClient(
      String self,
      Supplier<Optional<String>> leading,
      Optional<Here> here,
      Function<String, Optional<PeerGrpc.PeerStub>> peers,
      ScheduledExecutorService timer,
      Executor sender,
      LongSupplier nanos) {
    this.self = self;
    this.leading = leading;
    this.here = here;
    this.peers = peers;
    this.timer = timer;
    this.sender = sender;
    this.nanos = nanos;
  }

  private void lookLater() {
    if (!looking.get() && looking.compareAndSet(false, true)) {
      var _ = timer.schedule(this::look, LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void look() {
    looking.set(false);
    onTheirWay.forEach(Attempt::look);
    if (!onTheirWay.isEmpty()) {
      lookLater();
    }
  }

  /// What became of all that was brought.
  public EditCounts counts() {
    return counts;
  }

  /// This node has taken the request, unless another one has handed it on to it.
  private SubmitRequest taken(SubmitRequest request) {
    return request.getNode().isEmpty() ? request.toBuilder().setNode(self).build() : request;
  }

  /// Edits zones.
  public CompletableFuture<EditOutcome> submit(SubmitRequest request) {
    var taken = taken(request);
    return new Attempt(
            EDIT_MAX,
            request.getBulk() ? BULK_TRY_MAX : TRY_MAX,
            () -> here(now -> now.service().submit(taken)),
            (leader, stub, _) -> stream(leader, stub).submit(taken))
        .begin();
  }

  /// Changes settings.
  public CompletableFuture<EditOutcome> change(SettingsChange change) {
    return places.submit(change);
  }

  private CompletableFuture<EditOutcome> send(SettingsChange change) {
    var taken = change.toBuilder().setNode(self).build();
    return new Attempt(
            EDIT_MAX,
            TRY_MAX,
            () -> here(now -> now.service().change(taken)),
            (_, stub, millis) ->
                one(millis, stub, (timed, observer) -> timed.changeSettings(change, observer)))
        .begin();
  }

  /// Asks up to which index edits may have been acknowledged.
  public CompletableFuture<EditOutcome> newest() {
    var attempt =
        new Attempt(
            NO_LEADER_MAX,
            TRY_MAX,
            () -> here(now -> now.service().newest()),
            (_, stub, millis) ->
                one(
                    millis,
                    stub,
                    (timed, observer) ->
                        timed.newest(NewestRequest.getDefaultInstance(), observer)));
    attempt.step(); // it is not counted among the edits
    return attempt.outcome;
  }

  /// Uploads a zone: see [Uploader].
  ///
  /// @param stream the zone's canonical stream, open until the outcome is there
  /// @param zone the same, if it is built already, and held until then: this node may lead
  public CompletableFuture<EditOutcome> upload(
      SubmitRequest header, SpoolFile stream, Optional<ZoneVersion> zone) {
    var taken = taken(header);
    return new Attempt(
            UPLOAD_MAX,
            UPLOAD_TRY_MAX,
            () -> here(now -> now.uploader().upload(taken, stream, zone)),
            (_, stub, millis) ->
                UploadStream.send(
                    stub.withDeadlineAfter(millis, TimeUnit.MILLISECONDS), taken, stream))
        .begin();
  }

  private CompletableFuture<EditOutcome> here(Function<Here, CompletableFuture<EditOutcome>> call) {
    return here.map(call)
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
  private interface OneReply {
    void call(PeerGrpc.PeerStub stub, StreamObserver<SubmitReply> observer);
  }

  private static CompletableFuture<EditOutcome> one(
      long millis, PeerGrpc.PeerStub stub, OneReply call) {
    var outcome = new CompletableFuture<EditOutcome>();
    call.call(
        stub.withDeadlineAfter(millis, TimeUnit.MILLISECONDS),
        new StreamObserver<>() {
          @Override
          public void onNext(SubmitReply reply) {
            outcome.complete(Replies.of(reply));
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
    private long soughtNanos = startNanos;

    private final Duration max;
    private final Duration tryMax;
    private final Local local;
    private final Remote remote;
    private String hint = "";

    /// Whether some leader may have begun to do it.
    private boolean begun;

    private volatile @Nullable CompletableFuture<EditOutcome> tried;
    private volatile long triedNanos;

    Attempt(Duration max, Duration tryMax, Local local, Remote remote) {
      this.max = max;
      this.tryMax = tryMax;
      this.local = local;
      this.remote = remote;
    }

    CompletableFuture<EditOutcome> begin() {
      var _ =
          outcome.whenComplete((result, _) -> counts.count(result, nanos.getAsLong() - startNanos));
      step();
      return outcome;
    }

    private void step() {
      String leader = hint.isEmpty() ? leading.get().orElse("") : hint;
      hint = "";
      if (leader.isEmpty()) {
        again("no node leads now");
        return;
      }
      triedNanos = nanos.getAsLong();
      if (leader.equals(self)) {
        var _ = local.call().whenComplete(this::got);
        return;
      }
      var stub = peers.apply(leader);
      if (stub.isEmpty()) {
        again("the leader, " + leader + ", is not known to gossip");
        return;
      }
      long left = Math.max(tryMax.toMillis(), max.toMillis() - soughtMillis());
      var answer = remote.call(leader, stub.get(), left);
      tried = answer;
      onTheirWay.add(this);
      lookLater();
      var _ = answer.whenComplete(this::got);
    }

    /// Gives a try up that takes too long: its leader hangs, stopped, or cut off without knowing
    /// it.
    void look() {
      var answer = tried;
      if (answer != null && nanos.getAsLong() - triedNanos > tryMax.toNanos()) {
        answer.complete(new EditOutcome.Unknown("the leader has not answered in time"));
      }
    }

    private void got(@Nullable EditOutcome result, @Nullable Throwable failure) {
      onTheirWay.remove(this);
      if (tryMax.compareTo(max) > 0 && nanos.getAsLong() - triedNanos > max.toNanos()) {
        soughtNanos = nanos.getAsLong();
      }
      switch (result) {
        case null -> {
          begun = true;
          again(String.valueOf(failure));
        }
        case EditOutcome.NotLeader(Optional<String> leader) -> {
          hint = leader.map(PeerIds::node).filter(name -> !name.equals(self)).orElse("");
          again("no node leads now");
        }
        case EditOutcome.Unknown(String reason) -> {
          begun = true;
          again(reason);
        }
        case EditOutcome.Rejected(var refused)
            when begun && refused.getKind() == Refused.Kind.OVERLOADED ->
            // Said before the leader looked whether an earlier try had done it.
            again("the leader has too much to do");
        case EditOutcome.Committed _, EditOutcome.Rejected _ -> outcome.complete(result);
      }
    }

    private long soughtMillis() {
      return Duration.ofNanos(nanos.getAsLong() - soughtNanos).toMillis();
    }

    private void again(String reason) {
      long limit = begun ? max.toMillis() : Math.min(max.toMillis(), NO_LEADER_MAX.toMillis());
      if (soughtMillis() + RETRY_MILLIS > limit) {
        outcome.complete(begun ? new EditOutcome.Unknown(reason) : noLeader(reason));
        return;
      }
      var _ = timer.schedule(this::step, RETRY_MILLIS, TimeUnit.MILLISECONDS);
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
