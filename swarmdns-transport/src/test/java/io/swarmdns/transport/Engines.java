package io.swarmdns.transport;

import io.swarmdns.zone.answer.QueryCounters;
import io.swarmdns.zone.answer.QueryTap;
import io.swarmdns.zone.answer.Responder;
import io.swarmdns.zone.answer.ResponderSettings;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/// Engines for tests of the transports: without zones, so that every query is refused, or with the
/// zone of all queries elsewhere.
public final class Engines {
  /// Where the zone is that is elsewhere.
  static final int GROUP = 7;

  private static final AtomicInteger LOOP_FAILURES = new AtomicInteger();

  private Engines() {}

  public static Responder withoutZones() {
    assert LOOP_FAILURES.get() == 0 : "an event loop has ended in an earlier test";
    ZoneStore store = new ZoneStore(NameHash.random(), ZoneValidator.NONE);
    return new Responder(store, ResponderSettings.DEFAULT);
  }

  /// For tests of what comes later.
  public static Responder withRemoteZones() {
    ServedZones zones = new ServedZones(new ZoneStore(NameHash.random(), ZoneValidator.NONE));
    zones.placed(Map.of(DomainName.parse("example"), GROUP));
    return new Responder(zones, ResponderSettings.DEFAULT, new QueryCounters(), QueryTap.NONE);
  }

  /// For tests in which no event loop ends by itself.
  public static void recordLoopFailure() {
    LOOP_FAILURES.incrementAndGet();
  }
}
