package io.swarmdns.admin.zone;

import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.RrsigLookup;
import io.swarmdns.gossip.channel.ResponseStream;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.zone.memory.Lease;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.Proposal;
import io.swarmdns.zone.store.ZoneResult;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.Map;
import java.util.Objects;

/// Tells what an edit would change, and changes nothing. Blocks.
public record EditPlanHandler(GroupContext group) {
  /// Of one zone.
  private record ZonePlan(PlanSummary.Builder summary, PlanBuilder lines) {}

  public void run(Actor actor, Changeset changeset, ResponseStream<PlanPiece> responses)
      throws InterruptedException {
    var plans = new ArrayList<ZonePlan>();
    var refused =
        group
            .preview()
            .preview(
                changeset,
                actor.author(),
                actor.scope(),
                proposal ->
                    proposal.results().forEach(result -> plans.add(plan(result, proposal))));
    if (refused.isPresent()) {
      responses.complete(PlanPiece.newBuilder().setRefused(refused.get()).build());
      return;
    }
    for (var zone : changeset.getZonesList()) {
      var origin = Arguments.origin(zone.getOrigin());
      if (plans.stream().noneMatch(plan -> plan.summary.getOrigin().equals(origin.toString()))) {
        plans.add(emptyPlan(origin));
      }
    }
    for (var plan : plans) {
      plan.lines.send(plan.summary, responses);
    }
    responses.complete();
  }

  private ZonePlan emptyPlan(DomainName origin) {
    int serial = group.store().lease(origin).map(EditPlanHandler::serial).orElse(0);
    return new ZonePlan(
        summary(origin).setFromSerial(serial).setToSerial(serial),
        new PlanBuilder(_ -> Map.of(), _ -> Map.of()));
  }

  private static int serial(Lease<ZoneVersion> lease) {
    try (lease) {
      return lease.get().serial();
    }
  }

  private static PlanSummary.Builder summary(DomainName origin) {
    return PlanSummary.newBuilder().setOrigin(origin.toString());
  }

  private ZonePlan plan(ZoneResult result, Proposal proposal) {
    var summary = summary(result.origin());
    var predecessor = result.predecessor();
    var successor = result.successor();
    summary
        .setZoneIsNew(predecessor == null)
        .setFromSerial(predecessor == null ? 0 : predecessor.serial())
        .setToSerial(successor == null ? 0 : successor.serial());
    return switch (result) {
      case ZoneResult.Edited(var origin, var _, var _, var all) -> {
        var changes = group.state().withoutDnssec(origin, all);
        var after = Objects.requireNonNull(proposal.version(origin));
        summary.addAllWarnings(ChangeWarnings.of(after, group.store().hasher(), changes));
        yield new ZonePlan(
            summary, PlanBuilder.of(changes, signed -> RrsigLookup.rrsetsAt(after, signed)));
      }
      case ZoneResult.Replaced(var _, var _, var version) ->
          new ZonePlan(summary, PlanBuilder.ofNewZone(version));
      case ZoneResult.Removed(var origin, var _) -> new ZonePlan(summary, deletionPlan(origin));
    };
  }

  private PlanBuilder deletionPlan(DomainName origin) {
    try (var held = group.store().lease(origin).orElseThrow()) {
      return PlanBuilder.ofDeletedZone(held.get());
    }
  }
}
