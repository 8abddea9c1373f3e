package io.swarmdns.cluster.backup;

import io.swarmdns.authority.state.RestoreOptions;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.SerialArithmetic;
import java.util.HashMap;
import java.util.Map;

/// Serials for zones that come out of a backup: above every one that was published, so that
/// secondaries take them (RFC 1982). What was published after the backup's last word nobody knows;
/// that it is more than one serial a second, and a thousand, is not to be expected.
final class RestoreSerials implements RestoreOptions.Serials {
  private static final int MARGIN = 1_000;

  /// A serial further away would be taken for a lower one, and room is left for a few restores.
  private static final long STEP_MAX = 1 << 28;

  private final Map<DomainName, Integer> published = new HashMap<>();
  private long knownUntilMillis;
  private final long nowMillis;

  RestoreSerials(long nowMillis) {
    this.nowMillis = nowMillis;
  }

  /// What a zone is known to have had, at whatever time.
  void published(Map<DomainName, Integer> serials) {
    serials.forEach((origin, serial) -> published.merge(origin, serial, SerialArithmetic::higher));
  }

  /// Until when the backup knows which serials there were.
  void knownUntil(long millis) {
    knownUntilMillis = Math.max(knownUntilMillis, millis);
  }

  /// The highest that a zone is known to have had.
  int highest(DomainName origin, int serial) {
    return SerialArithmetic.higher(serial, published.getOrDefault(origin, serial));
  }

  @Override
  public int next(DomainName origin, int serial) {
    long silentSeconds = (nowMillis - knownUntilMillis) / 1_000;
    int step = (int) Math.clamp(MARGIN + silentSeconds, MARGIN, STEP_MAX);
    return SerialArithmetic.raised(highest(origin, serial), step);
  }
}
