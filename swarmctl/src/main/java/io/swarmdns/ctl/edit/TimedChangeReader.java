package io.swarmdns.ctl.edit;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.proto.ListTimedChangesRequest;
import io.swarmdns.proto.RRsetKey;
import io.swarmdns.proto.TimedChangeInfo;
import io.swarmdns.proto.TimedChangeList;
import java.util.List;
import java.util.function.Predicate;

/// Reads timed changes from the cluster.
public record TimedChangeReader(CommandSession session) {

  /// @param zone empty for all zones
  public TimedChangeList list(String zone) throws InterruptedException {
    var request = ListTimedChangesRequest.newBuilder().setOrigin(zone).build();
    var all = TimedChangeList.newBuilder();
    try (var pieces = session.cluster().stream(admin -> admin.listTimedChanges(request))) {
      for (var piece = pieces.next(); piece != null; piece = pieces.next()) {
        all.mergeFrom(piece);
      }
    }
    return all.build();
  }

  /// Returns the changes that affect one of the selected RRsets.
  public List<TimedChangeInfo> affecting(String zone, Predicate<RRsetKey> isSelected)
      throws InterruptedException {
    return list(zone).getChangesList().stream()
        .filter(change -> change.getRrsetsList().stream().anyMatch(isSelected))
        .toList();
  }
}
