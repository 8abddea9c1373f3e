package io.swarmdns.ctl.backup;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.proto.BackupsReply;
import io.swarmdns.proto.BackupsRequest;
import io.swarmdns.proto.SavedFilesInfo;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.proto.SavedGroupInfo;
import io.swarmdns.proto.Unsaved;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `swarmctl backup list`.
@Command(
    name = "list",
    aliases = "ls",
    description = {
      "Shows the newest backup of each placement group, and where it is.",
      "What was edited since is saved, too: up to which edit, and on which nodes."
    },
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "full: on as many nodes as there should be, in two regions. durable: in two regions.",
      "local: in one region, which may change soon. under-spread: in one region, and there are no",
      "nodes elsewhere. LATE SINCE: since when a newer one is due and cannot be made.",
      "",
      "Example:",
      "  swarmctl backup list"
    })
final class BackupListCommand extends SwarmCommand {
  private static final Columns<SavedGroupInfo> COLUMNS =
      Columns.<SavedGroupInfo>none()
          .with("GROUP", "group", SavedGroupInfo::getGroup)
          .with("SAVED", "saved", info -> Cells.time(info.getSaved().getTimeMillis()))
          .with("BYTES", "bytes", info -> info.getSaved().getBytes())
          .with("ON", "nodes", info -> List.copyOf(info.getSaved().getNodesList()))
          .with("STATE", "state", info -> state(info.getSaved()))
          .with("EDITS UNTIL", "editsUntil", info -> Cells.time(info.getJournal().getTimeMillis()))
          .with("EDITS ON", "editsNodes", info -> List.copyOf(info.getJournal().getNodesList()))
          .with("LATE SINCE", "lateSince", info -> Cells.time(info.getUnsaved().getSinceMillis()))
          .withDetail("LATE AT", "lateAt", info -> Cells.orNull(info.getUnsaved().getNode()))
          .withDetail("WHY", "lateWhy", info -> Cells.orNull(info.getUnsaved().getWhy()));

  private static final Columns<SavedFilesInfo> FILES =
      Columns.<SavedFilesInfo>none()
          .with("NODE", "node", SavedFilesInfo::getNode)
          .with("SAVED", "saved", info -> Cells.time(info.getSaved().getTimeMillis()))
          .with("BYTES", "bytes", info -> info.getSaved().getBytes())
          .with("ON", "nodes", info -> List.copyOf(info.getSaved().getNodesList()))
          .with("STATE", "state", info -> state(info.getSaved()))
          .withDetail(
              "NOT SAVED",
              "notSaved",
              info ->
                  info.getSaved().getUnsavedList().stream()
                      .map(BackupListCommand::unsavedFile)
                      .toList());

  @Option(
      names = "--files",
      description = "Shows instead what nodes have saved of their own files (backup.include).")
  private boolean files;

  private static String state(SavedGroup saved) {
    return switch (saved.getSpread()) {
      case LOCAL -> "local";
      case DURABLE -> "durable";
      case FULL -> "full";
      case UNDER_SPREAD -> "under-spread";
      case SPREAD_UNSPECIFIED, UNRECOGNIZED -> "none";
    };
  }

  private static String unsavedFile(Unsaved file) {
    return file.getWhat() + ": " + file.getWhy();
  }

  /// That a group is not saved, and why, as far as somebody knows.
  static String describeOverdue(SavedGroupInfo group) {
    var late = group.getUnsaved();
    return "placement group "
        + group.getGroup()
        + (late.getWhy().isEmpty()
            ? ": whoever leads it has not saved it yet"
            : " cannot be saved at " + late.getNode() + ": " + late.getWhy());
  }

  private static void showFiles(CommandSession session, BackupsReply reply) {
    var listing = session.listing(FILES, "files", "no node has saved any files yet");
    reply.getFilesList().forEach(listing::add);
    listing.end();
    for (var node : reply.getFilesList()) {
      for (var file : node.getSaved().getUnsavedList()) {
        session.print(
            Printable.of(
                node.getNode()
                    + " has not saved "
                    + unsavedFile(file)
                    + " (since "
                    + Columns.text(Cells.time(file.getSinceMillis()))
                    + ")"));
      }
    }
  }

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request = BackupsRequest.getDefaultInstance();
    var reply = session.cluster().call(admin -> admin.getBackups(request));
    if (files) {
      showFiles(session, reply);
    } else {
      show(session, reply);
    }
    return ExitCode.DONE;
  }

  static void show(CommandSession session, BackupsReply reply) {
    if (reply.getRecipientsCount() == 0) {
      session.print("no backups are made: nobody could open them (see swarmctl backup --help)");
    }
    var listing = session.listing(COLUMNS, "groups", "no groups");
    reply.getGroupsList().forEach(listing::add);
    listing.end();
    reply.getGroupsList().stream()
        .filter(SavedGroupInfo::hasUnsaved)
        .forEach(group -> session.print(Printable.of(describeOverdue(group))));
    if (reply.hasDrill()) {
      var drill = reply.getDrill();
      session.print(
          "last drill: "
              + Cells.time(drill.getTimeMillis())
              + ", "
              + drill.getZones()
              + " zones, "
              + BackupDrillCommand.outcome(drill));
    }
  }
}
