package io.swarmdns.admin.node;

import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.NodeStatus;
import io.swarmdns.proto.SwarmStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Finds the placement groups whose voters tolerate fewer failures than an operator would expect.
final class VoterWarnings {
  private VoterWarnings() {}

  /// Names the groups that have too few nodes for the wanted number of voters.
  static Optional<String> ofSmallGroups(List<Integer> groups, int voters) {
    return groups.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "too few nodes for %d voters in %s; add primary nodes or witnesses"
                    .formatted(voters, describe(groups))
                + (groups.equals(List.of(0))
                    ? ""
                    : ", and check --copies of swarmctl group spread"));
  }

  /// Returns a warning for each region whose failure would leave a group with several voters
  /// without a majority.
  ///
  /// @param voters the names of each group's voters
  static List<String> ofRegions(SwarmStatus status, SortedMap<Integer, List<String>> voters) {
    var regions =
        status.getNodesList().stream()
            .filter(node -> !node.getNeverHeard())
            .map(NodeStatus::getMetadata)
            .collect(
                Collectors.groupingBy(
                    NodeMetadata::getRegion,
                    TreeMap::new,
                    Collectors.mapping(NodeMetadata::getName, Collectors.toSet())));
    var warnings = new ArrayList<String>();
    regions.forEach((region, nodes) -> {
      var groups =
          voters.entrySet().stream()
              .filter(group -> hasMajority(nodes, group.getValue()))
              .map(Map.Entry::getKey)
              .toList();
      if (!groups.isEmpty()) {
        warnings.add(
            "region %s has a majority of the voters of %s, so changes stop if that region fails; run primary nodes or witnesses in three regions"
                .formatted(region, describe(groups)));
      }
    });
    return warnings;
  }

  private static boolean hasMajority(Set<String> nodes, List<String> voters) {
    return voters.size() > 1 && voters.stream().filter(nodes::contains).count() > voters.size() / 2;
  }

  private static String describe(List<Integer> groups) {
    return (groups.size() == 1 ? "placement group " : "placement groups ")
        + groups.stream().map(String::valueOf).collect(Collectors.joining(", "));
  }
}
