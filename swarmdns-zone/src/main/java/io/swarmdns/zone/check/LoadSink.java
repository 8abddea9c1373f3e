package io.swarmdns.zone.check;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.Placeholders;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.store.ZoneBuilder;
import io.swarmdns.zone.text.Problem;
import io.swarmdns.zone.text.Problem.Severity;
import io.swarmdns.zone.text.Problems;
import io.swarmdns.zone.text.RecordSink;
import io.swarmdns.zone.text.RecordTable;
import io.swarmdns.zone.text.RecordTypes;
import java.util.Arrays;

/// Passes records from the zone file reader to the zone builder, and reports the problems of each
/// record while its file and line are still known.
final class LoadSink implements RecordSink {
  private final byte[] apex;
  private final MissingDots missingDots;
  private final int oddLengthMin;
  private final ZoneBuilder builder;
  private final Problems problems;
  private String file = "";
  private int builderProblems;
  private boolean hasSoa;
  private boolean hasApexNs;

  // The owner, type and TTL of the previous record.
  private final byte[] owner = new byte[DomainName.LENGTH_MAX];
  private int ownerLength;
  private int type = -1;
  private int ttlSeconds;

  LoadSink(DomainName origin, ZoneBuilder builder, Problems problems) {
    apex = origin.wire();
    missingDots = new MissingDots(origin);
    oddLengthMin = missingDots.lengthMin();
    this.builder = builder;
    this.problems = problems;
  }

  @Override
  public void file(String name) {
    file = name;
  }

  @Override
  public void record(
      byte[] name,
      int nameLength,
      int rrType,
      int ttl,
      byte[] rdata,
      int rdataOffset,
      int rdataLength,
      int line) {
    boolean isNewOwner = !sameOwner(name, nameLength);
    if (nameLength >= oddLengthMin && isNewOwner && missingDots.isIn(name, 0, nameLength)) {
      missingDots.warn(name, 0, file, line, problems);
      if (rrType == RrType.SOA) {
        // Some DNS providers export the SOA owner without its trailing dot. An SOA record is valid
        // only at the apex, so move the record to the apex.
        record(apex, apex.length, rrType, ttl, rdata, rdataOffset, rdataLength, line);
        return;
      }
    }
    // Skip the most common types, which contain no names.
    if (rrType != RrType.A && rrType != RrType.AAAA) {
      checkNames(rrType, rdata, rdataOffset, rdataOffset + rdataLength, line);
      hasSoa |= rrType == RrType.SOA;
      hasApexNs |= rrType == RrType.NS && nameLength == apex.length;
    }
    builder.record(name, nameLength, rrType, ttl, rdata, rdataOffset, rdataLength, line);
    if (builder.problemCount() > builderProblems) {
      reportNew(Severity.WARNING, DomainName.ofWire(name, 0, nameLength).toString());
    }
    if (rrType == type && ttl != ttlSeconds && rrType != RrType.RRSIG && !isNewOwner) {
      differentTtl(name, nameLength, ttl, line);
    }
    if (rrType != type || isNewOwner) {
      System.arraycopy(name, 0, owner, 0, nameLength);
      ownerLength = nameLength;
    }
    type = rrType;
    ttlSeconds = ttl;
  }

  private void checkNames(int rrType, byte[] rdata, int from, int end, int line) {
    int odd = missingDots.in(RecordTable.form(rrType), rdata, from, end);
    if (odd >= 0) {
      missingDots.warn(rdata, odd, file, line, problems);
    }
  }

  /// Adds [Placeholders] for the SOA and NS records that the overrides of an overlay lack.
  void completeApex() {
    byte[] server = DomainName.parse(Placeholders.NAME).wire();
    if (!hasApexNs) {
      record(apex, apex.length, RrType.NS, 0, server, 0, server.length, 0);
    }
    if (!hasSoa) {
      byte[] soa =
          Arrays.copyOf(server, server.length + 1 + Soa.NUMBERS_BYTES); // RNAME is the root.
      record(apex, apex.length, RrType.SOA, 0, soa, 0, soa.length, 0);
    }
  }

  private boolean sameOwner(byte[] name, int length) {
    return Arrays.equals(name, 0, length, owner, 0, ownerLength);
  }

  /// Warns that the records of an RRset have different TTLs, which RFC 2181 §5.2 forbids. BIND uses
  /// the first TTL, whereas the zone builder uses the smallest.
  private void differentTtl(byte[] name, int nameLength, int ttl, int line) {
    problems.warnOfDifferentTtl(
        file,
        line,
        DomainName.ofWire(name, 0, nameLength).toString(),
        RecordTypes.name(type),
        ttl,
        ttlSeconds);
  }

  /// Reports the problems that the zone builder has recorded since the last call.
  ///
  /// @param owner the name of the affected record; can be empty
  private void reportNew(Severity severity, String owner) {
    var all = builder.problems();
    for (var problem : all.subList(Math.min(builderProblems, all.size()), all.size())) {
      var located =
          new Problem(severity, file, problem.line(), problem.message(), problem.advice());
      problems.add(owner.isEmpty() ? located : located.at(owner, ""));
    }
    builderProblems = builder.problemCount();
  }

  /// Reports the problems found while building the zone version. These problems have no line
  /// number.
  void reportBuilt(String zoneFile) {
    file = zoneFile;
    reportNew(Severity.ERROR, "");
    int others = builder.duplicates() - builder.someDuplicates().size();
    if (others > 0) {
      problems.warning(
          zoneFile,
          0,
          "the zone has " + others + " more duplicate records; each record is served only once",
          "");
    }
  }
}
