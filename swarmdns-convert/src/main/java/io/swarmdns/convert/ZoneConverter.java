package io.swarmdns.convert;

import io.swarmdns.proto.Operations;
import io.swarmdns.proto.SteeringDefinitions;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.zone.check.MissingDots;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.ExportComments;
import io.swarmdns.zone.text.MergedRRsets;
import io.swarmdns.zone.text.Problem;
import io.swarmdns.zone.text.Problems;
import io.swarmdns.zone.text.SourceFile;
import io.swarmdns.zone.text.ZoneExportReader;
import io.swarmdns.zone.text.ZoneTextWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Converts one file into a zone file or into operations that nodes of all versions accept. Use
/// each instance for one conversion.
public final class ZoneConverter {
  private final ImportSource source;
  private final ZoneId zone;
  private final List<Path> directories;
  private final Problems problems = new Problems();
  private final SteeringDefinitions.Builder steering = SteeringDefinitions.newBuilder();
  private final ProviderRecords provider;
  private final Supplier<List<String>> defaultNameServers;
  private final ApexNameServers nameServers;
  private List<SourceFile> includedFiles = List.of();
  private boolean changesView;
  private @Nullable ImportedRecord soa;
  private @Nullable ImportedRecord firstWithoutTtl;

  /// @param directories the directories from which `$INCLUDE` may read; must be empty on a node
  /// @param defaultNameServers returns the cluster's default name servers, if the file needs them
  public ZoneConverter(
      ImportSource source,
      ZoneId zone,
      List<Path> directories,
      Supplier<List<String>> defaultNameServers) {
    this.source = source;
    this.zone = zone;
    this.directories = List.copyOf(directories);
    provider = new ProviderRecords(source, zone.origin(), problems);
    this.defaultNameServers = defaultNameServers;
    nameServers = new ApexNameServers(source, zone.origin(), defaultNameServers, problems);
  }

  /// Allows a file that was exported from another view.
  public void allowViewChange() {
    changesView = true;
  }

  /// Returns whether the file can replace the zone without conversion.
  public boolean isPlain() throws IOException {
    return !changesView && source.isPlain(zone.origin(), defaultNameServers);
  }

  /// Writes a zone file with one record per line, and returns the source of each line.
  public Conversion<SourceLines> writeZoneFile(Writer out) throws IOException {
    var lines = new SourceLines(source.name());
    var writer = new ZoneTextWriter(out);
    read(record -> {
      var _ = nameServers.add(record);
      write(record, writer, lines);
    });
    if (soa != null
        && soa.owner().equals(zone.origin())
        && problems.comments().form() == ExportComments.Form.ZONE
        && !problems.refuse()) {
      nameServers.missing(soa).forEach(record -> write(record, writer, lines));
    }
    writeDirectives(writer);
    writer.flush();
    nameServers.warnOfProvider();
    checkComplete(lines);
    var conversion = result(lines);
    lines.omit(conversion.warnings());
    return conversion;
  }

  private void write(ImportedRecord record, ZoneTextWriter writer, SourceLines lines) {
    if (record.ttlSeconds() == ZoneExportReader.NO_TTL) {
      firstWithoutTtl = Objects.requireNonNullElse(firstWithoutTtl, record);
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

  private void writeDirectives(ZoneTextWriter writer) throws IOException {
    for (var name : problems.namesWithAllowedErrors()) {
      writer.allowErrors(name);
    }
    for (var name : problems.publicOnlyNames()) {
      writer.publicOnly(name);
    }
    if (problems.isPrivate()) {
      writer.privateZone();
    }
    problems.comments().check(zone, source.name(), problems);
    problems.comments().write(writer);
  }

  private void checkComplete(SourceLines lines) {
    if (source.isRecordList() && soa == null && !problems.refuse()) {
      problems.error(
          source.name(),
          0,
          "the file has no SOA record, so it cannot create or replace a zone",
          "merge it into an existing zone, for example with: swarmctl zone import ZONE FILE --merge");
    } else if (firstWithoutTtl != null) {
      problems.error(
          firstWithoutTtl.file(),
          firstWithoutTtl.line(),
          "the record has no TTL, and no default TTL is set",
          source.isRecordList()
              ? "give every record a TTL, or merge the file"
              : "add a $TTL directive at the top of the file");
    } else if (lines.isEmpty()
        && problems.comments().form() == ExportComments.Form.ZONE
        && !problems.refuse()) {
      problems.error(source.name(), 0, "the file contains no records of " + zone, "");
    }
  }

  /// Returns the operations that replace the RRsets in the file and leave all others unchanged.
  ///
  /// @param zoneNameServers returns the targets of the zone's NS records, if the file needs them
  public Conversion<Operations> merge(Supplier<List<String>> zoneNameServers) throws IOException {
    var rrsets = new MergedRRsets(zone.origin(), problems);
    var missingDots = new MissingDots(zone.origin());
    Consumer<ImportedRecord> merged =
        record -> {
          missingDots.check(
              record.owner(),
              record.type(),
              record.rdata().toByteArray(),
              record.file(),
              record.line(),
              problems);
          rrsets.add(
              record.file(),
              record.line(),
              record.owner(),
              record.type(),
              record.ttlSeconds(),
              record.data());
        };
    read(record -> {
      if (!nameServers.add(record)) {
        merged.accept(record);
      }
    });
    nameServers.toMerge(soa != null, zoneNameServers).forEach(merged);
    ExportComments.checkMerge(zone, source.name(), problems);
    var operations = Operations.newBuilder();
    for (var rrset : rrsets.rrsets()) {
      var set = operations.addOperationsBuilder().getSetBuilder();
      set.setOwner(rrset.owner()).setType(rrset.type()).addAllRecords(rrset.records());
      rrset.ttlSeconds().ifPresent(set::setTtlSeconds);
    }
    if (operations.getOperationsCount() == 0 && !problems.refuse()) {
      problems.error(source.name(), 0, "the file contains no records to merge", "");
    }
    return result(operations.build());
  }

  /// Returns the pools and policies that the converted records need.
  public SteeringDefinitions steering() {
    return steering.build();
  }

  public List<SourceFile> includedFiles() {
    return includedFiles;
  }

  private void read(Consumer<ImportedRecord> records) throws IOException {
    try {
      includedFiles =
          source.read(
              zone,
              directories,
              exported -> {
                var record = provider.asServed(exported);
                soa = record.type() == RrType.SOA ? record : soa;
                records.accept(record);
              },
              steering,
              problems);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    if (changesView) {
      problems.comments().moveTo(zone.view());
    }
  }

  private <T> Conversion<T> result(T content) {
    return new Conversion<>(
        content,
        texts(Problem.Severity.ERROR, problems.errors()),
        texts(Problem.Severity.WARNING, problems.warnings()));
  }

  private List<TextProblem> texts(Problem.Severity severity, int total) {
    var texts = new ArrayList<TextProblem>();
    for (var problem : problems.list()) {
      if (problem.severity() == severity) {
        var advice =
            problems.isFailedInclude(problem)
                ? "name the directory of included files with --include-dir"
                : problem.advice();
        var text =
            TextProblem.newBuilder()
                .setCode(severity == Problem.Severity.ERROR ? "invalid" : "record")
                .setOwner(problem.owner())
                .setType(problem.type())
                .setMessage(problem.message())
                .setAdvice(advice);
        texts.add(SourceLines.locate(text.build(), source.name(), problem.file(), problem.line()));
      }
    }
    if (total > texts.size()) {
      var more = "%,d more problems are not shown".formatted(total - texts.size());
      texts.add(
          TextProblem.newBuilder()
              .setCode(severity == Problem.Severity.ERROR ? "invalid" : "record")
              .setMessage(more)
              .build());
    }
    return texts;
  }
}
