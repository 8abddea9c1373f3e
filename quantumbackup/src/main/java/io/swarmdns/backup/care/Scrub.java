package io.swarmdns.backup.care;

import io.swarmdns.backup.vault.DirectoryVault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.attribute.FileTime;
import java.time.Instant;

/// Stores the time of a vault's last scrub, which is a [VaultVerifier] run that reads every object.
public final class Scrub {
  /// The name of a file in the vault's directory. Its modification time is the time of the last
  /// scrub.
  private static final String STAMP = "scrubbed";

  private Scrub() {}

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
}
