package io.swarmdns.bench.availability;

import io.swarmdns.bench.cluster.ExactlyOnceFindings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Collects the results of a [NodeLossSoak], and prints them as RESULT lines.
final class NodeLossReport {
  private final Profile profile;
  private final List<FaultEffect> faults = new ArrayList<>();
  private final Map<String, List<FaultEffect>> cases = new TreeMap<>();
  private final List<FaultEffect> etcdFaults = new ArrayList<>();
  private final List<UpdateChain.Findings> copies = new ArrayList<>();
  private final ExactlyOnceFindings exactlyOnce = new ExactlyOnceFindings();
  private final Map<String, List<ClientTrials.Outcome>> clients = new TreeMap<>();

  NodeLossReport(Profile profile) {
    this.profile = profile;
  }

  void addFault(LossKind kind, Target target, FaultEffect held, FaultEffect forwarded) {
    faults.add(held.plus(forwarded));
    addCase(kind.toString(), held.plus(forwarded));
    addZone(kind, target.held().roleOf(target.victim()), "held", held);
    addZone(kind, target.forwarded().roleOf(target.victim()), "forwarded", forwarded);
  }

  private void addZone(LossKind kind, Target.Role role, String route, FaultEffect effect) {
    addCase(role.toString(), effect);
    addCase(route, effect);
    addCase(kind + "-" + role + "-" + route, effect);
  }

  private void addCase(String name, FaultEffect effect) {
    cases.computeIfAbsent(name, _ -> new ArrayList<>()).add(effect);
  }

  void addEtcdFault(FaultEffect effect) {
    etcdFaults.add(effect);
  }

  void addCopy(UpdateChain.Findings findings) {
    copies.add(findings);
  }

  void addExactlyOnce(ExactlyOnceFindings findings) {
    exactlyOnce.add(findings);
  }

  void addClientRun(String client, ClientTrials.Outcome outcome) {
    clients.computeIfAbsent(client, _ -> new ArrayList<>()).add(outcome);
  }

  /// Returns whether no update has failed, all copies are correct, and all clients have succeeded.
  boolean hasPassed() {
    for (FaultEffect fault : faults) {
      if (!FaultEffect.failures(fault.during()).isEmpty()
          || !FaultEffect.failures(fault.recovery()).isEmpty()) {
        return false;
      }
    }
    return copies.stream().allMatch(UpdateChain.Findings::isCorrect)
        && exactlyOnce.problems().isEmpty()
        && clients.values().stream()
            .flatMap(List::stream)
            .allMatch(ClientTrials.Outcome::succeeded);
  }

  void print(Duration roundTrip) {
    cases.forEach(NodeLossReport::printCase);
    if (!etcdFaults.isEmpty()) {
      printCase("etcd-leader", etcdFaults);
    }
    clients.forEach(NodeLossReport::printClient);
    System.out.printf(
        "RESULT node-loss case=copies checked=%d lost=%d late=%d extra_serials=%d"
            + " applied_despite_failure=%d%n",
        copies.size(),
        copies.stream().mapToInt(UpdateChain.Findings::lost).sum(),
        copies.stream().mapToInt(UpdateChain.Findings::late).sum(),
        copies.stream().mapToLong(UpdateChain.Findings::extraSerials).sum(),
        copies.stream().mapToInt(UpdateChain.Findings::unacknowledged).sum());
    if (faults.isEmpty()) {
      return;
    }
    var counts = new StringBuilder("RESULT node-loss case=exactly-once");
    exactlyOnce.counts().forEach((key, value) -> counts.append(" %s=%d".formatted(key, value)));
    System.out.println(counts);
    var during = EffectSummary.of(faults, FaultEffect::during);
    var recovery = EffectSummary.of(faults, FaultEffect::recovery);
    System.out.printf(
        "RESULT node-loss case=recovery %s aims_met=%b%n", recovery, recovery.meetsAims(profile));
    System.out.printf(
        "RESULT node-loss case=all profile=%s round_trip_ms=%d %s %s aims_met=%b%n",
        profile, roundTrip.toMillis(), during, pauses(faults), during.meetsAims(profile));
  }

  private static void printCase(String name, List<FaultEffect> effects) {
    System.out.printf(
        "RESULT node-loss case=%s %s %s%n",
        name, EffectSummary.of(effects, FaultEffect::during), pauses(effects));
  }

  private static String pauses(List<FaultEffect> effects) {
    List<Long> pauses = effects.stream().map(FaultEffect::pauseMillis).toList();
    return "pause_p50_ms=%d pause_max_ms=%d"
        .formatted(EffectSummary.percentile(pauses, 50), EffectSummary.percentile(pauses, 100));
  }

  private static void printClient(String name, List<ClientTrials.Outcome> runs) {
    System.out.printf(
        "RESULT node-loss case=%s faults=%d failed=%d slowest_max_ms=%d%n",
        name,
        runs.size(),
        runs.stream().filter(run -> !run.succeeded()).count(),
        runs.stream().mapToLong(ClientTrials.Outcome::slowestMillis).max().orElse(0));
  }
}
