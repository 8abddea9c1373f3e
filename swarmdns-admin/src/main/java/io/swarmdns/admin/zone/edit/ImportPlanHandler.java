package io.swarmdns.admin.zone.edit;

import io.swarmdns.admin.finding.change.AliasWarnings;
import io.swarmdns.admin.finding.change.ChangeWarnings;
import io.swarmdns.admin.finding.change.DelegationWarnings;
import io.swarmdns.admin.finding.change.ViewWarnings;
import io.swarmdns.admin.finding.guard.EffectPreview;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.authority.delegation.ChildSides;
import io.swarmdns.authority.dnssec.operator.DefaultSigningCheck;
import io.swarmdns.authority.settings.SourcePlans;
import io.swarmdns.authority.state.PlannedZone;
import io.swarmdns.authority.state.PlannedZones;
import io.swarmdns.authority.submit.ImportBase;
import io.swarmdns.authority.submit.ImportDigest;
import io.swarmdns.authority.submit.ImportPreview;
import io.swarmdns.authority.submit.ImportTracker;
import io.swarmdns.authority.submit.LoadedZoneText;
import io.swarmdns.authority.submit.ZoneImport;
import io.swarmdns.authority.submit.ZoneSource;
import io.swarmdns.peer.channel.ResponseStream;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.proto.Wait;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RecordTypes;
import java.io.IOException;
import java.util.TreeSet;

/// Reports the changes that an import would make, without applying them. Blocks.
public record ImportPlanHandler(EditHandler edits) {
  public void plan(
      Actor actor,
      ImportHeader header,
      ZoneId zone,
      ZoneSource source,
      ImportTracker tracker,
      ResponseStream<PlanPiece> responses)
      throws IOException, InterruptedException {
    var job =
        new ZoneImport.Job(
            edits.creation(actor).author(Wait.COMMITTED, tracker),
            header,
            zone,
            source,
            "",
            tracker);
    plan(actor, job, ChangeWarnings.Input.ZONE_FILE, responses);
  }

  public void plan(
      Actor actor,
      ZoneImport.Job job,
      ChangeWarnings.Input input,
      ResponseStream<PlanPiece> responses)
      throws IOException, InterruptedException {
    boolean isNew = edits.group().store().current().get(job.zone()) == null;
    var assumed =
        new ImportAssumptions(edits.context().clusterSettings(), actor)
            .add(job.zone(), job.header(), isNew);
    var reply = new Reply(edits, actor, job, input, responses);
    new ImportPreview(edits.group())
        .run(assumed.settings(), job, actor.scope(), reply)
        .map(PlanBuilder::refusal)
        .ifPresent(responses::send);
    responses.complete();
  }

  /// Adds the properties of the resulting zone that the plan of an import reports.
  public static PlanSummary.Builder describe(PlanSummary.Builder summary, ZoneVersion zone) {
    var steering = new TreeSet<String>();
    SourceRecord.ownIn(zone).stream()
        .filter(source -> SourcePlans.kind(source).isPresent())
        .forEach(source -> steering.add(RecordTypes.name(source.type()) + " " + source.name()));
    return summary
        .setOverlay(zone.isOverlay())
        .setIsSigned(zone.isSigned())
        .addAllSteering(steering);
  }

  private record Reply(
      EditHandler edits,
      Actor actor,
      ZoneImport.Job job,
      ChangeWarnings.Input input,
      ResponseStream<PlanPiece> responses)
      implements ImportPreview.Reader {

    @Override
    public void unchanged(ImportBase base, LoadedZoneText loaded) throws InterruptedException {
      var summary = summary(base, loaded).setToSerial(base.serial());
      summary.addAllWarnings(new ViewWarnings(edits.context()).ofProposedAlone(loaded.version()));
      PlanBuilder.empty().send(summary, responses);
    }

    @Override
    public void readOnly(ImportBase base, LoadedZoneText loaded) throws InterruptedException {
      lines(base, loaded.version()).send(summary(base, loaded), responses);
    }

    @Override
    public void changed(
        ImportBase base, LoadedZoneText loaded, ZoneVersion stored, ImportPreview.Form form)
        throws InterruptedException {
      var summary = summary(base, loaded);
      var aliases = new AliasWarnings(edits.context());
      var lookups =
          switch (form) {
            case DIFFERENCE -> aliases.preview(stored);
            case WHOLE_ZONE -> aliases.previewWhole(stored);
          };
      summary.addAllWarnings(lookups.get());
      judge(base, stored, summary);
      if (base.isNew() && DelegationWarnings.isPlanned(job.header())) {
        var side = ChildSides.ofNewZone(stored, edits.group().store().hasher());
        summary.addAllDelegationRrsets(side.getRrsetsList());
      }
      if (base.allowsDefaultSigning()) {
        new DefaultSigningCheck(edits.context().clusterSettings(), edits.context().parents())
            .preview(stored)
            .ifPresent(summary::addWarnings);
      }
      if (!base.isNew()) {
        summary.setDigest(ImportDigest.of(base, loaded.version()));
      }
      // The leader raises the serial of a new overlay above that of its base zone.
      boolean hasOtherSerial = stored.serial() != loaded.serial();
      boolean keepsNewerRecords = job.header().getLost() && !base.isNew();
      var shown = hasOtherSerial || keepsNewerRecords ? stored : loaded.version();
      lines(base, shown).send(summary.setToSerial(stored.serial()), responses);
    }

    private PlanSummary.Builder summary(ImportBase base, LoadedZoneText loaded) {
      return describe(PlanSummary.newBuilder(), loaded.version())
          .setOrigin(job.zone().toString())
          .setZoneIsNew(base.isNew())
          .setFromSerial(base.serial())
          .setToSerial(loaded.serial())
          .addAllDiagnostics(job.tracker().zoneWarnings())
          .addAllWarnings(job.tracker().warnings())
          .setPrivate(loaded.isMarkedPrivate())
          .setContradictedRrsets(base.contradictedRRsets())
          .setDeferredRrsets(base.deferredRRsets())
          .setUnappliedRrsets(job.tracker().unappliedRRsets());
    }

    private PlanBuilder lines(ImportBase base, ZoneVersion content) {
      return base.isNew()
          ? PlanBuilder.ofNewZone(content)
          : ImportLines.of(base, content, edits.group().store().hasher());
    }

    /// Adds the effects and the findings, or else the difference from which a later call computes
    /// them for the client's whole plan.
    private void judge(ImportBase base, ZoneVersion stored, PlanSummary.Builder summary)
        throws InterruptedException {
      var header = job.header();
      var group = edits.group();
      var author = EffectPreview.author(actor, header);
      try (var plan = new PlannedZones(group.state())) {
        var kind = base.isNew() ? PlannedZone.Kind.CREATED : PlannedZone.Kind.CHANGED;
        plan.addVersions(job.zone(), kind, base.version().orElse(null), stored);
        if (header.getInPlan()) {
          // The other files of the plan may change the zone's parents and twins.
          summary.addAllWarnings(new ViewWarnings(edits.context()).ofProposedAlone(stored));
          ZoneDifferences.encode(plan.find(job.zone()).orElseThrow(), group.number(), header)
              .ifPresent(summary::setDifference);
        }
        if (!summary.hasDifference()) {
          plan.addInheritance();
          var judge = new PlanJudge(edits, actor, author, plan, input);
          if (!header.getInPlan()) {
            judge.addWholeZoneWarnings(
                summary, stored, DelegationWarnings.remaining(header, edits.context()));
          }
          judge.addTo(summary);
        }
      }
    }
  }
}
