package io.swarmdns.cluster.backup.restore;

import io.swarmdns.authority.restore.RecoverySerials;
import io.swarmdns.authority.restore.RestoreOptions;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.SerialArithmetic;
import java.util.HashMap;
import java.util.Map;

/// Chooses the serials of restored zones. A new serial must be higher than every published serial
/// (RFC 1982), so that secondary servers transfer the zone. Serials that were published after the
/// end of the backup are unknown, and are estimated by [RecoverySerials#step].
public final class RestoreSerials implements RestoreOptions.Serials {
  private final Map<ZoneId, Integer> published = new HashMap<>();
  private long knownUntilMillis;
  private final long nowMillis;

  public RestoreSerials(long nowMillis) {
    this.nowMillis = nowMillis;
  }

  /// Records serials that zones are known to have had at any time.
  void published(Map<ZoneId, Integer> serials) {
    serials.forEach((zone, serial) -> published.merge(zone, serial, SerialArithmetic::higher));
  }

  /// Records the time up to which the backup contains all published serials.
  void knownUntil(long millis) {
    knownUntilMillis = Math.max(knownUntilMillis, millis);
  }

  /// Returns the highest serial that a zone is known to have had.
  int highest(ZoneId zone, int serial) {
    return SerialArithmetic.higher(serial, published.getOrDefault(zone, serial));
  }

  @Override
  public int next(ZoneId zone, int serial) {
    int step = RecoverySerials.step(nowMillis - knownUntilMillis);
    return SerialArithmetic.raised(highest(zone, serial), step);
  }
}
