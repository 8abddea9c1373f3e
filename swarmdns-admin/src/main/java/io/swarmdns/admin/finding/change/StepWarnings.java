package io.swarmdns.admin.finding.change;

import io.swarmdns.admin.finding.guard.LostTargets;
import io.swarmdns.admin.finding.guard.PlanReview;
import io.swarmdns.admin.lookup.ClusterView;
import io.swarmdns.admin.lookup.NameLookups;
import io.swarmdns.admin.lookup.StoredNames;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.guard.Dependencies;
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
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.ZoneNotes;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RecordTypes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the warnings about the future steps of timed changes that a request affects. Blocks; not
/// thread-safe.
///
/// @param isReadable selects the zones whose records the author may read
public record StepWarnings(StoredNames stored, PlannedZones plan, Predicate<ZoneId> isReadable) {
  private static final int LISTED_MAX = 20;

  /// Returns a warning for each timed change of the zone that will now stop, by its ID. A change
  /// that would stop anyway gets one only if the request writes its RRsets.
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
    var earlier =
        obstacles.isEmpty()
            ? Set.<String>of()
            : doomedBefore(judge, after, edit, obstacles.keySet());
    var timed = new TimedWarnings(after, context.state().hasher());
    for (var change : changes) {
      var reason = obstacles.get(change.id());
      var written = withinEdit(change, edit);
      if (reason == null
          || warnings.size() == LISTED_MAX
          || (written.isEmpty() && earlier.contains(change.id()))) {
        continue;
      }
      if (isReadable.test(zone.id())) {
        warnings.put(change.id(), timed.willStop(change, reason));
      } else {
        // A key that is limited to some names must not learn about the other records of its zone.
        written.ifPresent(
            part -> warnings.put(change.id(), timed.willStop(part, "its records were changed")));
      }
    }
    return warnings;
  }

  /// Selects the timed changes that would also stop without the edit.
  private Set<String> doomedBefore(
      StepJudge judge, ZoneVersion after, List<RRsetChange> edit, Set<String> ids)
      throws InterruptedException {
    try (var reverted = plan.then(after, edit.stream().map(RRsetChange::inverted).toList())) {
      var before = reverted.find(after.id()).orElseThrow().version(Side.AFTER).orElseThrow();
      var changes = TimedNotes.changes(before.notes());
      var wanted = changes.stream().filter(change -> ids.contains(change.id())).toList();
      return new StepForecast(judge, reverted, before)
          .obstacles(new RelatedChanges(before.origin(), changes), wanted)
          .keySet();
    }
  }

  /// Reduces a timed change to an RRset that the edit writes.
  private static Optional<TimedChange> withinEdit(TimedChange change, List<RRsetChange> edit) {
    return change.rrsets().stream()
        .filter(rrset ->
            edit.stream()
                .anyMatch(it -> it.owner().equals(rrset.owner()) && it.type() == rrset.type()))
        .findFirst()
        .map(rrset -> new TimedChange(change.header(), List.of(rrset)));
  }

  /// Returns the warnings about the timed changes that a restore brings back as stopped ones.
  List<TextProblem> ofReturnedChanges(PlannedZone zone) {
    var after = zone.version(Side.AFTER).orElse(null);
    if (after == null || !isReadable.test(zone.id())) {
      return List.of();
    }
    var notesBefore = zone.version(Side.BEFORE).map(ZoneVersion::notes).orElse(ZoneNotes.NONE);
    var stoppedBefore =
        stoppedChanges(notesBefore).map(TimedChange::id).collect(Collectors.toSet());
    return stoppedChanges(after.notes())
        .filter(change -> !stoppedBefore.contains(change.id()))
        .limit(LISTED_MAX)
        .map(new TimedWarnings(after, stored.context().state().hasher())::stopped)
        .toList();
  }

  private static Stream<TimedChange> stoppedChanges(ZoneNotes notes) {
    return TimedNotes.changes(notes).stream().filter(TimedChange::isStopped);
  }

  /// Returns the warnings about new references that will stop a revert in another zone.
  List<TextProblem> ofTemporaryTargets(PlannedZone zone) {
    var notes = zone.version(Side.AFTER).map(ZoneVersion::notes).orElse(ZoneNotes.NONE);
    var users =
        zone.changes().stream()
            .filter(
                change -> !notes.at(change.owner()).containsKey(NoteKind.TIMED.on(change.type())))
            .flatMap(change -> Dependencies.added(change).stream())
            .filter(user -> !user.isAcmeChallenge() && user.type() != RrType.TXT)
            .limit(NameLookups.NAMES_MAX)
            .toList();
    var view = new ClusterView(stored, plan, Side.AFTER, isReadable);
    var warnings = new ArrayList<TextProblem>();
    for (var user : users) {
      var expiry = view.temporary(zone.id(), user.target()).orElse(null);
      if (expiry == null || warnings.size() == LISTED_MAX) {
        continue;
      }
      var other = ZoneId.parse(expiry.getZone());
      if (plan.find(other).isEmpty() && isReadable.test(other)) {
        var message =
            "%s: the target %s is temporary until %s, so timed change %s of zone %s will stop"
                .formatted(
                    user.owner(),
                    user.target(),
                    TimedChange.time(expiry.getRevertMillis()),
                    expiry.getTimedChange(),
                    other);
        warnings.add(
            FindingCode.TIMED_CHANGE
                .about(zone.id(), message)
                .setOwner(user.owner().toString())
                .setType(RecordTypes.name(user.type()))
                .setAdvice(
                    "to keep the target, run: swarmctl change confirm %s %s"
                        .formatted(
                            ShellCommand.word(other), ShellCommand.word(expiry.getTimedChange())))
                .build());
      }
    }
    return warnings;
  }

  /// Returns the warnings about overrides that copy the timed records of their base zone.
  List<TextProblem> ofOverrides(PlannedZone zone) {
    var overlay = zone.version(Side.AFTER).filter(ZoneVersion::isOverlay).orElse(null);
    var state = stored.context().state();
    try (var base =
        overlay == null ? null : state.leaseInAnyGroup(ZoneId.of(overlay.origin())).orElse(null)) {
      return overlay == null || base == null
          ? List.of()
          : new TimedWarnings(overlay, state.hasher())
              .ofOverrides(zone.changes(), base.get().notes());
    }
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
                FindingCode.TIMED_CHANGE
                    .about(
                        zone.id(),
                        "%s: this change removes the target of %s"
                            .formatted(user.getTarget(), EffectText.of(user)))
                    .setOwner(user.getTarget())
                    .setAdvice("see swarmctl change list " + ShellCommand.word(user.getZone()))
                    .build())
            .toList();
  }
}
