package io.swarmdns.authority.placement;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.PlacedGroup;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.raft.log.LogStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Decides which nodes hold each placement group, and how the assignment changes as nodes join and
/// leave. Only one member of a group changes at a time, and only a few groups change at once.
///
/// [HolderSelector] selects the nodes of each group, and [GroupBalancer] evens out their load.
///
/// The leader of group 0 starts a move by assigning the receiver and marking the old holder as
/// leaving. The group's own leader completes the move in [#advanceState], after which the old
/// holder deletes its copy. The leader of group 0 cancels a move that waits for a dead node. Each
/// step expects the group's previous setting, so a move is never both completed and cancelled.
///
/// The decision is a pure function: the same input produces the same change.
public final class GroupPlacement {
  /// The maximum number of placement groups that change their members at the same time.
  static final int MOVES_MAX = 2;

  /// The maximum number of placement groups. Each group costs several threads and several megabytes
  /// on every node that holds it.
  public static final int GROUPS_MAX = 64;

  private final Settings settings;
  private final Predicate<String> isDead;
  private final Map<String, NodePlacement> places = new TreeMap<>();
  private final HolderSelector selector;

  private GroupPlacement(
      Settings settings, Collection<NodePlacement> places, Predicate<String> isDead) {
    this.settings = settings;
    this.isDead = isDead;
    places.forEach(place -> this.places.put(place.node(), place));
    selector = new HolderSelector(settings, this.places.values(), isDead);
  }

  /// Returns the next settings change for group placement. The result is empty if the placement is
  /// correct, or if earlier changes must complete first.
  ///
  /// @param places all enrolled nodes
  /// @param isDead tests whether a node has been down for [VoterPlacement#REPLACE_AFTER_MILLIS]
  /// @param isLeaderless tests whether a group is known to have no leader
  public static Optional<SettingsChange.Builder> next(
      Settings settings,
      Collection<NodePlacement> places,
      Predicate<String> isDead,
      IntPredicate isLeaderless) {
    var placement = new GroupPlacement(settings, places, isDead);
    return placement
        .foundGroups()
        .or(() -> placement.cancelMove(isLeaderless))
        .or(() -> placement.nextMove(isLeaderless))
        .or(placement::replaceDeadVoter)
        .or(placement::markFullGroups);
  }

  /// Assigns nodes to the configured placement groups that do not exist yet. The first assigned
  /// node creates the group's log. If that node is lost before creating the log, the group is
  /// assigned again.
  private Optional<SettingsChange.Builder> foundGroups() {
    var change = SettingsChange.newBuilder();
    var there = settings.groups();
    for (int group = 1; group <= Math.min(GROUPS_MAX, settings.placedGroups()); group++) {
      var known = there.getOrDefault(group, PlacedGroup.getDefaultInstance());
      if (known.getFounded() || (known.getNodesCount() > 0 && !isGone(known.getNodes(0)))) {
        continue;
      }
      var nodes = selector.targetNodes(group, List.of());
      selector.countGroup(nodes);
      if (!nodes.isEmpty()) {
        replace(
            change,
            group,
            PlacedGroup.newBuilder().addAllNodes(nodes).setFounding(known.getFounding() + 1));
      }
    }
    return change.getSetCount() == 0 ? Optional.empty() : Optional.of(change);
  }

  /// Adds the witness that a group with a dead voter needs, even if the group's next move has to
  /// wait.
  private Optional<SettingsChange.Builder> replaceDeadVoter() {
    for (var entry : settings.groups().entrySet()) {
      var group = entry.getValue();
      var holders = group.getNodesList();
      if (group.getFounded() && !group.hasRecovery() && holders.stream().anyMatch(isDead)) {
        var witness =
            selector.witnessesFor(holders).stream()
                .filter(node -> !holders.contains(node) && !group.getLeavingList().contains(node))
                .findFirst();
        if (witness.isPresent()) {
          return Optional.of(change(entry.getKey(), assign(group.toBuilder(), witness.get())));
        }
      }
    }
    return Optional.empty();
  }

  private boolean isGone(String node) {
    var place = places.get(node);
    return place == null || place.gone();
  }

  /// Whether a node's region is unknown because no gossip from that node has arrived since the
  /// local node started.
  private boolean isRegionUnknown(String node) {
    var place = places.get(node);
    return place != null && !place.available() && !place.gone() && place.region().isEmpty();
  }

  private void replace(SettingsChange.Builder change, int group, PlacedGroup.Builder next) {
    var key = Settings.key(Kind.PLACED_GROUP, Integer.toString(group));
    settings
        .get(Kind.PLACED_GROUP, key.getName())
        .ifPresentOrElse(change::addExpected, () -> change.addAbsent(key));
    change.addSet(Setting.newBuilder().setKey(key).setPlacedGroup(next));
  }

  private SettingsChange.Builder change(int group, PlacedGroup.Builder next) {
    var change = SettingsChange.newBuilder();
    replace(change, group, next);
    return change;
  }

  /// Adds a node. The number of the assignment gives the node a peer ID that this log has never
  /// had.
  private PlacedGroup.Builder assign(PlacedGroup.Builder group, String node) {
    int number = group.getLastAssignment() + 1;
    return group.setLastAssignment(number).putAssignments(node, number).addNodes(node);
  }

  /// Removes a node. An enrolled node holds the group until the other nodes have caught up.
  private PlacedGroup.Builder unassign(PlacedGroup.Builder group, String node) {
    var staying = new ArrayList<>(group.getNodesList());
    staying.remove(node);
    group.clearNodes().addAllNodes(staying);
    return places.containsKey(node) ? group.addLeaving(node) : group.removeAssignments(node);
  }

  /// Ends the wait of a move for a node that is dead or was removed.
  private Optional<SettingsChange.Builder> cancelMove(IntPredicate isLeaderless) {
    for (var entry : settings.groups().entrySet()) {
      // The lost node may already be the only voter. If it were marked as leaving, it could never
      // hand that vote back to an old holder that may no longer vote.
      if (isLeaderless.test(entry.getKey())) {
        continue;
      }
      for (var lost : awaitedLostNodes(entry.getValue())) {
        var next = withoutLostNode(entry.getKey(), entry.getValue(), lost);
        if (next.isPresent()) {
          return Optional.of(change(entry.getKey(), next.get()));
        }
      }
    }
    return Optional.empty();
  }

  /// Returns the dead or removed nodes for which a group's move waits, newest first. A move needs
  /// the copy of every primary node, and the vote of a witness that is its receiver.
  private List<String> awaitedLostNodes(PlacedGroup group) {
    if (group.getLeavingCount() == 0) {
      return List.of();
    }
    var newestFirst = group.getNodesList().reversed();
    return newestFirst.stream()
        .filter(node -> !hasRole(node, Role.BACKUP))
        .filter(node -> !hasRole(node, Role.WITNESS) || node.equals(newestFirst.getFirst()))
        .filter(this::isLost)
        .toList();
  }

  /// Returns the group with a lost node marked as leaving, or empty if the group can only wait for
  /// that node. The lost node may have a vote or the newest copy, so it leaves like any other node.
  private Optional<PlacedGroup.Builder> withoutLostNode(
      int number, PlacedGroup group, String lost) {
    var next = unassign(group.toBuilder(), lost);
    if (hasRole(lost, Role.WITNESS)) {
      return Optional.of(next);
    }
    var oldHolder = group.getLeavingList().stream().filter(this::isLivePrimary).findFirst();
    if (oldHolder.isPresent()) {
      return Optional.of(reinstate(next, oldHolder.get()));
    }
    var staying = List.copyOf(next.getNodesList());
    if (staying.stream().noneMatch(this::isLivePrimary)) {
      return Optional.empty();
    }
    var receiver =
        selector.targetNodes(number, staying).stream()
            .filter(node -> isLivePrimary(node) && !staying.contains(node))
            .findFirst();
    if (receiver.isPresent()) {
      return Optional.of(assign(next, receiver.get()));
    }
    return isGone(lost) ? Optional.of(next) : Optional.empty();
  }

  /// Makes a leaving node a holder again. The node keeps the number of its assignment, because a
  /// new number would make the node discard its log.
  private static PlacedGroup.Builder reinstate(PlacedGroup.Builder group, String node) {
    var leaving = new ArrayList<>(group.getLeavingList());
    leaving.remove(node);
    return group.clearLeaving().addAllLeaving(leaving).addNodes(node);
  }

  private boolean isLost(String node) {
    return !places.containsKey(node) || isDead.test(node);
  }

  private boolean isLivePrimary(String node) {
    return hasRole(node, Role.PRIMARY) && !isLost(node);
  }

  private boolean hasRole(String node, Role role) {
    var place = places.get(node);
    return place != null && place.role() == role;
  }

  private Optional<SettingsChange.Builder> nextMove(IntPredicate isLeaderless) {
    var groups = settings.groups();
    var moving =
        groups.entrySet().stream().filter(group -> group.getValue().getLeavingCount() > 0).toList();
    // A move that cannot finish must not delay the repair of other groups.
    long progressing =
        moving.stream()
            .filter(group -> awaitedLostNodes(group.getValue()).isEmpty())
            .filter(group -> !isLeaderless.test(group.getKey()))
            .count();
    if (progressing >= MOVES_MAX) {
      return Optional.empty();
    }
    var movable = new TreeMap<>(groups);
    movable
        .values()
        .removeIf(
            group -> !group.getFounded() || group.hasRecovery() || group.getLeavingCount() > 0);
    for (var entry : movable.entrySet()) {
      var next = nextMembership(entry.getKey(), entry.getValue());
      if (next.isPresent()) {
        return Optional.of(change(entry.getKey(), next.get()));
      }
    }
    // A group that is moving may have further steps, which would change the load again.
    return settings.isBalanced() && moving.isEmpty()
        ? new GroupBalancer(selector).next(movable).map(this::apply)
        : Optional.empty();
  }

  private SettingsChange.Builder apply(GroupBalancer.Move move) {
    var group = unassign(settings.group(move.group()).toBuilder(), move.from().node());
    return change(move.group(), assign(group, move.to().node()));
  }

  /// Records the groups that lack room, so that all nodes select the same group for a new zone.
  private Optional<SettingsChange.Builder> markFullGroups() {
    var fullNodes =
        places.values().stream()
            .filter(place -> place.role() != Role.BACKUP && !place.hasRoom())
            .map(NodePlacement::node)
            .toList();
    var change = SettingsChange.newBuilder();
    settings
        .groups()
        .forEach((number, group) -> {
          boolean isFull = !Collections.disjoint(group.getNodesList(), fullNodes);
          if (isFull != group.getFull()) {
            replace(change, number, group.toBuilder().setFull(isFull));
          }
        });
    return change.getSetCount() == 0 ? Optional.empty() : Optional.of(change);
  }

  /// Returns the group with one node added, removed or replaced, or empty if no change is needed or
  /// possible.
  private Optional<PlacedGroup.Builder> nextMembership(int number, PlacedGroup group) {
    var now = group.getNodesList();
    // Do not start a move if no node is left to copy the group from. Such a move would never
    // finish, and would block the moves of other groups.
    if (now.stream().allMatch(this::isGone) || now.stream().anyMatch(this::isRegionUnknown)) {
      return Optional.empty();
    }
    var wanted = selector.targetNodes(number, now);
    var joining = wanted.stream().filter(node -> !now.contains(node)).findFirst();
    var leaving =
        now.stream()
            .filter(node -> !wanted.contains(node))
            .min(Comparator.comparing((String node) -> !isGone(node)).thenComparing(node -> node));
    if ((joining.isEmpty() && leaving.isEmpty()) || wanted.isEmpty()) {
      return Optional.empty();
    }
    var next = group.toBuilder();
    leaving.ifPresent(node -> unassign(next, node));
    joining.ifPresent(node -> assign(next, node));
    return Optional.of(next);
  }

  /// Returns a settings change that replaces a placement group's log with a new log, with the given
  /// node as its only member. The new log has a different ID, so the former voters cannot join with
  /// their old data.
  ///
  /// @param sourceFounding the `founding` number that identifies the earlier log whose state the
  ///   node keeps; 0 if the node starts empty
  public static SettingsChange.Builder recover(
      Settings settings, int group, String node, int sourceFounding) {
    return recover(
        settings,
        group,
        node,
        PlacedGroup.Recovery.newBuilder().setSourceFounding(sourceFounding).build());
  }

  public static SettingsChange.Builder recover(
      Settings settings, int group, String node, PlacedGroup.Recovery recovery) {
    return new GroupPlacement(settings, List.of(), _ -> false)
        .change(
            group,
            PlacedGroup.newBuilder()
                .addNodes(node)
                .setFounded(true)
                .setFounding(settings.group(group).getFounding() + 1)
                .setRecovery(recovery));
  }

  /// Returns the placement group's setting, updated to record that the group's log has been created
  /// or recovered, or that a leaving node is no longer needed. Returns empty if nothing has changed
  /// or this node is not the group's leader.
  ///
  /// @param log the status of the group's log on this node
  public static Optional<PlacedGroup> advanceState(
      Settings settings, int number, LogStatus log, GroupQuorum.Gossip gossip) {
    if (!log.isLeader()) {
      return Optional.empty();
    }
    var group = settings.group(number);
    if (!group.getFounded() || group.hasRecovery()) {
      return Optional.of(group.toBuilder().setFounded(true).clearRecovery().build());
    }
    if (group.getLeavingCount() == 0) {
      return Optional.empty();
    }
    var quorum = GroupQuorum.of(settings, number, gossip);
    var stay =
        group.getLeavingList().stream()
            .filter(node -> !mayLeave(node, quorum, settings.copies(), log))
            .toList();
    if (stay.size() == group.getLeavingCount()) {
      return Optional.empty();
    }
    var next = group.toBuilder().clearLeaving().addAllLeaving(stay);
    group.getLeavingList().stream()
        .filter(node -> !stay.contains(node))
        .forEach(next::removeAssignments);
    return Optional.of(next.build());
  }

  private static boolean mayLeave(String node, GroupQuorum quorum, int copies, LogStatus log) {
    if (PeerIds.voters(log).contains(node) || isLeader(node, log)) {
      return false;
    }
    boolean isPrimary =
        quorum.holders().stream()
            .anyMatch(holder -> holder.name().equals(node) && holder.role() == Role.PRIMARY);
    return haveLiveNodesCaughtUp(quorum, log) && (!isPrimary || keepsEnoughCopies(quorum, copies));
  }

  private static boolean haveLiveNodesCaughtUp(GroupQuorum quorum, LogStatus log) {
    var ready = quorum.readyCopies();
    return quorum.holders().stream()
        .filter(holder -> holder.alive() && quorum.placed().getNodesList().contains(holder.name()))
        .allMatch(holder -> ready.contains(holder) && hasCaughtUp(holder.name(), log));
  }

  /// Whether the staying primary nodes have the configured number of ready copies, or else one
  /// each. A removed node has no role any more, and counts as a primary node without a copy.
  private static boolean keepsEnoughCopies(GroupQuorum quorum, int copies) {
    var staying = new ArrayList<>(quorum.placed().getNodesList());
    for (var holder : quorum.holders()) {
      if (holder.role() != Role.PRIMARY) {
        staying.remove(holder.name());
      }
    }
    long ready = quorum.readyPrimaries().stream().filter(staying::contains).count();
    return ready > 0 && ready >= Math.min(copies, staying.size());
  }

  private static boolean hasCaughtUp(String node, LogStatus log) {
    return isLeader(node, log)
        || log.members().stream()
            .filter(member -> PeerIds.node(member.peerId()).equals(node))
            .anyMatch(member -> log.isCaughtUp(member.peerId(), MembershipReconciler.LAG_MAX));
  }

  private static boolean isLeader(String node, LogStatus log) {
    return log.leader().map(PeerIds::node).equals(Optional.of(node));
  }

  /// Returns the default placement group for a new zone, or 0 if the cluster has no other groups. A
  /// full group is selected only if all are full.
  public static int groupFor(Settings settings, String origin) {
    int groups = Math.min(GROUPS_MAX, settings.placedGroups());
    if (groups == 0) {
      return 0;
    }
    int preferred = 1 + (int) Long.remainderUnsigned(HolderSelector.weight(0, origin), groups);
    if (!settings.group(preferred).getFull()) {
      return preferred;
    }
    return IntStream.rangeClosed(1, groups)
        .boxed()
        .filter(group -> !settings.group(group).getFull())
        .min(Comparator.comparingLong(group -> HolderSelector.weight(group, origin)))
        .orElse(preferred);
  }
}
