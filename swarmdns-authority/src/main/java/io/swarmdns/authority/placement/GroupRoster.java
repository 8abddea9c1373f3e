package io.swarmdns.authority.placement;

import io.swarmdns.authority.state.FeatureLevel;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.PlacedGroup;
import io.swarmdns.proto.Role;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/// Who is to keep the log of a placement group.
///
/// @param nodes by name; one that is to leave counts as draining
/// @param wantedVoters 1, 3, 5 or 7; or 2 while a third voter leaves without a replacement
/// @param followsAddresses whether all nodes follow a member to a new address by themselves
public record GroupRoster(
    Map<String, EnrolledNode> nodes, int wantedVoters, boolean followsAddresses) {
  /// Voters of a group that not all nodes hold: its edits survive the loss of one.
  private static final int PLACED_VOTERS = 3;

  public GroupRoster {
    nodes = Map.copyOf(nodes);
  }

  /// Of a group; empty when there is none of this number.
  public static GroupRoster of(Settings settings, int group) {
    boolean followsAddresses = settings.featureLevel() >= FeatureLevel.RECOVERY;
    if (group == 0) {
      return new GroupRoster(settings.nodes(), settings.wantedVoters(), followsAddresses);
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
    return new GroupRoster(nodes, voters, followsAddresses);
  }

  /// A leaving node keeps its vote until the group has the wanted number of voters without it, so
  /// that number must be within reach of the nodes that stay.
  private static int placedVoters(
      Settings settings, PlacedGroup placed, Collection<EnrolledNode> staying) {
    int wanted = Math.min(PLACED_VOTERS, settings.wantedVoters());
    int eligible = (int) staying.stream().filter(node -> node.getRole() != Role.BACKUP).count();
    if (eligible >= wanted) {
      return wanted;
    }
    if (settings.copies() < PLACED_VOTERS) {
      return 1;
    }
    return placed.getLeavingCount() > 0 ? Math.max(1, eligible) : wanted;
  }
}
