package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.admin.model.ModelRRset.RRsetKey;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.ZoneEdit;
import java.util.List;
import java.util.Set;

/// The operations that depend on who has changed a zone before.
final class HistoryOperations {
  private HistoryOperations() {}

  /// Reverts an edit without naming its serial, after the jobs have reacted to it.
  static void revertLast(Step step) throws Exception {
    var changed = RecordOperations.edit(step).getCommitted().getZonesList();
    step.skipIf(changed.isEmpty());
    var id = changed.getFirst().getOrigin();
    var request = step.pick(List.of("undo_last: true", "roll_back_last: true"));
    step.cluster.settle(step.model.downTarget);
    if (step.model.zone(id).rrsets.equals(step.before.zone(id).rrsets)) {
      return; // The edit has only renewed the signatures of a steered name in an overlay.
    }
    RecordOperations.revert(step, id, step.before.zone(id));
    step.edit(id, request);
  }

  /// Writes a record by UPDATE, which only an explicit serial can undo. Then disables all records
  /// of the RRset, and sometimes enables them again.
  static void toggleDynamic(Step step) throws Exception {
    var id = step.zone(zone -> !zone.isSecondary);
    var key = RecordOperations.key(step, id, each -> !each.isSource());
    var before = step.model.get(id, key);
    RecordOperations.update(step, id, key, step.records(key), RecordOperations.UpdateAction.ADD);
    step.committed = step.model.copy();
    step.mayGiveUp = false;
    step.cluster.settle(step.model.downTarget);
    var dynamic = step.model.get(id, key);
    if (!dynamic.equals(before)) {
      assertLastChangeIsKept(step, id);
    }
    var rows = Set.copyOf(dynamic.rows());
    extend(step, id, key, Set.of(), rows);
    if (step.oneIn(3)) {
      extend(step, id, key, rows, Set.of());
    }
  }

  /// Enables the records `on` and disables the records `off`, which must together be all records.
  static void extend(Step step, String id, RRsetKey key, Set<String> on, Set<String> off)
      throws Exception {
    var old = step.model.get(id, key);
    step.model.put(id, key, old.withRows(on, off).withComments(old.comments()).editedFrom(old));
    var patch =
        "patch {records: EXTEND rrset {%s disabled: %s}}"
            .formatted(RecordOperations.rrset(key, on), Step.list(off));
    RecordOperations.submit(step, id, List.of(patch));
  }

  /// Asserts that an undo and a rollback without a serial are refused.
  static void assertLastChangeIsKept(Step step, String id) throws Exception {
    for (var edit :
        List.of(
            ZoneEdit.newBuilder().setUndoLast(true), ZoneEdit.newBuilder().setRollBackLast(true))) {
      var request = EditRequest.newBuilder();
      request.getChangesetBuilder().setRequestId(step.at.requestId()).addZones(edit.setOrigin(id));
      var reply = PreviewComparison.sendEdit(step.at, request.build()).checkedOutcome();
      assertEquals(Refused.Kind.PRECONDITION, reply.getRefused().getKind(), reply::toString);
    }
  }
}
