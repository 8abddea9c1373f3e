package io.swarmdns.authority.placement;

import io.swarmdns.gossip.log.LogStatus;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Who a node is in the log: its name and how often it has begun anew, as `n2.1`.
///
/// A node that has lost its log must not come back under its old id: it would vote as if it still
/// had what it once acknowledged.
public final class PeerIds {
  private PeerIds() {}

  /// @param incarnation from 1, one more after each loss of the log
  public static String of(String node, int incarnation) {
    return node + "." + incarnation;
  }

  /// The node's name in a peer id.
  public static String node(String peerId) {
    int dot = peerId.lastIndexOf('.');
    return dot < 0 ? peerId : peerId.substring(0, dot);
  }

  /// Whether one is a later beginning of the same node than the other; not for what is no peer id.
  static boolean isSuccessor(String peerId, String other) {
    return !peerId.isEmpty()
        && node(peerId).equals(node(other))
        && incarnation(peerId) > incarnation(other);
  }

  /// How often the node had begun anew, in a peer id; 0 in what is none.
  public static int incarnation(String peerId) {
    try {
      return Integer.parseInt(peerId.substring(peerId.lastIndexOf('.') + 1));
    } catch (NumberFormatException e) {
      return 0;
    }
  }

  /// The names of the nodes that vote in a log.
  public static SortedSet<String> voters(LogStatus log) {
    return log.members().stream()
        .filter(member -> member.vote().isVoting())
        .map(member -> node(member.peerId()))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
