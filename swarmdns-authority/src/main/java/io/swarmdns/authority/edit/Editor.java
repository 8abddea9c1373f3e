package io.swarmdns.authority.edit;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.swarmdns.authority.state.ApplyResult;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ProposedVersions;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.gossip.log.LogException;
import io.swarmdns.gossip.log.LogListener;
import io.swarmdns.gossip.log.LogOverloadedException;
import io.swarmdns.gossip.log.LogUnavailableException;
import io.swarmdns.gossip.log.NotLeaderException;
import io.swarmdns.gossip.log.ReplicatedLog;
import io.swarmdns.proto.ChangesetBatch;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.UploadPart;
import io.swarmdns.zone.store.Proposal;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The group's one editor, of use on the leader: checks requests against the newest proposed
/// versions, one after the other, and puts the finished results of many into one entry of the log
/// while the entries before are under way (group commit).
///
/// Thread-safe. All decisions are made in tasks of one serial executor, so that a simulation
/// decides when they run.
///
/// A failure while one request is prepared rejects only that request. After any other failure the
/// editor discards its proposals and reports an unknown outcome, so that clients retry.
public final class Editor {
  private static final Logger LOG = LoggerFactory.getLogger(Editor.class);

  /// Entries under way at most: while one is made durable, the next is on its way to the others.
  private static final int IN_FLIGHT_MAX = 2;

  /// Requests in an entry at most.
  private static final int BATCH_MAX = 4_096;

  /// Bytes of an entry beside its body, and of the lengths in front of messages in it, at most.
  private static final int ENTRY_OVERHEAD = 128;

  /// Requests that wait for their turn at most; more are refused.
  public static final int QUEUE_MAX = 50_000;

  /// How far the clock may be put back without the log's time going back, too.
  private static final long CLOCK_STEP_MAX_MILLIS = 60_000;

  /// After this many failures without a commit, only a commit counts as progress.
  private static final int PERSISTENT_FAILURES = 3;

  private final GroupState state;
  private final ProposedVersions proposedVersions;
  private final ReplicatedLog log;
  private final Executor serial;
  private final InstantSource clock;
  private final LongSupplier leadershipIds;
  private final IntSupplier level;
  private final RequestTranslator translator;
  private final int batchBytesMax;

  /// Guards the queue and the futures.
  private final Object lock = new Object();

  private final Deque<Task> queue = new ArrayDeque<>();
  private final Map<ByteString, CompletableFuture<EditOutcome>> waiting = new HashMap<>();
  private volatile boolean isLeader;

  /// Tasks that were passed to the serial executor and have not finished.
  private final AtomicInteger scheduledTasks = new AtomicInteger();

  /// See [#progress].
  private final AtomicLong progressCount = new AtomicLong();

  /// Failures since the last commit that no single request caused.
  private final AtomicInteger failures = new AtomicInteger();

  // Of the serial executor's tasks alone.
  private long leadership;
  private long sequence;
  private int entriesInFlight;

  /// Settings decide about edits: none is looked at before they are what they will be.
  private boolean settingsInFlight;

  private boolean stalled;
  private final List<Refusal> refusals = new ArrayList<>();
  private long lastTimeMillis;

  /// What waits for its turn.
  private sealed interface Task {
    CompletableFuture<EditOutcome> outcome();

    /// An edit of zones.
    record Edit(EditRequest request, CompletableFuture<EditOutcome> outcome) implements Task {}

    /// A change of settings.
    record Setting(SettingsChange change, CompletableFuture<EditOutcome> outcome) implements Task {}

    /// A part of a large zone; its outcome has no zones.
    record Part(UploadPart part, CompletableFuture<EditOutcome> outcome) implements Task {}

    /// A request that failed before it reached the editor.
    record Failed(ByteString request, EditOutcome refusal, CompletableFuture<EditOutcome> outcome)
        implements Task {}
  }

  /// A task that was decided against.
  private record Refusal(Task task, EditOutcome outcome) {}

  /// @param serial runs one task at a time, in order
  /// @param leadershipIds random ones, for each leadership another
  /// @param level the swarm's [FeatureLevel]
  public Editor(
      GroupState state,
      ProposedVersions proposedVersions,
      ReplicatedLog log,
      Executor serial,
      InstantSource clock,
      LongSupplier leadershipIds,
      IntSupplier level) {
    this.state = state;
    this.proposedVersions = proposedVersions;
    this.log = log;
    this.serial = serial;
    this.clock = clock;
    this.leadershipIds = leadershipIds;
    this.level = level;
    translator = new RequestTranslator(state);
    batchBytesMax = log.entryBytesMax() / 2;
    state.subscribe((position, results) -> onApplied(results));
    log.subscribe(
        new LogListener() {
          @Override
          public void leadershipGained(long term) {
            runSerially(Editor.this::begin);
          }

          @Override
          public void leadershipLost(long term) {
            runSerially(Editor.this::end);
          }
        });
  }

  /// Bytes of an upload's part at most: what fills an entry beside the fields around it.
  public int partBytesMax() {
    return batchBytesMax - 2 * ENTRY_OVERHEAD;
  }

  /// Whether it does not fit into an entry beside what may be in there already.
  private boolean isTooLarge(MessageLite body) {
    return body.getSerializedSize() > batchBytesMax - ENTRY_OVERHEAD;
  }

  private EditOutcome tooLarge(MessageLite body) {
    return refused(
        Refused.Kind.TOO_LARGE,
        "a change of "
            + body.getSerializedSize()
            + " bytes, what it replaces included; at most "
            + (batchBytesMax - ENTRY_OVERHEAD)
            + " are made at once: split it, or import the zone");
  }

  /// Edits zones. The versions in the request pass to the editor.
  public CompletableFuture<EditOutcome> submit(EditRequest request) {
    var outcome = new CompletableFuture<EditOutcome>();
    var known = enqueue(request.requestId(), new Task.Edit(request, outcome));
    if (known.isPresent()) {
      request.release();
      return known.get();
    }
    return outcome;
  }

  /// Why a request, if it is not known, is refused for its age; empty: it is not. What takes long
  /// to be prepared asks before, and submits the request without its time.
  public Optional<EditOutcome> tooOld(EditRequest request) {
    return state.outcome(request.requestId()).isPresent() ? Optional.empty() : checkAge(request);
  }

  private Optional<EditOutcome> checkAge(EditRequest request) {
    return RequestAge.rejection(
            request.createdMillis(), state.forgottenUntilMillis(), clock.millis())
        .map(EditOutcome.Rejected::new);
  }

  /// Changes settings.
  public CompletableFuture<EditOutcome> submit(SettingsChange change) {
    if (isTooLarge(change)) {
      return CompletableFuture.completedFuture(tooLarge(change));
    }
    var outcome = new CompletableFuture<EditOutcome>();
    return enqueue(change.getRequestId(), new Task.Setting(change, outcome)).orElse(outcome);
  }

  /// Puts a part of a large zone into the log. Parts of one upload come in order.
  public CompletableFuture<EditOutcome> submit(UploadPart part) {
    if (isTooLarge(part)) {
      return CompletableFuture.completedFuture(tooLarge(part));
    }
    var outcome = new CompletableFuture<EditOutcome>();
    return enqueue(ByteString.EMPTY, new Task.Part(part, outcome)).orElse(outcome);
  }

  /// Runs a task between two entries: all that it submits can go into one.
  public void runSerially(Runnable task) {
    scheduledTasks.incrementAndGet();
    serial.execute(() -> {
      try {
        task.run();
      } catch (RuntimeException | Error e) {
        recover(e);
      } finally {
        scheduledTasks.decrementAndGet();
      }
    });
  }

  /// Empties the queue as well: a request schedules a turn only if it finds the queue empty.
  private void recover(Throwable failure) {
    LOG.error("the editor failed; pending changes are retried", failure);
    failures.incrementAndGet();
    stalled = true;
    var outcome = editorFailed(failure);
    var unconfirmed = List.copyOf(refusals);
    refusals.clear();
    unconfirmed.forEach(refusal -> finish(refusal.task(), outcome));
    drain(outcome);
    proposedVersions.discard();
  }

  private static EditOutcome editorFailed(Throwable failure) {
    return new EditOutcome.Unknown("the leader's editor failed: " + failure);
  }

  /// Rejects a request whose preparation failed outside the editor, unless another attempt of the
  /// same request is pending or committed.
  public CompletableFuture<EditOutcome> reject(ByteString request, Throwable failure) {
    var outcome = new CompletableFuture<EditOutcome>();
    return enqueue(request, new Task.Failed(request, internalError(failure), outcome))
        .orElse(outcome);
  }

  private static EditOutcome internalError(Throwable failure) {
    LOG.error("preparing a change failed; the change is rejected", failure);
    return refused(
        Refused.Kind.INTERNAL,
        "the leader failed to prepare this change: "
            + cause(failure)
            + "; see the leader's log for details");
  }

  /// A number that changes whenever the editor makes progress; empty while it has no work. Does not
  /// wait for the editor's thread.
  public OptionalLong progress() {
    synchronized (lock) {
      boolean idle =
          scheduledTasks.get() == 0 && queue.isEmpty() && waiting.isEmpty() && !isFailing();
      return idle ? OptionalLong.empty() : OptionalLong.of(progressCount.get());
    }
  }

  private void advance() {
    if (!isFailing()) {
      progressCount.incrementAndGet();
    }
  }

  private boolean isFailing() {
    return failures.get() >= PERSISTENT_FAILURES;
  }

  /// Reports an unknown outcome to all waiting clients, without waiting for the editor's thread.
  /// Queued requests are dropped. The others stay registered, so that a retry is not applied twice.
  public void releaseClients(String reason) {
    var outcome = new EditOutcome.Unknown(reason);
    drain(outcome);
    List<CompletableFuture<EditOutcome>> started;
    synchronized (lock) {
      started = List.copyOf(waiting.values());
    }
    started.forEach(future -> future.complete(outcome));
  }

  /// Whether a request is done or under way: it must not be refused when it comes again.
  public boolean isKnown(ByteString request) {
    synchronized (lock) {
      return waiting.containsKey(request) || state.outcome(request).isPresent();
    }
  }

  /// Whether this node is the one that takes edits.
  public boolean isLeader() {
    return isLeader;
  }

  /// Lets the task wait for its turn, or tells what came of it without.
  private Optional<CompletableFuture<EditOutcome>> enqueue(ByteString request, Task task) {
    synchronized (lock) {
      if (!request.isEmpty()) {
        var done = state.outcome(request);
        if (done.isPresent()) {
          return Optional.of(CompletableFuture.completedFuture(outcome(done.get(), true)));
        }
        var inFlight = waiting.get(request);
        if (inFlight != null) {
          return Optional.of(inFlight);
        }
      }
      if (!isLeader) {
        return Optional.of(CompletableFuture.completedFuture(notLeader()));
      }
      if (!(task instanceof Task.Setting setting && FoundingGate.isEnrolment(setting.change()))) {
        var rejection = FoundingGate.rejection(state.settings(), () -> log.status().members());
        if (rejection.isPresent()) {
          return rejection.map(CompletableFuture::completedFuture);
        }
      }
      if (queue.size() >= QUEUE_MAX) {
        return Optional.of(
            CompletableFuture.completedFuture(
                refused(Refused.Kind.OVERLOADED, queue.size() + " edits wait already")));
      }
      queue.addLast(task);
      if (!request.isEmpty()) {
        waiting.put(request, task.outcome());
      }
      if (queue.size() > 1) {
        return Optional.empty(); // a task of the executor is on its way already
      }
    }
    runSerially(this::work);
    return Optional.empty();
  }

  private EditOutcome notLeader() {
    return new EditOutcome.NotLeader(log.leader());
  }

  private static EditOutcome refused(Refused.Kind kind, String problem) {
    return new EditOutcome.Rejected(ZoneMessages.refused(kind, Optional.empty(), problem));
  }

  private static EditOutcome outcome(ApplyResult applied, boolean repeated) {
    return switch (applied) {
      case ApplyResult.Done(long index, var zones) ->
          new EditOutcome.Committed(index, zones, repeated);
      case ApplyResult.Denied(long _, var refused) ->
          refused.getKind() == Refused.Kind.STALE
              ? new EditOutcome.Unknown("the leader changed meanwhile")
              : new EditOutcome.Rejected(refused);
    };
  }

  private void begin() {
    isLeader = true; // first, so that the next request retries whatever fails below
    leadership = leadershipIds.getAsLong();
    sequence = 0;
    stalled = false;
    proposedVersions.begin(leadership);
    work();
  }

  private void end() {
    isLeader = false;
    failures.set(0);
    proposedVersions.discard();
    drain(notLeader());
  }

  private void drain(EditOutcome outcome) {
    List<Task> left;
    synchronized (lock) {
      left = List.copyOf(queue);
      queue.clear();
    }
    for (var task : left) {
      if (task instanceof Task.Edit(var request, var _)) {
        request.release();
      }
      finish(task, outcome);
    }
  }

  /// Proposes what waits, as long as not too much is under way.
  private void work() {
    proposeAll();
    confirmRefusals();
  }

  private void proposeAll() {
    while (isLeader && entriesInFlight < IN_FLIGHT_MAX && !settingsInFlight) {
      if (stalled) {
        if (entriesInFlight > 0) {
          return;
        }
        begin();
        return;
      }
      var batch = new Batch();
      try {
        fill(batch);
        if (batch.tasks.isEmpty()) {
          return;
        }
        propose(batch);
      } catch (RuntimeException | Error e) {
        batch.tasks.forEach(task -> finish(task, editorFailed(e)));
        throw e;
      }
    }
  }

  /// An entry in the making.
  private static final class Batch {
    final LogEntry.Builder entry = LogEntry.newBuilder();
    final List<Task> tasks = new ArrayList<>();
    final List<Proposal> proposals = new ArrayList<>();
    int bytes;
  }

  private void fill(Batch batch) {
    var changesets = ChangesetBatch.newBuilder();
    while (batch.tasks.size() < BATCH_MAX && batch.bytes < batchBytesMax) {
      Task task;
      synchronized (lock) {
        task = queue.peekFirst();
        if (task == null || (!(task instanceof Task.Edit) && !batch.tasks.isEmpty())) {
          break;
        }
        if ((entriesInFlight > 0 || !batch.tasks.isEmpty()) && needsEmptyPipeline(task)) {
          break;
        }
        queue.removeFirst();
      }
      switch (task) {
        case Task.Edit edit -> {
          try {
            add(edit, batch, changesets);
          } catch (RuntimeException | Error e) {
            refuse(edit, internalError(e));
          }
          advance();
        }
        case Task.Failed failed -> refuse(task, failed.refusal());
        case Task.Setting(var change, var _) -> {
          batch.tasks.add(task);
          batch.entry.setSettings(change);
          return;
        }
        case Task.Part(var part, var _) -> {
          batch.tasks.add(task);
          batch.entry.setUpload(part);
          return;
        }
      }
    }
    batch.entry.setChangesets(changesets);
  }

  /// Whether the task is decided by what is committed: history knows nothing of what is proposed.
  private boolean needsEmptyPipeline(Task task) {
    try {
      return task instanceof Task.Edit(var request, var _) && translator.readsHistory(request);
    } catch (RuntimeException | Error e) {
      // Waiting is always safe. If the failure persists, preparing the edit rejects it.
      LOG.warn("cannot determine whether a change depends on history: {}", e.toString());
      return true;
    }
  }

  /// Adds an edit to the batch or refuses it. Leaves nothing of the edit behind when it throws.
  private void add(Task.Edit edit, Batch batch, ChangesetBatch.Builder changesets) {
    var prepared = prepare(edit);
    if (prepared.isEmpty()) {
      return;
    }
    var proposal = prepared.get();
    boolean added = false;
    try {
      var finished = translator.toLogMessage(edit.request(), proposal);
      if (isTooLarge(finished)) {
        refuse(edit, tooLarge(finished));
        return;
      }
      changesets.addChangesets(finished);
      batch.tasks.add(edit);
      batch.proposals.add(proposal);
      batch.bytes += finished.getSerializedSize();
      added = true;
    } finally {
      if (!added) {
        proposedVersions.withdraw(proposal);
      }
    }
  }

  /// Validates and signs an edit; empty if that already decides the outcome.
  private Optional<Proposal> prepare(Task.Edit edit) {
    var request = edit.request();
    boolean ownsVersions = true;
    try {
      var done = state.outcome(request.requestId());
      if (done.isPresent()) {
        finish(edit, outcome(done.get(), true));
        return Optional.empty();
      }
      var tooOld = checkAge(request);
      if (tooOld.isPresent()) {
        refuse(edit, tooOld.get());
        return Optional.empty();
      }
      switch (translator.translate(request)) {
        case RequestTranslator.Denied(var refused) ->
            refuse(edit, new EditOutcome.Rejected(refused));
        case RequestTranslator.Changes(var changes) -> {
          var preconditions = translator.preconditions(request);
          ownsVersions = false; // the store releases them, even if it throws
          switch (proposedVersions.propose(changes, preconditions)) {
            case null -> {
              stalled = true;
              finish(edit, notLeader());
            }
            case io.swarmdns.zone.store.Refusal refusal ->
                refuse(edit, new EditOutcome.Rejected(ZoneMessages.refused(refusal)));
            case Proposal proposal -> {
              return Optional.of(proposal);
            }
          }
        }
      }
      return Optional.empty();
    } finally {
      if (ownsVersions) {
        request.release();
      }
    }
  }

  /// Tells of a refusal once it is sure that this node led when it decided. A leader that was
  /// deposed and does not know it yet would else refuse, by what it still has, a request that its
  /// successor has made.
  private void refuse(Task task, EditOutcome outcome) {
    refusals.add(new Refusal(task, outcome));
  }

  /// One question to the others for all refusals of a turn.
  private void confirmRefusals() {
    if (refusals.isEmpty()) {
      return;
    }
    var confirmed = log.broadcastCommit();
    var decided = List.copyOf(refusals);
    refusals.clear();
    var _ =
        confirmed.whenComplete((_, failure) ->
            decided.forEach(refusal ->
                finish(
                    refusal.task(),
                    failure == null ? refusal.outcome() : unconfirmedOutcome(failure))));
  }

  /// What became of an attempt of which nothing was proposed.
  private EditOutcome unconfirmedOutcome(Throwable failure) {
    return outcome(failure) instanceof EditOutcome.NotLeader notLeader
        ? notLeader
        : new EditOutcome.Unknown("nobody confirms that this node leads: " + failure.getMessage());
  }

  /// The entry that raises the level is of that level already: who does not know it stops there.
  private int format(SettingsChange settings) {
    return settings.getSetList().stream()
        .mapToInt(Setting::getFeatureLevel)
        .reduce(level.getAsInt(), Math::max);
  }

  /// The log's time does not run backwards for small steps of the clock. A clock that was far ahead
  /// and is put right is followed: else all that expires by this time would do so at a wrong one.
  private long nextTimeMillis() {
    long now = clock.millis();
    return lastTimeMillis - now > CLOCK_STEP_MAX_MILLIS ? now : Math.max(lastTimeMillis, now);
  }

  private void propose(Batch batch) {
    lastTimeMillis = nextTimeMillis();
    byte[] bytes =
        batch
            .entry
            .setFormat(format(batch.entry.getSettings()))
            .setTimeMillis(lastTimeMillis)
            .setLeadership(leadership)
            .setSequence(sequence)
            .build()
            .toByteArray();
    if (!proposedVersions.add(sequence, batch.proposals)) {
      batch.tasks.forEach(task -> finish(task, notLeader()));
      stalled = true;
      return;
    }
    sequence++;
    entriesInFlight++;
    settingsInFlight = batch.entry.hasSettings();
    CompletableFuture<Long> committed;
    try {
      committed = log.propose(bytes);
    } catch (RuntimeException | Error e) {
      LOG.error("appending to the log failed; pending changes are retried", e);
      failures.incrementAndGet();
      committed = CompletableFuture.failedFuture(e);
    }
    var _ =
        committed.whenComplete(
            (index, failure) -> runSerially(() -> onProposalDone(batch, index, failure)));
  }

  private void onProposalDone(Batch batch, @Nullable Long index, @Nullable Throwable failure) {
    entriesInFlight--;
    settingsInFlight &= !batch.entry.hasSettings();
    if (failure != null) {
      // What was proposed after it is built upon it, so that nothing of ours is of use any more.
      stalled = true;
      proposedVersions.discard();
      var outcome = outcome(failure);
      for (var task : batch.tasks) {
        if (outcome instanceof EditOutcome.Rejected) {
          refuse(task, outcome);
        } else {
          finish(task, outcome);
        }
      }
    } else {
      failures.set(0);
      long at = index == null ? -1 : index;
      for (var task : batch.tasks) {
        if (task instanceof Task.Part) {
          finish(task, new EditOutcome.Committed(at, List.of(), false));
        } // the others were told when it was applied
      }
    }
    advance();
    work();
  }

  private static Throwable cause(Throwable failure) {
    var cause = failure.getCause();
    return failure instanceof CompletionException && cause != null ? cause : failure;
  }

  private EditOutcome outcome(Throwable failure) {
    var cause = cause(failure);
    return switch (cause) {
      case NotLeaderException notLeader -> new EditOutcome.NotLeader(notLeader.leader());
      case LogOverloadedException overloaded ->
          refused(Refused.Kind.OVERLOADED, String.valueOf(overloaded.getMessage()));
      case LogUnavailableException unavailable ->
          unavailable.reason() == LogUnavailableException.Reason.DISK_FULL
              ? refused(Refused.Kind.DISK_FULL, String.valueOf(unavailable.getMessage()))
              : new EditOutcome.Unknown(String.valueOf(unavailable.getMessage()));
      case LogException other -> new EditOutcome.Unknown(String.valueOf(other.getMessage()));
      default -> new EditOutcome.Unknown(cause.toString());
    };
  }

  private void onApplied(Map<ByteString, ApplyResult> results) {
    results.forEach((request, result) -> {
      CompletableFuture<EditOutcome> outcome;
      synchronized (lock) {
        outcome = waiting.remove(request);
      }
      if (outcome != null) {
        outcome.complete(outcome(result, false));
      }
    });
  }

  private void finish(Task task, EditOutcome outcome) {
    ByteString request =
        switch (task) {
          case Task.Edit edit -> edit.request().requestId();
          case Task.Setting setting -> setting.change().getRequestId();
          case Task.Failed failed -> failed.request();
          case Task.Part _ -> ByteString.EMPTY;
        };
    synchronized (lock) {
      waiting.remove(request, task.outcome());
    }
    task.outcome().complete(outcome);
  }
}
