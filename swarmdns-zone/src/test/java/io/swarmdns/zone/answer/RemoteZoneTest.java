package io.swarmdns.zone.answer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.answer.Batch.Transport;
import io.swarmdns.zone.cookie.CookieSecrets;
import io.swarmdns.zone.limit.RateLimiting;
import io.swarmdns.zone.limit.RateLimits;
import io.swarmdns.zone.limit.RatePolicy;
import io.swarmdns.zone.limit.RateTable;
import io.swarmdns.zone.memory.Epochs;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Freshness;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneStore;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.xbill.DNS.CookieOption;
import org.xbill.DNS.EDNSOption;
import org.xbill.DNS.ExtendedErrorCodeOption;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// Tests queries that this node cannot answer from its local zones and must relay to other nodes.
final class RemoteZoneTest {
  private static final String ZONE =
      """
      @ SOA ns hostmaster 1 3600 600 3600 300
      @ NS ns
      ns A 192.0.2.1
      www A 192.0.2.2
      below NS ns.below
      below DS 1 13 2 0000000000000000000000000000000000000000000000000000000000000000
      """;
  private static final int PLENTY = 1000;
  private static final int RATE = 10;

  /// Remote zones: the parent, a child and a sibling of the local zone.
  private static final Map<ZoneId, Integer> PLACED =
      Map.of(
          ZoneId.ofOrigin("test"), 1,
          ZoneId.ofOrigin("below.example.test"), 2,
          ZoneId.ofOrigin("second.test"), 4);

  private final ZoneStore store = ResponderFixture.store(new Epochs(), "example.test.", ZONE);
  private final ServedZones served = new ServedZones(store);
  private final @AutoClose ResponderFixture fixture = fixture(null);

  @BeforeEach
  void place() {
    served.placeZones(PLACED);
  }

  private ResponderFixture fixture(@Nullable RateLimiting limiting) {
    var settings =
        new ResponderSettings(
            1232, new byte[0], "v", "", false, 100, CookieSecrets.random(), limiting);
    return new ResponderFixture(settings, store, served);
  }

  private static byte[] extended(String name, int type) {
    return ResponderFixture.withOpt(
        ResponderFixture.message(name, type), new OPTRecord(1232, 0, 0));
  }

  /// Returns the placement group to which the query is relayed.
  private int relayedTo(String name, int type) {
    var batch = new Batch(Transport.UDP, 1);
    batch.offer(PLENTY);
    var answer = fixture.send(batch, List.of(ResponderFixture.query(name, type))).getFirst();
    assertEquals(batch.relayedTo(0) == Batch.NOT_RELAYED, answer.isPresent());
    return batch.relayedTo(0);
  }

  private static int errorInfo(Message answer) {
    var info = answer.getOPT().getOptions(EDNSOption.Code.EDNS_EXTENDED_ERROR).getFirst();
    return ((ExtendedErrorCodeOption) info).getErrorCode();
  }

  @Test
  void theClosestEnclosingZoneDecidesWhereAQueryGoes() {
    assertEquals(Batch.NOT_RELAYED, relayedTo("www.example.test.", Type.A));
    assertEquals(Batch.NOT_RELAYED, relayedTo("none.example.test.", Type.A));
    assertEquals(2, relayedTo("below.example.test.", Type.NS));
    assertEquals(2, relayedTo("a.b.below.example.test.", Type.A));
    assertEquals(4, relayedTo("second.test.", Type.SOA));
    assertEquals(1, relayedTo("test.", Type.SOA));
    assertEquals(1, relayedTo("a.none.test.", Type.A));
    assertEquals(Batch.NOT_RELAYED, relayedTo("example.org.", Type.A));
    assertEquals(8, fixture.counters.queries(Transport.UDP));
    assertEquals(5, fixture.counters.timesOf(QueryEvent.RELAYED));
  }

  /// RFC 4035 §3.1.4.1.
  @Test
  void aDsQueryGoesToTheParentZoneWhereverItIsPlaced() {
    var answer = fixture.send(ResponderFixture.query("below.example.test.", Type.DS)).orElseThrow();
    assertEquals(1, answer.getSection(Section.ANSWER).size());
    assertEquals(1, relayedTo("example.test.", Type.DS));
    assertEquals(1, relayedTo("second.test.", Type.DS));
    assertEquals(1, relayedTo("test.", Type.DS)); // no parent zone is known
  }

  @Test
  void withoutARelayAQueryFailsWithTheReason() {
    var answer = fixture.send(extended("www.second.test.", Type.A)).orElseThrow();
    assertEquals(Rcode.SERVFAIL, answer.getRcode());
    assertEquals(22, errorInfo(answer));
    assertFalse(answer.getHeader().getFlag(Flags.AA) || answer.getHeader().getFlag(Flags.TC));
    assertEquals(
        1, fixture.counters.answersOf(Transport.UDP, ZoneClass.NONE, AnswerKind.ELSEWHERE));
  }

  @Test
  void transfersAreRefusedAndNotRelayed() {
    assertEquals(Batch.NOT_RELAYED, relayedTo("second.test.", Type.AXFR));
    var answer = fixture.send(extended("second.test.", Type.AXFR)).orElseThrow();
    assertEquals(Rcode.REFUSED, answer.getRcode());
    assertEquals(21, errorInfo(answer));
  }

  @Test
  void onlyQueriesForAnExpiredZoneAreRelayed() {
    var second = ResponderFixture.store(store.epochs(), "second.test.", ZONE);
    served.add(4, second);
    second.silentFor(3601);
    assertEquals(4, relayedTo("www.second.test.", Type.A));
    assertEquals(Batch.NOT_RELAYED, relayedTo("www.example.test.", Type.A));
    var answer = fixture.send(extended("www.second.test.", Type.A)).orElseThrow();
    assertEquals(Rcode.SERVFAIL, answer.getRcode());
    assertEquals(24, errorInfo(answer));
    second.silentFor(3600);
    store.silentFor(4000);
    assertEquals(Batch.NOT_RELAYED, relayedTo("www.second.test.", Type.A));
    assertEquals(0, relayedTo("www.example.test.", Type.A));
  }

  @Test
  void unknownNamesGoToTheRootGroupWhileZonesAreUnknown() {
    served.incomplete(true);
    assertEquals(0, relayedTo("example.org.", Type.A));
    assertEquals(Batch.NOT_RELAYED, relayedTo("www.example.test.", Type.A));
    served.incomplete(false);
    assertEquals(Batch.NOT_RELAYED, relayedTo("example.org.", Type.A));
    assertEquals(
        Rcode.REFUSED,
        fixture.send(ResponderFixture.query("example.org.", Type.A)).orElseThrow().getRcode());
  }

  @Test
  void aLaggingNodeRelaysFirstAndFallsBackToItsCopy() {
    served.freshness(Freshness.BEHIND);
    assertEquals(0, relayedTo("www.example.test.", Type.A));
    // may belong to a zone that the node has not learned of yet
    assertEquals(0, relayedTo("new.example.org.", Type.A));
    assertEquals(4, relayedTo("second.test.", Type.A));
    assertEquals(Rcode.NOERROR, returned("www.example.test."));
    assertEquals(Rcode.REFUSED, returned("new.example.org."));
    assertEquals(Rcode.SERVFAIL, returned("second.test."));
    served.freshness(Freshness.CURRENT);
    assertEquals(Batch.NOT_RELAYED, relayedTo("www.example.test.", Type.A));
  }

  @Test
  void queriesForAnOutdatedGroupAreRelayedFirst() {
    served.add(4, ResponderFixture.store(store.epochs(), "second.test.", ZONE));
    served.markOutdated(Set.of(4));
    assertEquals(4, relayedTo("www.second.test.", Type.A));
    assertEquals(Rcode.NOERROR, returned("www.second.test."));
    assertEquals(Batch.NOT_RELAYED, relayedTo("www.example.test.", Type.A));
    served.markOutdated(Set.of(0)); // an outdated group 0 may be missing a child of any zone
    assertEquals(4, relayedTo("www.second.test.", Type.A));
    assertEquals(0, relayedTo("new.example.org.", Type.A));
    served.markOutdated(Set.of());
    assertEquals(Batch.NOT_RELAYED, relayedTo("www.second.test.", Type.A));
  }

  @Test
  void theRelayLearnsWhichQueriesHaveALocalAnswer() {
    served.freshness(Freshness.BEHIND);
    var batch = new Batch(Transport.UDP, 2);
    batch.offer(PLENTY);
    fixture.send(
        batch,
        List.of(
            ResponderFixture.query("www.example.test.", Type.A),
            ResponderFixture.query("www.second.test.", Type.A)));
    assertTrue(batch.hasLocalAnswer(0));
    assertFalse(batch.hasLocalAnswer(1));
  }

  @Test
  void aQueryThatMustNotBeRelayedAgainIsAnsweredFromAnOldCopy() {
    served.freshness(Freshness.BEHIND);
    served.markOutdated(Set.of(0));
    var batch = new Batch(Transport.UDP, 1);
    batch.offer(PLENTY);
    batch.preferLocalAnswers();
    var query = ResponderFixture.query("www.example.test.", Type.A);
    var answer = fixture.send(batch, List.of(query)).getFirst().orElseThrow();
    assertEquals(1, ResponderFixture.parse(answer).getSection(Section.ANSWER).size());
  }

  @Test
  void queriesBeyondTheRelayLimitAreAnsweredLocally() {
    served.freshness(Freshness.BEHIND);
    var batch = new Batch(Transport.UDP, 4);
    batch.offer(2);
    var query = ResponderFixture.query("www.example.test.", Type.A);
    var answers = fixture.send(batch, Collections.nCopies(4, query));
    for (int slot = 0; slot < 4; slot++) {
      assertEquals(slot < 2 ? 0 : Batch.NOT_RELAYED, batch.relayedTo(slot));
      assertEquals(slot < 2, answers.get(slot).isEmpty());
    }
    var answer = ResponderFixture.parse(answers.getLast().orElseThrow());
    assertEquals(1, answer.getSection(Section.ANSWER).size());
    assertFalse(answer.getHeader().getFlag(Flags.TC));
  }

  @Test
  void aStartingNodeDoesNotAnswerForUnloadedZones() {
    served.freshness(Freshness.STARTING);
    served.remove(0);
    assertEquals(1, relayedTo("www.example.test.", Type.A)); // routed by the parent zone
    assertEquals(0, relayedTo("example.org.", Type.A));
    assertEquals(-1, returned("www.example.test."));
    assertEquals(-1, returned("example.org."));
    assertEquals(-1, returned("second.test."));
    assertEquals(3, fixture.counters.timesOf(QueryEvent.DROPPED_STARTING));
    served.add(0, store);
    assertEquals(Rcode.NOERROR, returned("www.example.test."));
    assertEquals(Rcode.REFUSED, returned("example.org."));
    assertEquals(-1, returned("second.test.")); // another group's zone, which may still be loading
  }

  /// Returns the RCODE of the response to a relayed query that no other node answered, or -1 if the
  /// query is dropped.
  private int returned(String name) {
    var batch = new Batch(Transport.UDP, 1);
    batch.giveBack();
    return fixture.send(batch, List.of(ResponderFixture.query(name, Type.A))).getFirst().stream()
        .mapToInt(answer -> ResponderFixture.parse(answer).getRcode())
        .findFirst()
        .orElse(-1);
  }

  @Test
  void unverifiedClientsBeyondTheLimitGetTruncatedAnswers() {
    var batch = new Batch(Transport.UDP, 4);
    batch.offer(2);
    var answers =
        fixture.send(batch, Collections.nCopies(4, ResponderFixture.query("second.test.", Type.A)));
    for (int slot = 0; slot < 4; slot++) {
      assertEquals(slot < 2 ? 4 : Batch.NOT_RELAYED, batch.relayedTo(slot));
      assertEquals(slot < 2, answers.get(slot).isEmpty());
    }
    assertFalse(batch.isProven(0));
    var told = ResponderFixture.parse(answers.getLast().orElseThrow());
    assertEquals(Rcode.NOERROR, told.getRcode());
    assertTrue(told.getHeader().getFlag(Flags.TC));
    assertFalse(told.getHeader().getFlag(Flags.AA));
    assertEquals(2, fixture.counters.timesOf(QueryEvent.SENT_TO_TCP));
    assertEquals(0, fixture.counters.timesOf(QueryEvent.TRUNCATED));
  }

  @Test
  void tcpClientsAndValidCookiesAreExemptFromTheRelayLimit() {
    var first = withCookie(new CookieOption(new byte[8]));
    var answer = fixture.send(first).orElseThrow();
    var known = (CookieOption) answer.getOPT().getOptions(EDNSOption.Code.COOKIE).getFirst();
    var udp = new Batch(Transport.UDP, 2);
    udp.offer(0);
    fixture.send(udp, List.of(first, withCookie(known)));
    assertEquals(Batch.NOT_RELAYED, udp.relayedTo(0));
    assertEquals(4, udp.relayedTo(1));
    assertTrue(udp.isProven(1));
    var tcp = new Batch(Transport.TCP, 1);
    tcp.offer(0);
    fixture.send(tcp, List.of(first));
    assertEquals(4, tcp.relayedTo(0));
    assertTrue(tcp.isProven(0));
  }

  private static byte[] withCookie(CookieOption cookie) {
    return ResponderFixture.withOpt(
        ResponderFixture.message("second.test.", Type.A), new OPTRecord(1232, 0, 0, 0, cookie));
  }

  private ResponderFixture limited() {
    var limits = new RateLimits(RATE, RATE, RATE, RATE, RATE, 2, 24, 56, List.of());
    return fixture(
        new RateLimiting(
            limits, new RatePolicy(0, 0, RatePolicy.Mode.ENFORCE), new RateTable(1 << 20)));
  }

  /// Relays a query to a holder that reports this account, and returns whether its response is
  /// sent.
  private static boolean relay(
      ResponderFixture node, String label, AnswerKind kind, int skippedLabels) {
    var batch = new Batch(Transport.UDP, 1);
    batch.offer(PLENTY);
    node.send(batch, List.of(ResponderFixture.query(label + ".second.test.", Type.A)));
    return batch.relayed() == 1 && node.responder.admitRelayed(batch, kind, skippedLabels);
  }

  @ParameterizedTest
  @EnumSource(names = {"POSITIVE", "REFERRAL"})
  void distinctNamesOfARelayedZoneHaveTheirOwnLimits(AnswerKind kind) {
    try (var node = limited()) {
      for (int i = 0; i < 5 * RelayLimiter.WASTED_PER_SECOND; i++) {
        assertTrue(relay(node, "h" + i, kind, 0));
      }
    }
  }

  /// A positive answer for a random name comes from a wildcard.
  @ParameterizedTest
  @EnumSource(names = {"NXDOMAIN", "POSITIVE"})
  void aFloodOfRandomNamesIsLimitedAsAtAHolderAndSparesKnownNames(AnswerKind kind) {
    try (var node = limited()) {
      assertTrue(relay(node, "www", AnswerKind.POSITIVE, 0));
      int count = 20_000;
      int sent = 0;
      long startNanos = System.nanoTime();
      for (int i = 0; i < count; i++) {
        sent += relay(node, "x" + i, kind, 1) ? 1 : 0;
      }
      double seconds = 1.1 + (System.nanoTime() - startNanos) / 1e9;
      for (int i = 1; i < RATE; i++) {
        assertTrue(relay(node, "WWW", AnswerKind.POSITIVE, 0));
      }
      assertTrue(sent >= RATE && sent <= RATE * seconds, "full responses: " + sent);
      assertTrue(
          node.counters.timesOf(QueryEvent.RELAYED)
              <= (RelayLimiter.WASTED_PER_SECOND + RATE) * seconds);
      assertEquals((count - sent) / 2, node.counters.timesOf(QueryEvent.SLIPPED_RATE_LIMITED));
    }
  }

  @Test
  void theResponsesAfterFailedRelaysAreLimited() {
    try (var node = limited()) {
      for (int i = 0; i < 500; i++) {
        var batch = new Batch(Transport.UDP, 1);
        batch.offer(PLENTY);
        node.send(batch, List.of(ResponderFixture.query("second.test.", Type.A)));
        var returned = new Batch(Transport.UDP, 1);
        returned.add(
            batch.queryAddress(0),
            batch.queryLength(0),
            batch.answerAddress(0),
            batch.answerCapacity(0),
            0,
            1,
            53);
        returned.resume(0, batch.view(0), batch.relayAccount(0), batch.nameKey(0));
        returned.giveBack();
        node.responder.answer(returned);
      }
      assertTrue(node.counters.timesOf(QueryEvent.DROPPED_RATE_LIMITED) > 0);
      assertEquals(500, node.counters.queries(Transport.UDP));
    }
  }

  @Test
  void aFloodOfAnotherTypeSparesAKnownName() {
    try (var node = limited()) {
      assertTrue(relay(node, "www", AnswerKind.POSITIVE, 0));
      for (int i = 0; i < 20_000; i++) {
        var batch = new Batch(Transport.UDP, 1);
        batch.offer(PLENTY);
        node.send(batch, List.of(ResponderFixture.query("www.second.test.", Type.AAAA)));
      }
      for (int i = 1; i < RATE; i++) {
        assertTrue(relay(node, "www", AnswerKind.POSITIVE, 0));
      }
    }
  }

  @Test
  void withoutRelayCapacityEveryClientIsSentToTcp() {
    try (var node = limited()) {
      for (int i = 0; i < 500; i++) {
        var batch = new Batch(Transport.UDP, 1);
        batch.offer(0);
        node.send(batch, List.of(ResponderFixture.query("h" + i + ".second.test.", Type.A)));
      }
      assertEquals(500, node.counters.timesOf(QueryEvent.SENT_TO_TCP));
    }
  }
}
