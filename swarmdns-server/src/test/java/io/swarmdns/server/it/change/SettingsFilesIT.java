package io.swarmdns.server.it.change;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.ApiClient;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.peer.FreePort;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Settings files and the HTTP routes of the admin operations, against a standalone node.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // initialized by start()
final class SettingsFilesIT {
  private static final String APEX =
      "$TTL 300\n@ SOA ns.example.net. hostmaster 1 7200 3600 1209600 300\n@ NS ns.example.net.\n";
  private static final String VERSION = "version: swarmdns/1\n";
  private static final String SECRET = "swk0123456789abcdefghijklmnopqr";

  private TestCluster cluster;
  private TestNode node;
  private ApiClient api;
  @TempDir private Path home;

  @BeforeAll
  void start() throws Exception {
    cluster = new TestCluster().inProcess();
    cluster.configure(ApiClient.CONFIGURATION);
    node = cluster.add("alone");
    Files.createDirectory(node.data().resolveSibling("zones"));
    node.configure("zones: {directory: zones}\n");
    node.start();
    cluster.await("the node accepts HTTP requests", () -> node.logTail().contains("/nic/update"));
    api = ApiClient.of(cluster, node, "all", "--level", "owner");
  }

  @AfterAll
  void stop() throws Exception {
    cluster.close();
  }

  private void write(String name, String text) throws IOException {
    var file = home.resolve(name);
    Files.createDirectories(file.resolveSibling(""));
    Files.writeString(file, text);
  }

  /// `~` stands for the test's directory.
  private String ctl(int code, String line) {
    var result = node.ctl(line.replace("~", home.toString()).split(" "));
    assertEquals(code, result.code(), result::toString);
    return result.toString();
  }

  private static void assertHas(String text, String... parts) {
    Stream.of(parts)
        .forEach(part -> assertTrue(text.contains(part), () -> part + " is not in: " + text));
  }

  @Test
  void theExampleInTheManualIsPreviewedAppliedAndExported() throws Exception {
    var example = Files.readString(Path.of("../docs/gitops.md")).split("```(yaml)?\n", -1);
    var settings =
        Stream.of(example)
            .filter(block -> block.startsWith(VERSION))
            .findFirst()
            .orElseThrow()
            .replace("192.0.2.53", "'127.0.0.1:" + FreePort.choose() + "'");
    write("dns/settings.yaml", settings);
    write("dns/compose.yaml", "version: 3\nservices: [");
    var notes =
        "; swarmdns: disabled www.example.org. 300 A 192.0.2.9\n; swarmdns: comment www.example.org. A \"Ångström \\\"1\\\"\\u000a\" \"kim\"\n";
    write("dns/example.org.zone", APEX + notes + "www A 192.0.2.1\n");
    write("dns/corp.example.zone", APEX);
    write(
        "dns/example.org..office.zone",
        Stream.of(example)
            .filter(block -> block.startsWith("; swarmdns"))
            .findFirst()
            .orElseThrow());
    write("secrets/dhcp.tsig", "c2VjcmV0IG9uZQ==\r\n");
    write("secrets/transfer.tsig", "c2VjcmV0IHR3bw==");

    var preview = ctl(6, "diff ~/dns --no-prune");
    assertHas(preview, "create grant:  [WIDENS ACCESS]", "new DNSSEC keys");
    assertHas(ctl(3, "apply ~/dns --yes"), "settings.yaml:7: TSIG key dhcp. is new");
    var apply =
        "apply ~/dns --secrets ~/secrets --yes --if-plan "
            + preview.replaceFirst("(?s).*plan ID: (\\w+).*", "$1");
    ctl(0, "key create dhcp");
    assertHas(ctl(3, apply), "have changed since plan");
    ctl(0, "key delete dhcp --yes");
    ctl(0, "key create unrelated");
    assertFalse(ctl(0, apply).contains("c2VjcmV0"));
    assertTrue(node.answers("www.example.org.", "192.0.2.1"));
    assertEquals(Rcode.REFUSED, node.rcode("corp.example."));
    ctl(0, "diff ~/dns --secrets ~/secrets --no-prune");

    // With the scope, pruning would revoke the API key of the other tests.
    write(
        "dns/settings.yaml",
        settings.replace("manages: all", "").replaceFirst("(?s)\nzones:.*", "\nzones: []"));
    assertHas(
        ctl(0, "apply ~/dns --prune --yes"),
        "kept: the privacy of corp.example.",
        "kept: the signing of example.org.");
    ctl(6, "diff ~/dns");
    ctl(0, "export ~/out --secrets ~/out-secrets");
    assertHas(Files.readString(home.resolve("out/example.org.zone")), notes);
    assertEquals("c2VjcmV0IG9uZQ==\n", Files.readString(home.resolve("out-secrets/dhcp.tsig")));
    ctl(0, "diff ~/out");
    ctl(0, "grant transfer example.org --from 127.0.0.9");
    assertHas(ctl(6, "diff ~/out"), "delete grant:");
    write("out/zones.yaml", VERSION + "zones: [{name: corp.example, private: false}]");
    assertHas(ctl(3, "apply ~/out --yes"), "remove $PRIVATE");
    write("out/corp.example.zone", APEX);
    ctl(0, "apply ~/out --prune --yes --wait live");
    assertEquals(Rcode.NOERROR, node.rcode("corp.example."));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          grant: []                                              | did you mean 'grants'
          grants: [{allow: transfer, zones: all}]                | 'from: any'
          grants: [{allow: transfer, from: any}]                 | 'zones: all'
          grants: [{allow: query, zones: [], from: any}]         | zones has no value
          grants: [{allow: query, zones: all, keys: absent}]     | absent. not found
          grants: [{allow: query, zones: a..absent, from: any}]  | view absent not found
          grants:                                                | must be a list
          secondaries: [{address: 127.0.0.78, zones: all}]       | only a grant accepts 'all'
          views: [{name: a, from: !10.0.0.0/8 any}]              | in quotes
          views: [{name: a, from: &x [*x]}]                      | nested more than 32
          catalog-templates: [{name: a, key: never}]             | add 'from'
          zones: [{name: b.test, primaries: {from: 127.0.0.78, compare-key: never}}] | requires compare-with
          views:\u00a0[{name: a, from: any}]                     | no-break spaces
          views: [{name: a, name: b}]                            | occurs twice
          views: [{name: a}, {name: a}]                          | more than once
          "\tviews: []"                                          | tabs
          zones: [{name: absent.test, private: true}]            | does not exist
          zones: [{name: never.test, private: no}]               | not true or false
          zones: [{name: never.test, ptr: {from: a.test}}]       | in-addr.arpa
          keys: [{name: a, secret-file: ../a}]                   | inside the directory
          keys: [{name: a, secret-env: SWARMDNS_TEST_ABSENT}]    | is not set
          policies: [{name: a, default-pools: absent}]           | names pool absent
          """)
  void anErrorNamesItsLineAndChangesNothing(String line, String message) throws Exception {
    write("dns/a.yaml", VERSION + "keys: [{name: never}]");
    write("dns/b.yaml", VERSION + line);
    write("dns/never.test.zone", APEX);
    assertHas(ctl(3, "apply ~/dns --secrets ~/secrets --yes"), "b.yaml:2: ", message);
    ctl(3, "key show never");
    assertEquals(Rcode.REFUSED, node.rcode("never.test."));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE"})
  void theKeyDecidesTheTypeOfAValue(String encoding) throws Exception {
    Files.writeString(
        home.resolve("a.yml"),
        ("\ufeff"
                + VERSION
                + "signing-policies:\n- {name: NO, signature-days: 010, denial: NSEC3}\n")
            .replace("\n", "\r\n"),
        Charset.forName(encoding));
    assertHas(ctl(6, "diff ~ --no-prune"), "create signing policy NO:", "+ signature-days: 10");
  }

  @Test
  void anApiKeyTakesASuppliedSecretThatMustBeUnique() throws Exception {
    write("secrets/one", SECRET);
    write("dns/a.yaml", VERSION + "api-keys: [{name: one, level: reader, secret-file: one}]");
    ctl(0, "apply ~/dns --secrets ~/secrets --yes");
    new ApiClient(api.url(), SECRET).expect(200, "GET keys");
    new ApiClient(api.url(), SECRET).expect(403, "GET settings");
    write("dns/a.yaml", VERSION + "api-keys: [{name: two, level: owner, secret-file: one}]");
    assertHas(ctl(3, "apply ~/dns --secrets ~/secrets --yes"), "the same secret");

    ctl(0, "web");
    assertHas(
        api.expect(200, "PUT settings?prune=api_keys {'settings':{}}"),
        "API key all, on which your own access depends");
    new ApiClient(api.url(), SECRET).expect(401, "GET keys");
    assertHas(api.expect(200, "GET api-keys"), "'LINK'");
    assertFalse(api.expect(200, "GET settings?secrets").contains("link-"));
  }

  @Test
  void leasesAreNoDriftButAConflictWithOneFailsThePreview() throws Exception {
    write("a.yaml", VERSION + "grants: [{allow: update, zones: dhcp.test, from: 127.0.0.0/8}]");
    write("dhcp.test.zone", APEX);
    ctl(0, "apply ~ --yes");
    var update = new Update(Name.fromString("dhcp.test."));
    update.add(Name.fromString("pc.dhcp.test."), Type.A, 60, "192.0.2.7");
    assertEquals(Rcode.NOERROR, new SimpleResolver(node.dns()).send(update).getRcode());
    assertFalse(ctl(0, "diff ~ --no-prune").contains("warning"));
    write("dhcp.test.zone", APEX + "pc A 192.0.2.8\n");
    assertHas(ctl(6, "diff ~ --no-prune"), "pc.dhcp.test. A was not changed");
    write("dhcp.test.zone", APEX + "pc CNAME example.net.\n");
    assertHas(ctl(3, "diff ~ --no-prune"), "dynamic updates have written");
  }

  @Test
  void aZoneIsNotPublishedUnnoticed() throws Exception {
    var privacy = "zones:\n- {name: hidden.test, private: true}";
    write("a.yaml", VERSION);
    write("b.yaml", privacy);
    write("hidden.test.zone", APEX);
    write("lab.hidden.test.zone", APEX);
    assertHas(ctl(3, "apply ~ --yes"), "lacks the line");
    Files.delete(home.resolve("b.yaml"));
    Files.createSymbolicLink(home.resolve("b.yaml"), home.resolve("absent"));
    assertHas(ctl(3, "apply ~ --yes"), "b.yaml may contain settings, but cannot be read");
    Files.delete(home.resolve("a.yaml"));
    assertHas(ctl(3, "apply ~ --yes"), "b.yaml may contain settings");
    Files.delete(home.resolve("b.yaml"));
    write("b.yaml", VERSION + privacy);
    assertHas(ctl(3, "apply ~ --yes"), "lab.hidden.test. would be public");
    assertHas(
        ctl(0, "apply ~ --dry-run --override exposure"), "zone lab.hidden.test.:  [WIDENS ACCESS]");
  }

  @Test
  void withoutSettingsInternalZonesAreCreatedFirst() throws Exception {
    ctl(0, "view create ordered --from 10.7.0.0/16");
    write("a.test.zone", APEX);
    write("b.a.test.zone", "$PRIVATE\n" + APEX);
    write("c.b.a.test..ordered.zone", APEX);
    write("d.c.b.a.test..ordered.zone", "$PRIVATE\n" + APEX);
    var output = ctl(0, "apply ~ --yes");
    assertEquals(
        List.of("d.c.b.a.test..ordered", "c.b.a.test..ordered", "b.a.test.", "a.test."),
        output
            .lines()
            .filter(line -> line.contains("committed") && line.contains("a.test"))
            .map(line -> line.split(" ", 2)[0])
            .toList(),
        output);
    for (var zone : List.of("d.c.b.a.test..ordered", "c.b.a.test..ordered", "b.a.test", "a.test")) {
      ctl(0, "zone delete --yes " + zone);
    }
  }

  @Test
  void aNewBaseZoneAcceptsNoUpdatesBeforeItsOverlayExists() throws Exception {
    var settings =
        VERSION
            + "views: [{name: over, from: 10.6.0.0/16}]\ngrants: [{allow: update, zones: granted.test, from: 10.6.0.0/16}]";
    write("a.yaml", settings);
    ctl(0, "apply ~ --yes");
    for (var zone : List.of("granted/a.granted.test", "other/other.test")) {
      write(zone + ".zone", APEX);
      write(zone + "..over.zone", "; swarmdns: view over differences\nwww 300 A 10.6.0.1\n");
    }
    assertHas(
        ctl(3, "apply ~/granted --yes"),
        "reach its new base zone a.granted.test.",
        "--override exposure");
    ctl(0, "apply ~/granted --dry-run --override exposure");
    assertEquals(Rcode.REFUSED, node.rcode("a.granted.test."));
    ctl(0, "apply ~/other --yes");
    ctl(0, "apply ~/granted ~/a.yaml --yes");
    ctl(0, "zone delete other.test..over --yes");
    ctl(0, "zone delete a.granted.test..over --yes");
  }

  @Test
  void theRecordsOfRoutersAndAcmeClientsStay() throws Exception {
    write("a.yaml", VERSION);
    write("shared.test.zone", APEX);
    ctl(0, "apply ~ --yes");
    var acme = ApiClient.of(cluster, node, "lego", "--acme", "www.shared.test");
    acme.expect(
        204, ApiClient.replace("shared.test.", "_acme-challenge.www", "TXT", "\\'token\\'"));
    var secret = ApiClient.of(cluster, node, "router", "--dyndns", "home.shared.test").key();
    var password =
        Base64.getEncoder().encodeToString(("x:" + secret).getBytes(StandardCharsets.UTF_8));
    var update =
        URI.create(
            "http://"
                + node.address()
                + ":8245/nic/update?hostname=home.shared.test&myip=192.0.2.7");
    assertHas(
        ApiClient.send(HttpRequest.newBuilder(update).header("Authorization", "Basic " + password))
            .body(),
        "good");
    ctl(0, "diff ~");
    ctl(0, "apply ~ --prune --yes");
    assertHas(ctl(0, "record list shared.test"), "token", "192.0.2.7");
  }

  @Test
  void aJsonFileIsAppliedAndItsCommentIsAudited() throws Exception {
    write(
        "a.json",
        "{\n\t\"zones\": [{\"name\": \"json.test\", \"private\": true, \"signed\": true}],\n\t\"version\": \"swarmdns/1\"\n}");
    write("json.test.zone", APEX);
    ctl(0, "apply ~ --yes --wait live --comment commit-1234");
    assertEquals(Rcode.REFUSED, node.rcode("json.test."));
    var entries =
        ctl(0, "audit").lines().filter(line -> line.contains("commit-1234")).toList().toString();
    assertHas(entries, "json.test. is reserved", "json.test. is signed");
  }

  @Test
  void anUnchangedPoolCanBeRestricted() throws Exception {
    var pool = VERSION + "pools: [{name: own, zone: pool.test, targets: [{address: 192.0.2.1}]%s}]";
    write("pool.test.zone", APEX);
    write("a.yaml", pool.formatted(""));
    ctl(0, "apply ~ --yes");
    write("a.yaml", pool.formatted(", restricted: true"));
    assertHas(ctl(0, "apply ~ --yes"), "+ restricted: true");
    ctl(0, "diff ~ --no-prune");
  }

  @Test
  void aFileAboveALimitIsRefused() throws Exception {
    write("a.yaml", VERSION + "# padding\n".repeat(900_000));
    assertHas(ctl(3, "diff ~"), "8 MiB");
    write("a.yaml", VERSION + "x-many: [" + "a,\n".repeat(400_000) + "]");
    assertHas(ctl(3, "diff ~"), "400,000");
    var nested = new StringBuilder(VERSION + "x-0: &a0 [any]\n");
    for (int i = 1; i < 9; i++) {
      nested.append("x-%d: &a%d [%s]\n".formatted(i, i, "*a%d , ".formatted(i - 1).repeat(10)));
    }
    write("a.yaml", nested + "views: [{name: a, from: *a8}]");
    assertHas(ctl(3, "diff ~"), "aliases");
  }

  @Test
  void aSuspendedZoneStaysSuspendedInAnExport() throws Exception {
    api.expect(201, ApiClient.create("off.test."));
    api.expect(
        204,
        "PATCH zones/off.test. {'rrsets':[{'name':'off.test.','type':'SOA','ttl':60,'changetype':'REPLACE','records':[{'content':'ns.example.net. kim.example.net. 5 7200 900 1209600 60','disabled':true}]}]}");
    ctl(0, "export ~");
    ctl(0, "diff ~");
    ctl(0, "zone delete off.test --yes");
    ctl(0, "apply ~ --yes");
    ctl(0, "diff ~");
    assertEquals(Rcode.REFUSED, node.rcode("off.test."));
    assertHas(api.expect(200, "GET zones/off.test."), "'disabled': true", "'account': 'kim'");
  }

  @Test
  void thePlanIdCoversTheOrderOfTheViews() throws Exception {
    write("a.yaml", VERSION + "views: [{name: first}, {name: second}, {name: third}]");
    ctl(0, "apply ~ --yes");
    write("a.yaml", VERSION + "views: [{name: second}, {name: first}, {name: third}]");
    var plan = ctl(6, "diff ~ --no-prune").replaceFirst("(?s).*plan ID: (\\w+).*", "$1");
    write("a.yaml", VERSION + "views: [{name: third}, {name: first}, {name: second}]");
    assertHas(ctl(3, "apply ~ --yes --if-plan " + plan), "have changed since plan");
  }

  @Test
  void aChangeAfterThePreviewFailsTheRequest() throws Exception {
    var body = " {'settings':{'keys':[{'name':'late'}]}}";
    var state =
        api.expect(200, "PUT settings?dry_run" + body).replaceFirst(".*'state':'(\\w+)'.*", "$1");
    ctl(0, "key create late --algorithm hmac-sha512");
    api.expect(409, "PUT settings?expected_state=" + state + body);
    assertHas(api.expect(200, "GET keys/late"), "hmac-sha512");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          keys/web                 | {'algorithm':'hmac-sha512'}
          view-definitions/web     | {'clients':[{'network':'198.51.100.0/24'}]}
          secondaries/127.0.0.77   | {'zones':['unused.test']}
          signing-policies/web     | {'policy':{'two_keys':true}}
          catalog-templates/web    | {'template':{'group':0}}
          pools/web                | {'pool':{'targets':[{'address':'192.0.2.1'}]}}
          steering-policies/web    | {'policy':{'default_pools':['base']}}
          zone-defaults            | {'name_servers':['ns.example.net']}
          settings                 | {'settings':{}}
          """)
  void theBodyOfAGetIsAcceptedByPut(String path, String body) throws Exception {
    api.expect(
        200, "POST steering {'pools':[{'name':'base','targets':[{'address':'192.0.2.1'}]}]}");
    api.expect(200, "PUT " + path + " " + body);
    var shown = api.expect(200, "GET " + path);
    api.expect(200, "PUT " + path + " " + shown);
    api.expect(422, "PUT " + path + " {'mistyped':1}");
    assertEquals(shown, api.expect(200, "GET " + path));
    if (path.contains("/")) {
      api.expect(200, "DELETE " + path);
      api.expect(404, "GET " + path);
    }
  }

  @Test
  void anOwnersKeyManagesTheClusterOnlyAfterAnOwnersAction() throws Exception {
    var manager = "{'name':'more','level':'OWNER','manage_cluster':true}";
    for (var line :
        List.of(
            "POST tokens {}",
            "DELETE nodes/alone",
            "POST admins {}",
            "POST issuer {}",
            "POST backup-recipients {}",
            "POST zones/a.test/signing/export",
            "POST api-keys " + manager,
            "PUT settings {'settings':{'api_keys':[{'key':%s,'secret':{'value':'%s'}}]}}"
                .formatted(manager, SECRET))) {
      assertHas(api.expect(403, line), "--manage-cluster");
    }
    ApiClient.of(cluster, node, "manager", "--level", "owner", "--manage-cluster")
        .expect(200, "GET tokens");
  }

  @Test
  void theNewRoutesHideAPrivateZone() throws Exception {
    api.expect(201, ApiClient.create("in.tenant.test."));
    var tenant = ApiClient.of(cluster, node, "tenant", "--zone", "tenant.test");
    tenant.expect(200, "GET zones/in.tenant.test/info");
    api.expect(200, "POST zones/in.tenant.test/make-private");
    for (var line :
        List.of(
            "GET zones/in.tenant.test/info",
            "POST zones/in.tenant.test/make-public",
            "GET signed-zones")) {
      tenant.expect(403, line);
    }
    assertHas(
        api.expect(200, "GET may?verb=query&zone=in.tenant.test&address=127.0.0.1"),
        "'allowed':false");
  }
}
