package io.swarmdns.ctl.convert;

import io.swarmdns.ctl.edit.SourceLines;
import io.swarmdns.ctl.edit.ZoneFileUpload;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.Operations;
import io.swarmdns.proto.SteeringDefinitions;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.ExportComments;
import io.swarmdns.zone.text.MergedRRsets;
import io.swarmdns.zone.text.Problem;
import io.swarmdns.zone.text.Problems;
import io.swarmdns.zone.text.ZoneExportReader;
import io.swarmdns.zone.text.ZoneTextWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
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
  public record ZoneFile(Path path, String name, String zone, List<Path> directories) {}

  private static final Pattern VIEW_IN_NAME = Pattern.compile("[^.]\\.\\.([^.]+)\\.");

  private final List<Path> includeDirectories;
  private final List<Path> temporaryFiles = new ArrayList<>();
  private final Set<Path> includedFiles = new HashSet<>();
  private final SteeringDefinitions.Builder steering = SteeringDefinitions.newBuilder();
  private boolean changesViews;

  /// @param includeDirectories further directories from which all files may include other files
  public ZoneFileConverter(List<Path> includeDirectories) {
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
  public static void requireViewOfName(Path path, String zone) {
    var view = viewOfName(path);
    if (!view.isEmpty() && !view.equalsIgnoreCase(ZoneOrigins.view(zone))) {
      throw CommandFailure.refused(
          "%s belongs to view %s, so it cannot be loaded into %s; add --view %2$s, or serve its records to other clients with swarmctl zone import --change-view"
              .formatted(path, view, zone));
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
      var source = new ImportSource(path, file.name());
      return source.isPlain() && !changesViews
          ? new Conversion<>(original, List.of(), List.of())
          : convert(file, source);
    } catch (IOException | UncheckedIOException e) {
      throw CommandFailure.failed(
          "cannot read zone file " + file.name() + ": " + ExceptionText.of(e));
    }
  }

  private Conversion<ZoneFileUpload> convert(ZoneFile file, ImportSource source)
      throws IOException {
    var problems = new Problems();
    var lines = new SourceLines(file.name());
    var provider = new ProviderRecords(source, origin(file), problems);
    var converted = temporaryFile();
    try (var out = Files.newBufferedWriter(converted)) {
      var writer = new ZoneTextWriter(out);
      var nameServers = new ArrayList<ImportedRecord>();
      Consumer<ImportedRecord> records =
          record -> {
            if (provider.isProviderNameServer(record)) {
              nameServers.add(record);
            }
            write(provider.asServed(record), writer, lines, problems);
          };
      read(file, source, records, problems);
      for (var name : problems.namesWithAllowedErrors()) {
        writer.allowErrors(name);
      }
      for (var name : problems.publicOnlyNames()) {
        writer.publicOnly(name);
      }
      if (problems.isPrivate()) {
        writer.privateZone();
      }
      problems.comments().check(id(file), file.name(), problems);
      problems.comments().write(writer);
      writer.flush();
      warnOfNameServers(
          nameServers,
          "these NS records probably name the provider's servers: ",
          "replace them, and the server in the SOA record, before you change the delegation",
          problems);
    }
    if (Files.size(converted) == 0 && !problems.refuse()) {
      problems.error(file.name(), 0, "the file contains no records of " + file.zone(), "");
    }
    var conversion = result(ZoneFileUpload.of(converted, file.name(), lines), file, problems);
    lines.omit(conversion.warnings());
    return conversion;
  }

  private static void write(
      ImportedRecord record, ZoneTextWriter writer, SourceLines lines, Problems problems) {
    if (record.ttlSeconds() == ZoneExportReader.NO_TTL) {
      problems.error(
          record.file(),
          record.line(),
          "the record has no TTL, and no default TTL is set",
          "add a $TTL directive at the top of the file");
      return;
    }
    try {
      writer.record(
          record.owner(), record.type(), record.ttlSeconds(), record.rdata().toByteArray());
      lines.add(record.file(), record.line());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Returns the operations that replace the RRsets in the file and leave all others unchanged.
  public Conversion<Operations> merge(ZoneFile file) throws IOException {
    checkName(file);
    var problems = new Problems();
    var source = new ImportSource(rereadable(file.path()), file.name());
    var provider = new ProviderRecords(source, origin(file), problems);
    var rrsets = new MergedRRsets(origin(file), problems);
    var nameServers = new ArrayList<ImportedRecord>();
    Consumer<ImportedRecord> records =
        record -> {
          if (provider.isProviderNameServer(record)) {
            nameServers.add(record);
          } else {
            var served = provider.asServed(record);
            rrsets.add(
                served.file(),
                served.line(),
                served.owner(),
                served.type(),
                served.ttlSeconds(),
                served.data());
          }
        };
    read(file, source, records, problems);
    warnOfNameServers(
        nameServers, "the NS records for the provider's servers are skipped: ", "", problems);
    ExportComments.checkMerge(id(file), file.name(), problems);
    var operations = Operations.newBuilder();
    for (var rrset : rrsets.rrsets()) {
      var set = operations.addOperationsBuilder().getSetBuilder();
      set.setOwner(rrset.owner()).setType(rrset.type()).addAllRecords(rrset.records());
      rrset.ttlSeconds().ifPresent(set::setTtlSeconds);
    }
    if (operations.getOperationsCount() == 0 && !problems.refuse()) {
      problems.error(file.name(), 0, "the file contains no records to merge", "");
    }
    return result(operations.build(), file, problems);
  }

  /// Returns the pools and policies that the converted files need.
  public SteeringDefinitions steering() {
    return steering.build();
  }

  /// Returns whether any of the converted files includes this file.
  public boolean isIncluded(Path file) {
    return includedFiles.contains(file.toAbsolutePath().normalize());
  }

  private void read(
      ZoneFile file, ImportSource source, Consumer<ImportedRecord> records, Problems problems)
      throws IOException {
    var directories =
        Stream.concat(file.directories().stream(), includeDirectories.stream()).toList();
    for (var included : source.read(id(file), directories, records, steering, problems)) {
      includedFiles.add(included.path().toAbsolutePath().normalize());
    }
    if (changesViews) {
      problems.comments().moveTo(id(file).view());
    }
  }

  private static void warnOfNameServers(
      List<ImportedRecord> records, String message, String advice, Problems problems) {
    if (!records.isEmpty()) {
      var names = String.join(", ", records.stream().map(ImportedRecord::data).toList());
      var first = records.getFirst();
      problems.warning(first.file(), first.line(), message + names, advice);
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

  private static <T> Conversion<T> result(T content, ZoneFile file, Problems problems) {
    return new Conversion<>(
        content,
        texts(file, problems, Problem.Severity.ERROR, problems.errors()),
        texts(file, problems, Problem.Severity.WARNING, problems.warnings()));
  }

  private static List<TextProblem> texts(
      ZoneFile file, Problems problems, Problem.Severity severity, int total) {
    var texts = new ArrayList<TextProblem>();
    for (var problem : problems.list()) {
      if (problem.severity() == severity) {
        var advice =
            problems.isFailedInclude(problem)
                ? "name the directory of included files with --include-dir"
                : problem.advice();
        var text = TextProblem.newBuilder().setMessage(problem.message()).setAdvice(advice);
        texts.add(SourceLines.locate(text.build(), file.name(), problem.file(), problem.line()));
      }
    }
    if (total > texts.size()) {
      var more = "%,d more problems are not shown".formatted(total - texts.size());
      texts.add(TextProblem.newBuilder().setMessage(more).build());
    }
    return texts;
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
