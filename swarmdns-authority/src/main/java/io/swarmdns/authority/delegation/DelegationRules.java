package io.swarmdns.authority.delegation;

import io.swarmdns.authority.dnssec.ParentZones;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.problem.Remedy;
import io.swarmdns.authority.settings.DelegationSettings;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.ParentSide;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import java.util.Optional;
import java.util.stream.Stream;

/// Decides whether the cluster may maintain a delegation.
public record DelegationRules(ParentZones parents) {
  private Settings settings() {
    return parents.sides().locator().settings().get();
  }

  /// Returns why the cluster must not write a child zone's records into a parent zone.
  public Optional<String> obstacle(ZoneId parent, ZoneId child) {
    var closest = parents.enclosing(child);
    if (!closest.equals(Optional.of(parent))) {
      return Optional.of(
          closest
              .map(zone -> newParent(zone, child))
              .orElse("the zone has no parent zone in this cluster"));
    }
    if (parents.reveals(parent, child)) {
      return Optional.of(
          "the records would reveal the zone to clients that can query only %s; delegate it in a private parent zone of the same view, such as an overlay"
              .formatted(parent));
    }
    var side = parents.sides().held(parent, child).orElse(ParentSide.getDefaultInstance());
    if (side.getBelowCut()) {
      return Optional.of(parent + " delegates a name above the zone to other servers");
    }
    boolean isSignedHere =
        Stream.of(parent, ZoneId.of(parent.origin()))
            .anyMatch(zone -> settings().zoneKeys(zone).isPresent());
    if (side.getSigned() && !isSignedHere) {
      return Optional.of(parent + " is signed elsewhere, and cannot be changed here");
    }
    return readOnlyReason(parent);
  }

  /// Records that stay in the former parent zone would become outdated, and could reveal the zone
  /// later.
  public static String newParent(ZoneId parent, ZoneId child) {
    return "the parent zone is now %s; run %s, delete the NS, glue and DS records from the former parent zone, and delegate the zone again"
        .formatted(parent, ShellCommand.of("swarmctl zone set", child, "--no-delegate"));
  }

  private Optional<String> readOnlyReason(ZoneId parent) {
    return settings().primarySource(parent).isPresent()
            || settings().get(Kind.OFFERED_CATALOG, parent).isPresent()
        ? Optional.of(parent + " is a secondary zone or a catalog zone, and cannot be changed here")
        : Optional.empty();
  }

  /// Returns a problem for each managed delegation that the parent zone cannot follow.
  public Stream<Problem> problems() {
    return settings().all(Kind.DELEGATION).stream().flatMap(setting -> problem(setting).stream());
  }

  private Optional<Problem> problem(Setting setting) {
    var child = DelegationSettings.child(setting);
    var delegation = setting.getDelegation();
    var parent = ZoneId.parse(delegation.getParent());
    return Optional.of(delegation.getObstacle())
        .filter(obstacle -> !obstacle.isEmpty())
        .or(() -> obstacle(parent, child).filter(_ -> DelegationSettings.isActive(setting)))
        .map(obstacle ->
            new Problem(
                    ProblemKind.DELEGATION_BLOCKED,
                    "the delegation of %s in %s cannot be updated: %s"
                        .formatted(child, parent, obstacle),
                    Remedy.of(
                        "To maintain it by hand, run ",
                        ShellCommand.of("swarmctl zone set", child, "--no-delegate")))
                .inZone(child));
  }
}
