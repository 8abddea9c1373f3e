package io.swarmdns.admin.zone.edit;

import io.swarmdns.admin.guard.LostTargets;
import io.swarmdns.admin.guard.PlanReview;
import io.swarmdns.admin.lookup.NameLookups;
import io.swarmdns.admin.lookup.StoredNames;
import io.swarmdns.admin.rpc.Diagnostics;
import io.swarmdns.authority.guard.EffectText;
import io.swarmdns.authority.state.PlannedZone;
import io.swarmdns.authority.state.PlannedZone.Side;
import io.swarmdns.authority.state.PlannedZones;
import io.swarmdns.authority.timed.TimedChange;
import io.swarmdns.authority.timed.TimedNotes;
import io.swarmdns.authority.timed.TimedWarnings;
import io.swarmdns.authority.timed.forecast.RelatedChanges;
import io.swarmdns.authority.timed.forecast.StepForecast;
import io.swarmdns.authority.timed.forecast.StepJudge;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.RRsetChange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// Finds the warnings about the future steps of timed changes that a request affects. Blocks; not
/// thread-safe.
///
/// @param isReadable selects the zones whose records the author may read
public record StepWarnings(StoredNames stored, PlannedZones plan, Predicate<ZoneId> isReadable) {
  private static final int LISTED_MAX = 20;

  /// Returns a warning for each timed change of the zone that will stop, by its ID.
  public Map<String, TextProblem> ofDoomedSteps(PlannedZone zone) throws InterruptedException {
    var warnings = new LinkedHashMap<String, TextProblem>();
    var after = zone.version(Side.AFTER).orElse(null);
    var changes = after == null ? List.<TimedChange>of() : TimedNotes.changes(after.notes());
    if (after == null || changes.isEmpty()) {
      return warnings;
    }
    var edit = new ArrayList<>(zone.changes());
    zone.edit()
        .ifPresent(
            all -> all.stream().filter(it -> NoteKind.TIMED.has(it.type())).forEach(edit::add));
    var related = new RelatedChanges(after.origin(), changes);
    var context = stored.context();
    var judge =
        new StepJudge(
            plan.state(),
            future -> new PlanReview(stored, future, zone.id()::equals),
            context.clock().millis());
    var obstacles =
        new StepForecast(judge, plan, after).obstacles(related, related.affectedBy(edit));
    var timed = new TimedWarnings(after, context.state().hasher());
    for (var change : changes) {
      var reason = obstacles.get(change.id());
      if (reason != null && warnings.size() < LISTED_MAX) {
        if (isReadable.test(zone.id())) {
          warnings.put(change.id(), timed.willStop(change, reason));
        } else {
          withinEdit(change, edit)
              .ifPresent(part ->
                  warnings.put(change.id(), timed.willStop(part, "its records were changed")));
        }
      }
    }
    return warnings;
  }

  /// A key that is limited to some names must not learn about the other records of its zone.
  private static Optional<TimedChange> withinEdit(TimedChange change, List<RRsetChange> edit) {
    return change.rrsets().stream()
        .filter(rrset ->
            edit.stream()
                .anyMatch(it -> it.owner().equals(rrset.owner()) && it.type() == rrset.type()))
        .findFirst()
        .map(rrset -> new TimedChange(change.header(), List.of(rrset)));
  }

  /// Returns the warnings about the records that timed changes will write, and whose targets the
  /// request deletes.
  List<TextProblem> ofPendingTargets(PlannedZone zone) {
    return new LostTargets(stored, plan)
            .of(
                zone.id(),
                zone.changes().stream()
                    .filter(it -> it.after() == null)
                    .limit(NameLookups.NAMES_MAX)
                    .toList(),
                0)
            .stream()
            .filter(user ->
                !user.getTimedChange().isEmpty() && isReadable.test(ZoneId.parse(user.getZone())))
            .limit(LISTED_MAX)
            .map(user ->
                Diagnostics.about(
                        TimedWarnings.CODE,
                        zone.id(),
                        "%s: this change removes the target of %s"
                            .formatted(user.getTarget(), EffectText.of(user)))
                    .setOwner(user.getTarget())
                    .setAdvice("see swarmctl change list " + user.getZone())
                    .build())
            .toList();
  }
}
