package io.swarmdns.admin.steer;

import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.settings.DrainSettings;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.SourcePlans;
import io.swarmdns.authority.settings.SteeringSettings;
import io.swarmdns.authority.settings.SteeringSpecs;
import io.swarmdns.proto.ApplySteeringReply;
import io.swarmdns.proto.ApplySteeringRequest;
import io.swarmdns.proto.PoolSpec;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SteeringPolicySpec;
import io.swarmdns.proto.SteeringSetting;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.steer.AddressGuard;
import io.swarmdns.zone.steer.HealthCheck.Reach;
import io.swarmdns.zone.steer.Pool;
import io.swarmdns.zone.steer.SteeringPlan;
import io.swarmdns.zone.steer.Target;
import io.swarmdns.zone.text.RecordTypes;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Validates new definitions of pools and steering policies against one state of the settings, and
/// builds the settings change. Confined to one thread; may block to search the placement groups.
public final class SteeringChange {
  /// The limit for all pools and policies of the cluster, which keeps each list within one message.
  private static final int BYTES_MAX = 1 << 20;

  /// The limit for the pools and policies that one zone-scoped credential can have.
  private static final int RESTRICTED_BYTES_MAX = 32 << 10;

  private final Actor actor;
  private final SteeringSettings before;
  private final SteeringUsesHandler uses;
  private final DrainEffects drains;
  private final Set<SettingKey> keys = new HashSet<>();
  private final SettingsChange.Builder change = SettingsChange.newBuilder();
  private final ApplySteeringReply.Builder reply = ApplySteeringReply.newBuilder();

  /// @throws io.grpc.StatusRuntimeException if the request is invalid or not permitted
  public SteeringChange(
      Actor actor, Settings now, SteeringUsesHandler uses, ApplySteeringRequest request) {
    this.actor = actor;
    this.uses = uses;
    drains =
        new DrainEffects(
            uses.context(),
            DrainSettings.all(now).stream()
                .filter(drain -> DrainHandler.isVisible(actor, drain))
                .toList());
    before = new SteeringSettings(now);
    var reach = actor.scope().all() ? Reach.ANY : Reach.PUBLIC_ONLY;
    var merge = new PoolMerge(now);
    request
        .getPoolsList()
        .forEach(pool -> add(request.getKeepStates() ? merge.withForcedStates(pool) : pool, reach));
    request.getImportedPoolsList().forEach(pool -> add(merge.ofImport(pool), reach));
    request.getRestricted().getPoolsList().forEach(pool -> add(pool, Reach.PUBLIC_ONLY));
    request.getPoliciesList().forEach(policy -> add(policy, reach));
    request.getRestricted().getPoliciesList().forEach(policy -> add(policy, Reach.PUBLIC_ONLY));
    var after = new SteeringSettings(now.with(change.build()));
    checkLimits(after.settings());
    for (var kind : SteeringSettings.KINDS) {
      after.all(kind).stream()
          .filter(this::isAffected)
          .forEach(setting -> checkPlan(setting, after, request));
    }
  }

  public Optional<SettingsChange.Builder> change() {
    return change.getSetCount() == 0 ? Optional.empty() : Optional.of(change);
  }

  public ApplySteeringReply reply() {
    return reply.build();
  }

  private void add(PoolSpec spec, Reach reach) {
    var key = SteeringHandler.key(Kind.POOL, spec.getZone(), spec.getName());
    var value = value(key, reach).setPool(spec.toBuilder().setZone(SteeringSettings.zone(key)));
    var pool = validated(key, () -> SteeringSpecs.pool(value.build()));
    for (int i = 0; i < spec.getTargetsCount(); i++) {
      value.getPoolBuilder().getTargetsBuilder(i).setAddress(pool.targets().get(i).host());
    }
    if (value.getRestricted() && spec.hasCheck()) {
      requirePublic(key, pool);
    }
    reply.addAllDiagnostics(
        FindingCode.STEERING.ofEach(SteeringWarnings.of(pool, uses.context().checkGuard())));
    var known =
        before.get(key).stream()
            .flatMap(old -> before.pool(old).targets().stream())
            .map(Target::host)
            .toList();
    drains
        .bypass(pool.ownedBy(SteeringSettings.zone(key)), List.of(), host -> !known.contains(host))
        .map(Problem::text)
        .ifPresent(warning -> reply.addDiagnostics(FindingCode.STEERING.of(warning)));
    add(key, value.build());
  }

  private void add(SteeringPolicySpec spec, Reach reach) {
    var key = SteeringHandler.key(Kind.STEERING_POLICY, spec.getZone(), spec.getName());
    new SteeringWarnings(uses.context())
        .ofRules(validated(key, () -> SteeringSpecs.rules(spec)))
        .forEach(text ->
            reply.addDiagnostics(
                FindingCode.STEERING.of(SteeringSettings.describe(key) + ": " + text)));
    add(
        key,
        value(key, reach).setPolicy(spec.toBuilder().setZone(SteeringSettings.zone(key))).build());
  }

  /// A setting stays restricted when an unrestricted editor changes it, because it can still
  /// contain targets that a zone-scoped credential chose.
  private SteeringSetting.Builder value(SettingKey key, Reach reach) {
    SteeringHandler.requirePermission(actor, key);
    var zone = SteeringSettings.zone(key);
    if (zone.isEmpty() && reach == Reach.PUBLIC_ONLY) {
      throw Arguments.invalid(
          SteeringSettings.describe(key) + " cannot be restricted, because no zone owns it");
    }
    boolean exists =
        zone.isEmpty() || uses.context().locator().groupOf(ZoneId.parse(zone)).isPresent();
    boolean wasRestricted =
        before.get(key).filter(old -> old.getSteering().getRestricted()).isPresent();
    return SteeringSetting.newBuilder()
        .setRestricted(wasRestricted || reach == Reach.PUBLIC_ONLY)
        .setLifetime(
            exists ? SteeringSetting.Lifetime.ZONE_EXISTS : SteeringSetting.Lifetime.ZONE_AWAITED);
  }

  private void add(SettingKey key, SteeringSetting value) {
    if (!keys.add(key)) {
      throw Arguments.invalid(SteeringSettings.describe(key) + " is defined more than once");
    }
    var old = before.get(key).map(Setting::getSteering);
    if (old.filter(it -> isSameDefinition(it, value)).isEmpty()) {
      var setting = Setting.newBuilder().setKey(key).setSteering(value);
      change.mergeFrom(SettingsChanges.put(before.settings(), setting).build());
      old.ifPresent(reply.addChangesBuilder().setAfter(value)::setBefore);
    }
  }

  /// A zone-scoped credential does not restrict a setting by repeating its definition.
  private boolean isSameDefinition(SteeringSetting one, SteeringSetting other) {
    return one.getPool().equals(other.getPool())
        && one.getPolicy().equals(other.getPolicy())
        && (one.getRestricted() == other.getRestricted() || !actor.scope().all());
  }

  private static void requirePublic(SettingKey key, Pool pool) {
    for (var served : pool.targets()) {
      var target = new Target(pool.checkOf(served).orElseThrow().host());
      if (target.address().filter(address -> !AddressGuard.isPublic(address)).isPresent()) {
        throw Arguments.invalid(
            "%s cannot check %s: pools of zone-scoped credentials may check only public addresses"
                .formatted(SteeringSettings.describe(key), target.host()));
      }
    }
  }

  private void checkLimits(Settings after) {
    var all = SteeringSettings.KINDS.stream().flatMap(kind -> after.all(kind).stream()).toList();
    if (bytes(all) > BYTES_MAX) {
      throw Arguments.failedPrecondition("the pools and steering policies would exceed 1 MiB");
    }
    if (actor.scope().all()) {
      return;
    }
    // The settings of deleted zones count too, because undeleting a zone brings them back.
    var own =
        all.stream()
            .filter(setting -> setting.getSteering().getRestricted())
            .filter(it -> actor.scope().allows(ZoneId.parse(SteeringSettings.zone(it.getKey()))))
            .toList();
    int checks =
        own.stream()
            .map(setting -> setting.getSteering().getPool())
            .filter(PoolSpec::hasCheck)
            .mapToInt(PoolSpec::getTargetsCount)
            .sum();
    if (checks > SourcePlans.RESTRICTED_CHECKS_MAX || bytes(own) > RESTRICTED_BYTES_MAX) {
      throw Arguments.failedPrecondition(
          "%s would exceed the quota of %d checked targets and 32 KiB of pools and policies: delete unused ones"
              .formatted(actor.author(), SourcePlans.RESTRICTED_CHECKS_MAX));
    }
  }

  private static long bytes(List<Setting> settings) {
    return settings.stream().mapToLong(Setting::getSerializedSize).sum();
  }

  /// Whether the setting is in the request, or is a policy that could name a pool of the request.
  private boolean isAffected(Setting setting) {
    var policy = setting.getSteering().getPolicy();
    return keys.contains(setting.getKey())
        || SteeringSettings.poolNames(policy).stream()
            .anyMatch(name ->
                keys.contains(SteeringSettings.key(Kind.POOL, policy.getZone(), name))
                    || keys.contains(SteeringSettings.key(Kind.POOL, "", name)));
  }

  private void checkPlan(Setting setting, SteeringSettings after, ApplySteeringRequest request) {
    var key = setting.getKey();
    var plan = validated(key, () -> after.plan(setting));
    before
        .resolve(key.getKind(), SteeringSettings.zone(key), SteeringSettings.name(key))
        .flatMap(this::formerPlan)
        .filter(old -> !old.types().equals(plan.types()))
        .ifPresent(old -> checkTypeChange(key, old, plan, request));
    if (!keys.contains(key)) {
      change.addExpected(setting);
    }
    // The policy is valid only as long as its pools stay as they are.
    for (var name : SteeringSettings.poolNames(setting.getSteering().getPolicy())) {
      before.resolve(Kind.POOL, SteeringSettings.zone(key), name).ifPresent(change::addExpected);
    }
  }

  /// A policy can be invalid if one of its pools was deleted while the policy was being created.
  /// Such a policy has no plan, and must remain repairable.
  private Optional<SteeringPlan> formerPlan(Setting setting) {
    try {
      return Optional.of(before.plan(setting));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private void checkTypeChange(
      SettingKey key, SteeringPlan old, SteeringPlan plan, ApplySteeringRequest request) {
    boolean hasCname = old.types().contains(RrType.CNAME) || plan.types().contains(RrType.CNAME);
    if (request.getChangeTypes() && !hasCname) {
      return;
    }
    var found = uses.find(key);
    if (found.getCount() > 0) {
      throw Arguments.failedPrecondition(
          "%s would change the record types of %s from %s to %s: %s"
              .formatted(
                  SteeringSettings.describe(key),
                  SteeringUsesHandler.owners(found),
                  types(old),
                  types(plan),
                  hasCname
                      ? "create a new pool, and change these records to use it"
                      : "if that is intended, add --change-types"));
    }
  }

  private static String types(SteeringPlan plan) {
    return String.join(" and ", plan.types().stream().map(RecordTypes::name).toList());
  }

  private static <T> T validated(SettingKey key, Supplier<T> conversion) {
    try {
      return conversion.get();
    } catch (IllegalArgumentException e) {
      var problem = String.valueOf(e.getMessage());
      boolean hasSubject = problem.contains(" " + SteeringSettings.name(key) + " ");
      throw Arguments.invalid(
          hasSubject ? problem : SteeringSettings.describe(key) + ": " + problem);
    }
  }
}
