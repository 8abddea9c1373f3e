package io.swarmdns.cluster.recovery;

import java.io.IOException;

/// Thrown when another process is running with this node's identity, which means that this process
/// runs from a copy of the node's disk.

public final class DuplicateNodeException extends IOException {
  private static final long serialVersionUID = 1L;

  DuplicateNodeException(String message) {
    super(message);
  }
}
