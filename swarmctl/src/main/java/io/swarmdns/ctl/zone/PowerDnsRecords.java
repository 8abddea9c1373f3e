package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.edit.ChangesetCall;
import io.swarmdns.ctl.edit.EditOptions;
import io.swarmdns.ctl.edit.EditRunner;
import io.swarmdns.ctl.edit.ExportedRecord;
import io.swarmdns.ctl.edit.SubmissionResult;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.proto.Changeset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The ALIAS and LUA records that PowerDNS has transferred to a zone. They arrive as private types,
/// which have no effect until they are converted.
record PowerDnsRecords(CommandSession session, String origin) {
  private static final Map<String, String> TYPES = Map.of("TYPE65401", "ALIAS", "TYPE65402", "LUA");

  /// Warns if the zone has such records.
  void warn() throws InterruptedException {
    summary().ifPresent(summary -> session.warn(summary + "; convert them with: " + command()));
  }

  /// Explains why a zone with such records differs from its primary server.
  Optional<String> comparisonAdvice() throws InterruptedException {
    return summary()
        .map(summary ->
            summary + "; if only their answers differ, omit --check and run: " + command());
  }

  private String command() {
    return "swarmctl zone release --convert-powerdns " + origin;
  }

  private Optional<String> summary() throws InterruptedException {
    try {
      return fetch().stream()
          .findFirst()
          .map(rrset ->
              "%s has ALIAS or LUA records from PowerDNS that have no effect yet, for example at %s"
                  .formatted(origin, rrset.getFirst().name()));
    } catch (CommandFailure e) {
      session.warn(
          "could not check whether %s has ALIAS or LUA records from PowerDNS: %s"
              .formatted(origin, String.join(" ", e.lines())));
      return Optional.empty();
    }
  }

  /// Returns the records, grouped into RRsets.
  private List<List<ExportedRecord>> fetch() throws InterruptedException {
    var rrsets = new ArrayList<List<ExportedRecord>>();
    for (var type : new TreeSet<>(TYPES.keySet())) {
      rrsets.addAll(
          ExportedRecord.fetch(session, origin, "", type).stream()
              .collect(
                  Collectors.groupingBy(
                      ExportedRecord::name, LinkedHashMap::new, Collectors.toList()))
              .values());
    }
    return rrsets;
  }

  /// Converts each RRset in its own change, so that an unsupported script affects only its name.
  ///
  /// @throws CommandFailure if any RRset is left
  void convert() throws InterruptedException {
    var lines = new ArrayList<String>();
    for (var rrset : fetch()) {
      var first = rrset.getFirst();
      var type = Objects.requireNonNull(TYPES.get(first.type()));
      var options = new EditOptions();
      var call = new ChangesetCall(conversion(options, rrset, type), options.level());
      var runner = new EditRunner(session.withoutText(), options, "");
      switch (runner.submit(call)) {
        case SubmissionResult.Done _, SubmissionResult.LiveUnknown _ ->
            session.print("converted the " + type + " record of " + first.name());
        case SubmissionResult.Rejected(var refused) -> {
          lines.add(
              "the %s record of %s was not converted and has no effect:"
                  .formatted(type, first.name()));
          refused.getProblemsList().forEach(it -> lines.add("  " + Printable.of(it.getMessage())));
          lines.add(
              "  to give up the record: swarmctl record delete %s '%s' %s"
                  .formatted(origin, first.name(), first.type()));
        }
        case SubmissionResult.Unknown _, SubmissionResult.NotSent _ -> {
          lines.add(
              "the conversion stopped, because the cluster is unreachable; repeat: " + command());
          throw new CommandFailure(ExitCode.UNREACHABLE, lines);
        }
      }
    }
    if (!lines.isEmpty()) {
      lines.add(
          "replace these records with swarmctl record set, or fix the cause and repeat: "
              + command());
      throw new CommandFailure(ExitCode.REFUSED, lines);
    }
  }

  /// The RDATA of both types has the same wire format, so it is copied in generic form (RFC 3597).
  private Changeset conversion(EditOptions options, List<ExportedRecord> rrset, String type) {
    var first = rrset.getFirst();
    var changeset = options.changeset(origin).setComment("converted from " + first.type());
    var operations = changeset.addZonesBuilder().setOrigin(origin).getOperationsBuilder();
    operations
        .addOperationsBuilder()
        .getRemoveRrsetBuilder()
        .setOwner(first.name())
        .setType(first.type());
    operations
        .addOperationsBuilder()
        .getSetBuilder()
        .setOwner(first.name())
        .setType(type)
        .setTtlSeconds((int) first.ttlSeconds())
        .addAllRecords(rrset.stream().map(ExportedRecord::data).toList());
    return changeset.build();
  }
}
