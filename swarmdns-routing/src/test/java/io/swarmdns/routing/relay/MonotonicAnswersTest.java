package io.swarmdns.routing.relay;

import static io.swarmdns.routing.relay.DispatcherFixture.GROUP;
import static io.swarmdns.routing.relay.DispatcherFixture.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.proto.RateAccount;
import io.swarmdns.proto.RelayedAnswer;
import io.swarmdns.proto.RelayedAnswers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Verifies that a node with a possibly outdated copy of a placement group never answers with older
/// data than before, provided that an up-to-date peer is reachable.
class MonotonicAnswersTest {
  private static final long PENDING = -2;

  private final DispatcherFixture fixture = new DispatcherFixture(1, 0);
  private final FakeCopies local = fixture.local;
  private final Map<String, PeerState> peers = new HashMap<>();
  private int queried;
  private boolean isZoneLoaded = true;

  private record PeerState(long edit, boolean behind) {}

  /// Records which edit a query's answer reflects. A peer appends its edit number to each answer.
  private final class Client implements RelayReply {
    long edit = PENDING;
    boolean answeredLocally;
    Set<Integer> outdatedWhenAnswered = Set.of();

    @Override
    public boolean hasLocalAnswer() {
      return isZoneLoaded;
    }

    @Override
    public void answered(byte[] message, RateAccount account) {
      assertEquals(PENDING, edit);
      edit = Byte.toUnsignedLong(message[message.length - 1]);
      outdatedWhenAnswered = local.outdated;
    }

    @Override
    public void unanswered() {
      throw new AssertionError("every peer in this test answers");
    }

    @Override
    public void failed() {
      assertEquals(PENDING, edit);
      edit = local.visibleEdits().getOrDefault(GROUP, SeenEdits.NONE);
      answeredLocally = true;
    }
  }

  @BeforeEach
  void startBehind() {
    local.applied.put(GROUP, 95L);
    local.current = false;
  }

  private static PeerState current(long edit) {
    return new PeerState(edit, false);
  }

  private static PeerState behind(long edit) {
    return new PeerState(edit, true);
  }

  /// Connects to peers that were discovered through gossip. Their first replies report no edits.
  private void link(Map<String, PeerState> states) {
    peers.putAll(states);
    fixture.peers(states.keySet());
    states.keySet().forEach(name -> fixture.links.to(name).join());
  }

  /// Starts connecting to peers that are known only by their saved addresses.
  private void remember(String... names) {
    var address = new HostPort("127.0.0.1", 7001);
    fixture.dispatcher.peers(
        Stream.of(names).map(name -> new RelayPeer(name, address, 1, Set.of())).toList());
  }

  private void connect(String name, PeerState state) {
    peers.put(name, state);
    fixture.links.to(name).reportDraining(false);
    answerScouts(name, state);
  }

  private void answerScouts(String name, PeerState state) {
    var link = fixture.links.to(name);
    while (!link.scouts.isEmpty()) {
      link.deliver(reply(state).setNumber(link.scouts.remove().getNumber()));
    }
  }

  private static RelayedAnswers.Builder reply(PeerState state) {
    return RelayedAnswers.newBuilder().putEdits(GROUP, state.edit()).setBehind(state.behind());
  }

  private Client send() {
    var client = new Client();
    fixture.enqueue(7, client);
    fixture.dispatcher.flush();
    return client;
  }

  private void letPeersAnswer() {
    for (int before = -1; before != queried; ) {
      before = queried;
      peers.forEach(this::answerQueries);
    }
  }

  private void answerQueries(String name, PeerState state) {
    var link = fixture.links.to(name);
    while (!link.sent.isEmpty()) {
      queried++;
      var message = link.sent.remove();
      var reply = reply(state).setNumber(message.getNumber());
      var edit = ByteString.copyFrom(new byte[] {(byte) state.edit()});
      for (var query : message.getQueriesList()) {
        reply.addAnswers(RelayedAnswer.newBuilder().setMessage(query.getMessage().concat(edit)));
      }
      link.deliver(reply);
    }
  }

  private Client query() {
    var client = send();
    letPeersAnswer();
    return client;
  }

  private void passWithScouts(long millis) {
    for (long passed = 0; passed < millis; passed += 10) {
      fixture.advance(10);
      peers.forEach(this::answerScouts);
    }
  }

  @Test
  void theLocalCopyIsMarkedOutdatedBeforeTheClientGetsANewerAnswer() {
    link(Map.of("a", current(96)));
    var client = query();
    assertEquals(96, client.edit);
    assertEquals(Set.of(GROUP), client.outdatedWhenAnswered);
  }

  @Test
  void queriesAreRelayedUntilTheLocalCopyHasTheEditHoweverLongThatTakes() {
    link(Map.of("a", current(96)));
    query();
    local.current = true; // without a leader, no newer edit is known
    passWithScouts(2 * SeenEdits.ORPHANED_MAX_NANOS / MS);
    assertEquals(Set.of(GROUP), local.outdated);
    assertEquals(96, query().edit);
    local.applied.put(GROUP, 96L);
    assertTrue(send().answeredLocally);
    assertEquals(Set.of(), local.outdated);
  }

  @Test
  void anEditIsRememberedWhileThePeerThatHasItIsUnreachable() {
    link(Map.of("a", current(96)));
    query();
    local.current = true;
    fixture.advance(2 * SeenEdits.ORPHANED_MAX_NANOS / MS);
    assertEquals(Set.of(GROUP), local.outdated);
    assertTrue(send().answeredLocally, "the query must not wait for the unreachable peer");
  }

  @Test
  void anEditThatNoPeerHasAnyMoreIsForgotten() {
    link(Map.of("a", current(96)));
    query();
    local.current = true;
    peers.put("a", current(90)); // the group was recovered from an older copy
    passWithScouts(SeenEdits.ORPHANED_MAX_NANOS / MS - 1_000);
    assertEquals(Set.of(GROUP), local.outdated);
    passWithScouts(5_000);
    assertEquals(Set.of(), local.outdated);
  }

  @Test
  void anAnswerInFlightDoesNotOutdateACopyThatHasCaughtUp() {
    link(Map.of("a", current(97)));
    var client = send();
    local.applied.put(GROUP, 96L);
    local.current = true;
    letPeersAnswer();
    assertTrue(client.answeredLocally);
    assertEquals(Set.of(), local.outdated);
  }

  @Test
  void aPeersAnswerIsDiscardedIfTheLocalCopyIsNewer() {
    link(Map.of("a", current(94)));
    assertEquals(95, query().edit);
    peers.put("a", current(95));
    assertFalse(query().answeredLocally);
    local.applying.put(GROUP, 96L);
    assertEquals(96, query().edit);
  }

  @Test
  void peersThatAreBehindAreSkippedUntilACurrentOneAnswers() {
    link(Map.of("a", behind(96), "b", behind(97), "c", behind(90), "d", current(99)));
    for (int i = 0; i < 20; i++) {
      assertEquals(99, query().edit);
    }
  }

  @Test
  void whenAllNodesAreStartingTheNewestCopyAnswers() {
    link(Map.of("a", behind(93), "b", behind(94), "c", behind(92)));
    assertTrue(query().answeredLocally);
    peers.put("c", behind(97));
    assertEquals(97, query().edit);
    assertEquals(Set.of(GROUP), local.outdated);
  }

  @Test
  void theNumberOfPeersThatOneQueryVisitsIsBounded() {
    var many = new HashMap<String, PeerState>();
    IntStream.range(0, 20).forEach(i -> many.put("n" + i, behind(90)));
    link(many);
    assertTrue(query().answeredLocally);
    assertEquals(PendingQuery.BEHIND_MAX, queried);
  }

  @Test
  void withoutALocalCopyAPeerThatLagsInAnotherGroupAnswers() {
    link(Map.of("a", behind(96)));
    fixture.dispatcher.peers(
        List.of(new RelayPeer("a", DispatcherFixture.peer("a").address(), 4, Set.of(GROUP))));
    var outcomes = fixture.relay();
    letPeersAnswer();
    assertEquals(List.of("answered"), outcomes.all());
  }

  @Test
  void withoutALocalCopyAPeerThatIsBehindIsUsedUnlessItsAnswerIsOlder() {
    link(Map.of("a", behind(96)));
    var outcomes = fixture.relay();
    letPeersAnswer();
    assertEquals(List.of("answered"), outcomes.all());
    peers.put("a", behind(95));
    outcomes = fixture.relay();
    letPeersAnswer();
    assertEquals(List.of("failed"), outcomes.all());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anAcknowledgedEditIsServedByThePeerThatHasIt(boolean hasLocalCopy) {
    local.current = true;
    isZoneLoaded = hasLocalCopy;
    link(Map.of("a", current(95), "b", current(95), "c", current(95), "d", current(95)));
    long edit = 95;
    for (var name : List.of("a", "b", "c", "d")) {
      peers.put(name, current(++edit));
      fixture.seen.acknowledged(GROUP, edit);
      assertEquals(Set.of(GROUP), local.outdated);
      assertEquals(edit, query().edit);
    }
  }

  @Test
  void anAnswerMayComeFromAnyGroupWhileTheNodeIsBehind() {
    link(Map.of("a", current(95)));
    local.applied.put(0, 10L);
    var client = send();
    var link = fixture.links.to("a");
    link.deliver(
        FakeLinks.answersTo(
                link.sent.remove(),
                query -> FakeLinks.answerOf(RelayedAnswer.Outcome.ANSWERED, query))
            .putEdits(GROUP, 95)
            .putEdits(0, 11));
    assertEquals(Set.of(0), client.outdatedWhenAnswered);
  }

  @Test
  void aStartingNodeWaitsForALinkToACurrentPeer() {
    remember("a", "b");
    var client = send();
    connect("a", behind(95));
    fixture.advance(10);
    letPeersAnswer();
    passWithScouts(1_800);
    assertEquals(PENDING, client.edit);
    connect("b", current(99));
    fixture.advance(10);
    letPeersAnswer();
    assertEquals(99, client.edit);
  }

  @Test
  void aStartingNodeSkipsAPeerThatIsUnawareOfBeingBehind() {
    remember("a", "b");
    connect("a", current(96));
    connect("b", current(99));
    for (int i = 0; i < 20; i++) {
      assertEquals(99, query().edit);
    }
  }

  @Test
  void aStartingNodeAnswersFromDiskOnceAllPeersHaveFailed() {
    remember("a", "b");
    var client = send();
    fixture.links.to("a").disconnect();
    fixture.advance(10);
    assertEquals(PENDING, client.edit);
    fixture.links.to("b").disconnect();
    fixture.advance(10);
    assertTrue(client.answeredLocally);
    assertTrue(send().answeredLocally);
  }

  @Test
  void aStartingNodeAnswersFromDiskAfterTwoSecondsIfItsPeersAreSilent() {
    remember("a", "b");
    fixture.advance(1_000); // the time until the DNS ports open
    var first = send();
    fixture.advance(1_990);
    var second = send();
    assertEquals(PENDING, first.edit);
    fixture.advance(10);
    assertTrue(first.answeredLocally);
    assertTrue(second.answeredLocally);
    assertTrue(send().answeredLocally);
  }

  @Test
  void aQueryDuringTheReplayWaitsForThePeersInTheLog() {
    isZoneLoaded = false;
    var client = send();
    fixture.advance(100);
    assertEquals(PENDING, client.edit);
    remember("a");
    connect("a", current(99));
    fixture.advance(10);
    letPeersAnswer();
    assertEquals(99, client.edit);
  }

  /// Nodes of release 56f926ae do not list their groups in the reply to a scout.
  @Test
  void aQueryDuringTheReplayGoesToAPeerWhoseGroupsAreUnknown() {
    isZoneLoaded = false;
    remember("a");
    var client = send();
    peers.put("a", current(99));
    fixture.links.to("a").join();
    fixture.advance(10);
    letPeersAnswer();
    assertEquals(99, client.edit);
  }

  @Test
  void aQueryDuringTheReplayEndsWhenASingleNodeIsCurrent() {
    isZoneLoaded = false;
    var client = send();
    local.current = true;
    fixture.advance(10);
    assertTrue(client.answeredLocally);
  }

  @Test
  void aNodeWithoutPeersAnswersFromDiskAtOnce() {
    assertTrue(send().answeredLocally);
  }

  /// The copies advance independently, and each node decides at random whether it considers itself
  /// current.
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void answersNeverGoBack(long seed) {
    var random = new SplittableRandom(seed);
    var names = List.of("a", "b", "c");
    link(Map.of("a", current(95), "b", current(95), "c", current(95)));
    long here = 95;
    long newest = 0;
    for (int step = 0; step < 150; step++) {
      var name = names.get(random.nextInt(names.size()));
      long edit =
          Math.max(peers.getOrDefault(name, current(0)).edit(), 95 + random.nextInt(step + 1));
      peers.put(name, new PeerState(edit, random.nextBoolean()));
      here = Math.max(here, 95 + random.nextInt(step + 1));
      local.applied.put(GROUP, here);
      local.current = random.nextBoolean();
      long answer = local.current && local.outdated.isEmpty() ? here : query().edit;
      assertTrue(
          answer >= newest,
          "seed " + seed + ": answered with edit " + answer + " after edit " + newest);
      newest = answer;
    }
  }
}
