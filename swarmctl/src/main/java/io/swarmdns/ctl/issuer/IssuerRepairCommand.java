package io.swarmdns.ctl.issuer;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.SealEscrow;
import io.swarmdns.ctl.backup.BackupKeyOption;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.YesOption;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.BackupsRequest;
import io.swarmdns.proto.RepairKeysReply;
import io.swarmdns.proto.RepairKeysRequest;
import io.swarmdns.proto.WrappedKey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `swarmctl issuer repair`: the backup key is read locally and never leaves this machine.
@Command(
    name = "repair",
    description = "Restores the access to the DNSSEC and ACME keys after an issuing key was lost.",
    footer = {
      "",
      "Use this command if swarmctl status reports that keys cannot be decrypted, or that a node signs backups with the wrong key.",
      "",
      "Without a backup key from before the damage, only --new-keys helps. First remove the DS records of all signed zones at their registrars, and wait for their TTL. Then run the command, and add the DS records that swarmctl dnssec ds shows.",
      "",
      "Nodes agree on one backup signer automatically. If a drill then fails, run this command with your oldest backup key and --use-signer. Update each key that still fails with swarmctl backup keygen NAME --from FILE, and keep the former file for earlier backups.",
      "",
      "If no primary node has the first signer, remove the lost nodes, and update all backup keys in that way. Then run swarmctl issuer replace, this command with --use-signer, and a drill.",
      "",
      "Example:",
      "  swarmctl issuer repair --key alice.key"
    })
final class IssuerRepairCommand extends SwarmCommand {
  @Option(
      names = "--key",
      paramLabel = "FILE",
      description =
          "Private key file of a backup recipient. Its passphrase is prompted for or read from SWARMDNS_PASSPHRASE.")
  private @Nullable Path key;

  @Option(
      names = "--use-signer",
      description = "With --key: also sign new backups with the signer that the key file trusts.")
  private boolean useSigner;

  @Option(
      names = "--new-keys",
      description =
          "Discard the unreadable keys, and generate new DNSSEC keys. Zones with manual or offline keys get automatic ones.")
  private boolean newKeys;

  @Mixin private final YesOption yes = new YesOption();

  @Override
  protected void checkArguments() {
    if (newKeys == (key != null)) {
      throw CommandFailure.usage("specify either --key FILE or --new-keys");
    }
    if (useSigner && newKeys) {
      throw CommandFailure.usage("--use-signer requires --key");
    }
  }

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
    var before =
        session.cluster().call(admin -> admin.repairKeys(RepairKeysRequest.getDefaultInstance()));
    if (key != null) {
      var identity = BackupKeyOption.identity(key, session);
      if (!before.getReadable()) {
        reseal(session, before, identity);
      }
      checkSigner(session, identity.signer().getEd25519());
    } else if (!before.getReadable()) {
      replaceKeys(session, before);
    }
    session.done(
        before.getReadable()
            ? "the private keys are readable, and needed no repair"
            : "the private keys are readable again");
    return ExitCode.DONE;
  }

  private static RepairKeysReply repair(CommandSession session, RepairKeysRequest.Builder request)
      throws InterruptedException {
    return session.cluster().call(admin -> admin.repairKeys(request.build()));
  }

  private static void reseal(
      CommandSession session, RepairKeysReply before, BackupIdentity identity)
      throws InterruptedException {
    byte[] secret =
        SealEscrow.unwrap(before.getRecipientsList(), identity)
            .orElseThrow(() ->
                CommandFailure.failed(
                    "this backup key cannot decrypt the private keys; use the key of one of the recipients %s, or see --new-keys"
                        .formatted(recipients(before))));
    if (!repair(session, RepairKeysRequest.newBuilder().setSecret(ByteString.copyFrom(secret)))
        .getReadable()) {
      throw CommandFailure.failed(
          "some keys are still unreadable; if --new-keys was interrupted, repeat that command");
    }
  }

  private static List<String> recipients(RepairKeysReply state) {
    return state.getRecipientsList().stream().map(WrappedKey::getName).toList();
  }

  private void checkSigner(CommandSession session, ByteString trusted) throws InterruptedException {
    if (useSigner) {
      var _ = repair(session, RepairKeysRequest.newBuilder().setBackupSigner(trusted));
      session.print("new backups are signed with the signer that the key file trusts");
      return;
    }
    var backups =
        session.cluster().call(admin -> admin.getBackups(BackupsRequest.getDefaultInstance()));
    if (!backups.getSigner().getEd25519().equals(trusted)) {
      session.warn(
          "the key file does not trust the signer of new backups; add --use-signer if it is your oldest key, or update it with swarmctl backup keygen --from");
    }
  }

  private void replaceKeys(CommandSession session, RepairKeysReply before)
      throws InterruptedException {
    if (before.getRecipientsCount() > 0) {
      session.warn(
          "with the backup key of one of the recipients %s, --key would keep the keys"
              .formatted(recipients(before)));
    }
    before
        .getZonesList()
        .forEach(zone ->
            session.warn(
                "zone %s loses its keys: validating resolvers reject it while its parent has the old DS record"
                    .formatted(zone)));
    if (before.getCertificate()) {
      session.warn(
          "the TLS certificate and its ACME account are removed; afterwards run swarmctl certificate request");
    }
    if (!session.confirmed("Discard these keys?", yes)) {
      throw CommandFailure.failed("not confirmed; nothing was changed");
    }
    if (!repair(session, RepairKeysRequest.newBuilder().setNewKeys(true)).getReadable()) {
      throw CommandFailure.failed("some keys are still unreadable; repeat the command");
    }
    session.print("add each zone's new DS record when swarmctl dnssec ds ZONE shows it");
  }
}
