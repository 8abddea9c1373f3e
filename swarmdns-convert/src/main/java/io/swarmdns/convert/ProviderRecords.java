package io.swarmdns.convert;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.text.ExportDialect;
import io.swarmdns.zone.text.Problems;
import java.util.ArrayList;
import java.util.List;

/// Handles the records of an export that have a meaning only at the DNS provider.
final class ProviderRecords {
  /// Cloudflare exports its TTL setting "Auto" as 1, and serves it as five minutes.
  private static final int AUTOMATIC_TTL = 1;

  private static final int AUTOMATIC_TTL_SECONDS = 300;

  private static final int NAME_SERVERS_MAX = 20;

  private final List<ImportedRecord> nameServers = new ArrayList<>();
  private final boolean isFromAzure;
  private final boolean isFromProvider;
  private final boolean isFromCloudflare;
  private final DomainName origin;
  private final Problems problems;
  private boolean warnedOfTtl;

  ProviderRecords(ImportSource source, DomainName origin, Problems problems) {
    isFromProvider = source.isFromProvider();
    isFromCloudflare = source.dialect() == ExportDialect.CLOUDFLARE;
    isFromAzure = source.dialect() == ExportDialect.AZURE;
    this.origin = origin;
    this.problems = problems;
  }

  /// Returns the record as the provider served it, and notes the provider's name servers.
  ImportedRecord asServed(ImportedRecord exported) {
    var record = withServedTtl(exported);
    if (nameServers.size() < NAME_SERVERS_MAX && isProviderNameServer(record)) {
      nameServers.add(record);
    }
    if (isFromCloudflare && record.type() == RrType.SOA && record.owner().equals(DomainName.ROOT)) {
      // Older exports write the owner as @ after "$ORIGIN .".
      return new ImportedRecord(
          record.file(), record.line(), origin, RrType.SOA, record.ttlSeconds(), record.rdata());
    }
    if (!isFromCloudflare || record.type() != RrType.CNAME || !record.owner().equals(origin)) {
      return record;
    }
    problems.warning(
        record.file(),
        record.line(),
        "Cloudflare flattens a CNAME record at the apex, so it becomes an ALIAS record",
        "");
    return new ImportedRecord(
        record.file(), record.line(), origin, RrType.ALIAS, record.ttlSeconds(), record.rdata());
  }

  private ImportedRecord withServedTtl(ImportedRecord record) {
    if (!isFromCloudflare || record.ttlSeconds() != AUTOMATIC_TTL) {
      return record;
    }
    if (!warnedOfTtl) {
      warnedOfTtl = true;
      problems.warning(
          record.file(),
          record.line(),
          "TTL 1 means \"Auto\" at Cloudflare, so all records with TTL 1 get TTL "
              + AUTOMATIC_TTL_SECONDS,
          "");
    }
    return record.withTtl(AUTOMATIC_TTL_SECONDS);
  }

  /// Returns whether the record is an apex NS record for one of the provider's name servers.
  boolean isProviderNameServer(ImportedRecord record) {
    return isFromProvider
        && record.type() == RrType.NS
        && record.owner().equals(origin)
        && !DomainName.parse(record.data()).isAtOrBelow(origin);
  }

  /// Warns if the file still has the provider's NS records, as an unedited export does.
  void warnOfNameServers(String message, String advice) {
    if (nameServers.isEmpty()) {
      return;
    }
    var names = String.join(", ", nameServers.stream().map(ImportedRecord::data).toList());
    var first = nameServers.getFirst();
    problems.warning(first.file(), first.line(), message + names, advice);
    if (isFromAzure) {
      problems.warning(
          first.file(),
          0,
          "an export of Azure DNS can lack the alias record sets",
          "recreate them as ALIAS or CNAME records");
    }
  }
}
