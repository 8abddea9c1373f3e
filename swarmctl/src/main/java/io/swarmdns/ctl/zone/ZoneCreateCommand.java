package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.NamePrompt;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.edit.ChangesetCall;
import io.swarmdns.ctl.edit.EditOptions;
import io.swarmdns.ctl.edit.EditRunner;
import io.swarmdns.ctl.edit.PlacementOption;
import io.swarmdns.ctl.edit.ZoneFileUpload;
import io.swarmdns.ctl.edit.ZoneImportCall;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.typed.NameArguments;
import io.swarmdns.proto.GetZoneDefaultsRequest;
import io.swarmdns.proto.ZoneDefaults;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `swarmctl zone create`.
@Command(
    name = "create",
    description = "Creates a zone that is not there yet.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "Examples:",
      "  swarmctl zone create example.org",
      "  swarmctl zone create example.org --ns ns1.example.net --ns ns2.example.net",
      "  swarmctl zone create example.org --ns ns1=192.0.2.1 --ns ns2=192.0.2.2,2001:db8::2",
      "  swarmctl zone create example.org --file example.org.zone",
      "  swarmctl zone create example.org --from 192.0.2.1 --key transfer.example.org"
    })
final class ZoneCreateCommand extends SwarmCommand {
  @Mixin private ZoneArgument zone = new ZoneArgument();
  @Mixin private EditOptions edit = new EditOptions();
  @Mixin private PlacementOption placement = new PlacementOption();
  @Mixin private PrimaryOptions primaries = new PrimaryOptions();

  @Option(
      names = "--ns",
      paramLabel = "NAME[=ADDRESS,...]",
      description =
          "Name server, the primary one first. A name below the zone (without a dot at its end: "
              + "relative to it) needs its addresses. Default: those of zone defaults.")
  private List<String> nameServers = new ArrayList<>();

  @Option(
      names = "--contact",
      paramLabel = "NAME",
      description =
          "Mailbox of whoever is responsible. Default: that of zone defaults, or hostmaster.")
  private @Nullable String contact;

  @Option(
      names = {"-f", "--file"},
      paramLabel = "FILE",
      description = "Zone file with all of it.")
  private @Nullable Path file;

  @Override
  protected void checkArguments() {
    if (file != null && !nameServers.isEmpty()) {
      throw CommandFailure.usage(
          "--ns and --file exclude each other: the file has its name servers");
    }
    primaries.check();
    if (primaries.areGiven() && (file != null || !nameServers.isEmpty() || contact != null)) {
      throw CommandFailure.usage(
          "--from has all of the zone come from there: say nothing else of it");
    }
    if (edit.ifSerial() != null) {
      throw CommandFailure.usage("--if-serial makes no sense for a zone that is new");
    }
  }

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    if (primaries.areGiven()) {
      var request = placement.applyTo(primaries.request(zone.origin()).setMustBeNew(true)).build();
      return new ZoneRefreshWaiter(session)
          .await(session.cluster().callOnce(admin -> admin.followPrimaries(request)));
    }
    if (file != null) {
      var text = ZoneFileUpload.of(file);
      var header = edit.header(zone.origin(), text.name()).setMustBeNew(true);
      return new EditRunner(session, edit, text.name())
          .run(new ZoneImportCall(placement.applyTo(header).build(), text));
    }
    var names = new NameArguments(zone.origin(), new NamePrompt(session));
    var defaults =
        nameServers.isEmpty() || contact == null
            ? defaults(session)
            : ZoneDefaults.getDefaultInstance();
    var servers = nameServers.isEmpty() ? defaults.getNameServersList() : nameServers;
    if (servers.isEmpty()) {
      throw CommandFailure.usage(
          "say which name servers it has: --ns ns1.example.net; or once for all new zones:"
              + " swarmctl zone defaults --ns ns1.example.net --ns ns2.example.net");
    }
    String mailbox =
        contact != null
            ? contact
            : defaults.getContact().isEmpty() ? "hostmaster" : defaults.getContact();
    var text = ZoneText.newBuilder().setText(new ZoneSkeleton(names).text(mailbox, servers));
    var changeset =
        edit.changeset(zone.origin())
            .addZones(
                placement.applyTo(ZoneEdit.newBuilder().setOrigin(zone.origin()).setCreate(text)))
            .build();
    return new EditRunner(session, edit, "").run(new ChangesetCall(changeset, edit.level()));
  }

  private static ZoneDefaults defaults(CommandSession session) throws InterruptedException {
    var request = GetZoneDefaultsRequest.getDefaultInstance();
    try {
      return session.cluster().call(admin -> admin.getZoneDefaults(request));
    } catch (CommandFailure _) {
      return ZoneDefaults.getDefaultInstance(); // an older node, which knows none
    }
  }
}
