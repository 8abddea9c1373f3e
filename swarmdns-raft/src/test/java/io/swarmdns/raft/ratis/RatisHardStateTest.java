package io.swarmdns.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.raft.log.LogRole;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests how a node uses its hard state when synced log entries are missing, or when unsynced
/// entries are incomplete.
@Tag("slow")
final class RatisHardStateTest {
  private static final int PAGE_BYTES = 4096;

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

  private SegmentFile lastSegment(String id) throws IOException {
    return SegmentFile.all(cluster.directory(id).current()).getLast();
  }

  /// The end position of a log.
  ///
  /// @param segment the first index of the log's last segment
  private record End(long segment, long bytes) {}

  private End end(String id) throws IOException {
    var last = lastSegment(id);
    return new End(last.first(), last.read().end());
  }

  /// Truncates a node's log to an earlier end position, including any segments that were started
  /// later, for example under a new leader.
  private void cut(String id, End end) throws IOException {
    for (var segment : SegmentFile.all(cluster.directory(id).current())) {
      if (segment.first() > end.segment) {
        Files.delete(segment.path());
      } else if (segment.first() == end.segment) {
        segment.truncate(end.bytes);
        segment.reopen();
      }
    }
  }

  /// Simulates a power failure on a single node during a batch write: one page of the batch is
  /// missing, but the later pages are on disk. Returns the hard state file.
  private Path loseOnePage() throws Exception {
    cluster.start(1);
    cluster.propose("synced");
    cluster.awaitHardStateSynced("n0");
    byte[] promises = Files.readAllBytes(cluster.directory("n0").hardState());
    long end = lastSegment("n0").read().end();
    for (int i = 0; i < 4; i++) {
      cluster.propose("x".repeat(PAGE_BYTES) + i);
    }
    cluster.kill("n0");
    Files.write(cluster.directory("n0").hardState(), promises);
    try (var file = new RandomAccessFile(lastSegment("n0").path().toFile(), "rw")) {
      file.seek((end / PAGE_BYTES + 2) * PAGE_BYTES);
      file.write(new byte[PAGE_BYTES]);
    }
    return cluster.directory("n0").hardState();
  }

  @Test
  void aPageThatWasNeverSyncedIsNoDamage() throws Exception {
    loseOnePage();
    cluster.restart("n0");
    assertInstanceOf(LogHealth.Repaired.class, cluster.log("n0").status().health());
    cluster.propose("after");
    var texts = cluster.machine("n0").texts();
    assertEquals("synced", texts.getFirst());
    assertEquals("after", texts.getLast());
    assertTrue(texts.size() <= 4, texts.size() + " entries");
  }

  /// An older version stored only the term and vote in the hard state file, so the last synced
  /// entry is unknown.
  @Test
  void aLogWrittenByAnOlderVersionIsNotTruncated() throws Exception {
    var copy = loseOnePage();
    Files.copy(
        cluster.directory("n0").meta(), copy, java.nio.file.StandardCopyOption.REPLACE_EXISTING);
    assertThrows(LogLostException.class, () -> cluster.restart("n0"));
  }

  @Test
  void acknowledgedEntriesSurviveALostTailAndALostLeader() throws Exception {
    cluster.start(3);
    String leader = cluster.leader();
    var followers = new ArrayList<>(List.of("n0", "n1", "n2"));
    followers.remove(leader);
    cluster.propose("before");
    cluster.await(
        "the second follower has applied the entry",
        () -> cluster.machine(followers.get(1)).size() == 1);
    cluster.stop(followers.get(1)); // misses the following entries
    var end = end(followers.getFirst());
    for (int i = 0; i < 10; i++) {
      cluster.propose("acknowledged " + i);
    }
    cluster.awaitHardStateSynced(followers.getFirst());
    cluster.kill(followers.getFirst());
    cluster.kill(leader);
    cut(followers.getFirst(), end);
    followers.forEach(this::restart);
    Poll.throughout(
        Duration.ofSeconds(4),
        "no follower is elected",
        () ->
            followers.stream().noneMatch(id -> cluster.log(id).status().role() == LogRole.LEADER));
    cluster.restart(leader);
    assertEquals(leader, cluster.leader());
    for (var id : followers) { // The followers must catch up without a new edit.
      cluster.await(id + " has applied all entries", () -> cluster.machine(id).size() == 11);
    }
  }

  private void restart(String id) {
    try {
      cluster.restart(id);
    } catch (Exception e) {
      throw new AssertionError(id, e);
    }
  }

  @Test
  void theLongestLogWinsIfAllVotersLostTheirTails() throws Exception {
    var ids = cluster.start(3);
    cluster.propose("one");
    var ends = new ArrayList<End>();
    for (var id : ids) {
      ends.add(end(id));
    }
    cluster.propose("two");
    for (var id : ids) {
      cluster.await(id + " has applied two entries", () -> cluster.machine(id).size() == 2);
    }
    var longer = end("n1");
    cluster.propose("three");
    for (var id : ids) {
      cluster.awaitHardStateSynced(id);
    }
    for (var id : ids) {
      cluster.kill(id);
    }
    cut("n0", ends.get(0));
    cut("n1", longer);
    cut("n2", ends.get(2));
    ids.forEach(this::restart);
    assertEquals("n1", cluster.leader());
    cluster.propose("after");
    for (var id : ids) {
      cluster.await(id + " has applied three entries", () -> cluster.machine(id).size() == 3);
      assertEquals(List.of("one", "two", "after"), cluster.machine(id).texts());
    }
  }

  @Test
  void aVoteSurvivesAnEmptyMetaFile() throws Exception {
    cluster.start(3);
    cluster.propose("one");
    cluster.stop("n1");
    var meta = MetaFile.read(cluster.directory("n1").meta());
    Files.write(cluster.directory("n1").meta(), new byte[0]);
    cluster.restart("n1");
    assertInstanceOf(LogHealth.Repaired.class, cluster.log("n1").status().health());
    assertEquals(meta, MetaFile.read(cluster.directory("n1").meta()));
  }
}
