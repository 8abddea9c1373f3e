package io.swarmdns.server.it.dnssec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.GeneratedConfigPeer;
import io.swarmdns.server.it.JavaProgram.Result;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.server.signing.ValidatingResolver;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.Program;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.TestZoneFile;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.DNSKEYRecord;
import org.xbill.DNS.DNSSEC;
import org.xbill.DNS.DSRecord;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/// Migrates a signed zone with its keys from a third-party server to SwarmDNS and back, with the
/// commands of the migration guide. Throughout the migration, `delv` must validate every server
/// against the original DS record, and all servers must publish the same keys. A resolver can
/// therefore combine keys from one server with signatures from another, as Unbound does here.
@Tag("long")
final class SignedZoneMigrationIT {
  private static final Program DELV = new Program("delv", "bind9-dnsutils");
  private static final String ZONE = "example.org.";
  private static final Path GUIDE = Path.of("../docs/moving-in.md");
  private static final String OLD_SERVER = "192.0.2.1";
  private static final String NAMED_CONF = "/etc/bind/named.conf";
  private static final String KEY_FILES = "/var/cache/bind/Kexample.org.*.private";
  private static final String DS_LOOKUP = "\"$(dig +short DS example.org)\"";
  private static final String TEXT =
      "$ORIGIN "
          + ZONE
          + "\n$TTL 300\n@ SOA ns host 1 7200 3600 604800 300\n@ NS ns\nns A 192.0.2.1\nwww A 192.0.2.2\n*.any A 192.0.2.3\n";

  @TempDir Path directory;
  private final List<InetSocketAddress> inService = new CopyOnWriteArrayList<>();
  private Set<DNSKEYRecord> keys = Set.of();

  /// The arguments that replace the example values in the guide's commands.
  private final Map<String, List<String>> examples = new HashMap<>();

  @ParameterizedTest
  @EnumSource(names = {"bind", "knot", "pdns"})
  void aSignedZoneStaysValidWhileMigratingInAndOut(GeneratedConfigPeer.Kind kind) throws Exception {
    kind.program().assumeInstalled();
    DELV.assumeInstalled();
    ValidatingResolver.Kind.UNBOUND.program().assumeInstalled();
    var peer = new SigningPeer(kind, ZONE, Optional.empty());
    try (var cluster = new TestCluster();
        var old = start(peer, "old", TEXT);
        var thread = Executors.newSingleThreadExecutor()) {
      var node = cluster.found("n1");
      examples.put("$DS", List.of(trust(old.address())));
      examples.put(OLD_SERVER, List.of("127.0.0.1:" + old.address().getPort()));
      inService.add(old.address());
      var looks = thread.submit(this::validateWhileInService);
      try (var load =
          new ResolverLoad(directory.resolve("unbound"), zoneFile("load", TEXT), keys, inService)) {
        importZone(cluster, node, peer);
        inService.add(node.dns());
        load.awaitAnswers();
        var self = node.dns().getHostString() + ":" + node.dns().getPort();
        assertEquals(3, node.ctl("zone", "compare", ZONE, "--with", self).code());
        if (kind == GeneratedConfigPeer.Kind.pdns) {
          changeWithoutSerial(node, peer);
        }
        release(cluster, node);
        load.awaitAnswers();
        importKeys(cluster, node, peer);
        load.awaitAnswers();
        inService.remove(old.address());
        node.ctl("record", "set", ZONE, "www", "A", "192.0.2.9").mustSucceed();
        assertTrue(validate(node.dns()).contains("192.0.2.9"));
        load.awaitAnswers();
        migrateOut(cluster, node, kind);
        inService.add(old.address());
        goBack(cluster, node, kind);
        System.out.println(kind + ": " + load.awaitAnswers() + " correct answers from Unbound");
      } finally {
        inService.clear();
      }
      System.out.println(kind + ": " + looks.get() + " validations during the migration");
    }
  }

  private RunningServer start(SigningPeer peer, String name, String text) throws Exception {
    return RunningServer.start(
        peer, directory.resolve(name), FreePort.choose(), List.of(zoneFile(name, text)));
  }

  private TestZoneFile zoneFile(String name, String text) throws IOException {
    return new TestZoneFile(ZONE, Files.writeString(directory.resolve(name + ".text"), text));
  }

  /// Returns the text, which the guide must contain.
  private static String fromGuide(String text) throws IOException {
    assertTrue(Files.readString(GUIDE).contains(text), () -> GUIDE + " must contain: " + text);
    return text;
  }

  /// Runs a `swarmctl` command of the guide, with real values instead of the example values.
  private Result runFromGuide(TestNode node, String command, String... more) throws IOException {
    var words =
        Stream.of(fromGuide(command).replace(DS_LOOKUP, "$DS").split(" "))
            .skip(1)
            .flatMap(word -> examples.getOrDefault(word, List.of(word)).stream());
    return node.ctl(Stream.concat(words, Stream.of(more)).toArray(String[]::new));
  }

  private void importZone(TestCluster cluster, TestNode node, SigningPeer peer) throws Exception {
    var home = directory.resolve("old");
    var file = home.resolve("peer.conf");
    if (peer.kind() == GeneratedConfigPeer.Kind.pdns) {
      var dump =
          fromGuide(
              """
              { cat /etc/powerdns/pdns.conf; echo; pdnsutil list-tsig-keys
                for zone in $(pdnsutil list-all-zones); do
                  echo "zone $zone"; pdnsutil show-zone "$zone"; done; } > pdns.txt
              """);
      peer.shell(home, dump.replace("/etc/powerdns/", ""));
      file = home.resolve("pdns.txt");
    }
    examples.put(NAMED_CONF, List.of(file.toString()));
    var command = "swarmctl import-config " + NAMED_CONF + " --from " + OLD_SERVER;
    cluster.await("the node is the leader", () -> !cluster.leader(node).isEmpty());
    runFromGuide(node, command + " --dry-run").mustSucceed();
    cluster.await("the import succeeds", () -> runFromGuide(node, command, "--yes").code() == 0);
    // BIND may still be adding CDS records, and sends no NOTIFY.
    cluster.await(
        "the zones match",
        () -> node.ctl("zone", "refresh", ZONE).code() == 0 && compare(node).code() == 0);
  }

  private Result compare(TestNode node) throws IOException {
    return runFromGuide(node, "swarmctl zone compare example.org --with " + OLD_SERVER);
  }

  /// Neither a change under the same serial nor a LUA record may pass the check.
  private void changeWithoutSerial(TestNode node, SigningPeer peer) throws Exception {
    changePowerDns(peer, "pdnsutil add-record $ZONE late A 300 192.0.2.7");
    assertEquals(1, compare(node).code());
    assertRefused(node, "192.0.2.7");

    changePowerDns(
        peer,
        "pdnsutil set-meta $ZONE ENABLE-LUA-RECORDS 1\n"
            + "pdnsutil add-record $ZONE lua LUA 300 \"A \\\"'192.0.2.8'\\\"\"");
    runFromGuide(node, "swarmctl zone transfer example.org").mustSucceed();
    assertRefused(node, "192.0.2.8");

    changePowerDns(peer, "pdnsutil delete-rrset $ZONE lua LUA");
    runFromGuide(node, "swarmctl zone transfer example.org").mustSucceed();
  }

  private void changePowerDns(SigningPeer peer, String script) throws IOException {
    peer.shell(
        directory.resolve("old"),
        script + "\npdnsutil rectify-zone $ZONE; pdns_control --config-dir=. purge");
  }

  private void assertRefused(TestNode node, String difference) throws IOException {
    var result = runFromGuide(node, "swarmctl zone release --check example.org");
    assertEquals(3, result.code(), result.text());
    assertTrue(result.text().contains(difference), result.text());
  }

  private void release(TestCluster cluster, TestNode node) throws Exception {
    var output = runFromGuide(node, "swarmctl zone release --check example.org").mustSucceed();
    assertTrue(output.contains("swarmctl dnssec import"), output);
    cluster.await("the status warns about the keys", () -> warnsAboutKeys(node));
  }

  private static boolean warnsAboutKeys(TestNode node) {
    return node.ctl("status").text().contains("released without its private keys");
  }

  private void importKeys(TestCluster cluster, TestNode node, SigningPeer peer) throws Exception {
    var home = directory.resolve("old");
    if (peer.kind() == GeneratedConfigPeer.Kind.pdns) {
      peer.shell(
          home, fromGuide("pdnsutil export-zone-key example.org 1 > Kexample.org.1.private"));
    }
    examples.put(KEY_FILES, peer.keyFiles(home));
    runFromGuide(node, "swarmctl dnssec import example.org " + KEY_FILES + " --ds " + DS_LOOKUP)
        .mustSucceed();
    cluster.await("the warning is resolved", () -> !warnsAboutKeys(node));
  }

  private void goBack(TestCluster cluster, TestNode node, GeneratedConfigPeer.Kind kind)
      throws Exception {
    var key =
        kind == GeneratedConfigPeer.Kind.knot ? new String[0] : new String[] {"--key", "transfer"};
    runFromGuide(node, "swarmctl zone follow example.org --from " + OLD_SERVER, key).mustSucceed();
    compare(node).mustSucceed();
    cluster.await("the old record is back", () -> validate(node.dns()).contains("192.0.2.2"));
  }

  private void migrateOut(TestCluster cluster, TestNode node, GeneratedConfigPeer.Kind kind)
      throws Exception {
    var exported = directory.resolve("keys");
    node.ctl("dnssec", "export", ZONE, exported.toString()).mustSucceed();
    var text = node.ctl("zone", "export", ZONE).mustSucceed();
    try (var next = start(new SigningPeer(kind, ZONE, Optional.of(exported)), "next", text)) {
      cluster.await(
          "the third-party server has signed the zone",
          () -> isValid(query(next.address(), "none.")));
      assertTrue(validate(next.address()).contains("192.0.2.9"));
    }
  }

  /// Makes the server's KSK the trust anchor for `delv`, and returns the DS record of that key.
  private String trust(InetSocketAddress server) throws IOException {
    keys = keysAt(server);
    var entry =
        keys.stream()
            .filter(key -> (key.getFlags() & DNSKEYRecord.Flags.SEP_KEY) != 0)
            .findFirst()
            .orElseThrow();
    var ds =
        new DSRecord(entry.getName(), DClass.IN, 0, DNSSEC.Digest.SHA256, entry).rdataToString();
    Files.writeString(
        directory.resolve("anchor"),
        "trust-anchors { %s static-ds %s; };".formatted(ZONE, ds.replaceFirst("\\S+$", "\"$0\"")));
    return ds;
  }

  private static Set<DNSKEYRecord> keysAt(InetSocketAddress server) throws IOException {
    var query = Message.newQuery(Record.newRecord(Name.fromString(ZONE), Type.DNSKEY, DClass.IN));
    return new SimpleResolver(server)
        .send(query).getSection(Section.ANSWER).stream()
            .map(DNSKEYRecord.class::cast)
            .collect(Collectors.toSet());
  }

  private int validateWhileInService() throws Exception {
    int looks = 0;
    while (!inService.isEmpty()) {
      for (var server : inService) {
        validate(server);
        looks++;
      }
    }
    return looks;
  }

  /// Validates several answers from the server and returns the output of `delv`.
  private String validate(InetSocketAddress server) throws Exception {
    assertEquals(keys, keysAt(server), server::toString);
    var answers = new StringBuilder();
    for (var name : List.of("www.", "x.any.", "none.", "")) {
      var answer = query(server, name);
      assertTrue(isValid(answer), () -> server + ": " + answer);
      answers.append(answer);
    }
    return answers.toString();
  }

  private static boolean isValid(String answer) {
    return answer.contains("fully validated");
  }

  private String query(InetSocketAddress server, String name) throws Exception {
    return DELV.run(
            directory,
            List.of(
                "@" + server.getAddress().getHostAddress(),
                "-p",
                "" + server.getPort(),
                "-a",
                "anchor",
                "+root=" + ZONE,
                name + ZONE,
                "A"))
        .text();
  }
}
