package io.swarmdns.cluster.node;

import io.swarmdns.authority.dnssec.HsmMonitor;
import io.swarmdns.authority.state.Settings;
import java.util.function.Supplier;

/// Sees to it that no node leads a placement group whose zones it cannot sign, for want of the
/// device that has their keys, as long as another can. Where nobody can it goes on leading, and
/// refuses edits of these zones.
///
/// @param settings the swarm's
record HsmLeadershipMonitor(
    HsmMonitor availability, LocalGroups groups, Peers peers, Supplier<Settings> settings) {
  /// Hands over what this node leads in vain. Blocks.
  void check() {
    groups.all().stream()
        .filter(held -> availability.isUnavailable(held.number()) && held.waits().isPresent())
        .forEach(held -> held.group().transferLeadership(node -> isEligible(node, held.number())));
  }

  /// Nobody who would hand over, too.
  private boolean isEligible(String node, int group) {
    var enrolled = settings.get().nodes().get(node);
    return peers.hasHsmAccess(node, group)
        && peers.hasFreeSpace(node)
        && enrolled != null
        && !enrolled.getDraining();
  }
}
