package io.swarmdns.server.it.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.swarmdns.server.it.ApiClient;
import io.swarmdns.server.it.NetworkNamespace;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.server.it.TransportClients;
import io.swarmdns.server.it.TransportClients.Transport;
import io.swarmdns.testkit.geo.MmdbWriter;
import io.swarmdns.testkit.peer.S3Server;
import io.swarmdns.testkit.peer.SoftHsmToken;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

/// Uses, as the service user, each feature that needs a native library, a JDK module or a child
/// process. Such a feature can work in the development build and fail in the package, whose runtime
/// has fewer modules and whose jars have no native libraries.
final class PackageIT {
  private static final int PROVIDER_PORT = 8090;
  private static final Pattern LINKAGE_FAILURE =
      Pattern.compile("UnsatisfiedLink|NoClassDefFound|ClassNotFound");

  private static final String CONFIGURATION =
      """
      tls: {enabled: true, addresses: ["ADDRESS:8853"], engine: openssl}
      doh: {enabled: true, addresses: ["ADDRESS:8443"], tls: always}
      doq: {enabled: true, addresses: ["ADDRESS:8853"]}
      openid: {issuer: "http://ADDRESS:%d", owners: [alice@example.org]}
      signing: {device-library: %s, device-token: %s, device-pin-file: pin}
      health: {allow-networks: [ADDRESS/32]}
      geo: {database: geo.mmdb}
      """
          .formatted(PROVIDER_PORT, SoftHsmToken.LIBRARY, SoftHsmToken.LABEL);

  private final Path installation = ServiceUser.installation();
  private final TestCluster cluster;
  private final TestNode node;
  private final ServiceUser user;

  PackageIT() throws Exception {
    cluster = new TestCluster();
    node = cluster.add("n1");
    user = new ServiceUser(node);
    Files.createDirectory(user.directory().resolve("zones"));
  }

  @AfterEach
  void stop() throws Exception {
    cluster.close();
  }

  @Test
  void everyFeatureFindsItsLibrariesModulesAndPrograms() throws Exception {
    SoftHsmToken.TOOL.assumeInstalled();
    try (var store = S3Server.mock(user.directory())) {
      var bucket = store.vaultUrl(user.directory());
      startNode(bucket);
      editWithAnEditor();
      queryOverEveryTransport();
      signWithLibcryptoAndAnHsm();
      steerByHealthAndLocation();
      useTheHttpServersAndClient();
      store.await();
      backUpAndDrill(bucket);
      assertNativeLibrariesAreLoaded();
      node.stop();
      restore(bucket);
      assertFalse(LINKAGE_FAILURE.matcher(Files.readString(node.log())).find(), node::logTail);
    }
  }

  @Test
  void theCapabilitiesOfTheDropInSufficeForXdp() throws Exception {
    try (var network = new NetworkNamespace()) {
      network.ip(
          """
          link add xdp0 type veth peer name peer0
          address add 192.0.2.1/24 dev xdp0
          link set xdp0 up
          link set peer0 up
          """);
      user.grantCapabilitiesOf("xdp.conf");
      user.set("SWARMDNS_LISTEN_ADDRESSES", "192.0.2.1:5300");
      user.set("SWARMDNS_LISTEN_XDP_INTERFACES", "xdp0");
      user.takeOwnership();
      network.call(() -> {
        user.startNode();
        return node;
      });
      cluster.await("XDP is attached", () -> network.ip("link show xdp0").contains("prog/xdp"));
    }
  }

  @Test
  void bothProgramsPrintTheVersionAndTheCommit() throws Exception {
    var commit = Files.readString(installation.resolve("libexec/commit"));
    user.takeOwnership();
    for (var program : List.of("swarmdnsd", "swarmctl")) {
      var version = user.run(program + " --version");
      assertTrue(
          version.matches("SwarmDNS \\d+\\.\\d+\\.\\d+.*\nJava .*\nCommit " + commit), version);
    }
  }

  private void startNode(String bucket) throws Exception {
    var directory = user.directory();
    node.configure(ApiClient.CONFIGURATION + CONFIGURATION);
    new MmdbWriter().add("203.0.113.0/24", "EU", "DE", "").write(directory.resolve("geo.mmdb"));
    Files.writeString(directory.resolve("pin"), SoftHsmToken.PIN);
    user.set(SoftHsmToken.VARIABLE, SoftHsmToken.create(directory).configuration());
    user.set("SWARMDNS_LISTEN_TRANSPORT", "native");
    user.set("SWARMDNS_BACKUP_VAULTS", bucket);
    user.set("SWARMDNS_BACKUP_INCLUDE", "echo saved > command.txt");
    user.takeOwnership();
    user.run("swarmdnsd check-config swarmdns.yaml");
    user.run("swarmdnsd init --config swarmdns.yaml");
    user.startNode();
    cluster.await("the node is ready", node::isReady);
  }

  private void editWithAnEditor() throws Exception {
    ctl("zone create example.org --ns ns.example.net.");
    ctl("record set example.org www A 192.0.2.1");
    user.set("EDITOR", "sed -i s/192.0.2.1/192.0.2.9/");
    user.run("swarmctl zone edit example.org --yes");
    // swarmctl needs further libraries for rare record types.
    var lease = Files.writeString(user.directory().resolve("lease"), "pc 60 DHCID AAIBY2/A\n");
    user.run("swarmctl zone import example.org " + lease + " --merge --dry-run");
  }

  private void queryOverEveryTransport() throws Exception {
    var query =
        Message.newQuery(Record.newRecord(Name.fromString("www.example.org."), Type.A, DClass.IN));
    query.getHeader().setID(0); // RFC 9250 §4.2.1
    try (var clients = new TransportClients()) {
      for (var transport : Transport.values()) {
        var response = clients.send(transport, node.address(), node.address(), query.toWire());
        assertContains("192.0.2.9", transport + ": " + new Message(response));
      }
    }
  }

  private void signWithLibcryptoAndAnHsm() throws Exception {
    cluster.await(
        "the cluster supports HSM keys",
        () -> node.ctl("dnssec", "policy", "hsm", "--device", "true").code() == 0);
    ctl("zone sign example.org");
    ctl("zone create hsm.test --ns ns.example.net.");
    ctl("zone sign hsm.test --policy hsm");
    for (var zone : List.of("example.org.", "hsm.test.")) {
      cluster.await(
          zone + " is signed", () -> !node.query(zone, Type.DNSKEY).orElse(List.of()).isEmpty());
    }
  }

  private void steerByHealthAndLocation() throws Exception {
    var check = "http://node:" + TestNode.STATUS_PORT + "/ready";
    ctl("pool create eu --target " + node.address() + " --check " + check);
    ctl("pool create us --target 192.0.2.2");
    ctl("steering create shop --rule country=DE eu --default us");
    ctl("record set example.org shop STEER shop");
    cluster.await("the check passes", () -> node.ctl("pool", "show", "eu").text().contains(" up "));
    assertContains(node.address(), ctl("explain shop.example.org A --client 203.0.113.9"));
  }

  private void useTheHttpServersAndClient() throws Exception {
    assertTrue(node.metric("process_files_open_files") > 0); // needs jdk.management
    var api = ApiClient.of(cluster, node, "test", "--level", "owner");
    assertContains("uptime", api.expect(200, "GET statistics"));
    assertContains("<title>", api.expect(200, "GET /"));

    var discovery = "{\"authorization_endpoint\": \"https://id.example/authorize\"}";
    var provider = HttpServer.create(new InetSocketAddress(node.address(), PROVIDER_PORT), 0);
    provider.createContext(
        "/.well-known/openid-configuration",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(discovery.getBytes(StandardCharsets.UTF_8));
          }
        });
    provider.start();
    try {
      assertContains("id.example", api.expect(200, "GET /api/sign-in/openid"));
    } finally {
      provider.stop(0);
    }
  }

  private void backUpAndDrill(String bucket) throws Exception {
    user.run("swarmctl backup keygen alice");
    user.run("swarmctl backup recipients add alice alice.pub");
    ctl("backup now --wait 120s");
    cluster.await(
        "the node's files are in the bucket",
        () -> node.ctl("backup", "list", "--files").text().contains("s3://"));
    assertContains("good", user.run("swarmctl backup drill --key alice.key"));
    user.run("swarmctl backup verify " + bucket + " --key alice.key");
  }

  /// Most features would silently fall back to Java code if their library failed to load.
  private void assertNativeLibrariesAreLoaded() throws Exception {
    var mappings = Files.readString(Path.of("/proc/" + node.pid() + "/maps"));
    try (var files = Files.walk(installation.resolve("lib/native").toRealPath())) {
      files.filter(Files::isRegularFile).forEach(file -> assertContains("" + file, mappings));
    }
    for (var library : List.of("runtime/lib/server/libjvm.so", "libcrypto.so", "libsofthsm2.so")) {
      assertContains(library, mappings);
    }
  }

  private void restore(String bucket) throws Exception {
    for (var file : List.of(node.data(), node.rootKey(), node.administrator())) {
      Files.move(file, Path.of(file + ".lost"));
    }
    var restore = "swarmdnsd restore --config swarmdns.yaml --key alice.key --from " + bucket;
    user.run(restore + " --files files --node n1");
    assertEquals("saved\n", Files.readString(user.directory().resolve("files/command.txt")));
    user.run(restore);
    user.startNode();
    cluster.await("the zone is restored", () -> node.answers("www.example.org.", "192.0.2.9"));
  }

  /// Runs a command that only calls the node. It runs in this JVM, which saves a process start.
  private String ctl(String arguments) {
    return node.ctl(arguments.split(" ")).mustSucceed();
  }

  private static void assertContains(String expected, String text) {
    assertTrue(text.contains(expected), () -> expected + " is missing from: " + text);
  }
}
