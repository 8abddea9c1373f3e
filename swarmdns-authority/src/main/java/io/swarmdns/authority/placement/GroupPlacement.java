package io.swarmdns.authority.placement;

import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.gossip.log.LogStatus;
import io.swarmdns.proto.PlacedGroup;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Decides which nodes hold each placement group, and how the assignment changes as nodes join and
/// leave. Only one member of a group changes at a time, and only a few groups change at once.
///
/// Each group is placed on as many primary nodes as the configured number of copies. The copies are
/// spread first across regions, and then across the availability zones ("zone labels") within a
/// region. Ties go to the node with the lowest weight, which is a hash of group and node
/// (rendezvous hashing, Thaler and Ravishankar 1998). A new node therefore takes its share of
/// groups from all other nodes, a removed node's groups are spread over all other nodes, and the
/// remaining assignments do not change. Every backup node holds every group. Witnesses are added
/// while a group lacks live voters, or if they provide its third region. The first copies go to
/// nodes that can vote, so the group survives the loss of all non-voting nodes.
///
/// The decision is a pure function: the same input produces the same change.
public final class GroupPlacement {
  /// The maximum number of placement groups that change their members at the same time.
  static final int MOVES_MAX = 2;

  /// The maximum number of placement groups. Each group costs several threads and several megabytes
  /// on every node that holds it.
  public static final int GROUPS_MAX = 64;

  private static final int VOTERS_MIN = 3;

  /// With fewer regions, one of them has a majority of the voters.
  private static final int REGIONS_MIN = 3;

  private final Settings settings;
  private final Predicate<String> isDead;
  private final Map<String, NodePlacement> places = new TreeMap<>();

  private GroupPlacement(
      Settings settings, Collection<NodePlacement> places, Predicate<String> isDead) {
    this.settings = settings;
    this.isDead = isDead;
    places.forEach(place -> this.places.put(place.node(), place));
  }

  /// Returns the next settings change for group placement. The result is empty if the placement is
  /// correct, or if earlier changes must complete first.
  ///
  /// @param places all enrolled nodes
  /// @param isDead tests whether a node has been down for [VoterPlacement#REPLACE_AFTER_MILLIS]
  public static Optional<SettingsChange.Builder> next(
      Settings settings, Collection<NodePlacement> places, Predicate<String> isDead) {
    var placement = new GroupPlacement(settings, places, isDead);
    return placement.foundGroups().or(placement::nextMove).or(placement::replaceDeadVoter);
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
      var nodes = targetNodes(group, NodePlacement::available);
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
      Predicate<NodePlacement> holds = place -> holders.contains(place.node()) && !place.gone();
      var primaries = nodesWithRole(Role.PRIMARY, holds.and(this::canVote));
      if (group.getFounded()
          && !group.hasRecovery()
          && countLive(primaries) > 0
          && holders.stream().anyMatch(isDead)) {
        var witness =
            witnesses(primaries, nodesWithRole(Role.WITNESS, holds.or(NodePlacement::available)))
                .stream()
                .map(NodePlacement::node)
                .filter(node -> !holders.contains(node) && !group.getLeavingList().contains(node))
                .findFirst();
        if (witness.isPresent()) {
          var change = SettingsChange.newBuilder();
          replace(change, entry.getKey(), group.toBuilder().addNodes(witness.get()));
          return Optional.of(change);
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

  private Optional<SettingsChange.Builder> nextMove() {
    var groups = settings.groups();
    long moving = groups.values().stream().filter(group -> group.getLeavingCount() > 0).count();
    if (moving >= MOVES_MAX) {
      return Optional.empty();
    }
    for (var entry : groups.entrySet()) {
      var group = entry.getValue();
      if (group.getFounded() && !group.hasRecovery() && group.getLeavingCount() == 0) {
        var next = nextMembership(entry.getKey(), group);
        if (next.isPresent()) {
          var change = SettingsChange.newBuilder();
          replace(change, entry.getKey(), next.get());
          return Optional.of(change);
        }
      }
    }
    return Optional.empty();
  }

  /// Returns the group with one node added, removed or replaced, or empty if no change is needed or
  /// possible.
  private Optional<PlacedGroup.Builder> nextMembership(int number, PlacedGroup group) {
    var now = new LinkedHashSet<>(group.getNodesList());
    // Do not start a move if no node is left to copy the group from. Such a move would never
    // finish, and would block the moves of other groups.
    if (now.stream().allMatch(this::isGone) || now.stream().anyMatch(this::isRegionUnknown)) {
      return Optional.empty();
    }
    // A temporarily unavailable node keeps its groups. The groups are reassigned only when the node
    // is considered permanently gone.
    var wanted =
        targetNodes(
            number, place -> place.available() || (now.contains(place.node()) && !place.gone()));
    var joining = wanted.stream().filter(node -> !now.contains(node)).findFirst();
    var leaving =
        now.stream()
            .filter(node -> !wanted.contains(node))
            .min(Comparator.comparing((String node) -> !isGone(node)).thenComparing(node -> node));
    if ((joining.isEmpty() && leaving.isEmpty()) || wanted.isEmpty()) {
      return Optional.empty();
    }
    var next = group.toBuilder();
    leaving.ifPresent(node -> {
      now.remove(node);
      if (places.containsKey(node)) {
        next.addLeaving(node); // holds the group until the others catch up
      }
    });
    joining.ifPresent(now::add);
    return Optional.of(next.clearNodes().addAllNodes(now));
  }

  /// Returns the nodes that should hold the placement group, in order of preference. The first is
  /// always a primary node, because the first node creates the group's log.
  private Set<String> targetNodes(int group, Predicate<NodePlacement> usable) {
    var chosen = new ArrayList<NodePlacement>();
    var primaries = new ArrayList<>(nodesWithRole(Role.PRIMARY, usable));
    while (chosen.size() < settings.copies() && !primaries.isEmpty()) {
      var voting = primaries.stream().filter(this::canVote).toList();
      boolean needsVoter =
          chosen.size() < Math.max(VOTERS_MIN, settings.wantedVoters()) && !voting.isEmpty();
      var next = farthest(group, needsVoter ? voting : primaries, chosen);
      chosen.add(next);
      primaries.remove(next);
    }
    var voters = chosen.stream().filter(this::canVote).toList();
    if (voters.isEmpty()) {
      return Set.of();
    }
    var nodes = new LinkedHashSet<String>();
    chosen.forEach(place -> nodes.add(place.node()));
    witnesses(voters, nodesWithRole(Role.WITNESS, usable))
        .forEach(place -> nodes.add(place.node()));
    nodesWithRole(Role.BACKUP, usable).forEach(place -> nodes.add(place.node()));
    return nodes;
  }

  /// Selects the witnesses of a group. A witness stores all zones of its groups, so it joins only
  /// where it is needed.
  private List<NodePlacement> witnesses(
      List<NodePlacement> primaries, List<NodePlacement> candidates) {
    if (settings.featureLevel()
        < FeatureLevel.PARTIAL_FAILURES) { // An older leader would undo other choices.
      return candidates.stream().limit(Math.max(0, VOTERS_MIN - primaries.size())).toList();
    }
    var all = Stream.concat(primaries.stream(), candidates.stream()).toList();
    int wanted =
        all.size() >= settings.wantedVoters()
            ? Math.max(VOTERS_MIN, settings.wantedVoters())
            : VOTERS_MIN;
    int wantedRegions = countRegions(all) >= REGIONS_MIN ? REGIONS_MIN : 1;
    var voters = new ArrayList<>(primaries);
    var left = new ArrayList<>(candidates);
    while (!left.isEmpty()
        && (countLive(voters) < wanted || countRegions(voters) < wantedRegions)) {
      var next =
          Collections.min(left, Comparator.comparingLong(place -> countInRegion(place, voters)));
      left.remove(next);
      voters.add(next);
    }
    return voters.subList(primaries.size(), voters.size());
  }

  private long countLive(List<NodePlacement> nodes) {
    return nodes.stream().map(NodePlacement::node).filter(isDead.negate()).count();
  }

  private static long countRegions(List<NodePlacement> nodes) {
    return nodes.stream().map(NodePlacement::region).distinct().count();
  }

  private boolean canVote(NodePlacement place) {
    return settings
        .get(Kind.NODE, place.node())
        .map(Setting::getNode)
        .map(GroupRoster::canVote)
        .orElse(true);
  }

  /// Selects the node that adds the most geographic diversity to the nodes already chosen. Prefers
  /// the least used region, then the least used availability zone within a region, and then the
  /// lowest hash weight for the group.
  ///
  /// @param from the candidates; must not be empty
  public static NodePlacement farthest(
      int group, List<NodePlacement> from, List<NodePlacement> chosen) {
    return from.stream()
        .min(
            Comparator.comparingLong((NodePlacement place) -> countInRegion(place, chosen))
                .thenComparingLong(place -> countInZoneLabel(place, chosen))
                .thenComparing(place -> weight(group, place.node()), Long::compareUnsigned)
                .thenComparing(NodePlacement::node))
        .orElseThrow();
  }

  private List<NodePlacement> nodesWithRole(Role role, Predicate<NodePlacement> usable) {
    return places.values().stream()
        .filter(place -> place.role() == role && usable.test(place))
        .toList();
  }

  private static long countInRegion(NodePlacement place, List<NodePlacement> chosen) {
    return chosen.stream().filter(other -> other.region().equals(place.region())).count();
  }

  private static long countInZoneLabel(NodePlacement place, List<NodePlacement> chosen) {
    return chosen.stream()
        .filter(other -> other.region().equals(place.region()))
        .filter(other -> other.zoneLabel().equals(place.zoneLabel()))
        .count();
  }

  /// Computes a node's rendezvous hash weight for a group; the lowest weight wins. The hash is
  /// FNV-1a followed by the SplitMix64 finalizer, because FNV-1a alone mixes the last characters
  /// poorly. Every leader must compute the same value.
  static long weight(int group, String node) {
    long hash = 0xcbf29ce484222325L;
    for (byte octet : (group + " " + node).getBytes(StandardCharsets.UTF_8)) {
      hash = (hash ^ (octet & 0xff)) * 0x100000001b3L;
    }
    hash = (hash ^ (hash >>> 30)) * 0xbf58476d1ce4e5b9L;
    hash = (hash ^ (hash >>> 27)) * 0x94d049bb133111ebL;
    return hash ^ (hash >>> 31);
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
    var change = SettingsChange.newBuilder();
    new GroupPlacement(settings, List.of(), _ -> false)
        .replace(
            change,
            group,
            PlacedGroup.newBuilder()
                .addNodes(node)
                .setFounded(true)
                .setFounding(settings.group(group).getFounding() + 1)
                .setRecovery(recovery));
    return change;
  }

  /// Returns the placement group's setting, updated to record that the group's log has been created
  /// or recovered, or that a leaving node is no longer needed. Returns empty if nothing has changed
  /// or this node is not the group's leader.
  ///
  /// @param log the status of the group's log on this node
  /// @param alive tests whether the named node is alive
  public static Optional<PlacedGroup> advanceState(
      PlacedGroup group, LogStatus log, Predicate<String> alive) {
    if (!log.isLeader()) {
      return Optional.empty();
    }
    if (!group.getFounded() || group.hasRecovery()) {
      return Optional.of(group.toBuilder().setFounded(true).clearRecovery().build());
    }
    boolean all =
        group.getNodesList().stream().filter(alive).allMatch(node -> hasCaughtUp(node, log));
    var stay =
        group.getLeavingList().stream()
            .filter(node -> !all || PeerIds.voters(log).contains(node) || isLeader(node, log))
            .toList();
    return stay.size() == group.getLeavingCount()
        ? Optional.empty()
        : Optional.of(group.toBuilder().clearLeaving().addAllLeaving(stay).build());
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

  /// Returns the default placement group for a new zone, or 0 if the cluster has no other groups.
  public static int groupFor(Settings settings, String origin) {
    int groups = Math.min(GROUPS_MAX, settings.placedGroups());
    return groups == 0 ? 0 : 1 + (int) Long.remainderUnsigned(weight(0, origin), groups);
  }
}
