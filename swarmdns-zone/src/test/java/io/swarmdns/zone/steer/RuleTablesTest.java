package io.swarmdns.zone.steer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.steer.ClientMatch.And;
import io.swarmdns.zone.steer.ClientMatch.Continents;
import io.swarmdns.zone.steer.ClientMatch.Countries;
import io.swarmdns.zone.steer.ClientMatch.Networks;
import io.swarmdns.zone.steer.ClientMatch.NodeRegions;
import io.swarmdns.zone.steer.ClientMatch.Not;
import io.swarmdns.zone.steer.ClientMatch.Or;
import io.swarmdns.zone.steer.ClientMatch.Subdivisions;
import io.swarmdns.zone.text.Prefix;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RuleTablesTest {
  private static final Location BAVARIA = new Location("EU", "DE", "BY");
  private static final Location FRANCE = new Location("EU", "FR", "");
  private static final Location CALIFORNIA = new Location("NA", "US", "CA");
  private static final ClientMatch EUROPE = new Continents(List.of("EU"));
  private static final LocationTable LOCATIONS =
      new LocationTable.Builder()
          .add(Prefix.parse("192.0.2.0/25"), BAVARIA)
          .add(Prefix.parse("192.0.2.128/25"), FRANCE)
          .add(Prefix.parse("192.0.3.0/24"), CALIFORNIA)
          .build();

  private final RuleTables tables = new RuleTables(Runnable::run);

  /// Each format describes 256 consecutive networks: the whole IPv4 space, the end of each address
  /// space, and networks on both sides of bit 64.
  @ParameterizedTest(name = "seed {0}, {1}")
  @CsvSource({
    "1, %d.0.0.0, 8",
    "2, 255.255.255.%d, 32",
    "3, %02x00::, 8",
    "4, 2001:db8:0:%x::, 64",
    "5, 2001:db8:0:%2$x:%3$x000::, 68",
    "6, ffff:ffff:ffff:ffff:ffff:ffff:ffff:ff%02x, 128"
  })
  void theScopeIsTheLargestNetworkWithOneRule(long seed, String format, int length) {
    var random = new Random(seed);
    IntFunction<InetAddress> address = i -> Prefix.address(format.formatted(i, i / 16, i % 16));
    var places = new Location[256];
    var builder = new LocationTable.Builder();
    for (int i = 0; i < places.length; i++) {
      var any = List.of(BAVARIA, FRANCE, CALIFORNIA, Location.UNKNOWN).get(random.nextInt(4));
      places[i] = i > 0 && random.nextInt(6) > 0 ? places[i - 1] : any;
      if (!places[i].equals(Location.UNKNOWN)) {
        builder.add(new Prefix(address.apply(i), length), places[i]);
      }
    }
    var networks =
        Stream.generate(
                () -> Prefix.around(address.apply(random.nextInt(256)), length - random.nextInt(5)))
            .limit(12)
            .toList();
    var rules = rules(new Networks(networks), EUROPE);
    int[] expected = new int[places.length];
    Arrays.setAll(
        expected,
        i -> {
          boolean isListed =
              networks.stream().anyMatch(network -> network.contains(address.apply(i)));
          return isListed ? 0 : places[i].continent().equals("EU") ? 1 : 2;
        });
    var unmerged = new RuleTables(_ -> {});
    var locations = builder.build();
    tables.setLocations(locations);
    unmerged.setLocations(locations);
    var mergedTable = tables.tableFor(rules);
    var unmergedTable = unmerged.tableFor(rules);

    for (int i = 0; i < places.length; i++) {
      int scope = length - uniformBits(expected, i);
      assertEquals(new Result(expected[i], scope), lookup(mergedTable, address.apply(i), ""));
      var evaluated = lookup(unmergedTable, address.apply(i), "");
      assertEquals(expected[i], evaluated.rule());
      assertTrue(evaluated.scope() >= scope && evaluated.scope() <= length, evaluated::toString);
    }
  }

  /// Returns the base-2 logarithm of the largest aligned block around `index` with equal values.
  private static int uniformBits(int[] values, int index) {
    return IntStream.rangeClosed(0, 8)
        .filter(
            bits -> IntStream.range(0, 1 << bits).allMatch(i -> values[index ^ i] == values[index]))
        .max()
        .orElseThrow();
  }

  @Test
  void conditionsCombineAsBooleanExpressions() {
    tables.setLocations(LOCATIONS);
    var table =
        tables.tableFor(
            rules(
                new Subdivisions(List.of("FR-BY", "DE-CA")),
                new And(List.of(EUROPE, new Not(new Countries(List.of("DE"))))),
                new Subdivisions(List.of("DE-BY")),
                new Or(List.of(networks("10.0.0.0/8"), new Subdivisions(List.of("CA"))))));

    assertEquals(
        List.of(1, 2, 3, 3, 4),
        Stream.of("192.0.2.200", "192.0.2.1", "192.0.3.1", "10.1.1.1", "2001:db8::1")
            .map(client -> lookup(table, client, "").rule())
            .toList());
  }

  @Test
  void aRelayedQueryIsMatchedWithTheReceivingNodesRegion() {
    tables.setRegion("fra");
    var table = tables.tableFor(rules(new NodeRegions(List.of("ams"))));

    assertEquals(new Result(1, 0), lookup(table, "192.0.2.1", "fra"));
    assertEquals(new Result(0, 0), lookup(table, "192.0.2.1", "ams"));
    assertFalse(tables.mayNeedLocations());
  }

  @Test
  void theScopeIsZeroOnlyIfBothFamiliesGetTheSameRule() {
    for (var each : List.of(tables, new RuleTables(_ -> {}))) {
      var table = each.tableFor(rules(networks("::/0")));

      assertEquals(new Result(0, 1), lookup(table, "2001:db8::1", ""));
      assertEquals(new Result(1, 1), lookup(table, "192.0.2.1", ""));
      assertEquals(new Result(0, 0), lookup(each.tableFor(rules()), "192.0.2.1", ""));
    }
  }

  @Test
  void aTableFollowsNewLocationsAtOnceAndIsMergedLater() {
    var tasks = new ArrayDeque<Runnable>();
    var background = new RuleTables(tasks::add);
    var table = background.tableFor(rules(EUROPE));
    tasks.remove().run();
    assertEquals(new Result(1, 0), lookup(table, "192.0.2.1", ""));

    background.setLocations(LOCATIONS);
    assertEquals(new Result(0, 25), lookup(table, "192.0.2.1", ""));
    tasks.remove().run();
    assertEquals(new Result(0, 24), lookup(table, "192.0.2.1", ""));
  }

  @Test
  void rulesWithEqualConditionsShareATable() {
    var table = tables.tableFor(rules(EUROPE));
    var otherPools =
        rules(EUROPE).stream().map(rule -> new SteeringRule(rule.match(), List.of("b"))).toList();

    assertTrue(tables.mayNeedLocations());
    assertSame(table, tables.tableFor(otherPools));
    assertNotSame(table, tables.tableFor(rules(new Not(EUROPE))));
  }

  @Test
  void beyondTheBudgetOnlyTablesWithoutGeographicConditionsAreMerged() {
    var small = new RuleTables(Runnable::run, 1);
    small.setLocations(LOCATIONS);
    var first = small.tableFor(rules(EUROPE));
    var second = small.tableFor(rules(new Countries(List.of("DE", "FR"))));
    var third = small.tableFor(rules(networks("192.0.2.0/25", "192.0.2.128/25")));

    assertEquals(new Result(0, 24), lookup(third, "192.0.2.1", ""));
    assertEquals(new Result(0, 25), lookup(second, "192.0.2.1", ""));
    assertEquals(new Result(0, 24), lookup(first, "192.0.2.1", ""));
  }

  @Test
  void overlappingNetworksAreRejected() {
    var builder = new LocationTable.Builder().add(Prefix.parse("192.0.2.0/24"), FRANCE);

    assertThrows(
        IllegalArgumentException.class, () -> builder.add(Prefix.parse("192.0.2.64/26"), BAVARIA));
  }

  private record Result(int rule, int scope) {}

  private static Result lookup(RuleTable table, String client, String region) {
    return lookup(table, Prefix.address(client), region);
  }

  private static Result lookup(RuleTable table, InetAddress client, String region) {
    byte[] bytes = client.getAddress();
    var mapped = ByteBuffer.allocate(16).putInt(8, 0xffff).put(16 - bytes.length, bytes);
    int found = table.lookup(mapped.getLong(), mapped.getLong(), region);
    return new Result(RuleTable.rule(found), RuleTable.scope(found));
  }

  private static ClientMatch networks(String... networks) {
    return new Networks(Stream.of(networks).map(Prefix::parse).toList());
  }

  private static List<SteeringRule> rules(ClientMatch... matches) {
    return Stream.concat(Stream.of(matches), Stream.of(ClientMatch.EVERYONE))
        .map(match -> new SteeringRule(match, List.of("a")))
        .toList();
  }
}
