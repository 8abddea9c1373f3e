package io.swarmdns.admin.dnssec;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.authority.dnssec.hsm.Hsm;
import io.swarmdns.authority.dnssec.keys.HsmMonitor;
import io.swarmdns.authority.dnssec.keys.HsmZoneKeys;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.problem.ProblemMessages;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.ZoneSigning;
import io.swarmdns.zone.name.ZoneId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/// Reports to operators which primary nodes cannot use the DNSSEC keys in the shared HSM.
public record HsmReport(AdminContext context) {

  /// Returns this node's connection to the HSM.
  Hsm hsm() {
    return context.zoneKeys().sealer().hsm();
  }

  private List<NodeMetadata> primaries() {
    return context.nodes().alive(context.clusterSettings(), Role.PRIMARY);
  }

  /// Returns the zone's DNSSEC status. If no primary node can use the zone's keys in the HSM, an
  /// error replaces the next rollover step.
  ZoneSigning withHsmStatus(ZoneSigning signing) {
    if (signing.getKeysList().stream().allMatch(key -> key.getDeviceKey().isEmpty())) {
      return signing;
    }
    var cluster = context.clusterSettings();
    var zone = ZoneId.parse(signing.getOrigin());
    int group = cluster.placedZone(zone).getGroup();
    if (primaries().stream().anyMatch(node -> node.getDeviceGroupsList().contains(group))) {
      return signing;
    }
    return cluster
        .signedZone(zone)
        .flatMap(each -> HsmZoneKeys.warning(each, hsm()))
        .map(reason ->
            signing.toBuilder()
                .setNext(
                    "the zone cannot be signed, because no primary node can use its keys: "
                        + reason)
                .setNextMillis(0)
                .clearNextWait()
                .build())
        .orElse(signing);
  }

  /// Warns about the primary nodes that cannot use all keys, unless they publish the reason
  /// themselves.
  public List<Problem> warnings() {
    var primaries = primaries();
    var usable = new HashSet<Integer>();
    primaries.forEach(node -> usable.addAll(node.getDeviceGroupsList()));
    return primaries.stream()
        .filter(node -> !ProblemMessages.isGossiped(ProblemKind.HSM, node))
        .filter(node ->
            !node.getDeviceGroupsList().containsAll(usable)
                || localFailure(node.getName()).isPresent())
        .map(NodeMetadata::getName)
        .map(node ->
            new Problem(
                    ProblemKind.HSM,
                    HsmMonitor.describe(
                        node, localFailure(node).orElse("see that node's log for the reason")))
                .about("node " + node))
        .toList();
  }

  private Optional<String> localFailure(String node) {
    return node.equals(context.node()) && hsm().isConfigured() ? hsm().warning() : Optional.empty();
  }
}
