package io.swarmdns.cluster.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.gossip.log.LogHealth;
import io.swarmdns.gossip.log.LogMember;
import io.swarmdns.gossip.log.LogMember.Vote;
import io.swarmdns.gossip.log.LogRole;
import io.swarmdns.gossip.log.LogStatus;
import io.swarmdns.zone.store.Freshness;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CatchUpTest {
  private static final Set<LogMember> MEMBERS =
      Set.of(new LogMember("n1", "192.0.2.1", 7532, Vote.VOTER));

  private long nanos = 42;
  private final CatchUp catchUp = new CatchUp(() -> nanos);

  private void pass(Duration duration) {
    nanos += duration.toNanos();
  }

  private static LogStatus log(long committed, long applied, OptionalLong leaderSilentMillis) {
    return log(LogRole.FOLLOWER, MEMBERS, committed, applied, leaderSilentMillis);
  }

  private static LogStatus log(
      LogRole role,
      Set<LogMember> members,
      long committed,
      long applied,
      OptionalLong leaderSilentMillis) {
    return log(role, members, committed, applied, leaderSilentMillis, new LogHealth.Ok());
  }

  private static LogStatus log(
      LogRole role,
      Set<LogMember> members,
      long committed,
      long applied,
      OptionalLong leaderSilentMillis,
      LogHealth health) {
    return new LogStatus(
        role,
        Optional.empty(),
        leaderSilentMillis,
        1,
        committed,
        applied,
        -1,
        members,
        Map.of(),
        health);
  }

  private Freshness alone(long applied) {
    return catchUp.look(log(applied, applied, OptionalLong.empty()), false, applied, -1, false);
  }

  private Freshness led(long applied, long atLeader) {
    boolean caughtUp = applied >= atLeader;
    return catchUp.look(
        log(atLeader, applied, OptionalLong.of(0)), caughtUp, applied, atLeader, true);
  }

  @Test
  void aNodeThatStartsIsAsFarAsItWasOnceItHasAppliedWhatWasCommitted() {
    catchUp.opened(log(100, 40, OptionalLong.empty()), false);
    assertEquals(Freshness.STARTING, alone(40));
    pass(Duration.ofMinutes(1)); // reading takes as long as it takes
    assertEquals(Freshness.STARTING, alone(99));
    assertEquals(Freshness.BEHIND, led(100, 120));
    assertEquals(Freshness.CURRENT, led(120, 120));
  }

  @Test
  void afterACleanStopItIsAtOnce() {
    catchUp.opened(log(100, 100, OptionalLong.empty()), false);
    assertEquals(Freshness.BEHIND, alone(100));
  }

  @Test
  void whereNobodyIsHeardWhatIsHereIsTheNewest() {
    catchUp.opened(log(100, 100, OptionalLong.empty()), false);
    pass(CatchUp.ALONE_AFTER);
    assertEquals(Freshness.BEHIND, alone(100));
    pass(Duration.ofMillis(1));
    assertEquals(Freshness.CURRENT, alone(100));
  }

  @Test
  void withoutItsLogANodeCannotKnowHowFarItWas() {
    var waiting = log(LogRole.LISTENER, Set.of(), -1, -1, OptionalLong.empty());
    catchUp.opened(waiting, false);
    assertEquals(Freshness.STARTING, catchUp.look(waiting, false, 40, -1, false));
    pass(CatchUp.ALONE_AFTER);
    assertEquals(Freshness.STARTING, catchUp.look(waiting, false, 40, -1, false));
    pass(Duration.ofMillis(1));
    assertEquals(Freshness.BEHIND, catchUp.look(waiting, false, 40, -1, false));
    assertEquals(Freshness.CURRENT, led(120, 120));
  }

  /// The others may take a while until they give it its part in the log again.
  @Test
  void whoeverIsBackInTheLogIsBehindUntilItHasAll() {
    var waiting = log(LogRole.NONE, Set.of(), -1, -1, OptionalLong.empty());
    catchUp.opened(waiting, false);
    pass(CatchUp.ALONE_AFTER.plusMillis(1));
    assertEquals(Freshness.BEHIND, catchUp.look(waiting, false, 40, -1, true));
    assertEquals(Freshness.BEHIND, catchUp.look(waiting, false, 40, -1, true));
    var added = log(LogRole.LISTENER, MEMBERS, -1, -1, OptionalLong.empty());
    assertEquals(Freshness.BEHIND, catchUp.look(added, false, 40, -1, true));
    assertEquals(Freshness.BEHIND, led(40, 120));
    assertEquals(Freshness.CURRENT, led(120, 120));
  }

  @Test
  void aLogThatHasLostItsEndDoesNotSayHowFarItWas() {
    var repaired = new LogHealth.Repaired("its end is missing");
    catchUp.opened(log(LogRole.FOLLOWER, MEMBERS, 100, 100, OptionalLong.of(0), repaired), false);
    assertEquals(Freshness.STARTING, led(100, 120));
    assertEquals(Freshness.CURRENT, led(120, 120));
    catchUp.giveUp();
    pass(CatchUp.ALONE_AFTER.plusMillis(1));
    assertEquals(Freshness.BEHIND, alone(100)); // nobody knows more who could be asked
  }

  @Test
  void whoLacksAnEditForSecondsIsBehindUntilItHasAll() {
    catchUp.opened(log(100, 100, OptionalLong.empty()), false);
    assertEquals(Freshness.CURRENT, led(100, 100));
    for (int edit = 101; edit < 200; edit++) { // the next one is on its way all the time
      pass(Duration.ofSeconds(1));
      assertEquals(Freshness.CURRENT, led(edit, edit + 1));
    }
    pass(CatchUp.LAG_MAX);
    assertEquals(Freshness.CURRENT, led(199, 230));
    pass(CatchUp.LAG_MAX);
    assertEquals(Freshness.BEHIND, led(199, 230));
    assertEquals(Freshness.BEHIND, led(229, 230));
    assertEquals(Freshness.CURRENT, led(230, 230));
  }

  @Test
  void aStateThatIsMadeAnewIsOfThePastUntilAllIsThere() {
    catchUp.opened(log(100, 100, OptionalLong.empty()), false);
    assertEquals(Freshness.CURRENT, led(100, 100));
    assertEquals(Freshness.STARTING, led(3, 100));
    assertEquals(Freshness.STARTING, led(99, 100));
    assertEquals(Freshness.CURRENT, led(100, 100));
    catchUp.giveUp(); // it differs from the others'
    assertEquals(Freshness.STARTING, led(100, 101));
    assertEquals(Freshness.CURRENT, led(101, 101));
  }

  /// As on a full disk: it hears neither the leader nor of edits.
  @Test
  void whoseLogHasStoppedIsBehindAsLongAsOthersLive() {
    var stopped = log(LogRole.NONE, MEMBERS, 100, 100, OptionalLong.empty());
    catchUp.opened(log(100, 100, OptionalLong.empty()), false);
    assertEquals(Freshness.CURRENT, led(100, 100));
    assertEquals(Freshness.BEHIND, catchUp.look(stopped, true, 100, -1, true));
    pass(CatchUp.ALONE_AFTER.multipliedBy(2));
    assertEquals(Freshness.BEHIND, catchUp.look(stopped, true, 100, -1, true));
    assertEquals(Freshness.BEHIND, led(100, 130));
    assertEquals(Freshness.CURRENT, led(130, 130));
    pass(CatchUp.ALONE_AFTER.multipliedBy(2));
    assertEquals(Freshness.CURRENT, catchUp.look(stopped, true, 130, -1, false));
  }

  @Test
  void aNodeThatEndsWhileItIsBehindMayUseItsLogAfterTheRestart() {
    catchUp.opened(log(100, 100, OptionalLong.empty()), true);
    assertEquals(Freshness.CURRENT, led(100, 100));
    var stopped = log(LogRole.NONE, MEMBERS, 100, 100, OptionalLong.empty());
    assertEquals(Freshness.BEHIND, catchUp.look(stopped, true, 100, -1, true));
    assertFalse(catchUp.isOutrun());
  }

  /// It has been given a part of the log, and asks others all the time: what they say is newer.
  @Test
  void aNodeThatEndedBeforeItHadCaughtUpAsksOthersAgain() {
    assertTrue(catchUp.isOutrun(), "it has nothing yet");
    catchUp.opened(log(100, 40, OptionalLong.empty()), false);
    assertFalse(catchUp.isOutrun(), "its log says how far it was");
    assertEquals(Freshness.CURRENT, led(100, 100));
    catchUp.opened(log(100, 100, OptionalLong.empty()), true);
    catchUp.giveUp();
    assertTrue(catchUp.isOutrun());
    assertEquals(Freshness.STARTING, led(100, 200));
    assertEquals(Freshness.CURRENT, led(200, 200));
    assertFalse(catchUp.isOutrun());
  }
}
