package io.swarmdns.authority.notify;

import io.swarmdns.zone.store.SerialArithmetic;
import java.time.Duration;

/// A zone that one secondary is not known to have as it is: what to send next, and when.
///
/// NOTIFY is repeated until something answers it (RFC 1996 §3.6). Then the secondary's SOA is asked
/// for until it has caught up. In between comes another NOTIFY at times: the first transfer may
/// have failed. All of that with growing pauses; after about an hour nothing but the SOA is asked
/// for, once an hour.
final class PendingZone {
  /// Between two messages as long as NOTIFYs are sent, at most.
  static final Duration PAUSE_MAX = Duration.ofMinutes(5);

  /// And after that.
  static final Duration LATE_PAUSE = Duration.ofHours(1);

  /// Messages until then.
  static final int PROMPT_MAX = 20;

  /// From here on a secondary that was told and has not followed is told again.
  private static final int TOLD_AGAIN_FROM = 6;

  private static final long SECOND_MILLIS = 1_000;
  private static final int ASK_FIRST = -1;

  final long sinceMillis;
  private ChangedZone zone;

  /// Messages since the change, or since the secondary was heard again; or [#ASK_FIRST].
  private int tries;

  private boolean heard;
  private boolean isUnderWay;
  private long dueMillis;

  PendingZone(ChangedZone zone, long nowMillis) {
    this.zone = zone;
    sinceMillis = nowMillis;
    begin(nowMillis);
  }

  private void begin(long nowMillis) {
    tries = zone.isCertain() ? 0 : ASK_FIRST;
    heard = false;
    dueMillis = nowMillis;
  }

  /// The zone has changed once more. What is not certain may be older than what is known.
  void changed(ChangedZone next, long nowMillis) {
    if (next.isCertain() || SerialArithmetic.isAbove(next.serial(), zone.serial())) {
      zone = next;
      begin(nowMillis);
    }
  }

  ChangedZone zone() {
    return zone;
  }

  long dueMillis() {
    return dueMillis;
  }

  boolean isUnderWay() {
    return isUnderWay;
  }

  Step step() {
    if (tries == ASK_FIRST || tries > PROMPT_MAX) {
      return Step.ASK;
    }
    boolean again = tries >= TOLD_AGAIN_FROM && tries % 2 == 0;
    return heard && !again ? Step.ASK : Step.TELL;
  }

  void sent() {
    isUnderWay = true;
  }

  void postpone(long untilMillis) {
    dueMillis = untilMillis;
  }

  /// Takes what came of the last message.
  ///
  /// @return whether the secondary has the zone as it is
  boolean answered(Errand errand, Reply reply, long nowMillis) {
    isUnderWay = false;
    if (reply instanceof Reply.Has(int serial)
        && !SerialArithmetic.isAbove(zone.serial(), serial)) {
      return true;
    }
    if (errand.zone().equals(zone)) { // else it is about an older change
      goOn(errand.step(), reply, nowMillis);
    }
    return false;
  }

  private void goOn(Step step, Reply reply, long nowMillis) {
    boolean answers = !(reply instanceof Reply.Silent);
    if (answers && step == Step.ASK && !heard) {
      tries = 0; // it is there, and does not know yet
      dueMillis = nowMillis;
      return;
    }
    if (answers && !heard) {
      heard = true; // whatever it says: RFC 1996 §4.8
      tries = 0;
    }
    tries++;
    dueMillis = nowMillis + pauseMillis();
  }

  private long pauseMillis() {
    return tries > PROMPT_MAX
        ? LATE_PAUSE.toMillis()
        : Math.min(PAUSE_MAX.toMillis(), SECOND_MILLIS << Math.max(0, tries - 1));
  }
}
