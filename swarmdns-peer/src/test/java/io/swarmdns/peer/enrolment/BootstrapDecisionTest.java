package io.swarmdns.peer.enrolment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Tests the bootstrap cases that [BootstrapSimulationTest] generates rarely or never.
class BootstrapDecisionTest {
  private static final BootstrapPeer N1 = BootstrapPeer.parse("n1", 7530);
  private static final BootstrapPeer N2 = BootstrapPeer.parse("n2", 7530);
  private static final BootstrapPeer N3 = BootstrapPeer.parse("n3/backup", 7530);
  private static final BootstrapPlan PLAN =
      new BootstrapPlan(
          List.of(N1, N2, N3), List.of(N2, N1), Path.of("secret"), true, Optional.empty());
  private static final BootstrapDecision FIRST = new BootstrapDecision(PLAN, N1);
  private static final PeerState EMPTY_N2 = waiting("n2", "key", PLAN.founderList());
  private static final PeerState SILENT = new PeerState.Unreachable("no answer");

  private static PeerState waiting(String peer, String key, List<String> founders) {
    return new PeerState.Waiting(peer, key, founders, Optional.empty());
  }

  private static BootstrapDecision.Step twice(
      BootstrapDecision decision, PeerState n2, PeerState n3) {
    var round = Map.of(N2, n2, N3, n3);
    return decision.next(Optional.empty(), round, round);
  }

  private static void assertWaits(String reason, BootstrapDecision.Step step) {
    assertTrue(
        assertInstanceOf(BootstrapDecision.Wait.class, step).reason().contains(reason),
        step::toString);
  }

  @Test
  void onlyFoundersMustAnswer() {
    assertEquals(new BootstrapDecision.Found(), twice(FIRST, EMPTY_N2, SILENT));
    assertWaits("founder n2 at n2:7530: no answer", twice(FIRST, SILENT, SILENT));
  }

  @Test
  void aFounderThatRestartedIsProbedAgain() {
    var restarted = Map.of(N2, waiting("n2", "another key", PLAN.founderList()), N3, SILENT);
    assertWaits(
        "confirming", FIRST.next(Optional.empty(), Map.of(N2, EMPTY_N2, N3, SILENT), restarted));
  }

  @Test
  void aMemberWithAnotherSecretPreventsFounding() {
    assertWaits(
        "n3 is a cluster member", twice(FIRST, EMPTY_N2, new PeerState.UnverifiedMember("secret")));
  }

  @Test
  void aPeersObjectionPreventsFounding() {
    var objecting = new PeerState.Waiting("n3", "key", PLAN.founderList(), Optional.of("backups"));
    assertWaits("n3 reports: backups", twice(FIRST, EMPTY_N2, objecting));
  }

  @Test
  void inconsistentConfigurationsPreventFounding() {
    assertWaits(
        "the founder lists differ: n3 has",
        twice(FIRST, EMPTY_N2, waiting("n3", "key", List.of("n3/primary"))));
    assertWaits(
        "is n3, but n2 is configured",
        twice(FIRST, waiting("n3", "key", PLAN.founderList()), SILENT));
  }

  @Test
  void foundFalsePreventsFoundingButNotJoining() {
    var cautious =
        new BootstrapDecision(
            new BootstrapPlan(
                PLAN.peers(), PLAN.founders(), PLAN.secretFile(), false, Optional.empty()),
            N1);
    assertWaits("swarm.bootstrap.found is false", twice(cautious, EMPTY_N2, SILENT));
    assertEquals(
        new BootstrapDecision.Join("aa", List.of(N3.address())),
        twice(cautious, EMPTY_N2, new PeerState.Member("aa")));
  }

  @Test
  void aNodeDoesNotChooseBetweenTwoClusters() {
    assertWaits(
        "different clusters", twice(FIRST, new PeerState.Member("aa"), new PeerState.Member("bb")));
  }
}
