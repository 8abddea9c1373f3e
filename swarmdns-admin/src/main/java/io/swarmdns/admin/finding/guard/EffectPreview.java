package io.swarmdns.admin.finding.guard;

import io.swarmdns.admin.lookup.NameLookups;
import io.swarmdns.admin.lookup.RemoteZoneReader;
import io.swarmdns.admin.lookup.StoredNames;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.ZoneVisibility;
import io.swarmdns.admin.stats.AnswerUsage;
import io.swarmdns.authority.edit.ChangesetRefused;
import io.swarmdns.authority.edit.GuardedAuthors;
import io.swarmdns.authority.edit.GuardedZones;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.finding.Guard;
import io.swarmdns.authority.finding.Overrides;
import io.swarmdns.authority.guard.ChangeImpact;
import io.swarmdns.authority.guard.EffectText;
import io.swarmdns.authority.guard.GuardCheck;
import io.swarmdns.authority.guard.ImpactAnalysis;
import io.swarmdns.authority.settings.Protection;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.authority.state.GuardServices;
import io.swarmdns.authority.state.GuardServices.Assessment;
import io.swarmdns.authority.state.GuardedAuthor;
import io.swarmdns.authority.state.PlannedZone;
import io.swarmdns.authority.state.PlannedZone.Side;
import io.swarmdns.authority.state.PlannedZones;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.authority.submit.Refusals;
import io.swarmdns.authority.submit.ZoneImport;
import io.swarmdns.proto.AdminPolicy.Level;
import io.swarmdns.proto.AnswerEffect;
import io.swarmdns.proto.ChangeEffects;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.NameLookup;
import io.swarmdns.proto.NameLookupReply;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.proto.RRsetKey;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.Wait;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RecordTypes;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Predicts the effects of a request, and the decision of the guards, for each of its zones.
/// Blocks; not thread-safe.
public final class EffectPreview {
  private static final int LISTED_MAX = 100;
  private static final int COMPARED_MAX = 1_000;
  private static final int REFERENCES_MAX = 5;

  private static final Comparator<AnswerEffect> ORDER =
      Comparator.<AnswerEffect, Boolean>comparing(effect -> !effect.getLost())
          .thenComparing(effect -> effect.getOutcome() == AnswerEffect.Outcome.ADDED)
          .thenComparing(AnswerEffect::getUsage, EffectText.BUSIEST_FIRST)
          .thenComparing(effect -> effect.getReferencesCount() == 0);

  private final AdminContext context;
  private final NameLookups lookups;
  private final Actor actor;
  private final PlannedZones plan;
  private final StoredNames stored;
  private final Predicate<ZoneId> isReadable;
  private final ChangeAssessor assessor;

  public EffectPreview(AdminContext context, NameLookups lookups, Actor actor, PlannedZones plan) {
    this.context = context;
    this.lookups = lookups;
    this.actor = actor;
    this.plan = plan;
    stored = new StoredNames(context, lookups, Optional.empty());
    isReadable = actor.scope().readable(context.state().settings(), actor.apiKey());
    assessor = new ChangeAssessor(stored, plan, isReadable);
  }

  /// Returns the author that the guards of an import would see.
  ///
  /// @throws io.grpc.StatusRuntimeException if the actor may not override one of the guards
  public static GuardedAuthor author(Actor actor, ImportHeader header) {
    var changeset = Changeset.newBuilder().addAllOverride(header.getOverrideList());
    changeset.addZonesBuilder().setOrigin(header.getOrigin()).setSetup(ZoneImport.setup(header));
    return author(
        actor, actor.submission(changeset.build(), Wait.COMMITTED).setLost(header.getLost()));
  }

  /// Like [#author(Actor, ImportHeader)], for a request that the node has prepared.
  public static GuardedAuthor author(Actor actor, SubmitRequest.Builder request) {
    // A reader previews the run of an owner.
    request.setByOwner(actor.level() != Level.EDITOR);
    try {
      return GuardedAuthors.of(request.build());
    } catch (ChangesetRefused e) {
      var reason = Refusals.text(e.refused());
      throw e.refused().getKind() == Refused.Kind.NOT_ALLOWED
          ? Arguments.denied(reason)
          : Arguments.invalid(reason);
    }
  }

  /// The effects of a change of one zone.
  ///
  /// @param warning the risks of a change that the guards allow; empty if there are none
  public record Verdict(ChangeEffects effects, String warning) {
    static final Verdict NONE = new Verdict(ChangeEffects.getDefaultInstance(), "");

    public void addTo(PlanSummary.Builder summary) {
      summary.setEffects(effects);
      if (!warning.isEmpty()) {
        // The author cannot close a gap in the statistics, so it must not stop a strict command.
        summary.addWarnings(FindingCode.GUARD.remark(warning));
      }
    }
  }

  /// @param state the placement group that would commit the zone
  public Verdict judge(GroupContents state, PlannedZone zone, GuardedAuthor author)
      throws InterruptedException {
    var verdict = judge(new Guards(state, author), zone);
    var harm = new HarmChecks(stored, plan, author, isReadable).of(zone);
    var refusals = new Overrides(author.overrides()).refusals(harm);
    return new Verdict(
        verdict.effects().toBuilder().addAllRefusals(refusals).build(), verdict.warning());
  }

  private Verdict judge(Guards guards, PlannedZone zone) throws InterruptedException {
    if (zone.kind() == PlannedZone.Kind.CREATED) {
      return ofNewZone(guards, zone.version(Side.AFTER).orElseThrow());
    }
    var before = zone.version(Side.BEFORE);
    if (before.isEmpty()) {
      return unknown(zone.id());
    }
    var verdict = analyze(guards, before.get(), zone.version(Side.AFTER), zone.edit());
    // The guards of the base zone judge an inherited change.
    return zone.kind() == PlannedZone.Kind.INHERITED
        ? new Verdict(verdict.effects().toBuilder().clearRefusals().build(), "")
        : verdict;
  }

  private record Guards(GroupContents state, GuardedAuthor author) {}

  /// An author who cannot read the parent learns only what the commit would reveal.
  private Verdict ofNewZone(Guards guards, ZoneVersion zone) throws InterruptedException {
    var parent = new GuardedZones(guards.state(), actor.scope()).parent(zone).orElse(null);
    if (parent == null) {
      return Verdict.NONE;
    }
    if (isReadable.test(parent) && ZoneVisibility.ofCaller(context).test(parent)) {
      return inParent(guards, parent, zone);
    }
    if (!Protection.of(context.clusterSettings(), parent).hasGuards()) {
      return Verdict.NONE;
    }
    var verdict = inParent(guards, parent, zone);
    var effects = ChangeEffects.newBuilder();
    verdict.effects().getRefusalsList().forEach(it -> effects.addRefusals(GuardedZones.hidden(it)));
    return new Verdict(
        effects.build(), verdict.warning().isEmpty() ? "" : GuardedZones.HIDDEN_WARNING);
  }

  /// A new zone replaces answers of its parent, which is copied from another node if it has guards.
  private Verdict inParent(Guards guards, ZoneId id, ZoneVersion zone) throws InterruptedException {
    try (var parent = guards.state().leaseInAnyGroup(id).orElse(null)) {
      if (parent != null) {
        return analyze(guards, parent.get(), Optional.of(zone), Optional.empty());
      }
    }
    var copy =
        Protection.of(context.clusterSettings(), id).hasGuards()
            ? new RemoteZoneReader(context).read(id)
            : Optional.<ZoneVersion>empty();
    return copy.isEmpty()
        ? unknown(id)
        : analyze(guards, plan.adopt(copy.get()), Optional.of(zone), Optional.empty());
  }

  private static Verdict unknown(ZoneId zone) {
    return new Verdict(
        ChangeEffects.newBuilder().addAllNotes(ChangeImpact.unknown(zone).limits()).build(), "");
  }

  /// @param edit empty to compare the whole versions
  private Verdict analyze(
      Guards guards,
      ZoneVersion before,
      Optional<ZoneVersion> after,
      Optional<List<RRsetChange>> edit)
      throws InterruptedException {
    var state = guards.state();
    var zone = before.id();
    var check =
        new GuardCheck(
            Protection.of(context.clusterSettings(), zone),
            guards.author(),
            state.recentDeletions(zone),
            context.clock().millis());
    var analysis = new ImpactAnalysis(state, plan, check, before, after.orElse(null), COMPARED_MAX);
    var impact = edit.map(analysis::ofEdit).orElseGet(analysis::ofWholeZone);
    return assess(state, check, after.orElse(before).id(), impact);
  }

  private Verdict assess(
      GroupContents state, GuardCheck check, ZoneId changed, ChangeImpact analysis)
      throws InterruptedException {
    var zone = check.protection().zone();
    var statistics = new AnswerUsage(context, zone);
    var assessment =
        assessor.assess(
            analysis.inquiry(check.protection(), changed, usageKeys(analysis.losses())),
            statistics);
    var impact = analysis.with(assessment);
    var all = Stream.concat(impact.losses().stream(), impact.others().stream()).toList();
    var byRRset = new HashMap<>(statistics.read(usageKeys(impact.others())).byRRset());
    byRRset.putAll(assessment.usage().byRRset());
    var usage = new GuardServices.Usage(byRRset, assessment.usage().missingNodes());
    var visible = statistics.visibleTo(actor, usage);
    boolean isGuarded =
        check.author().channel() != GuardedAuthor.Channel.CLUSTER
            && new GuardedZones(state, actor.scope()).areEnforced(check.protection());
    var effects =
        ChangeEffects.newBuilder()
            .addAllRefusals(isGuarded ? check.refusals(impact, usage) : List.of())
            .setMore(all.size() > LISTED_MAX)
            .setLostAnswers(impact.losses().size())
            .addAllNotes(impact.limits());
    all.stream()
        .map(effect -> ChangeImpact.withUsage(effect, visible))
        .sorted(ORDER)
        .limit(NameLookups.NAMES_MAX)
        .forEach(effects::addAnswers);
    if (!impact.losses().isEmpty()) {
      effects.addAllNotes(statistics.limits(actor, check.protection().inUsePeriod()));
      addReferences(zone, all, effects);
    }
    var listed = effects.getAnswersList().stream().sorted(ORDER).limit(LISTED_MAX).toList();
    effects.clearAnswers().addAllAnswers(listed);
    int earlierNegative = all.isEmpty() ? 0 : earlierNegativeTtl(state, zone, check.nowMillis());
    ToIntFunction<AnswerEffect> negative =
        effect ->
            effect.getOutcome() == AnswerEffect.Outcome.ADDED
                ? Math.max(effect.getCachedSeconds(), earlierNegative)
                : 0;
    effects.setNegativeSeconds(all.stream().mapToInt(negative).max().orElse(0));
    var earlier =
        all.isEmpty() ? Map.<RRsetKey, Integer>of() : earlierTtls(state, zone, check.nowMillis());
    ToIntFunction<AnswerEffect> cached =
        effect ->
            Math.max(
                Math.max(effect.getCachedSeconds(), negative.applyAsInt(effect)),
                earlier.getOrDefault(ChangeImpact.usageKey(effect), 0));
    effects
        .getAnswersBuilderList()
        .forEach(effect ->
            effect
                .setCachedSeconds(cached.applyAsInt(effect.build()))
                .setText(EffectText.of(effect.build(), context.clock().millis())));
    effects.setCachedSeconds(
        all.stream()
            .mapToInt(cached)
            .reduce(effects.getMore() ? impact.cachedSeconds() : 0, Math::max));
    boolean passes = isGuarded && effects.getRefusalsCount() == 0;
    return new Verdict(
        effects.build(),
        passes && check.applies(Guard.IN_USE) ? guardWarning(check, changed, analysis) : "");
  }

  /// The leader examines only the open questions of the guards, and not every lost answer.
  private String guardWarning(GuardCheck check, ZoneId changed, ChangeImpact impact)
      throws InterruptedException {
    var assessment =
        check.openQuestions(impact).isEmpty()
            ? Assessment.NONE
            : assessor.assessWithGaps(
                impact.inquiry(check.protection(), changed, check.neededUsage(impact)),
                new AnswerUsage(context, check.protection().zone()));
    return check.warning(impact.with(assessment), assessment.usage());
  }

  private static Set<RRsetKey> usageKeys(List<AnswerEffect> effects) {
    return effects.stream()
        .filter(effect -> effect.getOutcome() != AnswerEffect.Outcome.ADDED)
        .map(ChangeImpact::usageKey)
        .collect(Collectors.toSet());
  }

  /// Returns how long caches may still hold earlier versions of RRsets, which matters shortly after
  /// a TTL was lowered.
  private static Map<RRsetKey, Integer> earlierTtls(
      GroupContents state, ZoneId zone, long nowMillis) {
    var left = new HashMap<RRsetKey, Integer>();
    for (var record : state.history(zone).orElse(List.of())) {
      for (var change : record.getChanges().getChangesList()) {
        long seconds =
            change.getBefore().getTtlSeconds()
                - Math.max(0, nowMillis - record.getTimeMillis()) / 1_000;
        if (seconds > 0 && !NoteKind.isNote(change.getType())) {
          left.merge(
              RRsetKey.newBuilder()
                  .setOwner(ZoneMessages.name(change.getOwner()).toString())
                  .setType(RecordTypes.name(change.getType()))
                  .build(),
              (int) seconds,
              Math::max);
        }
      }
    }
    return left;
  }

  /// Returns how long caches may still hold negative answers with the TTL of an earlier SOA record.
  private static int earlierNegativeTtl(GroupContents state, ZoneId zone, long nowMillis) {
    long left = 0;
    for (var record : state.history(zone).orElse(List.of())) {
      long ageSeconds = Math.max(0, nowMillis - record.getTimeMillis()) / 1_000;
      for (var change : record.getChanges().getChangesList()) {
        var before =
            change.getType() == RrType.SOA
                ? ZoneMessages.changes(List.of(change)).getFirst().before()
                : null;
        if (before != null) {
          left = Math.max(left, Soa.negativeTtlSeconds(before) - ageSeconds);
        }
      }
    }
    return (int) left;
  }

  private void addReferences(ZoneId zone, List<AnswerEffect> all, ChangeEffects.Builder effects) {
    var lost =
        effects.getAnswersBuilderList().stream().filter(AnswerEffect.Builder::getLost).toList();
    var changed =
        all.stream()
            .map(effect -> effect.getName() + " " + effect.getType())
            .collect(Collectors.toSet());
    var request =
        NameLookup.newBuilder()
            .setOrigin(zone.toString())
            .addAllReferenced(lost.stream().map(AnswerEffect.Builder::getName).distinct().toList());
    var found = NameLookupReply.newBuilder();
    for (int group :
        Stream.concat(Stream.of(0), context.clusterSettings().groups().keySet().stream())
            .toList()) {
      lookups.inAnyGroup(actor, request.setGroup(group).build()).ifPresent(found::mergeFrom);
    }

    for (var effect : lost) {
      boolean isHost = List.of("A", "AAAA", "CNAME").contains(effect.getType());
      found.getReferencesList().stream()
          .filter(each ->
              each.getTarget().equals(effect.getName())
                  && (isHost
                      || each.getType().equals("CNAME")
                      || (each.getType().equals("TXT")
                          && List.of("TXT", "MX").contains(effect.getType()))))
          .filter(each ->
              !each.getZone().equals(zone.toString())
                  || !changed.contains(
                      each.getOwner() + " " + each.getType().replace("ALIAS", effect.getType())))
          .filter(each -> !assessor.isRemoved(each))
          .limit(REFERENCES_MAX)
          .forEach(effect::addReferences);
    }
  }
}
