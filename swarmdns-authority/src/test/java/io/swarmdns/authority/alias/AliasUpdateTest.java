package io.swarmdns.authority.alias;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.health.SteeringDeriver;
import io.swarmdns.authority.health.Verdict;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.AliasStep;
import io.swarmdns.authority.state.ZoneTargetLookup;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.steer.HealthCheck;
import io.swarmdns.zone.steer.LuaScript;
import io.swarmdns.zone.steer.SteeringPlan;
import io.swarmdns.zone.steer.Target;
import io.swarmdns.zone.store.AliasFamilies;
import io.swarmdns.zone.store.Derivations;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.SteeredRRset;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RdataText;
import io.swarmdns.zone.text.TextSource;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

  private Settings settings = Settings.EMPTY;
  private final NameHash hasher = new NameHash(5);
  private ZoneVersion zone =
      new ZoneTextLoader(hasher, InstantSource.system())
          .load(TextSource.of("zone", TEXT), ZoneId.of(ORIGIN), _ -> {})
          .version()
          .orElseThrow();

  @AfterEach
  void release() {
    zone.release();
  }

  private static SteeringPlan plan(int port) {
    return LuaScript.translate(
        RrType.A, "ifportup(" + port + ", {'192.0.2.1', '192.0.2.2'})", _ -> "");
  }

  private void update(AliasStep step, LongFunction<Verdict> verdicts) {
    update(_ -> step, verdicts);
  }

  private void update(Function<DomainName, AliasStep> steps, LongFunction<Verdict> verdicts) {
    var update = new AliasUpdate();
    update.addAll(
        zone,
        hasher,
        steps.andThen(Optional::of),
        new SteeringDeriver(verdicts, settings, List.of()));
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
    assertTrue(storedHealth().containsAll(checks(81, "192.0.2.2")));
    assertFalse(storedHealth().containsAll(checks(81, "192.0.2.1")));

    steer(plan(82), _ -> Verdict.DOWN);
    assertEquals(Set.of(), storedHealth());
  }

  private static AliasStep.Found found(Map<Integer, String> errors, String... addresses) {
    return new AliasStep.Found(
        Stream.of(addresses)
            .map(each -> ByteString.copyFrom(new Target(each).rdata()))
            .collect(Collectors.toSet()),
        List.of(),
        errors,
        Set.of(),
        20);
  }

  private List<String> served() {
    return new ZoneTargetLookup(zone, hasher)
        .records(ORIGIN, RrType.A).stream().map(rdata -> RdataText.of(RrType.A, rdata)).toList();
  }

  private List<Integer> unresolved() {
    return AliasFamilies.unresolved(zone, ORIGIN, new OwnerLookup(hasher));
  }

  @Test
  void aFamilyIsUnresolvedUntilItsFirstLookupSucceeds() {
    var partial = found(Map.of(RrType.AAAA, "SERVFAIL"), "192.0.2.1");
    assertEquals(AliasFamilies.TYPES, unresolved());
    update(partial, _ -> Verdict.UP);
    assertEquals(List.of(RrType.AAAA), unresolved());
    update(found(Map.of(), "192.0.2.1"), _ -> Verdict.UP);
    update(partial, _ -> Verdict.UP);
    assertEquals(List.of(), unresolved());
  }

  @Test
  void steeredHostsKeepTheirWeightsAndTheirLastAddresses() {
    var hosts =
        LuaScript.translate(RrType.CNAME, "pickwrandom({{9, 'a.test.'}, {1, 'b.test.'}})", _ -> "");
    var a = DomainName.parse("a.test.");
    var steps =
        new HashMap<>(
            Map.of(
                DomainName.parse("lb.example.net."),
                new AliasStep.Redirect(a, HealthCheck.Reach.ANY, 30, Optional.of(hosts)),
                a,
                (AliasStep) found(Map.of(), "192.0.2.1", "192.0.2.2", "2001:db8::1"),
                DomainName.parse("b.test."),
                found(Map.of(), "192.0.2.3")));
    update(name -> Objects.requireNonNull(steps.get(name)), _ -> Verdict.UP);
    var stored = SteeredRRset.at(zone, ORIGIN);
    assertEquals(
        List.of(RrType.A),
        stored.stream().map(SteeredRRset::type).toList(),
        "only one host has IPv6");
    assertEquals(
        List.of(2, 1),
        stored.getFirst().variants().stream().map(each -> each.records().size()).toList());
    assertEquals(20, stored.getFirst().ttlSeconds());
    assertEquals(List.of("192.0.2.1", "192.0.2.2"), served());
    steps.put(a, new AliasStep.Failed("timed out"));
    update(name -> Objects.requireNonNull(steps.get(name)), _ -> Verdict.UP);
    assertEquals(stored, SteeredRRset.at(zone, ORIGIN));
    steps.put(a, new AliasStep.Hidden(ZoneId.of(a)));
    update(name -> Objects.requireNonNull(steps.get(name)), _ -> Verdict.UP);
    assertEquals(List.of("192.0.2.3"), served());
  }

  @Test
  void aMissingResultCausesNeitherFailoverNorFailback() {
    Function<String, SteeringPlan> main =
        targets ->
            LuaScript.translate(
                RrType.A, "ifportup(80, {{" + targets + "}, {'192.0.2.9'}})", _ -> "");
    var verdicts = new HashMap<>(Map.of(checks(80, "192.0.2.9"), Verdict.UP));
    LongFunction<Verdict> known = id -> verdicts.getOrDefault(Set.of(id), Verdict.PENDING);
    steer(main.apply("'192.0.2.1'"), known);
    assertEquals(List.of("192.0.2.1"), served());
    steer(main.apply("'192.0.2.2'"), known);
    assertEquals(List.of("192.0.2.2"), served());
    verdicts.put(checks(80, "192.0.2.1"), Verdict.DOWN);
    steer(main.apply("'192.0.2.1'"), known);
    assertEquals(List.of("192.0.2.9"), served());
    steer(main.apply("'192.0.2.1', '192.0.2.2'"), known);
    assertEquals(List.of("192.0.2.9"), served());
  }
}
