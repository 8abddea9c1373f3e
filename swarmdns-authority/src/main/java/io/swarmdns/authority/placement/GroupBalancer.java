package io.swarmdns.authority.placement;

import io.swarmdns.proto.PlacedGroup;
import io.swarmdns.proto.Role;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Finds the move that evens out the numbers of groups on the primary nodes, without reducing any
/// group's diversity. Each move lowers the sum of the squares of these numbers, so the moves come
/// to an end.
record GroupBalancer(HolderSelector selector) {
  /// Replaces one holder of a group.
  record Move(int group, NodePlacement from, NodePlacement to) {}

  /// Returns the possible move between the two most unequal nodes.
  ///
  /// @param groups the groups that may move now, by number
  Optional<Move> next(Map<Integer, PlacedGroup> groups) {
    var moves = new ArrayList<Move>();
    groups.forEach((number, group) -> moves.addAll(candidates(number, group.getNodesList())));
    moves.sort(Comparator.comparingInt(this::difference).reversed());
    return moves.stream()
        .filter(move -> isStable(move, Objects.requireNonNull(groups.get(move.group()))))
        .findFirst();
  }

  private List<Move> candidates(int group, List<String> nodes) {
    var holders = selector.nodesWithRole(Role.PRIMARY, place -> nodes.contains(place.node()));
    if (!holders.stream().allMatch(NodePlacement::available)) {
      return List.of();
    }
    var receivers =
        selector.nodesWithRole(
            Role.PRIMARY,
            place -> place.available() && place.hasRoom() && !nodes.contains(place.node()));
    var moves = new ArrayList<Move>();
    for (var from : holders) {
      var staying = new ArrayList<>(holders);
      staying.remove(from);
      var diversity = HolderSelector.byDiversity(staying);
      for (var to : receivers) {
        var move = new Move(group, from, to);
        if (difference(move) > 1 && diversity.compare(to, from) <= 0) {
          moves.add(move);
        }
      }
    }
    return moves;
  }

  private int difference(Move move) {
    return selector.groupCount(move.from()) - selector.groupCount(move.to());
  }

  /// Returns false if the selector would undo the move, for example because the new node may not
  /// vote.
  private boolean isStable(Move move, PlacedGroup group) {
    var after = new HashSet<>(group.getNodesList());
    after.remove(move.from().node());
    after.add(move.to().node());
    return selector.targetNodes(move.group(), after).equals(after);
  }
}
