package io.swarmdns.authority.acl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.edit.ZoneScope;
import io.swarmdns.authority.notify.NotifyOptions;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.ApiKey;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Grant.Verb;
import io.swarmdns.proto.Secondary;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class AclTest {
  private final List<Setting> grants = new ArrayList<>();

  private void grant(Grant.Builder grant) {
    var key = Settings.key(Kind.GRANT, Integer.toString(grants.size() + 1));
    grants.add(Setting.newBuilder().setKey(key).setGrant(grant).build());
  }

  private static Grant.Builder transfer() {
    return Grant.newBuilder().addVerbs(Verb.TRANSFER);
  }

  private Acl.Decision decide(Verb verb, String zone, String address, String... key) {
    var requester =
        new Requester(
            InetAddress.ofLiteral(address),
            List.of(key).stream().findFirst().map(DomainName::parse));
    return new Acl(Settings.of(grants)).decide(verb, ZoneId.ofOrigin(zone), requester);
  }

  private boolean transfers(String zone, String address, String... key) {
    return decide(Verb.TRANSFER, zone, address, key).allowed();
  }

  @Test
  void accessIsDeniedByDefault() {
    var decision = decide(Verb.TRANSFER, "example.org", "192.0.2.7", "k.");
    assertEquals(
        new Acl.Decision(false, "no grant allows 192.0.2.7 with key k. to transfer example.org."),
        decision);
    assertEquals(
        "no grant allows 2001:db8::7 to send NOTIFY for example.org.",
        decide(Verb.NOTIFY, "example.org", "2001:db8::7").reason());
  }

  @Test
  void aGrantMatchesByVerbKeyNetworkAndZone() {
    grant(
        transfer()
            .addKeys("transfer.example.org.")
            .addKeys("new.example.org.")
            .addNetworks("192.0.2.0/24")
            .addNetworks("2001:db8::/32")
            .addZones("example.org."));

    assertEquals(
        new Acl.Decision(
            true,
            "grant 1 allows 192.0.2.0/24 with key new.example.org. to transfer a.example.org."),
        decide(Verb.TRANSFER, "a.example.org", "192.0.2.7", "new.example.org"));
    assertTrue(transfers("example.org", "192.0.2.255", "transfer.example.org"));
    assertTrue(transfers("example.org", "2001:db8:1::1", "transfer.example.org"));
    assertFalse(transfers("example.org", "192.0.2.7"), "not signed");
    assertFalse(transfers("example.org", "192.0.2.7", "other.example.org"), "another key");
    assertFalse(transfers("example.org", "192.0.3.7", "new.example.org"), "another network");
    assertFalse(transfers("org", "192.0.2.7", "new.example.org"), "the parent zone");
    assertFalse(transfers("badexample.org", "192.0.2.7", "new.example.org"), "another zone");
    assertFalse(
        decide(Verb.UPDATE, "example.org", "192.0.2.7", "new.example.org").allowed(),
        "another operation");
  }

  @Test
  void aGrantWithoutConditionsIsForEverybody() {
    grant(transfer().addVerbs(Verb.NOTIFY));

    assertEquals(
        "grant 1 allows any address to transfer example.org.",
        decide(Verb.TRANSFER, "example.org", "203.0.113.9").reason());
    assertTrue(transfers(".", "::1", "k"));
    assertTrue(decide(Verb.NOTIFY, "example.org", "203.0.113.9").allowed());
  }

  @Test
  void aRuleThatNamesNoViewMatchesOnlyTheDefaultView() {
    var inDefault = ZoneId.ofOrigin("example.org");
    var inOffice = new ZoneId(inDefault.origin(), "office");
    var requester = new Requester(InetAddress.ofLiteral("192.0.2.7"), Optional.empty());
    for (var zones : List.of(List.<String>of(), List.of("org."), List.of("example.org."))) {
      grants.clear();
      grant(transfer().addAllZones(zones));
      var acl = new Acl(Settings.of(grants));
      var key = new ApiKeyScope(ApiKey.newBuilder().addAllZones(zones).addTypes("TXT").build());
      var secondary = NotifyOptions.of(Secondary.newBuilder().addAllZones(zones).build());
      for (var zone : List.of(inDefault, inOffice)) {
        boolean expected = zone.equals(inDefault);
        var context = " for " + zones + ", zone " + zone;
        assertEquals(
            expected, acl.decide(Verb.TRANSFER, zone, requester).allowed(), "grant" + context);
        assertEquals(expected, key.coversZone(zone, _ -> false), "API key" + context);
        assertEquals(expected, secondary.covers(zone), "secondary server" + context);
        assertEquals(expected, ZoneScope.of(List.of("."), false).allows(zone), "scope" + context);
      }
    }
  }

  @Test
  void exceptionsOverrideGrants() {
    grant(transfer());
    grant(transfer().setException(true).addNetworks("192.0.2.7").addZones("secret.example."));

    assertEquals(
        new Acl.Decision(false, "exception 2 forbids 192.0.2.7/32 to transfer a.secret.example."),
        decide(Verb.TRANSFER, "a.secret.example", "192.0.2.7", "k"));
    assertTrue(transfers("a.secret.example", "192.0.2.8"));
    assertTrue(transfers("example", "192.0.2.7"));
  }

  @Test
  void unparsableRulesFailClosed() {
    grant(transfer().addNetworks("somewhere"));
    assertFalse(transfers("example.org", "192.0.2.7"));

    grant(transfer());
    assertTrue(transfers("example.org", "192.0.2.7"));

    grant(transfer().addNetworks("somewhere").setException(true));
    assertFalse(transfers("example.org", "192.0.2.7"));
  }

  /// Compares the indexed lookup with a linear scan of all grants.
  @Test
  void theIndexAgreesWithALinearScan() {
    long seed = Long.getLong("tests.seed", 1);
    var random = new Random(seed);
    for (int i = 0; i < 300; i++) {
      var grant = transfer().setException(random.nextInt(10) == 0);
      random.ints(random.nextInt(3), 0, 40).forEach(zone -> grant.addZones(zone(zone)));
      random.ints(random.nextInt(3), 0, 20).forEach(key -> grant.addKeys("k" + key + "."));
      random
          .ints(random.nextInt(3), 0, 30)
          .forEach(net -> grant.addNetworks("10.0." + net + ".0/" + (24 + random.nextInt(2))));
      if (grant.getZonesCount() + grant.getKeysCount() + grant.getNetworksCount() > 1) {
        grant(grant);
      }
    }
    var acl = new Acl(Settings.of(grants));
    var rules = grants.stream().flatMap(grant -> AclRule.of(grant).stream()).toList();
    int allowed = 0;
    for (int i = 0; i < 3_000; i++) {
      var zone = ZoneId.ofOrigin("x." + zone(random.nextInt(40)));
      var key =
          Optional.of(DomainName.parse("k" + random.nextInt(20))).filter(_ -> random.nextBoolean());
      var requester =
          new Requester(InetAddress.ofLiteral("10.0." + random.nextInt(30) + ".9"), key);
      var request = AclRequest.of(zone, requester, List.of(25, 24));
      var fitting = rules.stream().filter(rule -> rule.matches(request)).toList();
      boolean expected = !fitting.isEmpty() && fitting.stream().noneMatch(AclRule::isException);
      assertEquals(
          expected,
          acl.decide(Verb.TRANSFER, zone, requester).allowed(),
          () -> requester + " " + zone + ", seed " + seed);
      allowed += expected ? 1 : 0;
    }
    assertTrue(allowed > 100 && allowed < 2_900, allowed + " allowed, seed " + seed);
  }

  private static String zone(int number) {
    return "z" + number % 8 + "." + (number < 8 ? "" : "y" + number + ".");
  }

  @Test
  @Tag("no-mutants")
  void tenThousandGrantsCostLittle() {
    for (int i = 0; i < 10_000; i++) {
      grant(transfer().addNetworks("10." + i / 250 + "." + i % 250 + ".0/24").addKeys("k."));
    }
    var acl = new Acl(Settings.of(grants));
    var requester =
        new Requester(InetAddress.ofLiteral("10.39.249.1"), Optional.of(DomainName.parse("k")));
    var zone = ZoneId.ofOrigin("example.org");
    assertTrue(acl.decide(Verb.TRANSFER, zone, requester).allowed());
    var threads = ManagementFactory.getThreadMXBean();
    long began = threads.getCurrentThreadCpuTime();
    for (int i = 0; i < 10_000; i++) {
      assertTrue(acl.decide(Verb.TRANSFER, zone, requester).allowed());
    }
    long micros = (threads.getCurrentThreadCpuTime() - began) / 10_000_000;
    assertTrue(micros < 100, micros + " µs per decision");
  }
}
