package io.swarmdns.admin.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.TextFormat;
import io.swarmdns.admin.rpc.GossipNodeState;
import io.swarmdns.admin.rpc.NodeTable;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.Setting;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests whether a placement group that the deciding node does not hold still needs node `n1`.
class NodeRemovalCheckTest {
  private static final List<String> NODES =
      List.of("n1", "ready", "ready2", "dead", "copying", "draining", "witness");

  /// Each node's name states its condition.
  private static void assertNeeded(String group, String report, String removal, String drain)
      throws TextFormat.ParseException {
    var settings = new ArrayList<Setting>();
    var gossip = new HashMap<String, GossipNodeState>();
    for (var name : NODES) {
      var node =
          "key {kind: NODE name: '%s'} node {role: %s draining: %s}"
              .formatted(
                  name, name.equals("witness") ? "WITNESS" : "PRIMARY", name.equals("draining"));
      settings.add(TextFormat.parse(node, Setting.class));
      var metadata =
          "name: '%s' groups {group: 1 ready: %s %s}"
              .formatted(name, !name.equals("copying"), report);
      gossip.put(
          name,
          new GossipNodeState(
              TextFormat.parse(metadata, NodeMetadata.class), !name.equals("dead"), 0));
    }
    var placed = "key {kind: PLACED_GROUP name: '1'} placed_group {" + group + "}";
    settings.add(TextFormat.parse(placed, Setting.class));
    var nodes = new NodeTable(name -> Optional.ofNullable(gossip.get(name)));
    var check = new NodeRemovalCheck(List::of, nodes);

    assertEquals(removal, kind(check.blocker("n1", Settings.of(settings))), "removal");
    assertEquals(drain, kind(check.drainBlocker("n1", Settings.of(settings))), "drain");
  }

  private static String kind(Optional<String> blocker) {
    return blocker.map(text -> text.replaceFirst(".*(vote|copy).* group 1", "$1")).orElse("none");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # group                                    | removal | drain
          founded: true nodes: "n1"                  | copy    | copy
          founded: true nodes: "dead" leaving: "n1"  | copy    | copy
          founded: true nodes: ["n1", "copying"]     | copy    | copy
          founded: true nodes: ["n1", "ready"]       | none    | none
          founded: true nodes: "n1" leaving: "ready" | none    | none
          founded: true nodes: ["n1", "draining"]    | none    | copy
          founded: true nodes: ["n1", "witness"]     | none    | copy
          founded: true nodes: "dead"                | none    | none
          nodes: "n1"                                | none    | none
          """)
  void theLastAvailableCopyOfAGroupIsNeeded(String group, String removal, String drain)
      throws Exception {
    assertNeeded(group, "quorum {votes: false}", removal, drain);
  }

  @Test
  void theLogOfAnEarlierAssignmentIsNoCopy() throws Exception {
    var group = "founded: true nodes: ['n1', 'ready'] assignments {key: 'ready' value: 1}";
    assertNeeded(group, "quorum {votes: false}", "copy", "copy");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # voters                      | removal | drain
          "n1", "ready", "ready2"       | none    | none
          "n1", "ready", "witness"      | none    | none
          "n1", "ready", "draining"     | none    | vote
          "n1", "ready", "dead"         | vote    | vote
          "ready", "draining", "dead"   | none    | none
          """)
  void aVoteIsNeededUnlessTheOtherVotersFormAQuorum(String voters, String removal, String drain)
      throws Exception {
    assertNeeded(
        "founded: true nodes: [" + voters + "]", "quorum {votes: true voters: 3}", removal, drain);
  }
}
