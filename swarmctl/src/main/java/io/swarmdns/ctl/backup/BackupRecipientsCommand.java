package io.swarmdns.ctl.backup;

import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.proto.AddRecipientRequest;
import io.swarmdns.proto.BackupsRequest;
import io.swarmdns.proto.RecipientInfo;
import io.swarmdns.proto.RemoveRecipientRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `swarmctl backup recipients`.
@Command(
    name = "recipients",
    description = "Who can open backups.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    synopsisSubcommandLabel = "COMMAND",
    footer = {"", "Example:", "  swarmctl backup recipients add alice alice.pub"})
final class BackupRecipientsCommand extends CommandGroup {
  @Override
  public List<Class<?>> commands() {
    return List.of(Add.class, Remove.class, ListRecipients.class);
  }

  /// `swarmctl backup recipients add`.
  @Command(
      name = "add",
      description = "Lets somebody open the backups that are made from now on.",
      mixinStandardHelpOptions = true,
      versionProvider = SwarmctlVersion.class,
      footer = {"", "Example:", "  swarmctl backup recipients add alice alice.pub"})
  static final class Add extends SwarmCommand {
    @Parameters(index = "0", paramLabel = "NAME", description = "What to call them.")
    private String name = "";

    @Parameters(
        index = "1",
        paramLabel = "FILE",
        description = "Their public key, from swarmctl backup keygen.")
    private Path file = Path.of("");

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
      String text;
      try {
        text = Files.readString(file).strip();
      } catch (IOException e) {
        throw CommandFailure.failed(file + ": cannot be read: " + e.getMessage());
      }
      var request = AddRecipientRequest.newBuilder().setName(name).setRecipient(text).build();
      session.cluster().callOnce(admin -> admin.addRecipient(request));
      session.done(name + " can open backups made from now on");
      return ExitCode.DONE;
    }
  }

  /// `swarmctl backup recipients remove`.
  @Command(
      name = "remove",
      description = "Makes backups without somebody from now on; older ones stay open to them.",
      mixinStandardHelpOptions = true,
      versionProvider = SwarmctlVersion.class,
      footer = {"", "Example:", "  swarmctl backup recipients remove alice"})
  static final class Remove extends SwarmCommand {
    @Parameters(paramLabel = "NAME")
    private String name = "";

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      var request = RemoveRecipientRequest.newBuilder().setName(name).build();
      session.cluster().callOnce(admin -> admin.removeRecipient(request));
      session.done(
          name
              + " cannot open backups that are made from now on. Older ones stay open, until they are"
              + " deleted: swarmctl backup now makes a new one, swarmctl backup report lists all");
      return ExitCode.DONE;
    }
  }

  /// `swarmctl backup recipients list`.
  @Command(
      name = "list",
      description = "Lists who can open backups.",
      mixinStandardHelpOptions = true,
      versionProvider = SwarmctlVersion.class,
      footer = {"", "Example:", "  swarmctl backup recipients list"})
  static final class ListRecipients extends SwarmCommand {
    private static final Columns<RecipientInfo> COLUMNS =
        Columns.<RecipientInfo>none()
            .with("NAME", "name", RecipientInfo::getName)
            .with("SINCE", "since", recipient -> Cells.time(recipient.getAddedMillis()));

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      var request = BackupsRequest.getDefaultInstance();
      var reply = session.cluster().call(admin -> admin.getBackups(request));
      var listing =
          session.listing(COLUMNS, "recipients", "nobody: no backups are made (keygen, then add)");
      reply.getRecipientsList().forEach(listing::add);
      listing.end();
      if (!session.isJson()) {
        for (var former : BackupReportCommand.fetchHistory(session).getFormerRecipientsList()) {
          session.print(
              "formerly "
                  + Printable.of(former.getName())
                  + ", who can still open the backups up to "
                  + Columns.text(Cells.time(former.getUntilMillis())));
        }
      }
      return ExitCode.DONE;
    }
  }
}
