package io.swarmdns.backup.vault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.vault.ObjectName.Span;
import io.swarmdns.proto.HistoryPosition;
import io.swarmdns.proto.Lineage;
import io.swarmdns.testkit.time.AlwaysTrustedClock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetentionTest {
  private static final long HOUR = 3600;
  private static final long DAY = 24 * HOUR;
  private static final Keeping KEEPING =
      new Keeping(
          Duration.ofDays(1), Duration.ofDays(30), Duration.ofDays(60), Duration.ofDays(365));
  private static final long NOW = Instant.parse("2026-06-30T12:00:00Z").getEpochSecond();

  @TempDir
  @SuppressWarnings("NullAway.Init") // set by JUnit
  Path directory;

  private static List<ObjectName> hourly(long days) {
    var points = new ArrayList<ObjectName>();
    for (long age = 0; age < days * DAY; age += HOUR) {
      points.add(ObjectName.ofPoint(0, NOW - age));
    }
    return points;
  }

  @Test
  void hourlyPointsOfTwoYearsAreKeptLessAndLessOften() {
    var kept = kept(hourly(730), NOW);
    assertEquals(24, count(kept, 0, DAY));
    assertTrue(Math.abs(30 - count(kept, DAY, 30 * DAY)) <= 1);
    assertTrue(Math.abs(4 - count(kept, 30 * DAY, 60 * DAY)) <= 1);
    assertTrue(Math.abs(10 - count(kept, 60 * DAY, 365 * DAY)) <= 1);
    assertEquals(0, count(kept, 365 * DAY + HOUR, 730 * DAY));
  }

  private static Set<ObjectName> kept(List<ObjectName> points, long now) {
    var undated =
        points.stream()
            .map(name ->
                new RestorePoint(name, 0, Lineage.getDefaultInstance(), PointDates.NONE, List.of()))
            .toList();
    return TestRetention.at(now, KEEPING).select(undated);
  }

  private static long count(Set<ObjectName> kept, long from, long to) {
    return kept.stream()
        .map(point -> NOW - point.sequence())
        .filter(age -> age >= from && age < to)
        .count();
  }

  /// Retention is applied repeatedly, so a run must not delete a point that a later run would keep.
  @Test
  void hourlyRunsKeepTheSamePointsAsASingleRun() {
    Set<ObjectName> kept = Set.of();
    for (long hour = 0; hour < 24 * 90; hour++) {
      var points = new ArrayList<>(kept);
      points.add(ObjectName.ofPoint(0, NOW + hour * HOUR));
      kept = kept(points, NOW + hour * HOUR);
    }
    assertEquals(25 + 30 + 5 + 2, kept.size(), 2);
  }

  @Test
  void theNewestOfEachGroupStaysHoweverOldItIs() {
    var old = ObjectName.ofPoint(3, NOW - 900 * DAY);
    assertTrue(kept(List.of(old, ObjectName.ofPoint(0, NOW)), NOW).contains(old));
  }

  @ParameterizedTest
  @CsvSource({"0, true", "364, true", "365, false"})
  void aBackupAgesFromTheCreationOfItsSuccessor(int successorAgeDays, boolean isKept) {
    var quiet = ObjectName.ofPoint(0, NOW - 900 * DAY);
    var successor = ObjectName.ofPoint(0, NOW - successorAgeDays * DAY);

    assertEquals(isKept, kept(List.of(quiet, successor), NOW).contains(quiet));
  }

  @Test
  void aPointExpiresOnlyIfItIsOldByBothClocks() throws IOException {
    var vault = new DirectoryVault(directory);
    var older = ObjectName.ofPoint(0, NOW - 3 * DAY);
    put(vault, older, "7");
    put(vault, ObjectName.ofPoint(0, NOW), "9");
    long later = NOW + 400 * DAY;
    assertEquals(List.of(), expired(vault, later, NOW));
    assertEquals(List.of(), expired(vault, NOW, later));
    assertEquals(List.of(older), expired(vault, later, later));
  }

  private static List<ObjectName> expired(
      DirectoryVault vault, long retentionSeconds, long calendarSeconds) throws IOException {
    return Retention.look(
            vault,
            new PlainInventory(vault),
            new RetentionPolicy(
                KEEPING,
                new BackupAges(
                    retentionSeconds * 1000,
                    AlwaysTrustedClock.trustedAt(calendarSeconds * 1000),
                    (_, date) -> date)))
        .expiredPoints();
  }

  @Test
  void periodsDependOnBothTheNumberAndTheDate() {
    long date = NOW - 5 * DAY;
    var period = KEEPING.period(date, date, 5 * DAY);
    assertNotEquals(period, KEEPING.period(NOW, date, 5 * DAY), "a new point with an old date");
    assertNotEquals(
        period, KEEPING.period(date + 1, date + DAY, 4 * DAY), "numbers that only count");
  }

  private void put(DirectoryVault vault, ObjectName name, String text) throws IOException {
    vault.put(name, text.getBytes(StandardCharsets.UTF_8));
    age(name, NOW - 2 * DAY);
  }

  private void age(ObjectName name, long seconds) throws IOException {
    Files.setLastModifiedTime(
        directory.resolve(name.text()), FileTime.from(Instant.ofEpochSecond(seconds)));
  }

  private static int apply(DirectoryVault vault, long now) throws IOException {
    return retention(vault, new PlainInventory(vault), now).apply();
  }

  /// The vault's clock, which dates its files, also shows the given time.
  private static Retention retention(DirectoryVault vault, Inventory inventory, long now)
      throws IOException {
    return new Retention(vault, inventory, TestRetention.at(now, KEEPING), now);
  }

  @Test
  void oldUnreferencedObjectsAreDeleted() throws IOException {
    var vault = new DirectoryVault(directory);
    var old = object(vault, "old", NOW - 2 * DAY);
    var needed = object(vault, "needed", NOW - 2 * DAY);
    var young = object(vault, "young", NOW - HOUR);
    var point = ObjectName.ofPoint(0, NOW - 2 * DAY);
    put(vault, point, "7\n" + needed);

    assertEquals(1, apply(vault, NOW));
    assertFalse(vault.has(old));
    assertTrue(vault.has(needed) && vault.has(young) && vault.has(point));
  }

  /// A node that is killed leaves such drafts behind.
  @Test
  void unfinishedDraftsAreDeleted() throws IOException {
    var vault = new DirectoryVault(directory);
    var drafts = Files.createDirectories(directory.resolve("drafts"));
    for (var age : List.of(HOUR, 2 * DAY)) {
      var draft = Files.createFile(drafts.resolve("draft-" + age));
      Files.setLastModifiedTime(draft, FileTime.from(Instant.ofEpochSecond(NOW - age)));
    }
    apply(vault, NOW);
    try (var left = Files.list(drafts)) {
      assertEquals(List.of(drafts.resolve("draft-" + HOUR)), left.toList());
    }
  }

  @Test
  void aJournalIsDeletedWithThePrecedingPoint() throws IOException {
    var vault = new DirectoryVault(directory);
    long day = NOW - 10 * DAY - NOW % DAY;
    put(vault, ObjectName.ofPoint(3, day), "100"); // only the last point of a day is kept
    put(vault, ObjectName.ofPoint(3, day + HOUR), "200");
    put(vault, ObjectName.ofPoint(3, NOW - 2 * DAY), "300");
    var journals = new ArrayList<ObjectName>();
    var keys = new ArrayList<ObjectName>();
    for (int after = 50; after <= 300; after += 50) {
      var key = new ObjectName(String.format("keys/%032d", after));
      put(vault, key, "wrapped");
      keys.add(key);
      var journal = ObjectName.ofJournal(3, 1, after, after + 50);
      put(vault, journal, key.text());
      journals.add(journal);
    }
    var straddling = ObjectName.ofJournal(3, 2, 180, 210);
    put(vault, straddling, keys.getLast().text());

    assertEquals(1 + 3 + 3, apply(vault, NOW)); // one point, three segments and their keys
    assertEquals(
        List.of(false, false, false, true, true, true), journals.stream().map(vault::has).toList());
    assertEquals(
        List.of(false, false, false, true, true, true), keys.stream().map(vault::has).toList());
    assertTrue(vault.has(straddling));
    assertEquals(0, apply(vault, NOW));
  }

  @Test
  void mergedJournalSegmentsAreDeleted() throws IOException {
    var vault = new DirectoryVault(directory);
    put(vault, ObjectName.ofPoint(3, NOW - 2 * DAY), "10");
    var key = new ObjectName("keys/" + "0".repeat(32));
    put(vault, key, "wrapped");
    for (var span :
        List.of(new Span(10, 11), new Span(11, 12), new Span(12, 13), new Span(9, 12))) {
      put(vault, ObjectName.ofJournal(3, 1, span.after(), span.last()), key.text());
    }
    assertEquals(2, apply(vault, NOW));
    assertTrue(vault.has(ObjectName.ofJournal(3, 1, 9, 12)));
    assertTrue(vault.has(ObjectName.ofJournal(3, 1, 12, 13)));
    assertTrue(vault.has(key));
  }

  @Test
  void anExpiredPointTakesItsOwnObjectsWithItEvenIfTheyAreNew() throws IOException {
    var vault = new DirectoryVault(directory);
    var own = object(vault, "own", NOW);
    var shared = object(vault, "shared", NOW);
    var journal = ObjectName.ofJournal(0, 1, 7, 8);
    put(vault, ObjectName.ofPoint(0, NOW - 400 * DAY), "7\n" + own + "\n" + shared);
    put(vault, ObjectName.ofPoint(0, NOW - 399 * DAY), "9\n" + shared);
    put(vault, journal, "");
    age(journal, NOW);

    apply(vault, NOW);

    assertFalse(vault.has(own));
    assertFalse(vault.has(journal));
    assertTrue(vault.has(shared));
  }

  /// These objects may belong to a restore point that has not arrived yet.
  @ParameterizedTest
  @CsvSource({"24, true", "25, false"})
  void aKeyOrAJournalWithoutAPointIsKeptForADay(int ageHours, boolean isKept) throws IOException {
    var vault = new DirectoryVault(directory);
    var journalKey = new ObjectName("keys/" + "0".repeat(32));
    var key = new ObjectName("keys/" + "1".repeat(32));
    var journal = ObjectName.ofJournal(0, 1, 3, 4);
    put(vault, ObjectName.ofPoint(0, NOW), "9");
    for (var name : List.of(key, journal)) {
      put(vault, name, journalKey.text());
      age(name, NOW - ageHours * HOUR);
    }

    apply(vault, NOW);

    assertEquals(isKept, vault.has(key));
    assertEquals(isKept, vault.has(journal));
  }

  @Test
  void theJournalOfAGroupWithoutAnyPointIsKept() throws IOException {
    var vault = new DirectoryVault(directory);
    put(vault, ObjectName.ofJournal(0, 1, 3, 4), "");

    assertEquals(0, apply(vault, NOW));
  }

  @ParameterizedTest
  @CsvSource({"29, true", "31, false"})
  void aQuarantinedObjectIsKeptForThirtyDays(int ageDays, boolean isKept) throws IOException {
    var vault = new DirectoryVault(directory);
    var damaged = ObjectName.ofPoint(0, NOW);
    vault.quarantine().put(damaged, new byte[1]);
    long asideSeconds = vault.quarantine().modifiedSeconds(damaged);

    apply(vault, asideSeconds + ageDays * DAY);

    assertEquals(isKept, vault.quarantine().has(damaged));
  }

  @ParameterizedTest
  @CsvSource({"1, false", "2, true"})
  void aPointWithAFutureDateAgesByTheRetentionTime(int hoursAhead, boolean expires)
      throws IOException {
    var vault = new DirectoryVault(directory);
    var older = ObjectName.ofPoint(0, NOW);
    put(vault, older, "7");
    put(vault, ObjectName.ofPoint(0, NOW + 1), "9");

    assertEquals(expires, expired(vault, NOW + 400 * DAY, NOW - hoursAhead * HOUR).contains(older));
  }

  /// Each restore point starts a separate history, whose span ID is the point's log index.
  private static Inventory forks(DirectoryVault vault) throws IOException {
    return new PlainInventory(
        vault,
        (name, text) -> {
          if (text.equals("damaged")) {
            throw new IOException("the segment is damaged");
          }
          long index = name.isPoint() ? Long.parseLong(text) : 0;
          var last = name.isPoint() ? position(index, index, name.sequence()) : name.position();
          return Lineage.newBuilder()
              .addSpans(Lineage.Span.newBuilder().setFirstIndex(1).setLast(last))
              .build();
        });
  }

  private static HistoryPosition position(long span, long index, long seconds) {
    return HistoryPosition.newBuilder()
        .setSpan(span)
        .setIndex(index)
        .setTimeMillis(seconds * 1000)
        .build();
  }

  @ParameterizedTest
  @CsvSource({"364, true", "365, false"})
  void anAbandonedHistoryIsKeptForTheLongestPeriodAfterItsLastEntry(int ageDays, boolean isKept)
      throws IOException {
    var vault = new DirectoryVault(directory);
    var current = ObjectName.ofPoint(0, NOW);
    var abandoned = ObjectName.ofPoint(0, NOW - 400 * DAY);
    var journal = ObjectName.ofJournal(0, 1, 30, position(30, 31, NOW - ageDays * DAY));
    put(vault, current, "20");
    put(vault, abandoned, "30");
    put(vault, journal, "");

    var _ = retention(vault, forks(vault), NOW).apply();

    assertTrue(vault.has(current));
    assertEquals(isKept, vault.has(abandoned));
    assertEquals(isKept, vault.has(journal));
  }

  @ParameterizedTest
  @CsvSource({"400, false", "401, true"})
  void anAbandonedHistoryIsKeptWhileItMayBeLocked(int lockDays, boolean isKept) throws IOException {
    var vault = new DirectoryVault(directory);
    var abandoned = ObjectName.ofPoint(0, NOW - 400 * DAY);
    put(vault, ObjectName.ofPoint(0, NOW), "20");
    put(vault, abandoned, "30");

    var inventory = forks(vault);
    var retained =
        new RetainedBackups(
            inventory.points(),
            _ -> true,
            inventory.segments(),
            inventory,
            TestRetention.at(NOW, KEEPING),
            NOW - lockDays * DAY);

    assertEquals(isKept, retained.points().contains(abandoned));
  }

  @ParameterizedTest
  @CsvSource({"intact, false", "damaged, true"})
  void onlyAReadableSegmentReplacesItsParts(String merged, boolean isPartKept) throws IOException {
    var vault = new DirectoryVault(directory);
    var part = ObjectName.ofJournal(0, 1, 30, position(30, 31, NOW + 1));
    put(vault, ObjectName.ofPoint(0, NOW), "30");
    put(vault, part, "intact");
    put(vault, ObjectName.ofJournal(0, 1, 30, position(30, 32, NOW + 2)), merged);

    var _ = retention(vault, forks(vault), NOW + 2).apply();

    assertEquals(isPartKept, vault.has(part));
  }

  @Test
  void aSegmentThatArrivesDuringARunIsJudgedByItsIndexes() throws IOException {
    var vault = new DirectoryVault(directory);
    put(vault, ObjectName.ofPoint(0, NOW), "30");

    var retention = retention(vault, new PlainInventory(vault), NOW);

    assertTrue(retention.needs(ObjectName.ofJournal(0, 1, 30, 31)));
    assertFalse(retention.needs(ObjectName.ofJournal(0, 1, 20, 21)));
    assertTrue(retention.needs(ObjectName.ofJournal(1, 1, 20, 21)), "a group without a point");
  }

  private ObjectName object(DirectoryVault vault, String text, long seconds) throws IOException {
    byte[] hash;
    try (var draft = vault.draft()) {
      draft.write(text.getBytes(StandardCharsets.UTF_8));
      hash = draft.keep();
    }
    var name = ObjectName.ofHash(ByteString.copyFrom(hash));
    age(name, seconds);
    return name;
  }
}
