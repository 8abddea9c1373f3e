package io.swarmdns.admin.declare;

import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.steer.PoolMerge;
import io.swarmdns.admin.steer.SteeringChange;
import io.swarmdns.admin.steer.SteeringHandler;
import io.swarmdns.admin.steer.SteeringUsesHandler;
import io.swarmdns.authority.settings.SteeringSettings;
import io.swarmdns.authority.settings.SteeringSpecs;
import io.swarmdns.proto.ApplySteeringRequest;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.proto.PoolSpec;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SteeringName;
import io.swarmdns.proto.SteeringPolicySpec;
import io.swarmdns.proto.SteeringSetting;
import io.swarmdns.proto.SteeringUses;
import io.swarmdns.zone.name.ZoneId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Adds the declared pools and steering policies to a draft.
record SteeringDeclarations(Draft draft, SteeringUsesHandler uses) {

  void add() {
    var all = ApplySteeringRequest.newBuilder().setChangeTypes(draft.request.getChangeTypes());
    draft.each(
        "pools",
        draft.wanted().getPoolsList(),
        wanted -> {
          var pool = withForcedStates(wanted.getPool());
          if (wanted.getRestricted()) {
            all.getRestrictedBuilder().addPools(pool);
          } else {
            all.addPools(pool);
          }
        });
    var pools =
        Stream.concat(all.getPoolsList().stream(), all.getRestricted().getPoolsList().stream())
            .map(pool -> SteeringHandler.key(Kind.POOL, pool.getZone(), pool.getName()))
            .collect(Collectors.toCollection(HashSet::new));
    staying("pools", Kind.POOL).forEach(pool -> pools.add(pool.getKey()));
    draft.each(
        "policies",
        draft.wanted().getPoliciesList(),
        wanted -> {
          var policy = wanted.getPolicy();
          draft.claim(
              SteeringHandler.key(Kind.STEERING_POLICY, policy.getZone(), policy.getName()));
          SteeringHandler.parse(() -> SteeringSpecs.rules(policy));
          requirePools(policy, pools);
          if (wanted.getRestricted()) {
            all.getRestrictedBuilder().addPolicies(policy);
          } else {
            all.addPolicies(policy);
          }
        });
    if (draft.reply.getErrorsCount() == 0) {
      // Pools and policies can depend on each other's changes, so they are validated together.
      draft.check(
          "",
          0,
          () -> {
            var change = new SteeringChange(draft.actor, draft.now(), uses, all.build());
            change.change().ifPresent(draft::apply);
            draft.reply.addAllDiagnostics(change.reply().getDiagnosticsList());
          });
    }
    draft.pruning.select("policies", Kind.STEERING_POLICY).forEach(this::prune);
    var pruned = draft.pruning.select("pools", Kind.POOL);
    pruned.forEach(this::prune);
    if (!pruned.isEmpty()) {
      draft.each(
          "",
          staying("policies", Kind.STEERING_POLICY),
          policy -> requirePools(policy.getSteering().getPolicy(), pools));
    }
  }

  /// Returns the pools or policies that pruning does not reach.
  private List<Setting> staying(String list, Kind kind) {
    return new SteeringSettings(draft.now())
        .all(kind).stream()
            .filter(setting -> !draft.pruning.covers(list) || !draft.pruning.isManaged(setting))
            .toList();
  }

  private static void requirePools(SteeringPolicySpec policy, Set<SettingKey> pools) {
    for (var name : SteeringSettings.poolNames(policy)) {
      if (Stream.of(policy.getZone(), "")
          .noneMatch(zone -> pools.contains(SteeringHandler.key(Kind.POOL, zone, name)))) {
        throw Arguments.invalid(
            "steering policy %s names pool %s, which has no valid declaration"
                .formatted(policy.getName(), name));
      }
    }
  }

  /// Validates a pool, and gives each target its current forced state unless the pool sets one.
  private PoolSpec withForcedStates(PoolSpec wanted) {
    draft.claim(SteeringHandler.key(Kind.POOL, wanted.getZone(), wanted.getName()));
    var pool = new PoolMerge(draft.before).withForcedStates(wanted);
    SteeringHandler.parse(
        () -> SteeringSpecs.pool(SteeringSetting.newBuilder().setPool(pool).build()));
    return pool;
  }

  /// Deletes a pool or policy after the imports, which may remove the records that use it.
  private void prune(Setting setting) {
    var key = setting.getKey();
    var change = new SettingDifference(key, setting, SettingDifference.ABSENT).preview();
    var found = uses.find(key);
    var user =
        found.getCount() > 0 && !draft.precedesImports()
            ? Optional.of(SteeringUsesHandler.owners(found))
            : userAfterImports(key, found);
    user.ifPresent(name ->
        draft.error(
            "%s is not declared, but is still used by %s".formatted(change.getSubject(), name)));
    draft.reply.addChanges(change);
    var name =
        SteeringName.newBuilder()
            .setName(SteeringSettings.name(key))
            .setZone(SteeringSettings.zone(key))
            .build();
    draft.calls.add(
        new Draft.Call(
            Draft.Phase.CLEAN_UP,
            change.getSubject(),
            admin -> {
              var _ =
                  key.getKind() == Kind.POOL
                      ? admin.deletePool(name)
                      : admin.deleteSteeringPolicy(name);
              return List.of();
            }));
  }

  private Optional<String> userAfterImports(SettingKey key, SteeringUses now) {
    var unchanged =
        now.getZonesList().stream()
            .filter(zone ->
                !Draft.changesRecords(
                    draft.files.getOrDefault(zone, PlanSummary.getDefaultInstance())));
    var changed =
        draft.files.values().stream()
            .filter(file -> Draft.changesRecords(file) && willUse(file, key))
            .map(PlanSummary::getOrigin);
    return Stream.concat(unchanged, changed).findFirst().map(zone -> "zone " + zone);
  }

  /// A name is looked up in the zone, then in its base zone, and then among the shared objects.
  private boolean willUse(PlanSummary file, SettingKey key) {
    var name = SteeringSettings.name(key);
    if (!file.getSteeringList()
        .contains((key.getKind() == Kind.POOL ? "POOL " : "STEER ") + name)) {
      return false;
    }
    var base =
        file.getOverlay() ? ZoneId.of(Arguments.zone(file.getOrigin()).origin()).toString() : "";
    return Stream.of(file.getOrigin(), base, "")
        .map(zone -> SteeringSettings.key(key.getKind(), zone, name))
        .filter(each -> new SteeringSettings(draft.now()).get(each).isPresent())
        .findFirst()
        .equals(Optional.of(key));
  }
}
