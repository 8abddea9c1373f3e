package io.swarmdns.admin.finding;

import io.swarmdns.admin.lookup.ClusterView;
import io.swarmdns.admin.lookup.PlannedReferences;
import io.swarmdns.admin.lookup.StoredNames;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.authority.state.PlannedZone;
import io.swarmdns.authority.state.PlannedZone.Side;
import io.swarmdns.authority.state.PlannedZones;
import io.swarmdns.proto.ZoneFinding;
import io.swarmdns.proto.ZoneFinding.Severity;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/// The findings that a request adds: the [ZoneChecker] checks the affected names before and after
/// the request. Blocks; not thread-safe.
public final class NewFindings {
  private static final int EACH_MAX = 10_000;

  private final AdminContext context;
  private final PlannedZones plan;
  private final PlannedReferences references;
  private final Predicate<ZoneId> isReadable;
  private final ClusterView before;
  private final ClusterView after;

  /// @param gained the findings that `zone check` would gain, by zone, with the errors first
  /// @param newErrors the errors among them whose RRsets had no error with the same cause
  /// @param limits the reasons why findings may be missing
  public record Result(
      Map<ZoneId, List<CheckFinding>> gained, List<CheckFinding> newErrors, Set<String> limits) {}

  /// @param isReadable selects the zones that the author may read. Of the other zones, only those
  ///   that the request names are checked.
  public NewFindings(
      StoredNames stored,
      PlannedZones plan,
      PlannedReferences references,
      Predicate<ZoneId> isReadable) {
    this.plan = plan;
    this.references = references;
    this.isReadable = isReadable;
    context = stored.context();
    before = new ClusterView(stored, plan, Side.BEFORE, isReadable);
    after = new ClusterView(stored, plan, Side.AFTER, isReadable);
  }

  public ClusterView view(Side side) {
    return side == Side.BEFORE ? before : after;
  }

  /// Checks everything that the request affects.
  public Result ofRequest() {
    var affected = new AffectedNames(context, plan, references);
    boolean deletesRecords = false;
    for (var zone : plan.zones()) {
      if (!zone.exists(Side.BEFORE) || !zone.exists(Side.AFTER)) {
        affected.addZone(zone);
      }
      if (!zone.exists(Side.AFTER)) {
        deletesRecords = true;
      } else if (zone.isTooLarge()) {
        addSizeLimit(zone, affected);
      } else if (zone.exists(Side.BEFORE)) {
        affected.addChanges(zone, zone.changes());
        affected.addChanges(zone, inheritedChanges(zone));
        deletesRecords |= zone.changes().stream().anyMatch(change -> change.after() == null);
      } else {
        zone.changes().forEach(change -> affected.addOwner(zone.id(), change.owner()));
      }
    }
    affected.followReferences();
    // The remark would otherwise accompany every change in a cluster with one large zone.
    if (affected.hasUnsearchedZones && deletesRecords) {
      affected.limits.add("some zones are too large to be searched for references");
    }
    return compare(affected);
  }

  /// The edit of an overlay lacks the changes that it inherits from the same request.
  private List<RRsetChange> inheritedChanges(PlannedZone zone) {
    if (zone.kind() != PlannedZone.Kind.CHANGED
        || zone.version(Side.AFTER).filter(ZoneVersion::isOverlay).isEmpty()) {
      return List.of();
    }
    return plan.find(ZoneId.of(zone.id().origin())).map(PlannedZone::changes).orElse(List.of());
  }

  private static void addSizeLimit(PlannedZone zone, AffectedNames affected) {
    if (zone.kind() != PlannedZone.Kind.INHERITED) {
      affected.limits.add(
          "the change is too large to be checked for mistakes; run swarmctl zone check "
              + ShellCommand.word(zone.id()));
    }
  }

  /// Checks some changed RRsets of one zone, and the SPF records that include them.
  public Result ofRRsets(PlannedZone zone, List<RRsetChange> changes) {
    var affected = new AffectedNames(context, plan, references);
    changes.forEach(change -> affected.addOwner(zone.id(), change.owner()));
    affected.addChanges(zone, changes.stream().filter(it -> it.type() == RrType.TXT).toList());
    affected.followReferences();
    return compare(affected);
  }

  private Result compare(AffectedNames affected) {
    var result = new Result(new LinkedHashMap<>(), new ArrayList<>(), affected.limits);
    affected.inPlannedZones.forEach((id, names) -> {
      var zone = plan.find(id).orElseThrow();
      if (zone.kind() != PlannedZone.Kind.INHERITED || isReadable.test(id)) {
        compare(
            id,
            (checker, side) ->
                zone.version(side).ifPresent(version -> checker.checkNames(version, names)),
            result);
      }
    });
    affected.inOtherZones.forEach((id, records) -> {
      if (isReadable.test(id)) {
        compare(id, (checker, _) -> checker.checkReferences(records), result);
      }
    });
    result.gained().values().stream()
        .flatMap(List::stream)
        .flatMap(finding -> finding.target().stream())
        .filter(affected.truncated::contains)
        .findFirst()
        .ifPresent(name ->
            result
                .limits()
                .add(
                    "further records refer to %s; list them with swarmctl zone check"
                        .formatted(name)));
    return result;
  }

  private void compare(ZoneId zone, BiConsumer<ZoneChecker, Side> check, Result result) {
    var next = run(zone, check, Side.AFTER);
    if (next.all().isEmpty()) {
      return;
    }
    var old = run(zone, check, Side.BEFORE);
    if (old.hasMore() || next.hasMore()) {
      result.limits().add("zone " + zone + " has too many findings to tell which are new");
    }
    var oldMessages = new HashSet<ZoneFinding>();
    var oldErrors = new HashSet<CheckFinding.Cause>();
    for (var finding : old.all()) {
      oldMessages.add(withoutAdvice(finding));
      if (finding.isError()) {
        oldErrors.add(finding.cause());
      }
    }
    for (var finding : next.all()) {
      if (finding.message().getSeverity() == Severity.UNKNOWN) {
        result.limits().add(finding.message().getMessage());
      } else if (!oldMessages.contains(withoutAdvice(finding))) {
        result.gained().computeIfAbsent(zone, _ -> new ArrayList<>()).add(finding);
        if (finding.isError() && !oldErrors.contains(finding.cause())) {
          result.newErrors().add(finding);
        }
      }
    }
  }

  /// A finding is not new if only its advice differs.
  private static ZoneFinding withoutAdvice(CheckFinding finding) {
    return finding.message().toBuilder().clearAdvice().build();
  }

  private FindingList run(ZoneId zone, BiConsumer<ZoneChecker, Side> check, Side side) {
    var findings = new FindingList(zone, EACH_MAX);
    check.accept(
        new ZoneChecker(view(side), context.state().hasher(), OutsideHosts.NONE, findings), side);
    return findings;
  }
}
