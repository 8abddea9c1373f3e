package io.swarmdns.zone.answer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.answer.Batch.Transport;
import io.swarmdns.zone.cookie.CookieSecrets;
import io.swarmdns.zone.limit.NameList;
import io.swarmdns.zone.limit.NameList.Descendants;
import io.swarmdns.zone.limit.RateLimiting;
import io.swarmdns.zone.limit.RateLimits;
import io.swarmdns.zone.limit.RatePolicy;
import io.swarmdns.zone.limit.RateTable;
import io.swarmdns.zone.memory.Epochs;
import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneStore;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Type;

/// Tests the rate limits of a relayed zone for which a [NameList] has been fetched.
final class RelayedFloodTest {
  private static final ZoneId ZONE = ZoneId.parse("far.test.");
  private static final int HOSTS = 500;
  private static final int RATE = 10;
  private static final int FLOOD_QUERIES = 20_000;

  private final ZoneStore store =
      ResponderFixture.store(new Epochs(), "near.test.", "@ SOA ns a 1 3600 600 3600 300\n");
  private final ServedZones served = new ServedZones(store);
  private final RateLimiting limiting =
      new RateLimiting(
          new RateLimits(RATE, RATE, RATE, RATE, RATE, 2, 24, 56, List.of()),
          new RatePolicy(0, 0, RatePolicy.Mode.ENFORCE),
          new RateTable(1 << 20));
  private final @AutoClose ResponderFixture node =
      new ResponderFixture(
          new ResponderSettings(
              1232, new byte[0], "v", "", false, 100, CookieSecrets.random(), limiting),
          store,
          served);

  /// Queries whose responses share one account at a holder.
  enum Account {
    NXDOMAIN(i -> query("x" + i, Type.A)),
    NODATA(i -> query("h" + i % HOSTS, Type.AAAA)),
    WILDCARD(i -> query("x" + i + ".wild", Type.A)),
    REFERRAL(i -> query("x" + i + ".child", Type.A)),
    ONE_NAME(_ -> query("h0", Type.A)),
    APEX(_ -> ResponderFixture.query("far.test.", Type.A));

    @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
    final IntFunction<byte[]> queries;

    Account(IntFunction<byte[]> queries) {
      this.queries = queries;
    }
  }

  private static byte[] query(String name, int type) {
    return ResponderFixture.query(name + ".far.test.", type);
  }

  @BeforeEach
  void placeZone() {
    served.placeZones(Map.of(ZONE, 1));
  }

  private void fetchNames() {
    var owners = new LinkedHashMap<String, Descendants>();
    owners.put("", Descendants.NONEXISTENT);
    owners.put("wild.", Descendants.SYNTHESIZED);
    owners.put("child.", Descendants.DELEGATED);
    for (int i = 0; i < HOSTS; i++) {
      owners.put("h" + i + ".", Descendants.NONEXISTENT);
    }
    var list = new NameList(owners.size());
    owners.forEach((name, descendants) -> {
      long hash = served.hasher().hash(DomainName.parse(name + ZONE).wire());
      list.add(NameList.entry(hash, descendants, type -> type == Type.A));
    });
    served.floodedZones().putNames(ZONE, list);
  }

  /// No response returns, so a relayed query never gets its token back.
  private Batch send(byte[] query, int relayCapacity) {
    var batch = new Batch(Transport.UDP, 1);
    batch.offer(relayCapacity);
    node.send(batch, List.of(query));
    return batch;
  }

  private int flood(Account account, int count, int relayCapacity) {
    int relayed = 0;
    for (int i = 0; i < count; i++) {
      relayed += send(account.queries.apply(i), relayCapacity).relayed();
    }
    return relayed;
  }

  private static double secondsSince(long startNanos) {
    return (System.nanoTime() - startNanos) / 1e9;
  }

  @Test
  void aZoneIsReportedOnlyWhenItsTokensRunOut() {
    flood(Account.NXDOMAIN, RelayLimiter.WASTED_PER_SECOND, 1);
    assertEquals(List.of(), served.floodedZones().takeReports());
    flood(Account.NXDOMAIN, FLOOD_QUERIES, 1);
    assertEquals(List.of(ZONE), served.floodedZones().takeReports());
    assertEquals(List.of(), served.floodedZones().takeReports());
  }

  @ParameterizedTest
  @EnumSource
  void aFloodUsesOnlyTheTokensOfItsOwnAccount(Account flooded) {
    fetchNames();
    long startNanos = System.nanoTime();
    int relayed = flood(flooded, FLOOD_QUERIES, 1);
    assertTrue(relayed <= RelayLimiter.WASTED_PER_SECOND * (1.1 + secondsSince(startNanos)));
    for (var other : EnumSet.complementOf(EnumSet.of(flooded))) {
      assertEquals(500, flood(other, 500, 1), other.toString());
    }
    for (int i = 1; i < HOSTS; i++) {
      assertEquals(1, send(query("h" + i, Type.A), 1).relayed());
    }
  }

  @ParameterizedTest
  @EnumSource
  void withoutRelayCapacityAFloodGetsNoMoreResponsesThanAtAHolder(Account flooded) {
    fetchNames();
    long startNanos = System.nanoTime();
    flood(flooded, RelayLimiter.WASTED_PER_SECOND, 0);
    assertTrue(
        node.counters.timesOf(QueryEvent.SENT_TO_TCP) <= RATE * (1.1 + secondsSince(startNanos)));
    assertTrue(node.counters.timesOf(QueryEvent.DROPPED_RATE_LIMITED) > 0);
  }

  /// Gives a relayed query back as the transport does, and returns its response.
  private byte[] shed(byte[] query) {
    var relayed = send(query, 1);
    var returned = new Batch(Transport.UDP, 1);
    returned.add(
        relayed.queryAddress(0),
        relayed.queryLength(0),
        relayed.answerAddress(0),
        relayed.answerCapacity(0),
        relayed.clientHigh(0),
        relayed.clientLow(0),
        53);
    returned.resume(0, relayed.view(0), relayed.relayAccount(0), relayed.nameKey(0));
    returned.giveBackShed();
    node.responder.answer(returned);
    assertEquals(0, returned.relayed());
    byte[] response = new byte[returned.answerLength(0)];
    Memory.copyToArray(returned.answerAddress(0), response, 0, response.length);
    return response;
  }

  @Test
  void aShedQueryIsTruncated() {
    var response = ResponderFixture.parse(shed(query("h1", Type.A)));
    assertEquals(Rcode.NOERROR, response.getRcode());
    assertTrue(response.getHeader().getFlag(Flags.TC));
    assertFalse(response.getHeader().getFlag(Flags.AA));
    assertEquals(1, node.counters.timesOf(QueryEvent.SENT_TO_TCP));
  }

  @Test
  void aShedQueryDoesNotGetItsTokenBack() {
    long startNanos = System.nanoTime();
    for (int i = 0; i < FLOOD_QUERIES; i++) {
      shed(Account.NXDOMAIN.queries.apply(i));
    }
    assertTrue(
        node.counters.timesOf(QueryEvent.RELAYED)
            <= RelayLimiter.WASTED_PER_SECOND * (1.1 + secondsSince(startNanos)));
  }
}
