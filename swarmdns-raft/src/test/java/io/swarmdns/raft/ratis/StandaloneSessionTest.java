package io.swarmdns.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.raft.log.LogListener;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogMember.Vote;
import io.swarmdns.raft.log.LogRole;
import io.swarmdns.raft.log.RecordingMachine;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.time.Poll;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the log of a standalone node, including its later conversion to a cluster's log.
@Tag("slow")
final class StandaloneSessionTest {
  private static final String SELF = "n0.1";

  @TempDir Path directory;
  private final UUID group = UUID.randomUUID();
  private RatisLogOptions options;
  private RecordingMachine machine = new RecordingMachine();
  private RatisLog log;

  @BeforeEach
  void create() throws Exception {
    options = options(0);
    RatisLog.create(options);
    log = RatisLog.restart(options, machine);
  }

  private RatisLogOptions options(int port) throws Exception {
    var certificates = new TestCertificates();
    return RatisLogOptions.of(
            directory,
            SELF,
            "127.0.0.1",
            port,
            group,
            certificates.node(SELF),
            certificates.trust(),
            certificates)
        .with(new RatisLogOptions.Snapshots(1_000, 1 << 20));
  }

  @AfterEach
  void close() {
    log.close();
  }

  private Future<Long> propose(String entry) {
    return log.propose(entry.getBytes(StandardCharsets.UTF_8));
  }

  private void restart() throws Exception {
    log.close();
    machine = new RecordingMachine();
    log = RatisLog.restart(options, machine);
  }

  private List<String> fill(int count) throws Exception {
    var entries = new ArrayList<String>();
    var futures = new ArrayList<Future<Long>>();
    for (int i = 0; i < count; i++) {
      entries.add("entry " + i);
      futures.add(propose(entries.getLast()));
    }
    for (var future : futures) {
      future.get(60, TimeUnit.SECONDS);
    }
    return entries;
  }

  @Test
  void aStandaloneLogLeadsAtOnceAndIsDurable() throws Exception {
    var leads = new LinkedBlockingQueue<Long>();
    log.subscribe(
        new LogListener() {
          @Override
          public void leadershipGained(long term) {
            leads.add(term);
          }
        });
    assertEquals(1, leads.poll(60, TimeUnit.SECONDS));
    var entries = fill(500);
    assertEquals(entries, machine.texts());
    assertEquals(500, log.status().committedIndex());
    restart();
    assertEquals(entries, machine.texts());
    assertEquals(LogRole.LEADER, log.status().role());
    propose("after").get(60, TimeUnit.SECONDS);
    assertEquals(501, machine.size());
    var read = log.committedAfter(499, 1 << 20).orElseThrow();
    assertEquals(2, read.entries().size());
    assertEquals(501, read.last());
  }

  @Test
  void unsyncedEntriesAreTruncated() throws Exception {
    fill(3);
    log.close();
    var segment = SegmentFile.all(new LogDirectory(directory, group).current()).getLast();
    segment.reopen(); // restore the state of an open segment
    var open = SegmentFile.all(new LogDirectory(directory, group).current()).getLast();
    try (var file = new RandomAccessFile(open.path().toFile(), "rw")) {
      file.seek(file.length());
      file.write(new byte[] {(byte) 0xc8, 0x01, 8, 1, 16});
    }
    machine = new RecordingMachine();
    log = RatisLog.restart(options, machine);
    assertInstanceOf(LogHealth.Repaired.class, log.status().health());
    propose("after").get(60, TimeUnit.SECONDS);
    assertEquals(List.of("entry 0", "entry 1", "entry 2", "after"), machine.texts());
  }

  @Test
  void snapshotsReplaceOldEntries() throws Exception {
    for (int i = 0; i < 40; i++) {
      propose(i + "x".repeat(1_000_000)).get(60, TimeUnit.SECONDS);
    }
    Poll.until(
        "the first entries are purged",
        () -> {
          propose("more").get(60, TimeUnit.SECONDS);
          return log.committedAfter(-1, 1).isEmpty();
        });
    var before = machine.texts();
    restart();
    assertEquals(before, machine.texts());
  }

  @Test
  void anEntryThatCannotBeAppliedStopsItAndItCanBeOpenedAgain() throws Exception {
    machine.poison("bad");
    var failure =
        assertThrows(ExecutionException.class, () -> propose("bad").get(60, TimeUnit.SECONDS));
    assertTrue(failure.toString().contains("cannot apply log entry"), failure.toString());
    assertInstanceOf(LogHealth.Stopped.class, log.status().health());
    machine.poison("");
    log.reopen();
    propose("good").get(60, TimeUnit.SECONDS);
    assertEquals(List.of("bad", "good"), machine.texts());
  }

  @Test
  void othersCanJoinTheSameLogLater() throws Exception {
    var entries = fill(20);
    log.close();
    int port = FreePort.choose();
    var self = new LogMember(SELF, "127.0.0.1", port, Vote.VOTER);
    RatisRecovery.makeOnlyVoter(directory, group, self, RatisRecovery.Damage.REFUSED, List::of);
    options = options(port);
    restart();
    Poll.until(
        () -> "the node is the leader: " + log.status(),
        Poll.TIMEOUT,
        () -> log.status().role() == LogRole.LEADER);
    propose("among others").get(60, TimeUnit.SECONDS);
    entries.add("among others");
    assertEquals(entries, machine.texts());
    assertEquals(java.util.Set.of(self), log.members());
  }
}
