package io.swarmdns.cluster.node;

import io.swarmdns.zone.store.ZoneStore;
import java.time.Duration;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Ends the answers for zones whose SOA EXPIRE has passed without a leader, and begins them again
/// when one is heard. Tells the store for how long there was none; which zones that concerns, each
/// query sees for itself. Called by one thread.
final class LeaderlessZoneExpiry {
  /// A shorter silence is none: an election, a restart. An EXPIRE that is shorter counts as this.
  static final Duration SILENCE_MIN = Duration.ofSeconds(60);

  /// Between two lines about more zones that have expired.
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

  /// Takes over what is known now. To be called about once a second, and before the first answer.
  ///
  /// @param hasLeader whether there is a leader, and this node has what it says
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
      LOG.info("a leader is heard again: every zone is answered");
      loggedExpired = 0;
      nextLogSeconds = 0;
      return;
    }
    if (before == 0) {
      LOG.warn(
          "no leader has been heard for {} s, or this node is still catching up: zones are answered"
              + " from memory until their SOA EXPIRE has passed; without a leader no edit can be made",
          silent);
    }
    if (silent < nextLogSeconds) {
      return;
    }
    var expired = store.expired();
    if (expired.size() != loggedExpired) {
      LOG.error(
          "{} of {} zones have expired, with no leader heard for {} s: SERVFAIL for them until one"
              + " is heard: {}{}",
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
