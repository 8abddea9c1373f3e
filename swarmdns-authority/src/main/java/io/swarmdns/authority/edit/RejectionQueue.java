package io.swarmdns.authority.edit;

import io.swarmdns.authority.edit.EditQueue.Task;
import io.swarmdns.raft.log.ReplicatedLog;
import io.swarmdns.system.ExceptionText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Delays the response to each rejected request until a majority of the voters confirms that this
/// node was still the leader when the request was rejected. Otherwise a deposed leader with stale
/// state could reject a request that the new leader has committed. Confined to the [Editor]'s
/// serial executor.
final class RejectionQueue {
  private final EditQueue queue;
  private final ReplicatedLog log;
  private final List<Rejection> unconfirmed = new ArrayList<>();

  /// @param dependsOnProposals whether the request was validated against zone versions that may be
  ///   uncommitted
  private record Rejection(Task task, EditOutcome outcome, boolean dependsOnProposals) {}

  RejectionQueue(EditQueue queue, ReplicatedLog log) {
    this.queue = queue;
    this.log = log;
  }

  void add(Task task, EditOutcome outcome) {
    unconfirmed.add(new Rejection(task, outcome, false));
  }

  /// Adds a request that has failed validation. Its rejection also waits for the entries in flight,
  /// because a failed prerequisite would otherwise reveal a change that is never committed.
  void addInvalid(Task task, EditOutcome outcome) {
    unconfirmed.add(new Rejection(task, outcome, true));
  }

  /// Confirms leadership with one round trip for all waiting rejections, and then reports the
  /// rejections.
  void confirm(Collection<CompletableFuture<Long>> entriesInFlight) {
    if (unconfirmed.isEmpty()) {
      return;
    }
    var confirmed = log.broadcastCommit();
    var committed = CompletableFuture.allOf(entriesInFlight.toArray(CompletableFuture<?>[]::new));
    for (var each : takeAll()) {
      var awaited = each.dependsOnProposals() ? confirmed.thenCompose(_ -> committed) : confirmed;
      var _ =
          awaited.whenComplete((_, failure) ->
              queue.finish(each.task(), failure == null ? each.outcome() : notConfirmed(failure)));
    }
  }

  /// Completes all waiting tasks with the given outcome instead of their rejections.
  void drain(EditOutcome outcome) {
    takeAll().forEach(each -> queue.finish(each.task(), outcome));
  }

  private List<Rejection> takeAll() {
    var taken = List.copyOf(unconfirmed);
    unconfirmed.clear();
    return taken;
  }

  private static EditOutcome notConfirmed(Throwable failure) {
    return EditOutcome.ofLogFailure(failure) instanceof EditOutcome.NotLeader notLeader
        ? notLeader
        : new EditOutcome.Unknown(
            "the leader could not confirm its decision with a majority: "
                + ExceptionText.of(failure));
  }
}
