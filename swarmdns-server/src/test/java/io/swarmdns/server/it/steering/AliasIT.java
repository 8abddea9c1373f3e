package io.swarmdns.server.it.steering;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonParser;
import io.swarmdns.server.it.ApiClient;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.peer.ScriptedResolver;
import java.net.InetSocketAddress;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Type;

/// Tests ALIAS and LUA records on one node, mostly through the PowerDNS API.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // initialized by start()
final class AliasIT {
  private TestCluster cluster;
  private TestNode node;
  private ApiClient api;
  private ScriptedResolver resolver;

  @BeforeAll
  void start() throws Exception {
    cluster = new TestCluster().inProcess();
    cluster.configure(ApiClient.CONFIGURATION);
    node = cluster.found("n1");
    resolver = new ScriptedResolver(new InetSocketAddress(node.address(), TestNode.RESOLVER_PORT));
    api = ApiClient.of(cluster, node, "all", "--level", "owner");
    api.expect(201, ApiClient.create("a.test."));
    api.expect(201, ApiClient.create("b.test."));
  }

  @AfterAll
  void stop() throws Exception {
    resolver.close();
    cluster.close();
  }

  private static Map<String, ?> rrset(String name, String type, String... contents) {
    var records = Stream.of(contents).map(content -> Map.of("content", content)).toList();
    return Map.of(
        "name", name, "type", type, "ttl", 60, "changetype", "REPLACE", "records", records);
  }

  private static HttpResponse<String> patch(ApiClient client, String zone, Object... rrsets)
      throws Exception {
    var body = new Gson().toJson(Map.of("rrsets", List.of(rrsets)));
    return ApiClient.send(
        client.request("GET zones/" + zone).method("PATCH", BodyPublishers.ofString(body)));
  }

  private void set(String name, String type, String... contents) throws Exception {
    var response = patch(api, name.substring(name.length() - 7), rrset(name, type, contents));
    assertEquals(204, response.statusCode(), response.body());
  }

  /// Returns the type and content of each record that the API shows at a name in `a.test.`.
  private List<String> shown(String name) throws Exception {
    var zone = JsonParser.parseString(api.send("GET zones/a.test.?rrset_name=" + name).body());
    return zone.getAsJsonObject().getAsJsonArray("rrsets").asList().stream()
        .map(each -> each.getAsJsonObject())
        .flatMap(rrset ->
            rrset.getAsJsonArray("records").asList().stream()
                .map(each -> each.getAsJsonObject().get("content").getAsString())
                .map(content -> rrset.get("type").getAsString() + " " + content))
        .toList();
  }

  private void awaitAnswer(String name, int type, String... data) throws Exception {
    cluster.await(
        name + " has " + List.of(data),
        () -> node.query(name, type).equals(Optional.of(List.of(data))));
  }

  private void awaitWarning(String text) throws Exception {
    cluster.await("a warning with " + text, () -> node.ctl("status").text().contains(text));
  }

  /// A dynamic record as octoDNS writes it. The comment normally holds the encoded pools and rules.
  private static String octoDns(String type, String local, String others) {
    var script =
        """
        ;-- octodns-dynamic:v1:%s==
        if (netmask({'127.0.0.0/8'})) then return pickwhashed({{1, '%s'}})
        elseif (country('JP')) or (continent('EU')) or (country('US') and region('CA')) then \
        return pickwhashed({{9, '%s'}, {1, '%<s'}})
        end
        return pickwhashed({{1, '%<s'}})\
        """
            .formatted("eyJwb29s".repeat(70), local, others);
    return type + " \"" + script + "\"";
  }

  @Test
  void anApexAliasIsResolvedAndShownAsWritten() throws Exception {
    resolver.respond("lb.net. A", Rcode.NOERROR, "lb.net. 9 CNAME x.net.", "x.net. 9 A 192.0.2.11");
    resolver.respond("lb.net. AAAA", Rcode.NOERROR, "lb.net. 9 AAAA 2001:db8::1");
    set("a.test.", "ALIAS", "lb.net.");
    assertTrue(node.answers("a.test.", "192.0.2.11"), "the change waits for the lookup");
    set("a.test.", "AAAA", "2001:db8::2");
    awaitAnswer("a.test.", Type.AAAA, "2001:db8:0:0:0:0:0:2");
    assertTrue(node.answers("a.test.", "192.0.2.11"));
    set("a.test.", "AAAA");
    awaitAnswer("a.test.", Type.AAAA, "2001:db8:0:0:0:0:0:1");
    assertTrue(shown("a.test.").contains("ALIAS lb.net."));
    for (var line : List.of("zones/a.test.", "zones/a.test./export", "search-data?q=a.test")) {
      var body = api.expect(200, "GET " + line);
      assertTrue(body.contains("ALIAS"), body);
      assertFalse(body.contains("192.0.2.11"), body);
    }

    resolver.respond("v4.net. A", Rcode.NOERROR, "v4.net. 9 A 192.0.2.12");
    set("a.test.", "ALIAS", "v4.net.");
    awaitAnswer("a.test.", Type.AAAA);
    set("a.test.", "ALIAS");
    awaitAnswer("a.test.", Type.A);
  }

  @Test
  void aFailingTargetKeepsTheAddressesThatTheAliasReplaced() throws Exception {
    resolver.respond("gone.net. A", Rcode.NXDOMAIN);
    set("old.a.test.", "A", "192.0.2.1");
    var response =
        patch(
            api, "a.test.", rrset("old.a.test.", "A"), rrset("old.a.test.", "ALIAS", "gone.net."));
    assertEquals(204, response.statusCode(), response.body());
    cluster.await("the failure is counted", () -> node.metric("swarmdns_alias_failures") == 1);
    assertTrue(node.answers("old.a.test.", "192.0.2.1"));
    assertEquals(List.of("ALIAS gone.net."), shown("old.a.test."));
    set("old.a.test.", "ALIAS");
    cluster.await("the failure is cleared", () -> node.metric("swarmdns_alias_failures") == 0);
  }

  @Test
  void aTargetInTheClusterIsFollowedThroughCnameDnameWildcardAndDelegation() throws Exception {
    set("cname.b.test.", "CNAME", "x.dname.b.test.");
    set("dname.b.test.", "DNAME", "wild.b.test.");
    set("*.wild.b.test.", "A", "192.0.2.2");
    set("in.a.test.", "ALIAS", "cname.b.test.");
    awaitAnswer("in.a.test.", Type.A, "192.0.2.2");
    set("x.wild.b.test.", "A", "192.0.2.3");
    awaitAnswer("in.a.test.", Type.A, "192.0.2.3");
    resolver.respond("x.sub.b.test. A", Rcode.NOERROR, "x.sub.b.test. 9 A 192.0.2.4");
    set("sub.b.test.", "NS", "ns.example.net.");
    set("cname.b.test.", "CNAME", "x.sub.b.test.");
    awaitAnswer("in.a.test.", Type.A, "192.0.2.4");
  }

  @Test
  void anAliasOfAScopedKeyYieldsOnlyPublicAddresses() throws Exception {
    var scoped = ApiClient.of(cluster, node, "tenant", "--zone", "a.test");
    set("mixed.b.test.", "A", "10.0.0.1", "192.0.2.5");
    var response = patch(scoped, "a.test.", rrset("own.a.test.", "ALIAS", "mixed.b.test."));
    assertEquals(204, response.statusCode(), response.body());
    awaitAnswer("own.a.test.", Type.A, "192.0.2.5");
    set("own.a.test.", "ALIAS");

    scoped.expect(
        201,
        "POST zones {'name':'new.a.test.','kind':'Native','nameservers':['ns.example.net.'],'rrsets':"
            + "[{'name':'new.a.test.','type':'ALIAS','ttl':60,'records':[{'content':'mixed.b.test.'}]}]}");
    awaitAnswer("new.a.test.", Type.A, "192.0.2.5");
    scoped.expect(204, "DELETE zones/new.a.test.");
  }

  @Test
  void anAliasOfAKeyThatIsLimitedByNameYieldsOnlyPublicAddresses() throws Exception {
    var limited = ApiClient.of(cluster, node, "named", "--name", "named.a.test.");
    set("both.b.test.", "A", "10.0.0.1", "192.0.2.5");
    var response = patch(limited, "a.test.", rrset("named.a.test.", "ALIAS", "both.b.test."));
    assertEquals(204, response.statusCode(), response.body());
    awaitAnswer("named.a.test.", Type.A, "192.0.2.5");
    set("named.a.test.", "ALIAS");
  }

  @Test
  void aReleaseConvertsThePrivateTypesOfPowerDnsAndNamesTheRest() throws Exception {
    api.expect(201, ApiClient.create("c.test."));
    set("lb.c.test.", "A", "192.0.2.20");
    set("c.test.", "TYPE65401", generic("\2lb\1c\4test\0"));
    set("lua.c.test.", "TYPE65402", generic("\0\1\14'192.0.2.21'"));
    set("bad.c.test.", "TYPE65402", generic("\0\1\7any({})"));
    var run = node.ctl("zone", "release", "--convert-powerdns", "c.test");
    assertEquals(3, run.code(), run.text());
    assertTrue(run.text().contains("LUA record of bad.c.test. was not converted"), run.text());
    assertTrue(run.text().contains("any() is not supported"), run.text());
    awaitAnswer("c.test.", Type.A, "192.0.2.20");
    awaitAnswer("lua.c.test.", Type.A, "192.0.2.21");
    set("bad.c.test.", "TYPE65402");
    assertFalse(api.expect(200, "GET zones/c.test./export").contains("TYPE6540"));
  }

  private static String generic(String rdata) {
    return "\\# "
        + rdata.length()
        + " "
        + HexFormat.of().formatHex(rdata.getBytes(StandardCharsets.US_ASCII));
  }

  @Test
  void theDynamicRecordsOfOctoDnsAreServedAndReturnedAsWritten() throws Exception {
    assertTrue(api.expect(200, "GET config/enable-lua-records").contains("'yes'"));
    assertTrue(api.expect(200, "GET config/expand-alias").contains("'yes'"));
    var addresses = octoDns("A", "192.0.2.6", "192.0.2.7");
    var cname = octoDns("CNAME", "lan.example.net.", "www.example.net.");
    set("geo.a.test.", "LUA", addresses);
    set("cdn.a.test.", "LUA", cname);
    awaitAnswer("geo.a.test.", Type.A, "192.0.2.6");
    awaitAnswer("cdn.a.test.", Type.CNAME, "lan.example.net.");
    assertEquals(List.of("LUA " + addresses), shown("geo.a.test."));
    assertEquals(List.of("LUA " + cname), shown("cdn.a.test."));
  }

  @Test
  void anAliasTakesOverThePlanOfASteeredTarget() throws Exception {
    set("steered.b.test.", "LUA", octoDns("A", "192.0.2.8", "192.0.2.9"));
    set("takeover.a.test.", "ALIAS", "steered.b.test.");
    awaitAnswer("takeover.a.test.", Type.A, "192.0.2.8");
    set("steered.b.test.", "LUA", octoDns("A", "192.0.2.10", "192.0.2.9"));
    awaitAnswer("takeover.a.test.", Type.A, "192.0.2.10");
  }

  @Test
  void anUnsupportedScriptIsRejectedByName() throws Exception {
    var lua = rrset("bad.a.test.", "LUA", "A \"pickclosest({'192.0.2.1'})\"");
    var response = patch(api, "a.test.", lua);
    assertEquals(422, response.statusCode());
    assertTrue(response.body().contains("pickclosest() is not supported"), response.body());
  }

  @Test
  @Tag("long")
  void theAddressesAreRefreshedAfterTheTtlAndSurviveAnError() throws Exception {
    resolver.respond("ttl.net. A", Rcode.NOERROR, "ttl.net. 1 A 192.0.2.1");
    set("ttl.a.test.", "ALIAS", "ttl.net.");
    awaitAnswer("ttl.a.test.", Type.A, "192.0.2.1");
    resolver.respond("ttl.net. A", Rcode.SERVFAIL);
    awaitWarning("SERVFAIL");
    assertTrue(node.answers("ttl.a.test.", "192.0.2.1"));
    resolver.respond("ttl.net. A", Rcode.NOERROR, "ttl.net. 1 A 192.0.2.2");
    awaitAnswer("ttl.a.test.", Type.A, "192.0.2.2");
    set("ttl.a.test.", "ALIAS");
  }

  /// With one copy per group on two nodes, one group's leader lacks the other group.
  @Test
  @Tag("long")
  void aTargetInAGroupThatTheLeaderDoesNotHoldIsFollowed() throws Exception {
    try (var nodes = new TestCluster().inProcess()) {
      var first = nodes.found("n1");
      nodes.join(first, "n2");
      nodes.awaitStable();
      first.ctl("group", "spread", "4", "--copies", "1").mustSucceed();
      for (var group : List.of("1", "2", "3", "4")) {
        var zone = "g" + group + ".test.";
        nodes.await(
            zone + " is created",
            () ->
                first
                        .ctl("zone", "create", zone, "--ns", "ns.example.net.", "--group", group)
                        .code()
                    == 0);
        first.ctl("record", "set", zone, "@", "ALIAS", "lb.g1.test.").mustSucceed();
      }
      var groups = first.ctl("group", "list", "-o", "json").mustSucceed();
      assertTrue(groups.contains("[\"n1\"]") && groups.contains("[\"n2\"]"), groups);
      for (var address : List.of("192.0.2.1", "192.0.2.2")) {
        first.ctl("record", "set", "g1.test.", "lb", "A", address).mustSucceed();
        for (var zone : List.of("g1.test.", "g2.test.", "g3.test.", "g4.test.")) {
          nodes.await(zone + " has " + address, () -> first.answers(zone, address));
        }
      }
    }
  }

  @Test
  void aTargetWithoutAResultWarnsAndIsNotDenied() throws Exception {
    resolver.respond("typo.net. A", Rcode.NXDOMAIN);
    assertEquals(
        3, node.ctl("record", "set", "a.test", "typo", "ALIAS", "typo.net.", "--strict").code());
    var text =
        node.ctl("record", "set", "a.test", "typo", "ALIAS", "typo.net.", "--wait", "live").text();
    assertTrue(text.contains("cached NSEC records"), text);
    assertEquals(Rcode.SERVFAIL, node.rcode("typo.a.test."));
    assertTrue(node.ctl("explain", "typo.a.test").text().contains("NXDOMAIN"));
    set("typo.a.test.", "ALIAS");
  }

  @Test
  void aScriptFollowsTheRecordThatItIncludesAndADrain() throws Exception {
    var script = rrset("uses.a.test.", "LUA", "A \";include('config') return all(web)\"");
    assertEquals(422, patch(api, "a.test.", script).statusCode());
    assertEquals(
        204,
        patch(api, "a.test.", script, rrset("config.a.test.", "LUA", "LUA \"web={'192.0.2.31'}\""))
            .statusCode());
    assertTrue(node.answers("uses.a.test.", "192.0.2.31"));
    api.expect(200, "POST drain {'targets':['192.0.2.31'],'reason':'test'}");
    set("config.a.test.", "LUA", "LUA \"web={'192.0.2.31','192.0.2.32'}\"");
    awaitAnswer("uses.a.test.", Type.A, "192.0.2.32");
  }

  @Test
  void aDisabledSoaRecordSuspendsTheZoneAndAnEmptySecondaryZoneDeniesNothing() throws Exception {
    api.expect(201, ApiClient.create("d.test."));
    var soa =
        "PATCH zones/d.test. {'rrsets':[{'name':'d.test.','type':'SOA','ttl':60,'changetype':'REPLACE','records':[{'content':'ns.test. h.test. 1 7200 900 1209600 60','disabled':%s}]}]}";
    api.expect(204, soa.formatted(true));
    assertEquals(Rcode.REFUSED, node.rcode("www.d.test."));
    api.expect(204, soa.formatted(false));
    assertEquals(Rcode.NXDOMAIN, node.rcode("www.d.test."));
    api.expect(204, "DELETE zones/d.test.");
    api.expect(201, "POST zones {'name':'d.test.','kind':'Slave'}");
    assertEquals(Rcode.REFUSED, node.rcode("www.d.test."));
  }
}
