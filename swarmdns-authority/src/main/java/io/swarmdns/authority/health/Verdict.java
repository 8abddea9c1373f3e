package io.swarmdns.authority.health;

/// This node's conclusion from the results of one health check.
public enum Verdict {
  /// No result has arrived yet. The target is not served.
  PENDING,
  UP,
  DOWN
}
