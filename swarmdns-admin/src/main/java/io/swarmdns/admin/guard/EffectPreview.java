package io.swarmdns.admin.guard;

import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.ZoneVisibility;
import io.swarmdns.admin.stats.AnswerUsage;
import io.swarmdns.authority.guard.ChangeImpact;
import io.swarmdns.authority.guard.EffectText;
import io.swarmdns.authority.guard.GuardCheck;
import io.swarmdns.authority.guard.GuardedAuthor;
import io.swarmdns.authority.guard.ImpactAnalysis;
import io.swarmdns.authority.settings.Protection;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.authority.state.GuardServices;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.AnswerEffect;
import io.swarmdns.proto.ChangeEffects;
import io.swarmdns.proto.NameLookup;
import io.swarmdns.proto.NameLookupReply;
import io.swarmdns.proto.PlannedGuards;
import io.swarmdns.proto.RRsetKey;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RecordTypes;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Predicts the effects of a change and the decision of the guards. Only the first step reads the
/// zone versions, because the commit lock may be held; [Pending#complete] then calls other nodes.
public record EffectPreview(
    AdminContext context,
    GroupContents state,
    NameLookups lookups,
    Actor actor,
    GuardedAuthor author,
    PlannedGuards planned) {
  private static final int LISTED_MAX = 100;
  private static final int COMPARED_MAX = 1_000;
  private static final int REFERENCES_MAX = 5;

  private static final Comparator<AnswerEffect> ORDER =
      Comparator.<AnswerEffect, Boolean>comparing(effect -> !effect.getLost())
          .thenComparing(effect -> effect.getOutcome() == AnswerEffect.Outcome.ADDED)
          .thenComparing(AnswerEffect::getUsage, EffectText.BUSIEST_FIRST)
          .thenComparing(effect -> effect.getReferencesCount() == 0);

  @FunctionalInterface
  public interface Pending {
    Pending NONE = ChangeEffects::getDefaultInstance;

    ChangeEffects complete() throws InterruptedException;
  }

  public Pending ofEdit(ZoneVersion before, ZoneVersion after, List<RRsetChange> changes) {
    return analyze(before, after, analysis -> analysis.ofEdit(changes));
  }

  /// @param before null for a new zone
  /// @param after null for a deleted zone
  public Pending ofWholeZone(@Nullable ZoneVersion before, @Nullable ZoneVersion after) {
    if (before != null) {
      return analyze(before, after, ImpactAnalysis::ofWholeZone);
    }
    var id = visibleParent(Objects.requireNonNull(after)).orElse(null);
    if (id == null) {
      return Pending.NONE;
    }
    try (var parent = state.leaseInAnyGroup(id).orElse(null)) {
      return parent == null
          ? () -> ChangeEffects.newBuilder().addAllNotes(ChangeImpact.unknown(id).limits()).build()
          : analyze(parent.get(), after, ImpactAnalysis::ofWholeZone);
    }
  }

  /// Like [#ofWholeZone], but copies a guarded parent zone from another node if necessary. The
  /// commit lock must not be held.
  public Pending ofNewZone(ZoneVersion zone) {
    var copy =
        visibleParent(zone)
            .filter(id -> !isLocal(id) && Protection.of(context.clusterSettings(), id).hasGuards())
            .flatMap(new RemoteZoneReader(context)::read);
    try {
      return ofWholeZone(copy.orElse(null), zone);
    } finally {
      copy.ifPresent(ZoneVersion::release);
    }
  }

  private Optional<ZoneId> visibleParent(ZoneVersion child) {
    return ImpactAnalysis.parent(state, child)
        .filter(actor.scope()::allows)
        .filter(ZoneVisibility.ofCaller(context));
  }

  private boolean isLocal(ZoneId id) {
    try (var zone = state.leaseInAnyGroup(id).orElse(null)) {
      return zone != null;
    }
  }

  private Pending analyze(
      ZoneVersion before, @Nullable ZoneVersion after, Function<ImpactAnalysis, ChangeImpact> run) {
    var zone = before.id();
    var check =
        new GuardCheck(
            DeclaredProtection.duringImport(context.clusterSettings(), zone, planned),
            author,
            state.recentDeletions(zone),
            context.clock().millis());
    var impact = run.apply(new ImpactAnalysis(state, check, before, after, COMPARED_MAX));
    return () -> complete(check, impact);
  }

  private ChangeEffects complete(GuardCheck check, ChangeImpact analysis)
      throws InterruptedException {
    var zone = check.protection().zone();
    var statistics = new AnswerUsage(context, zone);
    var isReadable = actor.scope().readable(context.clusterSettings(), actor.apiKey());
    var assessment =
        new ChangeAssessor(context, lookups)
            .assess(
                analysis.inquiry(check.protection(), usageKeys(analysis.losses()), isReadable),
                statistics);
    var impact = analysis.with(assessment);
    var all = Stream.concat(impact.losses().stream(), impact.others().stream()).toList();
    var byRRset = new HashMap<>(statistics.read(usageKeys(impact.others())).byRRset());
    byRRset.putAll(assessment.usage().byRRset());
    var usage = new GuardServices.Usage(byRRset, assessment.usage().missingNodes());
    var visible = statistics.visibleTo(actor, usage);
    var effects =
        ChangeEffects.newBuilder()
            .addAllRefusals(check.refusals(impact, usage))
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
    var earlier =
        all.isEmpty() ? Map.<RRsetKey, Integer>of() : earlierTtls(zone, check.nowMillis());
    ToIntFunction<AnswerEffect> cached =
        effect ->
            Math.max(
                effect.getCachedSeconds(), earlier.getOrDefault(ChangeImpact.usageKey(effect), 0));
    effects
        .getAnswersBuilderList()
        .forEach(effect ->
            effect
                .setCachedSeconds(cached.applyAsInt(effect.build()))
                .setText(EffectText.of(effect.build(), context.clock().millis())));
    return effects
        .setCachedSeconds(
            all.stream()
                .mapToInt(cached)
                .reduce(effects.getMore() ? impact.cachedSeconds() : 0, Math::max))
        .build();
  }

  private static Set<RRsetKey> usageKeys(List<AnswerEffect> effects) {
    return effects.stream()
        .filter(effect -> effect.getOutcome() != AnswerEffect.Outcome.ADDED)
        .map(ChangeImpact::usageKey)
        .collect(Collectors.toSet());
  }

  /// Returns how long caches may still hold earlier versions of RRsets, which matters shortly after
  /// a TTL was lowered.
  private Map<RRsetKey, Integer> earlierTtls(ZoneId zone, long nowMillis) {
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
          .limit(REFERENCES_MAX)
          .forEach(effect::addReferences);
    }
  }
}
