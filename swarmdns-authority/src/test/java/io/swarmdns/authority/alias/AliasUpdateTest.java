package io.swarmdns.authority.alias;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.authority.health.Verdict;
import io.swarmdns.authority.state.AliasStep;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.steer.LuaScript;
import io.swarmdns.zone.steer.SteeringPlan;
import io.swarmdns.zone.steer.Target;
import io.swarmdns.zone.store.Derivations;
import io.swarmdns.zone.store.SteeredRRset;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.TextSource;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests the data that is derived for the record `example. ALIAS lb.example.net.`.
final class AliasUpdateTest {
  private static final DomainName ORIGIN = DomainName.parse("example.");
  private static final String TEXT =
      """
      @ 60 SOA ns.example.net. hostmaster 1 3600 600 86400 60
      @ 60 NS ns.example.net.
      @ 60 ALIAS lb.example.net.
      """;

  private final NameHash hasher = new NameHash(5);
  private ZoneVersion zone =
      new ZoneTextLoader(hasher, InstantSource.system())
          .load(TextSource.of("zone", TEXT), ORIGIN, _ -> {})
          .version()
          .orElseThrow();

  @AfterEach
  void release() {
    zone.release();
  }

  private static SteeringPlan plan(int port) {
    return LuaScript.translate(RrType.A, "ifportup(" + port + ", {'192.0.2.1', '192.0.2.2'})");
  }

  private void update(AliasStep step, LongFunction<Verdict> verdicts) {
    var update = new AliasUpdate();
    update.addAll(zone, hasher, _ -> Optional.of(step), verdicts);
    zone = Derivations.apply(zone, List.copyOf(update.derivations().values()), hasher);
  }

  private void steer(SteeringPlan plan, LongFunction<Verdict> verdicts) {
    update(new AliasStep.Found(Set.of(), List.of(plan)), verdicts);
  }

  private static Set<Long> checks(int port, String host) {
    var pool = plan(port).pools().getFirst();
    return Set.of(pool.check().orElseThrow().id(new Target(host)));
  }

  private Set<Long> storedHealth() {
    return SteeredRRset.at(zone, ORIGIN).getFirst().healthy();
  }

  @Test
  void aTargetStaysHealthyUntilItsNewCheckHasAVerdict() {
    steer(plan(80), id -> checks(80, "192.0.2.2").contains(id) ? Verdict.UP : Verdict.DOWN);
    assertEquals(checks(80, "192.0.2.2"), storedHealth());

    steer(plan(81), _ -> Verdict.PENDING);
    assertEquals(checks(81, "192.0.2.2"), storedHealth());

    steer(plan(82), _ -> Verdict.DOWN);
    assertEquals(Set.of(), storedHealth());
  }
}
