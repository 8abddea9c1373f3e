package io.swarmdns.authority.dnssec.operator;

import io.swarmdns.authority.delegation.DelegationRules;
import io.swarmdns.authority.dnssec.DsChange;
import io.swarmdns.authority.dnssec.LaggingServers;
import io.swarmdns.authority.dnssec.ParentZones;
import io.swarmdns.authority.settings.DelegationSettings;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.ParentSide;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Describes the DS steps of zones to one caller.
///
/// @param isVisible tests whether the caller may learn the name of a zone
public record DsInstructions(Settings cluster, ParentZones parents, Predicate<ZoneId> isVisible) {
  private static final String WAITING = "waiting for the parent zone: ";
  private static final int NAMES_MAX = 3;

  /// Returns the parent zone, if it is a primary zone of this cluster.
  Optional<ZoneId> localParent(ZoneId zone) {
    return new DelegationSettings(cluster)
        .of(zone)
        .map(delegation -> ZoneId.parse(delegation.getParent()))
        .or(() -> parents.enclosing(zone).filter(parent -> !isBelowCut(parent, zone)))
        .filter(parent -> cluster.primarySource(parent).isEmpty());
  }

  private boolean isBelowCut(ZoneId parent, ZoneId zone) {
    return parents.sides().held(parent, zone).filter(ParentSide::getBelowCut).isPresent();
  }

  String text(ZoneId zone, SignedZone signed, DsChange change) {
    return switch (DsPublisher.of(cluster, zone, signed, change)) {
      case DsPublisher.Person _ -> ofPerson(zone, signed, change);
      case DsPublisher.Cluster(var parent, var obstacle) -> ofCluster(change, parent, obstacle);
      case DsPublisher.Withheld(var parent, var endangered) ->
          WAITING
              + "the cluster withholds the DS record for key %d, because validating resolvers would then reject %s; make these zones overlays, delegate them, or add the DS record in %s yourself"
                  .formatted(change.keyTag(), internalZones(endangered), name(parent));
      case DsPublisher.ParentServers(var lag) -> {
        var servers = LaggingServers.ofParent(cluster, lag);
        yield WAITING
            + "the DS change in %s has not yet reached %s"
                .formatted(
                    name(ZoneId.parse(lag.getParent())),
                    servers.isEmpty() ? "all name servers" : String.join(", ", servers));
      }
    };
  }

  private String ofPerson(ZoneId zone, SignedZone signed, DsChange change) {
    var parent = localParent(zone);
    if (parent.isEmpty()) {
      return change.instruction(DsChange.AT_REGISTRAR);
    }
    var instruction = change.instruction(" in " + name(parent.get()) + " of this cluster");
    return canDelegate(zone, signed, parent.get())
        ? instruction
            + "; to have the cluster maintain the DS records, run "
            + ShellCommand.of("swarmctl zone set", zone, "--delegate")
        : instruction;
  }

  private boolean canDelegate(ZoneId zone, SignedZone signed, ZoneId parent) {
    return !signed.getManual()
        && isVisible.test(parent)
        && cluster.zoneFileNode(parent.toString()).isEmpty()
        && new DelegationSettings(cluster).of(zone).isEmpty()
        && new DelegationRules(parents).obstacle(parent, zone).isEmpty();
  }

  private String ofCluster(DsChange change, ZoneId parent, String obstacle) {
    if (change.kind() == DsChange.Kind.UPCOMING) {
      return change.instruction(", which the cluster will add in " + name(parent));
    }
    return obstacle.isEmpty()
        ? WAITING + "the cluster is updating the DS records in " + name(parent)
        : WAITING + "the cluster cannot update the DS records in " + name(parent) + ": " + obstacle;
  }

  private String name(ZoneId parent) {
    return isVisible.test(parent) ? "the zone " + parent : "the parent zone";
  }

  private String internalZones(List<String> zones) {
    var named =
        zones.stream().filter(zone -> isVisible.test(ZoneId.parse(zone))).limit(NAMES_MAX).toList();
    if (named.isEmpty()) {
      return "internal zones";
    }
    return String.join(", ", named)
        + (named.size() < zones.size() ? " and other internal zones" : "");
  }
}
