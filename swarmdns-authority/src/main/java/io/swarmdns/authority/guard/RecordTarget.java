package io.swarmdns.authority.guard;

import com.google.protobuf.ByteString;
import io.swarmdns.zone.check.SpfRecord;
import io.swarmdns.zone.check.StoredZoneChecks;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.SteeredRRset;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RdataText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A record that refers to another name.
///
/// @param rdata the record's data in wire format
public record RecordTarget(DomainName owner, int type, DomainName target, ByteString rdata) {
  /// The offset of the target in the RDATA of each type.
  private static final Map<Integer, Integer> OFFSETS =
      Map.of(
          RrType.CNAME,
          0,
          RrType.DNAME,
          0,
          RrType.NS,
          0,
          RrType.MX,
          2,
          RrType.SVCB,
          2,
          RrType.HTTPS,
          2,
          RrType.SRV,
          6);

  /// Returns empty if the type has no target, or if the target is the root (RFC 7505, RFC 9460
  /// §2.5).
  public static Optional<RecordTarget> of(DomainName owner, int type, byte[] rdata) {
    return Optional.ofNullable(OFFSETS.get(type))
        .filter(at -> at < rdata.length && DomainName.end(rdata, at, rdata.length) > at + 1)
        .map(at ->
            new RecordTarget(
                owner,
                type,
                DomainName.ofWire(rdata, at, DomainName.end(rdata, at, rdata.length) - at),
                ByteString.copyFrom(rdata)));
  }

  public static boolean hasTargets(int type) {
    return OFFSETS.containsKey(type) || type == RrType.TXT;
  }

  /// Returns the targets of an RRset, including the names in SPF records.
  public static List<RecordTarget> all(DomainName owner, int type, List<byte[]> records) {
    var targets = new ArrayList<RecordTarget>();
    for (byte[] rdata : records) {
      of(owner, type, rdata).ifPresent(targets::add);
      if (type == RrType.ALIAS) {
        targets.add(
            new RecordTarget(
                owner,
                type,
                DomainName.ofWire(rdata, 0, DomainName.end(rdata, 0, rdata.length)),
                ByteString.copyFrom(rdata)));
      }
      if (type == RrType.TXT) {
        Optional.of(new RecordTarget(owner, type, owner, ByteString.copyFrom(rdata)))
            .filter(own -> !own.spfTypes().isEmpty())
            .ifPresent(targets::add);
        StoredZoneChecks.spfTargets(rdata)
            .forEach(target ->
                targets.add(new RecordTarget(owner, type, target, ByteString.copyFrom(rdata))));
      }
    }
    return targets;
  }

  /// Returns the target of an ALIAS record, or the host names in the pools of a source record,
  /// which a failover may serve at any time.
  public static List<RecordTarget> ofSource(ZoneVersion zone, SourceRecord source) {
    return source.type() == RrType.ALIAS
        ? all(source.owner(), RrType.ALIAS, source.data().records())
        : inPools(zone, source);
  }

  private static List<RecordTarget> inPools(ZoneVersion zone, SourceRecord source) {
    var steered = SteeredRRset.read(zone.notes().at(source.owner()), RrType.CNAME);
    if (steered == null) {
      return List.of();
    }
    return steered.plan().pools().stream()
        .flatMap(pool -> pool.targets().stream())
        .map(target ->
            new RecordTarget(
                source.owner(),
                source.type(),
                DomainName.parse(target.host()),
                ByteString.copyFrom(source.data().records().getFirst())))
        .distinct()
        .toList();
  }

  /// Whether the target must have addresses, and must not be an alias (RFC 2181 §10.3).
  public boolean needsHostName() {
    return type == RrType.NS || type == RrType.MX || type == RrType.SRV;
  }

  /// The target of a delegated ACME challenge exists only during a challenge.
  public boolean isAcmeChallenge() {
    return AcmeRecords.isChallengeName(owner);
  }

  /// Mail providers publish the key of a spare DKIM selector only when they use it, and a classless
  /// delegation (RFC 2317) has an alias for every address, even without a PTR record.
  public boolean mayBeUnused() {
    var name = owner.toString();
    return name.contains("._domainkey.")
        || (type == RrType.CNAME && name.endsWith(".in-addr.arpa."));
  }

  public String dataText() {
    return RdataText.of(type, rdata.toByteArray());
  }

  public Set<String> spfTypes() {
    return type == RrType.TXT
        ? SpfRecord.typesAt(StoredZoneChecks.text(rdata.toByteArray()), owner, target)
        : Set.of();
  }
}
