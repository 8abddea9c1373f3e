package io.swarmdns.admin.zone;

import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.submit.ImportBase;
import io.swarmdns.authority.submit.ImportTracker;
import io.swarmdns.authority.submit.LoadedZoneText;
import io.swarmdns.authority.submit.RrsigLookup;
import io.swarmdns.authority.submit.ZoneSource;
import io.swarmdns.gossip.channel.ResponseStream;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Tells what importing a text would change: all of it counted, the first of it as lines. Blocks.
record ImportPlanHandler(ZoneStore store, GroupState state) {

  void run(
      ImportHeader header,
      DomainName origin,
      ZoneSource source,
      ImportTracker stage,
      ResponseStream<PlanPiece> responses)
      throws IOException, InterruptedException {
    try (var base = ImportBase.of(origin, store, state)) {
      var obstacle = base.rejection(header);
      if (obstacle.isPresent()) {
        responses.complete(PlanPiece.newBuilder().setRefused(obstacle.get()).build());
        return;
      }
      try (var loaded = LoadedZoneText.load(source, origin, base, stage)) {
        if (loaded.refused().isPresent()) {
          responses.complete(PlanPiece.newBuilder().setRefused(loaded.refused().get()).build());
          return;
        }
        var summary =
            PlanSummary.newBuilder().setWarning(stage.warning()).addAllWarnings(stage.warnings());
        sendPlan(base, loaded, summary, responses);
      }
    }
  }

  private static void sendPlan(
      ImportBase base,
      LoadedZoneText loaded,
      PlanSummary.Builder summary,
      ResponseStream<PlanPiece> responses)
      throws InterruptedException {
    summary.setOrigin(loaded.version().origin().toString());
    if (base.isNew()) {
      PlanBuilder.ofNewZone(loaded.version())
          .send(summary.setZoneIsNew(true).setToSerial(loaded.serial()), responses);
      responses.complete();
      return;
    }
    if (isUnchanged(base, loaded)) {
      new PlanBuilder(_ -> Map.of(), _ -> Map.of())
          .send(summary.setFromSerial(base.serial()).setToSerial(base.serial()), responses);
      responses.complete();
      return;
    }
    var broken = loaded.brokenSignature(base);
    if (broken.isPresent()) {
      responses.complete(PlanPiece.newBuilder().setRefused(broken.get()).build());
      return;
    }
    compare(base, loaded.version())
        .send(summary.setFromSerial(base.serial()).setToSerial(loaded.serial()), responses);
    responses.complete();
  }

  private static boolean isUnchanged(ImportBase base, LoadedZoneText loaded) {
    boolean[] nothing = {true};
    base.compare(
        loaded.version(),
        change -> {
          nothing[0] = loaded.isSerialOnly(change);
          return nothing[0];
        });
    return nothing[0];
  }

  private static PlanBuilder compare(ImportBase base, ZoneVersion after) {
    var signed = signedNames(base, after);
    var old = RrsigLookup.rrsetsAt(base.version().orElseThrow(), signed);
    var young = RrsigLookup.rrsetsAt(after, signed);
    var plan =
        new PlanBuilder(
            name -> old.getOrDefault(name, Map.of()), name -> young.getOrDefault(name, Map.of()));
    // Changes come name by name.
    var ofName = new ArrayList<RRsetChange>();
    base.compare(
        after,
        change -> {
          if (!ofName.isEmpty() && !ofName.getFirst().owner().equals(change.owner())) {
            plan.add(ofName);
            ofName.clear();
          }
          ofName.add(change);
          return true;
        });
    plan.add(ofName);
    return plan;
  }

  /// Names whose signatures will be among the lines.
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
