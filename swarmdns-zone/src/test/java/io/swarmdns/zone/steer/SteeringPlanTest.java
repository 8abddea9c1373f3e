package io.swarmdns.zone.steer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.text.Prefix;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SteeringPlanTest {
  private static final HealthCheck CHECK = HealthCheck.of(HealthCheck.Protocol.HTTPS, 443);

  private static Pool pool(String name, int minimum, String... hosts) {
    var targets = Stream.of(hosts).map(Target::new).toList();
    return new Pool(name, targets, Optional.of(CHECK), minimum, Pool.Mode.ALL);
  }

  private static SteeringPlan plan(ClientMatch match, Pool first, Pool second) {
    return new SteeringPlan(
        "shop",
        List.of(
            new SteeringRule(match, List.of(second.name())),
            new SteeringRule(ClientMatch.EVERYONE, List.of(first.name(), second.name()))),
        List.of(first, second));
  }

  private static List<String> defaults(SteeringPlan plan, String... healthy) {
    var ids = Stream.of(healthy).map(host -> CHECK.id(new Target(host))).toList();
    var health = new CommittedHealth(Set.copyOf(ids));
    var pool = health.answering(plan, plan.rules().getLast());
    return health.defaultTargets(pool).stream().map(Target::host).toList();
  }

  @Test
  void aPlanSurvivesEncodingAndTruncatedBytesAreRejected() {
    var match =
        new ClientMatch.Or(
            List.of(
                new ClientMatch.Networks(List.of(Prefix.parse("2001:db8::/32"))),
                new ClientMatch.Not(new ClientMatch.Continents(List.of("eu"))),
                new ClientMatch.And(
                    List.of(
                        new ClientMatch.Countries(List.of("US")),
                        new ClientMatch.Subdivisions(List.of("US-CA", "BY")),
                        new ClientMatch.NodeRegions(List.of("west"))))));
    var plan = plan(match, pool("a", 1, "A.example"), pool("b", 1, "b.example."));
    byte[] bytes = PlanCodec.encode(plan);
    assertEquals(plan, PlanCodec.decode(bytes));
    for (int length = 0; length < bytes.length; length++) {
      byte[] cut = Arrays.copyOf(bytes, length);
      assertThrows(IllegalArgumentException.class, () -> PlanCodec.decode(cut));
    }
  }

  @Test
  void theStoredFormIsStable() {
    assertEquals(
        "010161"
            + "0100010161"
            + "010161"
            + "01093139322e302e322e310100"
            + "0103bb030000012f0000000600904eb817020300"
            + "0100",
        HexFormat.of().formatHex(PlanCodec.encode(SteeringPlan.of(pool("a", 1, "192.0.2.1")))));
  }

  @Test
  void aCheckIdDependsOnTheCheckAndTheHostOnly() {
    long id = CHECK.id(new Target("2001:DB8:0::1"));
    assertEquals(id, CHECK.id(new Target("2001:db8::1", 7, Target.State.DOWN)));
    assertNotEquals(id, CHECK.id(new Target("2001:db8::2")));
    assertNotEquals(
        id, CHECK.withReach(HealthCheck.Reach.PUBLIC_ONLY).id(new Target("2001:db8::1")));
  }

  @Test
  void theDefaultIsTheFirstPoolWithEnoughHealthyTargets() {
    var plan =
        plan(
            ClientMatch.EVERYONE,
            pool("a", 2, "192.0.2.1", "192.0.2.2"),
            pool("b", 1, "192.0.2.3"));
    assertEquals(List.of("192.0.2.3"), defaults(plan, "192.0.2.1", "192.0.2.3"));
    assertEquals(List.of("192.0.2.2"), defaults(plan, "192.0.2.2"));
    assertEquals(List.of("192.0.2.1", "192.0.2.2"), defaults(plan));
  }

  @Test
  void eachAddressFamilyFailsOverSeparately() {
    var plan = SteeringPlan.of(pool("a", 2, "192.0.2.1", "192.0.2.2", "2001:db8::1"));
    assertEquals(List.of("2001:db8::1"), defaults(plan.only(RrType.AAAA), "192.0.2.1"));
  }

  @Test
  void theDefaultHasOneCname() {
    assertEquals(List.of("a."), defaults(SteeringPlan.of(pool("p", 1, "a", "b")), "a", "b"));
  }

  @Test
  void poolsThatCouldLeaveAClientWithoutAnAnswerAreRejected() {
    var v4 = pool("a", 1, "192.0.2.1");
    var v6 = pool("b", 1, "2001:db8::1");
    var drained = List.of(new Target("192.0.2.1", 0, Target.State.AUTO));
    assertThrows(IllegalArgumentException.class, () -> plan(ClientMatch.EVERYONE, v4, v6));
    assertThrows(IllegalArgumentException.class, () -> pool("a", 1, "192.0.2.1", "a.example"));
    assertThrows(IllegalArgumentException.class, () -> pool("a", 1, "192.0.2"));
    assertThrows(
        IllegalArgumentException.class,
        () -> new Pool("a", drained, Optional.empty(), 1, Pool.Mode.ALL));
  }
}
