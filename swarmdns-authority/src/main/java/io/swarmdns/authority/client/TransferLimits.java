package io.swarmdns.authority.client;

import java.time.Duration;

/// What a primary may take of this node.
///
/// @param records of a zone at most
/// @param bytes of all messages of a transfer at most
/// @param responseTimeout how long a primary may take for an answer, and to go on within a transfer
/// @param transferTimeout how long a whole transfer may take
public record TransferLimits(
    long records, long bytes, Duration responseTimeout, Duration transferTimeout) {
  /// Some 50 million records are what the log takes of one zone.
  public static final TransferLimits DEFAULT =
      new TransferLimits(50_000_000, 8L << 30, Duration.ofSeconds(30), Duration.ofHours(1));

  /// For an answer of a few records that somebody waits for.
  public static final TransferLimits SMALL =
      new TransferLimits(1_000, 1 << 20, Duration.ofSeconds(5), Duration.ofSeconds(5));
}
