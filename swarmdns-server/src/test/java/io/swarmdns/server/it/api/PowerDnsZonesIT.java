package io.swarmdns.server.it.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.swarmdns.server.it.ApiClient;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.xbill.DNS.Type;

/// Zones and RRsets in the PowerDNS API: the states that clients pass through, and the checks and
/// error texts of PowerDNS 5.1.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // initialized by start()
final class PowerDnsZonesIT {

  private static final String PLACEHOLDER = "placeholder.swarmdns.invalid.";
  private static final String SOA = "ns.example.net. kim@example.net. 1 7200 900 1209600 60";

  private TestCluster cluster;
  private TestNode node;
  private ApiClient api;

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

  @Test
  void terraformDestroysAZoneWithParallelRequests() throws Exception {
    var zone = "terraform.test.";
    api.expect(
        201,
        "POST zones {'id':'','name':'terraform.test.','url':'','kind':'Native','dnssec':false,"
            + "'serial':0,'account':'admin','soa_edit_api':''}");
    assertEquals(List.of("SOA"), types(zone));
    assertEquals("", get(zone).get("soa_edit_api").getAsString());
    var creations = new ArrayList<String>();
    var deletions = new ArrayList<String>();
    for (int i = 0; i < 8; i++) {
      creations.add(rrset("REPLACE", "h" + i + "." + zone, "A", "192.0.2.1"));
      deletions.add(rrset("DELETE", "h" + i + "." + zone, "A"));
    }
    creations.addFirst(rrset("REPLACE", zone, "NS", "ns.example.net."));
    creations.addFirst(rrset("REPLACE", zone, "SOA", SOA));
    deletions.addFirst(rrset("DELETE", zone, "NS"));
    deletions.addFirst(rrset("DELETE", zone, "SOA"));

    patchInParallel(zone, creations);
    assertEquals(Optional.of(List.of("ns.example.net.")), node.query(zone, Type.NS));
    assertTrue(api.expect(200, "GET zones/" + zone).contains(" kim@example.net. "));
    long serial = serial(zone);
    patchInParallel(zone, deletions);

    assertEquals(List.of(), types(zone));
    assertTrue(serial(zone) > serial);
    assertEquals("", api.expect(200, "GET zones/" + zone + "/export"));
    assertEquals("[]", api.expect(200, "GET search-data?q=*swarmdns.invalid*").strip());
    api.expect(204, "DELETE zones/" + zone);
  }

  @Test
  void octoDnsAddsTheNameServersOfANewZoneLater() throws Exception {
    var zone = "octodns.test.";
    var address = rrset("REPLACE", "www." + zone, "A", "192.0.2.1");
    api.expect(404, patch(zone, address));
    api.expect(
        201,
        "POST zones {'name':'%s','kind':'master','masters':[],'nameservers':[],'rrsets':[%s],'soa_edit_api':'default','serial':0}"
            .formatted(zone, address));
    api.expect(200, "PUT zones/" + zone + "/notify");
    assertEquals(List.of("A", "SOA"), types(zone));
    assertTrue(node.answers("www." + zone, "192.0.2.1"));

    api.expect(204, patch(zone, rrset("EXTEND", zone, "NS", "ns.example.net.")));
    assertEquals(Optional.of(List.of("ns.example.net.")), node.query(zone, Type.NS));
    api.expect(204, patch(zone, rrset("PRUNE", zone, "NS", "NS.example.net.")));
    assertEquals(Optional.of(List.of()), node.query(zone, Type.NS));
  }

  @Test
  void poweradminSignsAZoneBeforeItHasNameServers() throws Exception {
    var zone = "poweradmin.test.";
    api.expect(201, "POST zones {'name':'poweradmin.test.','kind':'MASTER','nameservers':[]}");
    api.expect(204, patch(zone, rrset("REPLACE", zone, "SOA", SOA)));
    api.expect(204, "PUT zones/poweradmin.test {'kind':'MASTER','masters':[],'dnssec':'true'}");
    cluster.await(
        "the zone is signed", () -> !node.query(zone, Type.DNSKEY).orElse(List.of()).isEmpty());

    var server = patch(zone, rrset("REPLACE", zone, "NS", "ns.example.net."));
    cluster.await("signing has finished", () -> api.send(server).statusCode() == 204);
    assertEquals(List.of("SOA", "NS"), types(zone));
    assertEquals(Optional.of(List.of("ns.example.net.")), node.query(zone, Type.NS));
  }

  @Test
  void aPlaceholderGivesWayToARecordFromSwarmctl() throws Exception {
    api.expect(201, "POST zones {'name':'ctl.test.','kind':'Native'}");
    node.ctl("record", "add", "ctl.test", "@", "NS", "ns.example.net.").mustSucceed();

    assertEquals(Optional.of(List.of("ns.example.net.")), node.query("ctl.test.", Type.NS));
    assertTrue(api.expect(200, "GET zones/ctl.test./export").contains("3600\tIN\tNS"));
  }

  @Test
  void theOnlySoaAndNsRecordsCanBeDisabled() throws Exception {
    var zone = create("disabled.test.");
    long serial = serial(zone);
    var both = List.of(rrset("REPLACE", zone, "SOA", SOA), rrset("REPLACE", zone, "NS", "a.net."));
    var enable = patch(zone, both.toArray(String[]::new));

    api.expect(204, enable.replace("'disabled':false", "'disabled':'True'"));
    assertTrue(
        api.expect(200, "GET zones/" + zone)
            .contains("'records': [{'content': 'a.net.', 'disabled': true}], 'ttl': 300"));
    assertEquals(List.of(), types(zone + "?rrset_name=" + zone + "&include_disabled=false"));
    api.expect(204, enable);
    assertEquals(List.of("SOA", "NS"), types(zone + "?include_disabled=false"));
    assertEquals(serial + 2, serial(zone));
  }

  @Test
  void kindAndMastersCanBeSetInAnyOrder() throws Exception {
    var zone = create("kinds.test.");
    var edit = patch(zone, rrset("REPLACE", "www." + zone, "A", "192.0.2.1"));
    var masters = "['" + node.address() + ":1']";

    assertEquals("Slave []", put(zone, "{'kind':'Slave'}"));
    assertEquals("Slave " + masters, put(zone, "{'masters':" + masters + "}"));
    api.expect(422, edit);
    assertEquals("Native " + masters, put(zone, "{'kind':'Native'}"));
    api.expect(204, edit);
    assertEquals("Slave " + masters, put(zone, "{'kind':'Slave'}"));
    api.expect(422, edit);
    assertEquals("Slave []", put(zone, "{'masters':[]}"));
    assertTrue(node.answers("www." + zone, "192.0.2.1"));
    assertRejected(
        "Primary (a.net) is not an IP address", "PUT zones/" + zone + " {'masters':['a.net']}");
    assertRejected("is not a secondary domain", "PUT zones/" + zone + "/axfr-retrieve");
  }

  @Test
  void aSecondaryZoneNeedsNeitherMastersNorATransfer() throws Exception {
    var masters = "['" + node.address() + ":1']";
    api.expect(201, "POST zones {'name':'early.test.','kind':'Slave'}");
    api.expect(204, "PUT zones/early.test. {'presigned':true}");
    assertEquals(List.of(), types("early.test."));
    assertEquals("Slave " + masters, put("early.test.", "{'masters':" + masters + "}"));
    assertTrue(api.expect(200, "PUT zones/early.test./axfr-retrieve").contains("from primary"));

    api.expect(
        201,
        "POST zones {'name':'late.test.','kind':'Slave','account':'kim','masters':%s}"
            .formatted(masters));
    assertEquals("Master []", put("late.test.", "{'kind':'Master','masters':[]}"));
    assertEquals("kim", get("late.test.").get("account").getAsString());
    api.expect(204, patch("late.test.", rrset("EXTEND", "late.test.", "SOA", SOA)));
    assertEquals(List.of("SOA"), types("late.test."));
  }

  @Test
  void aConsumerZoneCanGetItsMastersLater() throws Exception {
    var masters = "['" + node.address() + ":1']";
    api.expect(201, "POST zones {'name':'consumer.test.','kind':'Consumer'}");

    assertEquals("Consumer " + masters, put("consumer.test.", "{'masters':" + masters + "}"));
    assertRejected(
        "name 'none' does not exist", "PUT zones/consumer.test. {'slave_tsig_key_ids':['none.']}");
    api.expect(204, "DELETE zones/consumer.test.");
  }

  @Test
  void onlyAnOwnerCanStoreMasters() throws Exception {
    var zone = create("editor.test.");
    var editor = ApiClient.of(cluster, node, "editor", "--level", "editor");

    editor.expect(403, "PUT zones/" + zone + " {'masters':['" + node.address() + ":1']}");
    editor.expect(403, "PUT zones/" + zone + " {'kind':'Slave'}");
    editor.expect(204, "PUT zones/" + zone + " {'kind':'Master','masters':[]}");
    var masters = "['" + node.address() + ":1']";
    put(zone, "{'kind':'Slave','masters':" + masters + "}");
    editor.expect(204, "PUT zones/" + zone + " {'kind':'Native'}");
    assertEquals("Native " + masters, put(zone, "{}"));
  }

  @Test
  void aRejectedPutKeepsTheRecords() throws Exception {
    var zone = create("whole.test.");
    var before = get(zone);
    assertRejected(
        "is a node of this cluster",
        "PUT zones/%s {'kind':'Slave','masters':['%s:%d'],'rrsets':[]}"
            .formatted(zone, node.address(), node.dns().getPort()));
    api.expect(201, "POST tsigkeys {'name':'whole'}");
    ApiClient.of(cluster, node, "whole", "--level", "editor")
        .expect(
            403,
            "PUT zones/%s {'master_tsig_key_ids':['whole.'],'rrsets':[%s]}"
                .formatted(zone, rrset("", zone, "SOA", SOA)));
    assertEquals(before, get(zone));
  }

  @Test
  void putReplacesAllRRsets() throws Exception {
    var zone = create("put.test.");
    api.expect(204, patch(zone, rrset("REPLACE", "old." + zone, "A", "192.0.2.1")));
    long serial = serial(zone);
    api.expect(204, "PUT zones/" + zone + " " + get(zone));
    assertEquals(serial, serial(zone));

    var mail = rrset("", zone, "MX", "10 a.net.") + "," + rrset("", zone, "MX", "20 b.net.");
    assertRejected("Must give SOA record", "PUT zones/%s {'rrsets':[%s]}".formatted(zone, mail));
    assertRejected(
        "Key 'account'",
        "PUT zones/%s {'account':7,'rrsets':[%s]}".formatted(zone, rrset("", zone, "SOA", SOA)));
    assertRejected("only to a new zone", "PUT zones/" + zone + " {'nameservers':['b.net.']}");
    api.expect(
        204, "PUT zones/%s {'rrsets':[%s,%s]}".formatted(zone, mail, rrset("", zone, "SOA", SOA)));
    assertEquals(List.of("MX", "SOA"), types(zone));
    assertEquals(2, node.query(zone, Type.MX).orElseThrow().size());
    assertEquals(serial + 1, serial(zone));
  }

  @Test
  void putKeepsTheCommentsOfTheRRsetsThatItDeletes() throws Exception {
    var zone = create("kept.test.");
    var address = rrset("REPLACE", zone, "A", "192.0.2.1");
    api.expect(204, patch(zone, address.replace("'ttl'", "'comments':[{'content':'c'}],'ttl'")));

    api.expect(204, "PUT zones/%s {'rrsets':[%s]}".formatted(zone, rrset("", zone, "SOA", SOA)));

    assertTrue(
        api.expect(200, "GET zones/" + zone).contains("'records': [], 'ttl': 0, 'type': 'A'"));
  }

  @Test
  void recordsAreInTheOrderOfPowerDnsAndCommentsInTheOrderSent() throws Exception {
    var zone = create("order.test.");
    api.expect(
        204,
        patch(
            zone,
            rrset("REPLACE", "az." + zone, "A", "192.0.2.1"),
            rrset("REPLACE", "ba." + zone, "AAAA", "2001:db8::1"),
            "{'name':'order.test.','type':'MX','ttl':5,'changetype':'REPLACE','records':["
                + "{'content':'10 spare.net.','disabled':true},{'content':'5 main.net.'}],"
                + "'comments':[{'content':'spare'},{'content':'main'}]}"));

    assertEquals(List.of("A", "AAAA", "MX", "SOA", "NS"), types(zone));
    var body = api.expect(200, "GET zones/" + zone);
    assertTrue(body.matches("(?s).*'spare'.*'main'.*'10 spare.net.'.*'5 main.net.'.*"), body);
  }

  @Test
  void invalidRecordsAreRejectedWithTheTextsOfPowerDns() throws Exception {
    var zone = create("odd.test.");
    var digest = "1 13 2 " + "ab".repeat(32);
    api.expect(
        204,
        patch(
            zone,
            rrset("REPLACE", "ns." + zone, "NS", "a.net."),
            rrset("REPLACE", "dname." + zone, "DNAME", "a.net."),
            rrset("REPLACE", "*.cname." + zone, "CNAME", "a.net."),
            rrset("REPLACE", zone, "TXT", "\\'(a)\\'"),
            rrset("REPLACE", zone, "MX", "0 .")));
    var before = get(zone);

    for (var line :
        List.of(
            "REPLACE||MX|10 mail@a.net.|IN MX: non-hostname content",
            "REPLACE|s.|SRV|0 0 1 a_b.net.|non-hostname content a_b.net.",
            "EXTEND||NS|-a.net.|non-hostname content",
            "REPLACE|http://www.|A|192.0.2.1|contains unsupported characters",
            "DELETE|a.*.|A|192.0.2.1|contains unsupported characters",
            "REPLACE||DS|" + digest + "|IN DS: is not allowed at apex",
            "REPLACE|s.|SOA|" + SOA + "|is only allowed at apex",
            "REPLACE|ns.|DNAME|a.net.|IN DNAME: Cannot have both NS and DNAME",
            "EXTEND|dname.|NS|a.net.|IN NS: Cannot have both NS and DNAME",
            "REPLACE||CNAME|a.net.|IN CNAME: Conflicts with pre-existing RRset",
            "REPLACE|*.cname.|A|192.0.2.1|IN A: Conflicts with pre-existing RRset",
            "EXTEND|*.cname.|CNAME|b.net.|only one such record allowed",
            "REPLACE||NS|" + PLACEHOLDER + "|reserved",
            "REPLACE||A|(192.0.2.1)|Invalid character '('",
            "REPLACE||OPT|9|invalid type given",
            "ADD||A|192.0.2.1|Changetype 'ADD' is not a valid value")) {
      var words = line.split("\\|", -1);
      assertRejected(words[4], patch(zone, rrset(words[0], words[1] + zone, words[2], words[3])));
    }
    assertRejected(
        "IN A: duplicate record with content",
        patch(zone, rrset("REPLACE", zone, "A", "192.0.2.1", "192.0.2.1")));
    var badContent = rrset("REPLACE", zone, "A", "x");
    assertRejected("out of zone", patch(zone, badContent, rrset("REPLACE", "other.test.", "A")));
    api.expect(404, patch("missing.test.", badContent));
    assertEquals(before, get(zone));
    assertRejected("unsupported characters", ApiClient.create("a,b.test."));
    assertRejected(
        "is not allowed at apex",
        "POST zones {'name':'ds.test.','kind':'Native','zone':'@ 60 DS " + digest + "'}");
  }

  @Test
  void metadataAllowsUnderscoresInHostNames() throws Exception {
    var zone = create("underscore.test.");
    api.expect(200, "PUT zones/" + zone + "/metadata/RFC1123-CONFORMANCE {'metadata':['0']}");

    api.expect(204, patch(zone, rrset("REPLACE", zone, "MX", "1 _a.net.")));
  }

  @Test
  void aNewZoneStartsAtTheGivenSerial() throws Exception {
    var request = "POST zones {'name':'%s','kind':'Native','serial':%d,'soa_edit_api':'%s'}";
    api.expect(201, request.formatted("ten.test.", 10, ""));
    api.expect(201, request.formatted("high.test.", 4_000_000_000L, "DEFAULT"));

    assertEquals(10, serial("ten.test."));
    assertEquals(4_000_000_001L, serial("high.test."));
    api.expect(204, patch("high.test.", rrset("REPLACE", "high.test.", "SOA", SOA)));
    assertEquals(4_000_000_002L, serial("high.test."));
  }

  @Test
  void existingInvalidDataCanBeDeleted() throws Exception {
    var zone = "imported.test.";
    api.expect(
        200,
        "PUT zones/%s/import @ 60 SOA %s\n@ 60 NS a.net.\na:b 60 A 192.0.2.1\n@ 60 MX 1 a_b.net.\n"
            .formatted(zone, SOA));
    api.expect(204, "PUT zones/" + zone + " " + get(zone));
    api.expect(
        204,
        patch(zone, rrset("DELETE", "a:b." + zone, "A"), rrset("PRUNE", zone, "MX", "1 a_b.net.")));

    assertFalse(types(zone).contains("A") || types(zone).contains("MX"));
  }

  private String create(String zone) throws Exception {
    api.expect(201, ApiClient.create(zone));
    return zone;
  }

  private static String rrset(String change, String name, String type, String... contents) {
    var records =
        Stream.of(contents)
            .map("{'content':'%s','disabled':false}"::formatted)
            .collect(Collectors.joining(","));
    return "{'name':'%s','type':'%s','ttl':300,'changetype':'%s','records':[%s]}"
        .formatted(name, type, change, records);
  }

  private static String patch(String zone, String... rrsets) {
    return "PATCH zones/" + zone + " {'rrsets':[" + String.join(",", rrsets) + "]}";
  }

  private void patchInParallel(String zone, List<String> rrsets) throws Exception {
    var requests = new ArrayList<Callable<String>>();
    rrsets.forEach(rrset -> requests.add(() -> api.expect(204, patch(zone, rrset))));
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (var response : threads.invokeAll(requests)) {
        assertEquals("", response.get());
      }
    }
  }

  /// Changes a zone's properties, and returns its kind and masters.
  private String put(String zone, String body) throws Exception {
    api.expect(204, "PUT zones/" + zone + " " + body);
    var fields = get(zone);
    return fields.get("kind").getAsString()
        + " "
        + fields.get("masters").toString().replace('"', '\'');
  }

  private JsonObject get(String zone) throws Exception {
    return JsonParser.parseString(api.send("GET zones/" + zone).body()).getAsJsonObject();
  }

  private long serial(String zone) throws Exception {
    return get(zone).get("serial").getAsLong();
  }

  private List<String> types(String zone) throws Exception {
    return get(zone).getAsJsonArray("rrsets").asList().stream()
        .map(rrset -> rrset.getAsJsonObject().get("type").getAsString())
        .toList();
  }

  private void assertRejected(String text, String request) throws Exception {
    var body = api.expect(422, request);
    assertTrue(body.contains(text), () -> request + ": " + body);
  }
}
