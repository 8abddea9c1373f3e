package io.swarmdns.ctl.config.plan;

import io.swarmdns.ctl.config.AddressSet;
import io.swarmdns.ctl.config.LegacyServer.Software;
import io.swarmdns.ctl.config.LegacyZone;
import java.util.Optional;

/// Whether nodes can have zones from the old server as it is configured now.
///
/// @param nodes where they ask from
/// @param key that people want them to sign with; empty: not said
record LegacyTransferAccess(Software program, AddressSet nodes, String key) {
  /// The key that a zone is asked for with, out of those that the old server takes from all nodes;
  /// an empty one is none. Nothing where it refuses them.
  Optional<String> keyFor(LegacyZone zone) {
    var may = zone.mayTransfer();
    if (!key.isEmpty()) {
      return Optional.of(key).filter(wanted -> allowsAllNodes(may.addressesFor(wanted)));
    }
    var unsigned = Optional.of("").filter(_ -> allowsAllNodes(may.others()));
    var signed =
        may.byKey().keySet().stream()
            .filter(each -> allowsAllNodes(may.addressesFor(each)))
            .findFirst();
    // To Knot and NSD, a rule without a key is for nobody who signs.
    boolean isForUnsigned = program == Software.KNOT || program == Software.NSD;
    return isForUnsigned ? unsigned.or(() -> signed) : signed.or(() -> unsigned);
  }

  private boolean allowsAllNodes(AddressSet from) {
    return !from.isEmpty() && nodes.isWithin(from);
  }

  /// Whether any of them is told of changes.
  boolean notifiesCluster(LegacyZone zone) {
    return zone.notifyTargets().stream().anyMatch(peer -> peer.host().isWithin(nodes));
  }
}
