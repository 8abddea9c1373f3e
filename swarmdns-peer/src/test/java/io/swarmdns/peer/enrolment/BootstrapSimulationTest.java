package io.swarmdns.peer.enrolment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs [BootstrapDecision] on simulated nodes that start in any order, crash, lose their disks and
/// are partitioned. Each probe, enrolment request and enrolment response is a separate step, so a
/// fault can occur between any two.
@Tag("slow")
class BootstrapSimulationTest {
  private static final int SEEDS = 10_000;
  private static final int STEPS = 300;
  private static final int HEALING_ROUNDS = 40;
  private static final int NO_CLUSTER = 0;

  @Test
  void noSecondClusterIsFoundedWhileAFoundersDiskSurvivesOrAMemberIsReachable() {
    int founded = 0;
    int foundedAgain = 0;
    int rejoined = 0;
    for (long seed = 0; seed < SEEDS; seed++) {
      var simulation = new Simulation(seed);
      simulation.run();
      founded += Math.min(1, simulation.clusters);
      foundedAgain += simulation.clusters > 1 ? 1 : 0;
      rejoined += simulation.rejoins;
    }
    // Verify that the random schedules cover the cases to which the invariants apply.
    assertTrue(founded > SEEDS * 9 / 10, "founded: " + founded);
    assertTrue(foundedAgain > SEEDS / 100, "founded again after a total loss: " + foundedAgain);
    assertTrue(rejoined > SEEDS, "rejoined after a lost disk: " + rejoined);
  }

  private static final class Node {
    final BootstrapDecision decision;

    // State on disk.
    int cluster = NO_CLUSTER;
    boolean isEnrolling;
    boolean hasLostDisk;

    // State in memory.
    boolean isRunning;
    int process;
    int pendingReply = NO_CLUSTER;
    Optional<String> objection = Optional.empty();
    Map<BootstrapPeer, PeerState> previous = Map.of();
    Map<BootstrapPeer, PeerState> current = new HashMap<>();
    final Deque<Node> unprobed = new ArrayDeque<>();

    // Facts about the current probe round, used to check the invariants.
    final List<Node> membersAlwaysReachable = new ArrayList<>();
    boolean foundersWereEmpty;

    Node(BootstrapDecision decision) {
      this.decision = decision;
    }

    boolean isEmpty() {
      return cluster == NO_CLUSTER && !isEnrolling;
    }
  }

  private static final class Simulation {
    final long seed;
    final Random random;
    final BootstrapPlan plan;
    final List<Node> nodes = new ArrayList<>();
    final boolean[][] isCut;
    int clusters;
    int rejoins;

    Simulation(long seed) {
      this.seed = seed;
      random = new Random(seed * 0x9e3779b97f4a7c15L);
      var peers = new ArrayList<BootstrapPeer>();
      int count = 2 + random.nextInt(4);
      for (int i = 0; i < count; i++) {
        peers.add(
            BootstrapPeer.parse(
                "n" + i + (i > 0 && random.nextInt(4) == 0 ? "/witness" : ""), 7530));
      }
      plan =
          new BootstrapPlan(
              peers,
              peers.subList(0, 1 + random.nextInt(count)),
              Path.of("secret"),
              true,
              Optional.empty());
      peers.forEach(peer -> nodes.add(new Node(new BootstrapDecision(plan, peer))));
      isCut = new boolean[count][count];
    }

    void run() {
      int faultPercent = 1 + random.nextInt(12);
      for (int step = 0; step < STEPS; step++) {
        var node = nodes.get(random.nextInt(nodes.size()));
        if (random.nextInt(100) < faultPercent) {
          injectFault(node);
          observe();
        } else {
          advance(node);
        }
      }
      heal();
    }

    void injectFault(Node node) {
      switch (random.nextInt(4)) {
        case 0 -> node.isRunning = false;
        case 1 -> {
          node.hasLostDisk |= node.cluster != NO_CLUSTER;
          node.isRunning = false;
          node.cluster = NO_CLUSTER;
          node.isEnrolling = false;
        }
        default -> { // Cut or restore a link in one direction only.
          var cuts = isCut[nodes.indexOf(node)];
          int other = random.nextInt(nodes.size());
          cuts[other] = !cuts[other];
        }
      }
    }

    /// Runs without faults and checks that all nodes join one cluster, except in situations that
    /// require an operator's decision.
    void heal() {
      for (var cuts : isCut) {
        Arrays.fill(cuts, false);
      }
      for (int round = 0; round < HEALING_ROUNDS; round++) {
        nodes.forEach(this::advance);
      }
      var existing = new HashSet<Integer>();
      nodes.forEach(node -> existing.add(node.cluster));
      boolean someWait = existing.remove(NO_CLUSTER);
      if (existing.isEmpty()) {
        assertFalse(
            nodes.stream().allMatch(Node::isEmpty), "seed " + seed + ": no cluster was founded");
      } else if (existing.size() == 1) {
        assertFalse(someWait, "seed " + seed + ": a node never joined");
      }
    }

    /// Updates the facts for the invariants after a fault, because only a fault can erase a disk or
    /// make a member unreachable.
    void observe() {
      nodes.forEach(this::observe);
    }

    void observe(Node node) {
      node.foundersWereEmpty |=
          nodes.subList(0, plan.founders().size()).stream().allMatch(Node::isEmpty);
      node.membersAlwaysReachable.removeIf(
          other -> other.cluster == NO_CLUSTER || !reaches(node, other));
    }

    boolean reaches(Node from, Node to) {
      return to.isRunning && !isCut[nodes.indexOf(from)][nodes.indexOf(to)];
    }

    void advance(Node node) {
      if (!node.isRunning) {
        node.isRunning = true;
        node.process++;
        node.pendingReply = NO_CLUSTER;
        node.objection = Optional.of("it has not probed its peers yet");
        node.previous = Map.of();
        beginRound(node);
      } else if (node.pendingReply != NO_CLUSTER) {
        node.cluster = node.pendingReply;
        node.pendingReply = NO_CLUSTER;
        rejoins += node.hasLostDisk ? 1 : 0;
      } else if (!node.unprobed.isEmpty()) {
        var other = node.unprobed.removeFirst();
        node.current.put(other.decision.self(), probe(node, other));
      } else if (node.cluster == NO_CLUSTER) {
        decide(node);
        node.previous = node.current;
        beginRound(node);
      }
    }

    void beginRound(Node node) {
      var others = new ArrayList<>(nodes);
      others.remove(node);
      Collections.shuffle(others, random);
      node.unprobed.clear();
      node.unprobed.addAll(others);
      node.current = new HashMap<>();
      node.foundersWereEmpty = false;
      node.membersAlwaysReachable.clear();
      node.membersAlwaysReachable.addAll(others);
      observe(node);
    }

    PeerState probe(Node from, Node to) {
      if (!reaches(from, to)) {
        return new PeerState.Unreachable("no answer");
      }
      return to.cluster != NO_CLUSTER
          ? new PeerState.Member(Integer.toString(to.cluster))
          : new PeerState.Waiting(
              to.decision.self().id(), "key " + to.process, plan.founderList(), to.objection);
    }

    void decide(Node node) {
      var evidence = Optional.of("its enrolment has begun").filter(_ -> node.isEnrolling);
      node.objection = node.decision.objection(evidence, node.current);
      switch (node.decision.next(evidence, node.previous, node.current)) {
        case BootstrapDecision.Wait _ -> {}
        case BootstrapDecision.Join join -> {
          node.isEnrolling = true;
          int cluster = Integer.parseInt(join.rootFingerprint());
          if (nodes.stream().anyMatch(other -> other.cluster == cluster && reaches(node, other))) {
            node.pendingReply = cluster;
          }
        }
        case BootstrapDecision.Found _ -> {
          assertEquals(plan.firstFounder(), node.decision.self(), "seed " + seed);
          assertTrue(
              node.foundersWereEmpty,
              "seed " + seed + ": founded a cluster although a founder has data");
          assertTrue(
              node.membersAlwaysReachable.isEmpty(),
              "seed " + seed + ": founded a cluster although a member is reachable");
          node.cluster = ++clusters;
        }
      }
    }
  }
}
