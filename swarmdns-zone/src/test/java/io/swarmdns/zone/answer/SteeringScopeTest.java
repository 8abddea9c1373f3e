package io.swarmdns.zone.answer;

import static io.swarmdns.zone.answer.SteeringFixture.answer;
import static io.swarmdns.zone.answer.SteeringFixture.failover;
import static io.swarmdns.zone.answer.SteeringFixture.networks;
import static io.swarmdns.zone.answer.SteeringFixture.pool;
import static io.swarmdns.zone.answer.SteeringFixture.scope;
import static io.swarmdns.zone.answer.SteeringFixture.split;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.answer.Batch.Transport;
import io.swarmdns.zone.steer.ClientMatch;
import io.swarmdns.zone.steer.Location;
import io.swarmdns.zone.steer.LocationTable;
import io.swarmdns.zone.steer.Pool;
import io.swarmdns.zone.steer.SteeringPlan;
import io.swarmdns.zone.steer.SteeringRule;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import io.swarmdns.zone.text.Prefix;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.GenericEDNSOption;
import org.xbill.DNS.Message;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Type;

/// Verifies the ECS scope of steered answers (RFC 7871 §7.2.1).
final class SteeringScopeTest {
  private static final String NEAR = "10.0.0.1";
  private static final String FAR = "10.0.0.2";
  private static final SteeringPlan PLAN =
      split(
          networks("203.0.112.0/23", "192.0.2.0/24", "2001:db8::/32"),
          pool("near", NEAR),
          pool("far", FAR));

  /// The model's clients are the 256 networks 198.18.N.0/24.
  private static final int CLIENTS = 256;

  private static final int RULES = 4;

  @AutoClose private final SteeringFixture zone = new SteeringFixture();

  private String send(String name, int type, String subnet) {
    var response = zone.send(name, type, subnet);
    return answer(response) + "/" + scope(response);
  }

  @Test
  void theSubnetSelectsTheRuleAndTheDefaultRuleHasAScopeToo() {
    zone.steer("www", PLAN);
    assertEquals(NEAR + "/23", send("www", Type.A, "203.0.113.0/24"));
    assertEquals(FAR + "/23", send("www", Type.A, "203.0.114.0/24"));
    assertEquals(FAR + "/8", send("www", Type.A, "11.0.0.0/24"));
    assertEquals(NEAR + "/23", send("www", Type.A, "203.0.112.0/20"));
    assertEquals(NEAR + "/32", send("www", Type.A, "2001:db8:1::/56"));
    assertEquals(NEAR + " www.example.test./23", send("alias", Type.A, "203.0.113.0/24"));
  }

  @Test
  void withSourcePrefixZeroTheResolversAddressAppliesAndTheScopeIsZero() {
    zone.steer("www", PLAN);
    assertEquals(NEAR + "/0", send("www", Type.A, "0.0.0.0/0"));
  }

  @Test
  void answersThatAreTheSameForAllClientsHaveScopeZero() {
    zone.steer("www", PLAN);
    zone.steer("one", failover(pool("p", NEAR)));
    assertEquals(NEAR + "/23", send("www", Type.A, "203.0.113.0/24"));
    assertEquals("/0", send("www", Type.AAAA, "203.0.113.0/24"));
    assertEquals("192.0.2.80/0", send("static", Type.A, "203.0.113.0/24"));
    assertEquals(NEAR + "/0", send("one", Type.A, "203.0.113.0/24"));
  }

  @Test
  void aHashedPoolSetsTheScopeEvenWhileAnotherPoolAnswers() {
    zone.steer("www", failover(pool("first", NEAR), pool("second", Pool.Mode.HASHED, 1, FAR)));
    assertEquals(NEAR + "/24", send("www", Type.A, "203.0.113.9/32"));
    assertEquals(NEAR + "/56", send("www", Type.A, "2001:db8::/48"));
  }

  @Test
  void anAnswerEndsAfterASteeredCname() {
    var near = pool("near", "static.example.test.");
    zone.steer("www", split(networks("203.0.113.0/24"), near, pool("far", "cdn.example.net.")));
    assertEquals("static.example.test./24", send("www", Type.A, "203.0.113.0/24"));
    assertEquals("cdn.example.net./24", send("www", Type.MX, "203.0.112.0/24"));
  }

  @Test
  void theScopeOfAnIpv4MappedSubnetCountsIpv6Bits() {
    zone.steer("www", PLAN);
    String address = "00000000000000000000ffffcb0071";
    var option = new GenericEDNSOption(8, HexFormat.of().parseHex("00027800" + address));
    byte[] query =
        ResponderFixture.withOpt(
            ResponderFixture.message("www.example.test.", Type.A),
            new OPTRecord(1232, 0, 0, 0, option));
    byte[] response = zone.responder.send(Transport.UDP, List.of(query)).getFirst().orElseThrow();
    String hex = HexFormat.of().formatHex(response);
    assertTrue(hex.contains("0a000001") && hex.endsWith("00027877" + address), hex);
  }

  @Test
  void theZonesOfAnAddedPlacementGroupUseTheNodesGeolocationDatabase() {
    var europe = new ClientMatch.Continents(List.of("EU"));
    zone.steer("www", split(europe, pool("near", NEAR), pool("far", FAR)));
    var first = new ZoneStore(zone.store.hasher(), ZoneValidator.NONE, zone.store.epochs());
    var node = new ServedZones(first);
    var locations = new LocationTable.Builder();
    locations.add(Prefix.parse("11.0.0.0/8"), new Location("EU", "DE", ""));
    node.steering().ruleTables().setLocations(locations.build());
    node.add(1, zone.store);
    try (var responder = new ResponderFixture(ResponderSettings.DEFAULT, first, node)) {
      var response = responder.send(SteeringFixture.query("www", Type.A, "11.1.2.0/24"));
      assertEquals(NEAR, answer(response.orElseThrow()));
      assertEquals(8, scope(response.orElseThrow()));
    }
  }

  /// Compares the answers with a model that stores the rule of every client, before and after the
  /// geolocation database is replaced.
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void noClientInsideAScopeGetsAnotherRule(long seed) {
    var random = new Random(seed);
    int[] ruleByNetwork = new int[CLIENTS];
    Arrays.fill(ruleByNetwork, RULES);
    var rules = new ArrayList<SteeringRule>();
    for (int rule = 0; rule < RULES - 1; rule++) {
      rules.add(new SteeringRule(randomNetworks(random, rule, ruleByNetwork), List.of("p" + rule)));
    }
    rules.add(new SteeringRule(new ClientMatch.Continents(List.of("EU")), List.of("p3")));
    rules.add(new SteeringRule(ClientMatch.EVERYONE, List.of("p4")));
    var pools = IntStream.rangeClosed(0, RULES).mapToObj(i -> pool("p" + i, "10.0.0." + i));
    assertFalse(zone.served.needsLocations());
    zone.steer("www", new SteeringPlan("model", rules, pools.toList()));
    assertTrue(zone.served.needsLocations());
    assertScopes(ruleByNetwork);

    var locations = new LocationTable.Builder();
    for (int client = 0; client < CLIENTS; client += 2) {
      if (random.nextBoolean()) {
        locations.add(Prefix.parse("198.18." + client + ".0/23"), new Location("EU", "DE", ""));
        ruleByNetwork[client] = Math.min(ruleByNetwork[client], 3);
        ruleByNetwork[client + 1] = Math.min(ruleByNetwork[client + 1], 3);
      }
    }
    zone.steering.ruleTables().setLocations(locations.build());
    assertScopes(ruleByNetwork);
  }

  private static ClientMatch randomNetworks(Random random, int rule, int[] ruleByNetwork) {
    String[] networks = new String[5];
    for (int i = 0; i < networks.length; i++) {
      int shift = random.nextInt(5);
      int first = random.nextInt(CLIENTS) >> shift << shift;
      networks[i] = "198.18." + first + ".0/" + (24 - shift);
      for (int client = first; client < first + (1 << shift); client++) {
        ruleByNetwork[client] = Math.min(ruleByNetwork[client], rule);
      }
    }
    return networks(networks);
  }

  private void assertScopes(int[] ruleByNetwork) {
    for (int client = 0; client < CLIENTS; client++) {
      Message response = zone.send("www", Type.A, "198.18." + client + ".0/24");
      int shift = 24 - scope(response);
      assertTrue(shift >= 0 && shift < 8, "scope " + scope(response));
      int first = client >> shift << shift;
      for (int other = first; other < first + (1 << shift); other++) {
        assertEquals("10.0.0." + ruleByNetwork[other], answer(response), "client " + client);
      }
    }
  }

  @Test
  void aPrivateSubnetThatNoRuleNamesCountsAsTheResolver() {
    var rules =
        List.of(
            new SteeringRule(networks("192.0.2.0/24"), List.of("near")),
            new SteeringRule(networks("10.1.0.0/16", "0.0.0.0/0"), List.of("far")),
            new SteeringRule(ClientMatch.EVERYONE, List.of("far")));
    zone.steer("www", new SteeringPlan("p", rules, PLAN.pools()));
    assertEquals(NEAR + "/16", send("www", Type.A, "192.168.1.0/24"));
    assertEquals(NEAR + "/7", send("www", Type.A, "fd00::/56"));
    assertEquals(NEAR + "/15", send("www", Type.A, "10.2.0.0/24"));
    assertEquals(FAR + "/16", send("www", Type.A, "10.1.0.0/24"));
  }

  @Test
  void theSubnetOfAnUnlistedResolverIsIgnored() {
    zone.steer("www", PLAN);
    zone.steering.setSubnetSources(List.of());
    assertEquals(NEAR + "/0", send("www", Type.A, "203.0.114.0/24"));
    zone.steering.setSubnetSources(List.of(Prefix.parse("192.0.2.0/24")));
    assertEquals(FAR + "/23", send("www", Type.A, "203.0.114.0/24"));
  }
}
