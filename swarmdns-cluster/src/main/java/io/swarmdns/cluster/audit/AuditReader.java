package io.swarmdns.cluster.audit;

import io.swarmdns.proto.AuditEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Reads what a node has kept of all placement groups, also of those that it holds no more.
///
/// @param directory with a directory of [AuditFiles] for each group
public record AuditReader(Path directory) {
  /// The order in which changes were made, as far as clocks tell.
  public static final Comparator<AuditEntry> ORDER =
      Comparator.comparingLong(AuditEntry::getTimeMillis)
          .thenComparingInt(AuditEntry::getGroup)
          .thenComparingLong(AuditEntry::getIndex)
          .thenComparingInt(AuditEntry::getNumber);

  /// What a node has kept in its data directory.
  public static AuditReader of(Path dataDirectory) {
    return new AuditReader(dataDirectory.resolve("audit"));
  }

  /// The newest changes of a kind, the newest first.
  public List<AuditEntry> newest(int count, Predicate<AuditEntry> wanted) throws IOException {
    var newest = new TreeSet<AuditEntry>(ORDER); // restored files may repeat entries
    for (var name : names()) {
      files(name)
          .read(entry -> {
            if (wanted.test(entry)) {
              newest.add(entry);
              if (newest.size() > count) {
                newest.removeFirst();
              }
            }
          });
    }
    return List.copyOf(newest.reversed());
  }

  /// The files in the subdirectory of this name.
  public AuditFiles files(String name) {
    return new AuditFiles(directory.resolve(name));
  }

  /// The names of the subdirectories, sorted.
  public List<String> names() throws IOException {
    try (var all = Files.list(directory)) {
      return all.filter(Files::isDirectory)
          .map(path -> path.getFileName().toString())
          .sorted()
          .toList();
    } catch (NoSuchFileException _) {
      return List.of();
    }
  }
}
