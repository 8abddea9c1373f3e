package io.swarmdns.authority.placement;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Selects the nodes that should hold a placement group.
///
/// The copies are spread first across regions, and then across the availability zones ("zone
/// labels") within a region. In a balanced cluster, ties go to the current holders, and then to the
/// nodes with the fewest groups. Remaining ties go to the lowest hash of group and node (rendezvous
/// hashing, Thaler and Ravishankar 1998).
///
/// Every backup node holds every group. Witnesses are added while a group lacks live voters, or if
/// they provide its third region. The first copies go to nodes that can vote, so the group survives
/// the loss of all non-voting nodes.
public final class HolderSelector {
  private static final int VOTERS_MIN = 3;

  /// With fewer regions, one of them has a majority of the voters.
  private static final int REGIONS_MIN = 3;

  private final Settings settings;
  private final Collection<NodePlacement> places;
  private final Predicate<String> isDead;
  private final Map<String, Integer> groupCounts = new HashMap<>();

  HolderSelector(Settings settings, Collection<NodePlacement> places, Predicate<String> isDead) {
    this.settings = settings;
    this.places = places;
    this.isDead = isDead;
    settings.groups().values().forEach(group -> countGroup(group.getNodesList()));
  }

  /// Adds a group to the load of its holders.
  void countGroup(Collection<String> holders) {
    holders.forEach(node -> groupCounts.merge(node, 1, Integer::sum));
  }

  int groupCount(NodePlacement place) {
    return groupCounts.getOrDefault(place.node(), 0);
  }

  /// Returns the nodes that should hold the placement group, in order of preference. The first is
  /// always a primary node, because the first node creates the group's log.
  Set<String> targetNodes(int group, Collection<String> holders) {
    var usable = usable(holders);
    var chosen = new ArrayList<NodePlacement>();
    var primaries = new ArrayList<>(nodesWithRole(Role.PRIMARY, usable));
    while (chosen.size() < settings.copies() && !primaries.isEmpty()) {
      var voting = primaries.stream().filter(this::canVote).toList();
      boolean needsVoter =
          chosen.size() < Math.max(VOTERS_MIN, settings.wantedVoters()) && !voting.isEmpty();
      var next =
          Collections.min(
              needsVoter ? voting : primaries,
              byDiversity(chosen).thenComparing(preference(group, holders)));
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

  /// A temporarily unavailable node keeps its groups until it is considered permanently gone.
  private static Predicate<NodePlacement> usable(Collection<String> holders) {
    return place -> place.available() || (holders.contains(place.node()) && !place.gone());
  }

  private Comparator<NodePlacement> preference(int group, Collection<String> holders) {
    if (!settings.isBalanced()) {
      return byWeight(group);
    }
    return Comparator.comparing((NodePlacement place) -> !holders.contains(place.node()))
        .thenComparing(place -> !place.available())
        .thenComparing(place -> !place.hasRoom())
        .thenComparingInt(this::groupCount)
        .thenComparing(byWeight(group));
  }

  /// Returns the witnesses that a group needs beside its current primary nodes.
  List<String> witnessesFor(Collection<String> holders) {
    var primaries =
        nodesWithRole(
            Role.PRIMARY,
            place -> holders.contains(place.node()) && !place.gone() && canVote(place));
    if (countLive(primaries) == 0) {
      return List.of();
    }
    return witnesses(primaries, nodesWithRole(Role.WITNESS, usable(holders))).stream()
        .map(NodePlacement::node)
        .toList();
  }

  /// Selects the witnesses of a group. A witness stores all zones of its groups, so it joins only
  /// where it is needed.
  private List<NodePlacement> witnesses(
      List<NodePlacement> primaries, List<NodePlacement> candidates) {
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
    return Collections.min(from, byDiversity(chosen).thenComparing(byWeight(group)));
  }

  static Comparator<NodePlacement> byDiversity(List<NodePlacement> chosen) {
    return Comparator.comparingLong((NodePlacement place) -> countInRegion(place, chosen))
        .thenComparingLong(place -> countInZoneLabel(place, chosen));
  }

  private static Comparator<NodePlacement> byWeight(int group) {
    return Comparator.comparing(
            (NodePlacement place) -> weight(group, place.node()), Long::compareUnsigned)
        .thenComparing(NodePlacement::node);
  }

  List<NodePlacement> nodesWithRole(Role role, Predicate<NodePlacement> usable) {
    return places.stream().filter(place -> place.role() == role && usable.test(place)).toList();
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
}
