package io.swarmdns.authority.notify;

import io.swarmdns.zone.store.SerialArithmetic;
import java.time.Duration;
import java.util.Optional;

/// The retry state for one zone at one secondary server that is not yet known to have the current
/// serial.
///
/// NOTIFY is repeated until the server responds (RFC 1996 §3.6). The server's SOA is then queried
/// until the server has caught up. Further NOTIFY messages are sent between these queries, because
/// the server's first transfer might have failed. The intervals grow exponentially. After about an
/// hour, only an hourly SOA query is sent.
final class PendingNotify {
  /// The maximum interval between two messages while NOTIFY is still being retried.
  static final Duration BACKOFF_MAX = Duration.ofMinutes(5);

  /// The interval between SOA queries after the NOTIFY retries are exhausted.
  static final Duration SLOW_POLL_INTERVAL = Duration.ofHours(1);

  /// The number of messages after which NOTIFY is no longer retried.
  static final int NOTIFY_TRIES_MAX = 20;

  /// If the server has acknowledged the NOTIFY but still lags after this many messages, NOTIFY
  /// messages and SOA queries are sent alternately.
  private static final int RENOTIFY_AFTER_TRIES = 6;

  private static final long SECOND_MILLIS = 1_000;
  private static final int SOA_QUERY_FIRST = -1;

  final long sinceMillis;
  private ChangedZone zone;

  /// The number of messages since the change or since the server's first response, or
  /// [#SOA_QUERY_FIRST].
  private int tries;

  private boolean acknowledged;
  private boolean isInFlight;
  private long dueMillis;

  /// The server's last serial, if that is higher than the zone's serial.
  private Optional<SecondaryReply.Ahead> ahead = Optional.empty();

  /// The server's error in its last response to each kind of message; empty if there was none.
  private String notifyError = "";

  private String queryError = "";

  /// The server's last response to a NOTIFY, if that was a refusal.
  private Optional<SecondaryReply.NotifyRefused> refusal = Optional.empty();

  PendingNotify(ChangedZone zone, long nowMillis) {
    this.zone = zone;
    sinceMillis = nowMillis;
    restart(nowMillis);
  }

  private void restart(long nowMillis) {
    tries = zone.knownChanged() ? 0 : SOA_QUERY_FIRST;
    acknowledged = false;
    dueMillis = nowMillis;
  }

  /// Restarts the retries for a new change of the zone. If `next` is not marked `knownChanged`, it
  /// might be outdated, and is ignored unless its serial is higher than the pending one.
  void changed(ChangedZone next, long nowMillis) {
    if (next.knownChanged() || SerialArithmetic.isAbove(next.serial(), zone.serial())) {
      zone = next;
      ahead = ahead.filter(last -> SerialArithmetic.isAbove(last.serial(), next.serial()));
      restart(nowMillis);
    }
  }

  ChangedZone zone() {
    return zone;
  }

  Optional<SecondaryReply.Ahead> ahead() {
    return ahead;
  }

  /// Returns the server's error about this zone, or an empty string. NOTIFY messages and SOA
  /// queries alternate and often fail differently, so the error of the NOTIFY always takes
  /// precedence.
  String error() {
    return refusal
        .map(SecondaryReply.NotifyRefused::reason)
        .orElse(notifyError.isEmpty() ? queryError : notifyError);
  }

  Optional<SecondaryReply.NotifyRefused> refusal() {
    return refusal;
  }

  long dueMillis() {
    return dueMillis;
  }

  boolean isInFlight() {
    return isInFlight;
  }

  NotifyAction nextMessage() {
    if (tries == SOA_QUERY_FIRST || tries > NOTIFY_TRIES_MAX) {
      return NotifyAction.SOA_QUERY;
    }
    boolean again = tries >= RENOTIFY_AFTER_TRIES && tries % 2 == 0;
    return acknowledged && !again ? NotifyAction.SOA_QUERY : NotifyAction.NOTIFY;
  }

  void sent() {
    isInFlight = true;
  }

  void postpone(long untilMillis) {
    dueMillis = untilMillis;
  }

  /// Processes the result of the last message.
  ///
  /// @return whether the secondary server has the current serial
  boolean onReply(NotifyQueue.Task task, SecondaryReply reply, long nowMillis) {
    isInFlight = false;
    if (!(reply instanceof SecondaryReply.NoResponse)) {
      var error = reply instanceof SecondaryReply.Refused(String reason) ? reason : "";
      switch (task.type()) {
        case NOTIFY -> {
          notifyError = error;
          refusal =
              reply instanceof SecondaryReply.NotifyRefused refused
                  ? Optional.of(refused)
                  : Optional.empty();
        }
        case SOA_QUERY -> queryError = error;
      }
    }
    if (reply instanceof SecondaryReply.Ahead higher) {
      ahead = Optional.of(higher);
    } else if (reply instanceof SecondaryReply.Serial) {
      ahead = Optional.empty();
    }
    if (reply instanceof SecondaryReply.Serial(int serial)
        && !SerialArithmetic.isAbove(zone.serial(), serial)) {
      return true;
    }
    if (task.zone().equals(zone)) { // Ignore a reply that concerns an older change.
      scheduleNext(task.type(), reply, nowMillis);
    }
    return false;
  }

  private void scheduleNext(NotifyAction action, SecondaryReply reply, long nowMillis) {
    boolean answers = !(reply instanceof SecondaryReply.NoResponse);
    if (answers && action == NotifyAction.SOA_QUERY && !acknowledged) {
      tries = 0; // The server is reachable but out of date, so send NOTIFY now.
      dueMillis = nowMillis;
      return;
    }
    if (answers && !acknowledged) {
      acknowledged = true; // Any response acknowledges a NOTIFY (RFC 1996 §4.8).
      tries = 0;
    }
    tries++;
    dueMillis = nowMillis + backoffMillis();
  }

  private long backoffMillis() {
    if (tries > NOTIFY_TRIES_MAX) {
      // A server that is ahead is queried more often, so that the warning ends soon after a repair.
      return (ahead.isPresent() ? BACKOFF_MAX : SLOW_POLL_INTERVAL).toMillis();
    }
    return Math.min(BACKOFF_MAX.toMillis(), SECOND_MILLIS << Math.max(0, tries - 1));
  }
}
