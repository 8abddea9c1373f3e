package io.swarmdns.authority.notify;

import io.swarmdns.authority.notify.SecondaryState.Contact;
import io.swarmdns.zone.name.DomainName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// What one secondary is to be sent, and when: decisions alone, by a clock that the caller has.
///
/// Only zones that have changed take memory, until the secondary has them. However many there are,
/// few messages are on their way at once; and a secondary that is down gets one now and then,
/// whatever waits for it. Not thread-safe.
final class SecondaryCourse {
  /// Messages without an answer yet, at most.
  static final int UNDER_WAY_MAX = 64;

  /// Messages at once, with this pause before the next.
  static final int BURST_MAX = 50;

  static final long BURST_PAUSE_MILLIS = 100;

  /// Between two NOTIFYs for one zone.
  static final long NOTIFY_PAUSE_MILLIS = 1_000;

  /// After so many messages without an answer the secondary counts as down.
  private static final int UNANSWERED_MAX = 8;

  private static final int EXAMPLES_MAX = 5;

  private final Map<DomainName, PendingZone> pending = new HashMap<>();

  /// When each is due; of one zone only that entry counts which says when the zone does.
  private final PriorityQueue<Due> queue = new PriorityQueue<>();

  /// When each zone was told of within the last second, the first at the beginning.
  private final LinkedHashMap<DomainName, Long> told = new LinkedHashMap<>();

  private SecondaryServer server;
  private Contact contact = Contact.UNKNOWN;
  private String problem = "";
  private int underWay;
  private int unanswered;
  private long readyMillis = Long.MIN_VALUE;

  private record Due(PendingZone zone, long atMillis) implements Comparable<Due> {
    @Override
    public int compareTo(Due other) {
      return Long.compare(atMillis, other.atMillis);
    }

    boolean counts() {
      return zone.dueMillis() == atMillis && !zone.isUnderWay();
    }
  }

  SecondaryCourse(SecondaryServer server) {
    this.server = server;
  }

  SecondaryServer server() {
    return server;
  }

  /// The server is told of other zones from now on, or by another key.
  void server(SecondaryServer next, long nowMillis) {
    server = next;
    forgetIf(zone -> !next.terms().concern(zone.name()));
    unanswered = 0;
    hurry(nowMillis);
  }

  /// The secondary may not have a zone as it is.
  void changed(ChangedZone zone, long nowMillis) {
    var known = pending.get(zone.name());
    if (known == null) {
      known = new PendingZone(zone, nowMillis);
      pending.put(zone.name(), known);
    } else {
      known.changed(zone, nowMillis);
    }
    plan(known);
  }

  private void plan(PendingZone zone) {
    if (!zone.isUnderWay()) { // else its answer leads on
      queue.add(new Due(zone, zone.dueMillis()));
    }
  }

  /// Forgets zones: they are gone, or another node tells of them.
  void forgetIf(Predicate<ChangedZone> gone) {
    if (pending.values().removeIf(zone -> gone.test(zone.zone()))) {
      queue.removeIf(due -> !isPending(due.zone()));
    }
    if (pending.isEmpty()) { // what is known of it grows old from here on
      contact = Contact.UNKNOWN;
      problem = "";
    }
  }

  @SuppressWarnings("ReferenceEquality") // one that was forgotten may have come again
  private boolean isPending(PendingZone zone) {
    return pending.get(zone.zone().name()) == zone;
  }

  boolean isIdle() {
    return pending.isEmpty() && underWay == 0;
  }

  /// What to send now.
  List<Errand> due(long nowMillis) {
    var errands = new ArrayList<Errand>();
    if (nowMillis < readyMillis) {
      return errands;
    }
    dropOldTold(nowMillis);
    int most = isDown() ? 1 - underWay : Math.min(BURST_MAX, UNDER_WAY_MAX - underWay);
    while (errands.size() < most) {
      var next = next();
      if (next == null || (next.atMillis() > nowMillis && !isDown())) {
        break;
      }
      queue.remove();
      send(next.zone(), nowMillis, errands);
    }
    if (errands.size() == BURST_MAX) {
      readyMillis = nowMillis + BURST_PAUSE_MILLIS;
    }
    return errands;
  }

  private void send(PendingZone zone, long nowMillis, List<Errand> errands) {
    var step = zone.step();
    if (step == Step.TELL) {
      var last = told.get(zone.zone().name());
      if (last != null) {
        zone.postpone(last + NOTIFY_PAUSE_MILLIS);
        plan(zone);
        return;
      }
      told.put(zone.zone().name(), nowMillis);
    }
    zone.sent();
    underWay++;
    errands.add(new Errand(server, zone.zone(), step));
  }

  private void dropOldTold(long nowMillis) {
    var oldest = told.values().iterator();
    while (oldest.hasNext() && oldest.next() + NOTIFY_PAUSE_MILLIS <= nowMillis) {
      oldest.remove();
    }
  }

  private @Nullable Due next() {
    while (!queue.isEmpty() && !queue.peek().counts()) {
      queue.remove();
    }
    return queue.peek();
  }

  /// Takes what came of a message.
  void answered(Errand errand, Reply reply, long nowMillis) {
    underWay = Math.max(0, underWay - 1); // it may be of a secondary that was removed and came back
    hear(reply, nowMillis);
    var zone = pending.get(errand.zone().name());
    if (zone == null || !zone.isUnderWay()) {
      return; // forgotten meanwhile
    }
    if (zone.answered(errand, reply, nowMillis)) {
      pending.remove(errand.zone().name());
      if (pending.isEmpty()) {
        problem = "";
      }
    } else {
      plan(zone);
    }
  }

  /// The zone of a message is not there any more.
  void gone(Errand errand) {
    underWay = Math.max(0, underWay - 1); // it may be of a secondary that was removed and came back
    pending.remove(errand.zone().name());
  }

  private void hear(Reply reply, long nowMillis) {
    switch (reply) {
      case Reply.Silent(String why) -> {
        problem = why;
        contact = Contact.SILENT;
        unanswered++;
        if (isDown()) {
          int failures = Math.min(unanswered - UNANSWERED_MAX, 20);
          readyMillis = nowMillis + Math.min(PendingZone.PAUSE_MAX.toMillis(), 1_000L << failures);
        }
      }
      case Reply.Refused(String why) -> {
        problem = why;
        reached(nowMillis);
      }
      case Reply.Heard _, Reply.Has _ -> reached(nowMillis);
    }
  }

  private void reached(long nowMillis) {
    contact = Contact.REACHED;
    if (isDown()) {
      unanswered = 0;
      hurry(nowMillis);
    }
    unanswered = 0;
  }

  /// What waited for a secondary that was down waits no longer.
  private void hurry(long nowMillis) {
    readyMillis = nowMillis;
    queue.clear();
    for (var zone : pending.values()) {
      zone.postpone(nowMillis);
      plan(zone);
    }
  }

  private boolean isDown() {
    return unanswered >= UNANSWERED_MAX;
  }

  /// When to ask for what is [#due] again; the largest number: not before something happens.
  long nextMillis() {
    var next = next();
    if (next == null || underWay >= (isDown() ? 1 : UNDER_WAY_MAX)) {
      return Long.MAX_VALUE;
    }
    return isDown() ? readyMillis : Math.max(readyMillis, next.atMillis());
  }

  SecondaryState state(long nowMillis) {
    long since =
        pending.values().stream().mapToLong(zone -> zone.sinceMillis).min().orElse(nowMillis);
    return new SecondaryState(
        server,
        contact,
        pending.size(),
        nowMillis - since,
        pending.keySet().stream().limit(EXAMPLES_MAX).toList(),
        problem);
  }
}
