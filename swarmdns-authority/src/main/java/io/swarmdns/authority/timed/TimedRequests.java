package io.swarmdns.authority.timed;

import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.RRsetChange;
import java.util.List;

/// Turns the edits of [TimedSteps] into requests to the leader.
public final class TimedRequests {
  /// The leader's limit for the comment of a change.
  private static final int COMMENT_LENGTH_MAX = 500;

  private TimedRequests() {}

  /// Prepares a request that writes no new records. Its edit sets the marks of source records
  /// itself, so the leader must not restrict them to the author's scope. The caller must have
  /// checked that the author may change the zone.
  public static SubmitRequest.Builder keepingMarks(SubmitRequest.Builder request) {
    return request.setAllZonesAllowed(true);
  }

  /// Completes a request that has the author, the request ID and the comment, and no zone.
  ///
  /// @param event what the edit does, which precedes the comment in the zone's history
  public static SubmitRequest.Builder complete(
      SubmitRequest.Builder request,
      ZoneId zone,
      TimedChange change,
      String event,
      List<RRsetChange> changes) {
    var changeset = request.getChangesetBuilder();
    var comment =
        "timed change %s %s".formatted(change.id(), event)
            + (changeset.getComment().isEmpty() ? "" : ": " + changeset.getComment());
    changeset.setComment(TimedChange.shortened(comment, COMMENT_LENGTH_MAX));
    changeset.addZonesBuilder().setOrigin(zone.toString());
    return request.addAllTimedStep(ZoneMessages.message(changes).getChangesList());
  }
}
