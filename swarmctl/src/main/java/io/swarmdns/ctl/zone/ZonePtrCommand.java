package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.edit.EditOptions;
import io.swarmdns.ctl.edit.EditRunner;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.Operations;
import io.swarmdns.proto.PtrSources;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneRequest;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `swarmctl zone ptr`: automatic PTR records.
@Command(
    name = "ptr",
    description = "Makes a reverse zone follow the A and AAAA records of other zones.",
    footer = {
      "",
      "The cluster adds and removes PTR records within seconds. A PTR or CNAME record that was"
          + " entered by hand takes precedence. Exports and record listings omit the automatic records;"
          + " swarmctl zone show lists the followed zones.",
      "",
      "Examples:",
      "  swarmctl zone ptr 2.0.192.in-addr.arpa --from example.org --from example.net",
      "  swarmctl zone ptr 10.in-addr.arpa --view office --from corp.example..office",
      "  swarmctl zone ptr 2.0.192.in-addr.arpa --off"
    })
final class ZonePtrCommand extends SwarmCommand {
  @Mixin private ZoneArgument zone = new ZoneArgument();
  @Mixin private EditOptions edit = new EditOptions();

  @Option(
      names = "--from",
      paramLabel = "FORWARD",
      split = ",",
      description =
          "A forward zone; write NAME..VIEW for a zone in a view. Repeatable. Replaces the earlier list.")
  private List<String> from = new ArrayList<>();

  @Option(names = "--off", description = "Remove all automatic PTR records.")
  private boolean off;

  @Option(
      names = "--network",
      paramLabel = "NETWORK",
      description =
          "The addresses of a classless zone (RFC 2317) whose name does not state them, such as 192.0.2.128/26.")
  private String network = "";

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    if (off != from.isEmpty()) {
      throw CommandFailure.usage("specify either --from FORWARD or --off");
    }
    if (off && !network.isEmpty()) {
      throw CommandFailure.usage("--network requires --from");
    }
    var sources = PtrSources.newBuilder().setNetwork(network);
    for (var typed : from) {
      // The cluster accepts a zone that does not exist, because a followed zone can be deleted.
      var request = ZoneRequest.newBuilder().setOrigin(ZoneOrigins.id(typed)).build();
      sources.addZones(session.cluster().call(admin -> admin.getZone(request)).getOrigin());
    }
    var operations =
        Operations.newBuilder().addOperations(Operation.newBuilder().setPtrSources(sources));
    var change = ZoneEdit.newBuilder().setOrigin(zone.id()).setOperations(operations);
    return EditRunner.run(session, edit, edit.changeset(zone.id()).addZones(change).build());
  }
}
