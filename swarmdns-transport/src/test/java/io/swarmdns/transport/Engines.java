package io.swarmdns.transport;

import io.swarmdns.zone.answer.QueryCounters;
import io.swarmdns.zone.answer.QueryTap;
import io.swarmdns.zone.answer.Responder;
import io.swarmdns.zone.answer.ResponderSettings;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/// Creates query engines for transport tests. An engine either has no zones and refuses every
/// query, or relays all queries for `example.` to another node.
public final class Engines {
  /// The placement group of the remote zone.
  static final int GROUP = 7;

  private static final AtomicInteger LOOP_FAILURES = new AtomicInteger();

  private Engines() {}

  public static Responder withoutZones() {
    assert LOOP_FAILURES.get() == 0 : "an event loop terminated unexpectedly in an earlier test";
    ZoneStore store = new ZoneStore(new NameHash(129), ZoneValidator.NONE);
    return new Responder(store, ResponderSettings.DEFAULT);
  }

  /// Returns an engine that relays the queries for `example.`, for tests of deferred answers.
  public static Responder withRemoteZones() {
    ServedZones zones = new ServedZones(new ZoneStore(new NameHash(130), ZoneValidator.NONE));
    zones.placeZones(Map.of(ZoneId.ofOrigin("example"), GROUP));
    return new Responder(zones, ResponderSettings.DEFAULT, new QueryCounters(), QueryTap.NONE);
  }

  /// Records the unexpected termination of an event loop, which makes later calls of `withoutZones`
  /// fail.
  public static void recordLoopFailure() {
    LOOP_FAILURES.incrementAndGet();
  }
}
