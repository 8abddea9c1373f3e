package io.swarmdns.zone.check;

import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.DuplicateRecord;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.PrivacyMark;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.Workbench;
import io.swarmdns.zone.store.ZoneBuilder;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.ExportComments;
import io.swarmdns.zone.text.Problem.Severity;
import io.swarmdns.zone.text.Problems;
import io.swarmdns.zone.text.RdataText;
import io.swarmdns.zone.text.RecordSink;
import io.swarmdns.zone.text.RecordTypes;
import io.swarmdns.zone.text.SourceFile;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/// Loads a zone from any source: reads the records, builds the zone version, checks it, and finds
/// the line number of each finding.
///
/// Not thread-safe: the working buffers are reused from one zone to the next.
final class CheckedLoad {
  /// A source of zone records. Each call reads the zone from the beginning.
  interface Source {
    Reading read(RecordSink sink, Problems problems, LongConsumer progress);
  }

  /// The result of reading a source.
  ///
  /// @param name the file name to report for problems that have no line number
  record Reading(String name, List<SourceFile> files) {}

  private final NameHash hasher;
  private final Workbench workbench;
  private final InstantSource clock;

  CheckedLoad(NameHash hasher, Workbench workbench, InstantSource clock) {
    this.hasher = hasher;
    this.workbench = workbench;
    this.clock = clock;
  }

  /// Loads and checks a zone. The source is read once, and a second time if line numbers are needed
  /// for findings.
  LoadedZone load(ZoneId zone, Source source, LongConsumer progress) {
    var problems = new Problems();
    try (var builder = new ZoneBuilder(zone, workbench)) {
      var sink = new LoadSink(zone.origin(), builder, problems);
      var reading = source.read(sink, problems, progress);
      problems.comments().check(zone, reading.name(), problems);
      // Without the inherited records, most warnings would be wrong.
      boolean isPartial = problems.comments().form() == ExportComments.Form.DIFFERENCES;
      if (isPartial) {
        sink.completeApex();
      }
      if (problems.refuse()) {
        // Skip the checks: some records are missing, so the findings could be wrong.
        return new LoadedZone(Optional.empty(), reading.files(), problems);
      }
      var version = builder.build();
      sink.reportBuilt(reading.name());
      markPublicOnly(version, reading.name(), problems);
      var findings =
          Stream.concat(
                  builder.someDuplicates().stream().map(CheckedLoad::twice),
                  ZoneChecks.findings(
                          version,
                          clock.instant(),
                          workbench.name(),
                          problems.namesWithAllowedErrors()::contains)
                      .stream()
                      .filter(finding -> !isPartial || finding.severity() == Severity.ERROR))
              .toList();
      locate(source, reading.name(), findings, problems);
      if (problems.refuse()) {
        version.release();
        return new LoadedZone(Optional.empty(), reading.files(), problems);
      }
      var marked = problems.isPrivate() ? PrivacyMark.marked(version, hasher) : version;
      return new LoadedZone(Optional.of(marked), reading.files(), problems);
    }
  }

  /// Applies the `$PUBLIC-ONLY` directives.
  private static void markPublicOnly(ZoneVersion version, String file, Problems problems) {
    for (var name : problems.publicOnlyNames()) {
      var source = SourceRecord.at(version, name);
      if (source.isPresent()) {
        int mark = NoteKind.RESTRICTED.on(source.get().type());
        version.rememberNotes(version.notes().with(name, mark, SourceRecord.RESTRICTED));
      } else {
        problems.warning(
            file,
            0,
            "$PUBLIC-ONLY has no effect, because "
                + name
                + " has no POOL, STEER, ALIAS or LUA record",
            "remove the directive, or correct its name");
      }
    }
  }

  private static Finding twice(DuplicateRecord record) {
    var text = new StringBuilder(RecordTypes.name(record.type())).append(' ');
    RdataText.append(text, record.type(), record.data().array());
    return new Finding(
        Severity.WARNING,
        record.owner(),
        record.type(),
        record.data(),
        2,
        "duplicate record " + text + " is served only once",
        "");
  }

  private static void locate(
      Source source, String name, List<Finding> findings, Problems problems) {
    if (findings.isEmpty()) {
      return;
    }
    var lines = new FindingLines(findings);
    if (findings.stream().anyMatch(finding -> finding.type() != 0)) {
      source.read(lines, new Problems(), _ -> {});
    }
    lines.addTo(problems, name);
  }
}
