package io.swarmdns.server.it.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.swarmdns.admin.PowerDns;
import io.swarmdns.server.it.ApiClient;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.Program;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.TestZoneFile;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Runs the same API requests and third-party clients against a node and against PowerDNS, and
/// compares the results.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // initialized by start()
final class PowerDnsApiIT {

  private static final Path FILES = Path.of("src/test/resources/api").toAbsolutePath();

  /// Fields whose values legitimately differ between the servers.
  private static final Set<String> SERVER_SPECIFIC_FIELDS =
      Set.of(
          "version",
          "serial",
          "edited_serial",
          "notified_serial",
          "modified_at",
          "dnskey",
          "ds",
          "privatekey");

  private TestCluster cluster;
  private TestNode node;
  private RunningServer peer;
  private ApiClient ours;
  private ApiClient theirs;

  @BeforeAll
  void start(@TempDir Path home) throws Exception {
    assumeTrue(PowerDns.missing().isEmpty(), () -> PowerDns.missing().orElseThrow());
    int port = FreePort.choose();
    var api =
        "api=yes\napi-key=k\nwebserver-port=%d\nprimary=yes\nonly-notify=\nmax-cache-entries=0\n"
            .formatted(port);
    var zone =
        new TestZoneFile(
            "example.org.",
            Files.writeString(
                home.resolve("zone"),
                "@ 60 SOA ns.example.net. kim 1 1 2 3000 4\n@ 60 NS ns.example.net.\n"));
    peer = RunningServer.start(new PowerDns(home, api), home, FreePort.choose(), List.of(zone));
    theirs = new ApiClient("http://127.0.0.1:" + port, "k");
    cluster = new TestCluster().inProcess();
    cluster.configure(ApiClient.CONFIGURATION);
    node = cluster.add("alone");
    Files.createDirectory(node.data().resolveSibling("zones"));
    node.configure("zones: {directory: zones}\n");
    node.start();
    cluster.await("the node accepts HTTP requests", () -> node.logTail().contains("/nic/update"));
    ours = ApiClient.of(cluster, node, "all", "--level", "owner");
  }

  @BeforeEach
  void beginWithOneZone() throws Exception {
    for (var server : List.of(ours, theirs)) {
      for (var zone : JsonParser.parseString(server.send("GET zones").body()).getAsJsonArray()) {
        server.expect(204, "DELETE " + zone.getAsJsonObject().get("url").getAsString());
      }
      server.expect(201, ApiClient.create("example.org.").replace("Native", "Master"));
    }
  }

  @AfterAll
  void stop() throws Exception {
    try (var _ = cluster;
        var _ = peer) {
      assertTrue(
          node == null || !Files.readString(node.log()).contains(" ERROR "), () -> cluster.logs());
    }
  }

  @Test
  void responsesMatchPowerDns() throws Exception {
    var differences = new StringBuilder();
    for (var line : Files.readAllLines(FILES.resolve("conversation.txt"))) {
      if (!line.isEmpty() && !line.startsWith("#")) {
        var expected = answer(theirs, line);
        var actual = answer(ours, line);
        if (!expected.equals(actual)) {
          differences.append(
              "\n%s\n  PowerDNS: %s\n  SwarmDNS: %s".formatted(line, expected, actual));
        }
      }
    }
    assertEquals("", differences.toString());
  }

  private static String answer(ApiClient server, String line) throws Exception {
    if (line.startsWith("~")) {
      return "" + server.send(line.substring(1)).statusCode();
    }
    var key =
        line.contains("{key}")
            ? server
                .expect(200, "GET zones/a.test/cryptokeys")
                .replaceFirst(".*'id': (\\d+).*", "$1")
            : "";
    var response =
        server.send(line.replace("{key}", key).replace("{300 letters}", "x".repeat(300)));
    // Ignore the SOA MNAME and serial: SwarmDNS uses the first name server, and PowerDNS a
    // placeholder.
    var body =
        response
            .body()
            .replaceAll("[\\w.]+ (\\S+) \\d+((?: \\d+){4})", "$1$2")
            .replaceAll("\"id\": \\d+", "\"id\": 0");
    return response.statusCode()
        + " "
        + (body.matches("(?s)[\\[{].*")
            ? comparable(JsonParser.parseString(body))
            : body.lines().sorted().toList());
  }

  /// Normalizes JSON for comparison. The order of fields is significant, but that of array elements
  /// is not.
  private static String comparable(JsonElement value) {
    return switch (value) {
      case JsonArray list ->
          list.asList().stream().map(PowerDnsApiIT::comparable).sorted().toList().toString();
      case JsonObject object ->
          object.entrySet().stream()
              .map(field ->
                  field.getKey()
                      + (SERVER_SPECIFIC_FIELDS.contains(field.getKey())
                          ? ""
                          : "=" + comparable(field.getValue())))
              .toList()
              .toString();
      default -> value.toString();
    };
  }

  @Test
  void legoGetsAWildcardCertificateWithAKeyForOneName(@TempDir Path home) throws Exception {
    getWildcardCertificate("lego", home);
  }

  @Test
  @Tag("unpackaged")
  void acmeShGetsAWildcardCertificateWithAKeyForOneName(@TempDir Path home) throws Exception {
    getWildcardCertificate("acme.sh", home);
  }

  private void getWildcardCertificate(String client, Path home) throws Exception {
    new Program(client, client).assumeInstalled();
    new Program("pebble", "pebble").assumeInstalled();
    var limited = ApiClient.of(cluster, node, client.replace('.', '-'), "--acme", "*.Example.org");
    node.ctl("zone", "set", "example.org", "--protect").mustSucceed();
    assertBothPrint("DNS:*.example.org DNS:example.org", client, limited, home);
    node.ctl("zone", "set", "example.org", "--no-protect").mustSucceed();
    assertEquals(answer(theirs, "GET zones/example.org."), answer(ours, "GET zones/example.org."));
  }

  @Test
  void libcloudEditsAZone(@TempDir Path home) throws Exception {
    assumeTrue(
        Files.exists(Path.of("/usr/lib/python3/dist-packages/libcloud")),
        "python3-libcloud is not installed");
    assertBothPrint("[('192.0.2.2', 90)] True True", "libcloud", ours, home);
  }

  @Test
  @Tag("unpackaged")
  void octoDnsFindsNothingToDoTheSecondTime(@TempDir Path home) throws Exception {
    new Program("octodns-sync", "octodns").assumeInstalled();
    assertBothPrint("No changes were planned", "octodns-sync", ours, home);
    assertEquals(answer(theirs, "GET zones/octo.test."), answer(ours, "GET zones/octo.test."));
  }

  private void assertBothPrint(String expected, String client, ApiClient atNode, Path home)
      throws Exception {
    assertEquals(expected, run(client, theirs, peer.address(), home));
    assertEquals(expected, run(client, atNode, node.dns(), home));
  }

  private static String run(String client, ApiClient server, InetSocketAddress dns, Path home)
      throws Exception {
    return server.run(
        Files.createTempDirectory(home, "client"),
        "DNS=" + dns.getAddress().getHostAddress() + ":" + dns.getPort(),
        "FREE_PORT=" + FreePort.choose(),
        "bash",
        FILES.resolve("clients.sh").toString(),
        client);
  }

  @Test
  void aRouterSetsItsAddressAndNoOther(@TempDir Path home) throws Exception {
    new Program("ddclient", "ddclient").assumeInstalled();
    var router =
        new ApiClient(
            ours.url().replace(":8081", ":8245"),
            ApiClient.of(cluster, node, "router", "--dyndns", "home.example.org").key());
    assertEquals("good: IP address set to 192.0.2.77", run("ddclient", router, node.dns(), home));
    assertTrue(node.answers("home.example.org.", "192.0.2.77"));
    var update = router.url() + "/nic/update?hostname=";
    var login = "-su:" + router.key();
    assertEquals(
        "nochg 192.0.2.77\nnohost\nnotfqdn",
        router.run(
            home, "curl", login, update + "HOME.example.org,www.example.org,home&myip=192.0.2.77"));
    assertEquals(
        "good 192.0.2.1,2001:db8::1",
        router.run(
            home, "curl", login, update + "home.example.org&myip=192.0.2.1,&myipv6=2001:db8::1"));
    assertEquals(
        "badagent", router.run(home, "curl", login, update + "home.example.org&myip=10.1"));
    assertEquals("badauth", router.run(home, "curl", login + "x", update + "home.example.org"));
    router.expect(404, "GET zones");
  }

  @Test
  void theExamplesOfTheManualWork(@TempDir Path home) throws Exception {
    var script =
        Pattern.compile("(?s)```bash\n(.*?)```")
            .matcher(Files.readString(Path.of("../docs/api.md")))
            .results()
            .map(block -> block.group(1))
            .collect(Collectors.joining());
    var printed =
        ours.run(home, "API=" + ours.url() + "/api/v1/servers/localhost", "bash", "-ec", script);
    assertTrue(printed.contains("event: swarm") && printed.contains("new web server"), printed);
    assertTrue(node.answers("www.example.com.", "192.0.2.1"));
    assertTrue(node.answers("www.shop.example.", "192.0.2.9"));
  }
}
