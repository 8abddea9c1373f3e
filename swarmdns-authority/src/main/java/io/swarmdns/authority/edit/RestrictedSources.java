package io.swarmdns.authority.edit;

import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.AutomaticPtrs;
import io.swarmdns.zone.store.EditOperation;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.SourceRecord;
import java.util.ArrayList;
import java.util.List;

/// Records whether the author of a source record was limited to certain zones, names or types. Such
/// a record may check and yield only public addresses.
final class RestrictedSources {
  private RestrictedSources() {}

  /// Returns the operations, together with those that set or clear the marks. A rollback, undo or
  /// import by an unlimited author restores earlier marks with its own operations.
  static List<EditOperation> mark(
      ZoneScope scope, ZoneEditRequest zone, List<EditOperation> operations) {
    boolean restores =
        zone instanceof ZoneEditRequest.RollBack || zone instanceof ZoneEditRequest.Undo;
    var cleared = new ArrayList<EditOperation>();
    var all = new ArrayList<>(operations);
    for (var operation : operations) {
      int type = writtenType(operation);
      int mark = NoteKind.RESTRICTED.on(type);
      if (RrType.isPseudo(type) && !scope.all()) {
        all.add(
            new EditOperation.SetRRset(
                operation.owner(), mark, 0, SourceRecord.RESTRICTED.records()));
      } else if (RrType.isPseudo(type)
          && !restores
          && operation instanceof EditOperation.SetRRset) {
        cleared.add(new EditOperation.DeleteRRset(operation.owner(), mark));
      }
    }
    all.addAll(0, cleared);
    all.replaceAll(operation -> limitPtrSources(scope, operation));
    return all;
  }

  private static EditOperation limitPtrSources(ZoneScope scope, EditOperation operation) {
    if (!(operation instanceof EditOperation.SetRRset set) || set.type() != AutomaticPtrs.SOURCES) {
      return operation;
    }
    var records = scope.limitPtrSources(set.records());
    return new EditOperation.SetRRset(set.owner(), set.type(), set.ttlSeconds(), records);
  }

  /// Returns the type of the records that the operation writes, or 0 if it writes none.
  static int writtenType(EditOperation operation) {
    return switch (operation) {
      case EditOperation.SetRRset set -> set.type();
      case EditOperation.AddRecords add -> add.type();
      default -> 0;
    };
  }
}
