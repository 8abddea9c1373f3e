package io.swarmdns.bench.availability;

import java.util.Locale;

/// The ways in which a node is lost.
enum LossKind {
  /// SIGKILL. The kernel resets the node's connections, so its peers notice the loss at once.
  KILLED,

  /// SIGSTOP. The connections stay open, so only timeouts reveal the loss.
  FROZEN;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
