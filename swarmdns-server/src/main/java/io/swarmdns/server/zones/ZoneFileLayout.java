package io.swarmdns.server.zones;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.text.SourceFile;
import io.swarmdns.zone.text.ZoneFileReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/// Where a node's zone files lie, and what they are called. Thread-safe.
public final class ZoneFileLayout {
  private final Path directory;
  private final List<Path> includeDirectories;
  private final ZoneFileNames names;
  private final AtomicBoolean reportedSkipped = new AtomicBoolean();
  private volatile Set<SourceFile> known = Set.of();

  /// @param directory what relative names in `$INCLUDE` are looked for in first
  /// @param includeDirectories where included files may lie, too
  /// @param suffix what follows a zone's name in the name of its file; `*`: as others name them
  public ZoneFileLayout(Path directory, List<Path> includeDirectories, String suffix) {
    this.directory = directory.toAbsolutePath();
    this.includeDirectories = List.copyOf(includeDirectories);
    names = new ZoneFileNames(suffix);
  }

  /// The zone that a file is called after, in whichever way.
  ///
  /// @throws IllegalArgumentException when it is called after none
  public static DomainName zoneNamedBy(Path file) {
    return new ZoneFileNames(ZoneFileNames.ANY).zone(file.getFileName().toString());
  }

  Path directory() {
    return directory;
  }

  /// What is there now. The first time it tells of zones that are called otherwise, too.
  ZoneDirectoryScan scan() {
    var scan = ZoneDirectoryScan.of(directory, names, known, !reportedSkipped.getAndSet(true));
    known = scan.confirmedFiles();
    return scan;
  }

  /// Reads them, for one thread.
  ZoneFileReader reader() {
    return new ZoneFileReader(directory, includeDirectories);
  }
}
