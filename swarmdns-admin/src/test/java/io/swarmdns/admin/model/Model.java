package io.swarmdns.admin.model;

import io.swarmdns.admin.model.ModelRRset.RRsetKey;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The authored records, notes and settings of a cluster. Everything derived is computed naively on
/// request.
final class Model {
  static final String BASE = "a.test.";
  static final String OTHER = "b.test.";
  static final String IN_VIEW = BASE + ".office";
  static final String REVERSE = "2.0.192.in-addr.arpa.";
  static final List<String> ZONES = List.of(BASE, OTHER, IN_VIEW, REVERSE);
  static final String OFFERED_CATALOG = "offered.test.";
  static final String FOLLOWED_CATALOG = "followed.test.";
  static final String MEMBER = "member.test.";

  /// The owner of all ALIAS targets, which never has a source record itself.
  static final String TARGET = "www";

  static final String OFFICE_ADDRESS = "203.0.113.99";

  static final String STANDBY_ADDRESS = "203.0.113.98";

  /// A target whose check never has a result.
  static final String UNCHECKED = "203.0.113.9";

  final Map<String, ModelZone> zones = new TreeMap<>();
  final Map<String, ModelZone> deleted = new TreeMap<>();

  /// The names that may have the DNSSEC keys of several zones.
  final Set<String> everDeletedWithKeys = new TreeSet<>();

  /// The settings that no zone depends on.
  final Map<SettingKey, Setting> settings = new HashMap<>();

  /// The targets of the pool `web`.
  Set<String> pool = Set.of("203.0.113.1", "203.0.113.2");

  /// The update grants of the clients that have no query grant.
  Set<ViewOperations.UpdateGrant> grants = Set.of();

  Optional<ViewOperations.Export> export = Optional.empty();
  boolean hasPrivateChild;
  boolean offersCatalog;
  boolean followsCatalog;
  boolean hasMember;

  /// The drained pools and addresses of the cluster.
  Set<String> drains = Set.of();

  /// The target whose health check fails.
  String downTarget = "";

  /// An upper bound for the deletions that the guard mass-deletion has counted in any zone.
  int guardedDeletions;

  /// The number of RRsets at the names of timed changes, in all zones.
  int timedRRsets;

  RRsetAges ages = new RRsetAges();

  /// A kind of client, with its IPv4 address.
  enum Client {
    OUTSIDE(0xc6336401),
    PARTNER(0xac100001),
    GUEST(0x0a000001),
    STAFF(0x0a010001);

    final long address;

    Client(int address) {
      this.address = 0xffff_0000_0000L | Integer.toUnsignedLong(address);
    }

    static Client trustedFor(String zone) {
      return zone.equals(IN_VIEW) ? STAFF : PARTNER;
    }

    boolean isInOffice() {
      return this == GUEST || this == STAFF;
    }

    boolean hasGrant() {
      return this == PARTNER || this == STAFF;
    }
  }

  Model copy() {
    var copy = new Model();
    zones.forEach((id, zone) -> copy.zones.put(id, zone.copy()));
    deleted.forEach((id, zone) -> copy.deleted.put(id, zone.copy()));
    copy.settings.putAll(settings);
    copy.ages = ages;
    copy.pool = pool;
    copy.drains = drains;
    copy.grants = grants;
    copy.export = export;
    copy.hasPrivateChild = hasPrivateChild;
    copy.everDeletedWithKeys.addAll(everDeletedWithKeys);
    copy.offersCatalog = offersCatalog;
    copy.followsCatalog = followsCatalog;
    copy.hasMember = hasMember;
    copy.downTarget = downTarget;
    copy.guardedDeletions = guardedDeletions;
    copy.timedRRsets = timedRRsets;
    return copy;
  }

  static String origin(String id) {
    return id.equals(IN_VIEW) ? BASE : id;
  }

  static List<String> owners(String id) {
    return id.equals(REVERSE) ? List.of("1", "2", "3") : List.of(TARGET, "app", "db");
  }

  static List<String> plainTypes(String id) {
    return List.of(id.equals(REVERSE) ? "PTR" : "A", "TXT");
  }

  static List<RRsetKey> keys(String id) {
    return owners(id).stream()
        .flatMap(owner ->
            Stream.concat(plainTypes(id).stream(), RRsetKey.SOURCE_TYPES.stream())
                .map(type -> new RRsetKey(owner, type)))
        .filter(key -> !key.isSource() || !(id.equals(REVERSE) || key.owner().equals(TARGET)))
        .toList();
  }

  ModelZone zone(String id) {
    return Objects.requireNonNull(zones.get(id));
  }

  Optional<ModelZone> overlayOf(String id) {
    return Optional.ofNullable(zones.get(IN_VIEW))
        .filter(zone -> zone.isOverlay && id.equals(BASE));
  }

  boolean isSigned(String id) {
    return zone(zone(id).isOverlay ? BASE : id).isSigned;
  }

  void makePrivate(String id) {
    zone(id).isPrivate = true;
    overlayOf(id).ifPresent(overlay -> overlay.isPrivate = true);
  }

  /// Returns an authored RRset, which an overlay may inherit.
  ModelRRset get(String id, RRsetKey key) {
    var zone = zone(id);
    if (!zone.isOverlay || zone.rrsets.containsKey(key)) {
      return zone.get(key);
    }
    boolean conflicts =
        (zone.source(key.owner()).isPresent() && !key.type().equals("TXT"))
            || (key.isSource()
                && zone.rrsets.containsKey(new RRsetKey(key.owner(), "A"))
                && !isFixed(BASE, key.owner()));
    return conflicts ? ModelRRset.NONE : zone(BASE).get(key).withUpdateMark(false);
  }

  /// Writes an RRset. Deleting an override that hides nothing leaves no trace.
  void put(String id, RRsetKey key, ModelRRset rrset) {
    var zone = zone(id);
    boolean isNeeded =
        zone.isOverlay
            ? rrset.exists()
                || !restoresBase(key, zone.get(key), rrset)
                || (key.type().equals("A") && zone(BASE).source(key.owner()).isPresent())
            : !rrset.equals(ModelRRset.NONE);
    if (isNeeded) {
      zone.rrsets.put(key, rrset);
    } else {
      zone.rrsets.remove(key);
    }
  }

  /// An override ends before its comments are realigned, so the former comments count too.
  private boolean restoresBase(RRsetKey key, ModelRRset before, ModelRRset after) {
    var inherited = zone(BASE).get(key).withUpdateMark(false);
    return after.withUpdateMark(false).equals(inherited)
        || (after.equals(before.withRecords(Set.of()))
            && after.withComments(before.comments()).withUpdateMark(false).equals(inherited));
  }

  Optional<RRsetKey> source(String id, String owner) {
    return keys(id).stream()
        .filter(key -> key.owner().equals(owner) && key.isSource() && get(id, key).exists())
        .findFirst();
  }

  /// Returns the zone that answers a client.
  Optional<String> visibleZone(String origin, Client client) {
    return closest(origin, client, id -> client.hasGrant() || !zone(id).isPrivate);
  }

  Optional<String> closest(String origin, Client client, Predicate<String> isVisible) {
    return (client.isInOffice() ? Stream.of(origin + ".office", origin) : Stream.of(origin))
        .filter(zones::containsKey)
        .filter(isVisible)
        .findFirst();
  }

  /// Returns the records that a zone serves; empty for an ALIAS record that cannot be resolved,
  /// which keeps its former addresses.
  Optional<Set<String>> answer(String id, RRsetKey key, Client client) {
    var source =
        source(id, key.owner()).filter(_ -> key.type().equals("A") && !isFixed(id, key.owner()));
    if (source.isEmpty()) {
      return Optional.of(
          key.type().equals("PTR") && !get(id, key).exists()
              ? automaticPtrs(key.owner())
              : get(id, key).records());
    }
    if (source.get().type().equals("ALIAS")) {
      return resolve(zone(id).rrsets.containsKey(source.get()) ? id : BASE, source.get());
    }
    boolean isPolicy = source.get().type().equals("STEER");
    if (isPolicy && client.isInOffice()) {
      return Optional.of(Set.of(OFFICE_ADDRESS));
    }
    var drained = new TreeSet<>(drains);
    drained.addAll(zone(zone(id).isOverlay ? BASE : id).drains);
    var inService = drained.contains("web") ? Set.<String>of() : without(pool, drained);
    var notDown = without(inService, Set.of(downTarget));
    return Stream.of(
            without(notDown, Set.of(UNCHECKED)),
            notDown,
            isPolicy ? without(Set.of(STANDBY_ADDRESS), drained) : Set.<String>of(),
            inService,
            pool)
        .filter(targets -> !targets.isEmpty())
        .findFirst();
  }

  private static Set<String> without(Set<String> all, Set<String> removed) {
    return all.stream().filter(each -> !removed.contains(each)).collect(Collectors.toSet());
  }

  /// Returns whether the name's ALIAS record stands beside A records, in the zone that defines it.
  boolean isFixed(String id, String owner) {
    var alias = new RRsetKey(owner, "ALIAS");
    return get(id, alias).exists()
        && zone(zone(id).rrsets.containsKey(alias) ? id : BASE)
            .get(new RRsetKey(owner, "A"))
            .exists();
  }

  private Optional<Set<String>> resolve(String id, RRsetKey alias) {
    var origin = get(id, alias).records().iterator().next().substring(TARGET.length() + 1);
    return closest(
            origin, Client.trustedFor(id), target -> target.equals(id) || !zone(target).isPrivate)
        .map(target -> get(target, new RRsetKey(TARGET, "A")).records())
        .filter(addresses -> !addresses.isEmpty());
  }

  /// The leader may refuse a change that writes such a record.
  boolean hasUnresolvedAlias(String id) {
    return zones.containsKey(id)
        && zone(id).rrsets.keySet().stream()
            .anyMatch(key ->
                key.type().equals("ALIAS") && get(id, key).exists() && resolve(id, key).isEmpty());
  }

  /// Returns whether the zone is an overlay whose base zone has an unresolved ALIAS record.
  boolean inheritsUnresolvedAlias(String id) {
    return zone(id).isOverlay && hasUnresolvedAlias(BASE);
  }

  /// Jobs write the addresses of ALIAS records, and automatic PTR records, in later changes.
  boolean isDerivedLater(String id, RRsetKey key) {
    return id.equals(REVERSE)
        ? !automaticPtrs(key.owner()).isEmpty()
        : key.type().equals("A") && get(id, new RRsetKey(key.owner(), "ALIAS")).exists();
  }

  Set<String> automaticPtrs(String owner) {
    return zone(REVERSE).ptrSources.stream()
        .filter(id -> zones.containsKey(id) && (zone(REVERSE).isPrivate || !zone(id).isPrivate))
        .flatMap(id ->
            owners(id).stream()
                .filter(
                    host -> get(id, new RRsetKey(host, "A")).records().contains("192.0.2." + owner))
                .map(host -> host + "." + id))
        .collect(Collectors.toSet());
  }

  /// Returns whether a public reverse zone names a private forward zone, which the leader may
  /// refuse.
  boolean hasHiddenPtrSource(String id) {
    return zones.containsKey(id)
        && !zone(id).isPrivate
        && zone(id).ptrSources.stream()
            .map(source -> zones.getOrDefault(source, deleted.get(source)))
            .anyMatch(source -> source != null && source.isPrivate);
  }

  Set<String> catalogMembers() {
    return Stream.concat(
            zones.keySet().stream().filter(id -> !id.equals(IN_VIEW) && !zone(id).isPrivate),
            Stream.of(MEMBER).filter(_ -> hasMember))
        .collect(Collectors.toSet());
  }

  /// An imported ALIAS record and the A records beside it are both overrides, unless the base zone
  /// has such a pair too.
  ///
  /// @param imported the RRsets as the import leaves them
  void keepAliasesWithAddresses(ModelZone imported) {
    var overrides = zone(IN_VIEW).rrsets;
    for (var owner : owners(IN_VIEW)) {
      var pair = List.of(new RRsetKey(owner, "ALIAS"), new RRsetKey(owner, "A"));
      if (pair.stream().allMatch(key -> imported.get(key).exists())
          && (overrides.containsKey(pair.getFirst())
              || (overrides.containsKey(pair.getLast()) && !isFixed(BASE, owner)))) {
        pair.forEach(key -> overrides.putIfAbsent(key, imported.get(key)));
      }
    }
  }
}
