package io.swarmdns.routing.relay;

import static io.swarmdns.routing.relay.DispatcherFixture.GROUP;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.proto.RelayedAnswer.Outcome;
import io.swarmdns.proto.RelayedAnswers;
import io.swarmdns.routing.relay.FakeLinks.FakeLink;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Tests that a current holder is preferred to one that answers sooner.
class HolderRankingTest {
  private final DispatcherFixture fixture = new DispatcherFixture(1, 20);
  private final FakeLink near;
  private final FakeLink far;

  HolderRankingTest() {
    gossipLeaderless();
    near = fixture.links.to("near");
    far = fixture.links.to("far");
    near.join();
    far.reportDraining(false);
    fixture.advance(40);
    far.answerScout();
    near.edit = OptionalLong.of(10);
    far.edit = OptionalLong.of(10);
  }

  private void gossipLeaderless(String... names) {
    var address = DispatcherFixture.peer("").address();
    var peers = new ArrayList<RelayPeer>();
    for (var name : List.of("near", "far")) {
      Set<Integer> leaderless = List.of(names).contains(name) ? Set.of(GROUP) : Set.of();
      peers.add(new RelayPeer(name, address, 4, Set.of(0, GROUP), Set.of(), leaderless));
    }
    fixture.dispatcher.peers(peers);
  }

  /// Lets both peers report their edits four times a second.
  private void report(int seconds, Runnable beforeEachReport) {
    for (int i = 0; i < 4 * seconds; i++) {
      beforeEachReport.run();
      fixture.advance(210);
      replyToScouts("near", near);
      fixture.advance(40);
      replyToScouts("far", far);
    }
  }

  private void replyToScouts(String name, FakeLink link) {
    fixture.dispatcher.peerTable().probe(name, () -> {});
    while (!link.scouts.isEmpty()) {
      link.deliver(
          RelayedAnswers.newBuilder()
              .setNumber(link.scouts.remove().getNumber())
              .putEdits(GROUP, link.edit.orElseThrow()));
    }
  }

  private List<String> lagging() {
    return fixture.dispatcher.peerTable().ranking().stream()
        .filter(route -> route.lagging().contains(GROUP))
        .map(PeerRoute::name)
        .toList();
  }

  private void assertAnsweredBy(FakeLink link) {
    var outcomes = fixture.relay();
    assertEquals(1, link.sent.size());
    link.answer(Outcome.ANSWERED);
    assertEquals(List.of("answered"), outcomes.all());
  }

  @Test
  void aHolderWithoutALeaderComesLastUntilItHasOneAgain() {
    assertAnsweredBy(near);
    gossipLeaderless("near");
    assertEquals(List.of("near"), lagging());
    assertEquals(
        List.of(Set.of(), Set.of(GROUP)),
        fixture.dispatcher.pheromones().stream().map(PeerPheromone::lagging).toList());
    assertAnsweredBy(far);
    gossipLeaderless();
    assertAnsweredBy(near);
  }

  @Test
  void withoutAnyLeaderTheNearerHolderIsUsed() {
    gossipLeaderless("near", "far");
    assertEquals(List.of(), lagging());
    assertAnsweredBy(near);
  }

  @Test
  void aHolderThatLacksAnEditForFiveSecondsComesLastUntilItHasTheEdit() {
    report(6, () -> {});
    far.edit = OptionalLong.of(11);
    report(4, () -> {});
    assertEquals(List.of(), lagging());
    report(2, () -> {});
    assertEquals(List.of("near"), lagging());
    assertAnsweredBy(far);
    near.edit = OptionalLong.of(11);
    report(1, () -> {});
    assertEquals(List.of(), lagging());
  }

  @Test
  void aFollowerThatIsAlwaysSlightlyBehindDoesNotLag() {
    report(
        30,
        () -> {
          assertEquals(List.of(), lagging());
          near.edit = far.edit;
          far.edit = OptionalLong.of(far.edit.orElseThrow() + 100);
        });
  }

  @Test
  void aHolderThatHasStoppedLagsAlthoughTheOtherKeepsChanging() {
    report(11, () -> far.edit = OptionalLong.of(far.edit.orElseThrow() + 1));
    assertEquals(List.of("near"), lagging());
  }

  /// After a recovery, the replaced log can have the higher index.
  @Test
  void aLeaderCountsForMoreThanAHigherIndex() {
    near.edit = OptionalLong.of(500);
    gossipLeaderless("near");
    report(12, () -> {});
    assertEquals(List.of("near"), lagging());
  }

  @Test
  void aLaggingHolderAnswersWhenNoOtherIsLinked() {
    gossipLeaderless("near");
    far.disconnect();
    assertEquals(List.of(), lagging());
    assertAnsweredBy(near);
  }

  @Test
  void aSlowCurrentHolderIsAwaitedAndASilentOneIsReplaced() {
    gossipLeaderless("near");
    assertFarHolderIsAwaited();
  }

  /// A holder that has lost its leader answers again before gossip reports that it does.
  @Test
  void aSlowCurrentHolderIsAlsoPreferredToAnUnconfirmedOne() {
    var address = DispatcherFixture.peer("").address();
    fixture.dispatcher.peers(
        List.of(
            new RelayPeer("near", address, 4, Set.of(0), Set.of(GROUP), Set.of(GROUP)),
            new RelayPeer("far", address, 4, Set.of(0, GROUP))));
    assertFarHolderIsAwaited();
  }

  private void assertFarHolderIsAwaited() {
    var slow = fixture.relay();
    var silent = fixture.relay();
    fixture.advance(1_000);
    while (!near.sent.isEmpty()) {
      near.answer(Outcome.ANSWERED);
    }
    assertEquals(List.of(), slow.all());
    far.answer(Outcome.ANSWERED);
    assertEquals(List.of("answered"), slow.all());
    fixture.advance(600);
    assertEquals(List.of("answered"), silent.all());
  }

  @Test
  void truncationIsPreferredToTheAnswerOfALaggingHolder() {
    gossipLeaderless("near");
    var outcomes = fixture.relay();
    far.answer(Outcome.OVERLOADED);
    near.answer(Outcome.ANSWERED);
    assertEquals(List.of("shed"), outcomes.all());
  }
}
