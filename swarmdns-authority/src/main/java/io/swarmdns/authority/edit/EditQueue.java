package io.swarmdns.authority.edit;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.state.ApplyResult;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.UploadPart;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Holds the requests that wait for the [Editor], and the futures of all requests that have no
/// outcome yet. A repeated request gets the outcome of its first attempt. Thread-safe; futures are
/// completed outside the lock.
final class EditQueue {
  /// The maximum number of queued requests. Further requests are rejected.
  private static final int QUEUE_MAX = 50_000;

  private final GroupState state;
  private final Function<Task, Optional<EditOutcome>> admission;
  private final Runnable scheduleWork;
  private final Deque<Task> queue = new ArrayDeque<>();

  /// The futures of the requests that are queued or in flight, by request ID.
  private final Map<ByteString, CompletableFuture<EditOutcome>> pending = new HashMap<>();

  sealed interface Task {
    CompletableFuture<EditOutcome> outcome();

    /// The ID by which repeated requests are detected; empty if the task is not deduplicated.
    default ByteString requestId() {
      return switch (this) {
        case Edit edit -> edit.request().requestId();
        case Setting setting -> setting.change().getRequestId();
        case Failed failed -> failed.request();
        case Part _ -> ByteString.EMPTY;
      };
    }

    /// An edit of one or more zones.
    record Edit(EditRequest request, GuardEvidence evidence, CompletableFuture<EditOutcome> outcome)
        implements Task {}

    /// A change of the cluster's settings.
    record Setting(SettingsChange change, CompletableFuture<EditOutcome> outcome) implements Task {}

    /// One part of a large zone upload. The outcome of this task lists no zones.
    record Part(UploadPart part, CompletableFuture<EditOutcome> outcome) implements Task {}

    /// A request that failed before it reached the editor.
    record Failed(ByteString request, EditOutcome refusal, CompletableFuture<EditOutcome> outcome)
        implements Task {}
  }

  /// Creates an empty queue.
  ///
  /// @param admission returns an outcome for a new task that must not be queued, and empty
  ///   otherwise; called with the lock held
  /// @param scheduleWork called when a task is added to an empty queue
  EditQueue(
      GroupState state, Function<Task, Optional<EditOutcome>> admission, Runnable scheduleWork) {
    this.state = state;
    this.admission = admission;
    this.scheduleWork = scheduleWork;
  }

  /// Queues a task and returns empty. If the task repeats a known request or is rejected, the task
  /// is not queued, and the result is a future for the task's outcome.
  Optional<CompletableFuture<EditOutcome>> offer(Task task) {
    var request = task.requestId();
    synchronized (this) {
      if (!request.isEmpty()) {
        var done = state.outcome(request);
        if (done.isPresent()) {
          return Optional.of(CompletableFuture.completedFuture(outcome(done.get(), true)));
        }
        var inFlight = pending.get(request);
        if (inFlight != null) {
          return Optional.of(inFlight);
        }
      }
      var rejection = admission.apply(task);
      if (rejection.isPresent()) {
        return rejection.map(CompletableFuture::completedFuture);
      }
      if (queue.size() >= QUEUE_MAX) {
        var full =
            EditOutcome.rejected(
                Refused.Kind.OVERLOADED,
                "the leader is overloaded: " + queue.size() + " changes are already queued",
                "retry later");
        return Optional.of(CompletableFuture.completedFuture(full));
      }
      queue.addLast(task);
      if (!request.isEmpty()) {
        pending.put(request, task.outcome());
      }
      if (queue.size() > 1) {
        return Optional.empty(); // work is already scheduled
      }
    }
    scheduleWork.run();
    return Optional.empty();
  }

  /// Puts a task back at the head of the queue. Its request is still registered.
  synchronized void resume(Task task) {
    queue.addFirst(task);
  }

  /// Removes and returns the first task if it is eligible; otherwise returns null.
  synchronized @Nullable Task pollIf(Predicate<Task> eligible) {
    var first = queue.peekFirst();
    return first != null && eligible.test(first) ? queue.removeFirst() : null;
  }

  synchronized boolean isIdle() {
    return queue.isEmpty() && pending.isEmpty();
  }

  synchronized boolean isKnown(ByteString request) {
    return pending.containsKey(request) || state.outcome(request).isPresent();
  }

  void finish(Task task, EditOutcome outcome) {
    synchronized (this) {
      pending.remove(task.requestId(), task.outcome());
    }
    task.outcome().complete(outcome);
  }

  /// Completes the futures of the requests in a log entry that has been applied.
  void finishApplied(Map<ByteString, ApplyResult> results) {
    results.forEach((request, result) -> {
      CompletableFuture<EditOutcome> outcome;
      synchronized (this) {
        outcome = pending.remove(request);
      }
      if (outcome != null) {
        outcome.complete(outcome(result, false));
      }
    });
  }

  /// Removes all queued tasks and completes them with the given outcome.
  void drain(EditOutcome outcome) {
    List<Task> left;
    synchronized (this) {
      left = List.copyOf(queue);
      queue.clear();
    }
    for (var task : left) {
      if (task instanceof Task.Edit(var request, _, _)) {
        request.release();
      }
      finish(task, outcome);
    }
  }

  /// Completes all queued and in-flight requests with the given outcome. The IDs of in-flight
  /// requests stay registered, so that a client's retry does not apply the same request twice.
  void completeAll(EditOutcome outcome) {
    drain(outcome);
    List<CompletableFuture<EditOutcome>> inFlight;
    synchronized (this) {
      inFlight = List.copyOf(pending.values());
    }
    inFlight.forEach(future -> future.complete(outcome));
  }

  static EditOutcome outcome(ApplyResult applied, boolean repeated) {
    return switch (applied) {
      case ApplyResult.Done(long index, var zones) ->
          new EditOutcome.Committed(index, zones, repeated);
      case ApplyResult.Denied(long _, var refused) ->
          refused.getKind() == Refused.Kind.STALE
              ? new EditOutcome.Unknown("the leader changed while the request was being processed")
              : new EditOutcome.Rejected(refused);
    };
  }
}
