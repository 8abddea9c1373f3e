package io.swarmdns.authority.placement;

import io.swarmdns.raft.log.LogStatus;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Builds and parses peer IDs, which identify nodes in a replicated log. A peer ID is the node's
/// name and its incarnation number, for example `n2.1`.
///
/// A node that has lost its log must not rejoin under its old ID. Raft would assume that the node
/// still has all entries that were acknowledged under that ID.
public final class PeerIds {
  private PeerIds() {}

  /// Builds a peer ID.
  ///
  /// @param incarnation starts at 1, and increases each time the node loses its log
  public static String of(String node, int incarnation) {
    return node + "." + incarnation;
  }

  /// Extracts the node name from a peer ID.
  public static String node(String peerId) {
    int dot = peerId.lastIndexOf('.');
    return dot < 0 ? peerId : peerId.substring(0, dot);
  }

  /// Whether `peerId` is a later incarnation of the same node as `other`. False if `peerId` is
  /// empty or malformed.
  static boolean isSuccessor(String peerId, String other) {
    return !peerId.isEmpty()
        && node(peerId).equals(node(other))
        && incarnation(peerId) > incarnation(other);
  }

  /// Extracts the incarnation number from a peer ID, or returns 0 if the ID is malformed.
  public static int incarnation(String peerId) {
    try {
      return Integer.parseInt(peerId.substring(peerId.lastIndexOf('.') + 1));
    } catch (NumberFormatException e) {
      return 0;
    }
  }

  /// Returns the node names of the voters of a replicated log.
  public static SortedSet<String> voters(LogStatus log) {
    return log.members().stream()
        .filter(member -> member.vote().isVoting())
        .map(member -> node(member.peerId()))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
