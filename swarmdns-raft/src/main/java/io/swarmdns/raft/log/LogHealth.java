package io.swarmdns.raft.log;

/// The health of the replicated log on this node.
public sealed interface LogHealth {
  /// The log is working normally.
  record Ok() implements LogHealth {}

  /// The log is working after corruption was repaired at startup. No acknowledged entry was lost.
  record Repaired(String what) implements LogHealth {}

  /// The disk has too little free space for new edits.
  sealed interface DiskShortage extends LogHealth {
    long freeBytes();

    long neededBytes();
  }

  /// The disk is nearly full. The log still replicates from the leader, but rejects proposals from
  /// this node.
  record DiskLow(long freeBytes, long neededBytes) implements DiskShortage {}

  /// The log has stopped because the disk is full. It is reopened when space is available.
  record DiskFull(long freeBytes, long neededBytes) implements DiskShortage {}

  /// The log has stopped, but the rest of the node can continue. Reopening the log may help.
  record Stopped(String reason) implements LogHealth {}

  /// The log has stopped at an entry that cannot be applied; see [EntryFailedException].
  record Halted(long index, String reason) implements LogHealth {}

  /// This node is no longer a member of the Raft group.
  record Removed() implements LogHealth {}

  /// Returns whether the log is running and replicating on this node.
  default boolean isRunning() {
    return switch (this) {
      case Ok _, Repaired _, DiskLow _ -> true;
      case DiskFull _, Stopped _, Halted _, Removed _ -> false;
    };
  }

  /// Describes the state for an operator.
  default String text() {
    return switch (this) {
      case Ok _ -> "the log is working";
      case Repaired(var what) -> "the log was repaired: " + what;
      case DiskShortage disk ->
          "the disk has "
              + disk.freeBytes()
              + " bytes free, and "
              + disk.neededBytes()
              + " are needed";
      case Stopped(var reason) -> reason;
      // The reason may name a private zone, and this text reaches unauthenticated clients.
      case Halted halted -> "cannot apply entry " + halted.index() + "; see swarmctl status";
      case Removed _ -> "this node was removed from the log's members";
    };
  }
}
