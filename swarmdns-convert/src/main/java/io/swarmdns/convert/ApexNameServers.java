package io.swarmdns.convert;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.text.ExportDialect;
import io.swarmdns.zone.text.Problems;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Separates a provider's servers from the cluster's in the NS records at the apex of a file, and
/// supplies the cluster's if the file has none.
final class ApexNameServers {
  private static final int NAMED_MAX = 20;

  /// More records than a merge accepts.
  private static final int RECORDS_MAX = 20_000;

  private final ImportSource source;
  private final DomainName origin;
  private final Supplier<List<String>> defaults;
  private final Problems problems;
  private final List<ImportedRecord> records = new ArrayList<>();

  /// @param defaults returns the cluster's default name servers; called only if they are needed
  ApexNameServers(
      ImportSource source, DomainName origin, Supplier<List<String>> defaults, Problems problems) {
    this.source = source;
    this.origin = origin;
    this.defaults = defaults;
    this.problems = problems;
  }

  /// Keeps the record, and returns true, if it is an NS record at the apex.
  boolean add(ImportedRecord record) {
    boolean isApexNs = record.type() == RrType.NS && record.owner().equals(origin);
    if (isApexNs && records.size() < RECORDS_MAX) {
      records.add(record);
    }
    return isApexNs;
  }

  /// Returns the records that a merge adopts.
  ///
  /// @param hasSoa whether the file is the export of a whole zone
  /// @param current returns the zone's name servers, which stand in for missing defaults
  List<ImportedRecord> toMerge(boolean hasSoa, Supplier<List<String>> current) {
    if (records.isEmpty()) {
      return List.of();
    }
    var own = defaultNames();
    var ownKind = own.isEmpty() ? "its current name servers" : "the default name servers";
    if (own.isEmpty() && !source.isFromProvider()) {
      own = current.get().stream().map(DomainName::parse).toList();
    }
    var foreign = foreign(own);
    boolean lacksOwn = records.stream().map(ApexNameServers::target).noneMatch(own::contains);
    if (source.isFromProvider() || (lacksOwn && hasSoa)) {
      warn(
          foreign,
          "the NS records for the provider's servers are skipped: ",
          source.isFromProvider() ? "" : "to use these servers, run swarmctl record set ZONE @ NS");
      return records.stream().filter(record -> !foreign.contains(record)).toList();
    }
    if (lacksOwn) {
      warn(
          foreign,
          "the zone's NS records are replaced with servers other than " + ownKind + ": ",
          "remove these records from the file if they name the former provider");
    }
    return records;
  }

  /// Warns if the file still has the provider's NS records, as an unedited export does.
  void warnOfProvider() {
    if (source.isFromProvider() && !records.isEmpty()) {
      warn(
          foreign(defaultNames()),
          "these NS records probably name the provider's servers: ",
          "replace them, and the server in the SOA record, before you change the delegation");
    }
  }

  /// Returns the default name servers if the file has no NS records. Without defaults, the node's
  /// checks report the missing records.
  List<ImportedRecord> missing(ImportedRecord soa) {
    if (!records.isEmpty() || problems.namesWithAllowedErrors().contains(origin)) {
      return List.of();
    }
    var added = new ArrayList<ImportedRecord>();
    for (var name : defaults.get()) {
      added.add(
          ImportedRecord.parse(
              soa.file(), soa.line(), origin, "NS", soa.ttlSeconds(), name, DomainName.ROOT));
    }
    warn(
        added,
        "the file has no NS records at its apex, so the zone gets the default name servers: ",
        "check the server in the SOA record");
    return added;
  }

  private List<DomainName> defaultNames() {
    return defaults.get().stream().map(DomainName::parse).toList();
  }

  private List<ImportedRecord> foreign(List<DomainName> own) {
    return records.stream()
        .filter(record -> !target(record).isAtOrBelow(origin) && !own.contains(target(record)))
        .toList();
  }

  private static DomainName target(ImportedRecord record) {
    return DomainName.parse(record.data());
  }

  private void warn(List<ImportedRecord> subjects, String message, String advice) {
    if (subjects.isEmpty()) {
      return;
    }
    var first = subjects.getFirst();
    var names =
        subjects.stream()
            .limit(NAMED_MAX)
            .map(ImportedRecord::data)
            .collect(Collectors.joining(", "));
    problems.warning(first.file(), first.line(), message + names, advice);
    if (source.dialect() == ExportDialect.AZURE) {
      problems.warning(
          first.file(),
          0,
          "an export of Azure DNS can lack the alias record sets",
          "recreate them as ALIAS or CNAME records");
    }
  }
}
