package io.swarmdns.ctl.backup;

import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.proto.AddRecipientRequest;
import io.swarmdns.proto.BackupsRequest;
import io.swarmdns.proto.RecipientInfo;
import io.swarmdns.proto.RemoveRecipientRequest;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.text.TextFiles;
import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    name = "recipients",
    description = "Manages the recipients, whose keys can decrypt backups.",
    footer = {"", "Example:", "  swarmctl backup recipients add alice alice.pub"})
final class BackupRecipientsCommand extends CommandGroup {
  @Override
  public List<AnnotatedElement> commands() {
    return List.of(Add.class, method("remove"), method("list"));
  }

  @Command(
      name = "remove",
      description =
          "Removes a recipient from future backups. The recipient can still decrypt older ones.",
      footer = {"", "Example:", "  swarmctl backup recipients remove alice"})
  void remove(@Parameters(paramLabel = "NAME", description = "Name of the recipient.") String name)
      throws InterruptedException {
    var request = RemoveRecipientRequest.newBuilder().setName(name).build();
    session.cluster().callOnce(admin -> admin.removeRecipient(request));
    session.done(
        name
            + " cannot decrypt future backups, but can decrypt older ones until"
            + " they are deleted; create a new backup with swarmctl backup"
            + " now, and list all backups with swarmctl backup report");
  }

  @Command(
      name = "list",
      description = "Lists the recipients who can decrypt backups.",
      footer = {"", "Example:", "  swarmctl backup recipients list"})
  void list() throws InterruptedException {
    var columns =
        Columns.<RecipientInfo>none()
            .with("NAME", "name", RecipientInfo::getName)
            .with("ADDED", "since", recipient -> Cells.time(recipient.getAddedMillis()));
    var request = BackupsRequest.getDefaultInstance();
    var reply = session.cluster().call(admin -> admin.getBackups(request));
    session.list(
        columns,
        "recipients",
        "no recipients, so no backups are created; run swarmctl"
            + " backup keygen NAME, then swarmctl backup recipients add NAME NAME.pub",
        reply.getRecipientsList());
    if (!session.isJson()) {
      for (var former : BackupReportCommand.fetchHistory(session).getFormerRecipientsList()) {
        session.print(
            "former recipient "
                + Printable.of(former.getName())
                + " can still decrypt the backups created up to "
                + Columns.text(Cells.time(former.getUntilMillis())));
      }
    }
  }

  @Command(
      name = "add",
      description = "Adds a recipient, who can decrypt all backups created from now on.",
      footer = {"", "Example:", "  swarmctl backup recipients add alice alice.pub"})
  static final class Add extends SwarmCommand {
    @Parameters(index = "0", paramLabel = "NAME", description = "Name for the recipient.")
    private String name = "";

    @Parameters(
        index = "1",
        paramLabel = "FILE",
        description = "Public key file of the recipient (NAME.pub), from swarmctl backup keygen.")
    private Path file = Path.of("");

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
      String text;
      try {
        text = TextFiles.readStrictly(file).strip();
      } catch (IOException e) {
        throw CommandFailure.failed(
            "cannot read public key file " + file + ": " + ExceptionText.of(e));
      }
      var request = AddRecipientRequest.newBuilder().setName(name).setRecipient(text).build();
      var signer = AdminApiVault.signer(session.cluster());
      session.cluster().callOnce(admin -> admin.addRecipient(request));
      String fingerprint =
          signer
              .map(keys -> HexFormat.of().formatHex(keys.getEd25519().toByteArray()))
              .orElse("FINGERPRINT (see swarmctl issuer show)");
      session.done(
          "%s can decrypt backups created from now on, and restore them with swarmdnsd restore --key FILE --from VAULT. If the key file was made at another cluster, that command also needs this option, so store it with the key: --signer %s"
              .formatted(name, fingerprint));
      return ExitCode.DONE;
    }
  }
}
