package io.swarmdns.cluster.backup;

import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.VaultFullException;
import io.swarmdns.cluster.node.Peers;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/// Lets the other nodes know whether this one can keep more backups. Thread-safe.
final class VaultSpaceMonitor {
  /// For how long a vault counts as full that had no room for a backup: there may be some for less,
  /// and nodes would give the lead to each other all the time.
  private static final Duration FULL_HOLD_TIME = Duration.ofMinutes(5);

  private final DirectoryVault vault;
  private final Peers peers;
  private final InstantSource clock;
  private volatile Instant fullUntil = Instant.EPOCH;

  /// @param vault this node's own
  VaultSpaceMonitor(DirectoryVault vault, Peers peers, InstantSource clock) {
    this.vault = vault;
    this.peers = peers;
    this.clock = clock;
  }

  /// Looks how it is, and tells.
  void check() {
    peers.publishBackupSpace(!clock.instant().isBefore(fullUntil) && isWritable());
  }

  /// Found out by writing: disks and quotas are full, broken or read-only in different ways.
  private boolean isWritable() {
    try (var draft = vault.draft()) {
      draft.write(0);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /// A backup was made here.
  void onSuccess() {
    fullUntil = Instant.EPOCH;
  }

  /// A backup could not be made here.
  ///
  /// @return whether that is for want of room, or of a disk that works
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
