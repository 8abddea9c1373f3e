package io.swarmdns.server.zones;

import io.swarmdns.authority.state.ZoneFileInventory;
import io.swarmdns.authority.state.ZoneFileInventory.Status;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.FileStatus;
import io.swarmdns.zone.text.Problem;
import io.swarmdns.zone.text.Problem.Severity;
import io.swarmdns.zone.text.SourceFile;
import io.swarmdns.zone.text.ZoneFileNames;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the zone files in a directory and its subdirectories.
///
/// With the suffix `.zone`, the file `example.org.zone` holds the zone example.org. A slash in a
/// zone name is written as `\047`, and the root zone's file is `@.zone` or `..zone`. Files that are
/// not named like zone files ([ZoneFileNames]) are skipped, as are all other files and directories
/// whose names start with a dot. Symbolic links to files are followed; links to directories are
/// not.
final class ZoneDirectoryScan {
  /// The maximum nesting depth of directories.
  static final int DEPTH_MAX = 8;

  /// The maximum number of files without the zone suffix that are opened, in order to warn about
  /// misnamed zone files.
  private static final int PROBES_MAX = 50;

  /// The maximum number of files that a scan examines.
  static final int ZONES_MAX = 10_000_000;

  private final Path directory;
  private final ZoneFileNames names;
  private final boolean isFirst;

  /// How many more files without the zone suffix this scan is allowed to open.
  private final AtomicInteger probesLeft;

  private final Set<String> skipped = new ConcurrentSkipListSet<>();

  /// With the suffix `*`: the zones that are named by a file without a SOA record. Another program
  /// might still be writing such a file.
  private final Set<ZoneId> withoutSoa = new ConcurrentSkipListSet<>();

  /// With the suffix `*`: the files that contain a SOA record, and are therefore zone files.
  private final Set<SourceFile> withSoa = ConcurrentHashMap.newKeySet();

  /// The files in which the previous scan found a SOA record.
  private final Set<SourceFile> known;

  private final Map<ZoneId, ZoneFileEntry> files = new HashMap<>();
  private final List<Problem> problems = new ArrayList<>();
  // Only a complete scan proves that a zone's file was deleted.
  private boolean complete = true;

  private ZoneDirectoryScan(
      Path directory, ZoneFileNames names, Set<SourceFile> known, boolean isFirst) {
    this.isFirst = isFirst;
    this.directory = directory;
    this.names = names;
    this.known = known;
    probesLeft = new AtomicInteger(isFirst && !names.isAny() ? PROBES_MAX : 0);
  }

  /// Scans a directory. Never throws: unreadable entries are reported in [#problems].
  ///
  /// @param known the [#confirmedFiles] of the previous scan
  /// @param isFirst whether to warn about zone files that appear to be misnamed
  static ZoneDirectoryScan of(
      Path directory, ZoneFileNames names, Set<SourceFile> known, boolean isFirst) {
    var scan = new ZoneDirectoryScan(directory, names, known, isFirst);
    try {
      // Links to subdirectories are not followed, but the zone directory itself may be a link.
      scan.read(directory.toRealPath(), 1);
    } catch (IOException e) {
      scan.unreadable(directory, e);
    }
    scan.reportSkipped();
    return scan;
  }

  /// Returns the zone files found, by zone.
  Map<ZoneId, ZoneFileEntry> files() {
    return files;
  }

  /// Returns the files known to contain a SOA record. The next scan need not open them unless they
  /// change.
  Set<SourceFile> confirmedFiles() {
    return withSoa;
  }

  /// Returns the problems with the directory and with file names.
  List<Problem> problems() {
    return problems;
  }

  /// Returns the zones that have a file but are not served, and whether other zones can have one.
  ZoneFileInventory inventory(Predicate<ZoneId> isServed) {
    return new ZoneFileInventory(
        complete && !files.isEmpty() ? Status.COMPLETE : Status.INCOMPLETE,
        Stream.concat(files.keySet().stream(), withoutSoa.stream())
            .filter(isServed.negate())
            .collect(Collectors.toSet()));
  }

  /// Returns the zones in `served` that no longer have a zone file. If the directory has no zone
  /// files at all, reports an error and returns no zones. Also returns no zones if the scan was
  /// incomplete.
  ///
  /// @param advice the advice to include in the error about a directory without zone files
  /// @param problems receives the errors about zones that are kept
  Set<ZoneId> removedZones(Set<ZoneId> served, String advice, Consumer<Problem> problems) {
    if (!complete || served.isEmpty()) {
      return Set.of();
    }
    if (files.isEmpty()) {
      // An empty directory more likely means an unmounted file system than a request to remove all
      // zones.
      problems.accept(
          new Problem(
              Severity.ERROR,
              directory.toString(),
              0,
              "the directory no longer contains any zone files; all zones are kept unchanged",
              advice));
      return Set.of();
    }
    var gone = new TreeSet<>(served);
    gone.removeAll(files.keySet());
    gone.removeIf(zone -> {
      boolean stays = withoutSoa.contains(zone);
      if (stays) {
        problems.accept(
            new Problem(
                Severity.ERROR,
                directory.toString(),
                0,
                "the zone file of "
                    + zone
                    + " no longer contains a SOA record; the zone is kept unchanged",
                "correct the file, or delete it to remove the zone"));
      }
      return stays;
    });
    return gone;
  }

  /// A directory entry.
  ///
  /// @param source the file's metadata if the entry is a zone file; otherwise null
  /// @param failure the error that prevented inspecting the entry; otherwise null
  private record Entry(
      Path path, boolean isDirectory, @Nullable SourceFile source, @Nullable IOException failure) {}

  /// @param depth the nesting level of the directory's entries, starting at 1
  private void read(Path directory, int depth) {
    // Reading each file's metadata takes nearly all of the time, so do it on all processors.
    for (var entry : list(directory).parallelStream().map(this::inspect).toList()) {
      if (entry.failure != null) {
        unreadable(entry.path, entry.failure);
      } else if (entry.source != null) {
        add(entry.source);
      } else if (entry.isDirectory && depth < DEPTH_MAX) {
        read(entry.path, depth + 1);
      } else if (entry.isDirectory) {
        problem(
            entry.path,
            "the directory is skipped because it is nested more than " + DEPTH_MAX + " levels deep",
            "move it to a higher level");
      }
    }
  }

  /// Lists the entries of a directory, except hidden ones.
  private List<Path> list(Path directory) {
    var paths = new ArrayList<Path>();
    try (var stream =
        Files.newDirectoryStream(
            directory, path -> !names.isHidden(path.getFileName().toString()))) {
      for (var path : stream) {
        if (files.size() + paths.size() == ZONES_MAX) {
          complete = false;
          problem(
              directory,
              "there are more than " + ZONES_MAX + " files; the remaining files are skipped",
              "");
          break;
        }
        paths.add(path);
      }
    } catch (IOException | DirectoryIteratorException e) {
      unreadable(directory, e);
    }
    return paths;
  }

  private Entry inspect(Path path) {
    try {
      var status = FileStatus.of(path, LinkOption.NOFOLLOW_LINKS);
      return new Entry(
          path, status.isDirectory(), status.isDirectory() ? null : zone(path, status), null);
    } catch (IOException e) {
      return new Entry(path, false, null, e);
    }
  }

  /// Returns the file's metadata if it is a zone file, otherwise null.
  ///
  /// @throws IOException if the file must be read to decide, and cannot be read
  private @Nullable SourceFile zone(Path path, FileStatus status) throws IOException {
    var name = path.getFileName().toString();
    if (!names.isZone(name)) {
      if (probesLeft.getAndDecrement() > 0 && ZoneFileNames.looksLikeZone(path)) {
        skipped.add(name);
      }
      return null;
    }
    var source = sourceFile(path, status);
    if (!names.isAny()) {
      return source;
    }
    if (known.contains(source) || ZoneFileNames.hasSoa(path)) {
      withSoa.add(source);
      return source;
    }
    try {
      withoutSoa.add(ZoneId.of(names.zone(name)));
    } catch (IllegalArgumentException _) {
      // The file is not named after a zone either.
    }
    return null;
  }

  private void reportSkipped() {
    if (!skipped.isEmpty()) {
      problems.add(
          new Problem(
              Severity.WARNING,
              directory.toString(),
              0,
              "these files appear to contain zones but are"
                  + " skipped because their names do not end in "
                  + names.suffix()
                  + ": "
                  + String.join(", ", skipped),
              "rename them like example.org"
                  + names.suffix()
                  + ", or set zones.suffix: \"*\" to accept the file names that other DNS servers use"));
    }
  }

  /// Describes a zone file, reusing the metadata that was already read. Only a symbolic link needs
  /// a second system call. With hundreds of thousands of files, a second call for every file would
  /// take seconds.
  private static SourceFile sourceFile(Path path, FileStatus status) throws IOException {
    return status.isSymbolicLink() ? SourceFile.look(path) : status.looks();
  }

  private void add(SourceFile source) {
    var path = source.path();
    var fileName = path.getFileName().toString();
    ZoneId zone;
    try {
      zone = ZoneId.of(names.zone(fileName));
    } catch (IllegalArgumentException e) {
      problem(
          path,
          "the file name is not a valid zone name: " + e.getMessage(),
          "name the file like example.org.zone; write a slash as"
              + " \\047, and use @.zone or ..zone for the root zone");
      return;
    }
    if (isFirst && names.isAny() && !ZoneFileNames.hasDefaultSuffix(fileName)) {
      var advice = "rename the file to ZONE.zone, with the zone's full name";
      ZoneFileNames.doubtAbout(path, zone.origin())
          .ifPresent(doubt ->
              problems.add(new Problem(Severity.WARNING, path.toString(), 0, doubt, advice)));
    }
    var file = new ZoneFileEntry(zone, source);
    var other = files.get(zone);
    if (other == null) {
      files.put(zone, file);
      return;
    }
    // Two files hold the same zone. Choose between them by name, because the order of directory
    // entries is arbitrary.
    boolean isOwn = ZoneFileNames.hasDefaultSuffix(fileName);
    boolean first =
        isOwn == ZoneFileNames.hasDefaultSuffix(other.path().getFileName().toString())
            ? path.compareTo(other.path()) < 0
            : isOwn;
    files.put(zone, first ? file : other);
    problem(
        first ? other.path() : path,
        "the file is skipped because zone "
            + zone
            + " is already loaded from "
            + files.get(zone).path(),
        "remove one of the two files");
  }

  private void unreadable(Path path, Exception e) {
    complete = false;
    problem(
        path,
        "cannot read the file or directory: " + ExceptionText.of(e),
        "until this is fixed, zones whose files were deleted are not removed");
  }

  private void problem(Path path, String message, String advice) {
    problems.add(new Problem(Severity.ERROR, path.toString(), 0, message, advice));
  }
}
