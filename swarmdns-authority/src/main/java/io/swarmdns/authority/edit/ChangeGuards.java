package io.swarmdns.authority.edit;

import io.swarmdns.authority.guard.ChangeImpact;
import io.swarmdns.authority.guard.GuardCheck;
import io.swarmdns.authority.guard.GuardedAuthor;
import io.swarmdns.authority.guard.ImpactAnalysis;
import io.swarmdns.authority.settings.Guard;
import io.swarmdns.authority.settings.Protection;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.authority.state.GuardServices;
import io.swarmdns.authority.state.GuardServices.Assessment;
import io.swarmdns.authority.state.RecentDeletions;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.FinishedChangeset;
import io.swarmdns.proto.GuardEvent;
import io.swarmdns.proto.RRsetKey;
import io.swarmdns.proto.Refused;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.InView;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.Proposal;
import io.swarmdns.zone.store.ZoneResult;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Applies the change guards to the leader's proposals. The editor never waits: if a decision needs
/// statistics or a pass over a whole zone, the proposal is withdrawn, a worker gathers the
/// [Evidence], and the request is prepared again. Confined to the [Editor]'s serial executor.
final class ChangeGuards {
  private static final Logger LOG = LoggerFactory.getLogger(ChangeGuards.class);

  /// A further round is needed only if a concurrent change adds to the losses.
  private static final int ROUNDS_MAX = 3;

  private static final String HIDDEN_PARENT =
      "the new zone would hide protected records of a zone that you cannot read (an owner can see them in swarmctl status)";

  private final GroupContents state;
  private final InstantSource clock;
  private final OwnerLookup lookup;
  private final DeletionPauses pauses = new DeletionPauses();

  /// The deletions including those of uncommitted proposals, least recently changed first.
  private final SequencedMap<ZoneId, RecentDeletions> proposed = new LinkedHashMap<>();

  /// The results of earlier rounds, by changed zone.
  record Evidence(Map<ZoneId, Finding> byZone, int rounds) {
    static final Evidence NONE = new Evidence(Map.of(), 0);
  }

  /// @param requested the RRsets that were assessed
  record Finding(ChangeImpact impact, Set<RRsetKey> requested, Assessment assessment) {}

  sealed interface Decision {}

  /// @param accept completes the log message, and counts the deletions
  record Passed(UnaryOperator<FinishedChangeset> accept) implements Decision {}

  record Stopped(EditOutcome rejection) implements Decision {}

  record Undecided(CompletableFuture<Evidence> evidence) implements Decision {}

  private static final Passed UNGUARDED = new Passed(UnaryOperator.identity());

  ChangeGuards(GroupContents state, InstantSource clock) {
    this.state = state;
    this.clock = clock;
    lookup = new OwnerLookup(state.hasher());
  }

  /// Forgets the uncommitted deletions.
  void reset() {
    proposed.clear();
  }

  Decision judge(EditRequest request, Proposal proposal, Evidence evidence) {
    if (request.guarded().channel() == GuardedAuthor.Channel.CLUSTER) {
      return UNGUARDED;
    }
    var round = new Round(request, evidence);
    for (var result : proposal.resultsInViews()) {
      var protection =
          guardedZone(request, result)
              .map(zone -> Protection.of(state.clusterSettings(), zone))
              .filter(Protection::hasGuards);
      if (protection.isEmpty()
          || proposal.derivedZones().contains(result.zone())
          || state.isFromFile(protection.get().zone())) {
        continue;
      }
      var earlier = proposed.getOrDefault(result.zone(), state.recentDeletions(result.zone()));
      if (state.guardServices().isEmpty()
          || evidence.rounds() > ROUNDS_MAX
          || !state.store.inspect(
              proposal,
              result.zone(),
              (before, after) -> round.add(result, protection.get(), earlier, before, after))) {
        return new Stopped(
            EditOutcome.rejected(
                Refused.Kind.OVERLOADED,
                result.zone(),
                "the zone's guards cannot judge the change at the moment",
                "retry"));
      }
    }
    return round.decide();
  }

  /// A new zone is judged by the guards of its parent, whose answers it replaces.
  private Optional<ZoneId> guardedZone(EditRequest request, InView<ZoneResult> result) {
    if (result.value() instanceof ZoneResult.Replaced created && created.predecessor() == null) {
      proposed.remove(result.zone());
      return ImpactAnalysis.parent(state, created.version())
          .filter(parent ->
              !state.clusterSettings().isPrivate(parent) || request.scope().allowsPrivate(parent));
    }
    return Optional.of(result.zone());
  }

  /// One attempt to decide about a request.
  private final class Round {
    private final EditRequest request;
    private final Evidence evidence;
    private final Map<ZoneId, GuardCheck> checks = new LinkedHashMap<>();
    private final Map<ZoneId, Finding> findings = new HashMap<>();
    private final Map<ZoneId, CompletableFuture<Finding>> pending = new HashMap<>();

    Round(EditRequest request, Evidence evidence) {
      this.request = request;
      this.evidence = evidence;
    }

    private GuardServices services() {
      return state.guardServices().orElseThrow();
    }

    void add(
        InView<ZoneResult> result,
        Protection protection,
        RecentDeletions earlier,
        @Nullable ZoneVersion before,
        @Nullable ZoneVersion after) {
      var zone = result.zone();
      var changes = result.value() instanceof ZoneResult.Edited edited ? edited.changes() : null;
      if (changes != null
          && ImpactAnalysis.isHarmless(
              protection,
              Objects.requireNonNull(before),
              Objects.requireNonNull(after),
              changes,
              lookup)) {
        return;
      }
      var check = new GuardCheck(protection, request.guarded(), earlier, clock.millis());
      checks.put(zone, check);
      var known = evidence.byZone().get(zone);
      if (changes != null) {
        use(
            zone,
            check,
            new ImpactAnalysis(state, check, Objects.requireNonNull(before), after, 0)
                .ofEdit(changes));
      } else if (known != null) {
        use(zone, check, known.impact());
      } else {
        var next = Optional.ofNullable(after);
        next.ifPresent(ZoneVersion::retain);
        pending.put(
            zone,
            gather(check, () -> analyzeWhole(check, after))
                .whenComplete((_, _) -> next.ifPresent(ZoneVersion::release)));
      }
    }

    private ChangeImpact analyzeWhole(GuardCheck check, @Nullable ZoneVersion after) {
      var zone = check.protection().zone();
      try (var current = state.leaseInAnyGroup(zone).orElse(null)) {
        if (current != null) {
          return new ImpactAnalysis(state, check, current.get(), after, 0).ofWholeZone();
        }
      }
      var copy = services().copyOf(zone);
      try {
        return copy.isEmpty()
            ? ChangeImpact.unknown(zone)
            : new ImpactAnalysis(state, check, copy.get(), after, 0).ofWholeZone();
      } finally {
        copy.ifPresent(ZoneVersion::release);
      }
    }

    private void use(ZoneId zone, GuardCheck check, ChangeImpact impact) {
      var known =
          evidence.byZone().getOrDefault(zone, new Finding(impact, Set.of(), Assessment.NONE));
      if (known.requested().containsAll(check.openQuestions(impact))) {
        findings.put(zone, new Finding(impact, known.requested(), known.assessment()));
      } else {
        pending.put(zone, gather(check, () -> impact));
      }
    }

    private CompletableFuture<Finding> gather(GuardCheck check, Supplier<ChangeImpact> analysis) {
      return CompletableFuture.completedFuture(analysis)
          .thenApplyAsync(Supplier::get, services().workers())
          .thenApplyAsync(impact -> assess(check, impact), services().workers());
    }

    private Finding assess(GuardCheck check, ChangeImpact impact) {
      var needed = check.openQuestions(impact);
      var isReadable = readableZones(check);
      try {
        return new Finding(
            impact,
            needed,
            needed.isEmpty()
                ? Assessment.NONE
                : services()
                    .assess(
                        impact.inquiry(check.protection(), check.neededUsage(impact), isReadable)));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new CompletionException(e);
      }
    }

    Decision decide() {
      if (checks.isEmpty()) {
        return UNGUARDED;
      }
      if (!pending.isEmpty()) {
        return new Undecided(
            CompletableFuture.allOf(pending.values().toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> {
                  pending.forEach((zone, finding) -> findings.put(zone, finding.join()));
                  return new Evidence(findings, evidence.rounds() + 1);
                }));
      }
      var refused = Refused.newBuilder().setKind(Refused.Kind.GUARDED);
      checks.forEach((zone, check) -> {
        var finding = Objects.requireNonNull(findings.get(zone));
        var impact = finding.impact().with(finding.assessment());
        for (var refusal :
            pauses.apply(
                request.author(),
                check,
                impact,
                check.refusals(impact, finding.assessment().usage()))) {
          // The remedy is part of the message, because logs and alerts omit the advice.
          var text = "%s (%s)".formatted(refusal.getReason(), refusal.getRemedy());
          var shown = judgesHiddenParent(zone, check) ? HIDDEN_PARENT : text;
          refused
              .setOrigin(zone.toString())
              .addProblemsBuilder()
              .setCode("guard-" + refusal.getGuard())
              .setMessage("guard " + refusal.getGuard() + ": " + shown);
          services()
              .refused(
                  check.protection().zone(),
                  GuardEvent.newBuilder()
                      .setGuard(refusal.getGuard())
                      .setAuthor(request.author())
                      .setTimeMillis(check.nowMillis())
                      .setText(text)
                      .build());
        }
      });
      return refused.getProblemsCount() > 0
          ? new Stopped(new EditOutcome.Rejected(refused.build()))
          : new Passed(this::accept);
    }

    private boolean judgesHiddenParent(ZoneId changed, GuardCheck check) {
      var guarded = check.protection().zone();
      return !guarded.equals(changed) && !readableZones(check).test(guarded);
    }

    private Predicate<ZoneId> readableZones(GuardCheck check) {
      return request.scope().readable(state.clusterSettings(), check.author().apiKey());
    }

    private FinishedChangeset accept(FinishedChangeset changeset) {
      var accepted = changeset.toBuilder();
      for (var result : accepted.getZonesBuilderList()) {
        var zone = ZoneMessages.zone(result.getOrigin());
        var check = checks.get(zone);
        if (check != null) {
          var finding = Objects.requireNonNull(findings.get(zone));
          if (finding.impact().deletions().count() > 0 && check.applies(Guard.MASS_DELETION)) {
            result.addAllRecentDeletions(
                count(check, check.earlier(), finding.impact().deletions().count()).intervals());
          } else if (finding.impact().deletions().count() > 0
              && check.author().overrides().contains(Guard.MASS_DELETION)) {
            // The override also confirms the earlier deletions.
            result.addAllRecentDeletions(
                count(check, new RecentDeletions(List.of()), 0).intervals());
          }
          result.setWarning(
              check.warning(
                  finding.impact().with(finding.assessment()), finding.assessment().usage()));
          if (!result.getWarning().isEmpty()) {
            LOG.warn("zone {}, change by {}: {}", zone, request.author(), result.getWarning());
            if (judgesHiddenParent(zone, check)) {
              result.setWarning(
                  "the guards of the parent zone have a warning, which the leader logs");
            }
          }
          resolveAlerts(check);
        }
      }
      var overrides =
          request.guarded().overrides().stream()
              .sorted()
              .map(Guard::toString)
              .collect(Collectors.joining(", "));
      return (overrides.isEmpty()
              ? accepted
              : accepted.setComment(
                  ("[overrides " + overrides + "] " + changeset.getComment()).strip()))
          .build();
    }

    private void resolveAlerts(GuardCheck check) {
      Stream.of(Guard.values())
          .filter(guard -> !check.applies(guard))
          .forEach(guard -> services().passed(check.protection().zone(), guard, request.author()));
    }
  }

  private RecentDeletions count(GuardCheck check, RecentDeletions earlier, int deleted) {
    var next = earlier.plus(deleted, check.nowMillis());
    proposed.putLast(check.protection().zone(), next);
    while (proposed.firstEntry().getValue().at(check.nowMillis()).intervals().isEmpty()) {
      proposed.pollFirstEntry();
    }
    return next;
  }
}
