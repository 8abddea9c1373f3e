package io.swarmdns.bench.faults;

import java.io.IOException;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// A fault that lasts until its repair runs.
///
/// @param failed the nodes that cannot take part in a majority
/// @param brokenLinks the pairs of nodes between which some packets are lost
/// @param separates whether the fault also prevents these nodes from relaying queries to each other
record ActiveFault(
    String description,
    Set<SoakNode> failed,
    Set<Set<SoakNode>> brokenLinks,
    boolean separates,
    Repair repair) {
  /// Ends a fault, and starts a stopped node again.
  @FunctionalInterface
  interface Repair {
    void run() throws IOException, InterruptedException;
  }

  /// Describes a node that does not run.
  static ActiveFault down(SoakNode node, String what, Repair repair) {
    return new ActiveFault(what, Set.of(node), Set.of(), true, repair);
  }

  /// Describes a node that runs, but cannot write.
  static ActiveFault ofDisk(SoakNode node, String what, Repair repair) {
    return new ActiveFault(what, Set.of(node), Set.of(), false, repair);
  }

  /// Describes a fault that leaves every node healthy and able to connect.
  static ActiveFault harmless(String what, Repair repair) {
    return new ActiveFault(what, Set.of(), Set.of(), false, repair);
  }

  boolean affects(SoakNode one, SoakNode other) {
    return failed.contains(one)
        || failed.contains(other)
        || (!one.equals(other) && brokenLinks.contains(Set.of(one, other)));
  }

  /// Returns the voters that belong to a healthy, fully connected majority despite the faults.
  static Set<SoakNode> inMajority(List<SoakNode> voters, List<ActiveFault> faults) {
    var found = new HashSet<SoakNode>();
    for (long bits = 0; bits < 1L << voters.size(); bits++) {
      var subset = BitSet.valueOf(new long[] {bits}).stream().mapToObj(voters::get).toList();
      if (subset.size() > voters.size() / 2
          && faults.stream().noneMatch(fault -> fault.affectsAny(subset))) {
        found.addAll(subset);
      }
    }
    return found;
  }

  private boolean affectsAny(List<SoakNode> nodes) {
    return nodes.stream().anyMatch(one -> nodes.stream().anyMatch(other -> affects(one, other)));
  }
}
