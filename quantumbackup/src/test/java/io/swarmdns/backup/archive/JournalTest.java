package io.swarmdns.backup.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.archive.TestJournal.Range;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.proto.JournalEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalTest {
  private static final ByteString CLUSTER = ByteString.copyFromUtf8("sixteen bytes...");
  private static final int GROUP = 3;

  @TempDir
  @SuppressWarnings("NullAway.Init") // set by JUnit
  Path directory;

  private final SecureRandom random = new SecureRandom();
  private final PointSigner signer = new PointSigner(CLUSTER, new byte[] {7});
  private final BackupIdentity alice = BackupIdentity.create(signer.keys(), random);
  private final List<String> refused = new ArrayList<>();

  @SuppressWarnings("NullAway.Init") // set by setUp
  private DirectoryVault vault;

  @SuppressWarnings("NullAway.Init")
  private Epoch epoch;

  @BeforeEach
  void setUp() throws IOException {
    vault = new DirectoryVault(directory);
    epoch = Epoch.begin(vault, signer, List.of(alice.recipient()), List.of(), random);
  }

  private ObjectName save(long term, long after, long last) throws IOException {
    return save(term, after, last, signer);
  }

  private ObjectName save(long term, long after, long last, PointSigner by) throws IOException {
    var entries =
        LongStream.rangeClosed(after + 1, last)
            .mapToObj(index -> JournalEntry.newBuilder().setIndex(index).build())
            .toList();
    return TestJournal.add(vault, epoch, new Range(GROUP, term, after, last), entries, by, random);
  }

  private JournalReader reader() throws IOException {
    return new JournalReader(vault, vault.list(ObjectName.journal(GROUP)), signer.keys());
  }

  /// Reads the journal after the given index, asserts that the entries are consecutive, and returns
  /// the last index read.
  private long read(long after) throws IOException {
    var read = new ArrayList<Long>();
    long reached =
        reader()
            .read(
                after, 0, EpochKeys.of(vault, alice), entry -> read.add(entry.getIndex()), refused);
    assertEquals(LongStream.rangeClosed(after + 1, reached).boxed().toList(), read);
    return reached;
  }

  @Test
  void segmentsOfSeveralLeadersOverlap() throws IOException {
    save(1, 10, 14);
    save(1, 14, 15);
    save(2, 12, 13);
    save(2, 13, 20);
    assertEquals(20, read(10));
    assertEquals(20, read(13));
    assertEquals(List.of(), refused);
  }

  @Test
  void readingEndsWhereASegmentIsMissing() throws IOException {
    save(1, 10, 14);
    save(1, 15, 20);
    assertEquals(14, read(10));
    assertEquals(9, read(9));
  }

  @Test
  void aSegmentOfAnotherSignerIsNotRead() throws IOException {
    save(1, 10, 14);
    save(2, 10, 99, new PointSigner(CLUSTER, new byte[] {8}));
    assertEquals(14, read(10));
    assertEquals(1, refused.size());
  }

  @Test
  void anOverlappingSegmentReplacesADamagedOne() throws IOException {
    var damaged = directory.resolve(save(2, 10, 15).text());
    save(1, 10, 13);
    save(1, 13, 15);
    byte[] bytes = Files.readAllBytes(damaged);
    bytes[bytes.length / 2] ^= 1;
    Files.write(damaged, bytes);
    assertEquals(15, read(10));
    assertTrue(refused.getFirst().contains("15"), refused.toString());
  }

  /// An empty file does not identify the cluster that wrote it.
  @Test
  void anEmptiedSegmentIsReported() throws IOException {
    save(1, 10, 14);
    Files.write(directory.resolve(save(1, 14, 20).text()), new byte[0]);
    assertEquals(14, read(10));
    assertEquals(1, refused.size());
    assertEquals(20, reader().newestIndex(14));
  }

  @Test
  void aSegmentUnderAnotherNameIsNotRead() throws IOException {
    var made = directory.resolve(save(1, 10, 14).text());
    Files.copy(made, made.resolveSibling(made.getFileName().toString().replace("14", "15")));
    Files.delete(made);
    assertEquals(10, read(10));
    assertEquals(1, refused.size());
  }
}
