package io.swarmdns.cluster.backup.restore;

import io.swarmdns.backup.archive.ArchiveReader;
import io.swarmdns.backup.archive.ArchiveWriter;
import io.swarmdns.backup.archive.Points;
import io.swarmdns.cluster.audit.AuditFiles;
import io.swarmdns.cluster.audit.AuditReader;
import io.swarmdns.proto.ArchivedStream;
import io.swarmdns.proto.AuditEntry;
import io.swarmdns.proto.BackupPoint;
import io.swarmdns.system.ExceptionText;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Saves the audit log in backups and restores it (docs/formats/backup.md).
///
/// The audit log is not part of the replicated state: each node has only the entries that it has
/// applied itself. A leader that joined late therefore saves an incomplete log, and a restore
/// merges the logs that several leaders have saved.
public final class AuditLogBackup {
  private static final Logger LOG = LoggerFactory.getLogger(AuditLogBackup.class);
  private static final String STREAM = "audit ";
  private static final String RESTORED = "restored-";

  /// A stream name becomes a directory name, so it must not contain a path.
  private static final Pattern NAME = Pattern.compile(STREAM + "[0-9a-z][0-9a-z.-]{0,99}");

  /// The maximum number of backups of a group that a restore merges.
  private static final int POINTS_MAX = 8;

  private static final int BATCH_ENTRIES = 1_000;

  private AuditLogBackup() {}

  /// Adds a group's audit log to an archive, as one stream for each directory. The backup of group
  /// 0 also includes the directories of removed groups and of earlier restores.
  ///
  /// @param placed the numbers of the existing groups other than 0
  /// @param wanted selects the entries that the backup covers; later entries are restored from the
  ///   journal
  /// @throws IOException if the archive cannot be written. An unreadable audit file is only logged,
  ///   because it must not prevent the backup of the zones
  public static void save(
      AuditReader log,
      int group,
      Set<Integer> placed,
      Predicate<AuditEntry> wanted,
      ArchiveWriter archive)
      throws IOException {
    // Even an empty audit log gets a stream. This distinguishes the backup from backups of earlier
    // SwarmDNS versions, which have no audit log.
    archive.begin(STREAM + group);
    try {
      for (var name : log.names()) {
        int owner =
            placed.stream().filter(number -> name.startsWith(number + ".")).findAny().orElse(0);
        if (owner == group && NAME.matcher(STREAM + name).matches()) {
          archive.begin(STREAM + name);
          log.files(name)
              .read(entry -> {
                if (!name.startsWith(group + ".") || wanted.test(entry)) {
                  write(entry, archive);
                }
              });
        }
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    } catch (IOException e) {
      LOG.warn(
          "the backup of group {} has an incomplete audit log: {}", group, ExceptionText.of(e));
    }
  }

  private static void write(AuditEntry entry, ArchiveWriter archive) {
    try {
      entry.writeDelimitedTo(archive);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Writes a group's audit log into new directories, which no placement group appends to.
  ///
  /// @param omissions receives a sentence for each part that cannot be restored
  /// @return the number of entries written
  static long restore(
      GroupBackupReader.Source from,
      GroupBackupReader group,
      AuditReader log,
      Consumer<String> omissions) {
    String prefix =
        RESTORED + HexFormat.of().formatHex(group.point().getSwarm().toByteArray()) + "-";
    String subject = "audit entries of group " + group.number();
    if (streams(group.archive()).isEmpty()) {
      omissions.accept(
          "deleted zones and "
              + subject
              + " from before the group's last backup: the backup was made by an"
              + " earlier SwarmDNS version, which did not save them");
    }
    var archives = new ArrayList<>(List.of(group.archive()));
    long count = 0;
    try {
      count += restoreJournal(group, log.files(prefix + group.number() + ".journal"));
      for (var point : ofEarlierLeaders(group.point(), group.history().points())) {
        try {
          archives.add(Points.open(from.vault(), point, from.keys()));
        } catch (IOException e) {
          omissions.accept(
              subject
                  + " that are only in backup "
                  + point.getSequence()
                  + ": "
                  + ExceptionText.of(e));
        }
      }
      var sources = new TreeMap<String, List<InputStream>>();
      for (var archive : archives) {
        for (var stream : streams(archive)) {
          var name = stream.substring(STREAM.length());
          sources
              .computeIfAbsent(
                  name.startsWith(RESTORED) ? name : prefix + name, _ -> new ArrayList<>())
              .add(archive.open(stream));
        }
      }
      for (var source : sources.entrySet()) {
        count +=
            merge(
                source.getValue(),
                log.files(source.getKey()),
                failure -> omissions.accept("some " + subject + ": " + ExceptionText.of(failure)));
      }
    } catch (IOException e) {
      omissions.accept("some " + subject + ": " + ExceptionText.of(e));
    } finally {
      archives.stream().skip(1).forEach(ArchiveReader::close);
    }
    return count;
  }

  private static List<String> streams(ArchiveReader archive) {
    return archive.streams().stream()
        .map(ArchivedStream::getName)
        .filter(NAME.asMatchPredicate())
        .toList();
  }

  /// Returns the last backup of each Raft term before the restored backup.
  private static List<BackupPoint> ofEarlierLeaders(
      BackupPoint restored, List<BackupPoint> points) {
    var terms = new HashSet<>(Set.of(restored.getTerm()));
    var earlier = new ArrayList<BackupPoint>();
    for (var point : points) {
      if (point.getIndex() < restored.getIndex()
          && terms.size() < POINTS_MAX
          && terms.add(point.getTerm())) {
        earlier.add(point);
      }
    }
    return earlier;
  }

  private static long restoreJournal(GroupBackupReader group, AuditFiles files) throws IOException {
    var out = new Batches(files);
    for (var bytes : group.state().auditEntries()) {
      out.add(AuditEntry.newBuilder().mergeFrom(bytes).setGroup(group.number()).build());
    }
    return out.finish();
  }

  /// The next entry of a stream, and the remainder of that stream.
  private record Head(AuditEntry entry, InputStream rest) {}

  /// Merges copies of one log without duplicates. A damaged copy does not affect the others.
  private static long merge(
      List<InputStream> copies, AuditFiles files, Consumer<IOException> damaged)
      throws IOException {
    var heads =
        new PriorityQueue<Head>(
            Comparator.comparing(
                Head::entry,
                Comparator.comparingLong(AuditEntry::getIndex)
                    .thenComparingInt(AuditEntry::getNumber)));
    Consumer<InputStream> advance =
        in -> {
          try {
            var entry = AuditEntry.parseDelimitedFrom(in);
            if (entry != null) {
              heads.add(new Head(entry, in));
            }
          } catch (IOException e) {
            damaged.accept(e);
          }
        };
    copies.forEach(copy -> advance.accept(new BufferedInputStream(copy)));
    var out = new Batches(files);
    while (!heads.isEmpty()) {
      var head = heads.remove();
      out.add(head.entry);
      advance.accept(head.rest);
    }
    return out.finish();
  }

  /// Writes entries in batches, and skips an entry that repeats the previous one.
  private static final class Batches {
    private final AuditFiles files;
    private final List<AuditEntry> batch = new ArrayList<>();
    private @Nullable AuditEntry previous;
    private long count;

    Batches(AuditFiles files) {
      this.files = files;
    }

    void add(AuditEntry entry) throws IOException {
      if (!entry.equals(previous)) {
        previous = entry;
        batch.add(entry);
        count++;
      }
      if (batch.size() == BATCH_ENTRIES) {
        flush();
      }
    }

    private void flush() throws IOException {
      if (!batch.isEmpty()) {
        files.restore(batch);
        batch.clear();
      }
    }

    /// Writes the last batch, and returns the total number of entries written.
    long finish() throws IOException {
      flush();
      files.sync();
      return count;
    }
  }
}
