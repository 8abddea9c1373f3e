package io.swarmdns.server.it.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.server.it.TsigRequester;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.Type;

/// Tests transfers, NOTIFY, UPDATE, signed queries and catalogs with views and private zones.
final class ViewRequestsIT {
  private static final String OFFICE = "127.0.0.10";
  private static final String OUTSIDE = "127.0.0.20";

  private static TestCluster cluster;
  private static TestNode node;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    cluster = new TestCluster().inProcess();
    node = cluster.found("n1");
    ctl(
        "key import "
            + TsigRequester.writeKeys(directory.resolve("keys"), "all", "office", "host"));
    ctl("view create office --from " + OFFICE + " --key office");
    ctl("grant transfer --all-zones --key all");
    ctl("grant update --all-zones --key all");
  }

  @AfterAll
  static void stop() throws IOException {
    cluster.close();
  }

  private static String ctl(String command) {
    return node.ctl(command.split(" ")).mustSucceed();
  }

  private static void create(String zone, String address, String options) {
    ctl("zone create " + zone + " --ns ns.example.net." + options);
    ctl("record set " + zone + " www A " + address);
  }

  private static TsigRequester from(String address, String key) {
    return new TsigRequester(node.dns(), address, key);
  }

  @Test
  void theAddressOrTheKeySelectsTheZoneAndItsOwnGrantsApply() throws IOException {
    create("split.test", "192.0.2.1", "");
    create("split.test..office", "10.0.0.1", "");
    create("inherited.test", "192.0.2.2", "");
    ctl("grant transfer split.test --view office --key office");
    ctl("grant update split.test --view office --key office");

    assertEquals("NOERROR 192.0.2.1", from(OUTSIDE, "all").transfer("split.test."));
    assertEquals("NOERROR 192.0.2.2", from(OFFICE, "all").transfer("inherited.test."));
    assertEquals("REFUSED", from(OFFICE, "all").transfer("split.test."));
    assertEquals("REFUSED", from(OFFICE, "all").update("split.test.", "10.0.0.9"));
    var office = from(OUTSIDE, "office");
    assertEquals("REFUSED", office.transfer("inherited.test."));
    assertEquals("NOERROR", office.update("split.test.", "10.0.0.2", "www"));
    assertEquals("NOERROR 10.0.0.2", office.transfer("split.test."));
    assertEquals("NOERROR 10.0.0.2", office.query("www.split.test.", Type.A));
    assertEquals("NOERROR 192.0.2.1", from(OUTSIDE, "all").query("www.split.test.", Type.A));

    var why = ctl("may " + OUTSIDE + " transfer split.test --key office");
    assertTrue(why.contains("to transfer split.test..office"), why);
    ctl("may " + OUTSIDE + " update www.split.test --key office");
  }

  @Test
  void aPrivateZoneLooksLikeAMissingZone() throws IOException {
    create("hidden.test", "10.0.1.1", " --private");
    create("hidden-in-view.test..office", "10.0.1.2", " --private");
    for (var requester : List.of(from(OUTSIDE, ""), from(OUTSIDE, "all"), from(OFFICE, "all"))) {
      var expected = responses(requester, "missing.test.");
      assertEquals(expected, responses(requester, "hidden.test."), requester.toString());
      assertEquals(expected, responses(requester, "hidden-in-view.test."), requester.toString());
    }
    var advice = ctl("grant transfer hidden.test --key host");
    assertTrue(advice.contains("grant query"), advice);
    assertEquals("NOERROR 10.0.1.1", from(OUTSIDE, "host").transfer("hidden.test."));
    assertRefused("may " + OUTSIDE + " query www.hidden.test --key host", "to query hidden.test.");
  }

  @Test
  void anUpdateOfAnOverlayLeavesItsBaseUnchanged() throws IOException {
    create("overlaid.test", "192.0.2.5", "");
    ctl("record set overlaid.test mail A 192.0.2.6");
    ctl("zone create overlaid.test --view office --overlay");
    ctl("grant update overlaid.test --view office --key office");
    ctl("grant transfer overlaid.test --view office --key office");
    var office = from(OUTSIDE, "office");
    assertEquals("NOERROR", office.update("overlaid.test.", "10.0.4.1", "mail"));
    assertEquals("NOERROR 10.0.4.1 192.0.2.6", office.transfer("overlaid.test."));
    assertEquals("NOERROR 192.0.2.5 192.0.2.6", from(OUTSIDE, "all").transfer("overlaid.test."));
  }

  @Test
  void anUpdateOfAHiddenZoneDoesNotReachThePublicZone() throws IOException {
    create("twin.test", "192.0.2.1", "");
    create("twin.test..office", "10.0.0.1", " --private");
    assertEquals("REFUSED", from(OFFICE, "all").update("twin.test.", "10.0.0.2"));
    assertRefused("may " + OFFICE + " update twin.test --key all", "twin.test..office");
    assertEquals("NOERROR 192.0.2.1", from(OUTSIDE, "all").transfer("twin.test."));
  }

  @Test
  void aPublicParentAcceptsOnlyItsOwnRecordsInsideAPrivateZone() throws IOException {
    var zone = "parent.test.";
    create(zone, "192.0.2.1", "");
    create("lan." + zone, "10.0.0.1", " --private");
    var client = from(OUTSIDE, "all");
    assertEquals("REFUSED", client.add(zone, "pc.lan", Type.A, "10.0.0.2"));
    assertRefused(
        "may " + OUTSIDE + " update pc.lan.parent.test --zone parent.test --key all",
        "inside the private zone");
    assertEquals("NOERROR", client.add(zone, "_acme-challenge.pc.lan", Type.TXT, "token"));
    ctl("grant update parent.test --key all --name vpn.lan");
    assertEquals("NOERROR", client.add(zone, "vpn.lan", Type.A, "192.0.2.2"));
    assertEquals("REFUSED", client.add(zone, "ns.lan", Type.A, "192.0.2.3"));
    assertEquals("NOERROR", client.add(zone, "lan", Type.NS, "ns.lan"));
    assertEquals("NOERROR", client.add(zone, "ns.lan", Type.A, "192.0.2.3"));
    assertEquals("NOERROR", client.add(zone, "lan", Type.DS, "1 13 2 " + "ab".repeat(32)));
  }

  @ParameterizedTest
  @CsvSource({"every.catalog., --include-private", "named.catalog., --zone=a.named.catalog.test"})
  void aCatalogOfPrivateZonesStaysPrivate(String catalog, String selection) throws Exception {
    create("a." + catalog + "test", "10.0.0.1", " --private");
    ctl("catalog create " + catalog + " " + selection);
    cluster.await(
        "the catalog lists the zone",
        () -> node.ctl("zone", "export", catalog).text().contains("a." + catalog));
    for (var command : List.of("zone show ", "catalog create ", "catalog release ")) {
      ctl(command + catalog);
      assertTrue(ctl("zone export " + catalog).contains("$PRIVATE"), command);
      assertFalse(from(OUTSIDE, "all").transfer(catalog).startsWith("NOERROR"), command);
    }
  }

  private static List<String> responses(TsigRequester requester, String zone) throws IOException {
    return List.of(
        requester.transfer(zone),
        requester.sendNotify(zone),
        requester.update(zone, "10.0.1.9", "www"),
        requester.query("www." + zone, Type.A));
  }

  @Test
  void prerequisitesRevealOnlyWhatTheRequesterMayChangeOrQuery() throws IOException {
    create("probed.test", "10.0.2.1", " --private");
    ctl("grant update probed.test --key host --name www");
    var host = from(OUTSIDE, "host");
    assertEquals("NOERROR", host.update("probed.test.", "10.0.2.2", "www"));
    assertEquals("REFUSED", host.update("probed.test.", "10.0.2.3", "@"));
    assertEquals("REFUSED", host.update("probed.test.", "10.0.2.3", "absent"));
    assertFalse(ctl("grant query probed.test --key host").contains("no effect"));
    assertEquals("NXDOMAIN", host.update("probed.test.", "10.0.2.3", "absent"));
    assertEquals("NOERROR 10.0.2.2", host.query("www.probed.test.", Type.A));
  }

  @Test
  void aCatalogListsOnlyThePublicZonesOfItsViewUnlessItIncludesPrivateZones() throws Exception {
    create("a.listed.test", "192.0.2.3", "");
    create("b.listed.test", "192.0.2.4", "");
    create("c.listed.test..office", "10.0.3.1", "");
    ctl("catalog create public.catalog --zone listed.test");
    ctl("catalog create full.catalog --zone listed.test --include-private");
    ctl("catalog create public.catalog --zone listed.test --view office");
    ctl("grant transfer public.catalog..office full.catalog --key office");
    ctl("grant transfer full.catalog --key host");
    awaitTransfer("all", "public.catalog.", "NOERROR a.listed.test. b.listed.test.");

    var advice = ctl("grant query b.listed.test --from " + OFFICE);
    assertTrue(advice.contains("has no effect on b.listed.test. yet"), advice);
    ctl("zone set b.listed.test --private");
    awaitTransfer("all", "public.catalog.", "NOERROR a.listed.test.");
    awaitTransfer("host", "full.catalog.", "NOERROR a.listed.test. b.listed.test.");
    awaitTransfer("office", "public.catalog.", "NOERROR c.listed.test.");
    assertEquals("REFUSED", from(OUTSIDE, "all").transfer("full.catalog."));
    assertEquals("REFUSED", from(OFFICE, "all").query("public.catalog.", Type.SOA));
    assertEquals("NOERROR", from(OUTSIDE, "office").query("public.catalog.", Type.SOA));
  }

  private static void awaitTransfer(String key, String zone, String expected) throws Exception {
    cluster.await(
        zone + " has " + expected, () -> from(OUTSIDE, key).transfer(zone).equals(expected));
  }

  @Test
  void settingsThatWouldMeanSomethingElseAreRefused() {
    ctl("secondary add 127.0.0.21:5399 --zone unused.test");
    assertRefused(
        "secondary add 127.0.0.21:5399 --append --zone b.test --include-private",
        "was added without --include-private");
    assertRefused("secondary add 127.0.0.21:5399 --view typo", "view typo not found");
    assertRefused("grant query a.test --anybody --view typo", "view typo not found");
    assertRefused("catalog create other.catalog --zone a.test..office", "different views");
  }

  private static void assertRefused(String command, String reason) {
    var result = node.ctl(command.split(" "));
    assertNotEquals(0, result.code(), result.text());
    assertTrue(result.text().contains(reason), result.text());
  }
}
