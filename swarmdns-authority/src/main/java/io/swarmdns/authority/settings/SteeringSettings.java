package io.swarmdns.authority.settings;

import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SteeringPolicySpec;
import io.swarmdns.proto.SteeringSetting.Lifetime;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.steer.Pool;
import io.swarmdns.zone.steer.RuleList;
import io.swarmdns.zone.steer.SteeringPlan;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Looks up the pools and steering policies in the cluster's settings. Each belongs to the cluster
/// or to one zone. In this class, a zone is given by its absolute name, and the empty string stands
/// for the cluster.
public record SteeringSettings(Settings settings) {
  public static final List<Kind> KINDS = List.of(Kind.POOL, Kind.STEERING_POLICY);

  private static final SettingsLookup<Map<SettingKey, Pool>> POOLS =
      new SettingsLookup<>(Kind.POOL, SteeringSettings::poolsByKey);

  /// Parsing the networks of a large policy takes milliseconds, and every zone needs the result.
  private static final SettingsLookup<Map<SettingKey, RuleList>> RULES =
      new SettingsLookup<>(Kind.STEERING_POLICY, _ -> new ConcurrentHashMap<>());

  private static Map<SettingKey, Pool> poolsByKey(List<Setting> all) {
    var pools = new LinkedHashMap<SettingKey, Pool>();
    all.stream()
        .filter(SteeringSettings::isLive)
        .forEach(setting -> pools.put(setting.getKey(), SteeringSpecs.pool(setting.getSteering())));
    return pools;
  }

  /// Returns all pools, except those of deleted zones.
  public static Collection<Pool> pools(Settings settings) {
    var steering = new SteeringSettings(settings);
    return steering.all(Kind.POOL).stream().map(steering::pool).toList();
  }

  public static boolean isSteering(SettingKey key) {
    return KINDS.contains(key.getKind());
  }

  /// Whether the setting is in effect, which is not the case after its zone has been deleted.
  public static boolean isLive(Setting setting) {
    return setting.getSteering().getLifetime() != Lifetime.ZONE_DELETED;
  }

  public static SettingKey key(Kind kind, String zone, String name) {
    return Settings.key(kind, zone.isEmpty() ? name : zone + " " + name);
  }

  public static String zone(SettingKey key) {
    return key.getName().substring(0, Math.max(0, key.getName().lastIndexOf(' ')));
  }

  public static String name(SettingKey key) {
    return key.getName().substring(key.getName().lastIndexOf(' ') + 1);
  }

  /// Returns a phrase such as `pool eu of zone example.org.`.
  public static String describe(SettingKey key) {
    return (key.getKind() == Kind.POOL ? "pool " : "steering policy ")
        + name(key)
        + (zone(key).isEmpty() ? "" : " of zone " + zone(key));
  }

  /// Returns the `swarmctl` command group for a kind of setting.
  public static String command(Kind kind) {
    return kind == Kind.POOL ? "swarmctl pool" : "swarmctl steering";
  }

  public Optional<Setting> get(SettingKey key) {
    return settings.get(key.getKind(), key.getName()).filter(SteeringSettings::isLive);
  }

  public List<Setting> all(Kind kind) {
    return settings.all(kind).stream().filter(SteeringSettings::isLive).toList();
  }

  /// Returns the pools and policies that a zone owns, even if the zone has been deleted.
  public List<Setting> ownedBy(ZoneId zone) {
    return KINDS.stream().flatMap(kind -> settings.startingWith(kind, zone + " ")).toList();
  }

  /// Returns the setting that a name refers to in a zone: the zone's own, or else the cluster's.
  public Optional<Setting> resolve(Kind kind, String zone, String name) {
    return resolve(kind, List.of(zone), name);
  }

  /// Like the other overload, for a zone that may be an overlay; see `ZoneVersion.steeringScopes`.
  public Optional<Setting> resolve(Kind kind, List<String> zones, String name) {
    return Stream.concat(zones.stream(), Stream.of(""))
        .flatMap(zone -> get(key(kind, zone, name)).stream())
        .findFirst();
  }

  /// Returns the names of the pools in a policy's rules, without duplicates.
  public static List<String> poolNames(SteeringPolicySpec policy) {
    return Stream.concat(
            policy.getRulesList().stream().flatMap(rule -> rule.getPoolsList().stream()),
            policy.getDefaultPoolsList().stream())
        .distinct()
        .toList();
  }

  /// Returns the plan of a pool or policy in these settings.
  ///
  /// @throws IllegalArgumentException if the policy is invalid, or names an unknown pool
  public SteeringPlan plan(Setting setting) {
    if (setting.getSteering().hasPool()) {
      return SteeringPlan.of(pool(setting));
    }
    var policy = setting.getSteering().getPolicy();
    var pools =
        poolNames(policy).stream()
            .flatMap(name -> resolve(Kind.POOL, policy.getZone(), name).stream())
            .map(this::pool);
    var rules =
        settings
            .lookup(RULES)
            .computeIfAbsent(setting.getKey(), _ -> RuleList.of(SteeringSpecs.rules(policy)));
    return new SteeringPlan(policy.getName(), rules, pools.toList());
  }

  /// Returns the value of a live pool in these settings.
  public Pool pool(Setting setting) {
    var pool = Objects.requireNonNull(settings.lookup(POOLS).get(setting.getKey()));
    return pool.ownedBy(zone(setting.getKey()));
  }
}
