package io.swarmdns.ctl.backup;

import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.IdentityFile;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.ProcessContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Option;

/// The `--key` option, which specifies the private key that decrypts backups.
public final class BackupKeyOption {
  @Option(
      names = "--key",
      required = true,
      paramLabel = "FILE",
      description =
          "Private key file of a backup recipient, from swarmctl backup keygen. Its"
              + " passphrase is prompted for or read from SWARMDNS_PASSPHRASE.")
  private Path key = Path.of("");

  @Option(
      names = "--signer",
      paramLabel = "FINGERPRINT",
      description = "Also trust the backups of this signer; see swarmctl issuer show. Repeatable.")
  private List<String> signers = List.of();

  /// Reads a key file, and follows the restores from its cluster to the running one.
  public static BackupIdentity identity(Path file, CommandSession session) throws IOException {
    return new AdminApiVault(session.cluster()).identity(of(file), session.context());
  }

  static BackupKeyOption of(Path file) {
    var option = new BackupKeyOption();
    option.key = file;
    return option;
  }

  /// Reads the key file and decrypts it with its passphrase.
  BackupIdentity read(ProcessContext context) throws IOException {
    return IdentityFile.read(Files.readString(key), BackupPassphrase.readExisting(context))
        .alsoTrusting(signers);
  }
}
