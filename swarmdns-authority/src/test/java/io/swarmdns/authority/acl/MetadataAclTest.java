package io.swarmdns.authority.acl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.settings.MetadataEntries;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Grant.Verb;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Tests the permissions in zone metadata, alone and together with grants and exceptions.
class MetadataAclTest {
  private static final ZoneId ZONE = ZoneId.ofOrigin("example.org");
  private static final String INSIDE = "192.0.2.1";
  private static final String OUTSIDE = "198.51.100.1";
  private static final Map<String, List<String>> NETWORKS =
      Map.of("ALLOW-DNSUPDATE-FROM", List.of("192.0.2.0/24"));
  private static final Map<String, List<String>> KEYS =
      Map.of("TSIG-ALLOW-DNSUPDATE", List.of("Dhcp"));

  private static Acl acl(Map<String, List<String>> metadata, Grant.Builder... grants) {
    var settings = new ArrayList<>(List.of(MetadataEntries.setting(ZONE, metadata)));
    for (var grant : grants) {
      var key = Settings.key(Kind.GRANT, Integer.toString(settings.size()));
      settings.add(Setting.newBuilder().setKey(key).setGrant(grant).build());
    }
    return new Acl(Settings.of(settings), _ -> false, _ -> List.of(InetAddress.ofLiteral(INSIDE)));
  }

  private static Requester from(String address, String... key) {
    return new Requester(
        InetAddress.ofLiteral(address), Stream.of(key).findFirst().map(DomainName::parse));
  }

  private static Grant.Builder update() {
    return Grant.newBuilder().addVerbs(Verb.UPDATE);
  }

  private static boolean mayUpdate(Acl acl, Requester requester) {
    boolean isAllowed = acl.decideUpdate(ZONE, requester, ZONE.origin(), RrType.A).allowed();
    assertEquals(isAllowed, acl.decidePrerequisites(ZONE, requester).allowed());
    return isAllowed;
  }

  @Test
  void oneUpdateListIsSufficient() {
    assertFalse(mayUpdate(acl(Map.of()), from(INSIDE, "dhcp")));
    assertTrue(mayUpdate(acl(NETWORKS), from(INSIDE)));
    assertFalse(mayUpdate(acl(NETWORKS), from(OUTSIDE, "dhcp")));
    assertTrue(mayUpdate(acl(KEYS), from(OUTSIDE, "dhcp")));
    assertFalse(mayUpdate(acl(KEYS), from(INSIDE)));
  }

  @Test
  void anUpdateMustSatisfyBothListsIfBothAreSet() {
    var both = new HashMap<>(NETWORKS);
    both.putAll(KEYS);
    var acl = acl(both);
    assertTrue(mayUpdate(acl, from(INSIDE, "dhcp")));
    assertFalse(mayUpdate(acl, from(INSIDE)));
    assertFalse(mayUpdate(acl, from(INSIDE, "other")));
    assertFalse(mayUpdate(acl, from(OUTSIDE, "dhcp")));
    assertEquals(
        List.of("the zone's metadata ALLOW-DNSUPDATE-FROM lists only 192.0.2.0/24"),
        acl.nearMisses(Verb.UPDATE, ZONE, from(OUTSIDE, "dhcp")));
  }

  @Test
  void updateKeysDisableOnlyTheGrantsWithoutAKey() {
    var acl = acl(KEYS, update().addNetworks(INSIDE), update().addKeys("acme."));
    assertFalse(mayUpdate(acl, from(INSIDE)));
    assertFalse(mayUpdate(acl, from(INSIDE, "other")));
    assertTrue(mayUpdate(acl, from(INSIDE, "acme")));
  }

  @Test
  void anExceptionOverridesTheMetadata() {
    assertFalse(mayUpdate(acl(KEYS, update().setException(true)), from(INSIDE, "dhcp")));
  }

  @Test
  void updateKeysDoNotDisableAnExceptionWithoutAKey() {
    var acl = acl(KEYS, update().addKeys("acme."), update().setException(true).addNetworks(INSIDE));
    assertTrue(mayUpdate(acl, from(OUTSIDE, "acme")));
    assertFalse(mayUpdate(acl, from(INSIDE, "acme")));
  }

  @Test
  void updateKeysDisableAGrantWithAKeyRelativeNameForUnsignedRequests() {
    var acl = acl(KEYS, update().addNames("example.org.").setKeyName(true));
    assertFalse(mayUpdate(acl, from(INSIDE)));
    assertTrue(mayUpdate(acl, from(INSIDE, "example.org")));
  }

  @Test
  void updateKeysLeaveTheGrantsForOtherOperationsAndForTheListedKeys() {
    var acl = acl(KEYS, Grant.newBuilder().addVerbs(Verb.TRANSFER));
    assertTrue(acl.decide(Verb.TRANSFER, ZONE, from(INSIDE)).allowed());

    var both = new HashMap<>(NETWORKS);
    both.putAll(KEYS);
    assertTrue(mayUpdate(acl(both, update().addNetworks(OUTSIDE)), from(OUTSIDE, "dhcp")));
  }

  @Test
  void transferKeysAllowOnlyTransfers() {
    var acl = acl(Map.of("TSIG-ALLOW-AXFR", List.of("secondary")));
    assertTrue(acl.decide(Verb.TRANSFER, ZONE, from(OUTSIDE, "secondary")).allowed());
    assertFalse(acl.decide(Verb.TRANSFER, ZONE, from(OUTSIDE, "other")).allowed());
    assertFalse(acl.decide(Verb.NOTIFY, ZONE, from(OUTSIDE, "secondary")).allowed());
    assertFalse(mayUpdate(acl, from(OUTSIDE, "secondary")));
  }

  @Test
  void metadataAllowsOneOperationInOneZone() {
    var acl = acl(NETWORKS);
    assertFalse(
        acl.decide(Verb.UPDATE, ZoneId.ofOrigin("sub.example.org"), from(INSIDE)).allowed());
    assertFalse(acl.decide(Verb.TRANSFER, ZONE, from(INSIDE)).allowed());
    assertFalse(acl.decide(Verb.NOTIFY, ZONE, from(INSIDE)).allowed());
  }

  @Test
  void autoNsAllowsTransfersToTheNameServers() {
    var acl = acl(Map.of("ALLOW-AXFR-FROM", List.of("AUTO-NS", "2001:db8::/32")));
    assertTrue(acl.decide(Verb.TRANSFER, ZONE, from(INSIDE)).allowed());
    assertTrue(acl.decide(Verb.TRANSFER, ZONE, from("2001:db8::1")).allowed());
    assertFalse(acl.decide(Verb.TRANSFER, ZONE, from(OUTSIDE)).allowed());
    assertFalse(acl(Map.of()).decide(Verb.TRANSFER, ZONE, from(INSIDE)).allowed());
  }
}
