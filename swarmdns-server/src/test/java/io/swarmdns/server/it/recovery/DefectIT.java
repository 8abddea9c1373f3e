package io.swarmdns.server.it.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import io.swarmdns.authority.placement.GroupPlacement;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.cluster.replica.LostChangesReport;
import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.cluster.storage.LogLocation;
import io.swarmdns.cluster.storage.OfflineGroupState;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.raft.ratis.RatisRecovery;
import io.swarmdns.server.it.Operator;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.time.Poll;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

/// Runs nodes with a [DefectiveBuild].
class DefectIT {
  private static final String CONFIRM = "--i-know-that-edits-may-be-lost";
  private static final String ADDRESS = "192.0.2.1";

  private final List<TestNode> nodes = new ArrayList<>();
  private TestCluster cluster;
  private DefectiveBuild defective;
  private Path home;

  @BeforeEach
  void createBuild(@TempDir Path directory) throws Exception {
    home = directory;
    defective = new DefectiveBuild(home);
    cluster = new TestCluster().withFastFailover().inProcess();
  }

  @AfterEach
  void stop() throws IOException {
    cluster.close();
  }

  private Operator owner() {
    return new Operator(nodes.getFirst(), home);
  }

  /// Starts three nodes, of which the first ones have the defect.
  private void start(int defectiveNodes, int group) throws Exception {
    for (int i = 0; i < 3; i++) {
      var node = cluster.add("n" + (i + 1));
      if (i == 0) {
        node.init();
        Files.createDirectories(node.sharedVault());
      } else {
        node.join(cluster.token(nodes.getFirst())).mustSucceed();
      }
      nodes.add(node);
      if (i < defectiveNodes) {
        defective.start(node);
      } else {
        node.start();
      }
      cluster.await("the founder is ready", nodes.getFirst()::isReady);
    }
    cluster.awaitStable();
    if (group > 0) {
      owner().run("group spread 1 --copies 3");
      cluster.awaitStable();
    }
    owner().load("a.test --group " + group, "www A " + ADDRESS + "\n");
    owner().run("zone sign a.test");
    owner().run("backup keygen " + home.resolve("alice"));
    owner().run("backup recipients add alice " + home.resolve("alice.pub"));
    owner().run("backup now");
    cluster.awaitStable();
  }

  private JsonObject failToAdd(String name, String phase) {
    var _ =
        nodes
            .getFirst()
            .ctl(
                "record",
                "add",
                "a.test",
                name,
                "A",
                ADDRESS,
                "-m",
                "fail-" + phase,
                "--timeout",
                "3s");
    return owner().awaitRaised("entry-failed", "software defect", "a change of zone a.test.");
  }

  private static String index(JsonObject problem) {
    return problem.get("remedy").getAsString().replaceFirst(".* ", "");
  }

  private void awaitServed(String name) throws Exception {
    for (var node : nodes) {
      cluster.await(
          node.name() + " serves " + name,
          () -> node.passes("/serving") && node.answers(name + ".a.test.", ADDRESS));
    }
  }

  private long serial() throws IOException {
    return Long.parseLong(
        nodes.getFirst().query("a.test.", Type.SOA).orElseThrow().getFirst().split(" ", -1)[2]);
  }

  @ParameterizedTest
  @CsvSource({"0, after", "1, before"})
  void aCutDropsOnlyTheFailedChange(int group, String phase) throws Exception {
    start(3, group);
    failAndCut(group, phase);
    assertRestores("later");
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({"0, before", "0, after", "1, before", "1, after"})
  void restartedNodesServeAndAFixedReleaseLosesNothing(int group, String phase) throws Exception {
    start(3, group);
    failAndCut(group, phase);
    failToAdd("kept", phase);
    for (var node : nodes) {
      node.stop();
    }
    for (var node : nodes) {
      defective.start(node);
    }
    awaitServed("later");
    owner().awaitRaised("entry-failed");
    awaitServed("later");
    for (var node : nodes) {
      node.stop();
      node.start();
      awaitServed("later");
    }
    cluster.awaitStable();
    awaitServed("kept");
    owner().awaitResolved("entry-failed");
    assertRestores("kept");
  }

  private void failAndCut(int group, String phase) throws Exception {
    long before = serial();
    var problem = failToAdd("dropped", phase);
    assertEquals("group " + group, problem.get("subject").getAsString());
    cluster.await(
        "a majority has failed",
        () -> owner().problem("entry-failed").orElseThrow().getAsJsonArray("nodes").size() > 1);
    awaitServed("www");
    var source = cluster.named(problem.getAsJsonArray("nodes").get(0).getAsString());
    if (group == 0) {
      source.stop();
      Operator.assertHas(
          source.daemon("recover", CONFIRM, "--cut-before", "99999"),
          "code=1",
          "has no change with index");
      Operator.assertHas(
          source.daemon("recover", CONFIRM, "--cut-before", index(problem)).mustSucceed(),
          "dropped entry " + index(problem));
      Operator.assertHas(
          source.daemon("recover", CONFIRM, "--cut-before", index(problem)),
          "code=1",
          "omit --cut-before");
      defective.start(source);
    } else {
      owner().awaitRaised("group-without-leader", "software defect");
      var recover = "group recover 1 --yes --from " + source.name();
      owner().expect(3, recover, "--cut-before " + index(problem));
      owner().expect(3, recover + " --cut-before 2", "has failed to apply");
      owner().await(recover + " --cut-before " + index(problem), "is recovered from");
      owner().awaitRaised("fenced-logs");
    }
    cluster.awaitStable();
    owner().awaitResolved("entry-failed");
    owner().awaitRaised("lost-changes");
    Operator.assertHas(
        Files.readString(
            LostChangesReport.reports(new ClusterFiles(source.data()).lostChanges()).getFirst()),
        "+dropped.a.test.");
    owner().run("record add a.test later A " + ADDRESS + " --wait live");
    awaitServed("later");
    assertTrue(serial() > before + 100);
    for (var node : nodes) {
      assertEquals(Rcode.NXDOMAIN, node.rcode("dropped.a.test."));
    }
  }

  private void assertRestores(String name) throws Exception {
    owner().run("backup now");
    nodes.forEach(TestNode::close);
    var restored = cluster.add("restored");
    restored.restore(restored.sharedVault().toString(), home.resolve("alice.key")).mustSucceed();
    restored.start();
    cluster.await(
        "the restored node serves the change", () -> restored.answers(name + ".a.test.", ADDRESS));
    assertEquals(Rcode.NXDOMAIN, restored.rcode("dropped.a.test."));
  }

  @Test
  void aNodeThatFailsAloneRelaysAndCannotCut() throws Exception {
    start(1, 0);
    var problem = failToAdd("new", "before");
    awaitServed("new");
    nodes.getFirst().stop();
    Operator.assertHas(
        nodes.getFirst().daemon("recover", CONFIRM, "--cut-before", index(problem)),
        "code=1",
        "has applied entry");
    nodes.getFirst().start();
    cluster.awaitStable();
    assertFalse(owner().problem("entry-failed").isPresent());
  }

  @Tag("long")
  @Test
  void aRecoveryThatFailsAtAnEntryCanBeRepeatedWithACut() throws Exception {
    var node = cluster.add("n1");
    nodes.add(node);
    node.init();
    defective.start(node);
    cluster.awaitStable();
    owner().run("group spread 1 --copies 1");
    cluster.awaitStable();
    owner().load("a.test --group 1", "www A " + ADDRESS + "\n");
    var problem = failToAdd("dropped", "before");
    awaitServed("www");
    node.stop();
    // The command would refuse this recovery, unless the failed nodes were unreachable.
    recordPlainRecovery(node);
    defective.start(node);
    cluster.await("the node responds", () -> node.ctl("status").code() == 0);
    var command = "group recover 1 --from n1 --cut-before " + index(problem);
    owner().awaitRaised("task-failing", command);
    owner().expect(3, command + "0 --yes");
    owner().run(command + " --yes");
    awaitServed("www");
    owner().awaitResolved("task-failing");
  }

  private static void recordPlainRecovery(TestNode node) throws IOException {
    var files = new ClusterFiles(node.data());
    var id = LogLocation.id(files.identity().load().subject().cluster(), 0, 0);
    try (var offline = new OfflineGroupState()) {
      RatisRecovery.replay(files.log(), id, offline.state());
      var settings = offline.state().settings();
      var entry =
          LogEntry.newBuilder()
              .setFormat(FeatureLevel.CURRENT)
              .setTimeMillis(System.currentTimeMillis())
              .setSettings(
                  GroupPlacement.recover(settings, 1, node.name(), settings.group(1).getFounding()))
              .build();
      RatisRecovery.makeOnlyVoter(
          files.log(),
          id,
          RatisRecovery.end(files.log(), id).members().iterator().next(),
          RatisRecovery.Damage.REFUSED,
          () -> List.of(entry.toByteArray()));
    }
  }

  @Tag("long")
  @Test
  void aCutNamesTheRevocationsThatItDrops() throws Exception {
    var node = cluster.found("n1");
    nodes.add(node);
    owner().run("admin create fail-before --level owner --out " + home.resolve("admin.pem"));
    node.stop();
    defective.start(node);
    cluster.awaitStable();
    var _ = node.ctl("admin", "revoke", "fail-before", "--yes", "--timeout", "3s");
    var problem = owner().awaitRaised("entry-failed");
    node.stop();
    Operator.assertHas(
        node.daemon("recover", CONFIRM, "--cut-before", index(problem)).mustSucceed(),
        "the revocation of fail-before is dropped");
  }

  @Test
  void aStandaloneNodeSurvivesFailingQueriesAndEntries() throws Exception {
    var node = cluster.add("n1");
    nodes.add(node);
    Files.createDirectory(node.configuration().resolveSibling("zones"));
    node.configure("zones: {directory: zones}\n");
    defective.start(node);
    cluster.await("the node is ready", node::isReady);
    owner().load("a.test", "www A " + ADDRESS + "\n");
    assertEquals(
        List.of(1, 2, 3),
        answeredIds(
            node, 1, DefectiveBuild.FAILING_LOOKUP_ID, 2, DefectiveBuild.FAILING_RESPONSE_ID, 3));
    owner().awaitRaised("internal-error", "query engine");
    owner().load("hidden.test --private", "");
    var problem = failToAdd("dropped", "after");
    assertFalse(node.httpGet("/ready").contains("a.test"));
    node.stop();
    defective.start(node);
    awaitServed("www");
    owner().awaitRaised("entry-failed");
    node.stop();
    node.daemon("recover", CONFIRM, "--cut-before", index(problem)).mustSucceed();
    node.start();
    awaitServed("www");
    owner().run("record add a.test later A " + ADDRESS);
    assertEquals(Rcode.NXDOMAIN, node.rcode("dropped.a.test."));
    node.stop();
    Operator.assertHas(
        node.daemon("recover", CONFIRM, "--cut-before", index(problem)), "code=1", "the snapshot");
  }

  /// Sends the queries in one TCP segment, so that they share a batch, and reads three responses.
  private static List<Integer> answeredIds(TestNode node, int... ids) throws IOException {
    try (var socket = new Socket(node.dns().getAddress(), node.dns().getPort())) {
      socket.setSoTimeout((int) Poll.TIMEOUT.toMillis());
      var out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
      for (int id : ids) {
        var query =
            Message.newQuery(Record.newRecord(Name.fromString("www.a.test."), Type.A, DClass.IN));
        query.getHeader().setID(id);
        out.writeShort(query.toWire().length);
        out.write(query.toWire());
      }
      out.flush();
      var in = new DataInputStream(socket.getInputStream());
      var answered = new ArrayList<Integer>();
      while (answered.size() < 3) {
        answered.add(new Message(in.readNBytes(in.readUnsignedShort())).getHeader().getID());
      }
      return answered;
    }
  }
}
