package io.swarmdns.authority.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Tests eviction from the request ledger, and the time up to which the ledger reports outcomes as
/// evicted.
class RequestLedgerTest {
  private final RequestLedger ledger = new RequestLedger();

  private void put(int request, long timeMillis) {
    ledger.put(
        id(request),
        RequestLedger.Outcome.of(
            timeMillis,
            new ApplyResult.Done(request, List.of()),
            List.of("zone" + request % 100 + ".")));
  }

  private static ByteString id(int request) {
    return ByteString.copyFromUtf8(Integer.toString(request));
  }

  @Test
  void requestsAfterTheHorizonAreRemembered() {
    put(1, 1_000_000);
    put(2, 2_000_000);
    assertTrue(ledger.find(id(1)).isEmpty());
    assertTrue(ledger.find(id(2)).isPresent());
    assertEquals(1_000_000, ledger.forgottenUntilMillis());
  }

  @Test
  void theCountLimitEvictsTheOldestRequests() {
    for (int i = 0; i <= RequestLedger.COUNT_MAX; i++) {
      put(i, 1_000_000 + i);
    }
    assertTrue(ledger.find(id(0)).isEmpty());
    assertTrue(ledger.find(id(1)).isPresent());
    assertEquals(1_000_000, ledger.forgottenUntilMillis());
    assertEquals(1_000_001, restored().forgottenUntilMillis());
  }

  @Test
  void onlyTheOutcomesOfAZoneMoveWithIt() {
    for (int i = 0; i < 300; i++) {
      put(i, 1_000_000);
    }
    var target = new RequestLedger();
    target.adopt(ledger.outcomesOf(Set.of("zone7.")).getFirst(), 5, 1_000_001);
    assertEquals(List.of(id(7), id(107), id(207)), List.copyOf(target.all().keySet()));
    assertEquals(5, target.find(id(107)).orElseThrow().index());
    assertEquals(
        3, target.outcomesOf(Set.of("zone7.")).getFirst().getOutcomesCount(), "a second move");
  }

  @Test
  void theHorizonMovesWithAZoneAndSurvivesASnapshot() {
    put(1, 1_000_000);
    put(2, 2_000_000);
    var target = new RequestLedger();
    target.adopt(ledger.outcomesOf(Set.of("zone1.")).getFirst(), 5, 2_000_001);
    assertEquals(1_000_000, target.forgottenUntilMillis());
    var restored = new RequestLedger();
    restored.replaceBy(target.all(), target.forgottenUntilMillis());
    assertEquals(1_000_000, restored.forgottenUntilMillis());
  }

  private RequestLedger restored() {
    var restored = new RequestLedger();
    restored.replaceBy(new LinkedHashMap<>(ledger.all()), 0);
    return restored;
  }

  /// A snapshot contains the retained outcomes, but not the time of the last evicted one.
  @Test
  void aRestoredLedgerHasAConservativeHorizon() {
    for (int i = 0; i < 20; i++) {
      put(i, 1_000_000 + i * 60_000L);
    }
    var restored = restored();
    assertEquals(ledger.all(), restored.all());
    long oldest = ledger.all().values().iterator().next().timeMillis();
    assertEquals(oldest - 60_000, ledger.forgottenUntilMillis());
    assertEquals(oldest, restored.forgottenUntilMillis());
  }
}
