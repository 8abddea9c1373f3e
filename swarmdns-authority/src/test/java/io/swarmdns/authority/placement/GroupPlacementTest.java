package io.swarmdns.authority.placement;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ProposedVersions;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.PlacedGroup;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SwarmPolicy;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

class GroupPlacementTest {
  private static final int GROUPS = 8;

  private final ZoneStore store = new ZoneStore(new NameHash(104), ZoneValidator.NONE);
  private final GroupState state = new GroupState(store, new ProposedVersions(store));
  private final Map<String, NodePlacement> places = new TreeMap<>();
  private final Set<String> dead = new HashSet<>();
  private long index = 1;

  private void change(SettingsChange.Builder change) {
    var request = ByteString.copyFromUtf8(String.format("%016d", index));
    state.apply(
        1,
        index++,
        LogEntry.newBuilder()
            .setFormat(FeatureLevel.CURRENT)
            .setSettings(change.setRequestId(request))
            .build()
            .toByteArray());
  }

  private Settings settings() {
    return state.settings();
  }

  private void spread(int groups, int copies) {
    change(
        SettingsChange.newBuilder()
            .addSet(
                Setting.newBuilder()
                    .setKey(Settings.key(Kind.SWARM, Settings.SINGLETON))
                    .setSwarm(SwarmPolicy.newBuilder().setPlacedGroups(groups).setCopies(copies))));
  }

  private void node(String name, Role role, String region) {
    change(
        SettingsChange.newBuilder()
            .addSet(
                Setting.newBuilder()
                    .setKey(Settings.key(Kind.NODE, name))
                    .setNode(EnrolledNode.newBuilder().setRole(role))));
    places.put(name, new NodePlacement(name, role, region, "", true, false, true));
  }

  private void remove(String name) {
    change(SettingsChange.newBuilder().addRemove(Settings.key(Kind.NODE, name)));
    places.remove(name);
  }

  private NodePlacement place(String name) {
    return requireNonNull(places.get(name));
  }

  private void gone(String name) {
    var place = place(name);
    places.put(name, new NodePlacement(name, place.role(), place.region(), "", false, true, true));
  }

  /// Applies the next placement change, as the leader would. Returns whether there was one.
  private boolean step() {
    var next = GroupPlacement.next(settings(), places.values(), dead::contains, _ -> false);
    next.ifPresent(this::change);
    return next.isPresent();
  }

  private void settle() {
    settings()
        .groups()
        .forEach((number, group) -> {
          if (!group.getFounded() || group.getLeavingCount() > 0) {
            replace(number, group.toBuilder().setFounded(true).clearLeaving().build());
          }
        });
  }

  private void replace(int number, PlacedGroup group) {
    change(
        SettingsChange.newBuilder()
            .addSet(
                Setting.newBuilder()
                    .setKey(Settings.key(Kind.PLACED_GROUP, Integer.toString(number)))
                    .setPlacedGroup(group)));
  }

  private void converge() {
    for (int i = 0; i < 200; i++) {
      if (!step()) {
        return;
      }
      settle();
    }
    throw new AssertionError("the placement does not converge: " + settings().groups());
  }

  private Set<String> nodes(int group) {
    return new TreeSet<>(settings().group(group).getNodesList());
  }

  private void sixPrimariesInThreeRegions() {
    for (int i = 1; i <= 6; i++) {
      node("n" + i, Role.PRIMARY, "r" + i % 3);
    }
  }

  @Test
  void withoutFurtherGroupsNothingIsPlaced() {
    sixPrimariesInThreeRegions();
    assertFalse(step());
    assertEquals(0, GroupPlacement.groupFor(settings(), "example.test."));
  }

  @Test
  void aGroupIsOnAsManyPrimariesAsThereAreCopiesEachInARegionOfItsOwn() {
    sixPrimariesInThreeRegions();
    spread(GROUPS, 3);
    converge();
    assertEquals(GROUPS, settings().groups().size());
    for (int group = 1; group <= GROUPS; group++) {
      var regions = new HashSet<String>();
      nodes(group).forEach(node -> regions.add(place(node).region()));
      assertEquals(3, nodes(group).size());
      assertEquals(3, regions.size());
    }
  }

  @Test
  void everyNodeHoldsSomeGroup() {
    sixPrimariesInThreeRegions();
    spread(GROUPS, 3);
    converge();
    var used = new TreeSet<String>();
    for (int group = 1; group <= GROUPS; group++) {
      used.addAll(nodes(group));
    }
    assertEquals(places.keySet(), used);
  }

  @Test
  void backupNodesHoldEveryGroupAndFoundNone() {
    sixPrimariesInThreeRegions();
    node("b1", Role.BACKUP, "r1");
    spread(GROUPS, 3);
    converge();
    for (int group = 1; group <= GROUPS; group++) {
      assertTrue(nodes(group).contains("b1"));
      assertEquals(4, nodes(group).size());
      assertEquals(Role.PRIMARY, place(settings().group(group).getNodes(0)).role());
    }
  }

  @Test
  void aWitnessVotesWhereThereAreTwoPrimaries() {
    node("n1", Role.PRIMARY, "r1");
    node("n2", Role.PRIMARY, "r2");
    node("w", Role.WITNESS, "r3");
    spread(1, 3);
    converge();
    assertEquals(Set.of("n1", "n2", "w"), nodes(1));
  }

  private void wantVoters(int voters, int copies) {
    change(
        SettingsChange.newBuilder()
            .addSet(
                Setting.newBuilder()
                    .setKey(Settings.key(Kind.SWARM, Settings.SINGLETON))
                    .setSwarm(
                        SwarmPolicy.newBuilder()
                            .setPlacedGroups(1)
                            .setCopies(copies)
                            .setWantedVoters(voters))));
    converge();
  }

  @Test
  void aWitnessProvidesTheThirdRegion() {
    for (int i = 1; i <= 4; i++) {
      node("n" + i, Role.PRIMARY, "r" + i % 2);
    }
    node("near", Role.WITNESS, "r1");
    node("third", Role.WITNESS, "r2");
    spread(1, 3);
    converge();
    assertTrue(nodes(1).contains("third"));
    assertFalse(nodes(1).contains("near"));
  }

  @Test
  void aSpareWitnessJoinsOnlyWhileAVoterIsDead() {
    sixPrimariesInThreeRegions();
    node("w", Role.WITNESS, "r3");
    wantVoters(3, 3);
    var holders = nodes(1);
    assertFalse(holders.contains("w"));
    dead.add(holders.iterator().next());
    converge();
    assertTrue(nodes(1).contains("w") && nodes(1).containsAll(holders));
    dead.clear();
    converge();
    assertEquals(holders, nodes(1));
  }

  @Test
  void aGroupHasFiveVotersOnlyIfItHasEnoughNodes() {
    sixPrimariesInThreeRegions();
    wantVoters(5, 4);
    assertEquals(3, GroupRoster.of(settings(), 1).wantedVoters());
    assertEquals(List.of(1), GroupRoster.tooSmallFor(settings(), 5));
    node("w", Role.WITNESS, "r3");
    converge();
    assertEquals(5, GroupRoster.of(settings(), 1).wantedVoters());
    assertEquals(List.of(), GroupRoster.tooSmallFor(settings(), 5));
  }

  @Test
  void aNewNodeTakesItsShareAndNothingElseMoves() {
    sixPrimariesInThreeRegions();
    spread(64, 3);
    converge();
    var before = settings().groups();
    node("n7", Role.PRIMARY, "r0");
    converge();
    int taken = 0;
    for (int group = 1; group <= 64; group++) {
      var now = nodes(group);
      if (now.contains("n7")) {
        taken++;
        now.remove("n7");
        assertEquals(2, now.size());
        assertTrue(requireNonNull(before.get(group)).getNodesList().containsAll(now));
      } else {
        assertEquals(new TreeSet<>(requireNonNull(before.get(group)).getNodesList()), now);
      }
    }
    // Each group has one copy in the new node's region, which now has three nodes.
    assertTrue(taken > 10 && taken < 35, taken + " groups of 64");
  }

  @Test
  void aLeavingNodeHoldsTheGroupUntilItIsCopied() {
    sixPrimariesInThreeRegions();
    spread(64, 3);
    converge();
    node("n7", Role.PRIMARY, "r0");
    assertTrue(step());
    var moving =
        settings().groups().values().stream().filter(group -> group.getLeavingCount() > 0).toList();
    assertEquals(1, moving.size());
    assertTrue(moving.getFirst().getNodesList().contains("n7"));
    assertEquals(3, moving.getFirst().getNodesCount());
  }

  @Test
  void fewGroupsMoveAtOnce() {
    sixPrimariesInThreeRegions();
    spread(64, 3);
    converge();
    node("n7", Role.PRIMARY, "r0");
    int steps = 0;
    while (step()) {
      steps++;
    }
    assertEquals(GroupPlacement.MOVES_MAX, steps);
  }

  @Test
  void aRemovedNodesGroupsGoToOthers() {
    sixPrimariesInThreeRegions();
    spread(GROUPS, 3);
    converge();
    remove("n3");
    converge();
    for (int group = 1; group <= GROUPS; group++) {
      assertEquals(3, nodes(group).size());
      assertFalse(nodes(group).contains("n3"));
    }
  }

  @Test
  void aBrieflyUnavailableNodeKeepsItsGroups() {
    sixPrimariesInThreeRegions();
    spread(GROUPS, 3);
    converge();
    places.put("n3", new NodePlacement("n3", Role.PRIMARY, "r0", "", false, false, true));
    assertFalse(step());
    gone("n3");
    assertTrue(step());
  }

  @Test
  void aGroupIsRefoundedWhenItsFounderIsLost() {
    sixPrimariesInThreeRegions();
    spread(1, 3);
    assertTrue(step());
    var first = settings().group(1);
    assertFalse(step());
    gone(first.getNodes(0));
    assertTrue(step());
    var second = settings().group(1);
    assertEquals(first.getFounding() + 1, second.getFounding());
    assertFalse(second.getNodesList().contains(first.getNodes(0)));
  }

  @Test
  void aGroupThatShrinksWantsNoMoreVotersThanStay() {
    List.of("a", "b", "c").forEach(name -> node(name, Role.PRIMARY, name));
    spread(1, 3);
    converge();
    assertEquals(3, GroupRoster.of(settings(), 1).wantedVoters());

    spread(1, 2);
    assertTrue(step());
    assertEquals(1, settings().group(1).getLeavingCount());
    assertEquals(1, GroupRoster.of(settings(), 1).wantedVoters());
  }

  @Test
  void aVoterThatIsGoneCanLeaveWithoutAReplacement() {
    List.of("a", "b", "c").forEach(name -> node(name, Role.PRIMARY, name));
    spread(1, 3);
    converge();
    gone("c");
    assertTrue(step());
    assertEquals(List.of("c"), settings().group(1).getLeavingList());
    assertEquals(2, GroupRoster.of(settings(), 1).wantedVoters());
  }

  @Test
  void aRecoveredGroupWaitsForItsNewLogAndIsNeverStartedEmpty() {
    List.of("a", "b", "c").forEach(name -> node(name, Role.PRIMARY, name));
    spread(1, 3);
    converge();
    change(GroupPlacement.recover(settings(), 1, "b", 1));
    gone("b");
    assertFalse(step());
    assertEquals(List.of("b"), settings().group(1).getNodesList());
    assertEquals(2, settings().group(1).getFounding());
  }

  @Test
  void aGroupDoesNotMoveWhileItsHoldersAreUnheardOrAllGone() {
    List.of("a", "b", "c").forEach(name -> node(name, Role.PRIMARY, name));
    spread(1, 2);
    converge();
    var holders = settings().group(1).getNodesList();
    holders.forEach(name ->
        places.put(name, new NodePlacement(name, Role.PRIMARY, "", "", false, false, true)));
    assertFalse(step());
    holders.forEach(this::gone);
    assertFalse(step());
  }

  @Test
  void nonVotingNodesGetOnlyTheCopiesBeyondTheThird() {
    for (var name : List.of("x", "y")) {
      node(name, Role.PRIMARY, "region of " + name);
      change(
          SettingsChange.newBuilder()
              .addSet(
                  Setting.newBuilder()
                      .setKey(Settings.key(Kind.NODE, name))
                      .setNode(
                          EnrolledNode.newBuilder().setRole(Role.PRIMARY).setNonVoting(true))));
    }
    spread(GROUPS, 4);
    assertFalse(step(), "a non-voting node must not create a group's log");

    var voters = Set.of("a", "b", "c");
    voters.forEach(name -> node(name, Role.PRIMARY, "north"));
    assertTrue(step());
    assertEquals(GROUPS, settings().groups().size());
    for (var group : settings().groups().values()) {
      assertEquals(voters, Set.copyOf(group.getNodesList().subList(0, 3)));
      assertEquals(4, group.getNodesCount());
    }
  }

  @Test
  void aWitnessJoinsAlthoughTheRegionOfTheDeadVoterIsUnknown() {
    sixPrimariesInThreeRegions();
    node("w", Role.WITNESS, "r3");
    wantVoters(3, 3);
    var lost = nodes(1).iterator().next();
    dead.add(lost);
    places.put(lost, new NodePlacement(lost, Role.PRIMARY, "", "", false, false, true));
    converge();
    assertTrue(nodes(1).containsAll(List.of("w", lost)));
  }

  private void spreadBalanced(int groups, int copies) {
    change(
        SettingsChange.newBuilder()
            .addSet(
                Setting.newBuilder()
                    .setKey(Settings.key(Kind.FEATURE_LEVEL, Settings.SINGLETON))
                    .setFeatureLevel(FeatureLevel.CURRENT))
            .addSet(
                Setting.newBuilder()
                    .setKey(Settings.key(Kind.SWARM, Settings.SINGLETON))
                    .setSwarm(
                        SwarmPolicy.newBuilder()
                            .setPlacedGroups(groups)
                            .setCopies(copies)
                            .setBalanced(true))));
    converge();
  }

  private long groupCount(String node) {
    return settings().groups().values().stream()
        .filter(group -> group.getNodesList().contains(node))
        .count();
  }

  private int copiesMade() {
    return settings().groups().values().stream().mapToInt(PlacedGroup::getLastAssignment).sum();
  }

  @Test
  void joiningAndLeavingMoveOnlyTheShareOfThatNode() {
    for (int i = 1; i <= 6; i++) {
      node("n" + i, Role.PRIMARY, "");
    }
    spreadBalanced(8, 3);
    places.keySet().forEach(node -> assertEquals(4, groupCount(node), node));
    assertEquals(0, copiesMade());

    node("n7", Role.PRIMARY, "");
    converge();
    assertEquals(3, groupCount("n7"));
    assertEquals(3, copiesMade());

    long share = groupCount("n2");
    remove("n2");
    converge();
    places.keySet().forEach(node -> assertEquals(4, groupCount(node), node));
    assertTrue(copiesMade() <= 3 + share + 1, "copies: " + copiesMade());
  }

  @RepeatedTest(20)
  void equivalentNodesDifferByAtMostOneGroup(RepetitionInfo seed) {
    var random = new SplittableRandom(seed.getCurrentRepetition());
    int regions = random.nextInt(1, 4);
    int groups = random.nextInt(1, 20);
    node("first", Role.PRIMARY, "r0");
    for (int step = 0; step < 25; step++) {
      var name = "n" + random.nextInt(12);
      if (!places.containsKey(name)) {
        var region = "r" + random.nextInt(regions);
        node(name, Role.PRIMARY, region);
        places.put(
            name,
            new NodePlacement(
                name, Role.PRIMARY, region, "rack" + random.nextInt(2), true, false, true));
      } else {
        remove(name);
      }
      converge();
      spreadBalanced(groups, random.nextInt(2, 6));
      var loads =
          places.values().stream()
              .collect(
                  Collectors.groupingBy(
                      place -> place.region() + place.zoneLabel(),
                      Collectors.summarizingLong(place -> groupCount(place.node()))));
      loads
          .values()
          .forEach(load -> assertTrue(load.getMax() - load.getMin() <= 1, loads::toString));
    }
  }

  @Test
  void aRegainedGroupHasANewAssignment() {
    node("n1", Role.PRIMARY, "");
    node("n2", Role.PRIMARY, "");
    for (int round = 1; round <= 3; round++) {
      spreadBalanced(1, 1);
      spreadBalanced(1, 2);
      var group = settings().group(1);
      assertEquals(round, group.getAssignmentsOrThrow(group.getNodes(1)));
    }
  }

  @Test
  void newZonesAvoidTheGroupsOfANodeWithoutRoom() {
    node("n1", Role.PRIMARY, "");
    node("n2", Role.PRIMARY, "");
    spreadBalanced(4, 1);
    for (boolean hasRoom : List.of(false, true)) {
      places.put("n1", new NodePlacement("n1", Role.PRIMARY, "", "", true, false, hasRoom));
      converge();
      var used = new HashSet<String>();
      for (int i = 0; i < 100; i++) {
        used.addAll(
            settings().group(GroupPlacement.groupFor(settings(), "z" + i + ".")).getNodesList());
      }
      assertEquals(hasRoom ? Set.of("n1", "n2") : Set.of("n2"), used);
    }
  }
}
