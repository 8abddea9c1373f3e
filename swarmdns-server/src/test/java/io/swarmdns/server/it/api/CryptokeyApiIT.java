package io.swarmdns.server.it.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.swarmdns.server.it.ApiClient;
import io.swarmdns.server.it.SignedZoneCopy;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.server.signing.ValidatingResolver;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.TestZoneFile;
import io.swarmdns.testkit.time.Poll;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.DSRecord;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/// Tests the DNSSEC part of the PowerDNS API on one node. Each test has its own zone.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // initialized by start()
final class CryptokeyApiIT {
  /// The example key of RFC 6605 §6.1, which has the key tag 55648.
  private static final String PRIVATE_KEY =
      "Private-key-format: v1.2\\nAlgorithm: 13 (ECDSAP256SHA256)\\n"
          + "PrivateKey: GU6SnQ/Ou+xC5RumuIUIuJZteXT2z0O/ok1s38Et6mQ=\\n";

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

  private JsonObject json(int status, String line) throws Exception {
    var response = api.send(line);
    assertEquals(status, response.statusCode(), response::body);
    return JsonParser.parseString(response.body()).getAsJsonObject();
  }

  private void assertRejected(String error, String line) throws Exception {
    var text = json(422, line).get("error").getAsString();
    assertTrue(text.contains(error), text);
  }

  private static String fields(JsonObject object, String names) {
    return Stream.of(names.split(" ", -1))
        .map(name -> object.get(name).getAsString())
        .collect(Collectors.joining(" "));
  }

  private void awaitRecord(String zone, int type, String rdata) throws Exception {
    cluster.await(
        zone + " has " + rdata,
        () ->
            node.query(zone, type)
                .orElse(List.of())
                .toString()
                .toLowerCase(Locale.ROOT)
                .contains(rdata));
  }

  @Test
  void keysAreAddedChangedAndDeletedOneByOne() throws Exception {
    var zone = "zones/keys.test.";
    api.expect(201, ApiClient.create("keys.test."));
    var ksk =
        json(201, "POST " + zone + "/cryptokeys {'keytype':'ksk','content':'" + PRIVATE_KEY + "'}");
    assertEquals("55648 false true csk 256", fields(ksk, "id active published keytype bits"));
    assertEquals("false", fields(json(200, "GET " + zone), "dnssec"));
    api.expect(204, "PUT " + zone + "/cryptokeys/55648 {'active':true,'published':false}");
    api.expect(204, "PUT " + zone + " {'nsec3param':'1 0 0 -'}");
    assertEquals("true 1 0 0 -", fields(json(200, "GET " + zone), "dnssec nsec3param"));
    api.expect(204, "PUT " + zone + "/cryptokeys/55648 {'active':false}");
    assertRejected(
        "already has this key",
        "POST " + zone + "/cryptokeys {'keytype':'zsk','privatekey':'" + PRIVATE_KEY + "'}");

    var rsa = json(201, "POST " + zone + "/cryptokeys {'keytype':'zsk','algorithm':8,'bits':1024}");
    assertEquals("RSASHA256 1024 256", fields(rsa, "algorithm bits flags"));
    var zsk = json(201, "POST " + zone + "/cryptokeys {'keytype':'zsk','active':true}");
    assertEquals("csk 256", fields(zsk, "keytype flags"));
    assertEquals("true", fields(json(200, "GET " + zone), "dnssec"));
    api.expect(204, "PUT " + zone + "/cryptokeys/55648 {'active':true}");
    assertEquals(
        "ksk true", fields(json(200, "GET " + zone + "/cryptokeys/55648"), "keytype active"));
    assertTrue(node.ctl("dnssec", "status", "keys.test").mustSucceed().contains("MANUAL KEYS"));

    api.expect(204, "DELETE " + zone + "/cryptokeys/" + rsa.get("id"));
    api.expect(404, "DELETE " + zone + "/cryptokeys/" + rsa.get("id"));
    assertFalse(node.ctl("dnssec", "automatic", "keys.test").mustSucceed().contains("MANUAL KEYS"));
    assertEquals(
        "zsk", fields(json(200, "GET " + zone + "/cryptokeys/" + zsk.get("id")), "keytype"));
    api.expect(204, "DELETE " + zone + "/cryptokeys/55648");
    api.expect(204, "DELETE " + zone + "/cryptokeys/" + zsk.get("id"));
    assertEquals("[]", api.expect(200, "GET " + zone + "/cryptokeys").strip());
    assertEquals("false", fields(json(200, "GET " + zone), "dnssec"));
  }

  @Test
  void aNewZoneDoesNotInheritInactiveKeys() throws Exception {
    api.expect(201, ApiClient.create("resold.test."));
    var key = json(201, "POST zones/resold.test./cryptokeys {'algorithm':'rsasha256'}");
    assertEquals("257 2048", fields(key, "flags bits"), "keytype and bits have defaults");
    api.expect(204, "DELETE zones/resold.test.");
    api.expect(201, ApiClient.create("resold.test."));
    assertEquals("[]", api.expect(200, "GET zones/resold.test./cryptokeys").strip());
  }

  @Test
  void invalidRequestsAreRejected() throws Exception {
    api.expect(201, ApiClient.create("invalid.test."));
    var add = "POST zones/invalid.test./cryptokeys ";
    assertRejected("Invalid keytype", add + "{'keytype':'key'}");
    assertRejected("'bits' must be a positive integer value", add + "{'keytype':'ksk','bits':-6}");
    assertRejected("Unknown algorithm: x", add + "{'keytype':'ksk','algorithm':'x'}");

    assertRejected("does not support the given bit size", add + "{'keytype':'ksk','bits':384}");
    assertRejected("Key could not be parsed", add + "{'keytype':'ksk','content':'x'}");
    assertRejected("Either you submit", add + "{'keytype':'ksk','content':'x','bits':256}");
    var put = "PUT zones/invalid.test. ";
    assertRejected("zone is not DNSSEC secured", put + "{'nsec3param':'1 0 0 -'}");
    assertRejected("at most 100 iterations", put + "{'dnssec':true,'nsec3param':'1 0 101 -'}");
    assertRejected("are invalid", put + "{'dnssec':true,'nsec3param':'1 0 0 abc'}");
    assertRejected("'presigned' cannot be set to true", put + "{'presigned':true}");
    assertRejected(
        "must list the digest types",
        "PUT zones/invalid.test./metadata/PUBLISH-CDS {'metadata':['9']}");
    api.expect(204, put + "{'presigned':false,'nsec3param':'','dnssec':false}");
    assertEquals("[]", api.expect(200, "GET zones/invalid.test./cryptokeys").strip());
  }

  @Test
  void metadataSelectsTheCdsRecords() throws Exception {
    var zone = "zones/cds.test.";
    api.expect(201, ApiClient.create("cds.test."));
    api.expect(200, "PUT " + zone + "/metadata/PUBLISH-CDS {'metadata':['4']}");
    var key = json(201, "POST " + zone + "/cryptokeys {'keytype':'csk','active':true}");
    assertEquals(key.getAsJsonArray("ds").get(1).getAsString(), fields(key, "cds"));
    awaitRecord("cds.test.", Type.CDS, fields(key, "cds"));
    cluster.await(
        "there is no CDNSKEY record",
        () -> node.query("cds.test.", Type.CDNSKEY).filter(List::isEmpty).isPresent());
    api.expect(200, "PUT " + zone + "/metadata/PUBLISH-CDS {'metadata':['0']}");
    api.expect(200, "PUT " + zone + "/metadata/PUBLISH-CDNSKEY {'metadata':['0']}");
    awaitRecord("cds.test.", Type.CDS, "0 0 0 00");
    awaitRecord("cds.test.", Type.CDNSKEY, "0 3 0 aa==");

    // The signer's records stay hidden, and edits succeed, until these records have been removed.
    api.expect(204, "PUT " + zone + "/cryptokeys/" + key.get("id") + " {'active':false}");
    assertFalse(api.expect(200, "GET " + zone).contains("'CDS'"));
    assertFalse(api.expect(200, "GET " + zone + "/export").contains("CDS"));
    api.expect(204, ApiClient.replace("cds.test.", "www", "A", "192.0.2.1"));
  }

  @Test
  void aZoneWithASaltValidatesAfterEachChange(@TempDir Path home) throws Exception {
    var kind = ValidatingResolver.Kind.UNBOUND;
    kind.program().assumeInstalled();
    var origin = "salt.test.";
    var zone = "zones/" + origin;
    api.expect(201, ApiClient.create(origin));
    api.expect(200, "PUT " + zone + "/metadata/ALLOW-AXFR-FROM {'metadata':['127.0.0.0/8']}");
    var ksk = json(201, "POST " + zone + "/cryptokeys {'keytype':'ksk','active':true}");
    api.expect(201, "POST " + zone + "/cryptokeys {'keytype':'zsk','active':true}");
    var ds =
        (DSRecord)
            Record.fromString(
                Name.fromString(origin),
                Type.DS,
                DClass.IN,
                0,
                ksk.getAsJsonArray("ds").get(1).getAsString(),
                Name.root);
    for (var parameters : List.of("1 0 0 ab", "1 0 5 aabbccdd")) {
      api.expect(204, "PUT " + zone + " {'nsec3param':'" + parameters + "'}");
      assertEquals(parameters, fields(json(200, "GET " + zone), "nsec3param"));
      api.expect(204, ApiClient.replace(origin, "before" + parameters.length(), "A", "192.0.2.1"));
      awaitRecord(origin, Type.NSEC3PARAM, parameters);
      api.expect(204, ApiClient.replace(origin, "*.after" + parameters.length(), "A", "192.0.2.1"));
      SignedZoneCopy.from(node.dns(), origin).validate(List.of(ds), new HashSet<>());
    }

    var anchors =
        SignedZoneCopy.from(node.dns(), origin).keys().stream()
            .filter(key -> key.getFlags() == 257)
            .toList();
    var zones = List.of(new TestZoneFile(origin, home.resolve("unused")));
    try (var resolver =
        RunningServer.start(
            new ValidatingResolver(kind, node.dns(), anchors), home, FreePort.choose(), zones)) {
      assertSecure(resolver, "missing." + origin, Rcode.NXDOMAIN);
      assertSecure(resolver, "after14." + origin, Rcode.NOERROR);
      assertSecure(resolver, "wild.after14." + origin, Rcode.NOERROR);
    }
  }

  private static void assertSecure(RunningServer resolver, String name, int rcode)
      throws Exception {
    var client = new SimpleResolver(resolver.address());
    client.setTimeout(Poll.TIMEOUT);
    client.setTCP(true);
    client.setEDNS(0, 0, ExtendedFlags.DO);
    var answer =
        client.send(Message.newQuery(Record.newRecord(Name.fromString(name), Type.A, DClass.IN)));
    assertEquals(rcode, answer.getRcode(), answer::toString);
    assertTrue(answer.getHeader().getFlag(Flags.AD), answer::toString);
  }
}
