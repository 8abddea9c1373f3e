package io.swarmdns.authority.settings;

import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.CookieSecretList;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.Issuer;
import io.swarmdns.proto.PlacedGroup;
import io.swarmdns.proto.PlacedZone;
import io.swarmdns.proto.PrimaryContact;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.proto.SwarmPolicy;
import io.swarmdns.proto.View;
import io.swarmdns.proto.ZoneDefaults;
import io.swarmdns.zone.name.ZoneId;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.TreePMap;

/// The replicated state other than zones: enrolled nodes, join tokens, administrators, revocations,
/// DNS cookie secrets, TSIG keys and so on. Immutable: a change produces a new instance.
public final class Settings {
  /// The maximum number of settings. A change that would exceed this limit is rejected.
  public static final int COUNT_MAX = 1_000_000;

  /// The name of the signing policy that applies if a zone specifies none.
  public static final String DEFAULT_POLICY = "default";

  public static final Settings EMPTY =
      new Settings(
          TreePMap.empty(keyOrder()),
          HashTreePMap.empty(),
          EnumSet.noneOf(Kind.class),
          new SettingsLookup.Cache(),
          SettingsOrder.startingAt(0, 0));

  private static final SettingsLookup<Map<String, EnrolledNode>> NODES =
      new SettingsLookup<>(Kind.NODE, Settings::nodesByName);

  /// The name used for a kind of setting that has only one instance.
  public static final String SINGLETON = "";

  private static final int WANTED_VOTERS = 3;
  private static final int COPIES = 3;

  // The maps are persistent data structures, so a change costs about the same with hundreds of
  // thousands of settings as with ten.
  private final TreePMap<SettingKey, Setting> byKey;

  /// The zone placements, indexed by zone name because every edit looks up its zones here.
  private final PMap<ZoneId, PlacedZone> placedZones;

  /// The kinds that have ever been set. Every zone change searches for dozens of kinds, of which
  /// most clusters use few.
  private final Set<Kind> usedKinds;

  private final SettingsLookup.Cache lookups;
  private final SettingsOrder order;

  private Settings(
      TreePMap<SettingKey, Setting> byKey,
      PMap<ZoneId, PlacedZone> placedZones,
      Set<Kind> usedKinds,
      SettingsLookup.Cache lookups,
      SettingsOrder order) {
    this.byKey = byKey;
    this.placedZones = placedZones;
    this.usedKinds = usedKinds;
    this.lookups = lookups;
    this.order = order;
  }

  public SettingsOrder order() {
    return order;
  }

  public Settings withOrder(SettingsOrder next) {
    return new Settings(byKey, placedZones, usedKinds, lookups, next);
  }

  private static Comparator<SettingKey> keyOrder() {
    return Comparator.comparingInt(SettingKey::getKindValue).thenComparing(SettingKey::getName);
  }

  /// Returns an instance that contains exactly the given settings.
  public static Settings of(Collection<Setting> all) {
    return EMPTY.with(SettingsChange.newBuilder().addAllSet(all).build());
  }

  public static SettingKey key(Kind kind, String name) {
    return SettingKey.newBuilder().setKind(kind).setName(name).build();
  }

  /// Returns the setting with the given kind and name, if any.
  public Optional<Setting> get(Kind kind, String name) {
    return mayHave(kind) ? Optional.ofNullable(byKey.get(key(kind, name))) : Optional.empty();
  }

  /// Returns the setting that is named after a zone.
  public Optional<Setting> get(Kind kind, ZoneId zone) {
    return mayHave(kind) ? get(kind, zone.toString()) : Optional.empty();
  }

  /// Returns false only if no setting of the kind exists.
  boolean mayHave(Kind kind) {
    return usedKinds.contains(kind);
  }

  public Map<SettingKey, Setting> byKey() {
    return byKey;
  }

  /// Returns all settings, sorted by key.
  public Collection<Setting> all() {
    return byKey.values();
  }

  /// Returns all settings of one kind, sorted by name.
  public List<Setting> all(Kind kind) {
    if (!mayHave(kind)) {
      return List.of();
    }
    return byKey.tailMap(key(kind, ""), true).values().stream()
        .takeWhile(setting -> setting.getKey().getKind() == kind)
        .toList();
  }

  /// Returns the settings of one kind whose names have the given prefix.
  Stream<Setting> startingWith(Kind kind, String prefix) {
    if (!mayHave(kind)) {
      return Stream.empty();
    }
    return byKey
        .subMap(key(kind, prefix), key(kind, prefix + Character.MAX_VALUE))
        .values()
        .stream();
  }

  /// Returns the value that a lookup derives from these settings. The value is computed on first
  /// use and cached.
  public <T> T lookup(SettingsLookup<T> lookup) {
    return lookups.get(lookup, this);
  }

  /// Returns the enrolled nodes, sorted by name.
  public Map<String, EnrolledNode> nodes() {
    return lookup(NODES);
  }

  private static Map<String, EnrolledNode> nodesByName(List<Setting> settings) {
    var nodes = new TreeMap<String, EnrolledNode>();
    settings.forEach(setting -> nodes.put(setting.getKey().getName(), setting.getNode()));
    return Collections.unmodifiableMap(nodes);
  }

  public Optional<AdminPolicy> admin(String name) {
    return get(Kind.ADMIN, name).map(Setting::getAdmin);
  }

  public boolean isRevoked(String enrolment) {
    return byKey.containsKey(key(Kind.REVOCATION, enrolment));
  }

  /// Returns the issuing certificate that replaced the cluster's original one, or empty if the
  /// original is still in use.
  public Optional<Issuer> issuer() {
    return get(Kind.ISSUER, SINGLETON).map(Setting::getIssuer);
  }

  /// Returns the number of revoked enrolments with the given subject name. Revocations are kept
  /// forever.
  public int revocationCount(String subject) {
    return (int)
        all(Kind.REVOCATION).stream()
            .filter(setting -> setting.getRevocation().getSubject().equals(subject))
            .count();
  }

  public Optional<CookieSecretList> cookieSecrets() {
    return get(Kind.COOKIE_SECRETS, SINGLETON).map(Setting::getCookieSecrets);
  }

  /// If the zone's data is loaded from a zone file, returns the name of the node that has the file.
  public Optional<String> zoneFileNode(String zone) {
    return get(Kind.FOLLOWED_ZONE, zone).map(setting -> setting.getFollowedZone().getNode());
  }

  /// Returns the primary servers of a secondary zone. Empty for a zone that is edited in this
  /// cluster or follows a zone file.
  public Optional<PrimarySource> primarySource(ZoneId zone) {
    return get(Kind.PRIMARY_SOURCE, zone).map(Setting::getPrimarySource);
  }

  /// Returns whether a zone is private, is about to be, or was private when it was deleted.
  public boolean isPrivate(ZoneId zone) {
    return get(Kind.PRIVATE_ZONE, zone).isPresent();
  }

  /// Returns the zones that have the origin of a zone of the default view in the other views,
  /// whether or not they exist. A zone in a view has no twins.
  public List<ZoneId> twins(ZoneId zone) {
    return zone.isInDefaultView()
        ? views().stream().map(view -> new ZoneId(zone.origin(), view.getName())).toList()
        : List.of();
  }

  /// Returns the views in the order in which they are matched.
  public List<View> views() {
    return all(Kind.VIEW).stream()
        .map(Setting::getView)
        .sorted(Comparator.comparingInt(View::getPosition))
        .toList();
  }

  /// Returns a zone's DNSSEC signing configuration, or empty if the cluster does not sign the zone.
  public Optional<SignedZone> signedZone(ZoneId id) {
    return zoneKeys(id).filter(zone -> !zone.getDormant());
  }

  /// Like [#signedZone], but includes a zone that is unsigned because none of its keys is in use.
  public Optional<SignedZone> zoneKeys(ZoneId zone) {
    return get(Kind.SIGNED_ZONE, zone).map(Setting::getSignedZone);
  }

  /// Returns the effective signing policy of a zone.
  public SigningPolicy signingPolicy(SignedZone zone) {
    var policy = zone.hasOwnPolicy() ? zone.getOwnPolicy() : signingPolicy(zone.getPolicy());
    return zone.hasOffline() // the offline signatures are valid only for this TTL
        ? policy.toBuilder().setKeyTtlSeconds(zone.getOffline().getTtlSeconds()).build()
        : policy;
  }

  /// Returns the named signing policy, or the built-in defaults if no such policy exists.
  ///
  /// @param name the policy's name; empty for the default policy
  public SigningPolicy signingPolicy(String name) {
    return get(Kind.SIGNING_POLICY, name.isEmpty() ? DEFAULT_POLICY : name)
        .map(Setting::getSigningPolicy)
        .orElse(SigningPolicy.getDefaultInstance());
  }

  /// Returns the result of the latest attempt to contact a secondary zone's primary servers, or
  /// empty if there has been no attempt.
  public Optional<PrimaryContact> primaryContact(ZoneId zone) {
    return get(Kind.PRIMARY_CONTACT, zone).map(Setting::getPrimaryContact);
  }

  /// Whether every node of the cluster supports a feature.
  public boolean supports(Feature feature) {
    return featureLevel() >= feature.level();
  }

  /// Whether the cluster still has the level of an older release; see [FeatureLevel#FLOOR].
  public boolean isBelowFloor() {
    return featureLevel() < FeatureLevel.FLOOR;
  }

  /// Returns the cluster's [FeatureLevel]. The first release had level 1, and did not store it.
  public int featureLevel() {
    return get(Kind.FEATURE_LEVEL, SINGLETON)
        .map(Setting::getFeatureLevel)
        .orElse(nodes().isEmpty() ? FeatureLevel.FLOOR : 1);
  }

  /// Returns the level for a log entry that is written without a leader.
  public int offlineFormat() {
    return Math.max(FeatureLevel.FLOOR, featureLevel());
  }

  private SwarmPolicy policy() {
    return get(Kind.SWARM, SINGLETON)
        .map(Setting::getSwarm)
        .orElse(SwarmPolicy.getDefaultInstance());
  }

  /// The target number of voters: 1, 3, 5 or 7.
  public int wantedVoters() {
    int wanted = policy().getWantedVoters();
    return wanted > 0 ? wanted : WANTED_VOTERS;
  }

  /// The number of founding nodes that a new cluster waits for before it accepts changes; 0 once
  /// they have joined.
  public int awaitedFounders() {
    return policy().getAwaitedFounders();
  }

  /// The number of placement groups over which new zones are distributed. If this is 0, new zones
  /// go into group 0, which every node holds.
  public int placedGroups() {
    return policy().getPlacedGroups();
  }

  /// The number of primary nodes that hold each placement group other than group 0.
  public int copies() {
    int copies = policy().getCopies();
    return copies > 0 ? copies : COPIES;
  }

  /// Returns whether groups move so that equivalent nodes hold equally many.
  public boolean isBalanced() {
    return policy().getBalanced();
  }

  /// Whether the cluster is guarded, which means that witnesses and backup nodes are limited to
  /// changes that concern only themselves.
  public boolean isGuarded() {
    return policy().getGuarded();
  }

  public ZoneDefaults zoneDefaults() {
    return policy().getZoneDefaults();
  }

  /// The number of unscheduled backups that administrators have requested.
  public int backupsRequested() {
    return policy().getBackupsAsked();
  }

  public BackupProgress backups() {
    return new BackupProgress(this);
  }

  <T> NavigableMap<Integer, T> byNumber(Kind kind, Function<Setting, T> value) {
    var values = new TreeMap<Integer, T>();
    all(kind)
        .forEach(each -> values.put(Integer.parseInt(each.getKey().getName()), value.apply(each)));
    return values;
  }

  /// Returns the expiry time of each administrator's certificate, by administrator name.
  public Map<String, Instant> administratorExpiries() {
    var ends = new TreeMap<String, Instant>();
    for (var admin : all(Kind.ADMIN)) {
      ends.put(
          admin.getKey().getName(),
          Instant.ofEpochMilli(admin.getAdmin().getCreatedMillis()).plus(ClusterCa.ADMIN_VALIDITY));
    }
    return ends;
  }

  /// Returns all placement groups except group 0, by number.
  public NavigableMap<Integer, PlacedGroup> groups() {
    return byNumber(Kind.PLACED_GROUP, Setting::getPlacedGroup);
  }

  /// Returns a placement group, or a group without nodes if the number is unknown. Group 0 always
  /// exists, and every node holds it.
  public PlacedGroup group(int number) {
    if (number == 0) {
      return PlacedGroup.newBuilder().setFounded(true).addAllNodes(nodes().keySet()).build();
    }
    return get(Kind.PLACED_GROUP, Integer.toString(number))
        .map(Setting::getPlacedGroup)
        .orElse(PlacedGroup.getDefaultInstance());
  }

  /// Returns the placement of each zone that is outside group 0 or is being moved.
  public Map<ZoneId, PlacedZone> placedZones() {
    return placedZones;
  }

  /// Returns the placement of a zone. A zone without a recorded placement is in group 0.
  public PlacedZone placedZone(ZoneId zone) {
    return placedZones.getOrDefault(zone, PlacedZone.getDefaultInstance());
  }

  /// Whether a move of the zone to another placement group has begun, and has not ended.
  public boolean isMoving(ZoneId zone) {
    return !placedZone(zone).getMove().isEmpty();
  }

  /// Whether a move to another placement group is creating or removing this group's copy of the
  /// zone. Users do not see such a step as a creation or deletion of the zone.
  public boolean isMoveCopy(ZoneId zone) {
    var placed = placedZone(zone);
    boolean hasArrived = placed.hasMovesFrom() && placed.getGroup() == 0;
    return !placed.getMove().isEmpty() && !hasArrived;
  }

  /// Returns a copy of these settings with the change applied.
  public Settings with(SettingsChange change) {
    var next = byKey;
    var placed = placedZones;
    for (var key : change.getRemoveList()) {
      next = next.minus(key);
      if (key.getKind() == Kind.PLACED_ZONE) {
        placed = placed.minus(ZoneId.parse(key.getName()));
      }
    }
    for (var setting : change.getSetList()) {
      var key = setting.getKey();
      next = next.plus(key, setting);
      if (key.getKind() == Kind.PLACED_ZONE) {
        placed = placed.plus(ZoneId.parse(key.getName()), setting.getPlacedZone());
      }
    }
    var kinds = keys(change).map(SettingKey::getKind).collect(Collectors.toSet());
    var used = EnumSet.copyOf(usedKinds);
    used.addAll(kinds);
    return new Settings(next, placed, used, lookups.without(kinds), order);
  }

  /// Returns the keys of all settings that the change sets or removes.
  public static Stream<SettingKey> keys(SettingsChange change) {
    return Stream.concat(
        change.getRemoveList().stream(), change.getSetList().stream().map(Setting::getKey));
  }

  @Override
  public boolean equals(Object o) {
    return o instanceof Settings other && byKey.equals(other.byKey);
  }

  @Override
  public int hashCode() {
    return byKey.hashCode();
  }
}
