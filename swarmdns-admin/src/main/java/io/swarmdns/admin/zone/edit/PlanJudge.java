package io.swarmdns.admin.zone.edit;

import io.swarmdns.admin.finding.change.ChangeWarnings;
import io.swarmdns.admin.finding.guard.EffectPreview;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.state.GuardedAuthor;
import io.swarmdns.authority.state.PlannedZones;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// Adds the warnings and the effects of a request to the summaries of its preview. Calls other
/// nodes, so the commit lock must not be held.
final class PlanJudge {
  private final EditHandler edits;
  private final PlannedZones zones;
  private final GuardedAuthor author;
  private final Map<ZoneId, List<TextProblem>> warnings;
  private final EffectPreview effects;

  PlanJudge(
      EditHandler edits,
      Actor actor,
      GuardedAuthor author,
      PlannedZones zones,
      ChangeWarnings.Input input)
      throws InterruptedException {
    this.edits = edits;
    this.zones = zones;
    this.author = author;
    warnings = new ChangeWarnings(edits.context(), edits.lookups(), actor).of(zones, input);
    effects = new EffectPreview(edits.context(), edits.lookups(), actor, zones);
  }

  /// The summary of a base zone also gets the warnings about the overlays that follow it.
  void addTo(PlanSummary.Builder summary) throws InterruptedException {
    var zone = zones.find(ZoneId.parse(summary.getOrigin())).orElseThrow();
    summary.addAllWarnings(ChangeWarnings.withOverlays(zones, warnings, zone.id()));
    effects.judge(edits.group().state(), zone, author).addTo(summary);
  }

  void addWholeZoneWarnings(
      PlanSummary.Builder summary, ZoneVersion zone, Predicate<Problem> remains) {
    summary.addAllWarnings(edits.wholeZoneWarnings().ofProposed(zones, zone, remains));
  }
}
