package io.swarmdns.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeout;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogMember.Vote;
import io.swarmdns.raft.log.LogRole;
import io.swarmdns.raft.log.LogUnavailableException;
import io.swarmdns.raft.log.MemberChange;
import io.swarmdns.raft.log.RecordingMachine;
import io.swarmdns.raft.ratis.RatisRecovery.Damage;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests how the replicated log handles corrupt files and a nearly full disk.
@Tag("slow")
final class RatisDamageTest {
  private static final int SEGMENT_HEADER_BYTES = 8;

  @TempDir Path directory;
  private RatisCluster cluster;

  @BeforeEach
  void make() throws Exception {
    cluster = new RatisCluster(directory, options -> options);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private void propose(String id, String text) throws Exception {
    cluster.log(id).propose(text.getBytes(StandardCharsets.UTF_8)).get(90, TimeUnit.SECONDS);
  }

  private Path openSegment(String id) throws IOException {
    try (var files = Files.list(cluster.directory(id).current())) {
      return files
          .filter(path -> path.getFileName().toString().startsWith("log_inprogress_"))
          .findFirst()
          .orElseThrow();
    }
  }

  private static int used(byte[] bytes) {
    int used = bytes.length;
    while (bytes[used - 1] == 0) {
      used--;
    }
    return used;
  }

  private static void flip(Path path, long offset) throws IOException {
    try (var file = new RandomAccessFile(path.toFile(), "rw")) {
      file.seek(offset);
      int b = file.read();
      file.seek(offset);
      file.write(b ^ 0x10);
    }
  }

  /// Simulates a power failure during a write: appends the first bytes of an entry, followed by the
  /// zeros of preallocated space.
  private void tear(String id) throws IOException {
    var path = openSegment(id);
    try (var file = new RandomAccessFile(path.toFile(), "rw")) {
      long end = new SegmentFile(path, firstOf(path), java.util.OptionalLong.empty()).read().end();
      file.seek(end);
      file.write(new byte[] {(byte) 0xc8, 0x01, 8, 1, 16, 99, 26, 77});
      file.write(new byte[1 << 20]);
    }
  }

  private static long firstOf(Path path) {
    String name = path.getFileName().toString();
    return Long.parseLong(name.substring(name.lastIndexOf('_') + 1));
  }

  @Test
  void strayFilesAreKeptAndDoNotStopTheLog() throws Exception {
    cluster.start(1);
    propose("n0", "one");
    cluster.stop("n0");
    var files = cluster.directory("n0");
    var segment = openSegment("n0");
    var moved =
        List.of(
            Files.copy(segment, Path.of(segment + ".bak")),
            Files.createFile(Path.of(segment + ".empty")),
            Files.copy(segment, files.current().resolve("log_0-99999999999999999999")),
            Files.copy(
                segment, Files.createDirectories(files.snapshots()).resolve("snapshot.1_1.bak")));
    var ignored =
        List.of(
            Files.copy(segment, files.current().resolve("log_0-1.bak")),
            Files.copy(segment, Path.of(segment + "~")),
            Files.createDirectory(files.log().resolve("sm.tmp.bak")),
            Files.createDirectory(Path.of(files.log() + ".bak")));
    var stray = Files.createDirectory(files.root().resolve("stray"));
    var earlier = Files.writeString(stray.resolve(segment.getFileName() + ".bak"), "earlier");

    cluster.restart("n0");
    cluster.leader();
    propose("n0", "two");

    assertEquals(List.of("one", "two"), cluster.machine("n0").texts());
    assertFalse(cluster.log("n0").status().health() instanceof LogHealth.Repaired);
    ignored.forEach(path -> assertTrue(Files.exists(path), path::toString));
    moved.forEach(
        path -> assertTrue(Files.exists(stray.resolve(path.getFileName())), path::toString));
    assertEquals("earlier", Files.readString(earlier));
    assertTrue(Files.exists(Path.of(earlier + "-1")));
  }

  @Test
  void anotherLogInTheSameDirectoryIsNamed() throws Exception {
    cluster.start(1);
    cluster.stop("n0");
    var files = cluster.directory("n0");
    var other = files.storage().resolve(new UUID(1, 2).toString());
    RatisCluster.copy(files.log(), other);

    var failure = assertThrows(IOException.class, () -> cluster.restart("n0"));

    assertFalse(failure instanceof LogLostException);
    assertTrue(failure.toString().contains(other + " is the log of another"), failure::toString);
  }

  @Test
  void aTornLastEntryIsCutOff() throws Exception {
    cluster.start(1);
    propose("n0", "one");
    propose("n0", "two");
    cluster.kill("n0");
    tear("n0");
    cluster.restart("n0");
    assertInstanceOf(LogHealth.Repaired.class, cluster.log("n0").status().health());
    cluster.await("the intact entries are applied", () -> cluster.machine("n0").size() == 2);
    cluster.leader();
    propose("n0", "three");
    assertEquals(List.of("one", "two", "three"), cluster.machine("n0").texts());
  }

  @Test
  void aFileThatEndsInsideAnEntryIsCutOff() throws Exception {
    cluster.start(1);
    propose("n0", "one");
    cluster.kill("n0");
    var path = openSegment("n0");
    long end = new SegmentFile(path, firstOf(path), java.util.OptionalLong.empty()).read().end();
    try (var file = new RandomAccessFile(path.toFile(), "rw")) {
      file.setLength(end);
      file.seek(end);
      file.write(new byte[] {(byte) 0xc8, 0x01, 8, 1, 16});
    }
    cluster.restart("n0");
    assertInstanceOf(LogHealth.Repaired.class, cluster.log("n0").status().health());
    cluster.await("the intact entries are applied", () -> cluster.machine("n0").size() == 1);
  }

  @Test
  void aFlippedBitLosesTheLogAndNothingIsDeleted() throws Exception {
    cluster.start(1);
    for (int i = 0; i < 20; i++) {
      propose("n0", "entry " + i);
    }
    cluster.awaitHardStateSynced("n0");
    cluster.kill("n0");
    var path = openSegment("n0");
    byte[] bytes = Files.readAllBytes(path);
    flip(path, used(bytes) / 2);
    byte[] damaged = Files.readAllBytes(path);
    var lost = assertThrows(LogLostException.class, () -> cluster.restart("n0"));
    assertTrue(lost.toString().contains(path.toString()), lost.toString());
    assertTrue(java.util.Arrays.equals(damaged, Files.readAllBytes(path)));
    var aside = RatisLog.moveAside(cluster.node("n0").options);
    assertTrue(Files.exists(aside.resolve("current").resolve(path.getFileName())));
  }

  @Test
  void aFlippedBitInTheLastEntryLosesTheLogToo() throws Exception {
    cluster.start(1);
    long index =
        cluster
            .log("n0")
            .propose("acknowledged".getBytes(StandardCharsets.UTF_8))
            .get(90, TimeUnit.SECONDS);
    // Ratis records the commit in one more entry, which must be synced too.
    cluster.await(
        "the commit is in the log", () -> cluster.log("n0").status().committedIndex() > index);
    cluster.awaitHardStateSynced("n0");
    cluster.kill("n0");
    var path = openSegment("n0");
    flip(path, used(Files.readAllBytes(path)) - 8);
    assertThrows(LogLostException.class, () -> cluster.restart("n0"));
  }

  @Test
  void aDamagedHeaderLosesTheLog() throws Exception {
    cluster.start(1);
    propose("n0", "one");
    cluster.awaitHardStateSynced("n0");
    cluster.kill("n0");
    flip(openSegment("n0"), SEGMENT_HEADER_BYTES / 2);
    assertThrows(LogLostException.class, () -> cluster.restart("n0"));
  }

  @Test
  void aMissingSegmentLosesTheLog() throws Exception {
    cluster.start(1);
    for (int i = 0; i < 40; i++) {
      propose("n0", "x".repeat(1_000_000));
    }
    cluster.kill("n0");
    try (var files = Files.list(cluster.directory("n0").current())) {
      var closed =
          files.filter(path -> path.getFileName().toString().matches("log_\\d+-\\d+")).toList();
      assertTrue(closed.size() >= 2, closed.toString());
      Files.delete(closed.getFirst());
    }
    assertThrows(LogLostException.class, () -> cluster.restart("n0"));
  }

  @Test
  void aNodeThatLostItsLogComesBackUnderANewId() throws Exception {
    var ids = cluster.start(3);
    String leader = cluster.leader();
    for (int i = 0; i < 20; i++) {
      cluster.propose("entry " + i);
    }
    String broken = ids.stream().filter(id -> !id.equals(leader)).findFirst().orElseThrow();
    cluster.await("the entries are applied", () -> cluster.machine(broken).size() == 20);
    cluster.awaitHardStateSynced(broken);
    cluster.kill(broken);
    var path = openSegment(broken);
    flip(path, used(Files.readAllBytes(path)) / 2);
    assertThrows(LogLostException.class, () -> cluster.restart(broken));
    RatisLog.moveAside(cluster.node(broken).options);
    var listener = cluster.join(broken + "-again");
    cluster.change(new MemberChange.Add(listener));
    cluster.change(new MemberChange.Replace(broken, listener.peerId(), LogMember.Vote.VOTER));
    cluster.propose("after");
    cluster.await("all entries are applied", () -> cluster.machine(listener.peerId()).size() == 21);
    assertEquals(3, cluster.log(cluster.leader()).members().size());
  }

  /// The leader keeps contacting the former peer ID at the same address, where the new peer now
  /// responds. The new peer must still catch up, even from a snapshot.
  @Test
  void aNodeThatLostALargeLogCatchesUpAtTheSameAddress() throws Exception {
    // The log is purged once it is twice this size.
    var snapshots = new RatisLogOptions.Snapshots(20_000, 16L << 20);
    cluster = new RatisCluster(directory, options -> options.with(snapshots));
    cluster.start(3);
    String leader = cluster.leader();
    String lost = leader.equals("n2") ? "n1" : "n2";
    int entries = 0;
    while (SegmentFile.all(cluster.directory(leader).current()).getFirst().first() == 0) {
      for (int i = 0; i < 20; i++) {
        cluster.propose("x".repeat(1_000_000));
        entries++;
      }
      snapshot(leader);
    }
    cluster.stop(lost);
    var listener = cluster.joinInPlaceOf(lost, "again");
    cluster.change(new MemberChange.Add(listener));
    cluster.change(new MemberChange.Replace(lost, "again", LogMember.Vote.VOTER));
    cluster.propose("after");
    int all = entries + 1;
    cluster.await("all entries are applied", () -> cluster.machine("again").size() == all);
  }

  @Test
  void aSoleVoterSurvivesAnEmptyMetaFile() throws Exception {
    cluster.start(1);
    propose("n0", "one");
    long term = cluster.log("n0").status().term();
    cluster.stop("n0");
    Files.write(cluster.directory("n0").meta(), new byte[0]);
    cluster.restart("n0");
    assertInstanceOf(LogHealth.Repaired.class, cluster.log("n0").status().health());
    cluster.leader();
    assertTrue(cluster.log("n0").status().term() > term);
    propose("n0", "two");
    assertEquals(List.of("one", "two"), cluster.machine("n0").texts());
  }

  @Test
  void aVoterAmongOthersMustNotForgetItsVote() throws Exception {
    cluster.start(3);
    cluster.stop("n1");
    Files.write(cluster.directory("n1").meta(), new byte[0]);
    Files.delete(cluster.directory("n1").hardState());
    assertThrows(LogLostException.class, () -> cluster.restart("n1"));
  }

  @Test
  void aDamagedConfigurationIsRestoredFromTheLog() throws Exception {
    cluster.start(3);
    cluster.propose("one");
    cluster.await("the configuration is applied", () -> cluster.machine("n1").size() == 1);
    cluster.stop("n1");
    Files.write(cluster.directory("n1").configuration(), new byte[] {1, 2, 3});
    cluster.restart("n1");
    assertInstanceOf(LogHealth.Repaired.class, cluster.log("n1").status().health());
    cluster.await("the entries are applied", () -> cluster.machine("n1").size() == 1);
    assertEquals(3, cluster.log("n1").members().size());
  }

  /// A full disk can leave both files empty.
  @Test
  void anEmptyFileOfInitialMembersIsIgnored() throws Exception {
    cluster.start(1);
    cluster.propose("one");
    cluster.stop("n0");
    Files.write(cluster.directory("n0").configuration(), new byte[0]);
    Files.write(cluster.directory("n0").initialMembers(), new byte[0]);
    cluster.restart("n0");
    cluster.propose("two");
    assertEquals(List.of("one", "two"), cluster.machine("n0").texts());
  }

  /// The corrupt membership file can still be parsed, but lists a node that does not exist.
  @Test
  void aFlippedBitInTheConfigurationIsDetected() throws Exception {
    cluster.start(3);
    cluster.propose("one");
    cluster.await("the configuration is applied", () -> cluster.machine("n1").size() == 1);
    cluster.stop("n1");
    var list = cluster.directory("n1").configuration();
    String text = new String(Files.readAllBytes(list), StandardCharsets.ISO_8859_1);
    flip(list, text.lastIndexOf("127.0.0.1"));
    cluster.restart("n1");
    assertInstanceOf(LogHealth.Repaired.class, cluster.log("n1").status().health());
    cluster.await("the entries are applied", () -> cluster.machine("n1").size() == 1);
  }

  @Test
  void aFlippedBitIsDetectedIfTheNewestConfigurationWasNotYetApplied() throws Exception {
    cluster.start(1);
    propose("n0", "one");
    var list = cluster.directory("n0").configuration();
    byte[] earlier = Files.readAllBytes(list);
    cluster.change(new MemberChange.Add(cluster.join("n1")));
    cluster.stop("n0");
    Files.write(list, earlier);
    flip(list, new String(earlier, StandardCharsets.ISO_8859_1).lastIndexOf("127.0.0.1"));
    cluster.restart("n0");
    assertInstanceOf(LogHealth.Repaired.class, cluster.log("n0").status().health());
  }

  @Test
  void theConfigurationCanBeRepairedRepeatedly() throws Exception {
    cluster.start(1);
    for (int round = 1; round <= 3; round++) {
      cluster.stop("n0");
      Files.write(cluster.directory("n0").configuration(), new byte[0]);
      cluster.restart("n0");
      assertInstanceOf(LogHealth.Repaired.class, cluster.log("n0").status().health());
      cluster.leader();
      propose("n0", "entry " + round);
      assertEquals(round, cluster.machine("n0").size());
    }
  }

  @Test
  void aSoleVoterIsRecoveredWithoutAConfiguration() throws Exception {
    var options = cluster.options("n0");
    var self = new LogMember("n0", "127.0.0.1", options.port(), Vote.VOTER);
    var machine = new RecordingMachine();
    LogSeeder.seed(options.directory(), options.group(), self, machine.snapshot().orElseThrow());
    var log = new LogDirectory(options.directory(), options.group());
    Files.write(log.configuration(), new byte[0]);
    var lost = assertThrows(LogLostException.class, () -> RatisLog.restart(options, machine));
    assertTrue(String.valueOf(lost.getMessage()).contains("the membership file"), lost.toString());
    RatisRecovery.makeOnlyVoter(
        options.directory(), options.group(), self, Damage.REFUSED, List::of);
    try (var opened = RatisLog.restart(options, machine)) {
      cluster.await(
          "the recovered node is the leader", () -> opened.status().role() == LogRole.LEADER);
      assertEquals(Set.of(self), opened.members());
    }
  }

  @Test
  void aDamagedSnapshotFallsBackToThePreviousOne() throws Exception {
    cluster.start(1);
    for (int round = 0; round < 2; round++) {
      for (int i = 0; i < 30; i++) {
        propose("n0", "entry " + round + "/" + i);
      }
      snapshot("n0");
    }
    propose("n0", "after");
    cluster.stop("n0");
    var files = new SnapshotStore(cluster.directory("n0")).scan();
    assertEquals(2, files.size());
    flip(files.getFirst().path(), SnapshotFile.HEADER_BYTES + 100);
    cluster.restart("n0");
    cluster.await("all entries are applied", () -> cluster.machine("n0").size() == 61);
    assertEquals(1, cluster.machine("n0").restores());
    // With both snapshots corrupt, the node replays the whole log. The log is still complete,
    // because only whole segments before the older snapshot are purged.
    cluster.kill("n0");
    flip(files.getLast().path(), SnapshotFile.HEADER_BYTES + 100);
    cluster.restart("n0");
    cluster.await("all entries are applied", () -> cluster.machine("n0").size() == 61);
    assertEquals(0, cluster.machine("n0").restores());
  }

  /// The log may be purged only up to the older snapshot, although Ratis already has the index of
  /// the newer snapshot.
  @Test
  void aLogWithTwoSnapshotsContinuesAfterARestart() throws Exception {
    cluster.start(1);
    for (int round = 0; round < 2; round++) {
      for (int i = 0; i < 10; i++) {
        propose("n0", "before " + round + "/" + i);
      }
      snapshot("n0");
    }
    cluster.kill("n0");
    cluster.restart("n0");
    cluster.leader();
    for (int i = 0; i < 40; i++) {
      propose("n0", "after " + i);
    }
    assertInstanceOf(LogHealth.Ok.class, cluster.log("n0").status().health());
    assertEquals(60, cluster.machine("n0").size());
  }

  /// The truncated segment file ends before the last entry that the snapshot covers.
  @Test
  void aLogShorterThanItsSnapshotContinuesAfterTheSnapshot() throws Exception {
    cluster.start(1);
    for (int i = 0; i < 10; i++) {
      propose("n0", "entry " + i);
    }
    snapshot("n0");
    propose("n0", "behind it");
    cluster.kill("n0");
    try (var file = new RandomAccessFile(openSegment("n0").toFile(), "rw")) {
      file.setLength(SEGMENT_HEADER_BYTES + 100);
    }
    for (int round = 0; round < 2; round++) {
      cluster.restart("n0");
      cluster.leader();
      propose("n0", "after " + round);
      assertEquals(11 + round, cluster.machine("n0").size());
      cluster.kill("n0");
    }
  }

  private void snapshot(String id) throws Exception {
    long applied = cluster.log(id).status().appliedIndex();
    cluster.log(id).requestSnapshot();
    cluster.await(
        "the snapshot is written", () -> cluster.log(id).status().snapshotIndex() >= applied);
  }

  @Test
  void anEntryThatCannotBeAppliedStopsTheLogAndItCanBeOpenedAgain() throws Exception {
    cluster.start(1);
    var node = cluster.node("n0");
    propose("n0", "one");
    node.machine.poison("bad");
    var failure =
        assertThrows(java.util.concurrent.ExecutionException.class, () -> propose("n0", "bad"));
    assertInstanceOf(io.swarmdns.raft.log.OutcomeUnknownException.class, failure.getCause());
    cluster.await(
        "the log has stopped",
        () -> cluster.log("n0").status().health() instanceof LogHealth.Stopped);
    assertEquals(LogRole.NONE, cluster.log("n0").status().role());
    node.machine.poison("");
    node.log.reopen();
    cluster.leader();
    propose("n0", "two");
    assertEquals(List.of("one", "bad", "two"), node.machine.texts());
  }

  @Test
  void aLogThatFailsWhileItIsClosedIsOpenedAgain() throws Exception {
    cluster.start(1);
    var node = cluster.node("n0");
    var machine = node.machine;
    machine.poisonOnce("bad");
    CompletableFuture<Void> reopened;
    synchronized (machine) { // lets the entry be committed but not applied
      long before = node.log.status().committedIndex();
      var _ = node.log.propose("bad".getBytes(StandardCharsets.UTF_8));
      cluster.await("the entry is committed", () -> node.log.status().committedIndex() > before);
      reopened =
          CompletableFuture.runAsync(() -> {
            try {
              node.log.reopen();
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          });
      cluster.await("the log is closing", () -> node.log.status().role() == LogRole.NONE);
      cluster.await(
          "the engine waits for its last entry",
          () ->
              WaitingThreads.anyIn(
                  "org.apache.ratis.server.impl.StateMachineUpdater", "stopAndJoin"));
    }
    reopened.get(30, TimeUnit.SECONDS);
    cluster.leader();
    propose("n0", "two");
    assertEquals(List.of("bad", "two"), node.machine.texts());
  }

  @Test
  void aPortInUseFailsWithoutExitingTheProcess() throws Exception {
    cluster.start(1);
    var options = cluster.options("other");
    var taken =
        RatisLogOptions.of(
            options.directory(),
            "other",
            "127.0.0.1",
            cluster.node("n0").options.port(),
            options.group(),
            options.keys(),
            options.trust(),
            options.access());
    RatisLog.create(taken);
    // A log that fails to close would block for a minute.
    assertTimeout(
        Duration.ofSeconds(40),
        () ->
            assertThrows(IOException.class, () -> RatisLog.restart(taken, new RecordingMachine())));
    propose("n0", "still here");
  }

  @Test
  void aNearlyFullDiskRefusesEntriesAndIsReported() throws Exception {
    var disk = Files.createDirectory(directory.resolve("disk"));
    var mount =
        new ProcessBuilder("mount", "-t", "tmpfs", "-o", "size=96m", "tmpfs", disk.toString())
            .redirectErrorStream(true)
            .start();
    Assumptions.assumeTrue(mount.waitFor() == 0, "not permitted to mount a file system");
    try {
      var small =
          new RatisCluster(
              disk, options -> options.with(new RatisLogOptions.DiskReserve(32 << 20, 50)));
      try {
        small.start(1);
        refuseWhenFull(small, disk);
      } finally {
        small.close();
      }
    } finally {
      new ProcessBuilder("umount", "-l", disk.toString()).start().waitFor();
    }
  }

  private static void refuseWhenFull(RatisCluster small, Path disk) throws Exception {
    var log = small.log("n0");
    log.propose(new byte[] {1}).get(90, TimeUnit.SECONDS);
    var ballast = disk.resolve("ballast");
    Files.write(ballast, new byte[70 << 20]);
    small.await(
        "the log reports low disk space", () -> log.status().health() instanceof LogHealth.DiskLow);
    var failure = assertThrows(CompletionException.class, () -> log.propose(new byte[] {2}).join());
    assertEquals(
        LogUnavailableException.Reason.DISK_FULL,
        assertInstanceOf(LogUnavailableException.class, failure.getCause()).reason());
    Files.delete(ballast);
    small.await(
        "the log reports enough free space again",
        () -> log.status().health() instanceof LogHealth.Ok);
    log.propose(new byte[] {3}).get(90, TimeUnit.SECONDS);
  }

  @Test
  void oneSurvivorIsMadeTheOnlyVoter() throws Exception {
    cluster.start(3);
    cluster.propose("one");
    cluster.await("the entries are applied", () -> cluster.machine("n2").size() == 1);
    var options = cluster.node("n2").options;
    var survivor = new LogMember("n2", "127.0.0.1", options.port(), Vote.VOTER);
    assertThrows(
        IOException.class,
        () ->
            RatisRecovery.makeOnlyVoter(
                options.directory(), options.group(), survivor, Damage.REFUSED, List::of));
    for (var id : List.of("n0", "n1", "n2")) {
      cluster.kill(id);
    }
    var outcome =
        RatisRecovery.makeOnlyVoter(
            options.directory(), options.group(), survivor, Damage.REFUSED, List::of);
    assertEquals(2, outcome.forgotten().size());
    cluster.restart("n2");
    assertEquals("n2", cluster.leader());
    propose("n2", "two");
    assertEquals(List.of("one", "two"), cluster.machine("n2").texts());
    assertEquals(1, cluster.log("n2").members().size());
    // The recovered cluster accepts new members.
    cluster.change(new MemberChange.Add(cluster.join("n3")));
    cluster.change(new MemberChange.Promote("n3", Vote.VOTER));
    propose("n2", "three");
    cluster.stop("n2");
    cluster.restart("n2");
    cluster.leader();
    cluster.await("all entries are applied", () -> cluster.machine("n3").size() == 3);
  }

  @Test
  void aRepeatedRecoveryAppendsItsEntriesOnlyOnce() throws Exception {
    cluster.start(1);
    cluster.propose("one");
    cluster.kill("n0");
    recoverWith("first", "second");
    recoverWith("repeated");
    cluster.restart("n0");
    cluster.leader();
    propose("n0", "two");
    assertEquals(List.of("one", "first", "second", "two"), cluster.machine("n0").texts());

    cluster.kill("n0");
    recoverWith("later");
    cluster.restart("n0");
    cluster.leader();
    propose("n0", "three");
    assertEquals(
        List.of("one", "first", "second", "two", "later", "three"), cluster.machine("n0").texts());
  }

  private void recoverWith(String... texts) throws IOException {
    var options = cluster.node("n0").options;
    var self = new LogMember("n0", "127.0.0.1", options.port(), Vote.VOTER);
    var entries = Stream.of(texts).map(text -> text.getBytes(StandardCharsets.UTF_8)).toList();
    RatisRecovery.makeOnlyVoter(
        options.directory(), options.group(), self, Damage.REFUSED, () -> entries);
  }

  /// Recovers `n0` as the only voter from the readable part of its log.
  private RatisRecovery.Outcome recover(Damage damage) throws IOException {
    var options = cluster.node("n0").options;
    var self = new LogMember("n0", "127.0.0.1", options.port(), Vote.VOTER);
    return RatisRecovery.makeOnlyVoter(
        options.directory(), options.group(), self, damage, List::of);
  }

  @Test
  void aSoleVoterKeepsTheEntriesBeforeTheDamage() throws Exception {
    cluster.start(1);
    var texts = new ArrayList<String>();
    for (int i = 0; i < 20; i++) {
      texts.add("entry " + i);
      propose("n0", texts.getLast());
    }
    cluster.awaitHardStateSynced("n0");
    cluster.kill("n0");
    var path = openSegment("n0");
    flip(path, used(Files.readAllBytes(path)) / 2);
    byte[] damaged = Files.readAllBytes(path);
    assertThrows(LogLostException.class, () -> recover(Damage.REFUSED));
    assertArrayEquals(damaged, Files.readAllBytes(path));
    var copy = recover(Damage.CUT).copy().orElseThrow();
    assertArrayEquals(
        damaged, Files.readAllBytes(copy.resolve("current").resolve(path.getFileName())));
    cluster.restart("n0");
    cluster.leader();
    int left = cluster.machine("n0").size();
    assertTrue(left > 5 && left < 15, left + " entries are left");
    propose("n0", "after");
    assertEquals(texts.subList(0, left), cluster.machine("n0").texts().subList(0, left));
    cluster.stop("n0");
    cluster.restart("n0");
    cluster.await("all entries are applied", () -> cluster.machine("n0").size() == left + 1);
  }

  @Test
  void aLogThatWasMovedAsideIsRecoveredOnlyWithConsent() throws Exception {
    cluster.start(1);
    propose("n0", "one");
    cluster.stop("n0");
    var options = cluster.node("n0").options;
    RatisLog.moveAside(options);

    assertTrue(RatisRecovery.hasRemains(options.directory(), options.group()));
    assertFalse(RatisRecovery.hasRemains(options.directory().resolve("absent"), options.group()));
    var refusal = assertThrows(LogLostException.class, () -> recover(Damage.REFUSED));
    assertTrue(refusal.toString().contains("--cut-damage"), refusal.toString());
    recover(Damage.CUT);
    cluster.restart("n0");
    cluster.await(
        "the entry is applied again", () -> cluster.machine("n0").texts().equals(List.of("one")));
  }

  @Test
  void segmentsBeforeTheDamageAreKept() throws Exception {
    cluster.start(1);
    for (int i = 0; i < 40; i++) {
      propose("n0", i + " " + "x".repeat(1_000_000));
    }
    cluster.kill("n0");
    var closed =
        SegmentFile.all(cluster.directory("n0").current()).stream()
            .filter(file -> file.last().isPresent())
            .toList();
    assertTrue(closed.size() >= 2, closed.toString());
    flip(closed.get(1).path(), 1_500_000);
    recover(Damage.CUT);
    cluster.restart("n0");
    cluster.leader();
    int left = cluster.machine("n0").size();
    assertTrue(left >= 5 && left < 35, left + " entries are left");
    propose("n0", "after");
    assertEquals(left + 1, cluster.machine("n0").size());
  }

  @Test
  void aSnapshotThatCoversTheDamageIsKept() throws Exception {
    cluster.start(1);
    for (int i = 0; i < 30; i++) {
      propose("n0", "entry " + i);
    }
    snapshot("n0");
    for (int i = 30; i < 33; i++) {
      propose("n0", "entry " + i);
    }
    cluster.awaitHardStateSynced("n0");
    cluster.kill("n0");
    // A snapshot does not close the segment, so the segment's entries after the corruption are lost
    // unless the snapshot covers them.
    flip(openSegment("n0"), SEGMENT_HEADER_BYTES + 20);
    recover(Damage.CUT);
    cluster.restart("n0");
    cluster.leader();
    assertEquals(30, cluster.machine("n0").size());
    propose("n0", "after");
    assertEquals(31, cluster.machine("n0").size());
  }

  @Test
  void aLogWithoutItsFirstEntriesCannotBeRecovered() throws Exception {
    cluster.start(1);
    propose("n0", "one");
    cluster.awaitHardStateSynced("n0");
    cluster.kill("n0");
    var path = openSegment("n0");
    flip(path, SEGMENT_HEADER_BYTES / 2);
    byte[] damaged = Files.readAllBytes(path);
    assertThrows(LogLostException.class, () -> recover(Damage.CUT));
    assertArrayEquals(damaged, Files.readAllBytes(path));
  }
}
