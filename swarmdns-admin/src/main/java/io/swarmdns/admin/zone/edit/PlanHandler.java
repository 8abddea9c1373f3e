package io.swarmdns.admin.zone.edit;

import io.swarmdns.admin.guard.EffectPreview;
import io.swarmdns.admin.lookup.NameLookups;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.HistoryAccess;
import io.swarmdns.admin.rpc.ZoneNotFound;
import io.swarmdns.admin.zone.edit.EditPlan.ZonePlan;
import io.swarmdns.authority.edit.ZoneTakeover;
import io.swarmdns.authority.guard.GuardedAuthor;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.SourcePlans;
import io.swarmdns.authority.state.PlannedZone;
import io.swarmdns.authority.state.PlannedZones;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.ImportBase;
import io.swarmdns.authority.submit.ImportDigest;
import io.swarmdns.authority.submit.ImportTracker;
import io.swarmdns.authority.submit.LoadedZoneText;
import io.swarmdns.authority.submit.Refusals;
import io.swarmdns.authority.submit.RrsigLookup;
import io.swarmdns.authority.submit.ZoneSource;
import io.swarmdns.peer.channel.ResponseStream;
import io.swarmdns.proto.ChangeEffects;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.proto.PlannedGuards;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.AutomaticPtrs;
import io.swarmdns.zone.store.CommentPairing;
import io.swarmdns.zone.store.InView;
import io.swarmdns.zone.store.PrivacyMark;
import io.swarmdns.zone.store.Proposal;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.SavedZone;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneResult;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RecordTypes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/// Reports the changes that an edit or an import would make, without applying them. Blocks.
public record PlanHandler(
    GroupContext group, Supplier<Settings> cluster, ViewWarnings ofViews, NameLookups lookups) {
  /// The record type that marks the name of a DHCP client (RFC 4701).
  private static final int DHCID = 49;

  public void planEdit(Actor actor, EditRequest request, ResponseStream<PlanPiece> responses)
      throws InterruptedException {
    plan(actor, request, (_, _, _) -> {}).send(responses);
  }

  public EditPlan plan(Actor actor, EditRequest request, EditPlan.Observer observer)
      throws InterruptedException {
    var lastChanges =
        LastChanges.of(ChangesetExpansion.of(request, cluster.get()).getChangeset(), group.state());
    var changeset = lastChanges.changeset();
    var author = EffectPreview.author(actor, changeset.getOverrideList());
    var plans = new ArrayList<ZonePlan>();
    var planned = new AtomicReference<>(new PlannedZones(group.state()));
    try {
      var refused =
          HistoryAccess.ofCaller(cluster.get())
              .rejection(group.state(), changeset)
              .or(() ->
                  group
                      .preview()
                      .preview(
                          changeset,
                          actor.author(),
                          actor.scope(),
                          proposal -> {
                            planned.set(PlannedZones.of(group.state(), proposal));
                            for (var result : proposal.resultsInViews()) {
                              plans.add(plan(result.zone(), result.value(), proposal));
                              observe(observer, proposal, result);
                            }
                          }));
      judge(actor, author, planned.get(), plans);
      var plan = complete(changeset, refused, plans);
      plan.zones().forEach(zone -> lastChanges.addTo(zone.summary()));
      return plan;
    } finally {
      planned.get().close();
    }
  }

  /// Adds the effects and the warnings. Calls other nodes, so the commit lock must not be held.
  private void judge(Actor actor, GuardedAuthor author, PlannedZones zones, List<ZonePlan> plans)
      throws InterruptedException {
    var context = ofViews.context();
    var warnings =
        new ChangeWarnings(context, lookups, actor).of(zones, ChangeWarnings.Input.RECORDS);
    var effects = new EffectPreview(context, lookups, actor, zones);
    for (var plan : plans) {
      var zone = zones.find(ZoneId.parse(plan.summary().getOrigin())).orElseThrow();
      plan.summary().addAllWarnings(warnings.getOrDefault(zone.id(), List.of()));
      plan.complete(effects.of(group.state(), zone, author, PlannedGuards.getDefaultInstance()));
    }
  }

  private EditPlan complete(Changeset changeset, Optional<Refused> refused, List<ZonePlan> plans) {
    if (refused.isPresent()) {
      var locator = ofViews.context().locator();
      return new EditPlan(refused.map(it -> ZoneNotFound.withSuggestion(locator, it)), List.of());
    }
    for (var edit : changeset.getZonesList()) {
      var zone = Arguments.zone(edit.getOrigin());
      var found =
          plans.stream()
              .filter(plan -> plan.summary().getOrigin().equals(zone.toString()))
              .findFirst();
      if (found.isEmpty()) {
        plans.add(emptyPlan(zone));
        plans.getLast().summary().addAllWarnings(ChangeWarnings.ofNoEffect(group.store(), edit));
        plans.getLast().complete(ChangeEffects.getDefaultInstance());
      } else {
        new PrivateHistoryWarning(group.state(), cluster.get())
            .of(edit)
            .ifPresent(found.get().summary()::setWarning);
      }
    }
    return new EditPlan(Optional.empty(), plans);
  }

  private void observe(EditPlan.Observer observer, Proposal proposal, InView<ZoneResult> result) {
    if (result.value() instanceof ZoneResult.Edited edited) {
      group
          .store()
          .inspect(
              proposal,
              result.zone(),
              (before, after) ->
                  observer.edited(
                      Objects.requireNonNull(before),
                      Objects.requireNonNull(after),
                      edited.changes()));
    }
  }

  private ZonePlan emptyPlan(ZoneId id) {
    try (var zone = group.store().lease(id).orElse(null)) {
      int serial = zone == null ? 0 : zone.get().serial();
      var summary = PlanSummary.newBuilder().setOrigin(id.toString());
      return new ZonePlan(summary.setFromSerial(serial).setToSerial(serial), PlanBuilder.empty());
    }
  }

  private ZonePlan plan(ZoneId zone, ZoneResult result, Proposal proposal) {
    var summary = PlanSummary.newBuilder().setOrigin(zone.toString());
    var predecessor = result.predecessor();
    var successor = result.successor();
    summary
        .setZoneIsNew(predecessor == null)
        .setFromSerial(predecessor == null ? 0 : predecessor.serial())
        .setToSerial(successor == null ? 0 : successor.serial());
    return switch (result) {
      case ZoneResult.Edited(var _, var _, var _, var all) -> {
        var changes = group.state().withoutDnssec(zone, all);
        var after = Objects.requireNonNull(proposal.version(zone));
        yield new ZonePlan(
            summary,
            PlanBuilder.of(
                changes,
                CommentDiff.of(after, group.store().hasher(), changes),
                signed -> RrsigLookup.rrsetsAt(after, signed)),
            aliasWarnings(after));
      }
      case ZoneResult.Replaced(var _, var _, var version) ->
          new ZonePlan(
              summary.addAllWarnings(ofViews.ofProposed(version)),
              PlanBuilder.ofNewZone(version),
              aliasWarnings(version));
      case ZoneResult.Removed _ ->
          new ZonePlan(
              summary.setWarning(String.join("; ", ofViews.ofDeleting(zone))), deletionPlan(zone));
    };
  }

  private Supplier<List<TextProblem>> aliasWarnings(ZoneVersion proposed) {
    return new AliasWarnings(ofViews.context()).preview(proposed);
  }

  private PlanBuilder deletionPlan(ZoneId zone) {
    try (var held = group.store().lease(zone).orElseThrow()) {
      return PlanBuilder.ofDeletedZone(held.get());
    }
  }

  public void planImport(
      Actor actor,
      ImportHeader header,
      ZoneId zone,
      ZoneSource source,
      ImportTracker tracker,
      ResponseStream<PlanPiece> responses)
      throws IOException, InterruptedException {
    try (var base = ImportBase.of(zone, header, group)) {
      var rejection =
          base.rejection(header)
              .or(() -> new ZoneTakeover(group.state()).creationRejection(actor.scope(), zone));
      if (rejection.isPresent()) {
        responses.complete(PlanBuilder.refusal(rejection.get()));
        return;
      }
      try (var loaded = LoadedZoneText.load(source, zone, base, tracker)) {
        if (loaded.refused().isPresent()) {
          responses.complete(PlanBuilder.refusal(loaded.refused().get()));
          return;
        }
        var unknown = unknownSteering(header, base, loaded.version());
        if (unknown.isPresent()) {
          responses.complete(PlanBuilder.refusal(unknown.get()));
          return;
        }
        var summary =
            PlanSummary.newBuilder()
                .setWarning(tracker.warning())
                .addAllWarnings(tracker.warnings())
                .addAllWarnings(ofViews.ofProposed(loaded.version()))
                .addAllWarnings(aliasWarnings(loaded.version()).get());
        sendPlan(actor, header, base, loaded, summary, responses);
      }
    }
  }

  /// Returns a rejection if a record names a pool or steering policy that will not exist. A
  /// restored zone is not checked, because its own pools return only with the zone.
  private Optional<Refused> unknownSteering(
      ImportHeader header, ImportBase base, ZoneVersion version) {
    if (!SourceRecord.anyIn(version)) {
      return Optional.empty();
    }
    boolean isRestore = base.isNew() && header.getRestoreKeys();
    return new SourcePlans(cluster.get(), version)
        .unknownNames(version).entrySet().stream()
            .filter(error -> !isRestore && !isPlanned(header, error.getKey()))
            .filter(error -> base.version().filter(it -> hasPlan(it, error.getKey())).isEmpty())
            .map(error -> Refusals.of(Refused.Kind.INVALID, version.id(), error.getValue(), ""))
            .findFirst();
  }

  /// Whether the name already has this record, and so can keep its copy of a deleted pool.
  private static boolean hasPlan(ZoneVersion current, SourceRecord source) {
    return source.type() != RrType.LUA
        && SourceRecord.at(current, source.owner())
            .filter(old -> old.type() == source.type() && old.name().equals(source.name()))
            .isPresent();
  }

  private static boolean isPlanned(ImportHeader header, SourceRecord source) {
    return source.type() != RrType.LUA
        && header.getPlannedSteeringList().contains(steeringName(source));
  }

  private static String steeringName(SourceRecord source) {
    return RecordTypes.name(source.type()) + " " + source.name();
  }

  private static Set<String> steeringNames(ZoneVersion zone) {
    var names = new TreeSet<String>();
    SourceRecord.ownIn(zone)
        .forEach(
            source -> SourcePlans.kind(source).ifPresent(_ -> names.add(steeringName(source))));
    return names;
  }

  /// Adds the effects and the findings of an import, or else the difference from which a later call
  /// computes them for the client's whole plan.
  private void judgeImport(
      Actor actor,
      ImportHeader header,
      ImportBase base,
      ZoneVersion imported,
      PlanSummary.Builder summary)
      throws InterruptedException {
    var author = EffectPreview.author(actor, header.getOverrideList());
    var context = ofViews.context();
    var id = imported.id();
    var after = asStored(header, base, imported);
    try (var plan = new PlannedZones(group.state())) {
      var kind = base.isNew() ? PlannedZone.Kind.CREATED : PlannedZone.Kind.CHANGED;
      plan.addVersions(id, kind, base.version().orElse(null), after);
      if (header.getInPlan() && cluster.get().featureLevel() >= FeatureLevel.WHOLE_PLANS) {
        ZoneDifferences.encode(plan.find(id).orElseThrow(), group.number(), header)
            .ifPresent(summary::setDifference);
      }
      if (!summary.hasDifference()) {
        plan.addInheritance();
        var warnings =
            new ChangeWarnings(context, lookups, actor).of(plan, ChangeWarnings.Input.ZONE_FILE);
        summary
            .addAllWarnings(ChangeWarnings.withOverlays(plan, warnings, id))
            .setEffects(
                new EffectPreview(context, lookups, actor, plan)
                    .of(
                        group.state(),
                        plan.find(id).orElseThrow(),
                        author,
                        header.getPlannedGuards()));
      }
    } finally {
      after.release();
    }
  }

  /// Adds what the leader adds to an imported zone: the automatic PTR records, and the mark of a
  /// new private zone. The caller must release the result.
  private ZoneVersion asStored(ImportHeader header, ImportBase base, ZoneVersion imported) {
    var hasher = group.store().hasher();
    var current = base.version().filter(zone -> !AutomaticPtrs.sources(zone).isEmpty());
    if (current.isPresent()) {
      var copy = SavedZone.editedCopy(imported, List.of(), hasher);
      return AutomaticPtrs.carryOver(copy, current.get(), hasher);
    }
    if (base.isNew() && (header.getPrivate() || header.getPlannedPrivate())) {
      return PrivacyMark.marked(SavedZone.editedCopy(imported, List.of(), hasher), hasher);
    }
    imported.retain();
    return imported;
  }

  private void sendPlan(
      Actor actor,
      ImportHeader header,
      ImportBase base,
      LoadedZoneText loaded,
      PlanSummary.Builder summary,
      ResponseStream<PlanPiece> responses)
      throws InterruptedException {
    var version = loaded.version();
    summary
        .setOrigin(version.id().toString())
        .setOverlay(version.isOverlay())
        .setPrivate(loaded.isMarkedPrivate())
        .setIsSigned(version.isSigned())
        .setContradictedRrsets(base.contradictedRRsets())
        .setDeferredRrsets(base.deferredRRsets())
        .addAllSteering(steeringNames(version));
    if (base.isNew()) {
      summary.setZoneIsNew(true).setToSerial(loaded.serial());
      judgeImport(actor, header, base, version, summary);
      PlanBuilder.ofNewZone(loaded.version()).send(summary, responses);
    } else if (isUnchanged(base, loaded)) {
      summary.setFromSerial(base.serial()).setToSerial(base.serial());
      PlanBuilder.empty().send(summary, responses);
    } else {
      var broken = loaded.brokenSignature(base);
      if (broken.isPresent()) {
        responses.send(PlanBuilder.refusal(broken.get()));
      } else {
        summary.setFromSerial(base.serial()).setToSerial(loaded.serial());
        judgeImport(actor, header, base, version, summary);
        if (cluster.get().featureLevel() >= FeatureLevel.MANAGED_SCOPES) {
          summary.setDigest(ImportDigest.of(base, version));
        }
        compare(base, loaded.version(), summary).send(summary, responses);
      }
    }
    responses.complete();
  }

  private static boolean isUnchanged(ImportBase base, LoadedZoneText loaded) {
    boolean[] unchanged = {true};
    base.compare(
        loaded.version(),
        change -> {
          unchanged[0] = loaded.isSerialOnly(change) || base.isInherited(change, loaded.version());
          return unchanged[0];
        });
    return unchanged[0] && !base.changesMarks(loaded.version());
  }

  private PlanBuilder compare(ImportBase base, ZoneVersion after, PlanSummary.Builder summary) {
    var signed = signedNames(base, after);
    var oldRRsets = RrsigLookup.rrsetsAt(base.version().orElseThrow(), signed);
    var newRRsets = RrsigLookup.rrsetsAt(after, signed);
    var plan =
        new PlanBuilder(
            name -> oldRRsets.getOrDefault(name, Map.of()),
            name -> newRRsets.getOrDefault(name, Map.of()),
            new CommentDiff(
                CommentPairing.names(base.version().orElseThrow(), group.store().hasher()),
                CommentPairing.names(after, group.store().hasher())));
    // The comparison delivers the changes grouped by owner name.
    var ofName = new ArrayList<RRsetChange>();
    var leases = new ArrayList<DomainName>();
    base.compare(
        after,
        change -> {
          if (!ofName.isEmpty() && !ofName.getFirst().owner().equals(change.owner())) {
            plan.add(ofName);
            ofName.clear();
          }
          ofName.add(change);
          if (change.type() == DHCID && change.after() == null && leases.isEmpty()) {
            leases.add(change.owner());
          }
          return true;
        });
    plan.add(ofName);
    leases.forEach(name ->
        summary
            .addWarningsBuilder()
            .setCode("leases-deleted")
            .setOwner(name.toString())
            .setMessage("the import deletes the records of DHCP clients, such as " + name)
            .setAdvice("leases from before a migration stay only if the file contains them"));
    return plan;
  }

  /// Returns the names whose RRSIG records will appear in the diff.
  private static Set<DomainName> signedNames(ImportBase base, ZoneVersion after) {
    var names = new HashSet<DomainName>();
    base.compare(
        after,
        change -> {
          if (change.type() == RrType.RRSIG) {
            names.add(change.owner());
          }
          return names.size() < DiffLines.LINES_MAX;
        });
    return names;
  }
}
