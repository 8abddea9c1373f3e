package io.swarmdns.authority.health;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;

/// Chooses the nodes that run a check, by rendezvous hashing. Nodes with the same candidates make
/// the same choice without communication, and the loss of a node moves only that node's checks.
/// Nodes of different versions must agree, so the hash function must not change.
final class CheckerChoice {
  static final int CHECKERS_MAX = 3;

  private CheckerChoice() {}

  /// Returns the best candidate of each region, and then the next best candidates if there are too
  /// few regions. A candidate is an available node that knows the check.
  static List<Checker> of(long id, Collection<Checker> nodes) {
    var ranked =
        nodes.stream()
            .filter(node -> node.isAvailable() && node.result(id) != null)
            .sorted(
                Comparator.comparingLong((Checker node) -> score(id, node.name()))
                    .thenComparing(Checker::name))
            .toList();
    var regions = new HashSet<String>();
    var chosen = new ArrayList<Checker>();
    var spare = new ArrayList<Checker>();
    ranked.forEach(node -> (regions.add(node.region()) ? chosen : spare).add(node));
    chosen.addAll(spare);
    return List.copyOf(chosen.subList(0, Math.min(CHECKERS_MAX, chosen.size())));
  }

  private static long score(long id, String node) {
    return mix(id ^ mix(node.hashCode()));
  }

  /// The finalizer of SplitMix64.
  private static long mix(long value) {
    long bits = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
    bits = (bits ^ (bits >>> 27)) * 0x94d049bb133111ebL;
    return bits ^ (bits >>> 31);
  }
}
