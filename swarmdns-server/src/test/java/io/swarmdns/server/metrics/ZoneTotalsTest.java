package io.swarmdns.server.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneBuilder;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ZoneTotalsTest {
  private final NameHash hasher = new NameHash(122);
  private final ZoneStore store = new ZoneStore(hasher, ZoneValidator.NONE);
  private final ZoneTotals totals = new ZoneTotals(new ServedZones(store), () -> 3);

  ZoneTotalsTest() {
    totals.count(store);
  }

  private void put(String origin, int serial, int addresses) {
    var name = DomainName.parse(origin);
    byte[] owner = name.wire();
    try (var builder = new ZoneBuilder(ZoneId.of(name), hasher)) {
      // MNAME and RNAME are the root name; the next four bytes are the serial
      byte[] soa = new byte[22];
      soa[5] = (byte) serial;
      builder.record(owner, owner.length, RrType.SOA, 60, soa, 0, soa.length, 1);
      for (int i = 0; i < addresses; i++) {
        byte[] address = {(byte) 192, 0, 2, (byte) i};
        builder.record(owner, owner.length, RrType.A, 60, address, 0, 4, 2 + i);
      }
      store.commit(List.of(new ZoneChange.Replace(builder.build())));
    }
  }

  @Test
  void zonesAndRecordsFollowEveryCommit() {
    put("a.test", 1, 2);
    put("b.test", 2, 5);
    put("a.test", 7, 3);
    assertEquals(
        new ZoneSummary(
            2, 0, 3, 10, Map.of(ZoneId.ofOrigin("a.test"), 7L, ZoneId.ofOrigin("b.test"), 2L)),
        totals.get());
    store.commit(List.of(new ZoneChange.Remove(ZoneId.ofOrigin("b.test"))));
    assertEquals(new ZoneSummary(1, 0, 3, 4, Map.of(ZoneId.ofOrigin("a.test"), 7L)), totals.get());
  }

  @Test
  void serialsAreLeftOutWhenThereAreManyZones() {
    for (int i = 0; i <= ZoneSummary.SERIALS_MAX; i++) {
      put("z" + i + ".test", 1, 0);
    }
    var summary = totals.get();
    assertEquals(Map.of(), summary.serials());
    assertEquals(ZoneSummary.SERIALS_MAX + 1, summary.unsigned());
  }
}
