package io.swarmdns.cluster.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.proto.AuditEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Executors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditFilesTest {
  @TempDir Path directory;

  private static AuditEntry entry(long index) {
    return AuditEntry.newBuilder()
        .setIndex(index)
        .setTimeMillis(1_000 + index)
        .setAuthor("alice")
        .build();
  }

  private List<Long> storedIndexes() throws IOException {
    var indexes = new ArrayList<Long>();
    new AuditFiles(directory).read(entry -> indexes.add(entry.getIndex()));
    return indexes;
  }

  @Test
  void replayedEntriesAreStoredOnce() throws IOException {
    var files = new AuditFiles(directory);
    assertTrue(files.append(List.of(entry(1))));
    assertTrue(files.append(List.of(entry(5))));
    var restarted = new AuditFiles(directory);
    assertFalse(restarted.append(List.of(entry(1))));
    assertFalse(restarted.append(List.of(entry(5))));
    assertTrue(restarted.append(List.of(entry(6))));
    assertEquals(List.of(1L, 5L, 6L), storedIndexes());
    // After `swarmdnsd recover`, the log may reuse an earlier index with a later timestamp.
    assertTrue(restarted.append(List.of(entry(4).toBuilder().setTimeMillis(9_000).build())));
  }

  @Test
  void theOldestFilesAreDeleted() throws IOException {
    var files = new AuditFiles(directory);
    var comment = "x".repeat(1 << 20);
    int count = 4 * (AuditFiles.FILES_MAX + 3);
    for (int i = 0; i < count; i++) {
      files.append(List.of(entry(i).toBuilder().setComment(comment).build()));
    }
    try (var all = Files.list(directory)) {
      assertEquals(AuditFiles.FILES_MAX, all.count());
    }
    assertEquals(count - 1L, storedIndexes().getLast());
    assertTrue(storedIndexes().getFirst() > 0);
  }

  @Test
  void wrongDatesNeitherReorderNorRepeatEntries() throws IOException {
    long day = Duration.ofDays(1).toMillis();
    long[] days = {100, 500, 101, 0, 102};
    for (int start = 0; start < 2; start++) {
      var files = AuditFiles.of(directory, 0, 0);
      for (int i = 0; i < days.length; i++) {
        assertEquals(
            start == 0,
            files.append(List.of(entry(i).toBuilder().setTimeMillis(days[i] * day).build())));
      }
    }
    for (long today : List.of(0, 103, 600)) {
      var newest = AuditReader.of(directory).newest(10, today * day, _ -> true);
      assertEquals(List.of(4L, 3L, 2L, 1L, 0L), newest.stream().map(AuditEntry::getIndex).toList());
    }
  }

  @Test
  void routineChangesDisplaceOnlyEachOther() throws IOException {
    try (var timer = Executors.newSingleThreadScheduledExecutor()) {
      var recorder =
          new AuditRecorder(
              AuditFiles.of(directory, 0, 0),
              0,
              _ -> false,
              new AuditLogger(timer, System::nanoTime));
      recorder.onChanges(List.of(entry(0).toBuilder()));
      for (int i = 1; i <= 5 * AuditFiles.FILES_MAX; i++) {
        recorder.onChanges(
            List.of(entry(i).toBuilder().setRoutine(true).setComment("x".repeat(1 << 20))));
      }
    }
    var kept = AuditReader.of(directory).newest(100, 0, _ -> true);
    assertEquals(entry(0), kept.getLast());
    assertEquals(17, kept.size());
  }

  @Test
  void routineChangesKeepTheirPlaceDespiteWrongDates() throws IOException {
    var files = AuditFiles.of(directory, 0, 0);
    long[] dates = {1_000, 2_000, Long.MAX_VALUE, 5, 3_000};
    for (int i = 0; i < dates.length; i++) {
      (i % 2 == 0 ? files : files.routine())
          .append(List.of(entry(i).toBuilder().setTimeMillis(dates[i]).build()));
    }
    var newest = AuditReader.of(directory).newest(10, 3_000, _ -> true);
    assertEquals(List.of(4L, 3L, 2L, 1L, 0L), newest.stream().map(AuditEntry::getIndex).toList());
  }

  /// A crash, a power failure or a disk fault can truncate or corrupt the file.
  @Test
  void appendingResumesAfterADamagedTail() throws IOException {
    var files = new AuditFiles(directory);
    for (int i = 0; i < 20; i++) {
      files.append(List.of(entry(i)));
    }
    var file = directory.resolve("00000000");
    byte[] whole = Files.readAllBytes(file);
    var random = new SplittableRandom(7);
    for (int round = 0; round < 200; round++) {
      byte[] left = java.util.Arrays.copyOf(whole, random.nextInt(whole.length + 1));
      if (round % 2 == 0 && left.length > 0) {
        left[random.nextInt(left.length)] ^= (byte) (1 << random.nextInt(8));
      }
      Files.write(file, left);
      assertTrue(new AuditFiles(directory).append(List.of(entry(1L << 40))), "round " + round);
      assertEquals(1L << 40, storedIndexes().getLast(), "round " + round);
    }
  }

  @Test
  void theNewestOfAllGroupsAreRead() throws IOException {
    for (int group = 0; group < 3; group++) {
      var files = AuditFiles.of(directory, group, 1);
      for (long index = group; index < 30; index += 3) {
        files.append(List.of(entry(index)));
      }
    }
    var newest = AuditReader.of(directory).newest(5, 0, entry -> entry.getIndex() != 28);
    assertEquals(
        LongStream.of(29, 27, 26, 25, 24).boxed().toList(),
        newest.stream().map(AuditEntry::getIndex).toList());
    assertEquals(
        List.of(), AuditReader.of(directory.resolve("nothing")).newest(5, 0, entry -> true));
  }
}
