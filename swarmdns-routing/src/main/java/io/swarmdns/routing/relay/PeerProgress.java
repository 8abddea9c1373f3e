package io.swarmdns.routing.relay;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.IntToLongFunction;

/// Determines the placement groups in which a peer still lacks an edit that another peer had five
/// seconds ago. Under a stream of edits every follower is slightly behind, which does not count.
/// Confined to the relay thread.
final class PeerProgress {
  static final long LAG_MAX_NANOS = 5_000_000_000L;

  /// Every reply reports the peer's edits, but few of them need to be compared.
  private static final long SAMPLE_NANOS = 200_000_000;

  /// The last edit of each group in two reports. The earlier report is at least [#LAG_MAX_NANOS]
  /// old.
  private Map<Integer, Long> earlier = Map.of();

  private Map<Integer, Long> later = Map.of();
  private long laterNanos;
  private long nextSampleNanos;
  private Set<Integer> lacking = Set.of();

  PeerProgress(long nowNanos) {
    laterNanos = nowNanos - LAG_MAX_NANOS;
    nextSampleNanos = nowNanos;
  }

  /// Records the edits in a reply of the peer.
  ///
  /// @param required returns the highest [#settledEdit] of a group among all linked peers
  /// @return whether the result of [#lacksEdit] has changed for any group
  boolean reported(Map<Integer, Long> edits, IntToLongFunction required, long nowNanos) {
    if (nowNanos - nextSampleNanos < 0) {
      return false;
    }
    nextSampleNanos = nowNanos + SAMPLE_NANOS;
    if (isLaterSettled(nowNanos) && !edits.equals(later)) {
      earlier = later;
      later = Map.copyOf(edits);
      laterNanos = nowNanos;
    }
    var before = lacking;
    lacking = new HashSet<>(edits.keySet());
    lacking.removeIf(
        group -> edits.getOrDefault(group, SeenEdits.NONE) >= required.applyAsLong(group));
    return !lacking.equals(before);
  }

  /// Returns an edit that the peer had at least five seconds ago, or [SeenEdits#NONE].
  long settledEdit(int group, long nowNanos) {
    return (isLaterSettled(nowNanos) ? later : earlier).getOrDefault(group, SeenEdits.NONE);
  }

  private boolean isLaterSettled(long nowNanos) {
    return nowNanos - laterNanos >= LAG_MAX_NANOS;
  }

  /// Returns whether the peer lacked a settled edit of the group at its last report.
  boolean lacksEdit(int group) {
    return lacking.contains(group);
  }
}
