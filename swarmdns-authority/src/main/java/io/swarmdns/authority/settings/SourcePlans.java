package io.swarmdns.authority.settings;

import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.steer.HealthCheck;
import io.swarmdns.zone.steer.PoolDetails;
import io.swarmdns.zone.steer.SteeringPlan;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.SteeredRRset;
import io.swarmdns.zone.store.ZoneNotes;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Resolves the POOL, STEER and LUA records of one zone to steering plans. An instance reflects one
/// state of the settings, and is confined to one thread.
public final class SourcePlans {
  /// The limit for the checked targets that one zone-scoped credential can have in pools, and for
  /// those that such credentials can have in the LUA records of one zone.
  public static final int RESTRICTED_CHECKS_MAX = 200;

  private final SteeringSettings settings;
  private final List<String> zones;
  private final DomainName origin;
  private final ZoneNotes notes;
  private final Map<Setting, SteeringPlan> plans = new HashMap<>();
  private final Set<Long> restrictedChecks = new HashSet<>();

  public SourcePlans(Settings cluster, ZoneVersion zone) {
    this(cluster, zone.steeringScopes(), zone.notes());
  }

  /// @param zones see [ZoneVersion#steeringScopes]
  /// @param notes the zone's notes, in which `include()` finds other LUA records
  public SourcePlans(Settings cluster, List<String> zones, ZoneNotes notes) {
    settings = new SteeringSettings(cluster);
    this.zones = zones;
    this.notes = notes;
    origin = ZoneId.parse(zones.getFirst()).origin();
  }

  /// Returns the kind of setting that a record names; empty for LUA and ALIAS records.
  public static Optional<Kind> kind(SourceRecord source) {
    return switch (source.type()) {
      case RrType.POOL -> Optional.of(Kind.POOL);
      case RrType.STEER -> Optional.of(Kind.STEERING_POLICY);
      default -> Optional.empty();
    };
  }

  /// Names the owner of a record in a message. In a view, the owner alone would be ambiguous.
  public static String describe(ZoneId zone, DomainName owner) {
    return zone.isInDefaultView() ? owner.toString() : owner + " in zone " + zone;
  }

  /// Returns the plans that a record defines. An ALIAS record defines none.
  ///
  /// @throws IllegalArgumentException if the record names an unknown pool or policy
  public List<SteeringPlan> of(SourceRecord source) {
    if (source.type() == RrType.LUA) {
      return source.luaPlans(origin, notes::at).stream().map(this::withDetails).toList();
    }
    return kind(source).stream()
        .map(kind ->
            settings
                .resolve(kind, zones, source.name())
                .orElseThrow(() -> new IllegalArgumentException(unknown(source, kind))))
        .map(setting -> plans.computeIfAbsent(setting, settings::plan))
        .toList();
  }

  /// `ifurlup()` follows redirects, as in PowerDNS.
  private SteeringPlan withDetails(SteeringPlan lua) {
    var pools =
        lua.pools().stream()
            .map(pool -> pool.ownedBy(zones.getFirst()))
            .map(pool ->
                pool.check()
                        .filter(check -> check.protocol() != HealthCheck.Protocol.TCP)
                        .isPresent()
                    ? pool.with(pool.details().with(PoolDetails.Option.FOLLOW_REDIRECTS))
                    : pool);
    return new SteeringPlan(lua.name(), lua.rules(), pools.toList());
  }

  /// Returns an error message for each LUA record with an unusable `include()`, and for each record
  /// that names an unknown pool or policy, unless the zone already stores a plan of that name, as a
  /// restored zone can.
  public Map<SourceRecord, String> unknownNames(ZoneVersion version) {
    var errors = new LinkedHashMap<SourceRecord, String>();
    for (var source : SourceRecord.ownIn(version)) {
      if (source.type() == RrType.LUA) {
        try {
          var _ = of(source);
        } catch (IllegalArgumentException e) {
          errors.put(source, source.owner() + ": " + e.getMessage());
        }
      }
      kind(source)
          .filter(kind -> settings.resolve(kind, zones, source.name()).isEmpty())
          .filter(_ ->
              SteeredRRset.at(version, source.owner()).stream()
                  .noneMatch(stored -> stored.plan().name().equals(source.name())))
          .ifPresent(kind -> errors.put(source, source.owner() + ": " + unknown(source, kind)));
    }
    return errors;
  }

  /// Counts the checks of a LUA record against the zone's quota, if a zone-scoped credential wrote
  /// the record.
  ///
  /// @param version the zone, whose stored checks count too
  /// @throws IllegalArgumentException if the checks would exceed the quota
  public void chargeQuota(ZoneVersion version, SourceRecord source, List<SteeringPlan> wanted) {
    if (!hasQuota(source) || wanted.stream().allMatch(plan -> plan.checks().isEmpty())) {
      return;
    }
    if (restrictedChecks.isEmpty()) {
      SourceRecord.in(version).stream()
          .filter(SourcePlans::hasQuota)
          .flatMap(other -> SteeredRRset.at(version, other.owner()).stream())
          .forEach(stored -> restrictedChecks.addAll(stored.plan().checks().keySet()));
    }
    var all = new HashSet<>(restrictedChecks);
    wanted.forEach(plan -> all.addAll(plan.checks().keySet()));
    if (all.size() > RESTRICTED_CHECKS_MAX) {
      throw new IllegalArgumentException(
          "the record would exceed the zone's quota of %d checked targets in LUA records: delete unused records"
              .formatted(RESTRICTED_CHECKS_MAX));
    }
    restrictedChecks.addAll(all);
  }

  private static boolean hasQuota(SourceRecord source) {
    return source.type() == RrType.LUA && source.reach() == HealthCheck.Reach.PUBLIC_ONLY;
  }

  private String unknown(SourceRecord source, Kind kind) {
    var other = kind == Kind.POOL ? Kind.STEERING_POLICY : Kind.POOL;
    var advice =
        settings.resolve(other, zones, source.name()).isPresent()
            ? "use the record type POOL for a pool, and STEER for a steering policy"
            : "create it with " + SteeringSettings.command(kind) + " create " + source.name();
    return "%s does not exist; %s"
        .formatted(
            SteeringSettings.describe(SteeringSettings.key(kind, "", source.name())), advice);
  }
}
