package io.swarmdns.server.it.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;
import io.swarmdns.server.it.ApiClient;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// Tests views and private zones in the HTTP API. The responses for views and networks are those of
/// PowerDNS 5.1 with the LMDB backend, except where docs/reference/api.md lists a difference.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // initialized by start()
final class ViewApiIT {
  private TestCluster cluster;
  private TestNode node;
  private ApiClient owner;

  @BeforeAll
  void start() throws Exception {
    cluster = new TestCluster();
    cluster.configure(ApiClient.CONFIGURATION);
    node = cluster.found("n1");
    owner = ApiClient.of(cluster, node, "all", "--level", "owner");
    cluster.await(
        "views are supported", () -> owner.expect(200, "GET config/views").contains("'yes'"));
  }

  @AfterAll
  void stop() throws Exception {
    cluster.close();
  }

  private static String createPrivate(String zone) {
    return ApiClient.create(zone).replace("'kind'", "'private':true,'kind'");
  }

  private static String setText(String zone, String name, String text) {
    return "PATCH zones/%s {'rrsets':[{'name':'%s','type':'TXT','ttl':60,'changetype':'REPLACE','records':[{'content':'\\'%s\\''}]}]}"
        .formatted(zone, name, text);
  }

  @Test
  void aVariantIsAZoneOfItsViewAndAReferenceElsewhere() throws Exception {
    var id = "a.test..internal";
    assertTrue(owner.expect(201, ApiClient.create(id)).contains("'id': '" + id + "'"));
    owner.expect(204, setText(id, "www.a.test.", "inside"));
    assertTrue(owner.expect(200, "GET zones/" + id + "/export").contains("inside"));
    assertTrue(owner.expect(200, "GET search-data?q=www.a.test").contains("'zone': '" + id + "'"));
    owner.expect(404, "GET zones/a.test.");
    owner.expect(200, "PUT cache/flush?domain=" + id);

    owner.expect(204, "POST views/internal {'name':'" + id + "'}");
    owner.expect(204, "POST views/lab {'name':'a.test.'}");
    owner.expect(204, "POST views/lab {'name':'" + id + "'}");
    assertTrue(owner.expect(200, "GET views").contains("'internal', 'lab'"));
    assertEquals("{'zones': ['" + id + "']}", owner.expect(200, "GET views/lab"));
    owner.expect(422, "POST views/internal {'name':'a.test..lab'}");
    owner.expect(422, "DELETE views/internal/" + id);
    owner.expect(422, "POST views/Upper {'name':'a.test.'}");

    owner.expect(204, "DELETE views/lab/a.test.");
    owner.expect(404, "GET views/lab");
    owner.expect(204, "DELETE zones/" + id);
  }

  @Test
  void networksBecomeMatchLists() throws Exception {
    owner.expect(204, "PUT networks/10.0.0.0/8 {'view':'wide'}");
    owner.expect(204, "PUT networks/10.1.2.3/16 {'view':'narrow'}");
    assertEquals(
        "{'networks': [{'network': '10.0.0.0/8', 'view': 'wide'}, {'network': '10.1.0.0/16', 'view': 'narrow'}]}",
        owner.expect(200, "GET networks"));
    assertTrue(node.ctl("view", "show", "wide").mustSucceed().contains("!10.1.0.0/16"));

    owner.expect(204, "PUT networks/10.1.0.0/16 {'view':''}");
    owner.expect(404, "GET networks/10.1.0.0/16");
    owner.expect(422, "PUT networks/10.0.0.0/33 {'view':'wide'}");
    ApiClient.of(cluster, node, "editor").expect(403, "PUT networks/10.0.0.0/8 {'view':''}");
  }

  @Test
  void aFileCannotCreateAnOverlayOfAHiddenBase() throws Exception {
    owner.expect(201, createPrivate("base.test."));
    owner.expect(201, ApiClient.create("other.test..tenant"));
    var tenant = ApiClient.of(cluster, node, "tenant", "--zone", "base.test..tenant");
    var request = "PUT zones/base.test..tenant/import ; swarmdns: view tenant differences\n";
    assertTrue(tenant.expect(422, request).contains("does not cover the base zone"));
    owner.expect(200, request);
    node.ctl("zone", "delete", "base.test..tenant", "--yes").mustSucceed();
    node.ctl("zone", "delete", "other.test..tenant", "--yes").mustSucceed();
    node.ctl("view", "delete", "tenant", "--force").mustSucceed();
  }

  @Test
  void aViewThatWouldBeIgnoredIsRejected() throws Exception {
    owner.expect(422, ApiClient.create("v.test.").replace("'kind'", "'view':'office','kind'"));
    owner.expect(201, ApiClient.create("v.test."));
    owner.expect(422, setText("v.test.?view=office", "www.v.test.", "covert"));
    owner.expect(
        422, setText("v.test.", "www.v.test.", "covert").replace("'ttl'", "'View':'office','ttl'"));
    owner.expect(422, "DELETE zones/v.test.?view=office");
    assertFalse(owner.expect(200, "GET zones/v.test.").contains("covert"));
  }

  @Test
  void theFieldPrivateChangesOnlyIfItIsSent() throws Exception {
    assertTrue(owner.expect(201, createPrivate("b.test.")).contains("'private': true"));
    owner.expect(204, "PUT zones/b.test. {'account':'sam'}");
    assertTrue(owner.expect(200, "GET zones?zone=b.test.").contains("'private': true"));
    owner.expect(204, "PUT zones/b.test. {'private':false}");
    assertFalse(owner.expect(200, "GET zones/b.test.").contains("private"));
    owner.expect(204, "PUT zones/b.test. {'private':true}");
    assertTrue(owner.expect(200, "GET zones/b.test.").contains("'private': true"));
  }

  @Test
  void noRouteShowsAHiddenZoneToAKeyForItsParent() throws Exception {
    var hidden = List.of("covert.c.test.", "c.test..covert");
    owner.expect(201, ApiClient.create("c.test."));
    owner.expect(201, createPrivate(hidden.getFirst()));
    owner.expect(201, ApiClient.create(hidden.getLast()));
    owner.expect(204, setText(hidden.getFirst(), "www.covert.c.test.", "covert"));
    owner.expect(204, setText(hidden.getLast(), "www.c.test.", "covert"));
    var parent = ApiClient.of(cluster, node, "parent", "--zone", "c.test");

    var paths =
        JsonParser.parseString(owner.send("GET /api/docs").body())
            .getAsJsonObject()
            .getAsJsonObject("paths");
    for (var path : paths.keySet()) {
      for (var method : paths.getAsJsonObject(path).keySet()) {
        var line = method.toUpperCase(Locale.ROOT) + " " + path;
        if (path.contains("{zone}")) {
          for (var zone : hidden) {
            parent.expect(403, line.replace("{zone}", zone).replaceAll("\\{\\w+}", "1"));
          }
        } else if (!path.endsWith("/events")) {
          assertFalse(
              parent.send(line.replaceAll("\\{\\w+}", "1")).body().contains("covert"), line);
        }
      }
    }
    assertFalse(parent.expect(200, "GET search-data?q=*").contains("covert"));
    parent.expect(403, ApiClient.create(hidden.getFirst()));
    assertEquals("nohost", updateAddress(parent, "www.covert.c.test"));

    var wider = ApiClient.of(cluster, node, "wider", "--zone", "c.test", "--include-private");
    assertEquals("good 192.0.2.7", updateAddress(wider, "www.covert.c.test"));
    wider.expect(403, "GET zones/" + hidden.getLast());
    var inView = ApiClient.of(cluster, node, "in-view", "--view", "covert");
    assertEquals("good 192.0.2.7", updateAddress(inView, "www.c.test"));
    assertTrue(inView.expect(200, "GET zones/" + hidden.getLast()).contains("192.0.2.7"));
    assertFalse(parent.expect(200, "GET zones/c.test.").contains("192.0.2.7"));
    inView.expect(403, "GET zones/c.test.");
  }

  @Test
  void aKeyForAPublicZoneCannotTakeOverInternalNames() throws Exception {
    owner.expect(201, ApiClient.create("d.test."));
    owner.expect(201, createPrivate("corp.d.test."));
    owner.expect(201, ApiClient.create("lab.d.test..staff"));
    var key = ApiClient.of(cluster, node, "public", "--zone", "d.test");
    var creation = ApiClient.create("vpn.lab.d.test.");
    var text =
        "@ 60 SOA ns.example. hostmaster.example. 1 7200 3600 1209600 60\n@ 60 NS ns.example.\n";
    for (var request :
        List.of(
            creation,
            creation.replace("POST zones", "POST zones?dry_run=true"),
            "PUT zones/vpn.lab.d.test./import " + text,
            "PUT zones/git.corp.d.test./import " + text)) {
      var refusal = key.expect(403, request);
      assertTrue(refusal.contains("not permitted to create this zone"), refusal);
    }
    key.expect(
        403, "POST zones {'name':'vpn.lab.d.test.','kind':'Slave','masters':['127.0.0.1:1']}");
    key.expect(403, ApiClient.create("git.corp.d.test."));
    owner.expect(404, "GET zones/vpn.lab.d.test.");
    key.expect(201, ApiClient.create("shop.d.test."));
    ApiClient.of(cluster, node, "granted", "--zone", "git.corp.d.test")
        .expect(201, ApiClient.create("git.corp.d.test."));
    node.ctl("zone", "delete", "lab.d.test..staff", "--yes").mustSucceed();
    node.ctl("view", "delete", "staff", "--force").mustSucceed();
  }

  private String updateAddress(ApiClient client, String host) throws Exception {
    var url =
        "http://%s:8245/nic/update?myip=192.0.2.7&hostname=%s".formatted(node.address(), host);
    var password =
        Base64.getEncoder().encodeToString((":" + client.key()).getBytes(StandardCharsets.UTF_8));
    return ApiClient.send(
            HttpRequest.newBuilder(URI.create(url)).header("Authorization", "Basic " + password))
        .body();
  }
}
