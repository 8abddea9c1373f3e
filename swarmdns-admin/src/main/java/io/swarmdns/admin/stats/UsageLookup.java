package io.swarmdns.admin.stats;

import com.google.protobuf.ByteString;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.cluster.stats.Resolution;
import io.swarmdns.proto.NodeReportRequest.RRsetName;
import io.swarmdns.proto.NotedRRset;
import io.swarmdns.proto.RRsetKey;
import io.swarmdns.proto.RRsetUsage;
import io.swarmdns.proto.StatisticsCoverage;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// Adds the usage at all nodes to the RRsets of one zone. The caller must hold a lease on the zone
/// version. Blocks; not thread-safe.
public final class UsageLookup {

  private static final Set<Integer> DNSSEC_TYPES =
      Set.of(
          RrType.DS,
          RrType.RRSIG,
          RrType.NSEC,
          RrType.DNSKEY,
          RrType.NSEC3,
          RrType.NSEC3PARAM,
          RrType.CDS,
          RrType.CDNSKEY,
          RrType.ZONEMD);

  private final ZoneVersion zone;
  private final StatisticsScope scope;
  private final boolean selectsUnused;
  private final UsageReader reader;
  private final CoverageReport coverage;
  private final RRsetReferences references;
  private final NeededRecords needed;

  private final Map<RRsetName, Long> addedMillis = new HashMap<>();

  private boolean hasSelectedNewRRset;

  /// @param unused the period of `ReadZoneRequest.unused`; empty to keep all RRsets
  public UsageLookup(
      AdminContext context,
      Actor actor,
      ZoneVersion zone,
      String unused,
      RRsetReferences references)
      throws InterruptedException {
    this.zone = zone;
    this.references = references;

    selectsUnused = !unused.isEmpty();
    scope =
        StatisticsScope.of(
            context,
            actor,
            zone.id().toString(),
            selectsUnused ? unused : Resolution.RETENTION.toDays() + "d");
    coverage = new CoverageReport(context, scope);
    needed =
        new NeededRecords(
            context,
            references,
            scope.sinceMillis(),
            actor.scope().readable(context.clusterSettings(), actor.apiKey()));
    reader = new UsageReader(context, zone.id(), context.statistics()::read);
    reader.call(List.of());
    for (var record : scope.history()) {
      record.getChanges().getChangesList().stream()
          .filter(change -> !change.hasBefore())
          .forEach(change ->
              addedMillis.putIfAbsent(
                  UsageReader.name(zone.id(), change.getOwner(), change.getType()),
                  record.getTimeMillis()));
    }
  }

  public StatisticsCoverage coverage() {
    var usage = coverage.ofUsage(reader.reports()).toBuilder();
    if (selectsUnused && usage.getSinceMillis() > scope.sinceMillis()) {
      usage.addWarnings(
          "the observation is shorter than the period: it starts at %s, so the listed records may still be in use"
              .formatted(CoverageReport.time(usage.getSinceMillis())));
    } else if (selectsUnused && hasSelectedNewRRset) {
      usage.addWarnings(
          "some of the listed records were added during the period, so their observation is shorter");
    }
    if (selectsUnused) {
      references
          .limits()
          .forEach(limit ->
              usage.addWarnings(
                  "it is unknown whether other records need the listed ones: " + limit));
    }
    return usage.build();
  }

  /// Returns the selected RRsets with their usage.
  public List<NotedRRset> select(List<NotedRRset> rrsets) throws InterruptedException {
    var known = reader.read(rrsets.stream().map(this::answeringRRsets).toList());
    var own = new HashMap<RRsetKey, RRsetUsage>();
    for (int i = 0; i < rrsets.size(); i++) {
      var rrset = rrsets.get(i);
      var owner = DomainName.parse(rrset.getOwner());
      int type = Arguments.type(rrset.getType());
      var usage =
          known.get(i).toBuilder()
              .setRequired(isRequired(owner, type) || isLuaLibrary(owner, type))
              .setAddedMillis(
                  addedMillis.getOrDefault(
                      UsageReader.name(zone.id(), ByteString.copyFrom(owner.wire()), type), 0L));
      if (usage.getLastQueryMillis() < scope.notBeforeMillis()) {
        usage.clearLastQueryMillis().clearQueriesPerMinute();
      }
      own.put(key(rrset), usage.build());
    }
    var complete = needed.complete(zone.id(), own);
    var selected = new ArrayList<NotedRRset>();
    for (var rrset : rrsets) {
      var usage = Objects.requireNonNull(complete.get(key(rrset)));
      if (!selectsUnused
          || (!usage.getRequired() && usage.getLastQueryMillis() < scope.sinceMillis())) {
        hasSelectedNewRRset |= usage.getAddedMillis() > scope.sinceMillis();
        selected.add(rrset.toBuilder().setUsage(usage).build());
      }
    }
    return selected;
  }

  private static RRsetKey key(NotedRRset rrset) {
    return RRsetKey.newBuilder().setOwner(rrset.getOwner()).setType(rrset.getType()).build();
  }

  private boolean isRequired(DomainName owner, int type) {
    return DNSSEC_TYPES.contains(type)
        || (owner.equals(zone.origin()) && (type == RrType.SOA || type == RrType.NS));
  }

  /// Other LUA records can include a record that answers nothing itself.
  private boolean isLuaLibrary(DomainName owner, int type) {
    return type == RrType.LUA
        && SourceRecord.at(zone, owner)
            .filter(source -> !SourceRecord.DERIVED_TYPES.containsAll(source.scripts().keySet()))
            .isPresent();
  }

  /// Returns the RRsets whose answers depend on an authored one: those derived from it, and their
  /// copies in overlays.
  private List<RRsetName> answeringRRsets(NotedRRset rrset) {
    var owner = DomainName.parse(rrset.getOwner());
    int type = Arguments.type(rrset.getType());
    var types =
        RrType.isPseudo(type)
            ? SourceRecord.DERIVED_TYPES.stream()
                .filter(derived -> SourceRecord.isDerived(zone, owner, derived))
                .toList()
            : List.of(type);
    return types.stream().flatMap(each -> reader.withCopies(owner, each).stream()).toList();
  }
}
