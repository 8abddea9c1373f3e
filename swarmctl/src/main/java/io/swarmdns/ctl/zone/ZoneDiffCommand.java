package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SerialConverter;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.edit.ZoneChangePlan;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.DiffRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `swarmctl zone diff`.
@Command(
    name = "diff",
    description = "Shows what changed between two serials of a zone.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "Examples:",
      "  swarmctl zone diff example.org                        what the last edit changed",
      "  swarmctl zone diff example.org 2026112401             what changed since",
      "  swarmctl zone diff example.org 2026112401 2026112403  what changed between"
    })
final class ZoneDiffCommand extends SwarmCommand {
  @Mixin private ZoneArgument zone = new ZoneArgument();

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "FROM",
      defaultValue = "0",
      converter = SerialConverter.class,
      description = "Serial; default: the one before TO.")
  private int from;

  @Parameters(
      index = "2",
      arity = "0..1",
      paramLabel = "TO",
      defaultValue = "0",
      converter = SerialConverter.class,
      description = "Serial; default: the current one.")
  private int to;

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request =
        DiffRequest.newBuilder()
            .setOrigin(zone.origin())
            .setFromSerial(from)
            .setToSerial(to)
            .build();
    var plan =
        ZoneChangePlan.show(session, session.cluster().stream(admin -> admin.getDiff(request)));
    plan.throwIfRefused();
    if (session.isJson()) {
      var json = session.json().object();
      plan.fields(json);
      json.endObject().end();
    }
    return ExitCode.DONE;
  }
}
