package io.swarmdns.server.it.change;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;
import io.swarmdns.server.it.ApiClient;
import io.swarmdns.server.it.Operator;
import io.swarmdns.server.it.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests that a command, an HTTP route and a settings file store the same setting with the same
/// findings, and that the guards refuse the routes as they refuse the commands.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // initialized by start()
class SettingEntryPointsIT {

  private static final String SKELETON =
      "'create':{'skeleton':{'name_servers':[{'name':'ns.example.'}]}}";
  private static final String ZONE_FILE =
      "@ 60 SOA ns.example. h.example. 1 1h 1h 2w 60\n@ 60 NS ns.example.\n";

  private TestCluster cluster;
  private Operator cli;
  private ApiClient api;
  private Path home;

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    home = directory;
    cluster = new TestCluster();
    cluster.configure(ApiClient.CONFIGURATION);
    var node = cluster.found("n1");
    cli = new Operator(node, home);
    api = ApiClient.of(cluster, node, "owner", "--level", "owner");
    cli.load("a.test", "www A 192.0.2.1\n");
    cli.run("view create wide --from 10.0.0.0/8");
    cli.run("key create dhcp");
    cli.run("pool create main --target 192.0.2.1");
  }

  @AfterAll
  void stop() throws Exception {
    cluster.close();
  }

  private static Set<String> codes(String json) {
    return Pattern.compile("['\"]code['\"]: ?['\"]([a-z-]*)")
        .matcher(json)
        .results()
        .map(code -> code.group(1))
        .collect(Collectors.toSet());
  }

  private String settings() throws Exception {
    return api.expect(200, "GET settings");
  }

  /// The columns are the command, the request, the file, and the expected code.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          grant transfer --all-zones --anybody | POST grants {'verbs':['TRANSFER'],'zones':['.'],'networks':['0.0.0.0/0','::/0']} | grants: [{allow: transfer, zones: all, from: any}] | open-grant
          grant update a.test --from 192.0.2.0/24 | POST grants {'verbs':['UPDATE'],'zones':['a.test'],'networks':['192.0.2.0/24']} | grants: [{allow: update, zones: a.test, from: 192.0.2.0/24}] | unsigned-updates
          grant query a.test --key dhcp | POST grants {'verbs':['QUERY'],'zones':['a.test'],'keys':['dhcp']} | grants: [{allow: query, zones: a.test, keys: dhcp}] | grant-without-effect
          grant transfer b.test --except | POST grants {'verbs':['TRANSFER'],'zones':['b.test'],'exception':true} | grants: [{deny: transfer, zones: b.test, from: any}] | no-such-zone
          view create narrow --from 10.1.0.0/16 | PUT view-definitions/narrow {'clients':[{'network':'10.1.0.0/16'}]} | views: [{name: wide, from: 10.0.0.0/8}, {name: narrow, from: 10.1.0.0/16}] | access
          key create other --algorithm hmac-sha512 | PUT keys/other {'algorithm':'hmac-sha512'} | keys: [{name: other, algorithm: hmac-sha512, secret-file: tsig}] |
          api-key create ci --level reader --zone a.test | POST api-keys {'name':'ci','level':'READER','zones':['a.test']} | api-keys: [{name: ci, level: reader, zones: a.test, secret-file: api}] |
          secondary add 192.0.2.53 --key dhcp | PUT secondaries/192.0.2.53 {'key':'dhcp'} | secondaries: [{address: 192.0.2.53, key: dhcp}] |
          catalog create catalog.test | POST catalogs {'origin':'catalog.test'} | catalogs: [{name: catalog.test}] |
          dnssec policy strong --two-keys=true | PUT signing-policies/strong {'policy':{'two_keys':true}} | signing-policies: [{name: strong, two-keys: true}] |
          zone defaults --ns ns.example. | PUT zone-defaults {'name_servers':['ns.example.']} | zone-defaults: {ns: ns.example.} |
          pool create web --target 192.0.2.1 --target 192.0.2.2 | PUT pools/web {'pool':{'targets':[{'address':'192.0.2.1'},{'address':'192.0.2.2'}]}} | pools: [{name: web, targets: [{address: 192.0.2.1}, {address: 192.0.2.2}]}] |
          steering create geo --default main | PUT steering-policies/geo {'default_pools':['main']} | policies: [{name: geo, default-pools: main}] |
          zone set a.test --exempt-key dhcp | POST zones/a.test./protection {'exempt_keys':['dhcp']} | zones: [{name: a.test, exempt-keys: dhcp}] | guard
          record lock a.test www A | POST zones/a.test./protection {'lock':['www A']} | zones: [{name: a.test, locks: www A}] |
          """)
  void allEntryPointsStoreTheSameSetting(
      String command, String request, String file, @Nullable String code) throws Exception {
    Files.writeString(home.resolve("tsig"), "c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0c2U=");
    Files.writeString(home.resolve("api"), "swkQ7mZ2xLp9RtY4bNc6VdH1sJf8GkW");
    var path =
        Files.writeString(home.resolve("settings.yaml"), "version: swarmdns/1\n" + file + "\n");
    var original = settings();
    var expected = code == null ? Set.<String>of() : Set.of(code);

    assertEquals(expected, codes(cli.run(command + " -o json")));
    var stored = settings();
    assertNotEquals(original, stored);
    restore(original);

    var response = api.send(request);
    assertTrue(response.statusCode() < 300, response::body);
    assertEquals(expected, codes(response.body()));
    assertEquals(stored, settings());
    restore(original);

    assertEquals(
        expected, codes(cli.run("apply " + path + " --secrets " + home + " --yes -o json")));
    assertEquals(stored, settings());
    restore(original);
  }

  /// Sends the output of the API back, which must be accepted.
  private void restore(String export) throws Exception {
    var settings =
        JsonParser.parseString(export.replace('\'', '"'))
            .getAsJsonObject()
            .getAsJsonObject("settings");
    settings.add("manages", JsonParser.parseString("[\"all\"]"));
    if (settings.getAsJsonArray("zones").isEmpty()) {
      settings.add("zones", JsonParser.parseString("[{\"name\": \"a.test\"}]"));
    }
    api.expect(200, "PUT settings?prune_scope {'settings':" + settings + "}");
    api.send("DELETE zones/catalog.test.");
    assertEquals(export, settings());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          POST grants {'verbs':['UPDATE'],'keys':[],'zones':['a.test']} | open-grant
          POST grants?strict=false {'verbs':['UPDATE'],'keys':['dhcp'],'zones':[]} | open-grant
          PUT settings {'settings':{'grants':[{'verbs':['TRANSFER'],'zones':['a.test']}]}} | open-grant
          POST api-keys {'name':'all','level':'EDITOR','zones':[]} | empty-scope
          POST api-keys {'name':'all','level':'READER','zones':null,'purpose':'LINK'} | empty-scope
          PUT settings {'settings':{'apiKeys':[{'key':{'name':'all','level':'EDITOR','zones':[]}}]}} | empty-scope
          """)
  void anEmptyListOpensNothing(String request, String code) throws Exception {
    var before = settings();
    assertEquals(Set.of(code), codes(api.expect(422, request)));
    assertEquals(before, settings());
  }

  @Test
  void printedGrantsAndKeysCanBeSentAgain() throws Exception {
    var original = settings();
    cli.run("grant notify --all-zones --anybody");
    cli.run("api-key create everything");
    var open = settings();

    var grant = api.items("grants?limit=100", "grants").getFirst().getAsJsonObject();
    Operator.assertHas(
        api.expect(201, "POST grants " + grant.get("grant")), "'number':" + grant.get("number"));
    restore(open);
    restore(original);
  }

  private void assertRefused(String code, String guard, String request) throws Exception {
    var zones = api.expect(200, "GET zones");
    var reply = api.expect(422, request);
    assertEquals(Set.of("guarded", code), codes(reply), reply);
    Operator.assertHas(reply, "'guard':'" + guard + "'");
    assertEquals(zones, api.expect(200, "GET zones"));
  }

  @Test
  void theRoutesThatCreateAZoneAreGuarded() throws Exception {
    cli.load("p.test", "www.team A 192.0.2.1\nwww.other A 192.0.2.1\n");
    cli.run("zone create corp.test --private --ns ns.example.");
    var powerDns = "POST zones {'name':'%s','kind':'Native','nameservers':['ns.example.']%s}";
    for (var zone : List.of("team.p.test.", "lab.corp.test.")) {
      var code = zone.contains("corp") ? "public-below-private" : "hides-parent";
      var guard = zone.contains("corp") ? "exposure" : "outage";
      var changeset = " {'zones':[{'origin':'" + zone + "'," + SKELETON + "}]}";
      assertRefused(code, guard, "POST changesets" + changeset);
      assertRefused(code, guard, "PUT zones/" + zone + "/import " + ZONE_FILE);
      assertRefused(
          code,
          guard,
          "POST zones/p.test./copy?to=" + (zone.contains("corp") ? zone : "other.p.test."));
      api.expect(200, "POST changesets?override=" + guard + changeset);
    }
    var follow =
        "POST zones/copy.corp.test./follow%s {'addresses':['127.0.0.1:9'],'must_be_new':true}";
    assertRefused("public-below-private", "exposure", follow.formatted(""));
    api.expect(200, follow.formatted("?override=exposure"));
    assertRefused(
        "public-below-private",
        "exposure",
        "PUT settings {'settings':{'zones':[{'name':'far.corp.test','primaries':{'source':{'addresses':['127.0.0.1:9']}}}]}}");

    api.expect(422, powerDns.formatted("pdns.corp.test.", ""));
    api.expect(201, powerDns.formatted("pdns.corp.test.", ",'private':false"));
    api.expect(201, powerDns.formatted("other.p.test.", ""));
    for (var zone :
        List.of("copy.corp", "pdns.corp", "lab.corp", "corp", "other.p", "team.p", "p")) {
      api.expect(204, "DELETE zones/" + zone + ".test.");
    }
  }

  @Test
  void theRoutesThatChangeRecordsAreGuarded() throws Exception {
    cli.load("s.test", "ns A 192.0.2.53\nteam NS ns\nsecret A 192.0.2.9\n");
    cli.run("zone create team.s.test --ns ns.s.test.");
    cli.run("zone set s.test --private");
    cli.run("record delete s.test secret A");
    cli.run("record set s.test later A 192.0.2.9");
    cli.run("zone set s.test --public");
    assertRefused("private-records-restored", "exposure", "POST zones/s.test./undo?serial=2");

    cli.run("zone sign s.test");
    cli.await("dnssec status s.test", "VALID UNTIL");
    var ds = "1 13 2 " + "ab".repeat(32);
    assertRefused(
        "bogus-child",
        "outage",
        "POST changesets {'zones':[{'origin':'s.test','operations':{'operations':[{'set':{'owner':'team','type':'DS','records':['%s']}}]}}]}"
            .formatted(ds));
    api.expect(204, ApiClient.replace("s.test.", "team", "DS", ds));
    api.expect(204, "DELETE zones/team.s.test.");
    api.expect(204, "DELETE zones/s.test.");
  }

  @Test
  void theRouteForSettingsRefusesAGuessableSecret() throws Exception {
    assertRefused(
        "weak-secret",
        "exposure",
        "PUT settings {'settings':{'api_keys':[{'key':{'name':'weak','level':'EDITOR'},'secret':{'value':'swk%s'}}]}}"
            .formatted("ab".repeat(14)));
  }
}
