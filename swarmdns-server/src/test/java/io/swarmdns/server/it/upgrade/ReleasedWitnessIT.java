package io.swarmdns.server.it.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.cluster.node.ClusterNode;
import io.swarmdns.cluster.replica.LocalGroups;
import io.swarmdns.raft.log.LogStatus;
import io.swarmdns.server.it.FakeClockJvm;
import io.swarmdns.server.it.ReleasedCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Starts a witness with its old build after the primary nodes have been upgraded; see
/// `scripts/soak witness`.
@EnabledIfSystemProperty(named = ReleasedWitnessIT.BUILDS_PROPERTY, matches = ".+")
class ReleasedWitnessIT {
  /// Names a directory with unpacked releases, each in a subdirectory with its fixture's name.
  static final String BUILDS_PROPERTY = "swarmdns.releases";

  /// Longer than several election timeouts.
  private static final Duration OBSERVATION = Duration.ofSeconds(15);

  @RegisterExtension static final FakeClockJvm JVM = ReleasedCluster.newJvm();

  static List<Arguments> releases() throws IOException {
    var builds = Path.of(System.getProperty(BUILDS_PROPERTY));
    return ReleasedCluster.fixtures().stream()
        .filter(fixture -> Files.isDirectory(builds.resolve(fixture)))
        .map(fixture -> Arguments.of(fixture, builds.resolve(fixture).toString()))
        .toList();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("releases")
  void anOldWitnessCausesNoLoss(String fixture, String build) throws Exception {
    try (var cluster = new ReleasedCluster(fixture)) {
      var first = new ReleasedData(cluster, cluster.first);
      var second = new ReleasedData(cluster, cluster.second);
      var backupFiles = backupFiles(cluster);
      returnTheWitness(cluster, build);
      first.add("beside");
      assertPrimaryNodesLead(cluster);

      leaveTheWitnessAhead(cluster);
      cluster.first.start();
      cluster.await(
          "both primary nodes are ready",
          () -> cluster.first.isReady() && cluster.second.isReady());
      first.add("together");
      cluster.await("a critical problem names the witness", () -> namesTheWitness(first));
      assertEquals(FeatureLevel.FLOOR, first.level());

      cluster.witness.stop();
      cluster.start(cluster.witness);
      first.awaitLevel(FeatureLevel.CURRENT);
      cluster.await("the problem ends", () -> !namesTheWitness(first));
      first.add("after");
      for (var data : List.of(first, second)) {
        data.assertPreserved();
        for (var label : List.of("before", "beside", "behind", "together", "after")) {
          data.assertServes(label);
        }
      }
      assertEquals(List.of(), backupFiles.stream().filter(Files::notExists).toList());
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("releases")
  void anOldWitnessWithTheLongestLogLeadsOnlyAfterItsUpgrade(String fixture, String build)
      throws Exception {
    try (var cluster = new ReleasedCluster(fixture)) {
      returnTheWitness(cluster, build);
      leaveTheWitnessAhead(cluster);

      Poll.throughout(
          OBSERVATION,
          "no group has a leader",
          () -> !hasLeader(cluster.second, 0) && !hasLeader(cluster.second, 1));

      cluster.witness.stop();
      cluster.start(cluster.witness);
      var second = new ReleasedData(cluster, cluster.second);
      second.add("handover");
      second.assertServes("behind");
      assertPrimaryNodesLead(cluster);
    }
  }

  private static void returnTheWitness(ReleasedCluster cluster, String build) throws Exception {
    var first = new ReleasedData(cluster, cluster.first);
    cluster.start(cluster.first, cluster.second);
    first.awaitLevel(FeatureLevel.FLOOR);
    first.add("before");
    cluster.startWitnessWith(Path.of(build));
    cluster.await("a critical problem names the witness", () -> namesTheWitness(first));
  }

  /// Leaves the second node alone with the witness. The witness has entries that the second node
  /// lacks, so only the witness can be elected.
  private static void leaveTheWitnessAhead(ReleasedCluster cluster) throws Exception {
    cluster.second.stop();
    new ReleasedData(cluster, cluster.first).add("behind");
    cluster.first.stop();
    cluster.second.start();
  }

  private static boolean namesTheWitness(ReleasedData data) {
    var cluster = data.cluster();
    return cluster
        .operator(data.node())
        .problem("upgrade-needed", "critical", cluster.witness.name())
        .isPresent();
  }

  private static void assertPrimaryNodesLead(ReleasedCluster cluster) throws Exception {
    cluster.await("primary nodes lead", () -> primaryNodesLead(cluster));
    Poll.throughout(OBSERVATION, "primary nodes keep leading", () -> primaryNodesLead(cluster));
    assertTrue(cluster.witness.isAlive(), cluster.witness::logTail);
  }

  private static boolean primaryNodesLead(ReleasedCluster cluster)
      throws ReflectiveOperationException {
    for (int group : List.of(0, 1)) {
      if (!leads(cluster.first, group) && !leads(cluster.second, group)) {
        return false;
      }
    }
    return true;
  }

  /// No command shows the leader of a placement group.
  private static boolean leads(TestNode node, int group) throws ReflectiveOperationException {
    if (!node.isAlive()) {
      return false;
    }
    return status(node, group).filter(LogStatus::isLeader).isPresent();
  }

  private static boolean hasLeader(TestNode node, int group) throws ReflectiveOperationException {
    return status(node, group).filter(LogStatus::hasLeaderContact).isPresent();
  }

  private static Optional<LogStatus> status(TestNode node, int group)
      throws ReflectiveOperationException {
    var member = (ClusterNode) field(field(node.inProcess().node(), "mode"), "node");
    var held = ((LocalGroups) member.localCopies()).get(group).orElse(null);
    if (held == null || field(held.group(), "opened") == null) {
      return Optional.empty();
    }
    return Optional.of(held.group().status());
  }

  private static Object field(Object owner, String name) throws ReflectiveOperationException {
    var field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(owner);
  }

  /// Returns the restore points, journals and their parts in all vaults. None of them has expired.
  private static List<Path> backupFiles(ReleasedCluster cluster) throws IOException {
    var all = new ArrayList<Path>();
    for (var vault :
        List.of(cluster.first.sharedVault(), cluster.first.vault(), cluster.second.vault())) {
      try (var files = Files.walk(vault)) {
        files
            .filter(Files::isRegularFile)
            .filter(file -> file.toString().matches(".*/(points|journal|objects|keys)/.*"))
            .forEach(all::add);
      }
    }
    return all;
  }
}
