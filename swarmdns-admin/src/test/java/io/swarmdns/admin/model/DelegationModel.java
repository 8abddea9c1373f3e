package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.authority.delegation.DelegationRules;
import io.swarmdns.authority.settings.DelegationSettings;
import io.swarmdns.proto.NotedRRset;
import io.swarmdns.proto.ReadZoneRequest;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.DerivedData;
import io.swarmdns.zone.store.OwnerLookup;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.xbill.DNS.DClass;
import org.xbill.DNS.DNSKEYRecord;
import org.xbill.DNS.DNSSEC;
import org.xbill.DNS.DSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

/// The expected managed delegations of a [DelegationRun], and the rules that must hold for them
/// whenever the jobs have finished.
final class DelegationModel {
  /// Each name server has a new first label, which shows where the records of a zone have spread.
  private static final Pattern MARKER = Pattern.compile("\\bm\\d+\\.");

  /// The parent zone of each child zone whose delegation is managed.
  final Map<String, String> parents = new TreeMap<>();

  /// The former parent of each deleted zone whose delegation was managed.
  final Map<String, String> formerParents = new TreeMap<>();

  final Set<Object> seen = new HashSet<>();

  /// For each marker, the clients that were ever allowed to read it.
  private final Map<String, Set<Model.Client>> readers = new HashMap<>();

  private final ModelCluster cluster;

  enum Case {
    GLUE,
    DS,
    NEW_DS,
    PRIVATE_CHILD,
    CHILD_IN_VIEW,
    OTHER_GROUP,
    SIGNED_BY_DEFAULT,
    BLOCKED
  }

  private final Map<String, List<String>> lastDs = new HashMap<>();

  DelegationModel(ModelCluster cluster) {
    this.cluster = cluster;
  }

  private AdminContext context() {
    return cluster.holder().node.context;
  }

  boolean exists(String zone) {
    return context().locator().groupOf(ZoneId.parse(zone)).isPresent();
  }

  ZoneInfo info(String zone) {
    return cluster.holder().node.admin().getZone(ZoneRequest.newBuilder().setOrigin(zone).build());
  }

  static String origin(String zone) {
    return ZoneId.parse(zone).origin().toString();
  }

  /// Returns the clients that can query a zone, if the trusted ones have a query grant.
  Set<Model.Client> audience(String zone) {
    var clients = EnumSet.allOf(Model.Client.class);
    if (info(zone).getPrivate()) {
      clients.retainAll(Set.of(Model.Client.PARTNER, Model.Client.STAFF));
    }
    if (!ZoneId.parse(zone).isInDefaultView()) {
      clients.retainAll(Set.of(Model.Client.GUEST, Model.Client.STAFF));
    }
    return clients;
  }

  /// Returns the closest enclosing zone. A public zone cannot have a private parent.
  Optional<String> enclosing(String child) {
    var id = ZoneId.parse(child);
    boolean isPrivate = info(child).getPrivate();
    return id.origin()
        .upwards()
        .skip(1)
        .flatMap(name -> Stream.of(id.withOrigin(name), ZoneId.of(name)))
        .map(ZoneId::toString)
        .filter(zone -> exists(zone) && (isPrivate || !info(zone).getPrivate()))
        .findFirst();
  }

  /// Whether the documented rules allow the cluster to write a child zone's records into a zone.
  boolean isAllowed(String parent, String child) {
    boolean isBelowCut =
        rrsets(parent).stream()
            .filter(
                rrset -> rrset.getType().equals("NS") && !rrset.getOwner().equals(origin(parent)))
            .anyMatch(rrset -> origin(child).endsWith("." + rrset.getOwner()));
    return enclosing(child).equals(Optional.of(parent))
        && audience(child).containsAll(audience(parent))
        && !isBelowCut;
  }

  boolean hasLocks(String zone) {
    return info(zone).getGuards().getProtection().getLocksCount() > 0;
  }

  List<NotedRRset> rrsets(String zone) {
    var request = ReadZoneRequest.newBuilder().setOrigin(zone).build();
    return Step.all(cluster.holder().node.admin().readZone(request)).stream()
        .flatMap(piece -> piece.getRrsetsList().stream())
        .toList();
  }

  List<String> records(String zone, String owner, String type) {
    return rrsets(zone).stream()
        .filter(rrset -> rrset.getOwner().equals(owner) && rrset.getType().equals(type))
        .flatMap(rrset -> rrset.getRecordsList().stream())
        .sorted()
        .toList();
  }

  private Stream<String> markers(String zone, Predicate<NotedRRset> filter) {
    return rrsets(zone).stream()
        .filter(filter)
        .flatMap(rrset -> MARKER.matcher(rrset.getOwner() + " " + rrset.getRecordsList()).results())
        .map(MatchResult::group);
  }

  /// Records that a person has chosen to publish a zone's ordinary records.
  void publishOrdinaryRecords(String zone) {
    allow(zone, rrset -> rrset.getManagedFor().isEmpty());
  }

  private void allow(String zone, Predicate<NotedRRset> filter) {
    var audience = audience(zone);
    markers(zone, filter)
        .forEach(marker -> readers.computeIfAbsent(marker, _ -> new HashSet<>()).addAll(audience));
  }

  void check() {
    var zones = DelegationRun.ZONES.stream().filter(this::exists).toList();
    zones.forEach(zone -> allow(zone, rrset -> rrset.getOwner().equals(origin(zone))));
    for (var zone : zones) {
      assertEquals(
          parents.getOrDefault(zone, ""), info(zone).getDelegatedIn(), "the parent of " + zone);
      var audience = audience(zone);
      markers(zone, _ -> true)
          .filter(readers::containsKey)
          .forEach(marker ->
              assertTrue(readers.get(marker).containsAll(audience), zone + " reveals " + marker));
    }
    parents.forEach((child, parent) -> {
      if (isBlocked(child)) {
        seen.add(Case.BLOCKED);
        assertTrue(!isAllowed(parent, child) || hasLocks(parent), child + " is blocked");
      } else {
        assertTrue(isAllowed(parent, child), "no problem is listed for " + child);
        checkRecords(parent, child);
        checkDs(parent, child);
      }
    });
  }

  boolean isBlocked(String child) {
    return new DelegationRules(context().parents())
        .problems()
        .anyMatch(problem -> problem.text().contains("delegation of " + child + " in"));
  }

  private void checkRecords(String parent, String child) {
    var servers = records(child, origin(child), "NS");
    assertEquals(servers, records(parent, origin(child), "NS"), "the NS records of " + child);
    for (var host : servers) {
      var addresses = records(child, host, "A");
      assertEquals(addresses, records(parent, host, "A"), "the glue of " + child);
      note(Case.GLUE, !addresses.isEmpty());
    }
    note(Case.PRIVATE_CHILD, info(child).getPrivate());
    note(Case.CHILD_IN_VIEW, !ZoneId.parse(child).isInDefaultView());
    note(Case.OTHER_GROUP, info(child).getGroup() != info(parent).getGroup());
  }

  /// A DS RRset must match a published key of a signed zone.
  private void checkDs(String parent, String child) {
    var ds = records(parent, origin(child), "DS");
    if (ds.isEmpty()) {
      return;
    }
    assertTrue(info(child).getIsSigned(), child + " has a DS record, but is unsigned");
    assertFalse(Collections.disjoint(ds, dsOfKeys(child)), child + " has no key for " + ds);
    seen.add(Case.DS);
    var last = lastDs.put(child, ds);
    note(Case.NEW_DS, last != null && !last.equals(ds));
  }

  private List<String> dsOfKeys(String zone) {
    var name = Name.fromConstantString(origin(zone));
    try (var lease = cluster.lease(zone)) {
      var lookup = new OwnerLookup(context().served().hasher());
      return DerivedData.rrsets(lease.get(), lease.get().origin(), lookup)
          .get(RrType.DNSKEY)
          .records()
          .stream()
          .map(rdata -> (DNSKEYRecord) Record.newRecord(name, Type.DNSKEY, DClass.IN, 0, rdata))
          .map(key ->
              new DSRecord(name, DClass.IN, 0, DNSSEC.Digest.SHA256, key)
                  .rdataToString()
                  .toLowerCase(Locale.ROOT))
          .toList();
    }
  }

  /// Checks a zone that has just been created.
  void checkDefaultSigning(String zone) {
    var id = ZoneId.parse(zone);
    var settings = cluster.settings();
    boolean isCovered =
        settings.zoneDefaults().getSign() && id.isInDefaultView() && !info(zone).getPrivate();
    boolean isRefused =
        settings
            .get(Kind.PENDING_SIGNING, id)
            .filter(it -> !it.getPendingSigning().getRefusal().isEmpty())
            .isPresent();
    assertEquals(isCovered && !isRefused, info(zone).getIsSigned(), zone + " is signed by default");
    note(Case.SIGNED_BY_DEFAULT, info(zone).getIsSigned());
  }

  /// After a long time, no step of a managed child zone may still wait for its DS record.
  void checkFinished() {
    parents.forEach((child, parent) -> {
      var keys = cluster.settings().signedZone(ZoneId.parse(child));
      if (keys.isPresent()
          && !isBlocked(child)
          && new DelegationSettings(cluster.settings()).maintainsDs(ZoneId.parse(child))) {
        assertFalse(keys.get().getEnding(), child + " is still being unsigned");
        assertEquals(
            dsOfKeys(child),
            records(parent, origin(child), "DS"),
            () ->
                "the rollover of "
                    + child
                    + " stands at "
                    + cluster
                        .holder()
                        .node
                        .admin()
                        .getSigning(ZoneRequest.newBuilder().setOrigin(child).build()));
      }
    });
  }

  private void note(Case which, boolean hasOccurred) {
    if (hasOccurred) {
      seen.add(which);
    }
  }
}
