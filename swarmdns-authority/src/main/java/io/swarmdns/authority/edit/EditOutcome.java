package io.swarmdns.authority.edit;

import io.swarmdns.authority.finding.FindingMessages;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.ZoneSerial;
import io.swarmdns.raft.log.LogException;
import io.swarmdns.raft.log.LogOverloadedException;
import io.swarmdns.raft.log.LogUnavailableException;
import io.swarmdns.raft.log.NotLeaderException;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/// The outcome of a submitted edit: committed, rejected, sent to a node that is not the leader, or
/// unknown.
public sealed interface EditOutcome {
  /// The edit is durable on a majority of the voters, and the leader serves it.
  ///
  /// @param index the index of the log entry that contains the edit
  /// @param zones the edited zones with their new serials; empty if nothing had to change
  /// @param repeated whether an earlier attempt of the same request had already committed the edit
  record Committed(long index, List<ZoneSerial> zones, boolean repeated) implements EditOutcome {
    public Committed {
      zones = List.copyOf(zones);
    }
  }

  /// The edit was not applied and never will be.
  record Rejected(Refused refused) implements EditOutcome {}

  /// The node is not the leader and did not process the edit.
  ///
  /// @param leader the peer ID of the current leader, if known
  record NotLeader(Optional<String> leader) implements EditOutcome {}

  /// The edit may or may not have been committed. Retrying with the same request ID returns the
  /// actual outcome.
  record Unknown(String reason) implements EditOutcome {}

  /// Describes the outcome for a log message.
  default String text() {
    return switch (this) {
      case Committed _ -> "committed";
      case Rejected(var refused) ->
          refused.getProblemsCount() == 0
              ? refused.getKind().name()
              : FindingMessages.text(refused.getProblemsList());
      case NotLeader _ -> "this node is no longer the leader";
      case Unknown(var reason) -> "the outcome is unknown: " + reason;
    };
  }

  /// Creates a rejection that does not concern a single zone.
  static EditOutcome rejected(Refused.Kind kind, String problem) {
    return rejected(kind, problem, "");
  }

  static EditOutcome rejected(Refused.Kind kind, String problem, String advice) {
    return new Rejected(ZoneMessages.refused(kind, "", problem, advice));
  }

  /// Creates a rejection that concerns one zone.
  ///
  /// @param advice how to resolve the problem; can be empty
  static EditOutcome rejected(Refused.Kind kind, ZoneId zone, String problem, String advice) {
    return new Rejected(ZoneMessages.refused(kind, zone.toString(), problem, advice));
  }

  /// Converts a failure of the replicated log into the outcome of the affected request.
  static EditOutcome ofLogFailure(Throwable failure) {
    return switch (cause(failure)) {
      case NotLeaderException e -> new NotLeader(e.leader());
      case LogOverloadedException e ->
          rejected(Refused.Kind.OVERLOADED, String.valueOf(e.getMessage()));
      case LogUnavailableException e when e.reason() == LogUnavailableException.Reason.DISK_FULL ->
          rejected(Refused.Kind.DISK_FULL, String.valueOf(e.getMessage()));
      case LogException e -> new Unknown(String.valueOf(e.getMessage()));
      case Throwable e -> new Unknown(ExceptionText.of(e));
    };
  }

  /// Creates the rejection for a request that the leader failed to prepare because of an exception.
  static EditOutcome ofPreparationFailure(Throwable failure) {
    return rejected(
        Refused.Kind.INTERNAL,
        "the leader failed to prepare this change: "
            + ExceptionText.of(cause(failure))
            + "; see the leader's log for details");
  }

  private static Throwable cause(Throwable failure) {
    var cause = failure.getCause();
    return failure instanceof CompletionException && cause != null ? cause : failure;
  }

  /// Whether the edit was rejected because it does not fit into a log entry.
  default boolean isTooLarge() {
    return this instanceof Rejected(var refused) && refused.getKind() == Refused.Kind.TOO_LARGE;
  }
}
