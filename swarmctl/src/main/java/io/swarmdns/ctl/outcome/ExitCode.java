package io.swarmdns.ctl.outcome;

import java.util.List;

/// The process exit codes. Scripts rely on these numbers, so their meanings never change.
public enum ExitCode {
  DONE(0),
  /// A local failure or a server error.
  FAILED(1),
  /// The command line or a configured default is invalid.
  USAGE(2),
  /// The cluster rejected the request, for example because of a failed precondition, invalid DNS
  /// data or missing permissions.
  REFUSED(3),
  /// No node or leader is reachable, or the outcome of the edit is unknown.
  UNREACHABLE(4),
  /// The edit is committed, but at least one node does not serve it yet.
  NOT_LIVE(5),
  /// `swarmctl diff` has found differences, or a part of a file was not applied.
  DIFFERENT(6);

  private final int number;

  ExitCode(int number) {
    this.number = number;
  }

  public int number() {
    return number;
  }

  /// Whether the requested change is committed.
  public boolean isCommitted() {
    return this == DONE || this == NOT_LIVE;
  }

  /// Returns the more severe of two codes. The order, from least to most severe, is `DONE`,
  /// `NOT_LIVE`, `REFUSED`, `FAILED`, `USAGE` and `UNREACHABLE`.
  public ExitCode worst(ExitCode other) {
    var order = List.of(DONE, DIFFERENT, NOT_LIVE, REFUSED, FAILED, USAGE, UNREACHABLE);
    return order.indexOf(this) >= order.indexOf(other) ? this : other;
  }
}
