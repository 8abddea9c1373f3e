package io.swarmdns.server.it.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;
import io.swarmdns.server.it.ApiClient;
import io.swarmdns.server.it.Swarmctl;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

/// Tests authentication, authorization and limits of the HTTP endpoints.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // initialized by start()
final class ApiSecurityIT {

  private TestCluster cluster;
  private TestNode node;
  private ApiClient owner;

  @BeforeAll
  void start() throws Exception {
    cluster = new TestCluster();
    cluster.configure(
        ApiClient.CONFIGURATION
            + "doh: {enabled: true, addresses: [\"ADDRESS:8443\"], allow: [192.0.2.0/24], proxies: [127.0.0.0/8]}\n");
    node = cluster.found("n1");
    owner = ApiClient.of(cluster, node, "all", "--level", "owner");
    for (var zone : List.of("own.test.", "unknown.test.")) {
      owner.expect(201, ApiClient.create(zone));
      owner.expect(204, ApiClient.replace(zone, "www", "A", "192.0.2.1"));
    }
  }

  @AfterAll
  void stop() throws Exception {
    try (var _ = cluster) {
      assertFalse(Files.readString(node.log()).contains(" ERROR "), cluster::logs);
    }
  }

  private ApiClient key(String json) throws Exception {
    return new ApiClient(owner.url(), secret(owner.expect(201, "POST api-keys " + json)));
  }

  private static String secret(String text) {
    return text.replaceFirst("(?s).*\\b(swk\\w+).*", "$1");
  }

  /// Returns a request line for each operation in the OpenAPI document, using the given zone.
  private List<String> operations(String zone) throws Exception {
    var paths =
        JsonParser.parseString(owner.send("GET /api/docs").body())
            .getAsJsonObject()
            .getAsJsonObject("paths");
    return paths.entrySet().stream()
        .flatMap(path ->
            path.getValue().getAsJsonObject().keySet().stream()
                .map(method ->
                    method.toUpperCase(Locale.ROOT)
                        + " "
                        + path.getKey().replace("{zone}", zone).replaceAll("\\{\\w+}", "1")))
        .filter(line -> line.contains("/api/v1") && !line.endsWith("/events"))
        .toList();
  }

  @Test
  void aKeyForOneZoneLearnsNothingOfAnother() throws Exception {
    var limited = key("{'name':'zone','level':'EDITOR','zones':['own.test']}");
    for (var line : operations("unknown.test.")) {
      new ApiClient(owner.url(), "").expect(401, line);
      if (line.contains("unknown.test.")) {
        limited.expect(403, line);
      } else {
        assertFalse(limited.send(line).body().contains("unknown.test"), line);
      }
    }
    assertFalse(limited.expect(200, "GET search-data?q=*").contains("unknown"));
    assertEquals("[]", limited.expect(200, "GET zones?zone=unknown.test."));
    assertFalse(
        limited
            .expect(422, "GET zones/own.test./history?origin=unknown.test.")
            .contains("serial'"));
    assertFalse(
        limited
            .expect(
                403,
                "POST changesets {'preconditions':[{'origin':'unknown.test.','serial_is':1}],'zones':[{'origin':'own.test.','operations':{}}]}")
            .contains("serial"));
    limited.expect(403, ApiClient.create("more.test."));
    limited.expect(403, "PUT zones/own.test/metadata/ALLOW-AXFR-FROM {'metadata':['::/0']}");
    limited.expect(204, "PUT zones/own.test " + limited.expect(200, "GET zones/own.test"));
    // Error messages must not suggest a similar zone name that the key may not access.
    var near = key("{'name':'near','level':'EDITOR','zones':['unknow.test']}");
    for (var line : operations("unknow.test.")) {
      var answer =
          ApiClient.send(
                  near.request(line + (line.startsWith("PATCH") ? " {'rrsets':[]}" : ""))
                      .header("Accept", "application/json"))
              .body();
      assertFalse(answer.contains("unknown.test"), line + answer);
    }
  }

  @Test
  void aKeyForOneZoneReachesOnlyThatZonesPools() throws Exception {
    var limited = key("{'name':'pools','level':'EDITOR','zones':['own.test']}");
    var pool = " {'pool':{'targets':[{'address':'192.0.2.1'}]}}";
    owner.expect(200, "PUT pools/shared" + pool);
    owner.expect(200, "PUT pools/foreign?zone=unknown.test" + pool);
    limited.expect(200, "PUT pools/mine?zone=own.test" + pool);

    var listed = limited.expect(200, "GET pools");
    assertTrue(listed.contains("'mine'") && !listed.matches(".*(shared|foreign).*"), listed);
    for (var other : List.of("shared", "foreign?zone=unknown.test")) {
      limited.expect(403, "GET pools/" + other);
      limited.expect(403, "PUT pools/" + other + pool);
      limited.expect(403, "DELETE pools/" + other);
    }
    var forced = " {'target':'192.0.2.1','state':'DOWN'}";
    limited.expect(403, "POST pools/shared/state" + forced);
    limited.expect(200, "POST pools/mine/state?zone=own.test" + forced);
    limited.expect(422, "POST pools/mine/state?zone=own.test {'target':'192.0.2.1'}");
    assertEquals(
        limited.expect(404, "GET pools/absent?zone=own.test").replace("absent", "foreign"),
        limited.expect(404, "GET pools/foreign?zone=own.test"));
    limited.expect(403, "GET explain?name=www.unknown.test");
    limited.expect(422, "PUT pools/mine?zone=own.test {'pool':{'zone':'unknown.test'}}");
    limited.expect(422, "DELETE pools/mine?zone=own.test&force");
    limited.expect(200, "DELETE pools/mine?zone=own.test");
    limited.expect(404, "GET pools/mine?zone=own.test");
  }

  @Test
  void readersAndKeysForOneRecordChangeNothingElse() throws Exception {
    var acme =
        key(
            "{'name':'acme','level':'EDITOR','names':['_acme-challenge.own.test'],'types':['TXT']}");
    var reader = key("{'name':'reader','level':'READER'}");
    owner.expect(201, "POST tsigkeys {'name':'1'}");
    var before = owner.expect(200, "GET audit?limit=1");
    for (var client : List.of(acme, reader)) {
      for (var line : operations("own.test.")) {
        var answer = client.send(line + (line.startsWith("P") ? " {}" : ""));
        assertTrue(answer.statusCode() < 500, line);
        assertTrue(client.equals(reader) || !answer.body().contains("www"), line);
      }
      client.expect(403, ApiClient.replace("own.test.", "www", "TXT", "\\'x\\'"));
      client.expect(
          403, ApiClient.replace("own.test.", "_acme-challenge", "NS", "ns.example.net."));
      client.expect(403, "PUT zones/own.test {'account':'mine'}");
      client.expect(403, "GET tsigkeys/1");
    }
    assertEquals(before, owner.expect(200, "GET audit?limit=1"));
    owner.expect(200, "GET tsigkeys/1");
    cluster.await(
        "the audit log records the access to the secret",
        () -> owner.expect(200, "GET audit").contains("its secret was shown"));
  }

  @Test
  void keysExpireAndSignInLinksWorkOnce() throws Exception {
    var brief =
        key(
            "{'name':'brief','level':'READER','expires_millis':%d}"
                .formatted(System.currentTimeMillis() + 5_000));
    brief.expect(200, "GET /api");
    var link = secret(node.ctl("web").mustSucceed());
    new ApiClient(owner.url(), link).expect(401, "GET zones");
    var signIn = "POST /api/session {'link':'%s'}".formatted(link);
    owner.expect(415, signIn);
    var request = owner.request(signIn).header("Content-Type", "application/json");
    var session = new ApiClient(owner.url(), secret(ApiClient.send(request).body()));
    assertTrue(List.of(401, 429).contains(ApiClient.send(request).statusCode()));
    session.expect(204, "DELETE /api/session");
    cluster.await("the session has ended", () -> session.send("GET zones").statusCode() == 401);
    cluster.await("the API key has expired", () -> brief.send("GET /api").statusCode() == 401);
    cluster.await(
        "the last use of the API key is recorded",
        () -> brief(owner.expect(200, "GET api-keys")).matches(".*'used_millis':'\\d{13}'.*"));
  }

  private static String brief(String keys) {
    return keys.replaceFirst(".*('name':'brief'[^}]*).*", "$1");
  }

  @Test
  void thousandsOfWrongKeysLockNobodyOut() throws Exception {
    long lines = Files.readAllLines(node.log()).size();
    var statuses = new TreeMap<Integer, Integer>();
    for (int i = 0; i < 2_000; i++) {
      statuses.merge(
          new ApiClient(owner.url(), "swk%028d".formatted(i)).send("GET zones").statusCode(),
          1,
          Integer::sum);
      if (i % 500 == 0) {
        owner.expect(200, "GET zones");
      }
    }
    assertEquals(Set.of(401, 429), statuses.keySet());
    assertTrue(Files.readAllLines(node.log()).size() - lines < 20, cluster::logs);
  }

  @Test
  void anOversizedBodyIsRejectedBeforeItIsRead(@TempDir Path home) throws Exception {
    var curl =
        "curl -s -o /dev/null -w '%{http_code} %{size_upload}' -H \"X-API-Key: $KEY\" -H Expect: $URL/api/v1/servers/localhost/zones/own.test";
    for (var command :
        List.of(curl + " -T large", curl + " -T - < large", curl + "/import -T large")) {
      var printed = owner.run(home, "bash", "-c", "truncate -s 1G large; " + command + "; true");
      assertTrue(printed.matches("413 \\d{1,8}"), printed);
    }
    owner.expect(400, "PATCH zones/own.test " + "[".repeat(100_000));
    owner.expect(413, "PATCH zones/own.test {'rrsets':[" + "{},".repeat(1 << 20) + "{}]}");
    assertEquals(
        "400", owner.run(home, "curl", "-so/dev/null", "-w%{http_code}", owner.url() + "/%zz"));
    assertTrue(node.answers("www.own.test.", "192.0.2.1"));
  }

  @Test
  void invalidOrRejectedRequestsChangeNothing() throws Exception {
    owner.expect(422, "POST zones/own.test/undo?dry-run");
    owner.expect(
        422, "POST changesets {'precondition':[],'zones':[{'origin':'own.test.','remove':true}]}");
    owner.expect(422, "POST changesets {'zones':[{'origin':'own.test.','remove':false}]}");
    owner.expect(
        422,
        ApiClient.create("half.test.")
            .replace("'account'", "'master_tsig_key_ids':['none'],'account'"));
    owner.expect(404, "GET zones/half.test.");
    assertTrue(
        owner
            .expect(422, "POST zones {'name':'half.test.','kind':'Native','nameservers':['ns']}")
            .contains("Nameserver is not canonical"));
    assertFalse(
        owner
            .expect(422, "PUT zones/half.test/import $INCLUDE " + node.configuration())
            .contains("listen"));
    owner.expect(204, "PUT zones/own.test \ufeff{'account':'kim\\nforged line'}");
    assertFalse(Files.readString(node.log()).contains("\nforged"));
    assertTrue(node.answers("www.own.test.", "192.0.2.1"));
  }

  @Test
  void dohQueriesUseTheClientAddressFromTheProxy() throws Exception {
    assertEquals(
        List.of("max-age=60"),
        query(Type.A, "198.51.100.1, 192.0.2.7, 127.0.0.9").headers().allValues("Cache-Control"));
    assertEquals(403, query(Type.A, "192.0.2.7, 198.51.100.1").statusCode());
    assertEquals(403, query(Type.A, "unknown").statusCode());
    assertEquals(501, query(Type.AXFR, "192.0.2.7:4711").statusCode());
  }

  private HttpResponse<String> query(int type, String hops) throws Exception {
    var query =
        Message.newQuery(Record.newRecord(Name.fromString("www.own.test."), type, DClass.IN));
    var url =
        "http://%s:8443/dns-query?dns=%s"
            .formatted(
                node.address(),
                Base64.getUrlEncoder().withoutPadding().encodeToString(query.toWire()));
    return ApiClient.send(HttpRequest.newBuilder(URI.create(url)).header("X-Forwarded-For", hops));
  }

  @Test
  void anotherClusterSignsInByCertificateAndIsAnAutoprimary(@TempDir Path home) throws Exception {
    cluster.configure(
        "api: {enabled: true, addresses: [ADDRESS], tls: always, client-certificates: true}\n");
    var other = cluster.found("other");
    var bob = home.resolve("bob.pem").toString();
    other.ctl("admin", "create", "bob", "--zone", "auto.test", "--out", bob).mustSucceed();
    var url = "https://" + other.address() + ":8081/api/session";
    assertTrue(
        owner
            .run(home, "curl", "-sk", "--json", "{}", url)
            .contains("no valid administrator certificate"));
    assertThrows(
        IOException.class,
        () -> owner.run(home, "curl", "-fsk", "--json", "{}", "-E" + node.administrator(), url));
    var session =
        "-HX-API-Key: " + secret(owner.run(home, "curl", "-sk", "--json", "{}", "-E" + bob, url));
    assertTrue(owner.run(home, "curl", "-sk", session, url).contains("\"zones\":[\"auto.test.\"]"));
    other.ctl("admin", "revoke", "bob").mustSucceed();
    // The node's TLS alert races with the client's writes.
    for (int attempt = 0; attempt < 20; attempt++) {
      var denied =
          Swarmctl.run(List.of("zone", "list", "--server", other.control(), "--identity", bob));
      assertTrue(denied.text().contains("revoked"), denied::text);
    }
    assertTrue(owner.run(home, "curl", "-sk", session, url).contains("unauthenticated"));
    assertTrue(
        owner.run(home, "curl", "-s", url.replace("https", "http")).contains("requires HTTPS"));

    owner.expect(
        201,
        "POST autoprimaries {'ip':'%s:5300','nameserver':'NS.example.net','account':'bob'}"
            .formatted(other.address()));
    other.ctl("grant", "transfer", "test", "--from", node.address()).mustSucceed();
    other.ctl("secondary", "add", node.address() + ":5300").mustSucceed();
    other.ctl("zone", "create", "foreign.test", "--ns", "other.example.net.").mustSucceed();
    other.ctl("zone", "create", "auto.test", "--ns", "ns.example.net.").mustSucceed();
    cluster.await(
        "the zone is transferred from the autoprimary",
        () -> node.rcode("auto.test.") == Rcode.NOERROR);
    assertTrue(
        owner.expect(200, "GET zones/auto.test.").matches(".'account': 'bob'.*'kind': 'Slave'.*"));
    owner.expect(404, "GET zones/foreign.test.");
  }
}
