package io.swarmdns.authority.edit;

import io.swarmdns.authority.finding.FindingMessages;
import io.swarmdns.authority.finding.Guard;
import io.swarmdns.authority.finding.Overrides;
import io.swarmdns.authority.guard.ChangeImpact;
import io.swarmdns.authority.guard.ConcurrentChanges;
import io.swarmdns.authority.guard.GuardCheck;
import io.swarmdns.authority.guard.HarmRules;
import io.swarmdns.authority.guard.ImpactAnalysis;
import io.swarmdns.authority.settings.Protection;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.authority.state.GuardServices;
import io.swarmdns.authority.state.GuardServices.Assessment;
import io.swarmdns.authority.state.GuardedAuthor;
import io.swarmdns.authority.state.PlannedZone;
import io.swarmdns.authority.state.PlannedZones;
import io.swarmdns.authority.state.RecentDeletions;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.FinishedChangeset;
import io.swarmdns.proto.GuardEvent;
import io.swarmdns.proto.GuardRefusal;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.Proposal;
import io.swarmdns.zone.store.ZoneResult;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.InstantSource;
import java.util.ArrayList;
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
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Applies the change guards to the leader's proposals. The editor never waits: if a decision needs
/// statistics or a pass over a whole zone, the proposal is withdrawn, a worker gathers the
/// [GuardEvidence], and the request is prepared again. Confined to the [Editor]'s serial executor.
final class ChangeGuards {
  private static final Logger LOG = LoggerFactory.getLogger(ChangeGuards.class);

  /// A further round is needed only after a concurrent change of related names.
  private static final int ROUNDS_MAX = 8;

  private final GroupContents state;
  private final InstantSource clock;
  private final OwnerLookup lookup;
  private final DeletionPauses pauses = new DeletionPauses();
  private final JudgedChanges judged;

  /// The deletions including those of uncommitted proposals, least recently changed first.
  private final SequencedMap<ZoneId, RecentDeletions> proposed = new LinkedHashMap<>();

  sealed interface Decision {}

  /// @param accept completes the log message, and counts the deletions
  record Passed(UnaryOperator<FinishedChangeset> accept) implements Decision {}

  record Stopped(EditOutcome rejection) implements Decision {}

  record Undecided(CompletableFuture<GuardEvidence> evidence) implements Decision {}

  private static final Passed UNGUARDED = new Passed(UnaryOperator.identity());

  ChangeGuards(GroupContents state, InstantSource clock) {
    this.state = state;
    this.clock = clock;
    lookup = new OwnerLookup(state.hasher());
    judged = new JudgedChanges(state.store);
  }

  /// Forgets the uncommitted changes.
  void reset() {
    judged.reset();
    proposed.clear();
  }

  Decision judge(EditRequest request, Proposal proposal, GuardEvidence evidence) {
    if (request.guarded().channel() == GuardedAuthor.Channel.CLUSTER) {
      return UNGUARDED;
    }
    judged.close(evidence.others());
    try (var round = new Round(request, proposal, evidence)) {
      return judge(request, proposal, round);
    }
  }

  private Decision judge(EditRequest request, Proposal proposal, Round round) {
    for (var result : proposal.results()) {
      var protection =
          guardedZone(request, result)
              .map(zone -> Protection.of(state.clusterSettings(), zone))
              .filter(new GuardedZones(state, request.scope())::areEnforced);
      if (protection.isEmpty() || proposal.derivedZones().contains(result.zone())) {
        continue;
      }
      var earlier = proposed.getOrDefault(result.zone(), state.recentDeletions(result.zone()));
      if (round.evidence.rounds() > ROUNDS_MAX
          || state.guardServices().isEmpty()
          || !state.store.inspect(
              proposal,
              result.zone(),
              (before, after) -> round.add(result, protection.get(), earlier, before, after))) {
        return undecidable(result.zone());
      }
    }
    return round.decide();
  }

  private static Decision undecidable(ZoneId zone) {
    return new Stopped(
        EditOutcome.rejected(
            Refused.Kind.OVERLOADED,
            zone,
            "the zone's guards cannot judge the change at the moment",
            "retry"));
  }

  private Optional<ZoneId> guardedZone(EditRequest request, ZoneResult result) {
    if (result instanceof ZoneResult.Replaced created && created.predecessor() == null) {
      proposed.remove(result.zone());
      return new GuardedZones(state, request.scope()).parent(created.version());
    }
    return Optional.of(result.zone());
  }

  /// One attempt to decide about a request.
  private final class Round implements AutoCloseable {
    private final EditRequest request;
    private final Proposal proposal;
    private final GuardEvidence evidence;
    private final Map<ZoneId, GuardEvidence.Question> questions = new LinkedHashMap<>();
    private final Map<ZoneId, GuardEvidence.Entry> findings = new HashMap<>();
    private final boolean isSuspect;
    private boolean reliesOnPlan;

    /// Created on first use, because most changes need no analysis.
    private @Nullable PlannedZones plan;

    Round(EditRequest request, Proposal proposal, GuardEvidence evidence) {
      this.request = request;
      this.proposal = proposal;
      this.evidence = evidence;
      isSuspect = new HarmRules(state, request.guarded()).suspect(proposal);
    }

    private PlannedZones plan() {
      if (plan == null) {
        plan = PlannedZones.of(state, proposal);
      }
      return plan;
    }

    @Override
    public void close() {
      if (plan != null) {
        plan.close();
      }
    }

    private GuardServices services() {
      return state.guardServices().orElseThrow();
    }

    void add(
        ZoneResult result,
        Protection protection,
        RecentDeletions earlier,
        @Nullable ZoneVersion before,
        @Nullable ZoneVersion after) {
      var zone = result.zone();
      var changes = result instanceof ZoneResult.Edited edited ? edited.changes() : null;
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
      var impact =
          Optional.ofNullable(changes)
              .map(edit ->
                  new ImpactAnalysis(state, plan(), check, Objects.requireNonNull(before), after, 0)
                      .ofEdit(edit));
      questions.put(zone, new GuardEvidence.Question(check, impact));
    }

    /// Returns false if the evidence for some zone is missing or outdated.
    private boolean useEvidence() {
      var current = evidence.current(state, proposal);
      questions.forEach((zone, question) -> {
        var known = Optional.ofNullable(current.get(zone));
        var requested = known.map(GuardEvidence.Entry::requested).orElse(Set.of());
        var assessment = known.map(GuardEvidence.Entry::assessment).orElse(Assessment.NONE);
        question
            .impact()
            .or(() -> known.map(GuardEvidence.Entry::impact))
            .filter(impact -> requested.containsAll(question.check().openQuestions(impact)))
            .ifPresent(impact ->
                findings.put(zone, new GuardEvidence.Entry(impact, requested, assessment)));
      });
      return findings.size() == questions.size() && (!isSuspect || evidence.harm().isPresent());
    }

    private CompletableFuture<GuardEvidence> gather() {
      var zones = PlannedZones.of(state, proposal);
      var isReadable = readableZones();
      var suspect = Optional.of(request.guarded()).filter(_ -> isSuspect);
      var watch = judged.open();
      Supplier<GuardEvidence> work =
          () -> {
            try {
              return evidence.next(zones, questions, suspect, isReadable, watch);
            } catch (InterruptedException e) {
              Thread.currentThread().interrupt();
              throw new CompletionException(e);
            }
          };
      return CompletableFuture.completedFuture(work)
          .thenApplyAsync(Supplier::get, services().workers())
          .whenComplete((_, _) -> zones.close());
    }

    /// Returns the refusals that remain for an import whose plan has passed as a whole.
    private List<GuardRefusal> refusals(ZoneId zone, GuardCheck check, ChangeImpact impact) {
      var usage = Objects.requireNonNull(findings.get(zone)).assessment().usage();
      var refusals = new ArrayList<>(check.refusals(impact, usage));
      reliesOnPlan |=
          refusals.removeIf(
              each -> each.getGuard().equals(Guard.IN_USE.toString()) && isPlanCurrent(zone));
      return refusals;
    }

    private boolean isPlanCurrent(ZoneId id) {
      var serial = request.guarded().judgedSerial();
      var zone = plan().find(id).orElse(null);
      if (serial.isEmpty() || zone == null) {
        return false;
      }
      if (zone.kind() == PlannedZone.Kind.CREATED) {
        return true;
      }
      var names = ConcurrentChanges.namesOf(zone.edit().orElse(List.of()));
      if (zone.edit().isEmpty()) {
        names.referencedTrees().add(id.origin());
      }
      return !new ConcurrentChanges(state, proposal, names).outdate(id, serial.getAsInt());
    }

    Decision decide() {
      if (questions.isEmpty() && !isSuspect) {
        return UNGUARDED;
      }
      var first = proposal.results().getFirst().zone();
      if (!useEvidence()) {
        return state.guardServices().isEmpty() ? undecidable(first) : new Undecided(gather());
      }
      var refused = Refused.newBuilder().setKind(Refused.Kind.GUARDED).setOrigin(first.toString());
      new Overrides(request.guarded().overrides())
          .refusals(harm())
          .forEach(refusal -> refused.addProblems(FindingMessages.of(refusal)));
      questions.forEach((zone, question) -> {
        var check = question.check();
        var finding = Objects.requireNonNull(findings.get(zone));
        var impact = finding.impact().with(finding.assessment());
        for (var refusal :
            pauses.apply(request.author(), check, impact, refusals(zone, check, impact))) {
          var text = "%s (%s)".formatted(refusal.getReason(), refusal.getRemedy());
          var shown = judgesHiddenParent(zone, check) ? GuardedZones.hidden(refusal) : refusal;
          refused.setOrigin(zone.toString()).addProblems(FindingMessages.of(shown));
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

    private List<TextProblem> harm() {
      return evidence.harm().orElse(List.of());
    }

    private boolean judgesHiddenParent(ZoneId changed, GuardCheck check) {
      var guarded = check.protection().zone();
      return !guarded.equals(changed) && !readableZones().test(guarded);
    }

    private Predicate<ZoneId> readableZones() {
      return request.scope().readable(state.clusterSettings(), request.guarded().apiKey());
    }

    private FinishedChangeset accept(FinishedChangeset changeset) {
      var accepted = changeset.toBuilder();
      for (var result : accepted.getZonesBuilderList()) {
        var zone = ZoneMessages.zone(result.getOrigin());
        var question = questions.get(zone);
        if (question != null) {
          var check = question.check();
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
              result.setWarning(GuardedZones.HIDDEN_WARNING);
            }
          }
          resolveAlerts(check);
        }
      }
      if (questions.values().stream().anyMatch(it -> it.check().applies(Guard.IN_USE))) {
        judged.add(proposal);
      }
      var overridden = Overrides.neededBy(harm());
      if (!questions.isEmpty()) {
        Guard.OF_PROTECTION.stream()
            .filter(request.guarded().overrides()::contains)
            .forEach(overridden::add);
      }
      var comment =
          (reliesOnPlan ? "[in-use judged for the whole plan] " : "") + changeset.getComment();
      accepted.setComment(Overrides.marked(reliesOnPlan ? comment.strip() : comment, overridden));
      return accepted.build();
    }

    private void resolveAlerts(GuardCheck check) {
      Guard.OF_PROTECTION.stream()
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
