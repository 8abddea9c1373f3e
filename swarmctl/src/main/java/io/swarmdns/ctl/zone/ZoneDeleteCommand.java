package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.bulk.BulkEdit;
import io.swarmdns.ctl.bulk.ZonesOption;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SerialConverter;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.command.YesOption;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.edit.ChangesetCall;
import io.swarmdns.ctl.edit.EditOptions;
import io.swarmdns.ctl.edit.EditRunner;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.proto.ZoneRequest;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `swarmctl zone delete`.
@Command(
    name = "delete",
    aliases = "rm",
    description = "Deletes a zone at every node; asks before.",
    preprocessor = ZonesOption.ZonePlaceholder.class,
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "Examples:",
      "  swarmctl zone delete example.org",
      "  swarmctl zone delete --zones cancelled.txt",
      "  swarmctl zone delete example.org --if-serial 2026112401 --yes"
    })
final class ZoneDeleteCommand extends SwarmCommand {
  /// Deleted zones that a placement group keeps.
  private static final int KEPT_MAX = 1_000;

  @Mixin private ZoneArgument zone = new ZoneArgument();
  @Mixin private ZonesOption zonesOption = new ZonesOption();
  @Mixin private EditOptions edit = new EditOptions();
  @Mixin private YesOption yes = new YesOption();

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
    if (zonesOption.isGiven()) {
      var deletions = zonesOption.zones(session).stream().map(this::deletion).toList();
      if (deletions.size() > KEPT_MAX) {
        session.warn(
            "only the last %,d deleted zones can be undeleted; the others need a backup"
                .formatted(KEPT_MAX));
      }
      return new BulkEdit(session, edit, yes).run("Delete", deletions);
    }
    if (!yes.given() && !edit.dryRun() && !session.confirmed(question(session), yes)) {
      return ExitCode.FAILED;
    }

    var report = new EditRunner(session, edit, "");
    var code = report.run(new ChangesetCall(deletion(zone.origin()), edit.level()));
    if (code == ExitCode.DONE && report.changedNothing()) {
      session.warn(notFoundReason(session));
    }
    return code;
  }

  private Changeset deletion(String origin) {
    return edit.changeset(origin)
        .addZones(ZoneEdit.newBuilder().setOrigin(origin).setRemove(true))
        .build();
  }

  /// The node knows names like the one that was typed.
  private String notFoundReason(CommandSession session) throws InterruptedException {
    var request = ZoneRequest.newBuilder().setOrigin(zone.origin()).build();
    try {
      session.cluster().call(admin -> admin.getZone(request));
      return ""; // somebody has made it meanwhile
    } catch (CommandFailure missing) {
      return String.join("; ", missing.lines());
    }
  }

  private String question(CommandSession session) throws InterruptedException {
    var request = ZoneRequest.newBuilder().setOrigin(zone.origin()).build();
    ZoneInfo info = session.cluster().call(admin -> admin.getZone(request));
    return "Delete %s with %,d records, serial %d?"
        .formatted(zone.origin(), info.getRecords(), SerialConverter.unsigned(info.getSerial()));
  }
}
