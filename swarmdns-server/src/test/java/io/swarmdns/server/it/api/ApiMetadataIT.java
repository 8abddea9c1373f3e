package io.swarmdns.server.it.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.ApiClient;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Tests the PowerDNS routes for metadata, TSIG keys and search, and their effects on DNS requests.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // initialized by start()
final class ApiMetadataIT {
  private static final String SECRET = "MDEyMzQ1Njc4OTAxMjM0NQ==";

  private TestCluster cluster;
  private TestNode node;
  private ApiClient api;

  @BeforeAll
  void start() throws Exception {
    cluster = new TestCluster().inProcess();
    cluster.configure(ApiClient.CONFIGURATION);
    node = cluster.found("n1");
    api = ApiClient.of(cluster, node, "all", "--level", "owner");
  }

  @AfterAll
  void stop() throws Exception {
    cluster.close();
  }

  private void assertContains(String part, String text) {
    assertTrue(text.contains(part), text);
  }

  /// Errors with status 400 or 404 have a text only if the client accepts JSON.
  private String jsonError(int status, String line) throws Exception {
    var response = ApiClient.send(api.request(line).header("Accept", "application/json"));
    assertEquals(status, response.statusCode());
    return response.body();
  }

  private int update(String zone, @Nullable TSIG key) throws IOException {
    var update = new Update(Name.fromString(zone));
    update.add(Name.fromString("host." + zone), Type.A, 60, "192.0.2.1");
    var resolver = new SimpleResolver(node.dns());
    resolver.setTCP(true);
    resolver.setTimeout(TestCluster.TIMEOUT);
    resolver.setTSIGKey(key);
    return resolver.send(update).getRcode();
  }

  @Test
  void updateMetadataAllowsUpdatesAndIsListed() throws Exception {
    api.expect(201, ApiClient.create("update.test."));
    api.expect(
        201, "POST tsigkeys {'name':'dhcp','algorithm':'hmac-sha256','key':'" + SECRET + "'}");
    var key = new TSIG(TSIG.HMAC_SHA256, "dhcp.", SECRET);
    var path = " zones/update.test./metadata/";
    assertEquals(Rcode.REFUSED, update("update.test.", key));
    api.expect(200, "PUT" + path + "ALLOW-DNSUPDATE-FROM {'metadata':['127.0.0.0/8']}");
    assertContains(
        "['dhcp']", api.expect(200, "PUT" + path + "TSIG-ALLOW-DNSUPDATE {'metadata':['dhcp']}"));
    assertEquals(Rcode.REFUSED, update("update.test.", null));
    assertEquals(Rcode.NOERROR, update("update.test.", key));
    assertContains("update.test.", node.ctl("grants").mustSucceed());
    assertContains("zone update.test.", api.expect(422, "DELETE tsigkeys/dhcp."));

    api.expect(204, "DELETE zones/update.test.");
    api.expect(201, ApiClient.create("update.test."));
    assertEquals(Rcode.REFUSED, update("update.test.", key));
  }

  @Test
  void autoNsUsesTheAddressesOfTheZonesNameServers() throws Exception {
    api.expect(201, ApiClient.create("auto.test."));
    api.expect(204, ApiClient.replace("auto.test.", "ns", "A", "192.0.2.53"));
    api.expect(
        204,
        "PATCH zones/auto.test. {'rrsets':[{'name':'auto.test.','type':'NS','ttl':60,'changetype':'REPLACE','records':[{'content':'ns.auto.test.'}]}]}");
    api.expect(200, "PUT zones/auto.test./metadata/ALLOW-AXFR-FROM {'metadata':['AUTO-NS']}");
    assertContains(
        "AUTO-NS allows", node.ctl("may", "192.0.2.53", "transfer", "auto.test").mustSucceed());
  }

  @Test
  void kindsWithoutAnEffectAreRejectedButCanBeRead() throws Exception {
    api.expect(201, ApiClient.create("kinds.test."));
    var path = " zones/kinds.test./metadata/";
    for (var kind : List.of("ALSO-NOTIFY", "FORWARD-DNSUPDATE", "AXFR-SOURCE", "SIGNALING-ZONE")) {
      api.expect(204, "DELETE" + path + kind);
      assertContains("[]", api.expect(200, "GET" + path + kind));
    }
    for (var kind : List.of("AXFR-MASTER-TSIG", "PRESIGNED", "NSEC3NARROW", "LUA-AXFR-SCRIPT")) {
      assertContains("Unsupported metadata kind", api.expect(422, "DELETE" + path + kind));
      assertContains("[]", api.expect(200, "GET" + path + kind));
    }
    assertContains(
        "source-addresses",
        api.expect(422, "PUT" + path + "AXFR-SOURCE {'metadata':['192.0.2.1']}"));
    assertContains("must be strings", api.expect(422, "PUT" + path + "X-A {'metadata':[1]}"));
    api.expect(422, "PUT" + path + "ALSO-NOTIFY {'metadata':['ns.example.net']}");
    api.expect(422, "PUT" + path + "TSIG-ALLOW-DNSUPDATE {'metadata':['missing']}");
    api.expect(422, "PUT" + path + "catalog {'metadata':['a.']}");
  }

  @Test
  void tsigKeyErrorsHaveTheTextsOfPowerDns() throws Exception {
    assertContains("TSIG key with name 'none' not found", jsonError(404, "GET tsigkeys/none."));
    assertContains(
        "Invalid TSIG algorithm: x", jsonError(400, "POST tsigkeys {'name':'k','algorithm':'x'}"));
    assertContains(
        " cannot be base64-decoded", api.expect(422, "POST tsigkeys {'name':'k','key':'?'}"));
    api.expect(201, "POST tsigkeys {'name':'k'}");
    assertContains(
        "Unknown TSIG algorithm: x", api.expect(422, "PUT tsigkeys/k. {'algorithm':'x'}"));
    assertContains(
        "Can not base64 decode key content ", api.expect(422, "PUT tsigkeys/k. {'key':'?'}"));
  }

  @Test
  void hmacMd5KeysWorkOnlyWhileTheyAreAllowed() throws Exception {
    var create = "POST tsigkeys {'name':'old','algorithm':'hmac-md5','key':'" + SECRET + "'}";
    assertContains("swarmctl key hmac-md5 allow", api.expect(422, create));
    node.ctl("key", "hmac-md5", "allow").mustSucceed();
    api.expect(201, create);
    api.expect(201, ApiClient.create("md5.test."));
    api.expect(200, "PUT zones/md5.test./metadata/TSIG-ALLOW-DNSUPDATE {'metadata':['old']}");
    api.expect(200, "PUT zones/md5.test./metadata/TSIG-ALLOW-AXFR {'metadata':['old']}");
    assertContains(
        "algorithm hmac-md5", node.ctl("zone", "show", "md5.test", "--peer", "bind").mustSucceed());
    assertEquals(Rcode.NOERROR, update("md5.test.", new TSIG(TSIG.HMAC_MD5, "old.", SECRET)));
    assertNotEquals(0, node.ctl("key", "hmac-md5", "deny").code());

    api.expect(200, "PUT tsigkeys/old. {'algorithm':'hmac-sha256'}");
    node.ctl("key", "hmac-md5", "deny").mustSucceed();
    assertContains("denied", node.ctl("key", "hmac-md5").mustSucceed());
  }

  @Test
  void aProducerListsTheZonesThatNameIt() throws Exception {
    var member = "POST zones {'name':'member.test.','kind':'Master','catalog':'catalog.test.'}";
    assertContains("'catalog.test.'", api.expect(201, member));
    assertContains(
        "'Producer'", api.expect(201, "POST zones {'name':'catalog.test.','kind':'Producer'}"));
    var export = "GET zones/catalog.test./export";
    cluster.await("the member is listed", () -> api.expect(200, export).contains("member.test."));
    api.expect(204, "PUT zones/catalog.test. {'kind':'Producer','account':'kim'}");
    var apex = "PATCH zones/catalog.test. {'rrsets':[{'name':'catalog.test.','type':'NS',%s}]}";
    api.expect(
        204, apex.formatted("'changetype':'REPLACE','ttl':60,'records':[{'content':'invalid.'}]"));
    api.expect(204, apex.formatted("'changetype':'DELETE'"));
    api.expect(422, ApiClient.replace("catalog.test.", "a.zones", "PTR", "other.test."));
    api.expect(204, "PUT zones/member.test. {'catalog':''}");
    cluster.await("the member is dropped", () -> !api.expect(200, export).contains("member.test."));
    api.expect(422, "PUT zones/member.test. {'catalog':'member.test.'}");

    api.expect(204, "PUT zones/catalog.test. {'kind':'Native'}");
    api.expect(204, ApiClient.replace("catalog.test.", "www", "A", "192.0.2.1"));
    api.expect(204, "PUT zones/catalog.test. {'kind':'Producer'}");
    api.expect(204, "DELETE zones/catalog.test.");
    api.expect(404, "GET zones/catalog.test.");
  }

  @Test
  void searchIgnoresThePriorityAndLimitsEachObjectType() throws Exception {
    api.expect(201, ApiClient.create("search.test."));
    api.expect(204, ApiClient.replace("search.test.", "mail", "MX", "10 only.example.net."));
    api.expect(
        204, ApiClient.replace("search.test.", "_sip._tcp", "SRV", "1 2 3 sip.example.net."));
    assertContains("10 only.example.net.", api.expect(200, "GET search-data?q=only.example.net"));
    assertContains("SRV", api.expect(200, "GET search-data?q=2%203%20sip.example.net"));
    var types =
        Pattern.compile("'object_type': ?'(\\w+)'")
            .matcher(api.expect(200, "GET search-data?q=*search.test&max=1"));
    assertEquals(List.of("zone", "record"), types.results().map(it -> it.group(1)).toList());
    assertContains("larger than 0", api.expect(422, "GET search-data?q=a&max=0"));
  }
}
