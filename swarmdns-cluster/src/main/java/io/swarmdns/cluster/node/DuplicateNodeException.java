package io.swarmdns.cluster.node;

import java.io.IOException;

/// Another process runs with this node's identity, so this one runs from a copy of its disk.

public final class DuplicateNodeException extends IOException {
  private static final long serialVersionUID = 1L;

  DuplicateNodeException(String message) {
    super(message);
  }
}
