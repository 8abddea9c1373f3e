package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.edit.ChangesetCall;
import io.swarmdns.ctl.edit.EditOptions;
import io.swarmdns.ctl.edit.EditRunner;
import io.swarmdns.ctl.edit.ExportedRecord;
import io.swarmdns.ctl.edit.RefusalText;
import io.swarmdns.ctl.edit.SubmissionResult;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.ExportRequest;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.steer.HealthCheck;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.SourceChecks;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.text.RecordTexts;
import io.swarmdns.zone.text.RecordTypes;
import io.swarmdns.zone.text.TextRefused;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The ALIAS and LUA records that PowerDNS has transferred to a zone. They arrive as private types,
/// which have no effect until they are converted.
record PowerDnsRecords(CommandSession session, String origin) {
  private static final Map<String, String> TYPES = Map.of("TYPE65401", "ALIAS", "TYPE65402", "LUA");

  boolean exist() throws InterruptedException {
    return !fetch().isEmpty();
  }

  /// Explains why a zone with such records differs from its primary server.
  Optional<String> comparisonAdvice() throws InterruptedException {
    return summary()
        .map(summary ->
            summary + "; if only their answers differ, omit --check and run: " + command());
  }

  private String command() {
    return ShellCommand.of("swarmctl zone release --convert-powerdns", origin).toString();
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

  /// Runs the checks of a conversion here, because a node cannot preview changes of a secondary
  /// zone.
  ///
  /// @throws CommandFailure if any record could not be converted
  void requireConvertible() throws InterruptedException {
    var sources = fetch().stream().map(PowerDnsRecords::source).toList();
    if (sources.isEmpty()) {
      return;
    }
    var byName = new HashMap<DomainName, Map<Integer, RRsetData>>();
    sources.stream()
        .flatMap(source -> source.owner().upwards())
        .forEach(name -> byName.put(name, new HashMap<>()));
    // Only the types of the other records matter, so their data is the root name.
    ExportedRecord.forEach(
        session,
        ExportRequest.newBuilder().setOrigin(origin).build(),
        record -> {
          var rrsets = byName.get(DomainName.parse(record.name()));
          if (rrsets != null && !TYPES.containsKey(record.type())) {
            rrsets.put(
                RecordTypes.parse(record.type()).orElseThrow(),
                new RRsetData(0, List.of(DomainName.ROOT.wire())));
          }
        });
    sources.forEach(source ->
        byName
            .computeIfAbsent(source.owner(), _ -> new HashMap<>())
            .put(source.type(), source.data()));
    var lines = new ArrayList<String>();
    sources.forEach(source ->
        problem(source, name -> byName.getOrDefault(name, Map.of()))
            .ifPresent(text -> lines.add(Printable.of("  " + source.owner() + ": " + text))));
    if (!lines.isEmpty()) {
      lines.addFirst(origin + " was not released, because these records cannot be converted:");
      lines.add(
          "change them on the primary server; or release the zone without --convert-powerdns, and then convert the others with: "
              + command());
      throw new CommandFailure(ExitCode.REFUSED, lines);
    }
  }

  private Optional<String> problem(
      SourceRecord source, Function<DomainName, Map<Integer, RRsetData>> rrsetsAt) {
    var apex = DomainName.parse(ZoneOrigins.origin(origin));
    try {
      var _ = source.luaPlans(apex, rrsetsAt);
    } catch (IllegalArgumentException e) {
      return Optional.ofNullable(e.getMessage());
    }
    return SourceChecks.contentError(source)
        .or(() -> SourceChecks.conflict(source, apex, rrsetsAt));
  }

  private static SourceRecord source(List<ExportedRecord> rrset) {
    var first = rrset.getFirst();
    int type = RecordTypes.parse(Objects.requireNonNull(TYPES.get(first.type()))).orElseThrow();
    var records = new ArrayList<byte[]>();
    try {
      for (var record : rrset) {
        records.add(RecordTexts.parse(type, record.data(), DomainName.ROOT));
      }
    } catch (TextRefused e) {
      throw CommandFailure.refused(
          "the " + first.type() + " record of " + first.name() + " is malformed: " + e.message());
    }
    return new SourceRecord(
        DomainName.parse(first.name()),
        type,
        RRsetData.of(type, 0, records),
        HealthCheck.Reach.ANY);
  }

  private static boolean isIncluded(List<ExportedRecord> rrset) {
    var source = source(rrset);
    return source.type() == RrType.LUA && source.scripts().containsKey(RrType.POWERDNS_LUA);
  }

  /// Converts each RRset in its own change, so that an unsupported script affects only its name.
  ///
  /// @throws CommandFailure if any RRset is left
  void convert() throws InterruptedException {
    var lines = new ArrayList<String>();
    for (var rrset :
        fetch().stream().sorted(Comparator.comparing(each -> !isIncluded(each))).toList()) {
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
          refused.getProblemsList().forEach(it -> lines.add("  " + RefusalText.text(it)));
          lines.add(
              "  to give up the record: %s %s %s"
                  .formatted(
                      ShellCommand.of("swarmctl record delete", origin),
                      ShellCommand.quote(first.name()),
                      first.type()));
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
