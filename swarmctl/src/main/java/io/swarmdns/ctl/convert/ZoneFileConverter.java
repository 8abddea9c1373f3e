package io.swarmdns.ctl.convert;

import io.swarmdns.convert.Conversion;
import io.swarmdns.convert.ImportSource;
import io.swarmdns.convert.SourceLines;
import io.swarmdns.convert.ZoneConverter;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.edit.ZoneFileUpload;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.Operations;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SteeringDefinitions;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Prepares files for an import. A plain zone file is uploaded as it is. Any other file is parsed
/// here and written to a temporary zone file with one record per line, which nodes of all versions
/// can read. Closing the converter deletes the temporary files.
public final class ZoneFileConverter implements AutoCloseable {
  /// A file to import.
  ///
  /// @param name the file's name in messages
  /// @param zone the zone's ID
  /// @param directories the directories from which the file may include other files
  /// @param warnings the doubts about the file's zone
  public record ZoneFile(
      Path path, String name, String zone, List<Path> directories, List<TextProblem> warnings) {
    public ZoneFile(Path path, String name, String zone, List<Path> directories) {
      this(path, name, zone, directories, List.of());
    }

    /// Prints the warnings of this file's conversion, and returns the rejection if there are
    /// errors.
    public Optional<Refused> report(CommandSession session, Conversion<?> conversion) {
      var all = Stream.concat(warnings.stream(), conversion.warnings().stream()).toList();
      if (!all.isEmpty()) {
        session.warn(all, name);
      }
      return conversion.refusal(zone);
    }
  }

  private static final Pattern VIEW_IN_NAME = Pattern.compile("[^.]\\.\\.([^.]+)\\.");

  private final List<Path> includeDirectories;
  private final Supplier<List<String>> defaultNameServers;
  private final List<Path> temporaryFiles = new ArrayList<>();
  private final Set<Path> includedFiles = new HashSet<>();
  private final SteeringDefinitions.Builder steering = SteeringDefinitions.newBuilder();
  private boolean changesViews;

  /// @param includeDirectories further directories from which all files may include other files
  /// @param defaultNameServers returns the cluster's default name servers, if a file needs them
  public ZoneFileConverter(
      List<Path> includeDirectories, Supplier<List<String>> defaultNameServers) {
    this.defaultNameServers = defaultNameServers;
    this.includeDirectories = List.copyOf(includeDirectories);
  }

  /// Allows files that were exported from another view.
  void allowViewChanges() {
    changesViews = true;
  }

  /// Returns the view in a file name such as `example.org..office.zone`, or an empty string.
  public static String viewOfName(Path path) {
    var named = VIEW_IN_NAME.matcher(String.valueOf(path.getFileName()));
    return named.find() ? named.group(1) : "";
  }

  /// The exports of earlier releases name their view only in the file name.
  private static void requireViewOfName(Path path, String zone) {
    var view = viewOfName(path);
    if (!view.isEmpty() && !view.equalsIgnoreCase(ZoneOrigins.view(zone))) {
      throw CommandFailure.refused(
          "%s belongs to view %s, so it cannot be loaded into %s; add --view %s, or serve its records to other clients with swarmctl zone import --change-view"
              .formatted(path, view, zone, ShellCommand.word(view)));
    }
  }

  private void checkName(ZoneFile file) {
    if (!changesViews) {
      requireViewOfName(file.path(), file.zone());
    }
  }

  /// Returns the zone file to upload.
  public Conversion<ZoneFileUpload> convert(ZoneFile file) throws IOException {
    checkName(file);
    var path = rereadable(file.path());
    var original = ZoneFileUpload.of(path, file.name());
    try {
      var converter = converter(file, path);
      return converter.isPlain()
          ? new Conversion<>(original, List.of(), List.of())
          : convert(file, converter);
    } catch (IOException e) {
      throw CommandFailure.failed(
          "cannot read zone file " + file.name() + ": " + ExceptionText.of(e));
    }
  }

  private Conversion<ZoneFileUpload> convert(ZoneFile file, ZoneConverter converter)
      throws IOException {
    var converted = temporaryFile();
    Conversion<SourceLines> lines;
    try (var out = Files.newBufferedWriter(converted)) {
      lines = converter.writeZoneFile(out);
    }
    collect(converter);
    return lines.with(ZoneFileUpload.of(converted, file.name(), lines.content()));
  }

  /// Returns the operations that replace the RRsets in the file and leave all others unchanged.
  ///
  /// @param zoneNameServers returns the targets of the zone's NS records, if the file needs them
  public Conversion<Operations> merge(ZoneFile file, Supplier<List<String>> zoneNameServers)
      throws IOException {
    checkName(file);
    var converter = converter(file, rereadable(file.path()));
    var operations = converter.merge(zoneNameServers);
    collect(converter);
    return operations;
  }

  /// Returns the pools and policies that the converted files need.
  public SteeringDefinitions steering() {
    return steering.build();
  }

  /// Returns whether any of the converted files includes this file.
  public boolean isIncluded(Path file) {
    return includedFiles.contains(file.toAbsolutePath().normalize());
  }

  private ZoneConverter converter(ZoneFile file, Path path) throws IOException {
    var directories =
        Stream.concat(file.directories().stream(), includeDirectories.stream()).toList();
    var converter =
        new ZoneConverter(
            new ImportSource(path, file.name()), id(file), directories, defaultNameServers);
    if (changesViews) {
      converter.allowViewChange();
    }
    return converter;
  }

  private void collect(ZoneConverter converter) {
    steering.mergeFrom(converter.steering());
    for (var included : converter.includedFiles()) {
      includedFiles.add(included.path().toAbsolutePath().normalize());
    }
  }

  private static ZoneId id(ZoneFile file) {
    return new ZoneId(origin(file), ZoneOrigins.view(file.zone()));
  }

  private static DomainName origin(ZoneFile file) {
    try {
      return DomainName.parse(ZoneOrigins.origin(file.zone()));
    } catch (IllegalArgumentException e) {
      throw CommandFailure.refused(file.name() + ": invalid zone name " + e.getMessage());
    }
  }

  /// Copies a pipe to a temporary file, because the content is read several times.
  private Path rereadable(Path path) throws IOException {
    if (Files.isRegularFile(path) || Files.isDirectory(path) || !Files.exists(path)) {
      return path;
    }
    var copy = temporaryFile();
    try (var in = Files.newInputStream(path);
        var out = Files.newOutputStream(copy)) {
      in.transferTo(out);
    }
    return copy;
  }

  private Path temporaryFile() throws IOException {
    temporaryFiles.add(Files.createTempFile("swarmctl", ".zone"));
    return temporaryFiles.getLast();
  }

  @Override
  public void close() throws IOException {
    for (var file : temporaryFiles) {
      Files.deleteIfExists(file);
    }
  }
}
