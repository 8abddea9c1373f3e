package io.swarmdns.authority.edit;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.swarmdns.authority.edit.EditQueue.Task;
import io.swarmdns.authority.settings.RetentionTime;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ProposedVersions;
import io.swarmdns.proto.ChangesetBatch;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.UploadPart;
import io.swarmdns.raft.log.LogListener;
import io.swarmdns.raft.log.LogRole;
import io.swarmdns.raft.log.ReplicatedLog;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.zone.store.Proposal;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The leader's commit pipeline for one placement group. The editor takes requests from the
/// [EditQueue] in order and validates them with the [EditPreparer]. While earlier log entries are
/// being replicated, the editor collects many results into the next entry (group commit).
///
/// Thread-safe. All decisions are made in tasks of one serial executor, so that a simulation can
/// control when the tasks run.
///
/// If preparing a request fails, only that request is rejected. After any other failure, the editor
/// discards all uncommitted zone versions and reports an unknown outcome, so that clients retry.
public final class Editor {
  private static final Logger LOG = LoggerFactory.getLogger(Editor.class);

  /// The maximum number of log entries in flight. While one entry is being written to disk, the
  /// next is being sent to the followers.
  private static final int IN_FLIGHT_MAX = 2;

  /// The maximum number of requests in one log entry.
  private static final int BATCH_MAX = 4_096;

  /// An upper bound, in bytes, for the overhead of a log entry: the fields other than the body, and
  /// the length prefixes of nested messages.
  private static final int ENTRY_OVERHEAD = 128;

  /// If the system clock steps back by at most this amount, new log entries keep the previous
  /// timestamp. After a larger step, they use the new, earlier time.
  private static final long CLOCK_STEP_MAX_MILLIS = 60_000;

  /// After this many failures without a commit, the editor is considered to make no progress. The
  /// next committed entry resets the count.
  private static final int PERSISTENT_FAILURES = 3;

  /// A new leader needs one round trip to commit its first entry.
  private static final long TAKEOVER_MILLIS_MAX = 500;

  private final GroupState state;
  private final ProposedVersions proposedVersions;
  private final ReplicatedLog log;
  private final Executor serial;
  private final InstantSource clock;
  private final LongSupplier leadershipIds;
  private final IntSupplier level;
  private final EditPreparer preparer;
  private final EditQueue queue;
  private final RejectionQueue rejections;
  private final int batchBytesMax;

  private volatile boolean isLeader;

  /// Completes when the next period of leadership begins.
  private volatile CompletableFuture<Void> nextLeadership = new CompletableFuture<>();

  /// The number of tasks that were passed to the serial executor and have not finished.
  private final AtomicInteger scheduledTasks = new AtomicInteger();

  /// The counter that [#progress] returns.
  private final AtomicLong progressCount = new AtomicLong();

  /// The number of failures since the last commit, excluding failures caused by a single request.
  private final AtomicInteger failures = new AtomicInteger();

  // The following fields are accessed only by tasks of the serial executor.
  private long leadership;
  private long sequence;
  private final Map<Batch, CompletableFuture<Long>> entriesInFlight = new LinkedHashMap<>();

  /// Whether a settings change is in flight. Edits are validated against the settings, so no edit
  /// is prepared until that change has completed.
  private boolean settingsInFlight;

  private boolean stalled;

  /// The request ID of the edit that is validated again once no entry is in flight.
  private @Nullable ByteString postponed;

  private long lastTimeMillis;

  /// Creates an editor.
  ///
  /// @param serial runs one task at a time, in order
  /// @param leadershipIds supplies a new random ID for each period of leadership
  /// @param level supplies the cluster's [FeatureLevel]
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
    batchBytesMax = batchBytesMax(log);
    preparer = new EditPreparer(state, proposedVersions, clock, bodyBytesMax(log));
    queue = new EditQueue(state, this::admit, () -> runSerially(this::work));
    rejections = new RejectionQueue(queue, log);
    state.subscribe((_, results) -> queue.finishApplied(results));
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

  private static int batchBytesMax(ReplicatedLog log) {
    return log.entryBytesMax() / 2;
  }

  /// The size limit for one changeset, settings change or upload part.
  static int bodyBytesMax(ReplicatedLog log) {
    return batchBytesMax(log) - ENTRY_OVERHEAD;
  }

  /// The maximum size of an upload part: the size limit of a batch, less the fields that enclose
  /// the part.
  public int partBytesMax() {
    return batchBytesMax - 2 * ENTRY_OVERHEAD;
  }

  /// Submits an edit of zones. The editor takes ownership of the zone versions in the request.
  public CompletableFuture<EditOutcome> submit(EditRequest request) {
    var task = new Task.Edit(request, GuardEvidence.NONE, new CompletableFuture<>());
    var known = queue.offer(task);
    known.ifPresent(_ -> request.release());
    return known.orElse(task.outcome());
  }

  /// Returns a rejection if the request has no recorded outcome and is too old or dated in the
  /// future (see [RequestAge]). A caller that needs a long time to prepare a request calls this
  /// method first. The caller later submits the request without a creation time, so that the age is
  /// not checked again.
  public Optional<EditOutcome> tooOld(EditRequest request) {
    return state.outcome(request.requestId()).isPresent()
        ? Optional.empty()
        : preparer.checkAge(request);
  }

  /// Submits a change of the cluster's settings.
  public CompletableFuture<EditOutcome> submit(SettingsChange change) {
    return enqueue(new Task.Setting(change, new CompletableFuture<>()), change);
  }

  /// Appends one part of a large zone to the replicated log. The parts of an upload must be
  /// submitted in order.
  public CompletableFuture<EditOutcome> submit(UploadPart part) {
    return enqueue(new Task.Part(part, new CompletableFuture<>()), part);
  }

  private CompletableFuture<EditOutcome> enqueue(Task task, MessageLite body) {
    return preparer
        .checkSize(body)
        .map(CompletableFuture::completedFuture)
        .or(() -> queue.offer(task))
        .orElse(task.outcome());
  }

  /// Runs a task on the editor's serial executor, between two log entries. All edits that the task
  /// submits can therefore share one entry.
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

  /// Recovers from an unexpected failure by discarding all uncommitted zone versions. The queue is
  /// emptied too, because a new request wakes the editor only if the queue was empty.
  private void recover(Throwable failure) {
    LOG.error(
        "internal error while processing changes on the"
            + " leader; pending changes will be retried",
        failure);
    failures.incrementAndGet();
    stalled = true;
    var outcome = editorFailed(failure);
    rejections.drain(outcome);
    queue.drain(outcome);
    proposedVersions.discard();
  }

  private static EditOutcome editorFailed(Throwable failure) {
    return new EditOutcome.Unknown(
        "internal error while processing changes on the leader: " + ExceptionText.of(failure));
  }

  /// Rejects a request that could not be prepared before it reached the editor. If another attempt
  /// of the same request is pending or committed, returns the outcome of that attempt instead.
  public CompletableFuture<EditOutcome> reject(ByteString request, Throwable failure) {
    var task = new Task.Failed(request, internalError(failure), new CompletableFuture<>());
    return queue.offer(task).orElse(task.outcome());
  }

  private static EditOutcome internalError(Throwable failure) {
    LOG.error("preparing a change failed; the change is rejected", failure);
    return EditOutcome.ofPreparationFailure(failure);
  }

  /// Returns a counter that changes whenever the editor makes progress, or empty while the editor
  /// has no work. Does not wait for the editor's thread.
  public OptionalLong progress() {
    boolean idle = queue.isIdle() && scheduledTasks.get() == 0 && !isFailing();
    return idle ? OptionalLong.empty() : OptionalLong.of(progressCount.get());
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
  /// Queued requests are dropped. The IDs of in-flight requests stay registered, so that a client's
  /// retry does not apply the same request twice.
  public void releaseClients(String reason) {
    queue.completeAll(new EditOutcome.Unknown(reason));
  }

  /// Whether a request is pending or already has a recorded outcome. A retry of such a request must
  /// not be rejected.
  public boolean isKnown(ByteString request) {
    return queue.isKnown(request);
  }

  /// Whether this node is the leader and therefore accepts edits.
  public boolean isLeader() {
    return isLeader;
  }

  /// Waits briefly if this node has won an election, but does not accept edits yet. The followers
  /// already know the new leader, and a rejection would cost their requests another round trip.
  public CompletableFuture<Void> awaitTakeover() {
    var next = nextLeadership;
    return isLeader || log.status().role() != LogRole.NEW_LEADER
        ? CompletableFuture.completedFuture(null)
        : next.copy().completeOnTimeout(null, TAKEOVER_MILLIS_MAX, TimeUnit.MILLISECONDS);
  }

  /// Returns the outcome for a new task that must not be queued, or empty if the task is admitted
  /// to the queue.
  private Optional<EditOutcome> admit(Task task) {
    if (!isLeader) {
      return Optional.of(notLeader());
    }
    if (!(task instanceof Task.Setting(var change, _))) {
      return FloorGate.rejection(level.getAsInt()).or(this::foundingRejection);
    }
    return FloorGate.rejection(level.getAsInt(), change)
        .or(() -> FoundingGate.isEnrolment(change) ? Optional.empty() : foundingRejection());
  }

  private Optional<EditOutcome> foundingRejection() {
    return FoundingGate.rejection(state.settings(), () -> log.status().members());
  }

  private EditOutcome notLeader() {
    return new EditOutcome.NotLeader(log.leader());
  }

  private void begin() {
    // set first, so that if a statement below throws, the next request calls this method again
    isLeader = true;
    leadership = leadershipIds.getAsLong();
    sequence = 0;
    stalled = false;
    proposedVersions.begin(leadership);
    preparer.begin();
    work();
    var begun = nextLeadership;
    nextLeadership = new CompletableFuture<>();
    begun.complete(null);
  }

  private void end() {
    isLeader = false;
    failures.set(0);
    proposedVersions.discard();
    queue.drain(notLeader());
  }

  /// Proposes the queued tasks, up to the limit of log entries in flight. Then starts the
  /// leadership check that must precede reporting the pending rejections.
  private void work() {
    proposeAll();
    rejections.confirm(entriesInFlight.values());
  }

  private void proposeAll() {
    while (isLeader && entriesInFlight.size() < IN_FLIGHT_MAX && !settingsInFlight) {
      if (stalled) {
        if (!entriesInFlight.isEmpty()) {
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
        batch.tasks.forEach(task -> queue.finish(task, editorFailed(e)));
        throw e;
      }
    }
  }

  /// A log entry that is being assembled, with its tasks and proposals.
  private static final class Batch {
    final LogEntry.Builder entry = LogEntry.newBuilder();
    final ChangesetBatch.Builder changesets = ChangesetBatch.newBuilder();
    final List<Task> tasks = new ArrayList<>();
    final List<Proposal> proposals = new ArrayList<>();
    int bytes;
  }

  private void fill(Batch batch) {
    while (batch.tasks.size() < BATCH_MAX && batch.bytes < batchBytesMax) {
      var task = queue.pollIf(next -> fits(next, batch));
      if (task == null) {
        break;
      }
      switch (task) {
        case Task.Edit edit -> {
          try {
            add(edit, batch);
          } catch (RuntimeException | Error e) {
            rejections.add(edit, internalError(e));
          }
          advance();
        }
        case Task.Failed failed -> rejections.add(task, failed.refusal());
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
    batch.entry.setChangesets(batch.changesets);
  }

  /// Whether the task can be added to the batch. Only zone edits can share a log entry. An edit
  /// that reads zone history must wait until no other change is in flight.
  private boolean fits(Task task, Batch batch) {
    if (!(task instanceof Task.Edit edit)) {
      return batch.tasks.isEmpty();
    }
    if (edit.requestId().equals(postponed) && !entriesInFlight.isEmpty()) {
      return false;
    }
    return (entriesInFlight.isEmpty() && batch.tasks.isEmpty())
        || !preparer.needsEmptyPipeline(edit.request());
  }

  /// Adds an edit to the batch, or decides its outcome without a log entry. If this method throws,
  /// no proposal of the edit remains.
  private void add(Task.Edit edit, Batch batch) {
    switch (preparer.prepare(edit.request(), edit.evidence())) {
      case EditPreparer.Accepted(var changeset, var proposal) -> {
        try {
          batch.changesets.addChangesets(changeset);
          batch.tasks.add(edit);
          batch.proposals.add(proposal);
          batch.bytes += changeset.getSerializedSize();
        } catch (RuntimeException | Error e) {
          proposedVersions.withdraw(proposal);
          throw e;
        }
      }
      case EditPreparer.Repeated(var outcome) -> queue.finish(edit, outcome);
      case EditPreparer.Invalid(var rejection) -> addRejection(edit, rejection, batch);
      case EditPreparer.Deferred(var evidence) -> {
        var _ =
            evidence.whenComplete(
                (gathered, failure) -> runSerially(() -> resume(edit, gathered, failure)));
      }
      case EditPreparer.Deposed _ -> {
        stalled = true;
        queue.finish(edit, notLeader());
      }
    }
  }

  /// Passes a rejection to the [RejectionQueue], or adds it to the batch if the log must record it.
  private void addRejection(Task.Edit edit, EditOutcome rejection, Batch batch) {
    var changeset = LateCopies.recordOf(edit.request(), rejection).orElse(null);
    if (changeset == null || preparer.checkSize(changeset).isPresent()) {
      rejections.addInvalid(edit, rejection);
    } else if (entriesInFlight.isEmpty()) {
      batch.changesets.addChangesets(changeset);
      batch.tasks.add(edit);
      batch.bytes += changeset.getSerializedSize();
    } else {
      // The rejection may depend on an entry that is never committed.
      postponed = edit.requestId();
      queue.resume(edit);
    }
  }

  /// Continues with an edit for which the guards have gathered evidence.
  private void resume(Task.Edit edit, GuardEvidence evidence, @Nullable Throwable failure) {
    if (isLeader && failure == null) {
      queue.resume(new Task.Edit(edit.request(), evidence, edit.outcome()));
      work();
    } else {
      edit.request().release();
      queue.finish(edit, failure == null ? notLeader() : editorFailed(failure));
    }
  }

  /// Returns the feature level with which a log entry is marked. An entry that raises the cluster's
  /// feature level is itself marked with the new level, so a node that does not support the new
  /// level stops applying the log at this entry.
  private int format(SettingsChange settings) {
    return settings.getSetList().stream()
        .mapToInt(Setting::getFeatureLevel)
        .reduce(level.getAsInt(), Math::max);
  }

  /// Returns the timestamp for the next log entry. If the clock steps back slightly, the previous
  /// timestamp is reused. If the clock steps back far, the new time is used, because such a step
  /// corrects a clock that was far ahead. Keeping the wrong time would make data that expires by
  /// log timestamps expire at the wrong moment.
  private long nextTimeMillis() {
    long now = clock.millis();
    return lastTimeMillis - now > CLOCK_STEP_MAX_MILLIS ? now : Math.max(lastTimeMillis, now);
  }

  private void propose(Batch batch) {
    lastTimeMillis = nextTimeMillis();
    if (deletesZone(batch.entry.getChangesets())) {
      RetentionTime.of(state.clusterSettings())
          .ifPresent(time -> batch.entry.setDeletionTime(time.deletionAt(lastTimeMillis)));
    }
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
      batch.tasks.forEach(task -> queue.finish(task, notLeader()));
      stalled = true;
      return;
    }
    sequence++;
    settingsInFlight = batch.entry.hasSettings();
    var committed = append(bytes);
    entriesInFlight.put(batch, committed);
    var _ =
        committed.whenComplete((index, failure) ->
            runSerially(() -> {
              entriesInFlight.remove(batch);
              onProposalDone(batch, index, failure);
            }));
  }

  private static boolean deletesZone(ChangesetBatch changesets) {
    for (var changeset : changesets.getChangesetsList()) {
      for (var zone : changeset.getZonesList()) {
        if (!zone.hasAfter()) {
          return true;
        }
      }
    }
    return false;
  }

  private CompletableFuture<Long> append(byte[] entry) {
    try {
      return log.propose(entry);
    } catch (RuntimeException | Error e) {
      LOG.error("appending to the replicated log failed; pending changes will be retried", e);
      failures.incrementAndGet();
      return CompletableFuture.failedFuture(e);
    }
  }

  private void onProposalDone(Batch batch, @Nullable Long index, @Nullable Throwable failure) {
    settingsInFlight &= !batch.entry.hasSettings();
    if (failure != null) {
      // Later proposals build on the failed entry, so all of this node's proposals are now invalid.
      stalled = true;
      proposedVersions.discard();
      var outcome = EditOutcome.ofLogFailure(failure);
      for (var task : batch.tasks) {
        if (outcome instanceof EditOutcome.Rejected) {
          rejections.add(task, outcome);
        } else {
          queue.finish(task, outcome);
        }
      }
    } else {
      failures.set(0);
      long at = index == null ? -1 : index;
      for (var task : batch.tasks) {
        if (task instanceof Task.Part) {
          queue.finish(task, new EditOutcome.Committed(at, List.of(), false));
        } // Other tasks were completed when the entry was applied.
      }
    }
    advance();
    work();
  }
}
