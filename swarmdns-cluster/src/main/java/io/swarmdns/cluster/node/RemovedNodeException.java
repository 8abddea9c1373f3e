package io.swarmdns.cluster.node;

import java.io.IOException;

/// The swarm has removed this node: starting it again does not help.
public final class RemovedNodeException extends IOException {
  private static final long serialVersionUID = 1L;

  RemovedNodeException(String message) {
    super(message);
  }
}
