package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.bulk.BatchRunner;
import io.swarmdns.ctl.bulk.BulkReport;
import io.swarmdns.ctl.bulk.ZonesOption;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.BatchItem;
import io.swarmdns.proto.ListGroupsRequest;
import io.swarmdns.proto.MoveZoneRequest;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "move",
    description = "Moves a zone to another placement group.",
    preprocessor = ZonesOption.ZonePlaceholder.class,
    footer = {
      "",
      "Queries are answered throughout the move. Changes are delayed briefly,"
          + " but none is lost. The zone keeps its records, its serial and its most"
          + " recent history. The cluster completes the move even if the command"
          + " is interrupted or a node fails.",
      "",
      "Examples:",
      "  swarmctl zone move example.org 3",
      "  swarmctl zone move --zones '*.example' 3",
      "  swarmctl zone move example.org 0   # to every node"
    })
final class ZoneMoveCommand extends SwarmCommand {
  /// The timeout of a move, chosen to exceed the time needed to move the largest zones.
  private static final long TIMEOUT_MINUTES = 10;

  @Mixin private ZoneArgument zone = new ZoneArgument();
  @Mixin private ZonesOption zonesOption = new ZonesOption();

  @Parameters(
      index = "1",
      paramLabel = "GROUP",
      description = "Number of the target placement group; see swarmctl group list.")
  private int group;

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
    var there = "in placement group " + Integer.toUnsignedString(group);
    if (!zonesOption.isGiven()) {
      move(session, zone.id());
      session.done(zone.id() + " is " + there);
      return ExitCode.DONE;
    }
    var zones = zonesOption.zones(session, zone.view());
    requireGroup(session);
    var report = new BulkReport(session);
    BatchRunner.run(
        session,
        "moved",
        zones.size(),
        zones.iterator(),
        origin -> BatchItem.newBuilder().setMoveZone(request(origin)).build(),
        (origin, result) ->
            report.add(
                origin,
                () -> {
                  if (result.isEmpty()) {
                    move(session, origin);
                  }
                  return BulkReport.ZoneResult.DONE;
                }));
    return report.finish(there);
  }

  /// Checks once that the group exists, instead of failing for every zone.
  private void requireGroup(CommandSession session) throws InterruptedException {
    var all =
        session.cluster().call(admin -> admin.listGroups(ListGroupsRequest.getDefaultInstance()));
    if (all.getGroupsList().stream().noneMatch(each -> each.getGroup() == group)) {
      throw CommandFailure.refused(
          "placement group "
              + Integer.toUnsignedString(group)
              + " does not exist; see swarmctl group list");
    }
  }

  private MoveZoneRequest request(String origin) {
    return MoveZoneRequest.newBuilder().setOrigin(origin).setGroup(group).build();
  }

  private void move(CommandSession session, String origin) throws InterruptedException {
    session
        .cluster()
        .call(admin ->
            admin.withDeadlineAfter(TIMEOUT_MINUTES, TimeUnit.MINUTES).moveZone(request(origin)));
  }
}
