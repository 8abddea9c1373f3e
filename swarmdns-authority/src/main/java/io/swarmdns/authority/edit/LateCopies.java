package io.swarmdns.authority.edit;

import io.swarmdns.authority.state.GroupState;
import io.swarmdns.proto.FinishedChangeset;
import io.swarmdns.proto.Refused;
import java.util.Optional;
import java.util.OptionalLong;

/// Ensures that a late copy of a forwarded UPDATE has no effect. Such an UPDATE may have been sent
/// to several holders, and a suspended holder can submit its copy at any later time.
///
/// The log records the success of such an UPDATE, and also a failed prerequisite, so a copy
/// normally gets the recorded outcome. The sender trusts any other rejection only if all copies
/// have had one. Outcomes are kept only for a limited time. The UPDATE therefore has a *fence*: a
/// log index from before its outcome. The leader rejects the UPDATE if outcomes after that index
/// have been discarded, or if the zone has entered the placement group since. Unlike [RequestAge],
/// this check compares no clocks.
final class LateCopies {
  private LateCopies() {}

  /// Returns the rejection of a request without a recorded outcome, if its outcome may have been
  /// discarded or could not be recorded.
  static Optional<EditOutcome> rejection(EditRequest request, GroupState state) {
    var fence = fenceIndex(request);
    if (fence.isEmpty()
        || state.knowsOutcomesAfter(request.zones().getFirst().zone(), fence.getAsLong())) {
      return Optional.empty();
    }
    return Optional.of(
        EditOutcome.rejected(
            Refused.Kind.EXPIRED,
            "the leader cannot determine whether the forwarded UPDATE was already answered"));
  }

  /// Returns the changeset that records a rejection, or empty if the rejection needs no record.
  static Optional<FinishedChangeset> recordOf(EditRequest request, EditOutcome rejection) {
    if (fenceIndex(request).isEmpty()
        || !(rejection instanceof EditOutcome.Rejected(var refused))
        || refused.getKind() != Refused.Kind.PRECONDITION) {
      return Optional.empty();
    }
    return Optional.of(
        FinishedChangeset.newBuilder()
            .setRequestId(request.requestId())
            .setAuthor(request.author())
            .setNode(request.node())
            .setRefused(refused)
            .build());
  }

  private static OptionalLong fenceIndex(EditRequest request) {
    for (var zone : request.zones()) {
      if (zone instanceof ZoneEditRequest.DnsUpdate update) {
        return update.fenceIndex();
      }
    }
    return OptionalLong.empty();
  }
}
