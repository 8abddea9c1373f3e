package io.swarmdns.zone.answer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ExpireTimers;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.EDNSOption;
import org.xbill.DNS.GenericEDNSOption;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Type;

/// Tests the EDNS EXPIRE option (RFC 7314) in responses to queries.
final class ExpireOptionTest {
  private static final String APEX = "example.test.";
  private static final DomainName ORIGIN = DomainName.parse(APEX);
  private static final EDNSOption REQUEST =
      new GenericEDNSOption(EDNSOption.Code.EDNS_EXPIRE, new byte[0]);

  private final ResponderFixture fixture =
      new ResponderFixture(
          ResponderSettings.DEFAULT,
          APEX,
          "@ SOA ns hostmaster 1 3600 600 86400 300\n@ NS ns\nns A 192.0.2.1\n");

  @AfterEach
  void close() {
    fixture.close();
  }

  private List<Integer> expire(String name, int type, EDNSOption... options) {
    var query =
        ResponderFixture.withOpt(
            ResponderFixture.message(name, type), new OPTRecord(1232, 0, 0, 0, options));
    return fixture
        .send(query)
        .orElseThrow()
        .getOPT()
        .getOptions(EDNSOption.Code.EDNS_EXPIRE)
        .stream()
        .map(option -> ByteBuffer.wrap(option.toWire()).getInt(4))
        .toList();
  }

  @Test
  void onlyAnSoaQueryForTheApexThatRequestsTheOptionGetsIt() {
    assertEquals(List.of(86_400), expire(APEX, Type.SOA, REQUEST));
    assertEquals(List.of(), expire(APEX, Type.SOA));
    assertEquals(List.of(), expire(APEX, Type.NS, REQUEST));
    assertEquals(List.of(), expire("ns." + APEX, Type.SOA, REQUEST));
    assertEquals(List.of(), expire("other.test.", Type.SOA, REQUEST));
  }

  @Test
  void aSecondaryZoneReportsItsExpireTimer() {
    long end = System.currentTimeMillis() + 10_000_000;
    fixture.store.expireTimers().set(ZoneId.of(ORIGIN), new ExpireTimers.Timer(end, false));
    int seconds = expire(APEX, Type.SOA, REQUEST).getFirst();
    assertTrue(
        seconds <= 10_000 && seconds >= (end - System.currentTimeMillis()) / 1_000, seconds + " s");
    fixture.store.expireZones(Set.of(ZoneId.of(ORIGIN)));
    assertEquals(List.of(), expire(APEX, Type.SOA, REQUEST));
  }

  @Test
  void theTimeWithoutALeaderCountsUnlessThisNodeHasConfirmedTheZone() {
    fixture.store.silentFor(400);
    assertEquals(List.of(86_000), expire(APEX, Type.SOA, REQUEST));
    fixture.store.silentFor(90_000);
    assertEquals(List.of(ZoneId.of(ORIGIN)), fixture.store.expiredZones());
    fixture
        .store
        .expireTimers()
        .set(ZoneId.of(ORIGIN), new ExpireTimers.Timer(Long.MAX_VALUE, true));
    assertEquals(List.of(86_400), expire(APEX, Type.SOA, REQUEST));
    assertEquals(List.of(), fixture.store.expiredZones());
  }
}
