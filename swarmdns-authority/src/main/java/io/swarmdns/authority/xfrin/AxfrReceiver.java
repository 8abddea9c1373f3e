package io.swarmdns.authority.xfrin;

import io.swarmdns.authority.client.DnsResponseReader;
import io.swarmdns.authority.client.TransferFailed;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneBuilder;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RecordTypes;
import java.util.ArrayList;
import java.util.List;

/// Builds a zone from the records of an incoming AXFR. The primary server is responsible for the
/// content, so records that do not belong in the zone are skipped with a warning. The transfer is
/// rejected only if the zone cannot be served.
final class AxfrReceiver implements AutoCloseable {
  /// The maximum number of NSEC3 iterations, the same as for zone files. Every hash in a negative
  /// answer costs this many rounds.
  private static final int NSEC3_ITERATIONS_MAX = 500;

  private static final int WARNINGS_MAX = 5;

  private final DomainName origin;
  private final ZoneBuilder builder;
  private final long recordsMax;
  private final List<String> warnings = new ArrayList<>();
  private long records;
  private boolean hasNameServers;

  AxfrReceiver(ZoneId zone, NameHash hasher, long recordsMax) {
    origin = zone.origin();
    this.recordsMax = recordsMax;
    builder = new ZoneBuilder(zone, hasher);
  }

  /// Adds the SOA record that starts the transfer.
  void begin(byte[] soa, int ttlSeconds) {
    byte[] name = origin.wire();
    builder.record(name, name.length, RrType.SOA, ttlSeconds, soa, 0, soa.length, 0);
  }

  /// Adds the reader's current record.
  void add(DnsResponseReader record) throws TransferFailed {
    if (++records > recordsMax) {
      throw new TransferFailed("the zone exceeds the limit of " + recordsMax + " records");
    }
    int type = record.type();
    if (RecordTypes.isMeta(type) || type == RrType.SOA) {
      warn("ignored record " + record.text() + ", which is not allowed in the zone");
      return;
    }
    hasNameServers |=
        type == RrType.NS
            && record.ownerLength() == origin.wireLength()
            && record.ownerName().equals(origin);
    builder.record(
        record.owner(),
        record.ownerLength(),
        type,
        record.ttlSeconds(),
        record.data(),
        0,
        record.dataLength(),
        0);
  }

  private void warn(String text) {
    if (warnings.size() < WARNINGS_MAX) {
      warnings.add(text);
    }
  }

  /// Builds the zone version. The caller owns one reference and must release it.
  ZoneVersion build() throws TransferFailed {
    int outside = builder.problemCount();
    var version = builder.build();
    if (outside > 0) {
      warn("ignored " + outside + " out-of-zone records");
    }
    if (!hasNameServers) {
      warn("the zone has no NS records at its apex, so secondary servers that run BIND reject it");
    }
    if (builder.problemCount() > outside) {
      version.release();
      throw new TransferFailed(
          "the zone cannot be served: " + builder.problems().getLast().message());
    }
    var hashed = version.nsec3Parameters();
    if (hashed != null && hashed.iterations() > NSEC3_ITERATIONS_MAX) {
      version.release();
      throw new TransferFailed(
          "the zone uses "
              + hashed.iterations()
              + " NSEC3 iterations, which exceeds the limit of "
              + NSEC3_ITERATIONS_MAX
              + " and makes negative answers too slow; re-sign it with 0 iterations (RFC 9276 §3.1)");
    }
    return version;
  }

  /// Returns the warnings about the zone's content as one text; empty if there are none.
  String warning() {
    return String.join("; ", warnings);
  }

  @Override
  public void close() {
    builder.close();
  }
}
