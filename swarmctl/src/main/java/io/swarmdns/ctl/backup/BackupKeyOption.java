package io.swarmdns.ctl.backup;

import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.IdentityFile;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.ProcessContext;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.text.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Option;

/// The `--key` option, which specifies the private key that decrypts backups.
public final class BackupKeyOption {
  public static final String SIGNER_HELP =
      "Also trust the backups of this signer, which swarmctl issuer show lists. Required if the key file was made at another cluster. Repeatable.";

  @Option(
      names = "--key",
      required = true,
      paramLabel = "FILE",
      description =
          "Private key file of a backup recipient, from swarmctl backup keygen. Its"
              + " passphrase is prompted for or read from SWARMDNS_PASSPHRASE.")
  private Path key = Path.of("");

  @Option(names = "--signer", paramLabel = "FINGERPRINT", description = SIGNER_HELP)
  private List<String> signers = List.of();

  /// Reads a key file, and follows the restores from its cluster to the running one. If that fails,
  /// the result trusts only the key file's cluster, but can still decrypt.
  public static BackupIdentity identity(Path file, CommandSession session) throws IOException {
    var identity = of(file).read(session.context());
    try {
      return new AdminApiVault(session.cluster()).trusting(identity);
    } catch (IOException e) {
      session.warn("cannot verify the cluster's backups with " + file + ": " + ExceptionText.of(e));
      return identity;
    }
  }

  static BackupKeyOption of(Path file) {
    return of(file, List.of());
  }

  public static BackupKeyOption of(Path file, List<String> signers) {
    var option = new BackupKeyOption();
    option.signers = signers;
    option.key = file;
    return option;
  }

  /// Reads the key file and decrypts it with its passphrase.
  BackupIdentity read(ProcessContext context) throws IOException {
    return IdentityFile.read(TextFiles.readStrictly(key), BackupPassphrase.readExisting(context))
        .alsoTrusting(signers);
  }
}
