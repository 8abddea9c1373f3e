package io.swarmdns.authority.health;

import static io.swarmdns.authority.health.HealthSimulation.TIMING;
import static io.swarmdns.authority.health.HealthSimulation.check;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.health.CheckStatus.NodeResult;
import io.swarmdns.authority.health.HealthSimulation.Node;
import io.swarmdns.authority.health.HealthSimulation.Role;
import io.swarmdns.zone.steer.CheckRunner.Assignment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Scripted scenarios in simulated time.
class HealthTrackerTest {
  private static final Assignment WEB = check(1);
  private static final Duration DETECTION =
      TIMING.interval().multipliedBy(TIMING.fall()).plus(TIMING.timeout());
  private static final Duration SETTLE = ofSeconds(30);

  private final HealthSimulation sim = new HealthSimulation(1);

  /// Starts one primary node per region in the list. All nodes know [#WEB].
  private List<Node> start(String... regions) {
    for (var region : regions) {
      sim.add("n" + (sim.nodes().size() + 1), region, Role.PRIMARY).know(List.of(WEB));
    }
    return sim.nodes();
  }

  private void assertEverywhere(Verdict expected) {
    sim.live().forEach(node -> assertEquals(expected, node.verdict(WEB), node.name));
  }

  private void assertNeverDown() {
    sim.nodes().forEach(node -> assertEquals(List.of(WEB.id() + " up"), node.history, node.name));
  }

  private List<String> checkerRegions() {
    return sim.checkers(WEB).stream().map(node -> node.region).sorted().toList();
  }

  @Test
  void aClusterWithoutChecksHasNoTimersAndNoStreams() {
    var nodes = List.of(sim.add("n1", "eu", Role.PRIMARY), sim.add("n2", "us", Role.PRIMARY));
    sim.run(Duration.ZERO);
    assertTrue(sim.isIdle());

    nodes.forEach(node -> node.know(List.of(WEB)));
    sim.run(SETTLE);
    assertEverywhere(Verdict.UP);

    nodes.forEach(node -> node.know(List.of()));
    sim.run(TIMING.interval().plusSeconds(1));
    assertTrue(sim.isIdle());
    assertEverywhere(Verdict.PENDING);
  }

  @Test
  void threeNodesInDifferentRegionsRunACheck() {
    start("eu", "eu", "us", "us", "ap");
    sim.run(ofSeconds(1));

    assertEquals(List.of("ap", "eu", "us"), checkerRegions());
    assertEverywhere(Verdict.UP);
  }

  @Test
  void onlyPrimaryNodesThatKnowACheckRunIt() {
    var holder = sim.add("n1", "eu", Role.PRIMARY);
    sim.add("n2", "us", Role.PRIMARY).know(List.of(check(2)));
    sim.add("n3", "ap", Role.OLDER);
    var backup = sim.add("n4", "af", Role.BACKUP);
    holder.know(List.of(WEB));
    backup.know(List.of(WEB));
    sim.run(SETTLE);

    assertEquals(List.of(holder), sim.checkers(WEB));
    assertEquals(Verdict.UP, backup.verdict(WEB));
  }

  @Test
  void aNewTargetIsNotUpBeforeItsFirstSuccess() {
    start("eu", "us", "ap");
    sim.fail(WEB);
    sim.run(TIMING.interval());
    assertEverywhere(Verdict.PENDING);

    sim.run(DETECTION);
    assertEverywhere(Verdict.DOWN);
  }

  /// Replaces [#WEB] with another check, and returns the verdicts that the new check ever has.
  private Set<String> verdictsAfterAnEdit(Set<String> failingRegions) {
    var edited = check(2);
    start("eu", "us", "ap");
    sim.failIn(WEB, failingRegions);
    sim.failIn(edited, failingRegions);
    sim.run(SETTLE);
    for (var node : sim.nodes()) {
      node.history.clear();
      node.know(List.of(edited), Map.of(edited.id(), WEB.id()));
    }
    sim.run(HealthTracker.BATCH_DELAY);
    sim.nodes().forEach(node -> assertNotEquals(Verdict.PENDING, node.verdict(edited)));
    sim.run(SETTLE);
    return sim.nodes().stream().flatMap(node -> node.history.stream()).collect(Collectors.toSet());
  }

  @Test
  void anEditedCheckKeepsATargetDownThatOnlyOneRegionReaches() {
    assertEquals(Set.of(check(2).id() + " down"), verdictsAfterAnEdit(Set.of("eu", "us")));
    sim.repair(check(2));
    sim.run(SETTLE);
    sim.nodes().forEach(node -> assertEquals(Verdict.UP, node.verdict(check(2))));
  }

  @Test
  void anEditedCheckKeepsATargetUpUntilItFails() {
    assertEquals(Set.of(check(2).id() + " up"), verdictsAfterAnEdit(Set.of("eu")));
    sim.fail(check(2));
    sim.run(SETTLE);
    sim.nodes().forEach(node -> assertEquals(Verdict.DOWN, node.verdict(check(2))));
  }

  @Test
  void oneSuccessServesANewTargetDespiteATie() {
    start("eu", "us");
    sim.fail(WEB);
    sim.run(SETTLE);
    sim.failIn(WEB, Set.of("eu"));
    sim.run(SETTLE);

    assertEverywhere(Verdict.UP);
  }

  @Test
  void aTieKeepsTheLastState() {
    start("eu", "us");
    sim.run(SETTLE);
    sim.failIn(WEB, Set.of("eu"));
    sim.run(SETTLE);
    assertNeverDown();

    sim.fail(WEB);
    sim.run(SETTLE);
    sim.failIn(WEB, Set.of("eu"));
    sim.run(SETTLE);
    assertEverywhere(Verdict.DOWN);
  }

  @Test
  void theStatusShowsEachRegionAndKeepsTheLastError() {
    var first = start("eu", "us", "ap").getFirst();
    sim.run(SETTLE);
    sim.failIn(WEB, Set.of("eu", "us"));
    sim.run(SETTLE);
    assertEverywhere(Verdict.DOWN);
    sim.failIn(WEB, Set.of("us"));
    sim.run(SETTLE);

    var status = first.health().status(WEB.id()).orElseThrow();
    assertEquals(Verdict.UP, status.verdict());
    assertTrue(status.since().getEpochSecond() > 60, status.toString());
    assertEquals(
        List.of("ap UP ", "eu UP timeout", "us DOWN timeout"),
        status.results().stream().map(HealthTrackerTest::text).toList());
  }

  private static String text(NodeResult result) {
    return result.region() + " " + result.vote() + " " + result.lastError();
  }

  @Test
  void listenersReceiveOnlyChangedVerdicts() {
    var node = start("eu").getFirst();
    var changes = new ArrayList<Verdict>();
    node.health().subscribe(ids -> ids.forEach(id -> changes.add(node.health().verdict(id))));
    sim.run(SETTLE);
    sim.fail(WEB);
    sim.run(SETTLE);

    assertEquals(List.of(Verdict.UP, Verdict.DOWN), changes);
  }

  @Test
  void survivorsFailOverWhenAllCheckersLosePowerWithTheTarget() {
    start("eu", "eu", "us", "us", "ap");
    sim.run(SETTLE);
    sim.checkers(WEB).forEach(Node::powerOff);
    sim.fail(WEB);
    sim.run(DETECTION.plusSeconds(1));

    assertEverywhere(Verdict.DOWN);
  }

  @Test
  void deadCheckersStopVotingBeforeTheirResultsExpire() {
    var nodes = start("eu", "us", "ap");
    sim.run(SETTLE);
    sim.failIn(WEB, Set.of("eu"));
    sim.run(SETTLE);
    nodes.get(1).powerOff();
    nodes.get(2).powerOff();
    sim.run(HealthTracker.TICK.multipliedBy(Checker.VOTING_TICKS + 1));

    assertEverywhere(Verdict.DOWN);
  }

  @Test
  void aRegionThatCannotReachTheTargetDoesNotDecideDuringATakeover() {
    start("eu", "eu", "us", "us", "ap");
    sim.failIn(WEB, Set.of("ap"));
    sim.run(SETTLE);
    var stopped = sim.checkers(WEB).stream().filter(node -> !node.region.equals("ap")).toList();
    stopped.forEach(Node::powerOff);
    sim.run(SETTLE);
    stopped.forEach(Node::start);
    sim.run(SETTLE);
    stopped.forEach(Node::kill);
    sim.run(SETTLE);

    assertNeverDown();
  }

  @Test
  void aRestartedNodeDoesNotFollowTheFirstPeerThatItReaches() {
    var nodes = start("eu", "us", "ap");
    var backup = sim.add("n4", "eu", Role.BACKUP);
    backup.know(List.of(WEB));
    sim.failIn(WEB, Set.of("ap"));
    sim.run(SETTLE);
    nodes.subList(0, 2).forEach(node -> node.latency = ofSeconds(1));
    backup.kill();
    backup.start();
    sim.run(SETTLE);

    assertNeverDown();
  }

  @Test
  void aNodeWithoutResultsKeepsItsVerdictAcrossARestart() {
    var primary = start("eu").getFirst();
    var backup = sim.add("n2", "us", Role.BACKUP);
    backup.know(List.of(WEB));
    sim.fail(WEB);
    sim.run(SETTLE);
    primary.kill();
    backup.kill();
    sim.repair(WEB);
    backup.start();
    assertEverywhere(Verdict.DOWN);

    sim.run(HealthTracker.SAVED_LIFETIME.plus(SETTLE));
    assertEverywhere(Verdict.DOWN);
    assertEquals(List.of(), backup.health().status(WEB.id()).orElseThrow().results());
  }

  @Test
  void aSavedVerdictWaitsForItsZoneAndIsThenForgotten() {
    var node = start("eu").getFirst();
    sim.run(SETTLE);
    node.kill();
    node.know(List.of(check(2)));
    node.start();
    sim.run(SETTLE);
    assertEverywhere(Verdict.UP);

    sim.run(HealthTracker.SAVED_LIFETIME);
    assertEverywhere(Verdict.PENDING);
  }

  @Test
  void theResultsOfALiveNodeExpireAfterThreeIntervals() {
    var nodes = start("eu", "us", "ap");
    sim.run(SETTLE);
    nodes.subList(0, 2).forEach(node -> node.isStuck = true);
    sim.run(TIMING.interval().multipliedBy(2).minusSeconds(1));
    assertEquals(3, nodes.get(2).health().status(WEB.id()).orElseThrow().results().size());

    sim.fail(WEB);
    sim.run(DETECTION.plusSeconds(1));
    assertEverywhere(Verdict.DOWN);
  }

  @Test
  void aRefreshTakesAboutEightBytesAndALargeSnapshotIsSplit() {
    var checks =
        IntStream.rangeClosed(0, ResultFeed.REPORTS_PER_MESSAGE_MAX)
            .mapToObj(HealthSimulation::check)
            .toList();
    sim.add("n1", "eu", Role.PRIMARY).know(checks);
    sim.run(ofSeconds(1));
    var backup = sim.add("n2", "eu", Role.BACKUP);
    backup.know(checks);
    sim.run(ofSeconds(1));
    assertFalse(checks.stream().anyMatch(check -> backup.verdict(check) != Verdict.UP));

    long before = sim.bytesSent();
    sim.run(TIMING.interval());
    assertEquals(8, (sim.bytesSent() - before) / checks.size());
  }
}
