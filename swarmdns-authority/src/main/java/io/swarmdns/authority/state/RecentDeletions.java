package io.swarmdns.authority.state;

import io.swarmdns.proto.RecentDeletion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The number of RRsets that were deleted from a protected zone in the last ten minutes. Every
/// history record carries the list, so it survives elections, restarts, moves and the eviction of
/// older records.
public record RecentDeletions(List<RecentDeletion> intervals) {
  public static final Duration WINDOW = Duration.ofMinutes(10);
  static final RecentDeletions NONE = new RecentDeletions(List.of());

  /// Bounds the length of the list. A deletion is counted for at most this much longer than the
  /// window.
  private static final long INTERVAL_MILLIS = 30_000;

  /// Drops the old intervals, and those from a clock that was far ahead.
  public RecentDeletions at(long nowMillis) {
    return intervals.isEmpty()
        ? this
        : new RecentDeletions(
            intervals.stream()
                .filter(each -> Math.abs(nowMillis - each.getTimeMillis()) < WINDOW.toMillis())
                .toList());
  }

  public long rrsets() {
    return intervals.stream().mapToLong(RecentDeletion::getRrsets).sum();
  }

  public RecentDeletions plus(int rrsets, long nowMillis) {
    var next = new ArrayList<>(intervals);
    boolean continues =
        !next.isEmpty()
            && next.getLast().getTimeMillis() / INTERVAL_MILLIS == nowMillis / INTERVAL_MILLIS;
    int earlier = continues ? next.removeLast().getRrsets() : 0;
    next.add(
        RecentDeletion.newBuilder().setTimeMillis(nowMillis).setRrsets(earlier + rrsets).build());
    return new RecentDeletions(next);
  }
}
