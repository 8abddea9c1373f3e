package io.swarmdns.authority.notify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.notify.SecondaryState.Reachability;
import io.swarmdns.zone.name.ZoneId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/// Tests which messages [NotifyQueue] sends to one secondary server, using a fake clock.
class NotifyQueueTest {
  private static final SecondaryServer SERVER =
      new SecondaryServer(
          ServerAddress.parse("192.0.2.53"),
          new NotifyOptions(Optional.empty(), List.of(), Map.of(), /* includesPrivate= */ false));
  private static final ZoneId ZONE = ZoneId.ofOrigin("example.org");
  private static final SecondaryReply TIMEOUT = new SecondaryReply.NoResponse("does not answer");

  /// The timeout for a response.
  private static final long TIMEOUT_MILLIS = 3_000;

  private final NotifyQueue queue = new NotifyQueue(SERVER);
  private final List<String> sent = new ArrayList<>();
  private final List<Answer> answers = new ArrayList<>();
  private long now = 1_000_000;
  private long start = now;

  /// Produces the simulated secondary server's reply to a message.
  private Function<NotifyQueue.Task, SecondaryReply> secondary = _ -> TIMEOUT;

  private record Answer(NotifyQueue.Task errand, SecondaryReply reply, long atMillis) {}

  private static ChangedZone changed(int serial) {
    return new ChangedZone(ZONE, 0, serial, true);
  }

  /// Advances the clock, and records `SECONDS TYPE SERIAL` for each message sent.
  private void advance(Duration time) {
    long end = now + time.toMillis();
    while (true) {
      for (var task : queue.due(now)) {
        sent.add((now - start) / 1_000 + " " + task.type() + " " + task.zone().serial());
        var reply = secondary.apply(task);
        long takes = reply instanceof SecondaryReply.NoResponse ? TIMEOUT_MILLIS : 1;
        answers.add(new Answer(task, reply, now + takes));
      }
      var next = answers.stream().min(Comparator.comparingLong(Answer::atMillis));
      long at = Math.min(next.map(Answer::atMillis).orElse(Long.MAX_VALUE), queue.nextMillis());
      if (at > end) {
        now = end;
        return;
      }
      now = Math.max(now, at);
      if (next.isPresent() && next.get().atMillis() <= now) {
        answers.remove(next.get());
        queue.onReply(next.get().errand(), next.get().reply(), now);
      }
    }
  }

  @Test
  void aSecondaryGetsOneNotifyAndThenASoaQuery() {
    secondary =
        task ->
            task.type() == NotifyAction.NOTIFY
                ? new SecondaryReply.Acknowledged()
                : new SecondaryReply.Serial(7);
    queue.changed(changed(7), now);
    advance(Duration.ofHours(3));
    assertEquals(List.of("0 NOTIFY 7", "1 SOA_QUERY 7"), sent);
    assertEquals(0, queue.state(now).zonesBehind());
    assertEquals(Reachability.REACHABLE, queue.state(now).contact());
    assertEquals(Long.MAX_VALUE, queue.nextMillis());
  }

  @Test
  void notifyIsSentAtMostOnceASecond() {
    secondary =
        task ->
            task.type() == NotifyAction.NOTIFY
                ? new SecondaryReply.Acknowledged()
                : new SecondaryReply.Serial(1_000_000);
    for (int serial = 1; serial <= 5_000; serial++) {
      queue.changed(changed(serial), now);
      advance(Duration.ofMillis(1));
    }
    advance(Duration.ofMinutes(1));
    var told = sent.stream().filter(each -> each.contains("NOTIFY")).toList();
    assertTrue(told.size() <= 6, told.toString());
    assertTrue(told.getLast().endsWith(" 5000"), told.toString());
  }

  @Test
  void anUnansweredNotifyIsRetriedWithBackoff() {
    queue.changed(changed(7), now);
    advance(Duration.ofMinutes(1));
    // Each retry delay starts after the response timeout of three seconds.
    assertEquals(
        List.of(
            "0 NOTIFY 7", "4 NOTIFY 7", "9 NOTIFY 7", "16 NOTIFY 7", "27 NOTIFY 7", "46 NOTIFY 7"),
        sent);
    advance(Duration.ofDays(2));
    long tells = sent.stream().filter(each -> each.contains("NOTIFY")).count();
    assertEquals(PendingNotify.NOTIFY_TRIES_MAX + 1, tells);
    assertEquals(Reachability.UNREACHABLE, queue.state(now).contact());
    assertEquals(1, queue.state(now).zonesBehind());
  }

  @Test
  void aRecoveredSecondaryIsNotifiedImmediately() {
    queue.changed(changed(7), now);
    advance(Duration.ofDays(1));
    sent.clear();
    start = now;
    var has = new int[] {6};
    secondary =
        task -> {
          if (task.type() == NotifyAction.NOTIFY) {
            has[0] = 7;
            return new SecondaryReply.Acknowledged();
          }
          return new SecondaryReply.Serial(has[0]);
        };
    advance(Duration.ofMinutes(10));
    assertEquals(3, sent.size(), sent.toString());
    assertTrue(sent.get(1).contains("NOTIFY"), sent.toString());
    assertEquals(0, queue.state(now).zonesBehind());
  }

  @Test
  void aLaggingSecondaryIsNotifiedAgain() {
    secondary =
        task ->
            task.type() == NotifyAction.NOTIFY
                ? new SecondaryReply.Acknowledged()
                : new SecondaryReply.Serial(6);
    queue.changed(changed(7), now);
    advance(Duration.ofMinutes(3));
    assertEquals(
        List.of(
            "0 NOTIFY 7",
            "1 SOA_QUERY 7",
            "3 SOA_QUERY 7",
            "7 SOA_QUERY 7",
            "15 SOA_QUERY 7",
            "31 SOA_QUERY 7",
            "63 NOTIFY 7",
            "127 SOA_QUERY 7"),
        sent);
    advance(Duration.ofHours(2));
    sent.clear();
    advance(Duration.ofHours(10));
    assertEquals(10, sent.size(), "expected one SOA query per hour and no NOTIFY: " + sent);
    assertTrue(sent.stream().allMatch(each -> each.contains("SOA_QUERY")), sent.toString());
  }

  @Test
  void aPossiblyCurrentSecondaryIsQueriedFirst() {
    secondary = _ -> new SecondaryReply.Serial(7);
    queue.changed(new ChangedZone(ZONE, 0, 7, false), now);
    advance(Duration.ofMinutes(1));
    assertEquals(List.of("0 SOA_QUERY 7"), sent);

    sent.clear();
    secondary =
        task ->
            task.type() == NotifyAction.NOTIFY
                ? new SecondaryReply.Acknowledged()
                : new SecondaryReply.Refused("answers REFUSED");
    queue.changed(new ChangedZone(ZONE, 0, 8, false), now);
    advance(Duration.ofMillis(900));
    assertEquals(2, sent.size(), sent.toString());
    assertTrue(sent.getLast().contains("NOTIFY 8"), sent.toString());
  }

  /// A new leader reports the serials that its zones had when it was elected. That report can
  /// arrive after a newer change.
  @Test
  void anOlderUnconfirmedChangeIsIgnored() {
    secondary = task -> task.type() == NotifyAction.NOTIFY ? TIMEOUT : new SecondaryReply.Serial(7);
    queue.changed(changed(8), now);
    queue.changed(new ChangedZone(ZONE, 0, 7, false), now);
    advance(Duration.ofSeconds(1));
    assertEquals(List.of("0 NOTIFY 8"), sent);
    assertEquals(1, queue.state(now).zonesBehind());
  }

  @Test
  void aChangeDuringAPendingNotifyIsNotLost() {
    secondary =
        task ->
            task.type() == NotifyAction.NOTIFY
                ? new SecondaryReply.Acknowledged()
                : new SecondaryReply.Serial(7);
    queue.changed(changed(7), now);
    var first = queue.due(now).getFirst();
    queue.changed(changed(8), now);
    queue.onReply(first, new SecondaryReply.Acknowledged(), now + 1);
    advance(Duration.ofMillis(1_500));
    assertEquals(List.of("1 NOTIFY 8"), sent);
  }

  @Test
  void aSecondaryThatIsAheadIsReportedUntilItHasOurSerial() {
    secondary =
        task ->
            task.type() == NotifyAction.NOTIFY
                ? new SecondaryReply.Acknowledged()
                : new SecondaryReply.Ahead(9, 7);
    queue.changed(changed(7), now);
    advance(Duration.ofDays(1));
    assertEquals(1, queue.state(now).zonesAhead());
    assertTrue(queue.state(now).problem().contains("example.org. (serial 9, here 7)"));

    secondary = _ -> new SecondaryReply.Serial(7);
    advance(PendingNotify.BACKOFF_MAX.plusSeconds(1));
    assertEquals(0, queue.state(now).zonesAhead());
    assertEquals("", queue.state(now).problem());
    assertTrue(queue.isIdle());
  }

  @Test
  void theCauseDoesNotAlternateWithTheKindOfMessage() {
    secondary = task -> new SecondaryReply.Refused("refuses the " + task.type());
    queue.changed(changed(7), now);
    for (int minute = 0; minute < 120; minute++) {
      advance(Duration.ofMinutes(1));
      assertEquals("refuses the NOTIFY", queue.state(now).problem());
    }
  }

  @Test
  void theCauseBelongsToTheFirstExample() {
    var refused = ZoneId.ofOrigin("refused.example");
    secondary =
        task ->
            task.zone().id().equals(refused)
                ? new SecondaryReply.Refused("refuses")
                : new SecondaryReply.Serial(6);
    queue.changed(changed(7), now);
    queue.changed(new ChangedZone(refused, 0, 7, true), now);
    advance(Duration.ofMinutes(2));
    assertEquals(List.of(refused, ZONE), queue.state(now).examples());
    assertEquals("refuses", queue.state(now).problem());
  }

  @Test
  void aServerThatRespondsAgainIsNotReportedAsSilent() {
    queue.changed(changed(7), now);
    advance(Duration.ofMinutes(1));
    assertEquals("does not answer", queue.state(now).problem());

    secondary = _ -> new SecondaryReply.Serial(6);
    advance(PendingNotify.BACKOFF_MAX);
    assertEquals("", queue.state(now).problem());
  }

  @Test
  void serialsWrapAround() {
    secondary =
        task ->
            task.type() == NotifyAction.NOTIFY
                ? new SecondaryReply.Acknowledged()
                : new SecondaryReply.Serial(-1);
    queue.changed(changed(1), now);
    advance(Duration.ofSeconds(5));
    assertEquals(1, queue.state(now).zonesBehind(), "4294967295 comes before 1");
  }

  @Test
  void aSecondaryThatIsDownCostsLittleHoweverManyZonesWait() {
    int zones = 200_000;
    for (int i = 0; i < zones; i++) {
      queue.changed(new ChangedZone(ZoneId.ofOrigin("z" + i + ".example"), 0, 1, true), now);
    }
    advance(Duration.ofHours(1));
    assertTrue(sent.size() < 200, sent.size() + " messages within an hour");
    assertEquals(zones, queue.state(now).zonesBehind());

    sent.clear();
    Map<ZoneId, Integer> has = new HashMap<>();
    secondary =
        task -> {
          var name = task.zone().id();
          if (task.type() == NotifyAction.NOTIFY) {
            has.put(name, 1);
            return new SecondaryReply.Acknowledged();
          }
          return has.containsKey(name)
              ? new SecondaryReply.Serial(1)
              : new SecondaryReply.Refused("answers REFUSED");
        };
    advance(Duration.ofMinutes(20));
    assertEquals(0, queue.state(now).zonesBehind(), "all zones must have caught up");
    assertTrue(
        sent.size() < 2 * zones + 200, "expected about two messages per zone: " + sent.size());
  }

  @Test
  void zonesThatAreForgottenAreNotSent() {
    queue.changed(changed(7), now);
    queue.forgetIf(zone -> zone.group() == 0);
    advance(Duration.ofMinutes(1));
    assertEquals(List.of(), sent);
    assertTrue(queue.isIdle());
  }

  private void recoverAfter(int zones, Duration outage) {
    secondary = _ -> TIMEOUT;
    for (int i = 0; i < zones; i++) {
      queue.changed(new ChangedZone(ZoneId.ofOrigin("z" + i + ".example"), 0, 1, true), now);
    }
    advance(outage);
    secondary =
        task ->
            task.type() == NotifyAction.NOTIFY
                ? new SecondaryReply.Acknowledged()
                : new SecondaryReply.Serial(1);
  }

  private void assertCatchesUp() {
    advance(Duration.ofSeconds(8));
    assertTrue(queue.isIdle(), sent::toString);
  }

  @Test
  void aShortOutageCausesAShortPauseWithAnyNumberOfZones() {
    for (int zones : List.of(1, 8, 20, 500)) {
      recoverAfter(zones, Duration.ofSeconds(3));
      assertCatchesUp();
    }
  }

  @Test
  void aRequestOfTheServerOrANewChangeEndsALongPause() {
    for (int zones : List.of(1, 20)) {
      recoverAfter(zones, Duration.ofSeconds(100));
      queue.onRequest(now);
      assertCatchesUp();
    }
    recoverAfter(20, Duration.ofHours(1));
    queue.changed(changed(1), now);
    assertCatchesUp();
  }
}
