package io.swarmdns.raft.log;

import java.io.IOException;
import java.io.OutputStream;

/// An immutable view of the state machine, which is written to a snapshot in the background. It is
/// closed exactly once, even if it was never written or the write failed.
public interface LogSnapshot extends AutoCloseable {
  /// Writes the state in the format that [LogStateMachine#restore] reads. Called at most once.
  void writeTo(OutputStream out) throws IOException;

  /// Releases the resources that this view of the state retains.
  @Override
  void close();
}
