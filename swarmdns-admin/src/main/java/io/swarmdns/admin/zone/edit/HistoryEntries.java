package io.swarmdns.admin.zone.edit;

import io.swarmdns.authority.state.ChangeSources;
import io.swarmdns.proto.HistoryEntry;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.zone.store.NoteKind;

/// Converts stored history records to the entries that clients receive.
public final class HistoryEntries {
  private HistoryEntries() {}

  public static HistoryEntry.Builder of(HistoryRecord record) {
    return HistoryEntry.newBuilder()
        .setSerial(record.getAfter().getSerial())
        .setSerialBefore(record.getBefore().getSerial())
        .setTimeMillis(record.getTimeMillis())
        .setAuthor(record.getAuthor())
        .setComment(record.getComment())
        .setRrsetsChanged(rrsetsChanged(record))
        .setWholeZone(!record.hasChanges())
        .setRequestId(record.getRequestId())
        .setDeleted(record.getDeleted())
        .setAutomatic(record.getAutomatic() || ChangeSources.isChallenge(record))
        .setSource(ChangeSources.of(record));
  }

  private static int rrsetsChanged(HistoryRecord record) {
    var changes = record.getChanges().getChangesList();
    return (int)
        changes.stream()
            .map(change -> change.getType())
            .filter(type ->
                !NoteKind.isDerived(type)
                    && !NoteKind.FIXED_FAMILY.has(type)
                    && !NoteKind.DYNAMIC.has(type)
                    && !NoteKind.OVERRIDE.has(type))
            .count();
  }
}
