package io.swarmdns.authority.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.BackupRecipient;
import io.swarmdns.proto.PlacedGroup;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.proto.SavedJournal;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.Unsaved;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Tests the calculation of how long a backup has been overdue.
class BackupOverdueTest {
  private static final Instant NOW = Instant.ofEpochSecond(100_000);
  private final List<Setting> settings = new ArrayList<>();

  BackupOverdueTest() {
    settings.add(
        setting(Kind.BACKUP_RECIPIENT, "alice")
            .setBackupRecipient(BackupRecipient.newBuilder().setAddedMillis(secondsAgo(900)))
            .build());
  }

  private static Setting.Builder setting(Kind kind, String name) {
    return Setting.newBuilder().setKey(Settings.key(kind, name));
  }

  private static long secondsAgo(int seconds) {
    return NOW.minusSeconds(seconds).toEpochMilli();
  }

  private void saved(int group, int dueSecondsAgo) {
    settings.add(
        setting(Kind.SAVED_GROUP, "" + group)
            .setSavedGroup(SavedGroup.newBuilder().setNextMillis(secondsAgo(dueSecondsAgo)))
            .build());
  }

  private void unsaved(int group, int secondsAgo) {
    settings.add(
        setting(Kind.UNSAVED_GROUP, "" + group)
            .setUnsavedGroup(Unsaved.newBuilder().setSinceMillis(secondsAgo(secondsAgo)))
            .build());
  }

  private void assertLate(int seconds) {
    assertEquals(
        Optional.of(Duration.ofSeconds(seconds)),
        TestSettings.of(settings).backups().backupOverdue(NOW));
  }

  private void assertNotLate() {
    assertEquals(Optional.empty(), TestSettings.of(settings).backups().backupOverdue(NOW));
  }

  @Test
  void theFirstBackupIsDueOnceARecipientExists() {
    assertLate(900);
  }

  @Test
  void withoutEditsThereIsNothingToSave() {
    saved(0, 50);
    assertNotLate();
    settings.add(
        setting(Kind.SAVED_JOURNAL, "0")
            .setSavedJournal(SavedJournal.getDefaultInstance())
            .build());
    assertLate(50);
  }

  @Test
  void aFailedBackupCountsWithoutAJournal() {
    saved(0, -50);
    unsaved(0, 70);
    assertLate(70);
  }

  @Test
  void aGroupWithoutAnyBackupCounts() {
    saved(0, -50);
    settings.add(
        setting(Kind.PLACED_GROUP, "3").setPlacedGroup(PlacedGroup.getDefaultInstance()).build());
    assertNotLate();
    unsaved(3, 80);
    assertLate(80);
  }

  @Test
  void aRemovedGroupIsIgnored() {
    saved(0, -50);
    unsaved(3, 80);
    assertNotLate();
  }
}
