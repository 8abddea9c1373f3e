package io.swarmdns.cluster.backup.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.ObjectName.Span;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.HistoryPosition;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.proto.SavedJournal;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests journal replication from the leader `n1` in region east to `n2` in region west and `n3` in
/// region south.
@Timeout(60)
@Tag("slow")
class JournalSessionTest {

  private static final ObjectName KEY = ObjectName.ofKey(ByteString.copyFrom(new byte[16]));

  @TempDir
  @SuppressWarnings("NullAway.Init") // set by JUnit
  Path directory;

  private final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();
  private final Map<String, String> regions =
      new ConcurrentHashMap<>(Map.of("n1", "east", "n2", "west", "n3", "south"));
  private final LongAdder failures = new LongAdder();

  @SuppressWarnings("NullAway.Init") // set by setUp
  private DirectoryVault local;

  @SuppressWarnings("NullAway.Init")
  private Map<String, PeerVault> others;

  /// Another node's vault. The test can make uploads to this vault fail or wait.
  private static final class PeerVault implements Vault {
    private final DirectoryVault vault;
    private volatile boolean unreachable;
    private final ReentrantLock uploads = new ReentrantLock();

    PeerVault(Path directory) {
      vault = new DirectoryVault(directory);
    }

    @Override
    public List<ObjectName> list(String start) throws IOException {
      return vault.list(start);
    }

    @Override
    public boolean has(ObjectName name) {
      return vault.has(name);
    }

    @Override
    public byte[] read(ObjectName name, int bytesMax) throws IOException {
      return vault.read(name, bytesMax);
    }

    @Override
    public boolean put(ObjectName name, byte[] bytes) throws IOException {
      if (unreachable) {
        throw new IOException("the peer is unreachable");
      }
      uploads.lock();
      try {
        return vault.put(name, bytes);
      } finally {
        uploads.unlock();
      }
    }
  }

  @BeforeEach
  void setUp() throws IOException {
    local = new DirectoryVault(directory.resolve("n1"));
    local.put(KEY, new byte[] {1});
    others =
        Map.of(
            "n2", new PeerVault(directory.resolve("n2")),
            "n3", new PeerVault(directory.resolve("n3")));
  }

  @AfterEach
  void close() {
    workers.shutdownNow();
    workers.close(); // waits, because a running copy would create files while JUnit deletes them
  }

  private static SavedGroup backup(long sequence, long index, String... nodes) {
    return SavedGroup.newBuilder()
        .setSequence(sequence)
        .setIndex(index)
        .addAllNodes(List.of(nodes))
        .setRegions(nodes.length)
        .build();
  }

  private JournalSession newSession(SavedGroup backup, Optional<SavedJournal> journal) {
    return new JournalSession(
        7,
        backup,
        journal,
        new JournalSession.Context(
            "n1",
            local,
            name -> Optional.ofNullable(others.get(name)),
            name -> regions.getOrDefault(name, ""),
            workers,
            failures,
            () -> {}));
  }

  /// Saves a segment with the entries up to index `last`, and a timestamp of `last` seconds.
  private void save(JournalSession session, long last) throws IOException {
    var span = new Span(session.savedIndex(), last);
    var name = ObjectName.ofJournal(0, 7, span.after(), last);
    local.put(name, new byte[] {(byte) last});
    session.add(new JournalSegment(name, KEY, span, last * 1000, last * 1000, 100, 1));
  }

  private void merge(JournalSession session, Span span) throws IOException {
    var name = ObjectName.ofJournal(0, 7, span.after(), span.last());
    local.put(name, new byte[] {0});
    session.replaceCompacted(new JournalSegment(name, KEY, span, 0, 0, 100, 1));
  }

  private static long durable(JournalSession session) {
    return session.durable().map(SavedJournal::getIndex).orElse(-1L);
  }

  private PeerVault other(String node) {
    return Objects.requireNonNull(others.get(node));
  }

  private long segments(String node) throws IOException {
    return other(node).list(ObjectName.journal(0)).size();
  }

  @Test
  void segmentsAreReplicatedToAllBackupHolders() throws Exception {
    var session = newSession(backup(1, 10, "n1", "n2", "n3"), Optional.empty());
    assertEquals(10, session.savedIndex());
    assertEquals(Optional.empty(), session.durable());
    save(session, 12);
    save(session, 15);
    Poll.until(() -> durable(session) == 15);
    var durable = session.durable().orElseThrow();
    assertEquals(Set.of("n1", "n2", "n3"), Set.copyOf(durable.getNodesList()));
    assertEquals(3, durable.getRegions());
    assertEquals(15_000, durable.getTimeMillis());
    assertEquals(Optional.empty(), session.notDurableSinceMillis());
    assertTrue(other("n2").has(KEY));
  }

  @Test
  void anUnreachableHolderCatchesUpLater() throws Exception {
    other("n2").unreachable = true;
    other("n3").unreachable = true;
    var session = newSession(backup(1, 10, "n1", "n2", "n3"), Optional.empty());
    save(session, 12);
    save(session, 15);
    Poll.until(() -> failures.sum() >= 2);
    assertEquals(Optional.of(12_000L), session.notDurableSinceMillis());
    other("n3").unreachable = false;
    Poll.until(() -> durable(session) == 15);
    assertEquals(Set.of("n1", "n3"), Set.copyOf(session.durable().orElseThrow().getNodesList()));
    other("n2").unreachable = false;
    Poll.until(() -> segments("n2") == 2);
  }

  @Test
  void aSlowHolderReceivesItsBacklogAsOneSegment() throws Exception {
    var session = newSession(backup(1, 10, "n1", "n2", "n3"), Optional.empty());
    other("n2").uploads.lock();
    try {
      for (long index = 11; index <= 30; index++) {
        save(session, index);
      }
      Poll.until(() -> segments("n3") == 20);
      assertEquals(Optional.of(new Span(11, 30)), session.compactableSpan());
      merge(session, new Span(11, 30));
      assertEquals(Optional.empty(), session.compactableSpan());
      assertEquals(Optional.empty(), session.durable());
    } finally {
      other("n2").uploads.unlock();
    }

    Poll.until(() -> durable(session) == 30);
    assertEquals(
        Set.of(ObjectName.ofJournal(0, 7, 10, 11), ObjectName.ofJournal(0, 7, 11, 30)),
        Set.copyOf(other("n2").list(ObjectName.journal(0))));
  }

  @Test
  void aMergedSegmentIsCopiedEvenIfItCoversTheRunningUpload() throws Exception {
    var session = newSession(backup(1, 10, "n1", "n2"), Optional.empty());
    other("n2").uploads.lock();
    try {
      save(session, 11);
      save(session, 12);
      Poll.until(other("n2").uploads::hasQueuedThreads);
      merge(session, new Span(10, 12));
    } finally {
      other("n2").uploads.unlock();
    }

    Poll.until(() -> durable(session) == 12);
    assertTrue(other("n2").has(ObjectName.ofJournal(0, 7, 10, 12)));
  }

  @Test
  void anUnreachableHolderCausesNoEarlyMerge() throws Exception {
    other("n2").unreachable = true;
    var session = newSession(backup(1, 10, "n1", "n2"), Optional.empty());
    for (long index = 11; index <= 30; index++) {
      save(session, index);
    }

    Poll.until(() -> failures.sum() > 0);
    assertEquals(Optional.empty(), session.compactableSpan());
  }

  @Test
  void aNewHolderGetsTheJournalAfterItsBackup() throws Exception {
    var session = newSession(backup(1, 10, "n1", "n2"), Optional.empty());
    save(session, 12);
    save(session, 15);
    save(session, 20);
    Poll.until(() -> durable(session) == 20);
    session.updateBackup(backup(2, 13, "n1", "n3"));
    Poll.until(() -> segments("n3") == 2);
    save(session, 22);
    Poll.until(() -> durable(session) == 22);
    assertEquals(3, segments("n2"));
    assertEquals(3, session.bytes());
  }

  @Test
  void aNewLeaderResumesAtTheDurableIndex() throws Exception {
    var journal =
        SavedJournal.newBuilder().setSequence(1).setIndex(15).addNodes("n2").addNodes("n3");
    var session = newSession(backup(1, 10, "n1", "n2", "n3"), Optional.of(journal.build()));
    assertEquals(15, session.savedIndex());
    save(session, 18);
    Poll.until(() -> durable(session) == 18);
    // n1 does not count: it has the backup, but may lack earlier segments of the journal.
    assertEquals(Set.of("n2", "n3"), Set.copyOf(session.durable().orElseThrow().getNodesList()));
  }

  @Test
  void anIncompleteHolderGetsNewSegmentsButDoesNotCount() throws Exception {
    var journal =
        SavedJournal.newBuilder().setSequence(1).setIndex(15).addNodes("n1").addNodes("n2");
    var session = newSession(backup(1, 10, "n1", "n2", "n3"), Optional.of(journal.build()));
    save(session, 18);
    Poll.until(() -> durable(session) == 18 && segments("n3") == 1);
    assertEquals(Set.of("n1", "n2"), Set.copyOf(session.durable().orElseThrow().getNodesList()));
    session.updateBackup(backup(2, 18, "n1", "n2", "n3")); // n3 is complete again
    save(session, 20);
    Poll.until(() -> durable(session) == 20);
    assertEquals(3, session.durable().orElseThrow().getNodesCount());
  }

  @Test
  void aLogGapRequiresANewBackup() throws Exception {
    var session = newSession(backup(1, 10, "n1", "n2"), Optional.empty());
    session.markLogGap();
    session.updateBackup(backup(2, 40, "n1", "n2"));
    assertEquals(40, session.savedIndex());
    save(session, 41);
    Poll.until(() -> durable(session) == 41);
  }

  @Test
  void durabilityFollowsTheCurrentRegions() throws Exception {
    regions.put("n2", "east");
    var session = newSession(backup(1, 10, "n1", "n2"), Optional.empty());
    save(session, 12);
    Poll.until(() -> durable(session) == 12);
    regions.put("n2", "west");
    assertEquals(Optional.empty(), session.notDurableSinceMillis());
    assertEquals(2, session.durable().orElseThrow().getRegions());
  }

  @Test
  void aNewBackupMakesTheJournalDurableWithoutTheStoppedLeader() throws Exception {
    other("n2").unreachable = true;
    var session = newSession(backup(1, 10, "n2", "n3"), Optional.empty());
    save(session, 12);
    assertTrue(session.notDurableSinceMillis().isPresent() && session.hasIncompleteCopy());
    session.updateBackup(backup(2, 12, "n1", "n3"));
    assertEquals(Optional.empty(), session.notDurableSinceMillis());
    assertFalse(session.hasIncompleteCopy());
  }

  @Test
  void aSegmentThatWasSavedBeforeARevertDoesNotBlockTheJournal() throws Exception {
    var end = HistoryPosition.newBuilder().setSpan(1).setIndex(12).build();
    var name = ObjectName.ofJournal(0, 7, 10, end);
    other("n2").put(name, new byte[] {1});
    local.put(name, new byte[] {2});
    var session = newSession(backup(1, 10, "n1", "n2"), Optional.empty());
    session.add(new JournalSegment(name, KEY, new Span(10, 12), 1, 1, 100, 1));
    Poll.until(() -> durable(session) == 12);
    assertEquals(end, session.durable().orElseThrow().getPosition());
  }
}
