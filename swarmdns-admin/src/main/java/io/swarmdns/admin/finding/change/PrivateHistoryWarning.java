package io.swarmdns.admin.finding.change;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.ZoneEdit;
import java.util.List;
import java.util.Optional;

/// Warns when a rollback or an undo publishes records from the time when a zone was private.
record PrivateHistoryWarning(GroupContents state, Settings cluster) {

  /// Call this before the edit is committed.
  Optional<String> of(ZoneEdit edit) {
    if (!edit.hasRollBackTo() && !edit.hasUndo()) {
      return Optional.empty();
    }
    return ZoneLocator.parseOrigin(edit.getOrigin())
        .filter(zone -> !cluster.isPrivate(zone))
        .filter(zone -> restoresPrivateVersion(edit, state.history(zone).orElse(List.of())))
        .map(zone ->
            "this change restores records from the time when %s was private; the zone is now public"
                .formatted(zone));
  }

  /// A change of privacy keeps the serial, so one serial can have been both private and public.
  private static boolean restoresPrivateVersion(ZoneEdit edit, List<HistoryRecord> history) {
    var reverted =
        history.stream()
            .filter(HistoryRecord::hasBefore)
            .filter(record ->
                edit.hasUndo()
                    ? record.getAfter().getSerial() == edit.getUndo()
                    : record.getBefore().getSerial() == edit.getRollBackTo())
            .toList();
    return !reverted.isEmpty() && reverted.stream().allMatch(HistoryRecord::getWasPrivate);
  }
}
