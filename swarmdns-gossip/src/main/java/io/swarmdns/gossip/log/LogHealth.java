package io.swarmdns.gossip.log;

/// Whether this node's log does its work.
public sealed interface LogHealth {
  /// It does.
  record Ok() implements LogHealth {}

  /// It does, after a damage was repaired at start; nothing acknowledged was lost.
  record Repaired(String what) implements LogHealth {}

  /// There is no room on the disk for what edits write.
  sealed interface DiskShortage extends LogHealth {
    long freeBytes();

    long neededBytes();
  }

  /// It follows, but takes no entries from here: the disk is nearly full.
  record DiskLow(long freeBytes, long neededBytes) implements DiskShortage {}

  /// It does not run: the disk is full. It is opened again when there is room.
  record DiskFull(long freeBytes, long neededBytes) implements DiskShortage {}

  /// It has stopped; the rest of the node can go on. Opening it again may help.
  record Stopped(String reason) implements LogHealth {}

  /// This node was taken out of the log's members.
  record Removed() implements LogHealth {}

  /// Whether the node follows the log.
  default boolean isRunning() {
    return switch (this) {
      case Ok _, Repaired _, DiskLow _ -> true;
      case DiskFull _, Stopped _, Removed _ -> false;
    };
  }
}
