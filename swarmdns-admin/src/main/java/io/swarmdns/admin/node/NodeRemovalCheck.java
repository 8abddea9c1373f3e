package io.swarmdns.admin.node;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.NodeTable;
import io.swarmdns.authority.placement.GroupPlacement;
import io.swarmdns.authority.placement.GroupQuorum;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.proto.Role;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// Checks whether the cluster still needs a node, either because its vote is required for a quorum,
/// or because it holds the only copy of some zones.
///
/// @param localGroups the placement groups that this node holds, including group 0
public record NodeRemovalCheck(
    Supplier<? extends Collection<GroupContext>> localGroups, NodeTable nodes) {

  /// Returns a check of all placement groups that this node holds.
  public static NodeRemovalCheck of(AdminContext context) {
    return new NodeRemovalCheck(
        () ->
            IntStream.rangeClosed(0, GroupPlacement.GROUPS_MAX)
                .mapToObj(context.groups())
                .flatMap(Optional::stream)
                .toList(),
        context.nodes());
  }

  /// Returns the reason why the live nodes still need the given node; empty if the node can be
  /// removed.
  public Optional<String> blocker(String node, Settings now) {
    return blocker(node, now, nodes::isAlive, nodes::isAlive);
  }

  /// Returns the reason why a draining node must not be stopped yet; empty if it may be stopped.
  /// Other draining nodes do not count towards a quorum, because they may be stopped at the same
  /// time.
  Optional<String> drainBlocker(String node, Settings now) {
    var enrolled = now.nodes();
    Predicate<String> stays =
        other ->
            nodes.isAlive(other)
                && enrolled.containsKey(other)
                && !enrolled.get(other).getDraining();
    // A witness has a copy of the zones, but answers no queries.
    return blocker(
        node,
        now,
        stays,
        stays.and(other -> Objects.requireNonNull(enrolled.get(other)).getRole() != Role.WITNESS));
  }

  private Optional<String> blocker(
      String node, Settings now, Predicate<String> counts, Predicate<String> countsAsCopy) {
    return localGroups.get().stream()
        .flatMap(group -> voteBlocker(node, group, counts).stream())
        .findFirst()
        .or(() ->
            groupsLosingQuorum(node, now, counts).stream()
                .findFirst()
                .map(quorum ->
                    "its vote is needed for a quorum in placement group " + quorum.group()))
        .or(() ->
            GroupQuorum.all(now, nodes::holder).stream()
                .filter(group -> isOnlyHolder(node, group, countsAsCopy))
                .findFirst()
                .map(group ->
                    "it holds the only available copy of the zones in placement group "
                        + group.group()));
  }

  /// Returns the placement groups, other than group 0, that would have no quorum without the node.
  List<GroupQuorum> groupsLosingQuorum(String node, Settings now) {
    return groupsLosingQuorum(node, now, nodes::isAlive);
  }

  private List<GroupQuorum> groupsLosingQuorum(
      String node, Settings now, Predicate<String> counts) {
    return GroupQuorum.all(now, nodes::holder).stream()
        .filter(quorum ->
            quorum.voters().contains(node)
                && !quorum.hasMajorityAmong(counts.and(other -> !other.equals(node))))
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
            "its vote is needed for a quorum"
                + (group.number() == 0 ? "" : " in placement group " + group.number())
                + " (voters: "
                + voters.size()
                + ", required: "
                + majority
                + ", available without this node: "
                + others
                + ")")
        : Optional.empty();
  }

  private static Set<String> voters(GroupContext group) {
    return PeerIds.voters(group.log().status());
  }

  private static boolean isOnlyHolder(String node, GroupQuorum group, Predicate<String> counts) {
    return group.placed().getFounded()
        && group.holders().stream().anyMatch(holder -> holder.name().equals(node))
        && group.readyCopies().stream()
            .map(GroupQuorum.Holder::name)
            .filter(other -> !other.equals(node))
            .noneMatch(counts);
  }
}
