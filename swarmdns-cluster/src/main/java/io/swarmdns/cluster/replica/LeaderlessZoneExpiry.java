package io.swarmdns.cluster.replica;

import io.swarmdns.zone.store.ZoneStore;
import java.time.Duration;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Expires zones when the node has had no contact with a leader for their SOA EXPIRE interval, and
/// serves the zones again when contact resumes. This class only passes the time without contact to
/// the store; each query compares that time with its zone's EXPIRE. Called by one thread.
final class LeaderlessZoneExpiry {
  /// Shorter periods without a leader, as during an election or a restart, are ignored. This is
  /// also the minimum effective SOA EXPIRE.
  static final Duration SILENCE_MIN = Duration.ofSeconds(60);

  /// The minimum interval between log messages about newly expired zones.
  private static final int LOG_INTERVAL_SECONDS = 60;

  private static final int NAMED_MAX = 5;
  private static final Logger LOG = LoggerFactory.getLogger(LeaderlessZoneExpiry.class);

  private final ZoneStore store;
  private final LeaderContact contact;
  private int nextLogSeconds;
  private int loggedExpired;

  LeaderlessZoneExpiry(ZoneStore store, LeaderContact contact) {
    this.store = store;
    this.contact = contact;
  }

  /// Updates the time without a leader. Call this before the first query is answered, and then
  /// about once a second.
  ///
  /// @param hasLeader whether this node is in contact with a leader and has caught up with that
  ///   leader
  void update(boolean hasLeader) {
    if (hasLeader) {
      contact.recordContact();
    }
    var silence = contact.silence();
    int silent =
        silence.compareTo(SILENCE_MIN) < 0
            ? 0
            : (int) Math.min(Integer.MAX_VALUE, silence.toSeconds());
    int before = store.silentSeconds();
    if (silent != before) {
      store.silentFor(silent);
      logChange(before, silent);
    }
  }

  private void logChange(int before, int silent) {
    if (silent == 0) {
      LOG.info("contact with a leader is restored: all zones are served again");
      loggedExpired = 0;
      nextLogSeconds = 0;
      return;
    }
    if (before == 0) {
      LOG.warn(
          "no contact with a leader for {} s, or this node is still catching"
              + " up: zones are served from the local copy until their SOA EXPIRE"
              + " has passed; changes are not possible without a leader",
          silent);
    }
    if (silent < nextLogSeconds) {
      return;
    }
    var expired = store.expiredZones();
    if (expired.size() != loggedExpired) {
      LOG.error(
          "{} of {} zones have expired after {} s without contact with a"
              + " leader, and return SERVFAIL until contact is restored: {}{}",
          expired.size(),
          store.current().size(),
          silent,
          expired.stream().limit(NAMED_MAX).map(Object::toString).collect(Collectors.joining(" ")),
          expired.size() > NAMED_MAX ? " …" : "");
      loggedExpired = expired.size();
      nextLogSeconds = silent + LOG_INTERVAL_SECONDS;
    }
  }
}
