package io.swarmdns.authority.xfrin;

import io.swarmdns.authority.client.DnsResponseReader;
import io.swarmdns.authority.client.TransferFailed;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.ZoneBuilder;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RecordTypes;
import java.util.ArrayList;
import java.util.List;

/// A whole zone on its way from a primary (AXFR). The primary answers for its content: what cannot
/// be in a zone is left out with a warning, and only what cannot be served refuses it.
final class AxfrReceiver implements AutoCloseable {
  /// As with zones of files: each hash of a negative answer costs as many rounds.
  private static final int NSEC3_ITERATIONS_MAX = 500;

  private static final int WARNINGS_MAX = 5;

  private final DomainName origin;
  private final ZoneBuilder builder;
  private final long recordsMax;
  private final List<String> warnings = new ArrayList<>();
  private long records;
  private boolean hasNameServers;

  AxfrReceiver(DomainName origin, NameHash hasher, long recordsMax) {
    this.origin = origin;
    this.recordsMax = recordsMax;
    builder = new ZoneBuilder(origin, hasher);
  }

  /// Takes the SOA.
  void begin(byte[] soa, int ttlSeconds) {
    byte[] name = origin.wire();
    builder.record(name, name.length, RrType.SOA, ttlSeconds, soa, 0, soa.length, 0);
  }

  /// Takes the record that the reader has read last.
  void add(DnsResponseReader record) throws TransferFailed {
    if (++records > recordsMax) {
      throw new TransferFailed("the zone has more than " + recordsMax + " records");
    }
    int type = record.type();
    if (RecordTypes.isMeta(type) || type == RrType.SOA) {
      warn(record.text() + " has no place in the zone, and is left out");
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

  /// The zone; the caller has a count on it.
  ZoneVersion build() throws TransferFailed {
    int outside = builder.problemCount();
    var version = builder.build();
    if (outside > 0) {
      warn(outside + " records are not of this zone, and are left out");
    }
    if (!hasNameServers) {
      warn("it has no NS records at its apex");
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
          "the zone is signed with NSEC3 of "
              + hashed.iterations()
              + " iterations, and each negative answer would cost as many: use 0 (RFC 9276 §3.1)");
    }
    return version;
  }

  /// What is odd about the zone; empty: nothing.
  String warning() {
    return String.join("; ", warnings);
  }

  @Override
  public void close() {
    builder.close();
  }
}
