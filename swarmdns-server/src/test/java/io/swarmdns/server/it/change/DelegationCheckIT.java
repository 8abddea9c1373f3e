package io.swarmdns.server.it.change;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.swarmdns.server.it.ApiClient;
import io.swarmdns.server.it.Operator;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.peer.Nsd;
import io.swarmdns.testkit.peer.Program;
import io.swarmdns.testkit.peer.TestZoneFile;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs `zone check --external` under a private root. With `-Dzonemaster=true`, Zonemaster must
/// agree; see `scripts/soak guards`.
final class DelegationCheckIT {
  private static final Program UNBOUND = new Program("unbound", "unbound");
  private static final String SOA =
      "$TTL 3600\n@ SOA a.host.test. hostmaster 5 14400 3600 1209600 3600\n";
  private static final String HOSTED = "@ NS a.host.test.;@ NS b.host.test.";
  private static final String OWN = "@ NS a;@ NS b;a A NET.11;b A NET.12";

  /// In the records, `;` ends a line. Servers 11 and 12 have the zones, server 13 has only an old
  /// copy of one, and server 14 is silent.
  private record Case(String name, String atParent, String atChild, String finding) {
    Case(String name, String atBoth, String finding) {
      this(name, atBoth, atBoth, finding);
    }
  }

  private static final List<Case> CASES =
      List.of(
          new Case("host", OWN, OWN + ";c A NET.13;silent A NET.14;alias CNAME b;empty TXT t", ""),
          new Case("hosted", HOSTED, ""),
          new Case("mixed", "@ NS a;@ NS b.host.test.;a A NET.11", ""),
          new Case("upper", HOSTED.toUpperCase(Locale.ROOT), HOSTED + ";www CNAME root.", ""),
          new Case("deep.below", OWN, ""),
          new Case("undelegated", "", HOSTED, "does not delegate"),
          new Case("extra-parent", HOSTED + ";@ NS a.mixed.test.", HOSTED, "the parent zone lists"),
          new Case("disjoint", HOSTED, OWN, "the parent zone lists"),
          new Case(
              "no-glue",
              "@ NS a.host.test.;@ NS b",
              "@ NS a.host.test.;@ NS b;b A NET.12",
              "has no glue"),
          new Case("old-glue", OWN.replace(".12", ".13"), OWN, "the parent's glue"),
          new Case("lame", HOSTED + ";@ NS c.host.test.", "it responds with REFUSED"),
          new Case("expired", HOSTED + ";@ NS ns.gone.test.", "does not exist (NXDOMAIN)"),
          new Case("no-address", HOSTED + ";@ NS empty.host.test.", "has no address"),
          new Case("cname", "@ NS a.host.test.;@ NS alias.host.test.", "is a CNAME"),
          new Case("stale", HOSTED + ";@ NS c.host.test.", "has serial 4 instead of 5"));

  @TempDir private Path home;
  private final List<Process> servers = new ArrayList<>();
  private String network = "";

  @AfterEach
  void stop() throws InterruptedException {
    servers.forEach(Process::destroy);
    for (var server : servers) {
      server.waitFor();
    }
  }

  private Path file(String text) throws IOException {
    return Files.writeString(
        Files.createTempFile(home, "file", ""),
        text.replace(";", "\n").replace("NET.", network) + "\n");
  }

  private void launch(List<String> command, Path log) throws IOException {
    servers.add(
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start());
  }

  private void startNsd(int host, List<TestZoneFile> zones) throws Exception {
    var directory = Files.createDirectory(home.resolve("nsd" + host));
    var command = new Nsd().prepare(directory, 53, zones);
    var configuration = Path.of(command.getLast());
    Files.writeString(
        configuration, Files.readString(configuration).replace("127.0.0.1@", network + host + "@"));
    launch(command, directory.resolve("log"));
    Poll.until(() -> Files.readString(directory.resolve("log")).contains("nsd started"));
  }

  private Path startServers(Operator operator) throws Exception {
    var parent = new StringBuilder(SOA + "@ NS ns;ns A NET.10;");
    var zones = new ArrayList<TestZoneFile>();
    for (var each : CASES) {
      parent
          .append("$ORIGIN ")
          .append(each.name())
          .append(".test.;")
          .append(each.atParent())
          .append(';');
      zones.add(new TestZoneFile(each.name() + ".test.", file(SOA + each.atChild())));
      operator.run("zone import " + each.name() + ".test --yes " + zones.getLast().file());
    }
    startNsd(
        9,
        List.of(
            new TestZoneFile(
                ".", file(SOA + "@ NS root;root A NET.9;test NS ns.test;ns.test A NET.10"))));
    startNsd(10, List.of(new TestZoneFile("test.", file(parent.toString()))));
    startNsd(11, zones);
    startNsd(12, zones);
    startNsd(
        13,
        List.of(
            new TestZoneFile(
                "stale.test.", file(SOA.replace(" 5 ", " 4 ") + CASES.getLast().atChild()))));
    var hints = file(". 3600 NS root.;root. 3600 A NET.9");
    var configuration =
        file(
            "server:;interface: %s@%d;root-hints: %s;username: '';chroot: '';pidfile: '';use-syslog: no;log-queries: yes;module-config: iterator;do-not-query-localhost: no;do-ip6: no;local-zone: test. nodefault"
                .formatted(operator.node().address(), TestNode.RESOLVER_PORT, hints));
    launch(List.of(UNBOUND.path(), "-d", "-c", configuration.toString()), home.resolve("resolver"));
    Poll.until(() -> Files.readString(home.resolve("resolver")).contains("start of service"));
    return hints;
  }

  @Test
  void brokenDelegationsAreFound() throws Exception {
    UNBOUND.assumeInstalled();
    Nsd.PROGRAM.assumeInstalled();
    assumeTrue(System.getProperty("user.name").equals("root"), "port 53 requires root");
    try (var cluster = new TestCluster().inProcess()) {
      var node = cluster.add("n1");
      network = node.address().replaceFirst("\\d+$", "");
      node.configure(ApiClient.CONFIGURATION + "health: {allow-networks: [" + network + "0/28]}\n");
      node.init();
      node.start();
      var tenant = ApiClient.of(cluster, node, "tenant", "--zone", "lame.test");
      var operator = new Operator(node, home);
      var hints = startServers(operator);
      for (var each : CASES) {
        boolean isCorrect = each.finding().isEmpty();
        operator.expect(
            isCorrect ? 0 : 1,
            "zone check --external --strict " + each.name() + ".test",
            each.finding(),
            "unknown: 0");
        if (Boolean.getBoolean("zonemaster")) {
          assertEquals(isCorrect, zonemaster(each, hints).isEmpty(), each.name());
        }
      }
      assertFalse(
          Operator.assertHas(
                  tenant.expect(200, "GET zones/lame.test/findings?external"),
                  "only public addresses")
              .contains(network));
      checkTargetsAndLimits(operator);
    }
  }

  private void checkTargetsAndLimits(Operator operator) throws Exception {
    operator.load(
        "secret.test --private", "hop CNAME secret-target.test.\nchild NS c.host.test.\n");
    operator.run(
        "zone import hosted.test --yes "
            + file(
                SOA
                    + HOSTED
                    + ";shop CNAME gone.test.;child NS c.host.test.;slow NS silent.host.test.;barred NS barred;barred A NET.99;in CNAME hop.secret.test.;below CNAME x.child.secret.test.;inner NS ns.secret.test."));
    try (var _ = new DatagramSocket(new InetSocketAddress(network + 14, 53))) {
      operator.expect(
          1,
          "zone check --external hosted.test secret.test",
          "error: shop.hosted.test. CNAME: the target gone.test. does not exist",
          "error: child.hosted.test. NS",
          "unknown: slow.hosted.test. NS",
          "timed out",
          "health.allow-networks",
          "never leave the cluster");
    }
    assertFalse(
        Operator.assertHas(Files.readString(home.resolve("resolver")), "gone.test.")
            .contains("secret"));
  }

  private List<String> zonemaster(Case each, Path hints) throws Exception {
    var line =
        "--hints %s --no-ipv6 --raw --level NOTICE --test basic --test delegation --test consistency --test connectivity/connectivity01 --test nameserver/nameserver06 %s.test"
            .formatted(hints, each.name());
    var output =
        new Program("zonemaster-cli", "zonemaster-cli")
            .run(home, List.of(line.split(" ")))
            .mustSucceed();
    var findings =
        Pattern.compile("(NOTICE|WARNING|ERROR|CRITICAL) +\\S+")
            .matcher(output)
            .results()
            .map(MatchResult::group)
            .filter(tag -> !tag.contains("IPV6"))
            .distinct()
            .toList();
    System.out.println("Zonemaster on " + each.name() + ": " + findings);
    return findings;
  }
}
