package io.swarmdns.admin.finding.change;

import io.grpc.Deadline;
import io.swarmdns.admin.lookup.NameLookups;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.CallExecutor;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.state.ChangeSources;
import io.swarmdns.authority.state.PlannedZone.Kind;
import io.swarmdns.authority.state.PlannedZones;
import io.swarmdns.authority.state.ZoneHistory;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.ZoneSerial;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/// Finds the [ChangeWarnings] of a request after its commit, so that the checks delay no other
/// change. The old versions are the current ones without the committed changes. Blocks.
public record CommitWarnings(AdminContext context, GroupContext group, NameLookups lookups) {
  /// The time to wait for this node's copy of the zones, and for the other placement groups. Tests
  /// raise the value, because their nodes share an overloaded machine.
  private static final Duration TIMEOUT =
      Duration.ofMillis(Long.getLong("swarmdns.check-millis", 2_000));

  private static final long POLL_MILLIS = 1;

  /// The request whose warnings are wanted.
  ///
  /// @param named the zones that the request names
  /// @param replaced the version of the only zone before an import, which the history does not keep
  ///   if the import replaces the whole zone
  public record Request(
      Set<ZoneId> named, ChangeWarnings.Input input, Optional<ZoneVersion> replaced) {}

  public List<TextProblem> of(Request request, EditOutcome.Committed committed)
      throws InterruptedException {
    var deadline = Deadline.after(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    while (group.log().status().appliedIndex() < committed.index()) {
      if (deadline.isExpired()) {
        return List.of(notChecked("this node has not applied it yet"));
      }
      Thread.sleep(POLL_MILLIS);
    }
    if (committed.repeated() && committed.zones().stream().anyMatch(this::hasChangedSince)) {
      return List.of(notChecked("the zone has changed again since the first attempt"));
    }
    var warnings = new ArrayList<TextProblem>();
    try (var plan = new PlannedZones(group.state())) {
      for (var zone : committed.zones()) {
        var id = ZoneId.parse(zone.getOrigin());
        boolean isKnown = zone.getRemoved() ? addDeleted(plan, id) : add(plan, request, id, zone);
        if (!isKnown && request.named().contains(id)) {
          warnings.add(notChecked("the earlier version of zone " + id + " is not kept"));
        }
      }
      new ChangeWarnings(context, lookups, Actor.ofCaller(context), Optional.of(deadline))
          .of(plan, request.input())
          .values()
          .forEach(warnings::addAll);
    } catch (RuntimeException e) {
      // The change must still be reported as committed.
      warnings.add(notChecked(String.valueOf(CallExecutor.status(e).getDescription())));
    }
    return warnings;
  }

  private boolean hasChangedSince(ZoneSerial result) {
    return group.state().history(ZoneId.parse(result.getOrigin())).orElse(List.of()).stream()
        .takeWhile(step -> step.getAfter().getSerial() != result.getSerial())
        .anyMatch(step -> !ChangeSources.isByCluster(step));
  }

  private boolean addDeleted(PlannedZones plan, ZoneId id) {
    try (var deleted = group.state().leaseDeleted(id).orElse(null)) {
      if (deleted != null) {
        plan.addVersions(id, Kind.DELETED, deleted.get(), null);
      }
      return deleted != null;
    }
  }

  /// Returns false if the old version is unknown.
  private boolean add(PlannedZones plan, Request request, ZoneId id, ZoneSerial result) {
    var history = group.state().history(id).orElse(List.of());
    var step =
        history.stream()
            .filter(each -> each.getAfter().getSerial() == result.getSerial())
            .filter(each -> !ZoneHistory.keepsRecords(each))
            .findFirst()
            .orElse(null);
    try (var current = group.store().lease(id).orElse(null)) {
      if (step == null || current == null) {
        return false;
      }
      var kind = request.named().contains(id) ? Kind.CHANGED : Kind.INHERITED;
      // The history of a deleted zone continues when a zone of its name is created.
      int earlier = history.indexOf(step) + 1;
      if (!step.hasBefore() || (earlier < history.size() && history.get(earlier).getDeleted())) {
        plan.addVersions(id, Kind.CREATED, null, current.get());
      } else if (step.hasChanges()) {
        addCommitted(plan, kind, current.get(), step);

      } else if (kind == Kind.CHANGED && request.replaced().isPresent()) {
        plan.addVersions(id, kind, request.replaced().get(), current.get());
      } else {
        return false;
      }
      for (var twin : context.clusterSettings().twins(id)) {
        addOverlay(plan, request, twin, step);
      }
      return true;
    }
  }

  private void addCommitted(PlannedZones plan, Kind kind, ZoneVersion current, HistoryRecord step) {
    var automatic =
        group.state().history(current.id()).orElse(List.of()).stream()
            .takeWhile(each -> !each.getAfter().equals(step.getAfter()))
            .filter(HistoryRecord::getAutomatic)
            .flatMap(each -> changes(each).stream())
            .toList();
    plan.addCommitted(kind, current, changes(step), automatic);
  }

  private static List<RRsetChange> changes(HistoryRecord step) {
    return ZoneMessages.changes(step.getChanges().getChangesList());
  }

  /// The outcome omits the overlays that follow a base zone, either in its commit or later.
  private void addOverlay(PlannedZones plan, Request request, ZoneId id, HistoryRecord ofBase) {
    try (var overlay = group.store().lease(id).orElse(null)) {
      if (overlay == null || !overlay.get().isOverlay() || request.named().contains(id)) {
        return;
      }
      var step =
          group.state().history(id).orElse(List.of()).stream()
              .filter(
                  each -> each.hasChanges() && each.getRequestId().equals(ofBase.getRequestId()))
              .findFirst();
      if (step.isPresent()) {
        addCommitted(plan, Kind.INHERITED, overlay.get(), step.get());
      } else if (request.input() == ChangeWarnings.Input.ZONE_FILE) {
        plan.addRebuiltOverlay(overlay.get());
      }
    }
  }

  private static TextProblem notChecked(String reason) {
    return FindingCode.NOT_CHECKED.remark(
        "the change is committed, but was not checked for mistakes: " + reason);
  }
}
