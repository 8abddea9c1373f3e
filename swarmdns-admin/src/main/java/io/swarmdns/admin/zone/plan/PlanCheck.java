package io.swarmdns.admin.zone.plan;

import io.swarmdns.admin.finding.change.ChangeWarnings;
import io.swarmdns.admin.finding.guard.EffectPreview;
import io.swarmdns.admin.lookup.RemoteZoneReader;
import io.swarmdns.admin.lookup.StoredNames;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.zone.GroupHandlerRegistry;
import io.swarmdns.admin.zone.edit.ImportAssumptions;
import io.swarmdns.admin.zone.edit.ZoneDifferences;
import io.swarmdns.authority.settings.AssumedSettings;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.authority.state.PlannedZone.Kind;
import io.swarmdns.authority.state.PlannedZone.Side;
import io.swarmdns.authority.state.PlannedZones;
import io.swarmdns.peer.channel.ResponseStream;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.ZoneDifference;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Judges the zones of a plan that this node holds, as if the whole plan were one change. The
/// client repeats the call for the other placement groups. Each instance serves one call. Blocks.
final class PlanCheck {
  /// The limit on the records of the zones that are copied from other nodes.
  private static final int COPIED_RECORDS_MAX = 1_000_000;

  private final AdminContext context;
  private final GroupHandlerRegistry groups;
  private final Actor actor;
  private int copiedRecords;

  /// A zone that this node judges.
  private record Local(ZoneId id, ZoneDifference difference, GroupContents state) {}

  PlanCheck(AdminContext context, GroupHandlerRegistry groups, Actor actor) {
    this.context = context;
    this.groups = groups;
    this.actor = actor;
  }

  void run(
      List<ZoneDifference> differences, List<Setting> planned, ResponseStream<PlanPiece> responses)
      throws InterruptedException {
    var assumed = new ImportAssumptions(context.clusterSettings(), actor).addAll(planned);
    for (var difference : differences) {
      assumed.add(
          Arguments.zone(difference.getOrigin()),
          ZoneDifferences.header(difference),
          difference.getIsNew());
    }
    var _ =
        AssumedSettings.during(
            assumed.settings(),
            () -> {
              judge(differences, responses);
              return true;
            });
  }

  private void judge(List<ZoneDifference> differences, ResponseStream<PlanPiece> responses)
      throws InterruptedException {
    try (var plan = new PlannedZones(context.state())) {
      var locals = new ArrayList<Local>();
      for (var difference : differences) {
        add(plan, difference).ifPresent(locals::add);
      }
      var order =
          new CommitOrder(
              new StoredNames(context, groups.lookups(), Optional.empty()),
              plan,
              actor.scope().readable(context.clusterSettings(), actor.apiKey()));
      plan.addInheritance();
      var warnings =
          new ChangeWarnings(context, groups.lookups(), actor)
              .of(plan, ChangeWarnings.Input.ZONE_FILE);
      var effects = new EffectPreview(context, groups.lookups(), actor, plan);
      for (var local : locals) {
        var zone = plan.find(local.id()).orElseThrow();
        var summary =
            PlanSummary.newBuilder()
                .setOrigin(local.id().toString())
                .setFromSerial(zone.version(Side.BEFORE).map(ZoneVersion::serial).orElse(0))
                .addAllWarnings(ChangeWarnings.withOverlays(plan, warnings, local.id()));
        var author = EffectPreview.author(actor, ZoneDifferences.header(local.difference()));
        effects.judge(local.state(), zone, author).addTo(summary);
        order.before(local.id()).forEach(earlier -> summary.addDependsOn(earlier.toString()));
        responses.sendBlocking(PlanPiece.newBuilder().setSummary(summary).build());
      }
    } catch (IllegalArgumentException e) {
      throw Arguments.invalid("the plan is invalid: " + e.getMessage());
    }
    responses.complete();
  }

  private Optional<Local> add(PlannedZones plan, ZoneDifference difference) {
    var id = actor.requireZone(difference.getOrigin());
    if (plan.find(id).isPresent()) {
      throw Arguments.invalid("zone " + id + " occurs twice in the plan");
    }
    var changes = ZoneDifferences.decode(id, difference);
    var group = context.locator().groupOf(id);
    if (group.isPresent() == difference.getIsNew()) {
      throw Arguments.failedPrecondition(
          "zone " + id + " was created or deleted during the preview; repeat the command");
    }
    var kind = difference.getIsNew() ? Kind.CREATED : Kind.CHANGED;
    var handlers = groups.find(group.orElse(difference.getGroup()));
    if (handlers.isPresent()) {
      plan.addEdit(id, kind, changes);
    } else {
      plan.addForeignEdit(id, kind, changes, () -> copy(id));
    }
    return handlers.map(held -> new Local(id, difference, held.group().state()));
  }

  private Optional<ZoneVersion> copy(ZoneId id) {
    if (copiedRecords > COPIED_RECORDS_MAX) {
      return Optional.empty();
    }
    var copy = new RemoteZoneReader(context).read(id);
    copiedRecords += copy.map(ZoneVersion::recordCount).orElse(0);
    return copy;
  }
}
