package io.swarmdns.authority.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.GroupPart;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.PlacedGroup;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SwarmPolicy;
import io.swarmdns.raft.log.FollowerProgress;
import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogMember.Vote;
import io.swarmdns.raft.log.LogRole;
import io.swarmdns.raft.log.LogStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the completion and the cancellation of a placement group's move. Node `a` leads the
/// groups, and the name of every other node states its role and condition.
class GroupMoveTest {
  private static final long COMMITTED = 5_000;

  private final Map<Integer, PlacedGroup> groups = new TreeMap<>();
  private final Set<String> enrolled = new TreeSet<>();
  private final Set<Integer> leaderless = new HashSet<>();
  private int copies = 2;

  /// Adds a group, and enrols its nodes.
  ///
  /// @param layout the staying nodes, a slash, and the leaving nodes
  private void group(int number, String layout) {
    var sides = layout.split("/", -1);
    var group =
        PlacedGroup.newBuilder()
            .setFounded(true)
            .addAllNodes(names(sides[0]))
            .addAllLeaving(names(sides[1]));
    for (var node : names(layout.replace('/', ' '))) {
      group.setLastAssignment(group.getLastAssignment() + 1);
      group.putAssignments(node, group.getLastAssignment());
      if (!node.startsWith("removed")) {
        enrolled.add(node);
      }
    }
    groups.put(number, group.build());
  }

  private static List<String> names(String text) {
    return Stream.of(text.split(" ", -1)).filter(name -> !name.isEmpty()).toList();
  }

  private static String layout(PlacedGroup group) {
    return (String.join(" ", group.getNodesList())
            + " / "
            + String.join(" ", group.getLeavingList()))
        .strip();
  }

  private static Role role(String node) {
    if (node.endsWith("witness")) {
      return Role.WITNESS;
    }
    return node.endsWith("backup") ? Role.BACKUP : Role.PRIMARY;
  }

  private static boolean isDead(String node) {
    return node.startsWith("dead") || node.startsWith("gone");
  }

  /// A silent node is down, but not yet for [VoterPlacement#REPLACE_AFTER_MILLIS].
  private static boolean isAlive(String node) {
    return !isDead(node) && !node.startsWith("silent");
  }

  private static Setting.Builder setting(Kind kind, String name) {
    return Setting.newBuilder().setKey(Settings.key(kind, name));
  }

  private Settings settings() {
    var all = new ArrayList<Setting>();
    all.add(
        setting(Kind.FEATURE_LEVEL, Settings.SINGLETON)
            .setFeatureLevel(FeatureLevel.CURRENT)
            .build());
    var policy = SwarmPolicy.newBuilder().setCopies(copies).setBalanced(true);
    all.add(setting(Kind.SWARM, Settings.SINGLETON).setSwarm(policy).build());
    for (var name : enrolled) {
      var node = EnrolledNode.newBuilder().setRole(role(name)).setDraining(name.equals("draining"));
      all.add(setting(Kind.NODE, name).setNode(node).build());
    }
    groups.forEach((number, group) ->
        all.add(setting(Kind.PLACED_GROUP, number.toString()).setPlacedGroup(group).build()));
    return Settings.of(all);
  }

  private static GroupQuorum.Holder holder(String node, Role role) {
    var part =
        GroupPart.newBuilder()
            .setGroup(1)
            .setReady(!node.equals("copying"))
            .setAssignment(node.equals("obsolete") ? 0 : Integer.MAX_VALUE);
    var metadata = NodeMetadata.newBuilder().setName(node).addGroups(part).build();
    return new GroupQuorum.Holder(node, role, isAlive(node), Optional.of(metadata));
  }

  private LogStatus log(LogRole role) {
    var members = new TreeSet<LogMember>();
    var followers = new HashMap<String, FollowerProgress>();
    for (var node : enrolled) {
      boolean votes = node.equals("a") || node.equals("voter");
      members.add(new LogMember(node + ".1", "h", 1, votes ? Vote.VOTER : Vote.LISTENER));
      followers.put(node + ".1", new FollowerProgress(node.equals("lagging") ? 10 : COMMITTED, 0));
    }
    return new LogStatus(
        role,
        Optional.of("a.1"),
        OptionalLong.of(0),
        1,
        COMMITTED,
        COMMITTED,
        -1,
        members,
        followers,
        new LogHealth.Ok());
  }

  /// Returns the step of the leader of group 1.
  private Optional<PlacedGroup> advance(LogRole role) {
    return GroupPlacement.advanceState(settings(), 1, log(role), GroupMoveTest::holder);
  }

  /// Returns the step of the leader of group 0.
  private Optional<SettingsChange.Builder> next() {
    var places = new ArrayList<NodePlacement>();
    for (var node : enrolled) {
      boolean available = isAlive(node) && !node.equals("draining");
      places.add(
          new NodePlacement(node, role(node), "eu", "", available, node.startsWith("gone"), true));
    }
    return GroupPlacement.next(settings(), places, GroupMoveTest::isDead, leaderless::contains);
  }

  private static PlacedGroup result(SettingsChange.Builder change) {
    return change.getSet(0).getPlacedGroup();
  }

  @Test
  void theLeaderMarksAGroupAsFounded() {
    groups.put(1, PlacedGroup.newBuilder().addNodes("a").build());
    assertEquals(Optional.empty(), advance(LogRole.FOLLOWER));
    assertTrue(advance(LogRole.LEADER).orElseThrow().getFounded());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # copies | group                     | the node leaves
          2        | a new / old               | true
          2        | a new / voter             | false
          2        | a copying / old           | false
          2        | a lagging / old           | false
          2        | a obsolete / old          | false
          2        | a silent / old            | false
          2        | a removed / old           | false
          2        | a silent / silent-old     | false
          2        | a silent witness / old    | false
          2        | a silent backup / old     | false
          3        | a silent new / old        | false
          2        | a silent new / old        | true
          2        | a new dead-witness / old  | true
          2        | a new dead-backup / old   | true
          2        | a silent / witness        | true
          2        | a silent / removed        | true
          3        | a b / gone                | true
          1        | witness / old             | false
          """)
  void aPrimaryNodeLeavesOnlyIfEnoughReadyCopiesStay(int wanted, String layout, boolean leaves) {
    copies = wanted;
    group(1, layout);
    assertEquals(
        leaves ? Optional.of(layout.replaceFirst("/.*", "/")) : Optional.empty(),
        advance(LogRole.LEADER).map(GroupMoveTest::layout));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # group                 | other nodes | result
          a dead / old            | spare       | a old / dead
          dead / old              | ''          | old / dead
          a dead / draining       | ''          | a draining / dead
          a removed / old         | ''          | a old /
          dead new / old          | ''          | new old / dead
          a silent / old          | spare       | unchanged
          a copying / old         | spare       | unchanged
          a dead / gone           | spare       | a spare / gone dead
          a dead / removed        | spare       | a spare / removed dead
          a dead / witness        | ''          | unchanged
          a dead / gone           | ''          | unchanged
          a gone-too / gone       | ''          | a / gone gone-too
          gone-too backup / gone  | spare       | unchanged
          a b dead-witness / gone | ''          | a b / gone dead-witness
          a dead-witness b / old  | ''          | unchanged
          a b dead-backup / old   | ''          | unchanged
          a dead /                | spare       | unchanged
          """)
  void aMoveStopsWaitingForADeadNode(String layout, String others, String expected) {
    group(1, layout);
    enrolled.addAll(names(others));
    assertEquals(expected, next().map(change -> layout(result(change))).orElse("unchanged"));
  }

  @Test
  void aCancelledMoveKeepsTheAssignmentOfTheOldHolder() {
    group(1, "a dead / old");
    var moving = settings().group(1);
    var cancellation = next().orElseThrow();
    assertEquals(moving, cancellation.getExpected(0).getPlacedGroup());
    assertEquals(moving.getAssignmentsMap(), result(cancellation).getAssignmentsMap());

    groups.put(1, result(cancellation));
    var settled = advance(LogRole.LEADER).orElseThrow();
    assertEquals("a old /", layout(settled));
    assertEquals(moving.getAssignmentsOrThrow("old"), settled.getAssignmentsOrThrow("old"));
    assertFalse(settled.containsAssignments("dead"));
    groups.put(1, settled);
    assertEquals(Optional.empty(), next());
  }

  @Test
  void aMoveIsCancelledOnlyWhileItsGroupHasALeader() {
    group(1, "dead / old");
    leaderless.add(1);
    assertEquals(Optional.empty(), next());
    leaderless.clear();
    assertEquals("old / dead", layout(result(next().orElseThrow())));
  }

  @Test
  void movesThatWaitForADeadNodeBlockNoRepair() {
    group(1, "a dead / gone");
    group(2, "a dead / gone");
    group(3, "a gone /");
    assertEquals("3", next().orElseThrow().getSet(0).getKey().getName());
  }

  @Test
  void movesOfGroupsWithoutALeaderBlockNoRepair() {
    group(1, "a b / dead");
    group(2, "a b / dead");
    group(3, "a /");
    assertEquals(Optional.empty(), next());
    leaderless.add(1);
    assertEquals("a b /", layout(result(next().orElseThrow())));
  }
}
