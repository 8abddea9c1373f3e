package io.swarmdns.routing.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.proto.RelayedAnswer;
import io.swarmdns.proto.RelayedAnswer.Outcome;
import io.swarmdns.proto.RelayedAnswers;
import io.swarmdns.routing.relay.FakeLinks.FakeLink;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests the sending side of the relay with a simulated clock and simulated peers.
class RelayDispatcherTest {
  private static final int RETRIES = 20;

  private final DispatcherFixture fixture = new DispatcherFixture(1, RETRIES);
  private final FakeLinks links = fixture.links;
  private final RelayCounters counters = fixture.counters;

  @BeforeEach
  void twoPeers() {
    fixture.peers(List.of("a", "b"));
    links.to("a").join();
    links.to("b").join();
  }

  /// Returns the link to the peer that received the only query in flight.
  private FakeLink chosenPeer() {
    var asked = new ArrayList<>(List.of(links.to("a"), links.to("b")));
    asked.removeIf(link -> link.sent.isEmpty());
    assertEquals(1, asked.size());
    return asked.getFirst();
  }

  private FakeLink other(FakeLink link) {
    return link == links.to("a") ? links.to("b") : links.to("a");
  }

  @Test
  void anAnswerReachesItsClient() {
    var outcomes = fixture.relay();
    chosenPeer().answer(Outcome.ANSWERED);
    assertEquals(List.of("answered"), outcomes.all());
    var none = fixture.relay();
    chosenPeer().answer(Outcome.NONE_DUE);
    assertEquals(List.of("unanswered"), none.all());
    assertEquals(0, fixture.pendingBytes.get());
  }

  @Test
  void overloadShedsOnlyQueriesFromUnprovenAddresses() {
    fixture.peers(List.of("a"));
    var unproven = fixture.relay();
    links.to("a").answer(Outcome.OVERLOADED);
    assertEquals(List.of("shed"), unproven.all());
    fixture.transport = ClientQuery.Transport.TCP;
    var proven = fixture.relay();
    links.to("a").answer(Outcome.OVERLOADED);
    assertEquals(List.of("failed"), proven.all());
  }

  @Test
  void queriesAreBatchedUntilAMessageIsFull() {
    fixture.peers(List.of("a"));
    var all = new ArrayList<RecordingReply>();
    for (int i = 0; i < 40; i++) {
      all.add(fixture.enqueue(i));
    }
    fixture.dispatcher.flush();
    assertEquals(32, links.to("a").answer(Outcome.ANSWERED).getQueriesCount());
    assertEquals(8, links.to("a").answer(Outcome.ANSWERED).getQueriesCount());
    all.forEach(outcomes -> assertEquals(List.of("answered"), outcomes.all()));
  }

  @Test
  void anOverdueQueryIsHedgedAndTheFirstAnswerWins() {
    var outcomes = fixture.relay();
    var silent = chosenPeer();
    fixture.advance(70);
    assertEquals(1, other(silent).sent.size());
    silent.answer(Outcome.ANSWERED);
    assertEquals(List.of("answered"), outcomes.all());
    other(silent).answer(Outcome.ANSWERED);
    assertEquals(List.of("answered"), outcomes.all());
    assertEquals(1, counters.lateAnswers().sum());
  }

  @Test
  void withoutAnotherPeerAnOverdueAnswerIsStillAwaited() {
    fixture.peers(List.of("a"));
    var outcomes = fixture.relay();
    fixture.advance(1_400);
    assertEquals(List.of(), outcomes.all());
    links.to("a").answer(Outcome.ANSWERED);
    assertEquals(List.of("answered"), outcomes.all());
  }

  @Test
  void aSilentPeerGetsFourScoutsPerSecondWhateverTheQueryRate() {
    var silent = links.to("a");
    fixture.peers(List.of("a"));
    fixture.relay();
    fixture.advance(100);
    silent.scouts.clear();
    for (int i = 0; i < 1_000; i++) {
      fixture.relay();
      fixture.advance(i % 10 == 0 ? 10 : 0);
    }
    assertEquals(4, silent.scouts.size(), 1);
  }

  @Test
  void concurrentProbesShareOneScout() {
    var replies = new AtomicInteger();
    fixture.dispatcher.peerTable().probe("a", replies::incrementAndGet);
    fixture.dispatcher.peerTable().probe("a", replies::incrementAndGet);
    assertEquals(1, links.to("a").scouts.size());
    assertEquals(0, replies.get());
    links.to("a").answerScout();
    assertEquals(2, replies.get());
  }

  @Test
  void holdersAreUsedInTheOrderCurrentDrainingUnconfirmed() {
    var address = DispatcherFixture.peer("c").address();
    fixture.dispatcher.peers(
        List.of(
            DispatcherFixture.peer("a"),
            DispatcherFixture.peer("b"),
            new RelayPeer("c", address, 4, Set.of(), Set.of(DispatcherFixture.GROUP), Set.of())));
    links.to("c").join();
    links.to("b").reportDraining(true);
    for (var name : List.of("a", "b", "c")) {
      var outcomes = fixture.relay();
      links.to(name).answer(Outcome.ANSWERED);
      assertEquals(List.of("answered"), outcomes.all());
      links.to(name).disconnect();
    }
  }

  @Test
  void anOverdueScoutNeedsNoFrequentPolls() {
    fixture.peers(List.of("a"));
    while (links.to("a").scouts.isEmpty()) {
      fixture.advance(10);
    }
    assertTrue(fixture.dispatcher.awaitsAnswers());
    fixture.advance(100);
    assertFalse(fixture.dispatcher.awaitsAnswers());
  }

  @Test
  void aQueryFailsAfterAtMostOneAndAHalfSeconds() {
    var outcomes = fixture.relay();
    fixture.advance(1_490);
    assertEquals(List.of(), outcomes.all());
    fixture.advance(20);
    assertEquals(List.of("failed"), outcomes.all());
    links.to("a").answer(Outcome.ANSWERED);
    links.to("b").answer(Outcome.ANSWERED);
    assertEquals(List.of("failed"), outcomes.all());
    assertEquals(0, fixture.pendingBytes.get());
  }

  @Test
  void eachPeerThatLacksTheZoneIsQueriedOnce() {
    fixture.peers(List.of("a", "b", "c"));
    links.to("c").join();
    var outcomes = fixture.relay();
    int asked = 0;
    for (int i = 0; i < 5; i++) {
      for (var name : List.of("a", "b", "c")) {
        if (!links.to(name).sent.isEmpty()) {
          links.to(name).answer(Outcome.NOT_HERE);
          asked++;
        }
      }
    }
    assertEquals(3, asked);
    assertEquals(List.of("failed"), outcomes.all());
  }

  @Test
  void aZoneThatHasLeftItsGroupIsFoundAtAnyPeer() {
    var outside = new RelayPeer("c", new HostPort("127.0.0.1", 7001), 4, Set.of(0));
    fixture.dispatcher.peers(List.of(DispatcherFixture.peer("a"), outside));
    links.to("c").join();
    var outcomes = fixture.relay();
    var queries = links.to("a").sent.remove();
    links
        .to("a")
        .deliver(
            FakeLinks.answersTo(queries, query -> FakeLinks.answerOf(Outcome.NOT_HERE, query))
                .putEdits(0, 1_000));
    fixture.dispatcher.flush();
    links.to("c").answer(Outcome.ANSWERED);
    assertEquals(1, counters.answered().sum(), outcomes.all().toString());
  }

  @Test
  void laterAnswersIncludeAnEditThatClientsHaveSeen() {
    links.to("a").edit = OptionalLong.of(12);
    links.to("b").edit = OptionalLong.of(11);
    boolean passedBy = false;
    for (int i = 0; i < 40; i++) {
      var outcomes = fixture.relay();
      var first = chosenPeer();
      first.answer(Outcome.ANSWERED);
      if (first == links.to("b") && outcomes.all().isEmpty()) {
        passedBy = true;
        links.to("a").answer(Outcome.ANSWERED);
      }
      assertEquals(List.of("answered"), outcomes.all());
    }
    assertTrue(passedBy);
    // An edit that an answer might have included counts as seen.
    links.to("b").edit = OptionalLong.of(12);
    links.to("b").newerEdit = OptionalLong.of(13);
    fixture.peers(List.of("b"));
    fixture.relay();
    links.to("b").answer(Outcome.ANSWERED);
    assertEquals(13, fixture.seen.newest(DispatcherFixture.GROUP).edit());
    // If no peer has the newest edit, an outdated answer is better than a failure.
    var outcomes = fixture.relay();
    links.to("b").answer(Outcome.ANSWERED);
    assertEquals(List.of("answered"), outcomes.all());
    assertEquals(0, fixture.pendingBytes.get());
  }

  @Test
  void aPeerWithANewerEditIsQueriedDespiteTheRetryBudget() {
    var poor = new DispatcherFixture(1, 0);
    var names = List.of("a", "b", "c");
    poor.peers(names);
    names.forEach(name -> poor.links.to(name).join());
    poor.links.to("a").edit = OptionalLong.of(12);
    poor.links.to("b").edit = OptionalLong.of(11);
    poor.links.to("c").edit = OptionalLong.of(11);
    boolean isSeen = false;
    for (int i = 0; i < 60; i++) {
      var outcomes = poor.relay();
      var last = "";
      while (outcomes.all().isEmpty()) {
        last = names.stream().filter(name -> !poor.links.to(name).sent.isEmpty()).findFirst().get();
        poor.links.to(last).answer(Outcome.ANSWERED);
      }
      isSeen |= last.equals("a");
      assertEquals(isSeen ? "a" : last, last);
    }
    assertTrue(isSeen);
  }

  @Test
  void overloadCausesARetryAndLowersTheUnverifiedLimit() {
    var outcomes = fixture.relay();
    var full = chosenPeer();
    int before = fixture.limiter.available(fixture.now());
    full.answer(Outcome.OVERLOADED);
    other(full).answer(Outcome.ANSWERED);
    assertEquals(List.of("answered"), outcomes.all());
    assertTrue(fixture.limiter.available(fixture.now()) <= before / 2);
  }

  @Test
  void anOverloadedPeerIsAvoidedForAWhile() {
    fixture.relay();
    var full = chosenPeer();
    full.answer(Outcome.OVERLOADED);
    other(full).answer(Outcome.ANSWERED);
    for (int i = 0; i < 50; i++) {
      fixture.relay();
      assertEquals(other(full), chosenPeer());
      other(full).answer(Outcome.ANSWERED);
    }
  }

  @Test
  void retriesEndWithTheBudget() {
    int answered = 0;
    for (int i = 0; i < 3 * RETRIES; i++) {
      var outcomes = fixture.relay();
      var ill = chosenPeer();
      ill.answer(Outcome.FAILED);
      if (outcomes.all().isEmpty()) {
        chosenPeer().answer(Outcome.ANSWERED);
        answered++;
      }
    }
    assertEquals(RETRIES, answered);
  }

  @Test
  void allQueriesInFlightAreRetriedWhenALinkBreaks() {
    var all = new ArrayList<RecordingReply>();
    for (int i = 0; i < 10 * RETRIES; i++) {
      all.add(fixture.enqueue(i));
    }
    fixture.dispatcher.flush();
    links.to("a").disconnect();
    while (!links.to("b").sent.isEmpty()) {
      links.to("b").answer(Outcome.ANSWERED);
    }
    all.forEach(outcomes -> assertEquals(List.of("answered"), outcomes.all()));
  }

  @Test
  void queriesToRemovedPeersAreRetriedAtARemainingPeer() {
    var all = new ArrayList<RecordingReply>();
    for (int i = 0; i < 100; i++) {
      all.add(fixture.enqueue(i));
    }
    fixture.dispatcher.flush();
    assertFalse(links.to("a").sent.isEmpty());
    assertFalse(links.to("b").sent.isEmpty());
    fixture.peers(List.of("a", "b", "c"));
    links.to("c").join();
    fixture.peers(List.of("c"));
    while (!links.to("c").sent.isEmpty()) {
      links.to("c").answer(Outcome.ANSWERED);
    }
    all.forEach(outcomes -> assertEquals(List.of("answered"), outcomes.all()));
  }

  @Test
  void aQueryWaitsForALinkThatIsAboutToBeOpened() {
    links.to("a").disconnect();
    links.to("b").disconnect();
    var outcomes = fixture.relay();
    fixture.advance(510);
    assertEquals(List.of(), outcomes.all());
    links.to("b").join();
    fixture.advance(10);
    links.to("b").answer(Outcome.ANSWERED);
    assertEquals(List.of("answered"), outcomes.all());
    links.to("b").disconnect();
    var inVain = fixture.relay();
    fixture.advance(2_990);
    assertEquals(List.of(), inVain.all());
    fixture.advance(20);
    assertEquals(List.of("failed"), inVain.all());
    assertEquals(0, fixture.pendingBytes.get());
  }

  @Test
  void queriesInFlightUseTheFirstLinkThatReconnects() {
    var outcomes = fixture.relay();
    var first = chosenPeer();
    other(first).disconnect();
    first.disconnect();
    fixture.advance(510);
    assertEquals(List.of(), outcomes.all());
    links.to("a").join();
    fixture.advance(10);
    links.to("a").answer(Outcome.ANSWERED);
    assertEquals(List.of("answered"), outcomes.all());
    assertEquals(0, fixture.pendingBytes.get());
  }

  /// After a network partition, TCP can wait several seconds before it retransmits.
  @Test
  void anUnresponsiveLinkIsReopened() {
    fixture.peers(List.of("a"));
    var stuck = links.to("a");
    int before = links.opened;
    fixture.relay();
    fixture.advance(1_990);
    assertEquals(before, links.opened);
    fixture.advance(600);
    assertEquals(before + 1, links.opened);
    assertNotEquals(stuck, links.to("a"));
    links.to("a").join();
    var outcomes = fixture.relay();
    links.to("a").answer(Outcome.ANSWERED);
    assertEquals(List.of("answered"), outcomes.all());
  }

  @Test
  void aBrokenLinkIsReopenedWithBackoff() {
    fixture.peers(List.of("a"));
    int before = links.opened;
    for (int i = 0; i < 5; i++) {
      links.to("a").disconnect();
      assertEquals(before + i, links.opened);
      fixture.advance(1_010);
      assertEquals(before + i + 1, links.opened);
    }
    links.to("a").disconnect();
    fixture.advance(490);
    assertEquals(before + 5, links.opened);
  }

  @Test
  void aPeerThatHasNotAnsweredOnceGetsNoQueries() {
    links.to("a").disconnect();
    fixture.advance(1_000);
    links.to("a").reportDraining(false);
    for (int i = 0; i < 20; i++) {
      fixture.relay();
      links.to("b").answer(Outcome.ANSWERED);
    }
    assertEquals(0, links.to("a").sent.size());
    var mute = links.to("a");
    fixture.advance(10_000);
    assertTrue(mute.ended);
  }

  @Test
  void aDrainingPeerGetsNoQueriesUntilItResumes() {
    links.to("a").reportDraining(true);
    for (int i = 0; i < 20; i++) {
      fixture.relay();
      assertEquals(links.to("b"), chosenPeer());
      links.to("b").answer(Outcome.ANSWERED);
    }
    links.to("b").reportDraining(true);
    links.to("a").reportDraining(false);
    fixture.relay();
    assertEquals(links.to("a"), chosenPeer());
  }

  @Test
  void anAnswerToAnotherQueryIsRejected() {
    var outcomes = fixture.relay();
    var confused = chosenPeer();
    confused.answer(query ->
        RelayedAnswer.newBuilder().setMessage(ByteString.copyFrom(new byte[] {0, 8, 1})).build());
    assertEquals(List.of(), outcomes.all());
    other(confused).answer(Outcome.ANSWERED);
    assertEquals(List.of("answered"), outcomes.all());
    assertEquals(1, counters.wrongAnswers().sum());
  }

  @Test
  void anAnswerIsAcceptedOnceAndOnlyFromTheQueriedPeer() {
    var outcomes = fixture.relay();
    var asked = chosenPeer();
    var message = asked.answer(Outcome.ANSWERED);
    var again = FakeLinks.answersTo(message, q -> FakeLinks.answerOf(Outcome.ANSWERED, q));
    asked.deliver(again);
    other(asked).deliver(again);
    assertEquals(List.of("answered"), outcomes.all());
    assertEquals(2, counters.wrongAnswers().sum());
  }

  @Test
  void aPeerThatKeepsSendingUnexpectedRepliesIsDisconnected() {
    var babbler = links.to("a");
    for (int i = 0; i < 3; i++) {
      babbler.deliver(RelayedAnswers.newBuilder().setNumber(1_000 + i));
    }
    assertTrue(pheromone("a").ejected());
    for (int i = 0; i < 100; i++) {
      babbler.deliver(RelayedAnswers.newBuilder().setNumber(2_000 + i));
    }
    assertTrue(babbler.ended);
    assertFalse(pheromone("a").connected());
  }

  private PeerPheromone pheromone(String name) {
    return fixture.dispatcher.pheromones().stream()
        .filter(trail -> trail.name().equals(name))
        .findAny()
        .orElseThrow();
  }

  @Test
  void aMessageWithTooFewAnswersEndsTheLink() {
    var outcomes = fixture.relay();
    var asked = chosenPeer();
    asked.deliver(RelayedAnswers.newBuilder().setNumber(asked.sent.remove().getNumber()));
    assertTrue(asked.ended);
    other(asked).answer(Outcome.ANSWERED);
    assertEquals(List.of("answered"), outcomes.all());
  }

  @Test
  void aPeerWithABlockedLinkIsSkipped() {
    links.to("a").ready = false;
    for (int i = 0; i < RETRIES; i++) {
      var outcomes = fixture.relay();
      links.to("b").answer(Outcome.ANSWERED);
      assertEquals(List.of("answered"), outcomes.all());
    }
    links.to("b").ready = false;
    assertEquals(List.of("shed"), fixture.relay().all());
  }

  @Test
  void aQueryForAGroupWithoutHoldersFailsAtOnce() {
    fixture.dispatcher.peers(
        List.of(
            new RelayPeer(
                "a", new HostPort("127.0.0.1", 7001), 4, Set.of(DispatcherFixture.GROUP + 1))));
    assertEquals(List.of("failed"), fixture.relay().all());
  }

  @Test
  void aPeerWithANewAddressIsReconnected() {
    var before = links.to("a");
    var moved =
        new RelayPeer("a", new HostPort("127.0.0.2", 7001), 4, Set.of(DispatcherFixture.GROUP));
    fixture.dispatcher.peers(List.of(moved, DispatcherFixture.peer("b")));
    assertTrue(before.ended);
    assertNotEquals(before, links.to("a"));
    fixture.peers(List.of("b"));
    assertTrue(links.to("a").ended);
    assertEquals(
        List.of("b"), fixture.dispatcher.pheromones().stream().map(PeerPheromone::name).toList());
  }

  @Test
  void scoutsGoOutWithoutQueries() {
    int scouts = 0;
    for (int i = 0; i < 100; i++) {
      fixture.advance(100);
      for (var link : List.of(links.to("a"), links.to("b"))) {
        for (; !link.scouts.isEmpty(); scouts++) {
          link.answerScout();
        }
      }
    }
    assertTrue(scouts >= 15, scouts + " scouts in 10 seconds");
  }

  @Test
  void inALongOutageQueriesFailAtOnce() {
    links.to("a").disconnect();
    links.to("b").disconnect();
    assertEquals(List.of(), fixture.relay().all());
    fixture.advance(11_000);
    assertEquals(List.of("failed"), fixture.relay().all());
  }
}
