package io.swarmdns.authority.placement;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.PlacedGroup;
import io.swarmdns.proto.Role;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/// The nodes that should be members of a placement group's replicated log.
///
/// @param nodes the nodes by name; a node that is leaving the group is marked as draining
/// @param wantedVoters the target number of voters: 1, 3, 5 or 7, or 2 while a third voter leaves
///   without a replacement
public record GroupRoster(Map<String, EnrolledNode> nodes, int wantedVoters) {
  /// The number of voters in a placement group that has too few nodes for the configured number.
  private static final int PLACED_VOTERS = 3;

  public GroupRoster {
    nodes = Map.copyOf(nodes);
  }

  /// Returns the roster of a placement group. The roster has no nodes if the group does not exist.
  public static GroupRoster of(Settings settings, int group) {
    if (group == 0) {
      return new GroupRoster(settings.nodes(), settings.wantedVoters());
    }
    var enrolled = settings.nodes();
    var nodes = new TreeMap<String, EnrolledNode>();
    var placed = settings.group(group);
    for (var node : placed.getNodesList()) {
      var enrolment = enrolled.get(node);
      if (enrolment != null) {
        nodes.put(node, enrolment);
      }
    }
    int voters = placedVoters(settings, placed, nodes.values());
    for (var node : placed.getLeavingList()) {
      var enrolment = enrolled.get(node);
      if (enrolment != null) {
        nodes.put(node, enrolment.toBuilder().setDraining(true).build());
      }
    }
    return new GroupRoster(nodes, voters);
  }

  /// Returns the placement groups, including group 0, that have too few nodes for a number of
  /// voters. A group counts with the nodes that it will have once all moves have finished.
  public static List<Integer> tooSmallFor(Settings settings, int voters) {
    var groups = new TreeSet<Integer>();
    if (settings.nodes().values().stream().filter(GroupRoster::canVote).count() < voters) {
      groups.add(0);
    }
    if (eligiblePerGroup(settings) < voters) {
      groups.addAll(settings.groups().keySet());
    }
    return List.copyOf(groups);
  }

  /// Returns whether the groups other than group 0 get only one voter. Two nodes are not enough for
  /// more, because voters are added only up to an odd number.
  public static boolean hasSingleVoter(Settings settings) {
    return eligiblePerGroup(settings) < PLACED_VOTERS;
  }

  /// Returns the number of nodes that can vote in each group other than group 0.
  private static long eligiblePerGroup(Settings settings) {
    var eligible = settings.nodes().values().stream().filter(GroupRoster::canVote).toList();
    long witnesses = eligible.stream().filter(node -> node.getRole() == Role.WITNESS).count();
    return Math.min(eligible.size(), settings.copies() + witnesses);
  }

  /// Returns whether the node may become a voter.
  static boolean canVote(EnrolledNode node) {
    return node.getRole() != Role.BACKUP && !node.getNonVoting();
  }

  /// Returns the target number of voters for a placement group. The target must be reachable
  /// without the leaving nodes, because a leaving node keeps its vote until the remaining nodes
  /// provide that many voters.
  private static int placedVoters(
      Settings settings, PlacedGroup placed, Collection<EnrolledNode> staying) {

    int eligible = (int) staying.stream().filter(GroupRoster::canVote).count();
    int configured = settings.wantedVoters();
    int wanted = eligible >= configured ? configured : Math.min(PLACED_VOTERS, configured);
    if (eligible >= wanted) {
      return wanted;
    }
    if (settings.copies() < PLACED_VOTERS) {
      return 1;
    }
    return placed.getLeavingCount() > 0 ? Math.max(1, eligible) : wanted;
  }
}
