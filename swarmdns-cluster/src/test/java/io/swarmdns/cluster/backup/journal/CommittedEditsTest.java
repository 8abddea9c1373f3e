package io.swarmdns.cluster.backup.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.ChangesetBatch;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.raft.log.CommittedEntries;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CommittedEditsTest {
  private static LogEntry edit(long timeMillis) {
    return LogEntry.newBuilder()
        .setTimeMillis(timeMillis)
        .setChangesets(ChangesetBatch.getDefaultInstance())
        .build();
  }

  private static LogEntry setting(long timeMillis, Kind kind) {
    var setting = Setting.newBuilder().setKey(Settings.key(kind, "0"));
    return LogEntry.newBuilder()
        .setTimeMillis(timeMillis)
        .setSettings(SettingsChange.newBuilder().addSet(setting))
        .build();
  }

  private static CommittedEdits committed(LogEntry... log) {
    var entries = new ArrayList<CommittedEntries.Entry>();
    for (var entry : log) {
      entries.add(new CommittedEntries.Entry(1, 11 + entries.size(), entry.toByteArray()));
    }
    return CommittedEdits.of(new CommittedEntries(10, 10 + entries.size(), entries));
  }

  @Test
  void backupMetadataAloneNeedsNoSaving() {
    assertFalse(
        committed(
                setting(1, Kind.SAVED_GROUP),
                setting(2, Kind.SAVED_JOURNAL),
                setting(3, Kind.SAVED_FILES),
                setting(4, Kind.BACKUP_DRILL))
            .needSaving());
    assertTrue(committed(setting(1, Kind.TSIG_KEY)).needSaving());
  }

  @Test
  void backupMetadataIsSavedWithOtherEdits() {
    var edits =
        committed(setting(1, Kind.SAVED_GROUP), edit(2), edit(3), setting(4, Kind.SAVED_GROUP));
    assertEquals(2, edits.firstMillis());
    assertEquals(3, edits.lastMillis());
    assertEquals(
        List.of(11L, 12L, 13L, 14L), edits.entries().stream().map(e -> e.getIndex()).toList());
    assertEquals(14, edits.last());
  }

  /// Nodes also skip such an entry when they apply the log.
  @Test
  void unparsableEntriesAreSkipped() {
    var entry = new CommittedEntries.Entry(1, 11, new byte[] {-1});
    var edits = CommittedEdits.of(new CommittedEntries(10, 11, List.of(entry)));
    assertFalse(edits.needSaving());
    assertEquals(List.of(), edits.entries());
    assertEquals(11, edits.last());
  }
}
