package io.swarmdns.authority.edit;

import io.swarmdns.authority.guard.ChangeImpact;
import io.swarmdns.authority.guard.ConcurrentChanges;
import io.swarmdns.authority.guard.GuardCheck;
import io.swarmdns.authority.guard.ImpactAnalysis;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.authority.state.GuardServices.Assessment;
import io.swarmdns.authority.state.GuardServices.ExaminedNames;
import io.swarmdns.authority.state.GuardedAuthor;
import io.swarmdns.authority.state.PlannedZone.Side;
import io.swarmdns.authority.state.PlannedZones;
import io.swarmdns.proto.RRsetKey;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Proposal;
import io.swarmdns.zone.store.ZoneResult;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// The usage and the checks that a worker has gathered for the guards of one request.
///
/// @param byZone the entries by changed zone
/// @param serials the serials of the zones when the worker began
/// @param harm the findings of the guards that are always on; empty if they were not needed
/// @param others the changes of other zones since the worker began
/// @param rounds the number of times that evidence has been gathered for the request
record GuardEvidence(
    Map<ZoneId, Entry> byZone,
    Map<ZoneId, Integer> serials,
    ExaminedNames names,
    Optional<List<TextProblem>> harm,
    JudgedChanges.Watch others,
    int rounds) {

  static final GuardEvidence NONE =
      new GuardEvidence(
          Map.of(),
          Map.of(),
          ExaminedNames.empty(),
          Optional.empty(),
          new JudgedChanges.Watch(),
          0);

  /// A commit normally takes milliseconds. After a timeout, the evidence may be outdated at once.
  private static final Duration PENDING_TIMEOUT = Duration.ofSeconds(2);

  /// @param requested the RRsets that were assessed
  record Entry(ChangeImpact impact, Set<RRsetKey> requested, Assessment assessment) {}

  /// @param impact empty if the whole zone must be read first
  record Question(GuardCheck check, Optional<ChangeImpact> impact) {}

  /// Returns the entries, unless another request has since changed something that they rely on.
  Map<ZoneId, Entry> current(GroupContents state, Proposal proposal) {
    var concurrent = new ConcurrentChanges(state, proposal, names);
    boolean isOutdated =
        serials.entrySet().stream()
            .anyMatch(zone -> concurrent.outdate(zone.getKey(), zone.getValue()));
    for (var result : others.results) {
      isOutdated =
          isOutdated || (!serials.containsKey(result.zone()) && concurrent.outdate(result));
    }
    return isOutdated || !others.isComplete ? Map.of() : byZone;
  }

  /// Gathers the evidence of the next round. Blocks.
  ///
  /// @param plan must not have built its versions yet, so that they include the earlier requests
  /// @param suspect the author, if the guards that are always on may refuse the request
  GuardEvidence next(
      PlannedZones plan,
      Map<ZoneId, Question> questions,
      Optional<GuardedAuthor> suspect,
      Predicate<ZoneId> isReadable,
      JudgedChanges.Watch watch)
      throws InterruptedException {
    var state = plan.state();
    // The changes that have outdated this evidence must be visible to the next.
    for (var zone : others.results.stream().map(ZoneResult::zone).distinct().toList()) {
      var _ = state.store.awaitPending(zone, PENDING_TIMEOUT);
    }
    var zones = new HashSet<ZoneId>();
    plan.zones().forEach(zone -> zones.add(zone.id()));
    questions.values().forEach(question -> zones.add(question.check().protection().zone()));
    var begun = new HashMap<ZoneId, Integer>();
    for (var zone : zones) {
      state.store.awaitPending(zone, PENDING_TIMEOUT).ifPresent(serial -> begun.put(zone, serial));
    }

    var services = state.guardServices().orElseThrow();
    var review = services.review(plan, isReadable);
    var entries = new HashMap<ZoneId, Entry>();
    for (var each : questions.entrySet()) {
      var check = each.getValue().check();
      var impact =
          each.getValue().impact().orElseGet(() -> analyzeWhole(state, plan, each.getKey(), check));
      var needed = check.openQuestions(impact);
      var assessment =
          needed.isEmpty()
              ? Assessment.NONE
              : review.assess(
                  impact.inquiry(check.protection(), each.getKey(), check.neededUsage(impact)));
      entries.put(each.getKey(), new Entry(impact, needed, assessment));
    }
    var found = suspect.map(review::harm);
    return new GuardEvidence(entries, begun, review.examinedNames(), found, watch, rounds + 1);
  }

  private static ChangeImpact analyzeWhole(
      GroupContents state, PlannedZones plan, ZoneId changed, GuardCheck check) {
    var zone = check.protection().zone();
    var after = plan.find(changed).orElseThrow().version(Side.AFTER).orElse(null);
    try (var current = state.leaseInAnyGroup(zone).orElse(null)) {
      if (current != null) {
        return new ImpactAnalysis(state, plan, check, current.get(), after, 0).ofWholeZone();
      }
    }
    return state
        .guardServices()
        .orElseThrow()
        .copyOf(zone)
        .map(copy -> new ImpactAnalysis(state, plan, check, plan.adopt(copy), after, 0))
        .map(ImpactAnalysis::ofWholeZone)
        .orElseGet(() -> ChangeImpact.unknown(zone));
  }
}
