package io.swarmdns.admin.zone.edit;

import io.grpc.Status;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.peer.channel.ResponseStream;
import io.swarmdns.proto.Committed;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.ImportProgress;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.TextProblem;
import java.util.List;
import java.util.Optional;

/// Builds the progress messages that edits, imports and undeletions send to the client.
public final class EditReplies {
  private EditReplies() {}

  static EditProgress of(EditOutcome outcome) {
    return switch (outcome) {
      case EditOutcome.Committed committed ->
          EditProgress.newBuilder().setCommitted(of(committed)).build();
      case EditOutcome.Rejected(var refused) -> of(refused);
      case EditOutcome.NotLeader _ -> noLeader("there is currently no leader");
      case EditOutcome.Unknown(String reason) ->
          EditProgress.newBuilder().setUnknown(reason).build();
    };
  }

  /// Like [#of(EditOutcome)], if the warnings of the change will follow.
  static EditProgress beforeWarnings(EditOutcome.Committed committed) {
    return EditProgress.newBuilder()
        .setCommitted(of(committed).toBuilder().setReportsWarnings(true))
        .build();
  }

  static EditProgress ofWarnings(List<TextProblem> warnings) {
    return of(ImportProgress.newBuilder().addAllWarnings(warnings).build());
  }

  private static Committed of(EditOutcome.Committed committed) {
    return Committed.newBuilder()
        .setIndex(Math.max(0, committed.index()))
        .addAllZones(committed.zones())
        .setRepeated(committed.repeated())
        .build();
  }

  public static EditProgress of(Refused refused) {
    return EditProgress.newBuilder().setRefused(refused).build();
  }

  public static EditProgress of(ImportProgress progress) {
    return EditProgress.newBuilder().setImporting(progress).build();
  }

  /// Ends an edit that was never submitted. A temporary failure is sent as a rejection, because the
  /// client would have to treat an UNAVAILABLE status as an unknown outcome.
  public static void fail(ResponseStream<EditProgress> responses, Status status) {
    if (status.getCode() == Status.Code.UNAVAILABLE) {
      responses.complete(noLeader(String.valueOf(status.getDescription())));
    } else {
      responses.fail(status);
    }
  }

  private static EditProgress noLeader(String reason) {
    return of(ZoneMessages.refused(Refused.Kind.NO_LEADER, Optional.empty(), reason));
  }
}
