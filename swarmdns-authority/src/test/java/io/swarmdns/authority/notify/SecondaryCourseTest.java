package io.swarmdns.authority.notify;

import io.swarmdns.authority.client.ServerAddress;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.notify.SecondaryState.Contact;
import io.swarmdns.zone.name.DomainName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/// What one secondary is sent, by a clock of the test's own.
class SecondaryCourseTest {
  private static final SecondaryServer SERVER =
      new SecondaryServer(
          ServerAddress.parse("192.0.2.53"), new Terms(Optional.empty(), List.of()));
  private static final DomainName ZONE = DomainName.parse("example.org");
  private static final Reply SILENCE = new Reply.Silent("does not answer");

  /// How long an answer that does not come is waited for.
  private static final long TIMEOUT_MILLIS = 3_000;

  private final SecondaryCourse course = new SecondaryCourse(SERVER);
  private final List<String> sent = new ArrayList<>();
  private final List<Answer> answers = new ArrayList<>();
  private long now = 1_000_000;
  private long began = now;

  /// What the secondary does with a message.
  private Function<Errand, Reply> secondary = _ -> SILENCE;

  private record Answer(Errand errand, Reply reply, long atMillis) {}

  private static ChangedZone changed(int serial) {
    return new ChangedZone(ZONE, 0, serial, true);
  }

  /// Lets time pass, and notes `SECONDS STEP SERIAL` for each message.
  private void pass(Duration time) {
    long end = now + time.toMillis();
    while (true) {
      for (var errand : course.due(now)) {
        sent.add((now - began) / 1_000 + " " + errand.step() + " " + errand.zone().serial());
        var reply = secondary.apply(errand);
        long takes = reply instanceof Reply.Silent ? TIMEOUT_MILLIS : 1;
        answers.add(new Answer(errand, reply, now + takes));
      }
      var next = answers.stream().min(Comparator.comparingLong(Answer::atMillis));
      long at = Math.min(next.map(Answer::atMillis).orElse(Long.MAX_VALUE), course.nextMillis());
      if (at > end) {
        now = end;
        return;
      }
      now = Math.max(now, at);
      if (next.isPresent() && next.get().atMillis() <= now) {
        answers.remove(next.get());
        course.answered(next.get().errand(), next.get().reply(), now);
      }
    }
  }

  @Test
  void aSecondaryIsToldOnceAndAskedWhetherItHasFollowed() {
    secondary = errand -> errand.step() == Step.TELL ? new Reply.Heard() : new Reply.Has(7);
    course.changed(changed(7), now);
    pass(Duration.ofHours(3));
    assertEquals(List.of("0 TELL 7", "1 ASK 7"), sent);
    assertEquals(0, course.state(now).behind());
    assertEquals(Contact.REACHED, course.state(now).contact());
    assertEquals(Long.MAX_VALUE, course.nextMillis());
  }

  @Test
  void manyEditsAreToldOfOnceASecond() {
    secondary = errand -> errand.step() == Step.TELL ? new Reply.Heard() : new Reply.Has(1_000_000);
    for (int serial = 1; serial <= 5_000; serial++) {
      course.changed(changed(serial), now);
      pass(Duration.ofMillis(1));
    }
    pass(Duration.ofMinutes(1));
    var told = sent.stream().filter(each -> each.contains("TELL")).toList();
    assertTrue(told.size() <= 6, told.toString());
    assertTrue(told.getLast().endsWith(" 5000"), told.toString());
  }

  @Test
  void whoDoesNotAnswerIsToldAgainWithGrowingPausesThatEnd() {
    course.changed(changed(7), now);
    pass(Duration.ofMinutes(1));
    // Each waits three seconds for an answer first.
    assertEquals(
        List.of("0 TELL 7", "4 TELL 7", "9 TELL 7", "16 TELL 7", "27 TELL 7", "46 TELL 7"), sent);
    pass(Duration.ofDays(2));
    long tells = sent.stream().filter(each -> each.contains("TELL")).count();
    assertEquals(PendingZone.PROMPT_MAX + 1, tells);
    assertEquals(Contact.SILENT, course.state(now).contact());
    assertEquals(1, course.state(now).behind());
  }

  @Test
  void whoComesBackIsToldAtOnce() {
    course.changed(changed(7), now);
    pass(Duration.ofDays(1));
    sent.clear();
    began = now;
    var has = new int[] {6};
    secondary =
        errand -> {
          if (errand.step() == Step.TELL) {
            has[0] = 7;
            return new Reply.Heard();
          }
          return new Reply.Has(has[0]);
        };
    pass(Duration.ofMinutes(10));
    assertEquals(3, sent.size(), sent.toString());
    assertTrue(sent.get(1).contains("TELL"), sent.toString());
    assertEquals(0, course.state(now).behind());
  }

  @Test
  void whoWasToldAndHasNotFollowedIsToldAgainLater() {
    secondary = errand -> errand.step() == Step.TELL ? new Reply.Heard() : new Reply.Has(6);
    course.changed(changed(7), now);
    pass(Duration.ofMinutes(3));
    assertEquals(
        List.of(
            "0 TELL 7",
            "1 ASK 7",
            "3 ASK 7",
            "7 ASK 7",
            "15 ASK 7",
            "31 ASK 7",
            "63 TELL 7",
            "127 ASK 7"),
        sent);
    pass(Duration.ofHours(2));
    sent.clear();
    pass(Duration.ofHours(10));
    assertEquals(10, sent.size(), "once an hour, and only asked: " + sent);
    assertTrue(sent.stream().allMatch(each -> each.contains("ASK")), sent.toString());
  }

  @Test
  void whoMayHaveTheZoneIsAskedFirst() {
    secondary = _ -> new Reply.Has(7);
    course.changed(new ChangedZone(ZONE, 0, 7, false), now);
    pass(Duration.ofMinutes(1));
    assertEquals(List.of("0 ASK 7"), sent);

    sent.clear();
    secondary =
        errand ->
            errand.step() == Step.TELL ? new Reply.Heard() : new Reply.Refused("answers REFUSED");
    course.changed(new ChangedZone(ZONE, 0, 8, false), now);
    pass(Duration.ofMillis(900));
    assertEquals(2, sent.size(), sent.toString());
    assertTrue(sent.getLast().contains("TELL 8"), sent.toString());
  }

  /// A new leader names what it had when it began, and may say so after a change.
  @Test
  void whatIsNotCertainIsForgottenWhereSomethingNewerIsKnown() {
    secondary = errand -> errand.step() == Step.TELL ? SILENCE : new Reply.Has(7);
    course.changed(changed(8), now);
    course.changed(new ChangedZone(ZONE, 0, 7, false), now);
    pass(Duration.ofSeconds(1));
    assertEquals(List.of("0 TELL 8"), sent);
    assertEquals(1, course.state(now).behind());
  }

  @Test
  void aChangeWhileAnAnswerIsOnItsWayIsToldToo() {
    secondary = errand -> errand.step() == Step.TELL ? new Reply.Heard() : new Reply.Has(7);
    course.changed(changed(7), now);
    var first = course.due(now).getFirst();
    course.changed(changed(8), now);
    course.answered(first, new Reply.Heard(), now + 1);
    pass(Duration.ofMillis(1_500));
    assertEquals(List.of("1 TELL 8"), sent);
  }

  @Test
  void serialsBeginAnewAfterTheHighest() {
    secondary = errand -> errand.step() == Step.TELL ? new Reply.Heard() : new Reply.Has(-1);
    course.changed(changed(1), now);
    pass(Duration.ofSeconds(5));
    assertEquals(1, course.state(now).behind(), "4294967295 comes before 1");
  }

  @Test
  void aSecondaryThatIsDownCostsLittleHoweverManyZonesWait() {
    int zones = 200_000;
    for (int i = 0; i < zones; i++) {
      course.changed(new ChangedZone(DomainName.parse("z" + i + ".example"), 0, 1, true), now);
    }
    pass(Duration.ofHours(1));
    assertTrue(sent.size() < 200, sent.size() + " messages within an hour");
    assertEquals(zones, course.state(now).behind());

    sent.clear();
    Map<DomainName, Integer> has = new HashMap<>();
    secondary =
        errand -> {
          var name = errand.zone().name();
          if (errand.step() == Step.TELL) {
            has.put(name, 1);
            return new Reply.Heard();
          }
          return has.containsKey(name) ? new Reply.Has(1) : new Reply.Refused("answers REFUSED");
        };
    pass(Duration.ofMinutes(20));
    assertEquals(0, course.state(now).behind(), "all have followed");
    assertTrue(sent.size() < 2 * zones + 200, "two messages for each: " + sent.size());
  }

  @Test
  void zonesThatAreForgottenAreNotSent() {
    course.changed(changed(7), now);
    course.forgetIf(zone -> zone.group() == 0);
    pass(Duration.ofMinutes(1));
    assertEquals(List.of(), sent);
    assertTrue(course.isIdle());
  }
}
