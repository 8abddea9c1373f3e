package io.swarmdns.convert;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.text.ExportDialect;
import io.swarmdns.zone.text.Problems;

/// Handles the records of an export that have a meaning only at the DNS provider.
final class ProviderRecords {
  /// Cloudflare exports its TTL setting "Auto" as 1, and serves it as five minutes.
  private static final int AUTOMATIC_TTL = 1;

  private static final int AUTOMATIC_TTL_SECONDS = 300;

  private final boolean isFromCloudflare;
  private final DomainName origin;
  private final Problems problems;
  private boolean warnedOfTtl;

  ProviderRecords(ImportSource source, DomainName origin, Problems problems) {
    isFromCloudflare = source.dialect() == ExportDialect.CLOUDFLARE;
    this.origin = origin;
    this.problems = problems;
  }

  /// Returns the record as the provider served it.
  ImportedRecord asServed(ImportedRecord exported) {
    var record = withServedTtl(exported);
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
}
