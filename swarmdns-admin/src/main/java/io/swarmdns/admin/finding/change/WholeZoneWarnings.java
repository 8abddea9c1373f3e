package io.swarmdns.admin.finding.change;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.ZoneVisibility;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemMessages;
import io.swarmdns.authority.state.PlannedZone;
import io.swarmdns.authority.state.PlannedZones;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Finds the warnings about a zone as a whole. Blocks.
public record WholeZoneWarnings(AdminContext context, GroupContext group) {

  public static boolean isWholeZone(ZoneEdit edit) {
    return edit.hasCreate() || edit.hasOverlay() || edit.hasReplace();
  }

  /// Returns whether a change that needs no reservation of a name can have such warnings.
  public boolean concerns(Changeset changeset) {
    return changeset.getZonesList().stream().anyMatch(this::concerns);
  }

  private boolean concerns(ZoneEdit edit) {
    if (!isWholeZone(edit) && !edit.getRemove()) {
      return false;
    }
    var zone = ZoneLocator.parseOrigin(edit.getOrigin()).orElse(null);
    if (zone == null) {
      return false;
    }
    return edit.getRemove()
        ? !zone.isInDefaultView()
        : new ViewWarnings(context).concerns(zone)
            || context.parents().missingDelegation(zone).isPresent();
  }

  /// Returns the warnings that depend on the state before a change.
  public List<TextProblem> before(Changeset changeset) {
    var warnings = new ArrayList<TextProblem>();
    var settings = context.clusterSettings();
    for (var edit : changeset.getZonesList()) {
      var deleted = ZoneLocator.parseOrigin(edit.getOrigin()).filter(_ -> edit.getRemove());
      if (deleted.isPresent()) {
        warnings.addAll(new ViewWarnings(context).ofDeleting(deleted.get()));
        warnings.addAll(
            FindingCode.ZONE.ofEach(DelegationWarnings.ofDeleting(settings, deleted.get())));
      }
    }
    return warnings;
  }

  /// Returns the warnings that [#after] will report.
  ///
  /// @param remains see [DelegationWarnings#remaining]
  public List<TextProblem> ofProposed(
      PlannedZones plan, ZoneVersion zone, Predicate<Problem> remains) {
    var overlays = new ArrayList<ZoneVersion>();
    for (var id : plan.overlaysFollowing(zone.id())) {
      plan.find(id).orElseThrow().version(PlannedZone.Side.AFTER).ifPresent(overlays::add);
    }
    var warnings = new ArrayList<>(new ViewWarnings(context).ofProposed(zone, overlays));
    new ValidationWarnings(context)
        .ofProposed(zone)
        .filter(remains)
        .map(ProblemMessages::toFinding)
        .filter(ZoneVisibility.ofCaller(context)::shows)
        .ifPresent(warnings::add);
    return warnings;
  }

  /// Returns the warnings about a zone that was just created or imported.
  public List<TextProblem> after(EditOutcome outcome, ZoneId zone, Predicate<Problem> remains)
      throws InterruptedException {
    if (!(outcome instanceof EditOutcome.Committed committed)) {
      return List.of();
    }
    var ofViews = new ViewWarnings(context);
    if (committed.zones().isEmpty()) {
      return ofViews.ofUnchanged(zone);
    }
    var warnings = new ArrayList<TextProblem>();
    if (ofViews.concerns(zone)) {
      context.settings(group).awaitApplied(committed.index()); // The checks read the zone.
      warnings.addAll(ofViews.ofContent(zone));
    }
    new ValidationWarnings(context)
        .of(zone)
        .filter(remains)
        .map(ProblemMessages::toFinding)
        .filter(ZoneVisibility.ofCaller(context)::shows)
        .ifPresent(warnings::add);
    return warnings;
  }
}
