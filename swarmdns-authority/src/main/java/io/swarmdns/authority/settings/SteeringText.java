package io.swarmdns.authority.settings;

import io.swarmdns.proto.CheckSpec;
import io.swarmdns.proto.PoolSpec;
import io.swarmdns.proto.SteeringPolicySpec;
import io.swarmdns.proto.SteeringSetting;
import io.swarmdns.proto.TargetSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Describes a pool or a steering policy in one line, for the log and the audit log. Default values
/// are omitted.
final class SteeringText {
  private SteeringText() {}

  static String of(SteeringSetting setting) {
    return String.join(
        "; ", setting.hasPool() ? pool(setting.getPool()) : policy(setting.getPolicy()));
  }

  private static List<String> pool(PoolSpec pool) {
    var parts = new ArrayList<String>();
    var targets = pool.getTargetsList().stream().map(SteeringText::target).toList();
    parts.add("targets " + String.join(", ", targets));
    if (pool.getMode() != PoolSpec.Mode.ALL) {
      parts.add("mode " + pool.getMode().name().toLowerCase(Locale.ROOT));
    }
    if (pool.getMinHealthy() > 0) {
      parts.add("min-healthy " + pool.getMinHealthy());
    }
    parts.add(pool.hasCheck() ? check(pool.getCheck()) : "no check");
    return parts;
  }

  private static String target(TargetSpec target) {
    return target.getAddress()
        + (target.hasWeight() ? "=" + target.getWeight() : "")
        + (target.getCheckAddress().isEmpty()
            ? ""
            : " (checked at " + target.getCheckAddress() + ")")
        + (target.getState() == TargetSpec.State.AUTO
            ? ""
            : " (forced " + target.getState().name().toLowerCase(Locale.ROOT) + ")");
  }

  /// Names the options as the YAML form does.
  private static String check(CheckSpec check) {
    var parts = new ArrayList<>(List.of("check " + check.getUrl()));
    check.toBuilder()
        .clearUrl()
        .getAllFields()
        .forEach((field, value) -> parts.add(field.getName().replace('_', '-') + " " + value));
    return String.join(", ", parts);
  }

  private static List<String> policy(SteeringPolicySpec policy) {
    var parts = new ArrayList<String>();
    for (var rule : policy.getRulesList()) {
      parts.add("rule " + rule.getMatch() + " " + String.join(",", rule.getPoolsList()));
    }
    parts.add("default " + String.join(",", policy.getDefaultPoolsList()));
    return parts;
  }
}
