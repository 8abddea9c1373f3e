package io.swarmdns.admin.timed;

import io.swarmdns.admin.finding.guard.PlanReview;
import io.swarmdns.admin.lookup.StoredNames;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.ReplyBudget;
import io.swarmdns.authority.state.PlannedZones;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.timed.TimedChange;
import io.swarmdns.authority.timed.TimedChangeReport;
import io.swarmdns.authority.timed.TimedNotes;
import io.swarmdns.authority.timed.TimedSteps;
import io.swarmdns.authority.timed.forecast.RelatedChanges;
import io.swarmdns.authority.timed.forecast.StepForecast;
import io.swarmdns.authority.timed.forecast.StepJudge;
import io.swarmdns.proto.ListTimedChangesRequest;
import io.swarmdns.proto.TimedChangeInfo;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;

/// Reads timed changes from this node or from another holder. Blocks.
public record TimedChangeLookup(AdminContext context) {

  /// Rejects an operation that would make a zone read-only, because its timed changes could then
  /// neither run nor be cancelled.
  public void requireNone(ZoneId zone) {
    var cluster = context.clusterSettings();
    var number = context.locator().groupOf(zone);
    if (number.isEmpty() || cluster.primarySource(zone).isPresent()) {
      return;
    }
    var request = ListTimedChangesRequest.newBuilder().setOrigin(zone.toString()).build();
    var changes =
        context
            .groups()
            .apply(number.getAsInt())
            .map(group -> inZone(group, zone))
            .orElseGet(() -> atHolder(number.getAsInt(), request, _ -> {}));
    if (!changes.isEmpty()) {
      throw Arguments.failedPrecondition(
          "zone %s has timed changes, which could no longer run; confirm or cancel them first, see swarmctl change list %1$s"
              .formatted(ShellCommand.word(zone)));
    }
  }

  /// @param onReceived receives the size of each message
  List<TimedChangeInfo> atHolder(
      int group, ListTimedChangesRequest request, LongConsumer onReceived) {
    return context
        .remoteGroups()
        .call(
            group,
            admin -> {
              var changes = new ArrayList<TimedChangeInfo>();
              admin
                  .listTimedChanges(request)
                  .forEachRemaining(piece -> {
                    onReceived.accept(piece.getSerializedSize());
                    changes.addAll(piece.getChangesList());
                  });
              return changes;
            });
  }

  /// Returns the timed changes of a zone, without a preview of their steps.
  List<TimedChangeInfo> inZone(GroupContext group, ZoneId id) {
    try (var zone = group.store().lease(id).orElse(null)) {
      return zone == null
          ? List.of()
          : describe(zone.get(), TimedNotes.changes(zone.get().notes()), Map.of());
    }
  }

  /// Like [#inZone], with the reasons why changes will stop. Adds the result to the reservation.
  List<TimedChangeInfo> withForecast(
      GroupContext group, ZoneId id, StoredNames stored, ReplyBudget.Reservation memory)
      throws InterruptedException {
    try (var zone = group.store().lease(id).orElse(null);
        var request = new PlannedZones(group.state())) {
      if (zone == null) {
        return List.of();
      }
      long storedBytes = TimedNotes.storedBytes(zone.get().notes());
      memory.add(storedBytes);
      var changes = TimedNotes.changes(zone.get().notes());
      var judge =
          new StepJudge(
              group.state(),
              plan -> new PlanReview(stored, plan, id::equals),
              context.clock().millis());
      var obstacles =
          new StepForecast(judge, request, zone.get())
              .obstacles(new RelatedChanges(id.origin(), changes), changes);
      var described = describe(zone.get(), changes, obstacles);
      memory.add(
          described.stream().mapToLong(TimedChangeInfo::getSerializedSize).sum() - storedBytes);
      return described;
    }
  }

  private List<TimedChangeInfo> describe(
      ZoneVersion zone, List<TimedChange> changes, Map<String, String> obstacles) {
    var steps = new TimedSteps(zone, context.state().hasher());
    var all = new ArrayList<TimedChangeInfo>();
    for (var change : changes) {
      var info = new TimedChangeReport(zone.id(), steps.withPresentTtls(change)).info();
      Optional.ofNullable(obstacles.get(change.id())).ifPresent(info::setProblem);
      all.add(info.build());
    }
    return all;
  }
}
