package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ViewOption;
import io.swarmdns.ctl.edit.EditOptions;
import io.swarmdns.ctl.edit.GeneratedImportCall;
import io.swarmdns.ctl.edit.PlacementOption;
import io.swarmdns.ctl.edit.PrivateOption;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.typed.ZoneOrigins;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "copy",
    aliases = {"cp", "clone"},
    description = "Creates a zone with the records of another zone.",
    footer = {
      "",
      "Owner names and targets inside the zone move to the new name. Comments and disabled records are copied. The copy of a private zone is private. The copy of a zone in a view stays in that view, unless TO names another view.",
      "",
      "Examples:",
      "  swarmctl zone copy example.org example.net",
      "  swarmctl zone copy example.org example.org..office"
    })
final class ZoneCopyCommand extends SwarmCommand {

  @Parameters(index = "0", paramLabel = "FROM", description = "Existing zone.")
  private String from = "";

  @Parameters(index = "1", paramLabel = "TO", description = "New zone.")
  private String to = "";

  @Mixin private ViewOption view = new ViewOption();
  @Mixin private EditOptions edit = new EditOptions();
  @Mixin private PlacementOption placement = new PlacementOption();
  @Mixin private PrivateOption privacy = new PrivateOption();
  @Mixin private NoSignOption noSign = new NoSignOption();

  @Override
  protected void checkArguments() {
    if (edit.ifSerial() != null) {
      throw CommandFailure.usage("--if-serial cannot be used when creating a zone");
    }
  }

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    String source = view.zone(from);
    String target = view.zone(to);
    if (ZoneOrigins.view(target).isEmpty()) {
      target = ZoneOrigins.inView(target, ZoneOrigins.view(source));
    }
    var header =
        edit.header(target, "copy of " + source)
            .setCopyOf(source)
            .setMustBeNew(true)
            .setPrivate(privacy.isGiven())
            .setSetup(privacy.setup());
    noSign.applyTo(header);
    return GeneratedImportCall.run(session, edit, placement.applyTo(header).build());
  }
}
