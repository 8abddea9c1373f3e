package io.swarmdns.system;

import java.time.Duration;

/// A background task that keeps failing or hangs.
public record TaskFailure(String task, String cause) {
  /// Shorter failures are normal during an election or a restart of another node.
  public static final Duration TOLERATED = Duration.ofSeconds(30);
}
