package io.swarmdns.ctl.zone;

import static java.util.stream.Collectors.toSet;

import io.swarmdns.convert.ImportSource;
import io.swarmdns.ctl.command.StandardInput;
import io.swarmdns.ctl.command.ViewOption;
import io.swarmdns.ctl.convert.ZoneFileConverter;
import io.swarmdns.ctl.convert.ZoneFileConverter.ZoneFile;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.steer.SteeringFiles;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.ctl.yaml.SettingsFiles;
import io.swarmdns.zone.text.TextFormat;
import io.swarmdns.zone.text.ZoneFileNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Maps file and directory arguments to zones. In a directory, the file name determines the zone,
/// as in a node's zone directory, and hidden entries are not searched. A file that is named
/// directly on the command line may have any name if its content identifies the zone.
public final class ZoneFileArguments {
  /// The files that the arguments select, and the directory entries that they do not.
  ///
  /// @param steering the YAML files with pools and steering policies
  /// @param settings the YAML files with a version line
  public record Selection(
      List<ZoneFile> files, List<Path> steering, List<Path> settings, List<Skipped> skipped) {
    public List<Path> yamlFiles() {
      return Stream.concat(settings.stream(), steering.stream()).toList();
    }
  }

  /// @param isZoneLost whether the file appears to contain a zone that is not applied
  public record Skipped(Path path, String reason, boolean isZoneLost) {}

  public static final String SUFFIX = ".zone";
  private static final String ROOT = "@";
  private static final int DEPTH_MAX = 16;
  private static final int FILES_MAX = 1_000_000;

  private final ZoneFileNames names;
  private final ViewOption view;
  private final List<ZoneFile> files = new ArrayList<>();
  private final List<Path> steering = new ArrayList<>();
  private final List<Path> settings = new ArrayList<>();
  private final List<Skipped> skipped = new ArrayList<>();

  private ZoneFileArguments(ZoneFileNames names, ViewOption view) {
    this.names = names;
    this.view = view;
  }

  /// Returns the given files, and the zone files found recursively in the given directories.
  ///
  /// @param suffix the suffix of zone files, as in the node's setting `zones.suffix`
  /// @throws CommandFailure if a file's zone is unknown, a directory contains no zone file, or two
  ///   files have the same zone
  public static Selection of(List<Path> paths, String suffix, ViewOption view) throws IOException {
    var arguments = new ZoneFileArguments(new ZoneFileNames(suffix), view);
    for (Path path : paths) {
      if (Files.isDirectory(path)) {
        arguments.addDirectory(path);
      } else if (SettingsFiles.isMarked(path)) {
        arguments.settings.add(path);
      } else if (SteeringFiles.isYaml(path)) {
        SettingsFiles.missingVersion(path)
            .ifPresent(advice -> {
              throw CommandFailure.refused(advice);
            });
        arguments.steering.add(path);
      } else {
        arguments.files.add(arguments.identify(path));
      }
    }
    rejectDuplicates(arguments.files);
    return new Selection(
        arguments.files, arguments.steering, arguments.settings, arguments.skipped);
  }

  /// Determines the zone of a file that was given directly.
  ///
  /// @param zone the zone's ID, or null to detect it from the content or the file name
  public static ZoneFile of(Path path, @Nullable String zone, ViewOption view) throws IOException {
    return zone == null
        ? new ZoneFileArguments(new ZoneFileNames(SUFFIX), view).identify(path)
        : zoneFile(path, zone);
  }

  /// Determines the zone of a zone file that was read from standard input.
  ///
  /// @param zone the zone's ID, or null to detect it from the content
  public static ZoneFile of(StandardInput input, @Nullable String zone, ViewOption view)
      throws IOException {
    var name = StandardInput.NAME;
    return new ZoneFile(
        input.file(),
        name,
        zone == null ? view.zone(originOf(input.file(), name)) : zone,
        List.of());
  }

  private void addDirectory(Path directory) throws IOException {
    var found = new ArrayList<ZoneFile>();
    int yamlFiles = steering.size() + settings.size();
    search(directory, directory, 1, found);
    if (found.isEmpty() && steering.size() + settings.size() == yamlFiles) {
      for (var file : skipped) {
        SettingsFiles.missingVersion(file.path())
            .ifPresent(advice -> {
              throw CommandFailure.failed(advice);
            });
      }
      throw CommandFailure.failed(
          names.isAny()
              ? directory + " contains no files with an SOA record"
              : "%s contains no files named NAME%s; for other file names, use --suffix"
                  .formatted(directory, names.suffix()));
    }
    var preferred =
        found.stream().filter(ZoneFileArguments::isPreferred).map(ZoneFile::zone).collect(toSet());
    for (var file : found) {
      if (!isPreferred(file) && preferred.contains(file.zone())) {
        skipped.add(new Skipped(file.path(), "the zone also has a " + SUFFIX + " file", false));
      } else {
        files.add(file);
      }
    }
  }

  private static boolean isPreferred(ZoneFile file) {
    return ZoneFileNames.hasDefaultSuffix(file.name());
  }

  private void search(Path root, Path directory, int depth, List<ZoneFile> found)
      throws IOException {
    List<Path> entries;
    try (var list = Files.list(directory)) {
      entries = list.filter(path -> !names.isHidden(nameOf(path))).sorted().toList();
    }
    for (Path path : entries) {
      if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS) && depth < DEPTH_MAX) {
        search(root, path, depth + 1, found);
      } else if (SettingsFiles.isMarked(path)) {
        settings.add(path);
      } else if (nameOf(path).equalsIgnoreCase(SteeringFiles.NAME) && Files.isRegularFile(path)) {
        steering.add(path);
      } else {
        var entry = skip(path);
        if (entry == null) {
          found.add(namedAfterFile(path, root));
        } else {
          skipped.add(entry);
        }
      }
      if (found.size() + skipped.size() > FILES_MAX) {
        throw CommandFailure.failed(
            "%s contains more than %,d files; apply its subdirectories separately"
                .formatted(root, FILES_MAX));
      }
    }
  }

  /// Returns the reason for skipping a directory entry, or null if the entry is a zone file.
  private @Nullable Skipped skip(Path path) throws IOException {
    boolean hasZoneName = hasZoneName(path);
    if (Files.isDirectory(path)) {
      var reason = "the directory is a symbolic link, or is nested too deeply";
      return new Skipped(path, reason, true);
    }
    if (!Files.isRegularFile(path)) {
      return new Skipped(path, "it is not a regular file", hasZoneName);
    }
    if (!hasZoneName && names.isAny()) {
      return new Skipped(path, "its name indicates a backup copy", false);
    }
    if (!hasZoneName) {
      boolean isZone = ZoneFileNames.looksLikeZone(path);
      var advice = isZone ? "; it contains a zone, so rename it or use --suffix '*'" : "";
      var reason = "its name does not end in " + names.suffix() + advice;
      return new Skipped(path, reason, isZone);
    }
    if (names.isAny() && !ZoneFileNames.hasSoa(path)) {
      return new Skipped(path, "it contains no SOA record", false);
    }
    return null;
  }

  /// @throws CommandFailure if neither the content nor the file name identifies the zone
  private ZoneFile identify(Path path) throws IOException {
    if (!Files.exists(path)) {
      throw CommandFailure.failed(path + ": no such file or directory");
    }
    if (!Files.isRegularFile(path)) {
      // Reading a pipe here would consume the zone's first records.
      throw CommandFailure.usage(
          path + " is not a regular file; name the zone: swarmctl zone import ZONE FILE");
    }
    if (!hasZoneName(path)) {
      return zoneFile(path, inViewOfName(path, originOf(path, path.toString())));
    }
    var ofText = ZoneOriginDetector.of(new ImportSource(path, path.toString()));
    return ofText.isPresent()
        ? zoneFile(path, inViewOfName(path, ofText.get()))
        : namedAfterFile(path, directoryOf(path));
  }

  private ZoneFile namedAfterFile(Path path, Path directory) throws IOException {
    var zone = zoneFromName(path);
    return new ZoneFile(
        path, path.toString(), zone, List.of(directory), ZoneNameChecks.warnings(path, zone));
  }

  private static ZoneFile zoneFile(Path path, String zone) {
    return new ZoneFile(path, path.toString(), zone, List.of(directoryOf(path)));
  }

  private static Path directoryOf(Path path) {
    return Objects.requireNonNullElse(path.getParent(), Path.of("."));
  }

  /// Returns the zone name that the file's content specifies.
  private static String originOf(Path text, String name) throws IOException {
    var source = new ImportSource(text, name);
    if (source.format() != TextFormat.ZONE_FILE) {
      throw CommandFailure.usage(
          "%s: %s (%s)".formatted(name, source.format().message(), source.format().advice()));
    }
    return ZoneOriginDetector.of(source)
        .orElseThrow(() ->
            CommandFailure.usage(
                "cannot determine the zone of "
                    + name
                    + ": the content does not specify it, and the file is not named"
                    + " NAME.zone; name the zone: swarmctl zone import ZONE FILE"));
  }

  /// Returns the file name for a zone. A slash, which reverse zones may contain (RFC 2317), is
  /// escaped.
  public static String nameFor(String zone) {
    String origin = ZoneOrigins.origin(zone);
    String view = ZoneOrigins.view(zone);
    String name = origin.equals(".") ? ROOT : origin.substring(0, origin.length() - 1);
    return name.replace("/", "\\047") + (view.isEmpty() ? "" : ".." + view) + SUFFIX;
  }

  private boolean hasZoneName(Path path) {
    return names.isZone(nameOf(path)) && !nameOf(path).equals(names.suffix());
  }

  private String zoneFromName(Path path) {
    String zone = names.zoneText(nameOf(path));
    return view.zone(zone.startsWith(ROOT + "..") ? zone.substring(ROOT.length()) : zone);
  }

  /// The records of a file name only the origin. The view comes from the file name, so that the
  /// export of a zone in a view, or a copy of that file, cannot replace the public zone by
  /// accident.
  private String inViewOfName(Path path, String origin) {

    return view.zone(ZoneOrigins.inView(origin, ZoneFileConverter.viewOfName(path)));
  }

  private static String nameOf(Path path) {
    return String.valueOf(path.getFileName());
  }

  private static void rejectDuplicates(List<ZoneFile> files) {
    var seen = new HashMap<String, Path>();
    for (ZoneFile file : files) {
      Path before = seen.put(file.zone(), file.path());
      if (before != null) {
        throw CommandFailure.failed(
            "%s and %s both contain the zone %s".formatted(before, file.path(), file.zone()));
      }
    }
  }
}
