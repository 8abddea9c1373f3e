package io.swarmdns.ctl.backup;

import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.IdentityFile;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.BackupsRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `swarmctl backup keygen`: the secret is made here, and never leaves this machine.
@Command(
    name = "keygen",
    description = "Makes the identity of somebody who can open backups of this swarm.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "NAME.key is what opens backups: under a passphrase, which is asked for or taken from",
      "SWARMDNS_PASSPHRASE. Keep it where it survives the swarm. NAME.pub is for the swarm. The",
      "identity believes backups of this swarm, and none that somebody else has made up.",
      "",
      "After a restore, --from makes an identity with the keys of the old one that believes the"
          + " new",
      "swarm's backups. The passphrase is the same then.",
      "",
      "Examples:",
      "  swarmctl backup keygen alice && swarmctl backup recipients add alice alice.pub",
      "  swarmctl backup keygen alice-2026 --from alice.key"
    })
final class BackupKeygenCommand extends SwarmCommand {
  @Parameters(paramLabel = "NAME", description = "Of the files: NAME.key and NAME.pub.")
  private String name = "";

  @Option(
      names = "--from",
      paramLabel = "FILE",
      description = "An identity of the swarm that this one was restored from.")
  private @Nullable Path from;

  @Override
  protected void checkArguments() {
    for (String ending : new String[] {".key", ".pub"}) {
      if (Files.exists(Path.of(name + ending))) {
        throw CommandFailure.failed(name + ending + ": exists already; choose another name");
      }
    }
  }

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
    var reply =
        session.cluster().call(admin -> admin.getBackups(BackupsRequest.getDefaultInstance()));
    if (!reply.hasSigner()) {
      throw CommandFailure.failed("the asked node makes no backups: ask a primary, with --server");
    }
    var random = new SecureRandom();
    char[] passphrase;
    BackupIdentity identity;
    if (from == null) {
      passphrase = BackupPassphrase.readNew(session.context());
      identity = BackupIdentity.create(reply.getSigner(), random);
    } else {
      passphrase = BackupPassphrase.readExisting(session.context());
      identity = IdentityFile.read(Files.readString(from), passphrase).believing(reply.getSigner());
    }
    write(name + ".key", IdentityFile.write(identity, passphrase, random));
    write(name + ".pub", identity.recipient() + "\n");
    Arrays.fill(passphrase, ' ');
    if (session.isJson()) {
      session
          .json()
          .object()
          .field("identity", name + ".key")
          .field("recipient", name + ".pub")
          .endObject()
          .end();
    } else {
      session.print(name + ".key opens backups: keep it where it survives the swarm");
      if (from == null) { // else the swarm has the recipient from the backup
        session.print(
            "next: swarmctl backup recipients add "
                + Path.of(name).getFileName()
                + " "
                + name
                + ".pub");
      }
    }
    return ExitCode.DONE;
  }

  private static void write(String file, String text) throws IOException {
    Path path = Path.of(file);
    var ownerOnly =
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
    try (var channel =
        Files.newByteChannel(
            path, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), ownerOnly)) {
      channel.write(StandardCharsets.UTF_8.encode(text));
    }
  }
}
