package io.swarmdns.server.it.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.swarmdns.admin.LoopbackSecondary;
import io.swarmdns.server.it.ApiClient;
import io.swarmdns.server.it.SignedUpdate;
import io.swarmdns.server.it.SignedZoneCopy;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.DSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Uses the features of the HTTP API together, through a node that does not hold the zones, and
/// checks them again after each event in the life of a cluster.
@Tag("long")
@SuppressWarnings("NullAway.Init") // initialized by start()
final class ApiCombinationsIT {
  private static final String SIGNED = "signed.test.";
  private static final String SECONDARY = "secondary.test.";
  private static final String CATALOG = "catalog.test.";
  private static final String SECRET = "MDEyMzQ1Njc4OTAxMjM0NQ==";
  private static final String SOA = "ns.example.net. kim.example.net. 1 7200 900 1209600 60";
  private static final String NSEC3 = "1 0 2 abcd";

  /// Repeats the steps that depend on the order in which the nodes apply a change.
  private static final int ROUNDS = 5;

  private TestCluster cluster;
  private LoopbackSecondary notified;
  private List<TestNode> nodes;

  /// A node that holds the zones. The API is used on another node.
  private TestNode holder;

  private TestNode outsider;
  private ApiClient api;

  /// The API of a separate cluster, which is the primary server for secondary zones.
  private ApiClient primary;

  private String masters;
  private int changes;

  @Test
  void theFeaturesWorkTogether(@TempDir Path home) throws Exception {
    try (var started = new TestCluster().inProcess();
        var secondary = new LoopbackSecondary(0, Optional.empty())) {
      cluster = started;
      notified = secondary;
      start();
      for (int round = 0; round < ROUNDS; round++) {
        createAndDestroyLikeTerraform();
        convertAndDeleteReadOnlyZones();
      }
      createSignedZones();
      assertFeaturesWork();
      mergeAndListAsAnInvitedEditor();
      copyAsPresignedZone();
      deleteAndUndelete();
      restartEachNode();
      assertFeaturesWork();
      for (var group : List.of("0", "1")) {
        for (var zone : List.of(SIGNED, SECONDARY, CATALOG)) {
          cluster.await(
              zone + " has moved", () -> outsider.ctl("zone", "move", zone, group).code() == 0);
        }
        assertFeaturesWork();
      }
      rejectChangesWithoutALeader();
      restore(home);
      assertFeaturesWork();
    }
  }

  private void start() throws Exception {
    cluster.configure(ApiClient.CONFIGURATION);
    var first = cluster.found("n1");
    nodes = List.of(first, cluster.join(first, "n2"), cluster.join(first, "n3"));
    cluster.awaitStable();
    first.ctl("group", "spread", "1", "--copies", "2").mustSucceed();
    cluster.await("two nodes hold group 1", () -> holders(first).size() == 2);
    var holders = holders(first);
    holder = holders.getFirst();
    outsider = nodes.stream().filter(node -> !holders.contains(node)).findFirst().orElseThrow();
    api = ApiClient.of(cluster, outsider, "all", "--level", "owner");

    var other = cluster.found("primary");
    primary = ApiClient.of(cluster, other, "all", "--level", "owner");
    primary.expect(201, ApiClient.create(SECONDARY));
    primary.expect(200, metadata(SECONDARY, "ALLOW-AXFR-FROM", "127.0.0.0/8"));
    masters = "'masters':['%s:%d']".formatted(other.address(), other.dns().getPort());
  }

  /// Returns the nodes that hold group 1, or none until all of them are ready.
  private List<TestNode> holders(TestNode at) {
    var group =
        Pattern.compile("\"group\":1,\"zones\":\\d+,\"nodes\":\\[([^]]*)],\"not_ready\":\\[]")
            .matcher(at.ctl("group", "list", "-o", "json").text());
    var names = group.find() ? group.group(1) : "";
    return nodes.stream().filter(node -> names.contains(node.name())).toList();
  }

  private void createAndDestroyLikeTerraform() throws Exception {
    var zone = "terraform.test.";
    api.expect(201, "POST zones {'name':'terraform.test.','kind':'Native'}");
    assertFalse(api.at(holder).expect(200, "GET zones/" + zone).contains("'NS'"));
    api.expect(204, apex(zone, "REPLACE", "SOA", SOA));
    api.at(holder).expect(204, apex(zone, "EXTEND", "NS", "ns.example.net."));
    awaitRecords(zone, Type.NS, "ns.example.net.");
    api.expect(204, apex(zone, "DELETE", "SOA", SOA));
    api.expect(204, apex(zone, "DELETE", "NS", "ns.example.net."));
    assertTrue(json(200, "GET zones/" + zone).getAsJsonArray("rrsets").isEmpty());
    api.expect(204, "DELETE zones/" + zone);
    api.at(holder).expect(404, "GET zones/" + zone);
  }

  /// A zone's kind is stored in group 0, whereas the leader of group 1 accepts its changes.
  private void convertAndDeleteReadOnlyZones() throws Exception {
    var zone = "converted.test.";
    for (var kind : List.of("'kind':'Slave'," + masters, "'kind':'Producer'")) {
      api.expect(201, ApiClient.create(zone));
      api.expect(204, "PUT zones/" + zone + " {" + kind + "}");
      api.expect(204, "PUT zones/" + zone + " {'kind':'Native'}");
      api.expect(204, ApiClient.replace(zone, "www", "A", "192.0.2.1"));
      api.expect(204, "PUT zones/" + zone + " {" + kind + "}");
      assertFalse(api.expect(200, "GET zones/" + zone).contains("Native"));
      api.expect(204, "DELETE zones/" + zone);
    }
  }

  private void createSignedZones() throws Exception {
    outsider.ctl("key", "hmac-md5", "allow").mustSucceed();
    api.expect(201, "POST tsigkeys {'name':'dhcp','algorithm':'hmac-md5','key':'" + SECRET + "'}");
    api.expect(201, "POST zones {'name':'signed.test.','kind':'Master','catalog':'catalog.test.'}");
    api.expect(
        201, "POST zones {'name':'secondary.test.','kind':'Slave','catalog':'catalog.test.'}");
    api.expect(201, "POST zones {'name':'catalog.test.','kind':'Producer'}");
    api.expect(200, metadata(CATALOG, "ALLOW-AXFR-FROM", "127.0.0.0/8"));
    api.expect(200, metadata(SIGNED, "TSIG-ALLOW-DNSUPDATE", "dhcp"));
    for (var zone : List.of(SIGNED, SECONDARY)) {
      api.expect(200, metadata(zone, "ALLOW-AXFR-FROM", "127.0.0.0/8"));
      api.expect(200, metadata(zone, "ALSO-NOTIFY", notified.address()));
      api.expect(200, metadata(zone, "PUBLISH-CDS", "4"));
      var keys = "zones/" + zone + "/cryptokeys";
      var ksk = json(201, "POST " + keys + " {'keytype':'ksk'}").get("id");
      api.at(holder).expect(201, "POST " + keys + " {'keytype':'zsk','active':true}");
      api.expect(204, "PUT " + keys + "/" + ksk + " {'active':true}");
      api.expect(204, "PUT zones/" + zone + " {'nsec3param':'" + NSEC3 + "'}");
    }
    api.expect(204, "PUT zones/" + SECONDARY + " {" + masters + "}");
    change(apex(SIGNED, "EXTEND", "NS", "ns.example.net."));
  }

  private void assertFeaturesWork() throws Exception {
    var address = "192.0.2." + ++changes;
    primary.expect(204, ApiClient.replace(SECONDARY, "www", "A", address));
    cluster.await(
        "the API accepts changes",
        () -> api.send("PUT zones/" + SECONDARY + "/axfr-retrieve").statusCode() == 200);
    var update = new Update(Name.fromString(SIGNED));
    update.replace(Name.fromString("www." + SIGNED), Type.A, 60, address);
    var signed = new SignedUpdate(update, new TSIG(TSIG.HMAC_MD5, "dhcp.", SECRET));
    cluster.await("the UPDATE is accepted", () -> signed.send(outsider.dns()) == Rcode.NOERROR);
    for (var zone : List.of(SIGNED, SECONDARY)) {
      awaitRecords("www." + zone, Type.A, address);
      awaitRecords(zone, Type.NS, "ns.example.net.");
      awaitRecords(zone, Type.CDS, ds(zone));
      assertValidates(zone);
      long serial = json(200, "GET zones/" + zone).get("serial").getAsLong();
      cluster.await(
          "the ALSO-NOTIFY server knows serial " + serial + " of " + zone,
          () ->
              notified.notifies.stream()
                  .anyMatch(notify -> notify.zone().equals(zone) && notify.serial() >= serial));
    }
    assertEquals("Slave", json(200, "GET zones/" + SECONDARY).get("kind").getAsString());
    assertEquals("Producer", json(200, "GET zones/" + CATALOG).get("kind").getAsString());
    awaitMembers(SIGNED, SECONDARY);
    assertTrue(outsider.ctl("key", "hmac-md5").mustSucceed().contains("allowed"));
  }

  private void mergeAndListAsAnInvitedEditor() throws Exception {
    var inviter = ApiClient.of(cluster, holder, "inviter", "--level", "owner");
    long end = System.currentTimeMillis() + Duration.ofDays(1).toMillis();
    var link =
        inviter.expect(
            201,
            "POST api-keys {'purpose':'LINK','name':'Kim','level':'EDITOR','zones':['signed.test'],'expires_millis':%d}"
                .formatted(end));
    var signIn = api.request("POST /api/session {'link':'" + secret(link) + "'}");
    var session = ApiClient.send(signIn.header("Content-Type", "application/json")).body();
    var kim = new ApiClient(api.url(), secret(session));

    var zone = "zones/" + SIGNED;
    kim.expect(
        204,
        ApiClient.replace(SIGNED, "b", "A", "192.0.2.8")
            .replace("'ttl'", "'comments':[{'content':'old'}],'ttl'"));
    kim.expect(200, "PUT " + zone + "/import?merge a 9 A 192.0.2.10\nb 99 A 192.0.2.9");

    var page = kim.expect(200, "GET " + zone + "/records?type=A&sort=-data&limit=2");
    assertTrue(page.matches("(?s).*'next'.*'a.signed.test.'.*'b.signed.test.'.*"), page);
    assertTrue(page.contains("'old'"), page);
    assertFalse(page.contains("RRSIG") || page.contains("www."), page);
    assertValidates(SIGNED);

    kim.expect(403, "POST " + zone + "/cryptokeys {}");
    kim.expect(403, metadata(SIGNED, "PUBLISH-CDS", "0"));
    kim.expect(403, "GET zones/" + SECONDARY);
    api.expect(422, "PUT zones/" + SECONDARY + "/import?merge a 9 A 192.0.2.10");
    api.expect(200, "DELETE api-keys/inviter");
    kim.expect(401, "GET " + zone);
  }

  /// The separate cluster serves the signed zone without having its keys.
  private void copyAsPresignedZone() throws Exception {
    var fields = new JsonObject();
    fields.addProperty("name", SIGNED);
    fields.addProperty("kind", "Native");
    fields.addProperty("presigned", true);
    fields.addProperty("zone", SignedZoneCopy.from(holder.dns(), SIGNED).text());
    var zone = "zones/" + SIGNED;
    assertTrue(primary.expect(201, "POST zones " + fields).contains("'dnssec': true"));
    assertTrue(primary.expect(200, "GET " + zone + "/metadata/PRESIGNED").contains("['1']"));
    primary.expect(204, "PUT " + zone + " " + primary.send("GET " + zone).body());
    primary.expect(204, "PUT " + zone + " {'presigned':true,'dnssec':true}");
    primary.expect(422, "PUT " + zone + " {'presigned':false}");
    primary.expect(422, "PUT " + zone + " {'dnssec':false}");
    primary.expect(422, "POST " + zone + "/cryptokeys {'active':true}");
    primary.expect(422, apex(SIGNED, "DELETE", "NS", "ns.example.net."));
    primary.expect(200, metadata(SIGNED, "ALLOW-AXFR-FROM", "127.0.0.0/8"));
    SignedZoneCopy.from(cluster.named("primary").dns(), SIGNED)
        .validate(delegation(SIGNED), new HashSet<>());
  }

  /// The keys return with the zone, but the metadata does not.
  private void deleteAndUndelete() throws Exception {
    var ds = ds(SIGNED);
    api.expect(204, "DELETE zones/" + SIGNED);
    awaitMembers(SECONDARY);
    outsider.ctl("zone", "undelete", SIGNED).mustSucceed();
    assertEquals(ds, ds(SIGNED));
    assertFalse(api.expect(200, "GET zones/" + SIGNED + "/metadata").contains("ALLOW"));
    api.expect(204, "PUT zones/" + SIGNED + " {'catalog':'catalog.test.'}");
    api.expect(200, metadata(SIGNED, "ALLOW-AXFR-FROM", "127.0.0.0/8"));
    api.expect(200, metadata(SIGNED, "ALSO-NOTIFY", notified.address()));
    api.expect(200, metadata(SIGNED, "PUBLISH-CDS", "4"));
    api.expect(200, metadata(SIGNED, "TSIG-ALLOW-DNSUPDATE", "dhcp"));
  }

  /// Each leader is stopped once, so the leader of each group changes.
  private void restartEachNode() throws Exception {
    for (var node : nodes) {
      node.stop();
      node.start();
      cluster.awaitStable();
    }
  }

  private void rejectChangesWithoutALeader() throws Exception {
    var keys = api.expect(200, "GET zones/" + SIGNED + "/cryptokeys");
    var holders = nodes.stream().filter(node -> !node.equals(outsider)).toList();
    holders.parallelStream().forEach(TestNode::close);
    cluster.await("there is no leader", () -> api.send("GET tsigkeys").statusCode() == 503);
    for (var request :
        List.of(
            "POST zones {'name':'never.test.','kind':'Producer'}",
            "POST zones/" + SIGNED + "/cryptokeys {'active':true}",
            "PUT zones/" + SIGNED + " {'kind':'Slave'," + masters + "}",
            "PUT zones/" + SIGNED + "/import?merge never 9 A 192.0.2.1",
            metadata(SIGNED, "PUBLISH-CDS", "0"),
            "DELETE zones/" + CATALOG)) {
      var error = api.expect(503, request);
      assertTrue(error.contains("leader") || error.contains("placement group"), error);
    }
    for (var node : holders) {
      node.start();
    }
    cluster.awaitStable();
    assertFeaturesWork();
    api.expect(404, "GET zones/never.test.");
    assertFalse(api.expect(200, "GET zones/" + SIGNED).contains("never"));
    assertEquals(keys, api.expect(200, "GET zones/" + SIGNED + "/cryptokeys"));
  }

  private void restore(Path home) throws Exception {
    var ds = ds(SIGNED);
    var vault = Files.createDirectory(holder.sharedVault());
    var alice = home.resolve("alice").toString();
    holder.ctl("backup", "keygen", alice).mustSucceed();
    holder.ctl("backup", "recipients", "add", "alice", alice + ".pub").mustSucceed();
    holder.ctl("backup", "now", "--wait", "60s").mustSucceed();
    nodes.parallelStream().forEach(TestNode::close);
    holder = cluster.add("restored");
    outsider = holder;
    holder.restore(vault.toString(), Path.of(alice + ".key")).mustSucceed();
    holder.start();
    cluster.await(
        "the restored node accepts HTTP requests",
        () -> holder.isReady() && holder.logTail().contains("/nic/update"));
    api = api.at(holder);
    assertEquals(ds, ds(SIGNED));
  }

  private void assertValidates(String zone) throws Exception {
    awaitRecords(zone, Type.NSEC3PARAM, NSEC3);
    SignedZoneCopy.from(holder.dns(), zone).validate(delegation(zone), new HashSet<>());
  }

  private List<DSRecord> delegation(String zone) throws Exception {
    return List.of(
        (DSRecord)
            Record.fromString(Name.fromString(zone), Type.DS, DClass.IN, 0, ds(zone), Name.root));
  }

  /// Returns the SHA-384 DS record of the zone's KSK, which is listed last.
  private String ds(String zone) throws Exception {
    var keys = JsonParser.parseString(api.expect(200, "GET zones/" + zone + "/cryptokeys"));
    var ksk = keys.getAsJsonArray().asList().getLast().getAsJsonObject();
    return ksk.getAsJsonArray("ds").get(1).getAsString();
  }

  private void awaitRecords(String owner, int type, String rdata) throws Exception {
    cluster.await(
        owner + " " + Type.string(type) + " is " + rdata,
        () ->
            holder
                .query(owner, type)
                .orElse(List.of())
                .toString()
                .equalsIgnoreCase("[" + rdata + "]"));
  }

  private void awaitMembers(String... zones) throws Exception {
    cluster.await("the catalog lists " + List.of(zones), () -> members().equals(Set.of(zones)));
  }

  private Set<String> members() throws IOException {
    return SignedZoneCopy.from(holder.dns(), CATALOG).records().stream()
        .filter(record -> record.getType() == Type.PTR)
        .map(Record::rdataToString)
        .collect(Collectors.toSet());
  }

  /// Repeats a change, because changes are rejected while a whole zone is being signed.
  private void change(String request) throws Exception {
    cluster.await(request, () -> api.send(request).statusCode() == 204);
  }

  private JsonObject json(int status, String request) throws Exception {
    return JsonParser.parseString(api.expect(status, request)).getAsJsonObject();
  }

  private static String secret(String reply) {
    return reply.replaceFirst("(?s).*\\b(swk\\w+).*", "$1");
  }

  private static String metadata(String zone, String kind, String value) {
    return "PUT zones/%s/metadata/%s {'metadata':['%s']}".formatted(zone, kind, value);
  }

  private static String apex(String zone, String change, String type, String content) {
    return "PATCH zones/%s {'rrsets':[{'name':'%s','type':'%s','ttl':60,'changetype':'%s','records':[{'content':'%s'}]}]}"
        .formatted(zone, zone, type, change, content);
  }
}
