package io.swarmdns.admin.node;

import io.swarmdns.admin.rpc.NodeTable;
import io.swarmdns.authority.placement.GroupQuorum;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.proto.PlacedGroup;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// For what the swarm needs a node: its vote, without which nothing can be changed, or zones that
/// no other node has.
///
/// @param localGroups the placement groups that this node holds, group 0 among them
public record NodeRemovalCheck(
    Supplier<? extends Collection<GroupContext>> localGroups, NodeTable nodes) {

  /// Why the living nodes cannot do without this one; empty: they can.
  public Optional<String> blocker(String node, Settings now) {
    return blocker(node, now, nodes::isAlive);
  }

  /// Why the nodes that stay cannot do without this one, which is draining; empty: they can. Others
  /// that are draining, too, may be stopped together with it.
  Optional<String> drainBlocker(String node, Settings now) {
    var enrolled = now.nodes();
    return blocker(
        node,
        now,
        other ->
            nodes.isAlive(other)
                && enrolled.containsKey(other)
                && !enrolled.get(other).getDraining());
  }

  private Optional<String> blocker(String node, Settings now, Predicate<String> counts) {
    return localGroups.get().stream()
        .flatMap(group -> voteBlocker(node, group, counts).stream())
        .findFirst()
        .or(() ->
            groupsLosingQuorum(node, now).stream()
                .findFirst()
                .map(quorum -> "its vote is needed in placement group " + quorum.group()))
        .or(() ->
            now.groups().entrySet().stream()
                .filter(group -> isOnlyHolder(node, group.getKey(), group.getValue()))
                .findFirst()
                .map(group -> "no other node has the zones of placement group " + group.getKey()));
  }

  /// The placement groups other than 0 that have no quorum without the node.
  List<GroupQuorum> groupsLosingQuorum(String node, Settings now) {
    return GroupQuorum.all(now, nodes::holder).stream()
        .filter(quorum -> quorum.voters().contains(node) && !quorum.hasMajorityWithout(node))
        .toList();
  }

  /// Whether the node is the only voter of group 0.
  boolean isOnlyVoter(String node) {
    return localGroups.get().stream()
        .anyMatch(group -> group.number() == 0 && voters(group).equals(Set.of(node)));
  }

  private static Optional<String> voteBlocker(
      String node, GroupContext group, Predicate<String> counts) {
    var voters = voters(group);
    long others = voters.stream().filter(voter -> !voter.equals(node)).filter(counts).count();
    int majority = voters.size() / 2 + 1;
    return voters.contains(node) && others < majority
        ? Optional.of(
            "its vote is needed"
                + (group.number() == 0 ? "" : " in placement group " + group.number())
                + ": "
                + voters.size()
                + (voters.size() == 1 ? " node votes, " : " nodes vote, ")
                + others
                + " of the others can be counted on, and nothing is changed without "
                + majority)
        : Optional.empty();
  }

  private static Set<String> voters(GroupContext group) {
    return PeerIds.voters(group.log().status());
  }

  private boolean isOnlyHolder(String node, int number, PlacedGroup group) {
    var holders =
        Stream.concat(group.getNodesList().stream(), group.getLeavingList().stream()).toList();
    return group.getFounded()
        && holders.contains(node)
        && holders.stream()
            .filter(other -> !other.equals(node))
            .noneMatch(other -> nodes.servesGroup(other, number));
  }
}
