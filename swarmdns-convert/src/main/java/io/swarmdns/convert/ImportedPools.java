package io.swarmdns.convert;

import io.swarmdns.proto.PoolSpec;
import io.swarmdns.proto.TargetSpec;
import java.util.HashMap;

/// Combines the pools of an export with those of an earlier import.
public final class ImportedPools {
  private ImportedPools() {}

  /// An export has neither health checks nor forced states, so those that the operator has set must
  /// stay.
  public static PoolSpec updated(PoolSpec existing, PoolSpec imported) {
    var pool = imported.toBuilder();
    if (existing.hasCheck()) {
      pool.setCheck(existing.getCheck());
    }
    var states = new HashMap<String, TargetSpec.State>();
    existing.getTargetsList().forEach(target -> states.put(target.getAddress(), target.getState()));
    for (var target : pool.getTargetsBuilderList()) {
      target.setState(states.getOrDefault(target.getAddress(), TargetSpec.State.AUTO));
    }
    return pool.build();
  }
}
