package io.swarmdns.cluster.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.zone.steer.HealthCheck;
import io.swarmdns.zone.steer.Pool;
import io.swarmdns.zone.steer.Target;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KnownPoolTest {
  private static final Target KEPT = new Target("192.0.2.1");
  private static final HealthCheck FORMER = HealthCheck.of(HealthCheck.Protocol.TCP, 80);
  private static final HealthCheck EDITED = HealthCheck.of(HealthCheck.Protocol.HTTP, 80);
  private static final KnownPool BEFORE = pool("eu", FORMER, KEPT);

  private static KnownPool pool(String label, HealthCheck check, Target... targets) {
    return new KnownPool(
        label, new Pool("eu", List.of(targets), Optional.of(check), 1, Pool.Mode.ALL));
  }

  @Test
  void onlyAKeptTargetHasAPredecessorEvenWhileAZoneHasTheFormerPlan() {
    var after =
        List.of(
            pool("eu", EDITED, KEPT, new Target("192.0.2.2")), pool("eu at www.", FORMER, KEPT));
    assertEquals(
        Map.of(EDITED.id(KEPT), FORMER.id(KEPT)), KnownPool.predecessors(List.of(BEFORE), after));
  }

  @Test
  void aNewPoolInheritsNothingFromAnotherZonesPoolOfTheSameName() {
    var after = List.of(BEFORE, pool("eu", EDITED, KEPT));
    assertEquals(Map.of(), KnownPool.predecessors(List.of(BEFORE), after));
  }
}
