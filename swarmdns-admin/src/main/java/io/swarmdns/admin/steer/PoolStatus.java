package io.swarmdns.admin.steer;

import io.swarmdns.authority.health.CheckStatus;
import io.swarmdns.authority.health.HealthView;
import io.swarmdns.authority.health.Verdict;
import io.swarmdns.authority.settings.SteeringSpecs;
import io.swarmdns.proto.PoolInfo;
import io.swarmdns.proto.SteeringSetting;
import io.swarmdns.proto.TargetStatus;
import io.swarmdns.zone.steer.Pool;
import io.swarmdns.zone.steer.Target;
import java.util.List;

/// Reports the health of a pool's targets, as this node knows it.
record PoolStatus(HealthView health, Pool pool) {
  PoolInfo info(SteeringSetting setting) {
    var spec = setting.getPool();
    var info = PoolInfo.newBuilder().setPool(spec).setRestricted(setting.getRestricted());
    if (spec.hasCheck()) {
      info.setEffectiveCheck(SteeringSpecs.withDefaults(spec.getCheck()));
    }
    pool.targets().forEach(target -> info.addTargets(status(target)));
    return info.build();
  }

  private TargetStatus.Builder status(Target target) {
    var check = pool.check().flatMap(it -> health.status(it.id(target)));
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
    return status;
  }
}
