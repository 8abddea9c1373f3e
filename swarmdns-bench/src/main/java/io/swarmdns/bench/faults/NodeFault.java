package io.swarmdns.bench.faults;

import java.io.IOException;
import java.util.Locale;
import java.util.SplittableRandom;

/// The kinds of fault. `scripts/soak faults --help` describes them.
public enum NodeFault {
  KILL,
  FREEZE,
  CUT,
  FULL_DISK,
  DAMAGED_FILE,
  MISSING_FILE,
  RESTART,
  HUNG_DISK,
  SLOW_DISK,
  LINK,
  ONE_WAY_LINK,
  CLOSED_PORT,
  DROPPED_CONNECTIONS,
  LARGE_PACKETS,
  FEW_DESCRIPTORS,
  POWER_CUT,
  COPIES,
  DRAIN,
  REPLACE;

  ActiveFault inject(SoakCluster cluster, SoakNode node, SplittableRandom random)
      throws IOException, InterruptedException {
    var machine = new MachineFaults(node, random);
    var network = new NetworkFaults(cluster, node, random);
    var placement = new PlacementChanges(cluster, node, random);
    return switch (this) {
      case COPIES -> placement.changeCopies();
      case DRAIN -> placement.drain();
      case REPLACE -> placement.replace();
      case KILL -> machine.kill();
      case FREEZE -> machine.freeze();
      case RESTART -> machine.stop();
      case FULL_DISK -> machine.fillDisk();
      case DAMAGED_FILE -> machine.damageFile();
      case MISSING_FILE -> machine.deleteFile();
      case HUNG_DISK -> machine.hangDisk();
      case SLOW_DISK -> machine.slowDisk();
      case FEW_DESCRIPTORS -> machine.limitDescriptors();
      case POWER_CUT -> machine.cutPowerDuringSnapshot();
      case CUT -> network.partition();
      case LINK -> network.cutLink();
      case ONE_WAY_LINK -> network.cutLinkOneWay();
      case CLOSED_PORT -> network.closePort();
      case DROPPED_CONNECTIONS -> network.dropConnections();
      case LARGE_PACKETS -> network.dropLargePackets();
    };
  }

  /// Returns whether the fault can destroy a node's log. Such a fault starts only in a healthy
  /// cluster.
  boolean destroysData() {
    return this == DAMAGED_FILE || this == MISSING_FILE || this == POWER_CUT;
  }

  /// Returns whether this is an action that moves votes. It has its own round, because the checks
  /// of other faults need to know the voters.
  boolean changesPlacement() {
    return this == COPIES || this == DRAIN || this == REPLACE;
  }

  /// Returns the name used in the output and as a `RESULT` key.
  String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
