package io.swarmdns.ctl.backup;

import io.swarmdns.backup.vault.FileStatus;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.proto.AddRecipientRequest;
import io.swarmdns.proto.BackupsRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `swarmctl backup setup`: runs the steps from a new key to a tested backup.
@Command(
    name = "setup",
    description = "Generates a key, adds it as a recipient, creates a backup and tests a restore.",
    footer = {
      "",
      "The passphrase of the key is prompted for or read from SWARMDNS_PASSPHRASE. If NAME.key exists, it is used, so the command can be repeated after a failure.",
      "",
      "Example:",
      "  swarmctl backup setup alice"
    })
final class BackupSetupCommand extends SwarmCommand {
  @Parameters(
      paramLabel = "NAME",
      description = "Name of the recipient, and base name of the files NAME.key and NAME.pub.")
  private Path name = Path.of("");

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
    var file = Path.of(name + ".key");
    var recipient = AddRecipientRequest.newBuilder().setName(String.valueOf(name.getFileName()));
    var known =
        session
            .cluster()
            .call(admin -> admin.getBackups(BackupsRequest.getDefaultInstance()))
            .getRecipientsList();
    boolean hasKey = FileStatus.exists(file);
    if (!hasKey && known.stream().anyMatch(each -> each.getName().equals(recipient.getName()))) {
      throw CommandFailure.failed(
          "recipient "
              + recipient.getName()
              + " already exists, but "
              + file
              + " does not; choose another name, or run swarmctl backup drill --key FILE");
    }
    var vault = new AdminApiVault(session.cluster());
    var identity =
        hasKey
            ? vault.identity(BackupKeyOption.of(file), session.context())
            : BackupCommand.Keygen.generate(session, name.toString(), null);
    recipient.setRecipient(identity.recipient().toString());
    if (known.stream().noneMatch(each -> each.getRecipient().equals(recipient.getRecipient()))) {
      session.cluster().callOnce(admin -> admin.addRecipient(recipient.build()));
    }
    session.print(
        file + " decrypts the backups; store it where it survives the loss of the cluster");
    var backups = BackupCommand.Now.backUp(session, BackupCommand.Now.DEFAULT_TIMEOUT);
    session.print(
        "backup stored on: "
            + Printable.of(
                backups.getGroupsList().stream()
                    .flatMap(group -> group.getSaved().getNodesList().stream())
                    .distinct()
                    .collect(Collectors.joining(", "))));
    session.print("testing a restore:");
    return BackupDrillCommand.drill(session, identity);
  }
}
