package io.swarmdns.authority.state;

import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.SnapshotPart;
import java.io.IOException;

/// Receives the parts of a snapshot in sequence.
@FunctionalInterface
public interface SnapshotPartSink {
  void write(SnapshotPart part) throws IOException;

  /// Writes the part for a serialized [HistoryRecord].
  default void writeHistory(byte[] record) throws IOException {
    write(SnapshotPart.newBuilder().setHistory(HistoryRecord.parseFrom(record)).build());
  }
}
