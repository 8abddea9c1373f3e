package io.swarmdns.server.zones;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.state.ZoneFileInventory;
import io.swarmdns.authority.state.ZoneFileInventory.Status;
import io.swarmdns.zone.check.ZoneChecks;
import io.swarmdns.zone.memory.Region;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.EditError;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.Problem;
import io.swarmdns.zone.text.Problem.Severity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ZoneDirectoryTest {
  @TempDir private Path directory;
  private final NameHash hasher = new NameHash(128);
  private ZoneStore store = new ZoneStore(hasher, new ZoneChecks(hasher));
  private @Nullable ZoneDirectory zones;

  private ZoneFileLayout files(String suffix) {
    return new ZoneFileLayout(directory, List.of(), suffix);
  }

  private LoadReport load() throws InterruptedException {
    if (zones == null) {
      zones =
          new ZoneDirectory(
              files(".zone"), 2, store, ZoneImageCache.open(null), InstantSource.system());
    }
    return zones.load(_ -> false);
  }

  private void write(String file, String text) throws IOException {
    var path = directory.resolve(file);
    Files.createDirectories(path.getParent());
    Files.writeString(path, text);
  }

  private static String zone(int serial) {
    return """
    $TTL 300
    @ SOA ns hostmaster %d 3600 300 86400 300
    @ NS ns
    ns A 192.0.2.1
    """
        .formatted(serial);
  }

  private int serial(String origin) {
    try (var lease = store.lease(ZoneId.ofOrigin(origin)).orElseThrow()) {
      return lease.get().serial();
    }
  }

  private boolean isServed(String origin) {
    return store.current().get(ZoneId.ofOrigin(origin)) != null;
  }

  private static boolean hasProblem(LoadReport report, Severity severity, String text) {
    return report.problems().stream()
        .filter(problem -> problem.severity() == severity)
        .map(Problem::toString)
        .anyMatch(line -> line.contains(text));
  }

  /// Appends to the file during each of the next `times` reads. The hook is the clock, which the
  /// zone checks read after the file has been parsed.
  private void changeWhileItIsRead(String file, int times) {
    var left = new AtomicInteger(times);
    InstantSource clock =
        () -> {
          if (left.getAndDecrement() > 0) {
            append(directory.resolve(file));
          }
          return Instant.now();
        };
    zones = new ZoneDirectory(files(".zone"), 2, store, ZoneImageCache.open(null), clock);
  }

  private static void append(Path file) {
    try {
      Files.writeString(file, "more A 192.0.2.2\n", StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void theInventoryNamesTheZonesThatHaveAFileButAreNotServed() throws Exception {
    var all =
        new ZoneDirectory(files("*"), 2, store, ZoneImageCache.open(null), InstantSource.system());
    assertEquals(ZoneFileInventory.LOADING, all.inventory());
    all.load(_ -> false);
    assertEquals(ZoneFileInventory.NONE, all.inventory(), "the directory is empty");

    write("good.example.zone", zone(1));
    write("typo.example.zone", zone(1) + "mail A 192.0.2.256\n");
    write("db.empty.example", "");
    all.load(_ -> false);
    var rejected = Set.of(ZoneId.ofOrigin("typo.example."), ZoneId.ofOrigin("empty.example."));
    assertEquals(new ZoneFileInventory(Status.COMPLETE, rejected), all.inventory());

    Files.move(directory, directory.resolveSibling(directory.getFileName() + "-away"));
    all.load(_ -> false);
    Files.move(directory.resolveSibling(directory.getFileName() + "-away"), directory);
    assertEquals(Status.INCOMPLETE, all.inventory().status());
  }

  @Test
  void unlikelyZoneNamesAreReportedByTheFirstLoad() throws Exception {
    write("db.192.168.1", zone(1));
    write("db.local", zone(1));
    write("lan.zone", zone(1));
    zones =
        new ZoneDirectory(files("*"), 2, store, ZoneImageCache.open(null), InstantSource.system());
    var report = load();
    assertTrue(hasProblem(report, Severity.WARNING, "db.192.168.1, and ends in a number"));
    assertTrue(hasProblem(report, Severity.WARNING, "db.local, and has only one label"));
    assertFalse(hasProblem(report, Severity.WARNING, "lan.zone"));
    assertFalse(hasProblem(load(), Severity.WARNING, "was derived"));
  }

  @Test
  void aFileThatIsBeingWrittenIsNotServed() throws Exception {
    write("example.org.zone", zone(1));
    changeWhileItIsRead("example.org.zone", 3);
    assertTrue(
        hasProblem(load(), Severity.ERROR, "the file kept changing while it was being read"));
    assertFalse(isServed("example.org."));
    assertEquals(1, load().loaded());
    assertTrue(isServed("example.org."));
  }

  @Test
  void aFileThatHasChangedWhileItWasReadIsReadAgain() throws Exception {
    write("example.org.zone", zone(1));
    changeWhileItIsRead("example.org.zone", 1);
    var report = load();
    assertEquals(0, report.failed());
    assertEquals(4, report.records()); // includes the appended record
  }

  @Test
  void theRootZoneLoadsFromTheFileThatSwarmctlExports() throws Exception {
    write("@.zone", zone(3));
    var report = load();
    assertEquals(1, report.loaded(), report.problems().toString());
    assertEquals(3, serial("."));
  }

  @Test
  void everyZoneOfTheDirectoryIsServed() throws Exception {
    write("Example.ORG.zone", zone(1));
    write("customers/a/example.net.zone", zone(2));
    write("..zone", zone(3));
    write("0\\0472.2.0.192.in-addr.arpa.zone", zone(4));
    var report = load();
    assertEquals(4, report.loaded(), report.problems().toString());
    assertEquals(12, report.records());
    assertEquals(1, serial("example.org"));
    assertEquals(2, serial("example.net"));
    assertEquals(3, serial("."));
    assertEquals(4, serial("0/2.2.0.192.in-addr.arpa"));
  }

  @Test
  void otherFilesAreIgnored() throws Exception {
    write("example.org.zone~", "garbage");
    write("README", "garbage");
    write(".example.org.zone", "garbage");
    write(".git/example.org.zone", "garbage");
    var report = load();
    assertEquals(0, report.loaded() + report.failed());
    assertEquals(List.of(), report.problems());
  }

  @Test
  void zoneFilesWithOtherSuffixesAreReportedOnce() throws Exception {
    write("a.test.zone", zone(1));
    write("db.b.test", zone(1));
    write("common.inc", "www A 192.0.2.1\n");
    assertTrue(
        hasProblem(
            load(),
            Severity.WARNING,
            "skipped because their names do not end in .zone: db.b.test ("));
    assertFalse(hasProblem(load(), Severity.WARNING, "db.b.test"));
    assertFalse(isServed("b.test."));
  }

  @Test
  void fileNamesOfOtherServersAreAccepted() throws Exception {
    for (var name :
        List.of(
            "db.a.test", "b.test.db", "c.test.hosts", "D.test.ZONE", "e.test", "b\u00fc.test.db")) {
      write(name, zone(1));
    }
    write("e.test.zone", zone(2));
    for (var copy : List.of("f.test.db~", "g.test.bak", "h.test.db.dpkg-old", "i.test.jnl")) {
      write(copy, zone(1));
    }
    write("named.conf", "options { directory \"/var/named\"; };\n");
    zones =
        new ZoneDirectory(files("*"), 2, store, ZoneImageCache.open(null), InstantSource.system());
    assertEquals(6, load().loaded());
    for (var origin : List.of("a.test.", "b.test.", "c.test.", "d.test.", "xn--b-eha.test.")) {
      assertTrue(isServed(origin), origin);
    }
    assertEquals(2, serial("e.test."), "the file NAME.zone must take precedence");
    write("db.a.test", "; being written\n");
    assertTrue(
        hasProblem(
            load(), Severity.ERROR, "the zone file of a.test. no longer contains a SOA record"));
    assertTrue(isServed("a.test."));
    Files.delete(directory.resolve("db.a.test"));
    load();
    assertFalse(isServed("a.test."));
  }

  @Test
  void includedFilesAreFoundFromTheDirectoryAndFromTheirFile(@TempDir Path beside)
      throws Exception {
    write("common/a.inc", "a A 192.0.2.1\n");
    write("customers/b.inc", "b A 192.0.2.2\n");
    Files.writeString(beside.resolve("c.inc"), "c A 192.0.2.3\n");
    write(
        "customers/x.test.zone",
        zone(1) + "$INCLUDE common/a.inc\n$INCLUDE b.inc\n$INCLUDE c.inc\n");
    zones =
        new ZoneDirectory(
            new ZoneFileLayout(directory, List.of(beside), ".zone"),
            1,
            store,
            ZoneImageCache.open(null),
            InstantSource.system());
    var report = load();
    assertEquals(1, report.loaded(), report.problems().toString());
  }

  @Test
  void aBadZoneIsReportedWithItsLineAndOthersLoad() throws Exception {
    write("bad.test.zone", zone(1) + "www A 192.0.2.300\n");
    write("nothing.test.zone", "");
    write("good.test.zone", zone(1));
    var report = load();
    assertEquals(1, report.loaded());
    assertEquals(2, report.failed());
    assertTrue(isServed("good.test"));
    assertFalse(isServed("bad.test"));
    assertTrue(
        hasProblem(report, Severity.ERROR, "bad.test.zone:5: error: "),
        report.problems()::toString);
    var failed = report.failures().stream().map(each -> each.zone().toString()).sorted().toList();
    assertEquals(List.of("bad.test.", "nothing.test."), failed);
  }

  @Test
  void onlyFilesThatHaveChangedAreReadAgain() throws Exception {
    write("a.test.zone", zone(1));
    write("b.test.zone", zone(1));
    load();
    var idle = load();
    assertEquals(0, idle.loaded());
    assertEquals(2, idle.unchanged());
    write("a.test.zone", zone(10));
    write("c.test.zone", zone(1));
    var report = load();
    assertEquals(2, report.loaded());
    assertEquals(1, report.unchanged());
    assertEquals(10, serial("a.test"));
    assertTrue(isServed("c.test"));
  }

  /// Replaces a file like a deployment tool that gives all files the same modification time. The
  /// file system may also reuse the inode.
  private void deploy(String file, String text) throws IOException {
    var whole = directory.resolve(".new");
    Files.writeString(whole, text);
    Files.setLastModifiedTime(whole, FileTime.fromMillis(1000));
    Files.move(whole, directory.resolve(file), StandardCopyOption.REPLACE_EXISTING);
  }

  @Test
  void aFileOfTheSameSizeTimeAndInodeIsReadAgainWhenItHasChanged() throws Exception {
    deploy("a.test.zone", zone(1));
    load();
    for (int serial = 2; serial < 9; serial += 2) {
      deploy("a.test.zone", zone(serial));
      deploy("a.test.zone", zone(serial + 1));
      assertEquals(1, load().loaded());
      assertEquals(serial + 1, serial("a.test"));
    }
    var file = directory.resolve("a.test.zone");
    Files.writeString(file, zone(0));
    Files.setLastModifiedTime(file, FileTime.fromMillis(1000));
    assertEquals(1, load().loaded());
    assertEquals(0, serial("a.test"));
  }

  @Test
  void anIncludedFileOfTheSameSizeTimeAndInodeIsReadAgainWhenItHasChanged() throws Exception {
    write("a.test.zone", zone(1) + "$INCLUDE web\n");
    write("web", "www A 192.0.2.2\n");
    Files.setLastModifiedTime(directory.resolve("web"), FileTime.fromMillis(1000));
    load();
    write("web", "ftp A 192.0.2.2\n");
    Files.setLastModifiedTime(directory.resolve("web"), FileTime.fromMillis(1000));
    assertEquals(1, load().loaded());
    assertEquals(1, load().unchanged());
  }

  @Test
  void aPermissionChangeCausesNoWarning() throws Exception {
    write("a.test.zone", zone(7));
    load();
    Files.setPosixFilePermissions(
        directory.resolve("a.test.zone"), PosixFilePermissions.fromString("r--r--r--"));
    var report = load();
    assertEquals(1, report.loaded());
    assertEquals(0, report.problemCount(), report.problems().toString());
  }

  @Test
  void aBadChangeKeepsTheOldVersionUntilFixed() throws Exception {
    write("a.test.zone", zone(1));
    load();
    write("a.test.zone", zone(2) + "www A nonsense\n");
    assertEquals(1, load().failed());
    assertEquals(1, serial("a.test"));
    assertEquals(
        1, load().failed(), "the error must be reported again, even though the file is unchanged");
    write("a.test.zone", zone(3));
    assertEquals(1, load().loaded());
    assertEquals(3, serial("a.test"));
  }

  @Test
  void aZoneIsReadAgainWhenAFileThatItIncludesHasChanged() throws Exception {
    write("a.test.zone", zone(1) + "$INCLUDE common/web\n");
    write("common/web", "www A 192.0.2.2\n");
    assertEquals(4, load().records());
    write("common/web", "www A 192.0.2.2\nwww A 192.0.2.3\n");
    assertEquals(5, load().records());
    Files.delete(directory.resolve("common/web"));
    assertEquals(1, load().failed());
    assertEquals(1, serial("a.test"));
    write("common/web", "www A 192.0.2.2\n");
    assertEquals(4, load().records());
    assertEquals(1, load().unchanged());
  }

  @Test
  void aZoneWhoseFileIsGoneIsNoLongerServed() throws Exception {
    write("a.test.zone", zone(1));
    write("b.test.zone", zone(1));
    load();
    Files.delete(directory.resolve("a.test.zone"));
    assertEquals(1, load().removed());
    assertFalse(isServed("a.test"));
    assertTrue(isServed("b.test"));
    write("a.test.zone", zone(1));
    assertEquals(1, load().loaded());
    assertTrue(isServed("a.test"));
  }

  @Test
  void aZoneWhoseFileHasMovedStays() throws Exception {
    write("a.test.zone", zone(1));
    load();
    write("moved/a.test.zone", zone(2));
    Files.delete(directory.resolve("a.test.zone"));
    var report = load();
    assertEquals(0, report.removed());
    assertEquals(2, serial("a.test"));
  }

  @Test
  void anEmptyOrAbsentDirectoryRemovesNothing() throws Exception {
    write("a.test.zone", zone(1));
    load();
    Files.delete(directory.resolve("a.test.zone"));
    var empty = load();
    assertEquals(0, empty.removed());
    assertTrue(hasProblem(empty, Severity.ERROR, "all zones are kept unchanged"));
    Files.delete(directory);
    var absent = load();
    assertEquals(0, absent.removed());
    assertTrue(hasProblem(absent, Severity.ERROR, "cannot read"));
    assertTrue(isServed("a.test"));
  }

  @Test
  void ofTwoFilesForAZoneTheFirstInOrderIsRead() throws Exception {
    write("b/a.test.zone", zone(2));
    write("a/a.test.zone", zone(1));
    write("c/A.test.zone", zone(3));
    var report = load();
    assertEquals(1, serial("a.test"));
    assertEquals(1, report.loaded());
    assertEquals(2, report.problemCount());
    assertTrue(
        hasProblem(
            report,
            Severity.ERROR,
            "the file is skipped because zone a.test. is already loaded from"));
  }

  @Test
  void aFileWithAnInvalidZoneNameIsReported() throws Exception {
    write("a..test.zone", zone(1));
    assertTrue(
        hasProblem(
            load(), Severity.ERROR, "a..test.zone: error: the file name is not a valid zone name"));
  }

  @Test
  void directoriesBeyondTheDepthAreReported() throws Exception {
    write("1/2/3/4/5/6/7/deep.test.zone", zone(1));
    write("1/2/3/4/5/6/7/8/deeper.test.zone", zone(1));
    var report = load();
    assertTrue(isServed("deep.test"));
    assertFalse(isServed("deeper.test"));
    assertTrue(hasProblem(report, Severity.ERROR, "nested more than 8 levels deep"));
  }

  @Test
  void linksOutOfTheDirectoryAreRefused(@TempDir Path elsewhere) throws Exception {
    Files.writeString(elsewhere.resolve("a.test.zone"), zone(1));
    Files.createSymbolicLink(directory.resolve("a.test.zone"), elsewhere.resolve("a.test.zone"));
    write(".data/b.test.zone", zone(1));
    Files.createSymbolicLink(directory.resolve("b.test.zone"), Path.of(".data/b.test.zone"));
    var report = load();
    assertFalse(isServed("a.test"));
    assertTrue(isServed("b.test"));
    assertTrue(hasProblem(report, Severity.ERROR, "outside"));
  }

  @Test
  void aSerialThatDoesNotIncreaseCausesAWarning() throws Exception {
    write("a.test.zone", zone(7));
    load();
    write("a.test.zone", zone(7) + "www A 192.0.2.9\n");
    assertTrue(hasProblem(load(), Severity.WARNING, "serial is still 7"));
    write("a.test.zone", zone(6));
    assertTrue(
        hasProblem(
            load(), Severity.WARNING, "SOA serial 6 is not greater than the previous serial 7"));
    write("a.test.zone", zone(8));
    assertEquals(0, load().problemCount());
  }

  @Test
  void aZoneRejectedByTheStoreDoesNotAffectOthers() throws Exception {
    store = new ZoneStore(hasher, new RejectOneZone(DomainName.parse("b.test")));
    for (var origin : List.of("a", "b", "c")) {
      write(origin + ".test.zone", zone(1));
    }
    var report = load();
    assertEquals(2, report.loaded());
    assertEquals(1, report.failed());
    assertTrue(isServed("a.test") && isServed("c.test") && !isServed("b.test"));
    assertTrue(hasProblem(report, Severity.ERROR, "b.test. is not wanted"));
  }

  @Test
  void anInterruptedLoadLeavesNothingBehindAndCanBeRepeated() throws Exception {
    for (int i = 0; i < 300; i++) {
      write("z" + i + ".test.zone", zone(1));
    }
    long before = Region.bytesInUse();
    Thread.currentThread().interrupt();
    assertThrows(InterruptedException.class, this::load);
    assertEquals(before, Region.bytesInUse());
    assertEquals(0, store.current().size());
    assertEquals(300, load().loaded());
  }

  @Test
  void fiveThousandSmallZonesAreLoadedAndFoundUnchanged() throws Exception {
    for (int i = 0; i < 5_000; i++) {
      write("d" + i % 50 + "/z" + i + ".test.zone", zone(i));
    }
    var report = load();
    assertEquals(5_000, report.loaded());
    assertEquals(5_000, store.current().size());
    assertEquals(4_321, serial("z4321.test"));
    // The limit is generous: the load takes less than two seconds on an idle machine.
    assertTrue(report.duration().toSeconds() < 60, report::toString);
    assertEquals(5_000, load().unchanged());
  }

  private record RejectOneZone(DomainName refused) implements ZoneValidator {
    @Override
    public List<EditError> errors(ZoneVersion version) {
      return version.origin().equals(refused)
          ? List.of(EditError.ofZone(refused + " is not wanted"))
          : List.of();
    }

    @Override
    public List<EditError> errorsAt(ZoneVersion version, List<DomainName> edited) {
      return errors(version);
    }
  }
}
