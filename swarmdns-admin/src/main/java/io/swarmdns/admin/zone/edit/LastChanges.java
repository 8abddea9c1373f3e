package io.swarmdns.admin.zone.edit;

import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.edit.ChangeSelector;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.HistoryEntry;
import io.swarmdns.proto.PlanSummary;
import java.util.HashMap;
import java.util.Map;

/// The changes that the preview of `undo_last` and `roll_back_last` reports as selected.
///
/// @param changeset the changeset to preview, which is rejected if it would select other changes
/// @param byZone the selected changes
record LastChanges(Changeset changeset, Map<String, HistoryEntry> byZone) {
  static LastChanges of(Changeset changeset, GroupContents state) {
    var bound = changeset.toBuilder();
    var byZone = new HashMap<String, HistoryEntry>();
    for (var edit : bound.getZonesBuilderList()) {
      if (edit.getUndoLast() || edit.getRollBackLast()) {
        var zone = Arguments.zone(edit.getOrigin());
        var last = ChangeSelector.last(state, zone).orElse(null);
        if (last != null) {
          byZone.put(zone.toString(), HistoryEntries.of(last).build());
          if (edit.getChangeId().isEmpty()) {
            edit.setChangeId(last.getRequestId());
          }
        }
      }
    }
    return new LastChanges(bound.build(), byZone);
  }

  void addTo(PlanSummary.Builder summary) {
    var entry = byZone.get(summary.getOrigin());
    if (entry != null) {
      summary.setReverted(entry);
    }
  }
}
