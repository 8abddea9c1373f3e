package io.swarmdns.server.it.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.swarmdns.server.it.ApiClient;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Type;

/// Sends the requests of PowerDNS clients that Debian does not package, and checks the parts of the
/// responses that each client depends on. The requests keep the clients' peculiarities: empty and
/// unknown fields, numbers as strings, and zone IDs without the final dot.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // initialized by start()
final class PowerDnsClientsIT {

  private static final String DIGEST = "0123456789abcdef".repeat(4);

  private TestCluster cluster;
  private TestNode node;
  private ApiClient api;

  @BeforeAll
  void start() throws Exception {
    cluster = new TestCluster().inProcess();
    cluster.configure(ApiClient.CONFIGURATION);
    node = cluster.found("n1");
    api = ApiClient.of(cluster, node, "clients", "--level", "owner");
  }

  @AfterAll
  void stop() throws Exception {
    try (var _ = cluster) {
      assertTrue(
          node == null || !Files.readString(node.log()).contains(" ERROR "), () -> cluster.logs());
    }
  }

  /// The provider mmianl/powerdns 2.4. Its plan is empty only if every value reads back as written.
  /// Terraform creates and destroys the resources of a zone concurrently, in no particular order.
  @Test
  void terraformAppliesPlansNothingAndDestroys() throws Exception {
    var records =
        List.of(
            new TerraformRecord("tf.test.", "NS", "ns1.tf.test."),
            new TerraformRecord("ns1.tf.test.", "A", "192.0.2.53"),
            new TerraformRecord("tf.test.", "HTTPS", "1 . alpn=h2,h3 ipv4hint=192.0.2.53"),
            new TerraformRecord("_443._tcp.tf.test.", "TLSA", "3 1 1 " + DIGEST),
            new TerraformRecord("child.tf.test.", "DS", "12345 13 2 " + DIGEST),
            new TerraformRecord("child.tf.test.", "NS", "ns.example.net."));
    var soa = new TerraformRecord("tf.test.", "SOA", "ns1.tf.test. h.tf.test. 0 7200 900 86400 60");
    var all = Stream.concat(Stream.of(soa), records.stream()).toList();
    api.expect(200, "GET /api/v1/servers");
    api.expect(201, terraformZone("tf.test.", "'kind':'Native'"));
    sendConcurrently(all.stream().map(TerraformRecord::create).toList());
    api.expect(204, "PUT zones/tf.test. {'name':'tf.test.','kind':'Master','account':'ops'}");

    var zone = object("zones/tf.test.?rrsets=true");
    assertFields("{'id':'tf.test.','kind':'Master','account':'ops','soa_edit_api':''}", zone);
    for (var record : records) {
      assertEquals(List.of(record.content()), contents(zone, record.name(), record.type()));
    }
    assertEquals(
        List.of("ns1.tf.test. h.tf.test. " + zone.get("serial") + " 7200 900 86400 60"),
        contents(zone, "tf.test.", "SOA"));
    awaitAnswer("tf.test.", Type.NS, "ns1.tf.test.");

    sendConcurrently(all.stream().map(TerraformRecord::destroy).toList());
    api.expect(204, "DELETE zones/tf.test.");
    cluster.await("the zone is gone", () -> node.rcode("tf.test.") == Rcode.REFUSED);
  }

  /// The provider's records are a set, and its comments are an unrelated list.
  @Test
  void terraformReadsCommentsInTheOrderWritten() throws Exception {
    api.expect(201, terraformZone("notes.test.", "'kind':'Native'"));
    api.expect(
        204,
        """
        PATCH zones/notes.test. {'rrsets':[{'name':'notes.test.','type':'A','changetype':'REPLACE',
          'ttl':300,'records':[
            {'name':'notes.test.','type':'A','content':'192.0.2.2','ttl':300,'disabled':false,'set-ptr':false},
            {'name':'notes.test.','type':'A','content':'192.0.2.1','ttl':300,'disabled':false,'set-ptr':false}],
          'comments':[{'content':'web servers','account':''},{'content':'ask ops','account':''}]}]}
        """);

    var rrset = rrset(object("zones/notes.test."), "notes.test.", "A").orElseThrow();
    assertEquals(List.of("web servers", "ask ops"), values(rrset.get("comments"), "content"));
  }

  @Test
  void terraformManagesCatalogsSecondaryZonesAndMetadata() throws Exception {
    var member = "'kind':'Master','catalog':'catalog.test.'";
    var secondary = "'kind':'Slave','masters':['" + node.address() + ":9']";
    var metadata = "{'kind':'ALLOW-AXFR-FROM','metadata':['192.0.2.0/24','198.51.100.1']}";
    api.expect(201, terraformZone("catalog.test.", "'kind':'Producer'"));
    api.expect(201, terraformZone("member.test.", member));
    api.expect(201, terraformZone("secondary.test.", secondary));
    api.expect(200, "PUT zones/member.test./metadata/ALLOW-AXFR-FROM " + metadata);

    assertFields("{'kind':'Producer','account':'admin'}", object("zones/catalog.test."));
    assertFields("{" + member + "}", object("zones/member.test."));
    assertFields("{" + secondary + "}", object("zones/secondary.test."));
    assertFields(metadata, metadata("member.test.", "ALLOW-AXFR-FROM").orElseThrow());

    api.expect(204, "DELETE zones/member.test./metadata/ALLOW-AXFR-FROM");
    for (var zone : List.of("member.test.", "catalog.test.", "secondary.test.")) {
      api.expect(204, "DELETE zones/" + zone);
      api.expect(404, "GET zones/" + zone);
    }
  }

  /// octodns-powerdns 1.2. It tries PATCH first, and creates the zone after status 404. It would
  /// plan to delete a placeholder NS record, and it does not split long TXT strings.
  @Test
  void octoDnsCreatesAZoneAndReadsBackOnlyItsOwnRecords() throws Exception {
    var text = "\"v=DKIM1\\; p=" + "A".repeat(400) + "\"";
    var rrsets =
        """
        [{'name':'www.octo.test.','type':'A','ttl':3600,'changetype':'REPLACE',
          'records':[{'content':'192.0.2.80','disabled':false}]},
         {'name':'k._domainkey.octo.test.','type':'TXT','ttl':3600,'changetype':'REPLACE',
          'records':[{'content':%s,'disabled':false}]}]
        """
            .formatted(new JsonPrimitive(text));
    var version = object("/api/v1/servers/localhost").get("version").getAsString();
    assertTrue(version.matches("\\d+\\.\\d+\\.\\d+"), version);
    api.expect(404, "PATCH zones/octo.test. {'rrsets':" + rrsets + "}");
    api.expect(
        201,
        """
        POST zones {'name':'octo.test.','kind':'master','masters':[],'nameservers':[],'rrsets':%s,
          'soa_edit_api':'default','serial':0}
        """
            .formatted(rrsets));
    api.expect(200, "PUT zones/octo.test./notify");

    var zone = object("zones/octo.test.");
    assertEquals(Optional.empty(), rrset(zone, "octo.test.", "NS"));
    assertEquals(List.of(text), contents(zone, "k._domainkey.octo.test.", "TXT"));
    awaitAnswer("www.octo.test.", Type.A, "192.0.2.80");

    api.expect(
        204,
        """
        PATCH zones/octo.test. {'rrsets':[
          {'name':'www.octo.test.','type':'A','ttl':3600,'changetype':'DELETE',
           'records':[{'content':'192.0.2.80','disabled':false}]},
          {'name':'octo.test.','type':'NS','ttl':3600,'changetype':'REPLACE',
           'records':[{'content':'ns1.example.net.','disabled':false}]},
          {'name':'www.octo.test.','type':'CNAME','ttl':3600,'changetype':'REPLACE',
           'records':[{'content':'example.net.','disabled':false}]}]}
        """);
    awaitAnswer("octo.test.", Type.NS, "ns1.example.net.");
    awaitAnswer("www.octo.test.", Type.CNAME, "example.net.");
  }

  /// The collection kpfleming.powerdns_auth 25.2. It reports a change unless each list reads back
  /// as written, and it always adds SOA-EDIT-DNSUPDATE to a play's metadata.
  @Test
  void ansibleFindsItsZoneAndMetadataUnchanged() throws Exception {
    var metadata =
        Map.of(
            "ALLOW-AXFR-FROM", "['198.51.100.1','192.0.2.0/24']",
            "ALSO-NOTIFY", "['" + node.address() + ":9']",
            "TSIG-ALLOW-DNSUPDATE", "['transfer']",
            "SOA-EDIT-DNSUPDATE", "['DEFAULT']");
    api.expect(201, "POST tsigkeys {'name':'transfer','algorithm':'hmac-sha256'}");
    assertEquals(List.of("transfer"), values(get("tsigkeys"), "name"));
    assertEquals(List.of(), values(get("zones?zone=play.test."), "id"));
    api.expect(201, ansibleZone("play.test.", "['transfer.']"));
    for (var entry : metadata.entrySet()) {
      var path = "zones/play.test./metadata/" + entry.getKey();
      api.expect(200, "PUT " + path + " {'metadata':" + entry.getValue() + "}");
    }

    assertEquals(List.of("play.test."), values(get("zones?zone=play.test."), "id"));
    assertFields(
        "{'kind':'Master','masters':[],'master_tsig_key_ids':['transfer.'],'soa_edit_api':'DEFAULT'}",
        object("zones/play.test.?rrsets=false"));
    for (var entry : metadata.entrySet()) {
      assertFields(
          "{'metadata':" + entry.getValue() + "}",
          metadata("play.test.", entry.getKey()).orElseThrow());
    }

    api.expect(204, "PUT zones/play.test. {'soa_edit_api':'INCREASE','master_tsig_key_ids':[]}");
    api.expect(204, "DELETE zones/play.test./metadata/ALSO-NOTIFY");
    assertEquals(Optional.empty(), metadata("play.test.", "ALSO-NOTIFY"));
    api.expect(
        204,
        """
        PATCH zones/play.test. {'rrsets':[
          {'name':'mail.play.test.','type':'A','ttl':3600,'changetype':'DELETE','records':null}]}
        """);
    assertEquals(Optional.empty(), rrset(object("zones/play.test."), "mail.play.test.", "A"));
    api.expect(204, "DELETE zones/play.test.");
    api.expect(204, "DELETE tsigkeys/transfer.");
  }

  /// The collection lists the keys after each change. The imported key is from RFC 8080 §6.1.
  @Test
  void ansibleGeneratesImportsAndDeletesKeys() throws Exception {
    var keys = "zones/keys.test./cryptokeys";
    var dnskey = "257 3 15 l02Woi0iS8Aa25FQkUd9RMzZHJpBoRQwAQEX1SxZJA4=";
    var privateKey =
        "Private-key-format: v1.2\\nAlgorithm: 15 (ED25519)\\n"
            + "PrivateKey: ODIyNjAzODQ2MjgwODAxMjI2NDUxOTAyMDQxNDIyNjI=\\n";
    api.expect(201, ansibleZone("keys.test.", "[]"));
    var generated =
        addKey(keys, "{'keytype':'csk','active':true,'published':true,'algorithm':'ed25519'}");
    var imported =
        addKey(
            keys,
            "{'keytype':'ksk','active':false,'published':true,'dnskey':'%s','privatekey':'%s'}"
                .formatted(dnskey, privateKey));
    assertFields("{'keytype':'csk','active':true,'algorithm':'ED25519'}", object(generated));
    assertFields("{'active':false,'dnskey':'" + dnskey + "'}", object(imported));
    // The collection deletes metadata that its play does not mention.
    assertEquals(Optional.empty(), metadata("keys.test.", "PUBLISH-CDS"));

    api.expect(204, "PUT " + imported + " {'active':true,'published':true}");
    assertEquals(List.of("true", "true"), values(get(keys), "active"));
    api.expect(204, "DELETE " + imported);
    api.expect(204, "DELETE " + generated);
    assertEquals(List.of(), values(get(keys), "id"));
  }

  /// poweradmin 4.4. It reads the zone right after signing or unsigning, to verify the result.
  @Test
  void poweradminSignsAndUnsignsAZone() throws Exception {
    createPoweradminZone("panel.test");
    api.expect(204, poweradminRecord("panel.test", "NS", "ns1.example.net."));
    assertTrue(
        objects(get("config"))
            .filter(setting -> setting.get("name").getAsString().endsWith("-dnssec"))
            .anyMatch(setting -> !setting.get("value").getAsString().equals("no")));

    var keys = "zones/panel.test/cryptokeys";
    api.expect(204, "PUT zones/panel.test {'dnssec':true}");
    assertFields("{'dnssec':true}", object("zones/panel.test"));
    var first = objects(get(keys)).findFirst().orElseThrow();
    assertFields("{'keytype':'csk','bits':256,'algorithm':'ECDSAP256SHA256','active':true}", first);
    assertFalse(first.getAsJsonArray("ds").isEmpty());
    awaitAnswer("panel.test.", Type.DNSKEY, first.get("dnskey").getAsString());

    var second = addKey(keys, "{'keytype':'zsk','bits':256,'algorithm':'ecdsa256'}");
    assertFields("{'active':false}", object(second));
    for (var state : List.of("{'active':true}", "{'active':false}")) {
      api.expect(204, "PUT " + second + " " + state);
      assertFields(state, object(second));
    }
    api.expect(204, "DELETE " + second);

    api.expect(204, "PUT zones/panel.test {'dnssec':false}");
    assertFields("{'dnssec':false}", object("zones/panel.test"));
  }

  @Test
  void poweradminSetsTheKindBeforeThePrimaryServer() throws Exception {
    var masters = "'masters':['" + node.address() + ":9']";
    createPoweradminZone("kind.test");

    api.expect(204, "PUT zones/kind.test. {'kind':'SLAVE'}");
    assertFields("{'kind':'Slave','masters':[]}", object("zones/kind.test."));
    api.expect(204, "PUT zones/kind.test. {" + masters + "}");
    assertFields("{'kind':'Slave'," + masters + "}", object("zones/kind.test."));
    api.expect(204, "PUT zones/kind.test. {'kind':'NATIVE','masters':[]}");
    assertFields("{'kind':'Native','masters':[]}", object("zones/kind.test."));
  }

  /// PowerDNS-Admin sorts records as text, and pairs them with comments by position.
  @Test
  void powerDnsAdminFindsEachCommentNextToItsRecord() throws Exception {
    api.expect(
        201,
        """
        POST zones {'name':'admin.test.','kind':'native','masters':[],'nameservers':[],
          'soa_edit_api':'DEFAULT','account':null}
        """);
    api.expect(
        204,
        """
        PATCH zones/admin.test {'rrsets':[{'name':'www.admin.test.','type':'A','ttl':300,
          'records':[{'content':'192.0.2.10','disabled':false},
            {'content':'192.0.2.100','disabled':true},{'content':'192.0.2.9','disabled':false}],
          'comments':[{'content':'','account':''},
            {'content':'retired','account':''},{'content':'main','account':''}],
          'changetype':'REPLACE'}]}
        """);

    var rrset = rrset(object("zones/admin.test"), "www.admin.test.", "A").orElseThrow();
    assertEquals(
        List.of("192.0.2.10", "192.0.2.100", "192.0.2.9"), values(rrset.get("records"), "content"));
    assertEquals(List.of("", "retired", "main"), values(rrset.get("comments"), "content"));
  }

  private record TerraformRecord(String name, String type, String content) {

    String create() {
      return """
      PATCH zones/tf.test. {'rrsets':[{'name':'%s','type':'%s','changetype':'REPLACE','ttl':300,
        'records':[{'name':'','type':'','content':'%s','ttl':300,'disabled':false,'set-ptr':false}]}]}
      """
          .formatted(name, type, content);
    }

    String destroy() {
      return "PATCH zones/tf.test. {'rrsets':[{'name':'%s','type':'%s','changetype':'DELETE','ttl':0}]}"
          .formatted(name, type);
    }
  }

  private static String terraformZone(String name, String fields) {
    return """
    POST zones {'id':'','name':'%s','url':'',%s,'dnssec':false,'serial':0,'account':'admin',
      'soa_edit_api':''}
    """
        .formatted(name, fields);
  }

  private static String ansibleZone(String name, String transferKeys) {
    return """
    POST zones?rrsets=false {'name':'%1$s','kind':'Master','nameservers':[],'rrsets':[
      {'name':'%1$s','type':'SOA','ttl':'86400','records':[
        {'disabled':false,'content':'ns1.example.net. h.example.net. 1 86400 7200 3600000 172800'}]},
      {'name':'%1$s','type':'NS','ttl':'86400','records':[{'disabled':false,'content':'ns1.example.net.'}]},
      {'name':'mail.%1$s','type':'A','ttl':'3600','records':[{'disabled':false,'content':'192.0.2.25'}]}],
      'master_tsig_key_ids':%2$s,'soa_edit_api':'DEFAULT'}
    """
        .formatted(name, transferKeys);
  }

  private void createPoweradminZone(String name) throws Exception {
    var soa = "ns1.example.net. hostmaster.example.net. 2026010100 28800 7200 604800 86400";
    api.expect(404, "GET zones/" + name + ".");
    api.expect(201, "POST zones {'name':'" + name + ".','kind':'MASTER','nameservers':[]}");
    api.expect(204, poweradminRecord(name, "SOA", soa));
    assertFields("{'result':'Rectified'}", send(200, "PUT zones/" + name + "/rectify"));
  }

  private static String poweradminRecord(String zone, String type, String content) {
    return """
    PATCH zones/%1$s. {'rrsets':[{'name':'%1$s.','type':'%2$s','ttl':86400,'changetype':'REPLACE',
      'records':[{'content':'%3$s','disabled':false}]}]}
    """
        .formatted(zone, type, content);
  }

  /// Adds a key and returns its path.
  private String addKey(String keys, String body) throws Exception {
    return keys + "/" + send(201, "POST " + keys + " " + body).getAsJsonObject().get("id");
  }

  private void sendConcurrently(List<String> requests) throws Exception {
    try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
      var responses =
          requests.stream().map(line -> executor.submit(() -> api.expect(204, line))).toList();
      for (var response : responses) {
        response.get();
      }
    }
  }

  private void awaitAnswer(String owner, int type, String rdata) throws Exception {
    cluster.await(
        owner + " has the record " + rdata,
        () -> node.query(owner, type).equals(Optional.of(List.of(rdata))));
  }

  private JsonElement send(int status, String line) throws Exception {
    var response = api.send(line);
    assertEquals(status, response.statusCode(), () -> line + ": " + response.body());
    return JsonParser.parseString(response.body());
  }

  private JsonElement get(String path) throws Exception {
    return send(200, "GET " + path);
  }

  private JsonObject object(String path) throws Exception {
    return get(path).getAsJsonObject();
  }

  private Optional<JsonObject> metadata(String zone, String kind) throws Exception {
    return objects(get("zones/" + zone + "/metadata"))
        .filter(entry -> entry.get("kind").getAsString().equals(kind))
        .findFirst();
  }

  private static Optional<JsonObject> rrset(JsonObject zone, String name, String type) {
    return objects(zone.get("rrsets"))
        .filter(rrset -> rrset.get("name").getAsString().equals(name))
        .filter(rrset -> rrset.get("type").getAsString().equals(type))
        .findFirst();
  }

  private static List<String> contents(JsonObject zone, String name, String type) {
    return values(rrset(zone, name, type).orElseThrow().get("records"), "content");
  }

  private static Stream<JsonObject> objects(JsonElement array) {
    return array.getAsJsonArray().asList().stream().map(JsonElement::getAsJsonObject);
  }

  private static List<String> values(JsonElement array, String field) {
    return objects(array).map(object -> object.get(field).getAsString()).toList();
  }

  /// Asserts that an object has the expected fields, and ignores its other fields.
  private static void assertFields(String expected, JsonElement actual) {
    for (var field : JsonParser.parseString(expected).getAsJsonObject().entrySet()) {
      assertEquals(
          field.getValue(),
          actual.getAsJsonObject().get(field.getKey()),
          () -> field.getKey() + " of " + actual);
    }
  }
}
