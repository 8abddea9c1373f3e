package io.swarmdns.server.it.change;

import static io.swarmdns.server.it.Operator.APEX;
import static io.swarmdns.server.it.Operator.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.config.Configuration;
import io.swarmdns.server.it.ApiClient;
import io.swarmdns.server.it.Operator;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.Program;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Type;

/// Replays well-known outages against protected zones, through every entry point.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class GuardsIT {
  private static final String SECRET = "c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0MDA=";
  private static final Program NSUPDATE = new Program("nsupdate", "bind9-dnsutils");
  private static final int REFUSED = 3;

  @TempDir private static Path home;
  private static TestCluster cluster;
  private static TestNode node;
  private static TestNode other;
  private static Operator owner;
  private static ApiClient editor;

  @BeforeAll
  static void start() throws Exception {
    NSUPDATE.assumeInstalled();
    cluster = new TestCluster().inProcess();
    cluster.configure(ApiClient.CONFIGURATION + "zones: {directory: zones}\n");
    node = cluster.add("n1");
    node.configureSwarm("follow: true");
    Files.createDirectory(node.data().resolveSibling("zones"));
    Files.writeString(followedFile(), APEX + hosts(40));
    node.init();
    node.start();
    cluster.awaitStable();
    other = cluster.join(node, "n2");
    cluster.join(node, "n3");
    cluster.awaitStable();
    owner = new Operator(node, home);
    editor = ApiClient.of(cluster, node, "controller", "--zone", "test");
    for (var key : List.of("robot", "dhcp")) {
      owner.run("key import " + owner.file("hmac-sha256:" + key + ":" + SECRET));
      owner.run("grant update test --key " + key);
    }
  }

  @AfterAll
  static void stop() throws IOException {
    cluster.close();
  }

  private static Path followedFile() {
    return node.data().resolveSibling("zones/file.test.zone");
  }

  private static String hosts(int count) {
    return IntStream.range(0, count)
        .mapToObj("h%d A 192.0.2.1\n"::formatted)
        .collect(Collectors.joining());
  }

  private static void protect(String zone, String records) throws IOException {
    owner.load(zone, records);
    owner.run("zone set " + zone + " --protect --exempt-key dhcp", "is protected");
  }

  private static String nsupdate(String key, String zone, String update) throws Exception {
    var script =
        owner.file(
            "server %s %d\nzone %s\nupdate %s\nsend\n"
                .formatted(other.address(), other.dns().getPort(), zone, update));
    return NSUPDATE
        .run(home, List.of("-v", "-y", "hmac-sha256:" + key + ":" + SECRET, script.toString()))
        .text();
  }

  @Test
  void aBusyNameCannotBeEmptied() throws Exception {
    protect(
        "busy.test",
        "api A 192.0.2.1\nidle A 192.0.2.1\nlaptop A 192.0.2.1\n_acme-challenge TXT t\nhost.lab A 192.0.2.1\n*.app A 192.0.2.1\n");
    owner.load("shop.example", "www CNAME api.busy.test.\n");
    for (var name : List.of("api", "laptop", "host.lab", "eu.app")) {
      assertTrue(other.answers(name + ".busy.test.", "192.0.2.1"));
    }
    assertTrue(other.query("_acme-challenge.busy.test.", Type.TXT).isPresent());

    assertHas(nsupdate("robot", "busy.test", "delete api.busy.test A"), "REFUSED");
    owner.awaitRaised(
        "guard-refusal", "the guard in-use of zone busy.test. refused a change by update from");
    assertTrue(node.metric("swarmdns_guard_refusals") > 0);
    assertFalse(node.httpGet("/ready").contains("busy.test"));
    owner.expect(
        REFUSED,
        "record delete busy.test api --dry-run",
        "api.busy.test. A becomes NXDOMAIN: ",
        "www.shop.example. CNAME points to it",
        "5m after the change");
    var preview =
        editor.expect(
            200,
            "POST changesets?dry_run {'zones':[{'origin':'busy.test','operations':{'operations':[{'remove_name':'api'}]}}]}");
    assertFalse(assertHas(preview, "becomes NXDOMAIN").contains("shop.example"));

    for (var change :
        List.of(
            "record delete busy.test api --yes",
            "zone delete busy.test --yes",
            "record add busy.test lab NS ns.example.net.",
            "zone create lab.busy.test --ns ns.example.net.",
            "record set busy.test api CNAME typo --replace",
            "record rename busy.test api api2")) {
      owner.expect(REFUSED, change, "guard in-use", "--override in-use");
    }
    assertEquals(
        "",
        nsupdate("dhcp", "busy.test", "delete laptop.busy.test")
            + nsupdate("robot", "busy.test", "delete _acme-challenge.busy.test TXT"));
    owner.run("record add busy.test a.eu.app A 192.0.2.2", "no longer matches *.app.busy.test.");
    owner.run("record delete busy.test idle --yes --strict", "observed only since");
    owner.run("record set busy.test api CNAME host.lab.busy.test. --replace");
    owner.expect(
        REFUSED,
        "record delete busy.test host.lab --yes --strict --override in-use",
        "www.shop.example.: the target api.busy.test. leads to host.lab.busy.test.");
    owner.run("record delete busy.test host.lab --yes --override in-use");
    owner.await("audit", "[overrides in-use]");
  }

  @Test
  void aTruncatedFileIsNotLoaded() throws Exception {
    owner.await("zone list", "file.test");
    owner.run("zone set file.test --protect");
    Files.writeString(followedFile(), APEX + hosts(5));
    node.inProcess().node().reload(Configuration.read(node.configuration(), Map.of()));
    owner.await("status", "the change deletes 35 of the zone's 42 RRsets");
    assertTrue(node.answers("h4.file.test.", "192.0.2.1"));
    owner.run("record list file.test", "h39");
    owner.run("zone set file.test --suspend mass-deletion --for 5m");
    owner.awaitRaised("guard-suspended");
    node.inProcess().node().reload(Configuration.read(node.configuration(), Map.of()));
    Poll.until(() -> !owner.run("record list file.test").contains("h39"));
    Poll.until(() -> !owner.run("zone show file.test", "suspended until").contains("refused"));

    protect("large.test", hosts(30_000));
    var truncated = "zone import large.test --yes " + owner.file(APEX + hosts(100));
    owner.expect(REFUSED, truncated, "29900 of the zone's 30002 RRsets");
    owner.run(truncated + " --override mass-deletion");
  }

  private static String axfr(TestNode server) throws Exception {
    return new Program("dig", "bind9-dnsutils")
        .run(
            home,
            List.of(
                "@" + server.address(),
                "-p" + server.dns().getPort(),
                "xfr.test",
                "AXFR",
                "+onesoa"))
        .mustSucceed();
  }

  private static String batch(int from, int count) {
    return IntStream.range(from, from + count)
        .mapToObj("{'name':'h%d.batch.test.','type':'A','changetype':'DELETE'}"::formatted)
        .collect(Collectors.joining(",", "PATCH zones/batch.test. {'rrsets':[", "]}"));
  }

  /// Runs last, because the restarted node can cause another election.
  @Test
  @Order(Integer.MAX_VALUE)
  void batchesAreSummedAcrossALeaderChange() throws Exception {
    protect("batch.test", hosts(98));
    owner.run("zone sign batch.test");
    editor.expect(204, batch(0, 10));
    editor.expect(204, batch(10, 10));
    var leader = cluster.awaitLeader(node);
    leader.stop();
    var survivor = leader.equals(node) ? other : node;
    new Operator(survivor, home)
        .run("record delete batch.test h20 --yes", "had no statistics from " + leader.name());
    leader.start();
    cluster.awaitStable();
    owner.run("record add batch.test h50 A 192.0.2.2 --wait live");
    try (var clients = Executors.newVirtualThreadPerTaskExecutor()) {
      var replies =
          clients.invokeAll(
              IntStream.range(21, 41)
                  .<Callable<Integer>>mapToObj(
                      host -> () -> editor.at(survivor).send(batch(host, 1)).statusCode())
                  .toList());
      assertEquals(9, replies.stream().filter(reply -> reply.resultNow() == 204).count());
    }
    assertHas(
        editor.at(survivor).expect(422, batch(60, 10)),
        "delete 40 of the zone's 100 RRsets",
        "h60.batch.test. A",
        "--suspend mass-deletion");
    owner.run("zone set batch.test --exempt-api-key controller");
    editor.at(survivor).expect(204, batch(60, 10));
  }

  @Test
  void onlyAnOwnerGetsPastALock() throws Exception {
    protect("lock.test", "mail.eu A 192.0.2.25\n");
    editor.expect(200, "POST zones/lock.test/protection {'lock':['mail.eu']}");
    for (var body :
        List.of(
            "{'unlock':['mail.eu']}",
            "{'protect':false}",
            "{'suspend':['locked']}",
            "{'exempt_api_keys':['controller']}")) {
      editor.expect(403, "POST zones/lock.test/protection " + body);
    }
    editor.expect(
        403, "POST changesets?override=locked {'zones':[{'origin':'lock.test','remove':true}]}");
    assertHas(editor.expect(422, "DELETE zones/lock.test"), "mail.eu.lock.test. A");
    editor.expect(422, ApiClient.replace("lock.test.", "eu", "NS", "ns.example.net."));
    assertHas(nsupdate("dhcp", "lock.test", "add mail.eu.lock.test 300 A 192.0.2.26"), "REFUSED");
    owner.run("record set lock.test mail.eu A 192.0.2.26 --override locked");
    owner.expect(REFUSED, "zone rollback lock.test --yes", "guard locked");
    owner.run("record unlock lock.test mail.eu a");
    owner.run("zone rollback lock.test --yes");
  }

  @Test
  void settingsFilesAndTheDefaultProtectZones() throws Exception {
    var files = Files.createDirectory(home.resolve("declared"));
    Files.writeString(files.resolve("code.test.zone"), APEX + hosts(20));
    var yaml = files.resolve("zones.yaml");
    Files.writeString(
        yaml,
        "version: swarmdns/1\nzones:\n- {name: code.test, protect: true, in-use: 30d, exempt-keys: [dhcp], locks: [h1 a]}\n");
    owner.run("apply --yes " + files);
    owner.run("diff " + files);
    owner.run("zone show code.test", "h1.code.test. A", "2592000");
    Files.writeString(yaml, "version: swarmdns/1\nzones:\n- {name: code.test}\n");
    owner.run("apply --yes " + files);
    owner.expect(REFUSED, "zone delete code.test --yes", "guard mass-deletion", "guard locked");
    owner.run("zone delete code.test --yes --override mass-deletion,locked");

    owner.load("code.test", hosts(20));
    owner.run("zone defaults --protect");
    owner.expect(REFUSED, "zone delete code.test --yes", "guard mass-deletion");
    owner.run("zone defaults --no-protect");
    owner.run("zone delete code.test --yes");
  }

  @Test
  void aShrunkenOrBogusTransferIsHeld() throws Exception {
    var server = cluster.add("primary");
    Files.createDirectory(server.data().resolveSibling("zones"));
    server.start();
    var primary = new Operator(server, home);
    cluster.awaitStable();
    primary.await("zone list", "no zones");
    primary.load("xfr.test", hosts(40));
    primary.run("grant transfer test --from 127.0.0.0/8");
    primary.run("zone sign xfr.test");
    Poll.until(() -> axfr(server).contains("RRSIG"));
    owner.run(
        "zone create xfr.test --validate-dnssec --from "
            + server.address()
            + ":"
            + server.dns().getPort());
    owner.run("zone set xfr.test --protect");
    assertTrue(node.answers("h39.xfr.test.", "192.0.2.1"));
    primary.load("xfr.test", hosts(30));
    owner.run("zone refresh xfr.test");
    owner.run("zone history xfr.test", "IXFR");
    primary.load("xfr.test", hosts(5));
    owner.expect(1, "zone refresh xfr.test", "35 of the zone's 42 RRsets");
    owner.await("status", "and its first signature at");
    assertEquals(1, node.metric("swarmdns_transfer_held_zones"));
    owner.run("zone transfer xfr.test --override mass-deletion");
    assertEquals(0, node.metric("swarmdns_transfer_held_zones"));

    var signed = axfr(server);
    primary.run("zone delete xfr.test --yes");
    primary.run(
        "zone import xfr.test --yes " + primary.file(signed.replace("192.0.2.1", "192.0.2.66")));
    owner.expect(
        1,
        "zone transfer xfr.test",
        "failed the DNSSEC validation",
        "does not verify",
        "the held version expires at");
    assertTrue(node.answers("h1.xfr.test.", "192.0.2.1"));
  }

  @Test
  void theCheckListsTheProblemsOfAStoredZone() throws Exception {
    owner.load("targets.test", "up A 192.0.2.1\nhop CNAME gone\n");
    owner.load(
        "old.test",
        """
        @ TXT "v=spf1 mx -all"
        @ TXT "v=spf1 a -all"
        @ MX 10 targets.test.
        fine CNAME up.targets.test.
        loop CNAME loop
        wanted CNAME hop.targets.test.
        _acme-challenge CNAME gone.targets.test.
        """);
    assertEquals(Rcode.NXDOMAIN, other.rcode("gone.targets.test."));
    assertTrue(other.query("wanted.old.test.", Type.CNAME).isPresent());
    owner.expect(
        1,
        "zone check old.test",
        "old.test.\n  error: wanted.old.test. CNAME: the target hop.targets.test. leads to gone.targets.test., which does not exist",
        "more than one SPF record",
        "has no A or AAAA",
        "loop",
        "errors: 4, warnings: 0");
    assertHas(editor.expect(200, "GET overview?only=troubled&findings"), "old.test.");
    owner.load("old.test", "www.old.test A 192.0.2.1\n");
    owner.run("zone check old.test", "name twice");
    owner.expect(1, "zone check old.test --strict");
  }

  /// Runs real clients, which a script describes.
  @Test
  @Tag("long")
  void certbotAndKeaWorkInAProtectedZone() throws Exception {
    new Program("certbot", "python3-certbot-dns-rfc2136").assumeInstalled();
    new Program("kea-dhcp-ddns", "kea-dhcp-ddns-server").assumeInstalled();
    protect("clients.test", "");
    var script =
        Path.of(Objects.requireNonNull(getClass().getResource("/api/clients.sh")).toURI())
            .toString();
    for (var client :
        Map.of("certbot", "DNS:*.clients.test DNS:clients.test", "kea", "leased 20, released 20")
            .entrySet()) {
      assertHas(
          editor.run(
              Files.createTempDirectory(home, "client"),
              "SECRET=" + SECRET,
              "FREE_PORT=" + FreePort.choose(),
              "DNS=" + node.address() + ":" + node.dns().getPort(),
              "bash",
              script,
              client.getKey()),
          client.getValue());
    }
    assertEquals(Rcode.NXDOMAIN, node.rcode("_acme-challenge.clients.test."));
  }

  @Test
  void indirectLossesAreRefusedOrReported() throws Exception {
    owner.load("far.test", "pay CNAME h99.near.test.\n");
    protect("near.test", hosts(150) + "www CNAME h1\npost MX 10 h1\n*.app A 192.0.2.1\n");
    assertTrue(other.query("www.near.test.", Type.A).isPresent());
    owner.expect(REFUSED, "record set near.test www CNAME post", "becomes NODATA");
    owner.expect(REFUSED, "record set near.test www CNAME typo.far.test.", "becomes NXDOMAIN");
    owner.run(
        "record add near.test _acme-challenge.x.app TXT t", "no longer matches *.app.near.test.");
    owner.run("zone check near.test", "x.app.near.test. A: the name does not match");
    var rest = APEX + "www CNAME h1\n";
    owner.expect(
        REFUSED,
        "zone import near.test --dry-run " + owner.file(rest + hosts(2)),
        "pay.far.test. CNAME points to it",
        "131 more answers");
    owner.load("near.test", "www CNAME h1\n" + hosts(120));
    owner.load("near.test --override mass-deletion", "www CNAME h1\n" + hosts(5));
    owner.run("record delete near.test h4 --yes");

    owner.load(
        "far.test",
"""
@ TXT "v=spf1 include:_gone.near.test a:h1.near.test/24 include:%{d}.near.test -all"
@ MX 0 .
@ MX 10 h1.near.test.
dmarc TXT "v=DMARC1; p=none"
sub NS ns.sub
ns.sub A 192.0.2.1
www.sub A 192.0.2.1
""");
    owner.expect(
        1,
        "zone check far.test",
        "_gone.near.test. does not exist",
        "null MX",
        "_dmarc.far.test.",
        "www.sub.far.test. A",
        "errors: 2, warnings: 2");
  }
}
