package io.swarmdns.admin.steer;

import io.swarmdns.authority.health.CheckStatus;
import io.swarmdns.authority.health.HealthView;
import io.swarmdns.authority.health.Verdict;
import io.swarmdns.authority.settings.DrainSettings;
import io.swarmdns.authority.settings.SteeringSpecs;
import io.swarmdns.proto.PoolInfo;
import io.swarmdns.proto.SteeringSetting;
import io.swarmdns.proto.TargetDrain;
import io.swarmdns.proto.TargetStatus;
import io.swarmdns.zone.steer.Pool;
import io.swarmdns.zone.steer.Target;
import java.util.List;
import java.util.stream.Collectors;

/// Reports the health of a pool's targets, as this node knows it.
record PoolStatus(HealthView health, Pool pool) {
  PoolInfo info(SteeringSetting setting, List<TargetDrain> drains) {
    var spec = setting.getPool();
    var info = PoolInfo.newBuilder().setPool(spec).setRestricted(setting.getRestricted());
    if (spec.hasCheck()) {
      info.setEffectiveCheck(SteeringSpecs.withDefaults(spec.getCheck()));
    }
    var hosts = pool.targets().stream().map(Target::host).collect(Collectors.toSet());
    drains.stream()
        .filter(drain ->
            (drain.getPool().equals(pool.name()) || hosts.contains(drain.getAddress()))
                && pool.targets().stream().anyMatch(target -> isDrained(List.of(drain), target)))
        .forEach(info::addDrains);
    pool.targets()
        .forEach(target ->
            info.addTargets(status(target).setDrained(isDrained(info.getDrainsList(), target))));
    return info.build();
  }

  private boolean isDrained(List<TargetDrain> drains, Target target) {
    return DrainSettings.index(drains).covers(pool, target, List.of());
  }

  private TargetStatus.Builder status(Target target) {
    var check = pool.checkOf(target).flatMap(it -> health.status(it.id()));
    var verdict = check.map(CheckStatus::verdict).orElse(Verdict.PENDING);
    boolean followsCheck = pool.check().isPresent() && target.state() == Target.State.AUTO;
    var status =
        TargetStatus.newBuilder()
            .setAddress(target.host())
            .setUp(pool.isUp(target, _ -> verdict == Verdict.UP))
            .setPending(followsCheck && verdict == Verdict.PENDING);
    check
        .filter(_ -> followsCheck)
        .ifPresent(it -> status.setSinceMillis(it.since().toEpochMilli()));
    for (var result : check.map(CheckStatus::results).orElse(List.of())) {
      status
          .addResultsBuilder()
          .setNode(result.node())
          .setRegion(result.region())
          .setUp(result.vote() == Verdict.UP)
          .setPending(result.vote() == Verdict.PENDING)
          .setSinceMillis(result.since().toEpochMilli())
          .setAgeMillis(result.age().toMillis())
          .setLastError(result.lastError());
      // Prefer the error of a node whose check is still failing.
      if (status.getLastError().isEmpty()
          || (result.vote() != Verdict.UP && !result.lastError().isEmpty())) {
        status.setLastError(result.lastError());
      }
    }
    for (var transition : check.map(CheckStatus::transitions).orElse(List.of())) {
      status
          .addTransitionsBuilder()
          .setTimeMillis(transition.time().toEpochMilli())
          .setUp(transition.to() == Verdict.UP)
          .setError(transition.error());
    }
    return status;
  }
}
