package io.swarmdns.cluster.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.ObjectName.Span;
import io.swarmdns.backup.vault.Vault;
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
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A leader, `n1` in the east, and others: `n2` in the west, `n3` in the south.
@Timeout(60)
class JournalCourseTest {
  private static final Map<String, String> REGIONS =
      Map.of("n1", "east", "n2", "west", "n3", "south");
  private static final ObjectName KEY = ObjectName.ofKey(ByteString.copyFrom(new byte[16]));

  @TempDir
  @SuppressWarnings("NullAway.Init") // JUnit sets it
  Path directory;

  private final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();
  private final LongAdder failures = new LongAdder();

  @SuppressWarnings("NullAway.Init") // setUp makes them
  private DirectoryVault own;

  @SuppressWarnings("NullAway.Init")
  private Map<String, OtherVault> others;

  /// Another node's, which can be away.
  private static final class OtherVault implements Vault {
    private final DirectoryVault vault;
    private volatile boolean away;

    OtherVault(Path directory) {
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
      if (away) {
        throw new IOException("nobody answers");
      }
      return vault.put(name, bytes);
    }
  }

  @BeforeEach
  void setUp() throws IOException {
    own = new DirectoryVault(directory.resolve("n1"));
    own.put(KEY, new byte[] {1});
    others =
        Map.of(
            "n2", new OtherVault(directory.resolve("n2")),
            "n3", new OtherVault(directory.resolve("n3")));
  }

  @AfterEach
  void close() {
    workers.shutdownNow();
  }

  private static SavedGroup backup(long sequence, long index, String... nodes) {
    return SavedGroup.newBuilder()
        .setSequence(sequence)
        .setIndex(index)
        .addAllNodes(List.of(nodes))
        .setRegions(nodes.length)
        .build();
  }

  private JournalCourse begin(SavedGroup backup, Optional<SavedJournal> journal) {
    return new JournalCourse(
        7,
        backup,
        journal,
        new JournalCourse.Surroundings(
            "n1",
            own,
            name -> Optional.ofNullable(others.get(name)),
            name -> REGIONS.getOrDefault(name, ""),
            workers,
            failures,
            () -> {}));
  }

  /// Saves the entries up to an index, made in the second of that number.
  private void save(JournalCourse course, long last) throws IOException {
    var span = new Span(course.saved(), last);
    var name = ObjectName.ofJournal(0, 7, span.after(), last);
    own.put(name, new byte[] {(byte) last});
    course.add(new SavedSegment(name, KEY, span, last * 1000, last * 1000, 100, 1));
  }

  private static long durable(JournalCourse course) {
    return course.durable().map(SavedJournal::getIndex).orElse(-1L);
  }

  private OtherVault other(String node) {
    return Objects.requireNonNull(others.get(node));
  }

  private long segments(String node) throws IOException {
    return other(node).list(ObjectName.journal(0)).size();
  }

  @Test
  void whatIsSavedComesToAllThatHaveTheBackup() throws Exception {
    var course = begin(backup(1, 10, "n1", "n2", "n3"), Optional.empty());
    assertEquals(10, course.saved());
    assertEquals(Optional.empty(), course.durable());
    save(course, 12);
    save(course, 15);
    Poll.until(() -> durable(course) == 15);
    var durable = course.durable().orElseThrow();
    assertEquals(Set.of("n1", "n2", "n3"), Set.copyOf(durable.getNodesList()));
    assertEquals(3, durable.getRegions());
    assertEquals(15_000, durable.getTimeMillis());
    assertEquals(Optional.empty(), course.lackingSinceMillis());
    assertTrue(other("n2").has(KEY));
  }

  @Test
  void whoWasAwayGetsItLater() throws Exception {
    other("n2").away = true;
    other("n3").away = true;
    var course = begin(backup(1, 10, "n1", "n2", "n3"), Optional.empty());
    save(course, 12);
    save(course, 15);
    Poll.until(() -> failures.sum() >= 2);
    assertEquals(Optional.of(12_000L), course.lackingSinceMillis());
    other("n3").away = false;
    Poll.until(() -> durable(course) == 15);
    assertEquals(Set.of("n1", "n3"), Set.copyOf(course.durable().orElseThrow().getNodesList()));
    other("n2").away = false;
    Poll.until(() -> segments("n2") == 2);
  }

  @Test
  void aNodeThatGetsTheNextBackupGetsWhatIsBehindIt() throws Exception {
    var course = begin(backup(1, 10, "n1", "n2"), Optional.empty());
    save(course, 12);
    save(course, 15);
    save(course, 20);
    Poll.until(() -> durable(course) == 20);
    course.follow(backup(2, 13, "n1", "n3"));
    Poll.until(() -> segments("n3") == 2);
    save(course, 22);
    Poll.until(() -> durable(course) == 22);
    assertEquals(3, segments("n2"));
    assertEquals(3, course.bytes());
  }

  @Test
  void anotherLeaderGoesOnFromWhatIsDurable() throws Exception {
    var journal =
        SavedJournal.newBuilder().setSequence(1).setIndex(15).addNodes("n2").addNodes("n3");
    var course = begin(backup(1, 10, "n1", "n2", "n3"), Optional.of(journal.build()));
    assertEquals(15, course.saved());
    save(course, 18);
    Poll.until(() -> durable(course) == 18);
    // This node has the backup, but perhaps not all that came after.
    assertEquals(Set.of("n2", "n3"), Set.copyOf(course.durable().orElseThrow().getNodesList()));
  }

  @Test
  void whoMayLackSomethingGetsWhatComesAndDoesNotCount() throws Exception {
    var journal =
        SavedJournal.newBuilder().setSequence(1).setIndex(15).addNodes("n1").addNodes("n2");
    var course = begin(backup(1, 10, "n1", "n2", "n3"), Optional.of(journal.build()));
    save(course, 18);
    Poll.until(() -> durable(course) == 18 && segments("n3") == 1);
    assertEquals(Set.of("n1", "n2"), Set.copyOf(course.durable().orElseThrow().getNodesList()));
    course.follow(backup(2, 18, "n1", "n2", "n3")); // it has all of that
    save(course, 20);
    Poll.until(() -> durable(course) == 20);
    assertEquals(3, course.durable().orElseThrow().getNodesCount());
  }

  @Test
  void whereTheLogWasDeletedOnlyAnotherBackupLeadsOn() throws Exception {
    var course = begin(backup(1, 10, "n1", "n2"), Optional.empty());
    course.interrupt();
    course.follow(backup(2, 40, "n1", "n2"));
    assertEquals(40, course.saved());
    save(course, 41);
    Poll.until(() -> durable(course) == 41);
  }
}
