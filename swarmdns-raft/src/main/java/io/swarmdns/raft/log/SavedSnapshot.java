package io.swarmdns.raft.log;

import java.io.IOException;
import java.io.InputStream;

/// A snapshot on this node's disk, opened for reading. The stream remains readable even if a newer
/// snapshot replaces the file.
///
/// @param index the index of the last entry included in the snapshot
/// @param content the bytes that [LogSnapshot#writeTo] wrote
public record SavedSnapshot(long term, long index, InputStream content) implements AutoCloseable {
  @Override
  public void close() throws IOException {
    content.close();
  }
}
