package io.swarmdns.zone.answer;

import static io.swarmdns.zone.answer.ViewFixture.KEY;
import static io.swarmdns.zone.answer.ViewFixture.networks;
import static io.swarmdns.zone.answer.ViewFixture.subtreeGrant;
import static io.swarmdns.zone.answer.ViewFixture.zoneGrant;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.answer.Batch.Transport;
import io.swarmdns.zone.limit.RateLimiting;
import io.swarmdns.zone.limit.RateLimits;
import io.swarmdns.zone.limit.RatePolicy;
import io.swarmdns.zone.limit.RateTable;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Freshness;
import io.swarmdns.zone.store.Zone;
import io.swarmdns.zone.store.ZoneFinder;
import io.swarmdns.zone.text.AddressBits;
import io.swarmdns.zone.view.QueryGrant;
import io.swarmdns.zone.view.ViewDefinition;
import io.swarmdns.zone.view.Views;
import java.net.InetAddress;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.ClientSubnetOption;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Type;

/// Tests the zone that answers a query, depending on the client's view and query grants.
final class ViewAnswerTest {
  private static final String OUTSIDE = "198.51.100.7";
  private static final String OFFICE = "10.1.0.7";
  private static final String INSIDE = "10.2.0.7";
  private static final String TEN = "10.0.0.0/8";
  private static final String CORP = "www.corp.example.test.";
  private static final String SECRET = "www.secret.test.";
  private static final String WWW = "www.example.test.";

  private static final String REFUSED = "REFUSED | | |";
  private static final String SERVFAIL = "SERVFAIL | | |";
  private static final String PARENT_NXDOMAIN = "NXDOMAIN aa | | example.test. SOA; |";

  private final @AutoClose ViewFixture zones = new ViewFixture();
  private final Batch batch = new Batch(Transport.UDP, 64);

  private static AddressBits bits(String address) {
    return AddressBits.of(InetAddress.ofLiteral(address));
  }

  private static String address(String name, String address) {
    return "NOERROR aa | " + name + " A " + address + "; | |";
  }

  private String send(String client, byte[] query, Consumer<Batch> options) {
    zones.responder.client = bits(client);
    batch.clear();
    options.accept(batch);
    return zones
        .responder
        .send(batch, List.of(query))
        .getFirst()
        .map(response -> AnswerFixture.summary(ResponderFixture.parse(response)))
        .orElse("none");
  }

  private String query(String client, String name, int type) {
    return send(client, ResponderFixture.query(name, type), _ -> {});
  }

  private String query(String client, String name, Consumer<Batch> options) {
    return send(client, ResponderFixture.query(name, Type.A), options);
  }

  private String query(String client, String name) {
    return query(client, name, Type.A);
  }

  private int relayedTo(String client, String name) {
    query(client, name, it -> it.offer(1));
    return batch.relayedTo(0);
  }

  @Test
  void theLongestMatchWinsAndTheViewWinsATie() {
    assertEquals(address(WWW, "192.0.2.1"), query(OUTSIDE, WWW));
    assertEquals("", batch.view(0));
    assertEquals(address(WWW, "10.0.0.1"), query(OFFICE, WWW));
    assertEquals("office", batch.view(0));
    assertEquals(
        address("www.pub.example.test.", "192.0.2.2"), query(OFFICE, "www.pub.example.test."));
  }

  @Test
  void aReferenceExposesOnlyTheZoneThatItNames() {
    assertEquals(address("www.lab.test.", "10.0.0.2"), query(OFFICE, "www.lab.test."));
    assertEquals(REFUSED, query(OFFICE, "www.other.test."));
    assertEquals(REFUSED, query(OUTSIDE, "www.lab.test."));
  }

  @Test
  void aLocalAddressSelectsAViewThatInheritsNothing() {
    zones.responder.local = bits("10.53.0.1");
    assertEquals(address("www.other.test.", "10.0.0.3"), query(OUTSIDE, "www.other.test."));
    assertEquals(REFUSED, query(OUTSIDE, WWW));
  }

  @Test
  void viewsWithEqualHashCodesStaySeparate() {
    assertEquals("an".hashCode(), "c0".hashCode());
    zones.add(ViewFixture.zone("hash.test..an", "10.0.0.9"));
    var everyone = List.of(ViewDefinition.Match.ANY);
    zones.served.setViews(
        new Views(List.of(new ViewDefinition("c0", everyone, List.of(), true, Set.of()))));
    assertEquals(REFUSED, query(OUTSIDE, "www.hash.test."));
    zones.add(ViewFixture.zone("hash.test..c0", "10.0.0.8"));
    assertEquals(address("www.hash.test.", "10.0.0.8"), query(OUTSIDE, "www.hash.test."));
  }

  @Test
  void theClientSubnetOptionSelectsNoViewAndNoGrant() {
    zones.grants(subtreeGrant(TEN, "."));
    var subnet = new ClientSubnetOption(24, InetAddress.ofLiteral("10.1.0.0"));
    for (String name : List.of(WWW, SECRET)) {
      var message = ResponderFixture.message(name, Type.A);
      byte[] query = ResponderFixture.withOpt(message, new OPTRecord(1232, 0, 0, 0, subnet));
      assertFalse(send(OUTSIDE, query, _ -> {}).contains(" A 10."), name);
    }
  }

  @Test
  void aKeyCountsForViewsAndGrantsOfItsOwnBatchOnly() {
    var secret = Set.of(ZoneId.parse("secret.test."));
    zones.grants(new QueryGrant(false, networks(TEN), Set.of(KEY), secret, false));
    assertEquals(address(WWW, "10.0.0.1"), query(OUTSIDE, WWW, it -> it.signedWith(KEY)));
    assertEquals(address(SECRET, "10.0.0.5"), query(INSIDE, SECRET, it -> it.signedWith(KEY)));
    assertEquals(REFUSED, query(INSIDE, SECRET));
    assertEquals(REFUSED, query(OUTSIDE, SECRET, it -> it.signedWith(KEY)));
    assertEquals(REFUSED, query(INSIDE, SECRET, it -> it.signedWith(DomainName.parse("other"))));
  }

  @Test
  void aDeniedPrivateZoneIsSkipped() {
    assertEquals(PARENT_NXDOMAIN, query(INSIDE, CORP));
    zones.grants(subtreeGrant(TEN, "."));
    assertEquals(address(CORP, "10.0.0.4"), query(INSIDE, CORP));
    assertEquals(PARENT_NXDOMAIN, query(OUTSIDE, CORP));
    assertEquals(PARENT_NXDOMAIN, query(OUTSIDE, CORP, Batch::permit));
    assertEquals(REFUSED, query(OUTSIDE, SECRET));
  }

  @Test
  void aGrantMustNameThePrivateZoneOrIncludePrivateZones() {
    zones.grants(zoneGrant(TEN, "example.test."), zoneGrant(TEN, "."), zoneGrant(TEN, CORP));
    assertEquals(PARENT_NXDOMAIN, query(INSIDE, CORP));
    for (var grant :
        List.of(
            zoneGrant(TEN, "corp.example.test."),
            subtreeGrant(TEN, "example.test."),
            new QueryGrant(false, Set.of(), Set.of(), Set.of(), true))) {
      zones.grants(grant);
      assertEquals(address(CORP, "10.0.0.4"), query(INSIDE, CORP), grant.toString());
    }
  }

  @Test
  void anExceptionOverridesGrantsButLeavesPublicZonesOpen() {
    var exception = new QueryGrant(true, networks("10.2.0.0/16"), Set.of(), Set.of(), false);
    zones.grants(zoneGrant(TEN, "corp.example.test."), exception);
    assertEquals(PARENT_NXDOMAIN, query(INSIDE, CORP));
    assertEquals(address(WWW, "192.0.2.1"), query(INSIDE, WWW));
    assertEquals(address(CORP, "10.0.0.4"), query(OFFICE, CORP));
  }

  @Test
  void aPrivateZoneInAViewNeedsAGrantForThatView() {
    zones.addPrivate("pub.example.test..office", "10.0.0.6");
    String name = "www.pub.example.test.";
    zones.grants(subtreeGrant(TEN, "."));
    assertEquals(address(name, "192.0.2.2"), query(OFFICE, name));
    zones.grants(subtreeGrant(TEN, "..office"));
    assertEquals(address(name, "10.0.0.6"), query(OFFICE, name));
    assertEquals(REFUSED, query(OFFICE, SECRET));
  }

  @Test
  void aliasesLeadIntoAPrivateZoneOnlyWithAGrant() {
    zones.grants(subtreeGrant(TEN, "."));
    for (String name : List.of("in", "out", "www.tree")) {
      assertTrue(query(INSIDE, name + ".example.test.").contains(" A 10.0.0."), name);
      assertFalse(query(OUTSIDE, name + ".example.test.").contains(" A "), name);
    }
    assertFalse(query(OUTSIDE, "mail.example.test.", Type.MX).contains(" A "));
  }

  @Test
  void aParentDoesNotDenyAnAliasTargetInItsPrivateChild() {
    zones.grants(subtreeGrant(TEN, "."));
    zones.responder.responder.settings(ResponderSettings.DEFAULT);
    assertEquals(
        "NOERROR aa | in.example.test. CNAME " + CORP + "; | |", query(INSIDE, "in.example.test."));
    assertTrue(query(OUTSIDE, "in.example.test.").startsWith("NXDOMAIN"));
  }

  @Test
  void aDsQuerySkipsADeniedParent() {
    zones.add(ViewFixture.zone("open.secret.test.", "192.0.2.3"));
    zones.grants(subtreeGrant(TEN, "."));
    assertEquals(
        "NXDOMAIN aa | | secret.test. SOA; |", query(INSIDE, "open.secret.test.", Type.DS));
    assertEquals(
        "NOERROR aa | | open.secret.test. SOA; |", query(OUTSIDE, "open.secret.test.", Type.DS));
    assertEquals(REFUSED, query(OUTSIDE, "secret.test.", Type.DS));
  }

  @Test
  void aRestrictionAppliesToOneViewAndToAliases() {
    zones.grants(subtreeGrant(TEN, "."));
    zones.served.restrictZones(
        Set.of(ZoneId.parse("example.test..office"), ZoneId.parse("secret.test.")));
    assertEquals(REFUSED, query(OFFICE, WWW));
    assertEquals(address(WWW, "192.0.2.1"), query(OUTSIDE, WWW));
    assertFalse(query(INSIDE, "out.example.test.", Batch::permit).contains(" A "));
  }

  @Test
  void aZoneExpiresInOneViewOnly() {
    zones.store.expireZones(Set.of(ZoneId.parse("example.test..office")));
    assertEquals(SERVFAIL, query(OFFICE, WWW));
    assertEquals(address(WWW, "192.0.2.1"), query(OUTSIDE, WWW));
  }

  @Test
  void eachViewHasItsOwnRateLimitAccounts() {
    var limits = new RateLimits(1, 1, 1, 1, 1, 0, 8, 56, List.of());
    var limiting =
        new RateLimiting(
            limits, new RatePolicy(0, 0, RatePolicy.Mode.ENFORCE), new RateTable(1 << 10));
    zones.responder.responder.settings(
        new ResponderSettings(1232, new byte[0], "", "", false, 100, null, limiting));
    zones.responder.client = bits(INSIDE);
    var flood = Collections.nCopies(32, ResponderFixture.query(WWW, Type.A));
    assertEquals(Optional.empty(), zones.responder.send(Transport.UDP, flood).getLast());
    assertEquals(address(WWW, "10.0.0.1"), query(OFFICE, WWW));
  }

  @Test
  void onlyQueriesThatMaySeeARemoteZoneAreRelayedToIt() {
    zones.grants(zoneGrant(TEN, "far.example.test."));
    assertEquals(1, relayedTo(INSIDE, "www.far.example.test."));
    assertEquals(Batch.NOT_RELAYED, relayedTo(OUTSIDE, "www.far.example.test."));
    assertEquals(2, relayedTo(OFFICE, "www.far.test."));
    assertEquals(Batch.NOT_RELAYED, relayedTo(OUTSIDE, "www.far.test."));
  }

  @Test
  void aHolderUsesTheGivenViewButChecksTheGrantsItself() {
    zones.addPrivate("sub.far.test..office", "10.0.0.7");
    assertEquals(address(WWW, "10.0.0.1"), query(OUTSIDE, WWW, it -> it.inView("office")));
    assertEquals(address(WWW, "192.0.2.1"), query(OFFICE, WWW, it -> it.inView("")));
    assertEquals(SERVFAIL, query(OUTSIDE, WWW, it -> it.inView("unknown")));
    assertEquals(
        SERVFAIL, query(OFFICE, "www.sub.far.test.", it -> it.inView("office")), "remote parent");
  }

  @Test
  void aNodeThatMayLackZonesOrViewsLeavesTheViewToOthers() {
    query(OFFICE, WWW);
    assertTrue(batch.hasCurrentViews());
    zones.served.freshness(Freshness.BEHIND);
    query(OFFICE, WWW);
    assertFalse(batch.hasCurrentViews());

    zones.served.freshness(Freshness.CURRENT);
    zones.served.incomplete(true);
    assertEquals(0, relayedTo(OFFICE, WWW));
    assertFalse(batch.hasCurrentViews());
  }

  @Test
  void responsesDependOnTheClientIfThereAreViewsOrGrants() {
    query(OUTSIDE, WWW);
    assertTrue(batch.dependsOnClient());
    zones.served.setViews(Views.NONE);
    query(OUTSIDE, WWW);
    assertFalse(batch.dependsOnClient());
    zones.grants(zoneGrant(TEN, "secret.test."));
    query(OUTSIDE, WWW);
    assertTrue(batch.dependsOnClient());
  }

  private String closest(String client) {
    var from = InetAddress.ofLiteral(client);
    return ZoneFinder.closest(
            zones.served,
            DomainName.parse(CORP),
            Type.A,
            from,
            Views.UNKNOWN_ADDRESS,
            Optional.empty())
        .map(Zone::id)
        .orElseThrow()
        .toString();
  }

  @Test
  void otherCodeFindsTheSameZones() {
    zones.grants(zoneGrant("10.2.0.0/16", "corp.example.test."));
    assertEquals("corp.example.test.", closest(INSIDE));
    assertEquals("example.test..office", closest(OFFICE));
    assertEquals("example.test.", closest(OUTSIDE));
  }
}
