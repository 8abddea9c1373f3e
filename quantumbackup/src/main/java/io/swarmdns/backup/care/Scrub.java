package io.swarmdns.backup.care;

import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.proto.SignerKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;

/// Rereads and verifies every object in a vault. Damaged objects are quarantined, so that intact
/// copies can be fetched from other vaults.
public record Scrub(DirectoryVault vault, SignerKeys signer, Pace pace) {
  /// The name of a file in the vault's directory. Its modification time is the time of the last
  /// scrub.
  private static final String STAMP = "scrubbed";

  /// The result of a scrub.
  ///
  /// @param damaged the objects that were quarantined
  public record Outcome(int objects, long bytes, List<ObjectName> damaged) {}

  /// Scrubs a vault.
  ///
  /// @param signer the cluster's public signing keys
  /// @throws IOException if every signed object fails verification, which suggests the wrong
  ///   signer, or if an object cannot be read
  public static Outcome run(DirectoryVault vault, SignerKeys signer, Pace pace)
      throws IOException, InterruptedException {
    return new Scrub(vault, signer, pace).run();
  }

  /// Returns the time of a vault's last scrub, or [Instant#EPOCH] if it has never been scrubbed.
  public static Instant last(DirectoryVault vault) throws IOException {
    try {
      return Files.getLastModifiedTime(vault.directory().resolve(STAMP)).toInstant();
    } catch (NoSuchFileException e) {
      return Instant.EPOCH;
    }
  }

  /// Records the time of a complete read.
  public static void record(DirectoryVault vault, Instant time) throws IOException {
    Files.setLastModifiedTime(
        Files.write(vault.directory().resolve(STAMP), new byte[0]), FileTime.from(time));
  }

  private Outcome run() throws IOException, InterruptedException {
    var findings = new Inspector(vault, signer, pace).readAll();
    var damaged = findings.withVerdict(Verdict.Damaged.class);
    var signed =
        findings.verdicts().entrySet().stream()
            .filter(object -> object.getKey().hash().isEmpty())
            .toList();
    if (!signed.isEmpty() && signed.stream().noneMatch(object -> object.getValue().isIntact())) {
      throw new IOException("no object in the vault has a valid signature from this cluster");
    }
    for (ObjectName name : damaged) {
      vault.putAside(name);
    }
    for (var object : findings.verdicts().entrySet()) {
      if (object.getValue() instanceof Verdict.Unreadable(var cause, var _)) {
        throw new IOException("cannot read " + object.getKey() + ": " + cause);
      }
    }
    if (!findings.verdicts().isEmpty()) {
      record(vault, Instant.now());
    }
    return new Outcome(findings.verdicts().size(), findings.bytes(), damaged);
  }
}
