package io.swarmdns.cluster.backup;

import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.VaultFullException;
import io.swarmdns.cluster.replica.Peers;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/// Publishes to the other nodes whether this node has space for more backups. Thread-safe.
final class VaultSpaceMonitor {
  /// How long a vault counts as full after a backup did not fit. A small test write may still
  /// succeed, so without this delay the nodes would keep transferring leadership to each other.
  private static final Duration FULL_HOLD_TIME = Duration.ofMinutes(5);

  private final DirectoryVault vault;
  private final Peers peers;
  private final InstantSource clock;
  private volatile Instant fullUntil = Instant.EPOCH;

  /// @param vault this node's vault
  VaultSpaceMonitor(DirectoryVault vault, Peers peers, InstantSource clock) {
    this.vault = vault;
    this.peers = peers;
    this.clock = clock;
  }

  /// Tests whether the vault is writable, and publishes the result.
  void check() {
    peers.publishBackupSpace(!clock.instant().isBefore(fullUntil) && isWritable());
  }

  /// Tests the vault with a real write, which detects full, broken and read-only disks and exceeded
  /// quotas alike.
  private boolean isWritable() {
    try (var draft = vault.draft()) {
      draft.write(0);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /// Records a successful backup on this node, so the vault no longer counts as full.
  void onSuccess() {
    fullUntil = Instant.EPOCH;
  }

  /// Examines a failed backup, and marks the vault as full if local storage is the cause.
  ///
  /// @return whether the cause is a lack of space or a disk failure
  boolean checkStorageFailure(Exception failure) {
    boolean blamed = isFull(failure) || !isWritable();
    if (blamed) {
      fullUntil = clock.instant().plus(FULL_HOLD_TIME);
      check();
    }
    return blamed;
  }

  private static boolean isFull(Throwable failure) {
    for (var cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof VaultFullException) {
        return true;
      }
    }
    return false;
  }
}
