package io.swarmdns.cluster.audit;

import io.swarmdns.proto.AuditEntry;
import io.swarmdns.system.NodeClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/// Reads a node's audit log for all placement groups, including groups that the node no longer
/// holds.
///
/// @param directory contains one subdirectory of [AuditFiles] for each group
public record AuditReader(Path directory) {

  /// Returns a reader for the audit log in a node's data directory.
  public static AuditReader of(Path dataDirectory) {
    return new AuditReader(dataDirectory.resolve("audit"));
  }

  /// Returns up to `count` of the newest entries that match a predicate, newest first.
  ///
  /// The entries of one log keep their order, whatever their dates. An entry that is dated in the
  /// future, or before its predecessor, is sorted at its predecessor's time.
  public List<AuditEntry> newest(int count, long nowMillis, Predicate<AuditEntry> wanted)
      throws IOException {
    var newest = new NewestEntries(count);
    long limitMillis = nowMillis + NodeClock.SKEW_MAX.toMillis();
    for (var name :
        names().stream().map(each -> each.replace(AuditFiles.ROUTINE, "")).distinct().toList()) {
      var reached = new AtomicLong(1);
      files(name)
          .readWithRoutine(stored -> {
            long millis = stored.getTimeMillis();
            long order = reached.accumulateAndGet(millis > limitMillis ? 0 : millis, Math::max);
            var entry = order == millis ? stored : stored.toBuilder().setOrderMillis(order).build();
            if (wanted.test(entry)) {
              newest.add(entry);
            }
          });
    }
    return newest.list();
  }

  /// Returns the audit files in the named subdirectory.
  public AuditFiles files(String name) {
    return new AuditFiles(directory.resolve(name));
  }

  /// Returns the sorted names of the subdirectories.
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
