package io.swarmdns.authority.edit;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/// Detects an [Editor] that has work and makes no progress, and releases its clients. It never
/// waits for the editor's thread, which may be the one that hangs.
public final class StallDetector {
  /// Much longer than the slowest regular step: the first digest of a very large zone.
  public static final Duration STALL_AFTER = Duration.ofSeconds(30);

  private final Editor editor;
  private final LongSupplier nanos;
  private OptionalLong progress = OptionalLong.empty();
  private long progressNanos;
  private volatile boolean stalled;

  /// @param nanos a monotonic clock
  public StallDetector(Editor editor, LongSupplier nanos) {
    this.editor = editor;
    this.nanos = nanos;
  }

  /// Samples the editor's progress. One thread calls this about once a second.
  public void check() {
    long now = nanos.getAsLong();
    var current = editor.progress();
    if (current.isEmpty() || !current.equals(progress)) {
      progress = current;
      progressNanos = now;
    }
    stalled = now - progressNanos >= STALL_AFTER.toNanos();
    if (stalled) {
      editor.releaseClients(
          "the leader has made no progress with changes for more than "
              + STALL_AFTER.toSeconds()
              + " s; see swarmctl status");
    }
  }

  /// The result of the last [#check]. Thread-safe.
  public boolean isStalled() {
    return stalled;
  }
}
