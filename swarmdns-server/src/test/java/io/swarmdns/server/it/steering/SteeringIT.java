package io.swarmdns.server.it.steering;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.JavaProgram;
import io.swarmdns.server.it.Swarmctl;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.server.it.ZoneVerifier;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Type;
import org.xbill.DNS.ZoneTransferIn;

/// Tests pools and steering policies with `swarmctl` and one node. Each test uses its own zones and
/// pools. The only health check connects to a socket that the test opens.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SteeringIT {
  private TestCluster cluster;
  private TestNode node;

  @BeforeAll
  void start() throws Exception {
    cluster = new TestCluster().inProcess();
    cluster.configure("health:\n  allow-networks: [127.0.0.0/8]\n");
    node = cluster.found("n1");
    cluster.await("the node is ready", node::isReady);
    run("grant transfer --all-zones --from 127.0.0.0/8");
  }

  @AfterAll
  void stop() throws Exception {
    cluster.close();
  }

  private String run(String command) {
    return node.ctl(command.split(" ", -1)).mustSucceed();
  }

  private void assertRefused(String command, String reason) {
    assertRefused(node.ctl(command.split(" ", -1)), reason);
  }

  private static void assertRefused(JavaProgram.Result result, String reason) {
    assertEquals(3, result.code(), result.text());
    assertContains(result.text(), reason);
  }

  private static void assertContains(String text, String... parts) {
    for (var part : parts) {
      assertTrue(text.contains(part), () -> part + " is missing in:\n" + text);
    }
  }

  private Set<String> answer(String name, int type) throws Exception {
    return Set.copyOf(node.query(name, type).orElse(List.of()));
  }

  private void awaitAnswer(String name, String... addresses) throws Exception {
    cluster.await(
        name + " has new addresses", () -> answer(name, Type.A).equals(Set.of(addresses)));
  }

  private List<Record> axfr(String zone) throws Exception {
    var transfer = ZoneTransferIn.newAXFR(Name.fromString(zone), node.dns(), null);
    transfer.run();
    return transfer.getAXFR();
  }

  private long serial(String zone) throws Exception {
    return ((SOARecord) axfr(zone).getFirst()).getSerial();
  }

  private static List<String> addresses(List<Record> records, String name) {
    return records.stream()
        .filter(record -> record.getType() == Type.A && record.getName().toString().equals(name))
        .map(Record::rdataToString)
        .sorted()
        .toList();
  }

  private void awaitDefault(String zone, String name, String... addresses) throws Exception {
    cluster.await(
        "the default RRset of " + name + " is current",
        () -> addresses(axfr(zone), name).equals(List.of(addresses)));
  }

  /// The records fit into one log entry, but their derived data does not.
  @Test
  void aZoneWithManySteeredNamesIsImportedAndChanged(@TempDir Path directory) throws Exception {
    var first = createLargePool("many1", "192.0.2.");
    var second = createLargePool("many2", "198.51.100.");
    importSteeredNames(directory, "many1", 0);
    assertEquals(first, answer("h899.many.test.", Type.A));
    importSteeredNames(directory, "many2", 800);
    assertEquals(second, answer("h799.many.test.", Type.A));
    assertEquals(first, answer("h899.many.test.", Type.A));
  }

  private Set<String> createLargePool(String name, String prefix) {
    var targets = IntStream.rangeClosed(1, 20).mapToObj(i -> prefix + i).toList();
    run("pool create " + name + " --target " + String.join(" --target ", targets));
    return Set.copyOf(targets);
  }

  /// Imports 900 names, of which the first `count` use `pool`.
  private void importSteeredNames(Path directory, String pool, int count) throws Exception {
    var text = new StringBuilder("@ 60 SOA ns.example.net. admin 1 3600 600 86400 60\n");
    text.append("@ 60 NS ns.example.net.\n");
    for (int i = 0; i < 900; i++) {
      text.append("h" + i + " 30 POOL " + (i < count ? pool : "many1") + "\n");
    }
    var file = Files.writeString(directory.resolve("many.zone"), text);
    run("zone import many.test " + file + " --yes --wait live");
  }

  @Test
  void aSignedZoneIsSteeredTransferredRolledBackAndRestarted(@TempDir Path directory)
      throws Exception {
    ZoneVerifier.assumeInstalled();
    var zone = "example.org.";
    var www = "www." + zone;
    run("zone create example.org --ns ns.example.net");
    run("zone sign example.org");
    cluster.await("the zone is signed", () -> !answer(zone, Type.DNSKEY).isEmpty());
    run("pool create eu --target 192.0.2.1 --target 192.0.2.2");
    run("pool create us --target 198.51.100.1=90 --target 198.51.100.2=10 --mode weighted");
    run("record set example.org www POOL eu --ttl 30 --wait live");
    assertEquals(Set.of("192.0.2.1", "192.0.2.2"), answer(www, Type.A));
    run(
        "steering create shop --rule continent=EU eu,us --rule network=203.0.113.0/24 us"
            + " --default us,eu");
    run("record set example.org shop STEER shop --ttl 30 --wait live");
    assertEquals(1, answer("shop." + zone, Type.A).size());
    assertContains(
        run("explain shop.example.org A --client 203.0.113.9"),
        "STEER shop",
        "network=203.0.113.0/24",
        "Pool us, chosen");

    assertContains(node.ctl("explain", "example.org", "www").text(), "give the full name");
    assertContains(run("explain www.example.org a"), "POOL eu");

    long serial = serial(zone);
    run("pool force eu 192.0.2.1 down");
    awaitDefault(zone, www, "192.0.2.2");
    var ixfr = ZoneTransferIn.newIXFR(Name.fromString(zone), serial, false, node.dns(), null);
    ixfr.run();
    var deleted = ixfr.getIXFR().stream().flatMap(delta -> delta.deletes.stream()).toList();
    assertTrue(addresses(deleted, www).contains("192.0.2.1"), deleted::toString);

    run("record set example.org www POOL us --wait live --if-serial " + serial);
    run("zone rollback example.org " + serial + " --yes --wait live");
    assertEquals(Set.of("192.0.2.2"), answer(www, Type.A), "a rollback keeps the pool's state");

    node.stop();
    node.start();
    cluster.await("the node is ready", node::isReady);
    awaitAnswer(www, "192.0.2.2");
    run("pool force eu 192.0.2.1 auto");
    awaitDefault(zone, www, "192.0.2.1", "192.0.2.2");
    assertEquals(ZoneVerifier.Signing.SIGNED, new ZoneVerifier(directory).verify(node, zone));
    assertContains(
        run("audit"),
        "pool eu set: targets 192.0.2.1 (forced down), 192.0.2.2; no check",
        "pool us set: targets 198.51.100.1=90, 198.51.100.2=10; mode weighted; no check",
        "steering policy shop set: rule continent=EU eu,us; rule network=203.0.113.0/24 us;"
            + " default us,eu");
  }

  @Test
  void aVerdictChangesTheDefaultRRsetUnderTheAuthorHealth() throws Exception {
    var zone = "health.example.";
    run("zone create health.example --ns ns.example.net");
    run("pool create spare --target 192.0.2.9");
    try (var server = new ServerSocket(0, 1_000, InetAddress.getByName(node.address()))) {
      var check = " --check tcp://:" + server.getLocalPort() + " --interval 1s --fall 1";
      run("pool create web --target " + node.address() + check);
      run("steering create failover --default web,spare");
      run("record set health.example www STEER failover --ttl 30");
      awaitDefault(zone, "www." + zone, node.address());
    }
    awaitDefault(zone, "www." + zone, "192.0.2.9");
    assertContains(run("zone history health.example"), "health web");
    assertContains(run("status"), "of pool web has been down since", "connection refused");
    assertContains(run("explain www.health.example"), "connection refused");
    assertContains(run("pool show web"), "NEW STATE");
    assertRefused("pool drain spare --reason x --strict", "answers with targets that are down");
    assertContains(run("pool show web -o json"), "\"node\":\"n1\",\"state\":\"down\"");
    assertContains(run("pool set web --no-check --timeout 60s"), "use --check-timeout");
  }

  @Test
  void namesAndTypesDoNotDisappearByAccident() throws Exception {
    run("group spread 1 --copies 1");
    cluster.await(
        "the placement group accepts zones",
        () ->
            node.ctl("zone create used.example --ns ns.example.net --group 1".split(" ", -1)).code()
                == 0);
    assertRefused("record set used.example www POOL one", "pool one does not exist");
    run("pool create one --target 192.0.2.1");
    assertRefused("record set used.example www STEER one", "record type POOL for a pool");
    run("record set used.example www POOL one --wait live");
    assertRefused("pool delete one", "in use by www.used.example.");
    assertRefused("pool set one --target 2001:db8::1", "from A to AAAA");
    assertRefused("pool create one --zone used.example --target 2001:db8::1", "from A to AAAA");
    assertRefused("pool set one --target lb.example.net --change-types", "from A to CNAME");
    run("pool set one --add-target 2001:db8::1 --change-types");
    cluster.await("AAAA is served", () -> !answer("www.used.example.", Type.AAAA).isEmpty());

    run("pool create two --target 192.0.2.2");
    assertRefused("steering create mixed --default one,two", "same record types");
    run("steering create second --default two");
    assertRefused("pool delete two", "in use by steering policy second");

    long serial = serial("used.example.");
    run("record set used.example www POOL two");
    run("pool delete one");
    assertRefused("record set used.example www POOL one", "pool one does not exist");
    run("zone rollback used.example " + serial + " --yes --wait live");
    assertEquals(Set.of("192.0.2.1"), answer("www.used.example.", Type.A));
    assertEquals(1, answer("www.used.example.", Type.AAAA).size());
    run("record set used.example www POOL --ttl 77");
    assertContains(run("explain www.used.example"), "pool one does not exist");
    run("record set used.example www POOL two");

    run("zone delete used.example --yes");
    run("steering delete second");
    run("pool delete two");
    run("zone undelete used.example");
    awaitAnswer("www.used.example.", "192.0.2.2");
    assertContains(run("explain www.used.example"), "pool two does not exist");
    cluster.await(
        "status warns", () -> node.ctl("status").text().contains("pool two does not exist"));
  }

  @Test
  void aConflictPrintsTheCommandThatConvertsTheName() throws Exception {
    var www = "www.convert.example.";
    run("zone create convert.example --ns ns.example.net --group 0");
    run("pool create new --target 192.0.2.2");
    run("record set convert.example www A 192.0.2.1");
    run("record set convert.example www AAAA 2001:db8::1");
    run("record set convert.example www TXT kept");
    var refused = node.ctl("record set convert.example www POOL new --wait live".split(" ", -1));
    assertRefused(refused, "to replace the A and AAAA records in one change, run: swarmctl ");
    var command = refused.text().split("run: swarmctl ", -1)[1].strip();
    Swarmctl.run(List.of(command.split(" ", -1))).mustSucceed();
    assertEquals(Set.of("192.0.2.2"), answer(www, Type.A));
    assertEquals(Set.of(), answer(www, Type.AAAA));
    assertRefused("record set convert.example www A 192.0.2.3", "to replace the POOL records");
    run("record set convert.example www A 192.0.2.3 --replace --wait live");
    assertEquals(Set.of("192.0.2.3"), answer(www, Type.A));
    assertEquals(1, answer(www, Type.TXT).size());
  }

  @Test
  void aRestoreCreatesDeletedPoolsAndPoliciesAgain(@TempDir Path directory) throws Exception {
    var key = directory.resolve("alice");
    run("zone create saved.example --ns ns.example.net --group 0");
    run("pool create saved --target 192.0.2.4");
    run("steering create saved --zone saved.example --default saved");
    run("record set saved.example www STEER saved");
    run("backup keygen " + key);
    run("backup recipients add alice " + key + ".pub");
    run("backup now --wait 60s");
    var restore = "backup restore --zone saved.example --yes --wait live --key " + key + ".key";
    restore += " --until " + Instant.now();
    run("record delete saved.example www");
    run("steering delete saved --zone saved.example");
    run("pool delete saved");
    assertContains(run(restore), "new pool saved", "new steering policy saved of zone saved.");
    assertEquals(Set.of("192.0.2.4"), answer("www.saved.example.", Type.A));
    run(restore + " --as copy.example --group 0");
    assertEquals(Set.of("192.0.2.4"), answer("www.copy.example.", Type.A));
  }

  @Test
  void thePoolsOfAZoneReturnOnlyWithThatZone() throws Exception {
    run("zone create tenant.example --ns ns.example.net --group 0");
    run("pool create own --zone tenant.example --target 192.0.2.1");
    run("record set tenant.example www POOL own");
    run("zone delete tenant.example --yes");
    assertFalse(run("pool list").contains("tenant.example"));
    run("zone undelete tenant.example");
    run("pool set own --zone tenant.example --target 192.0.2.7");
    awaitAnswer("www.tenant.example.", "192.0.2.7");

    run("zone delete tenant.example --yes");
    run("zone create tenant.example --ns ns.example.net --group 0");
    assertRefused("pool delete own --zone tenant.example", "not found");
  }

  @Test
  void aScopedEditorHasOnlyPoolsOfItsZonesWithPublicChecks(@TempDir Path directory)
      throws Exception {
    var identity = directory.resolve("bob.pem");
    run("zone create bob.example --ns ns.example.net --group 0");
    run("admin create bob --level editor --zone bob.example --out " + identity);
    var bob = " -s " + node.control() + " -i " + identity;
    assertRefused(as(bob, "pool create bobs --target 192.0.2.1"), "add --zone");
    var create = "pool create bobs --zone bob.example --target " + node.address();
    assertRefused(as(bob, create + " --check tcp://:9"), "only public addresses");
    assertContains(as(bob, create + " -o json").mustSucceed(), "\"restricted\":true");
    run("pool create shared --target 192.0.2.71,192.0.2.72");
    run("zone create eve.example --ns ns.example.net --group 0");
    run("record set bob.example www POOL shared");
    run("record set eve.example www POOL shared");
    assertRefused(as(bob, "pool drain 192.0.2.71 --reason x"), "add --zone");
    as(bob, "pool drain 192.0.2.71 --reason x --zone bob.example --wait live").mustSucceed();
    assertEquals(Set.of("192.0.2.72"), answer("www.bob.example.", Type.A));
    assertEquals(2, answer("www.eve.example.", Type.A).size());
    assertRefused(
        as(
            bob,
            "pool create nat --zone bob.example --target 192.0.2.1 --check tcp://:9 --check-address 192.0.2.1="
                + node.address()),
        "only public addresses");
    assertRefused("pool set bobs --zone bob.example --check tcp://:9", "only public addresses");
  }

  private static JavaProgram.Result as(String connection, String command) {
    return Swarmctl.run(List.of((command + connection).split(" ", -1)));
  }

  @Test
  void applyCreatesPoolsWithTheirZoneAndAnExportAppliesWithoutChanges(@TempDir Path directory)
      throws Exception {
    var source = Files.createDirectory(directory.resolve("source"));
    Files.writeString(
        source.resolve("applied.example.zone"),
        """
        $TTL 30
        @ SOA ns.example.net. hostmaster 1 3600 600 86400 30
        @ NS ns.example.net.
        www STEER site
        """);
    assertRefused("apply --yes " + source, "steering policy site does not exist");
    Files.writeString(
        source.resolve("steering.yaml"),
        """
        pools:
          - {name: site, zone: applied.example, targets: [{address: 192.0.2.5}]}
        policies:
          - {name: site, zone: applied.example, default-pools: [site]}
        """);
    assertContains(run("apply --dry-run " + source), "new pool site", "+ - address: 192.0.2.5");
    assertRefused("pool show site --zone applied.example", "not found");
    run("apply --yes --wait live " + source);
    assertEquals(Set.of("192.0.2.5"), answer("www.applied.example.", Type.A));
    assertFalse(run("zone history applied.example").contains(" steering "));

    var export = directory.resolve("export");
    run("zone export --zones applied.* --all " + export);
    assertContains(Files.readString(export.resolve("steering.yaml")), "zone: applied.example.");
    long serial = serial("applied.example.");
    assertContains(run("apply " + export), "pools and steering policies: no changes");
    assertEquals(serial, serial("applied.example."));
  }

  @Test
  void drainsAndForcedStatesOutlastApplyAndARestart(@TempDir Path directory) throws Exception {
    var zone = "drain.example.";
    var www = "www." + zone;
    run("zone create drain.example --ns ns.example.net --group 0");
    run("pool create main --target 192.0.2.51,192.0.2.52");
    run("pool create standby --target 192.0.2.53,192.0.2.54");
    run("steering create sites --default main,standby");
    run("record set drain.example www A 192.0.2.51 --ttl 17");
    assertContains(
        run("record set drain.example www STEER sites --replace").replaceAll(" +", " "),
        " 17 IN STEER");
    run("pool force main 192.0.2.51 down");
    run("pool drain main --reason power --wait live");
    run("pool drain 192.0.2.53 --reason disks --this-node");
    assertEquals(Set.of("192.0.2.54"), answer(www, Type.A));
    awaitDefault(zone, www, "192.0.2.53", "192.0.2.54");
    run("zone export --zones drain.* --all " + directory);
    assertFalse(Files.readString(directory.resolve("steering.yaml")).contains("state"));
    assertContains(run("apply --yes " + directory), "pools and steering policies: no changes");
    node.stop();
    node.start();
    cluster.await("the node is ready", node::isReady);
    assertEquals(Set.of("192.0.2.54"), answer(www, Type.A));
    assertContains(
        run("status"),
        "pool main was drained",
        "(power)",
        "192.0.2.51 of pool main is forced down");
    assertContains(run("pool list"), "disks");
    assertRefused("pool drain mian --reason typo", "no pool or target mian");
    assertRefused("pool undrain 192.0.2.53", "--this-node");
    run("pool undrain 192.0.2.53 --this-node");
    assertRefused("pool drain main --reason power --for 1s", "must not end it early");
    assertRefused("pool drain standby --reason too --strict", "no healthy target is in service");
    assertRefused(
        "apply --yes --strict "
            + Files.writeString(
                directory.resolve("new.yaml"),
                "pools: [{name: renamed, targets: [{address: 192.0.2.52}]}]"),
        "although pool main is drained");
    run("pool undrain main");
    run("pool drain main --reason power --for 1s");
    awaitAnswer(www, "192.0.2.52");
    run(
        "apply --yes "
            + Files.writeString(
                directory.resolve("auto.yaml"),
                "pools: [{name: main, targets: [{address: 192.0.2.51, state: auto}]}]"));
    awaitAnswer(www, "192.0.2.51");
  }

  @Test
  void manyNamesWithALargePolicyAreRolledBackEvenAfterItsDeletion(@TempDir Path directory)
      throws Exception {
    var networks =
        IntStream.range(1, 1_000)
            .mapToObj("2001:db8:%x::/48"::formatted)
            .collect(Collectors.joining(","));
    run("pool create mapped --target 192.0.2.61,2001:db8::61");
    run("steering create map --default mapped --rule network=" + networks + " mapped");
    run("zone create map.example --ns ns.example.net --group 0");
    long serial = 0;
    var apex = run("zone export map.example");
    for (var data : List.of("STEER map", "A 192.0.2.62")) {
      serial = serial("map.example.");
      run(
          "apply --yes "
              + Files.writeString(
                  directory.resolve("map.example.zone"),
                  IntStream.range(0, 40)
                      .mapToObj(i -> "n" + i + " 30 " + data + "\n")
                      .collect(Collectors.joining("", apex, ""))));
    }
    run("steering delete map");
    run("zone rollback map.example " + serial + " --yes --wait live");
    assertEquals(Set.of("192.0.2.61"), answer("n39.map.example.", Type.A));
    run("zone delete map.example --yes");
  }

  @Test
  void settingsWithoutEffectCauseWarnings() {
    assertContains(
        node.ctl("pool create uneven --target 192.0.2.1=9,192.0.2.2".split(" ", -1)).text(),
        "the weights have no effect");
    assertContains(
        node.ctl(
                "steering create odd --rule country=UK+region=moon uneven --default uneven"
                    .split(" ", -1))
            .text(),
        "the United Kingdom is GB",
        "region=moon matches no query");
  }

  @Test
  void aCheckProbesAnotherHostThatOnlyTheClusterKnows() throws Exception {
    run("zone create nat.example --ns ns.example.net --group 0");
    run("record set nat.example inner A " + node.address() + " --wait live");
    try (var server = new ServerSocket(0, 1_000, InetAddress.getByName(node.address()))) {
      run(
          "pool create nat --target 192.0.2.81,192.0.2.82 --check-address 192.0.2.81=inner.nat.example,192.0.2.82=gone.nat.example --interval 1s --fall 1 --check tcp://:"
              + server.getLocalPort());
      run("record set nat.example www POOL nat");
      awaitAnswer("www.nat.example.", "192.0.2.81");
      cluster.await(
          "the missing host is down",
          () -> run("pool show nat").contains("the host name has no address"));
      run("zone delete nat.example --yes");
      run("pool delete nat");
    }
  }

  @Test
  void anOverlayFollowsThePoolOfItsBaseZone() throws Exception {
    run("zone create base.example --ns ns.example.net --group 0");
    run("pool create own --zone base.example --target 192.0.2.91");
    run("view create office --from 10.0.0.0/8");
    run("zone create base.example --view office --overlay");
    run("record set base.example www POOL own --view office");
    run("pool set own --zone base.example --target 192.0.2.92");
    cluster.await(
        "the overlay follows",
        () -> run("explain www.base.example --view office").contains("192.0.2.92"));
    assertRefused("pool delete own --zone base.example", "in use by");
  }

  @Test
  void theRoutingPoliciesOfRoute53BecomePools(@TempDir Path directory) throws Exception {
    var export =
        """
        [{'Name': 'r.test.', 'Type': 'SOA', 'TTL': 60, 'ResourceRecords': [{'Value': 'ns.test. h.test. 1 7200 900 1209600 60'}]},
         {'Name': 'r.test.', 'Type': 'NS', 'TTL': 60, 'ResourceRecords': [{'Value': 'ns.test.'}]},
         {'Name': 'lb.r.test.', 'Type': 'A', 'TTL': 60, 'ResourceRecords': [{'Value': '192.0.2.101'}]},
         {'Name': 'r.test.', 'Type': 'A', 'SetIdentifier': 'a', 'Failover': 'PRIMARY', 'HealthCheckId': 'abc',
          'AliasTarget': {'DNSName': 'lb.r.test.'}},
         %s, %s, %s, %s, %s, %s]
        """
            .formatted(
                routed("", "'Failover': 'SECONDARY'", 102),
                routed("w.", "'Weight': 3", 103),
                routed("w.", "'Weight': 1", 104),
                routed("g.", "'GeoLocation': {'ContinentCode': 'EU'}", 105),
                routed("g.", "'GeoLocation': {'CountryCode': 'DE'}", 106),
                routed("g.", "'GeoLocation': {'CountryCode': '*'}", 107));
    var file = Files.writeString(directory.resolve("export.json"), export.replace('\'', '"'));
    assertContains(
        node.ctl("zone", "import", "r.test", file.toString(), "--wait", "live").text(),
        "apex-primary (health check abc)");
    assertEquals(Set.of("192.0.2.101"), answer("r.test.", Type.A));
    assertEquals(Set.of("192.0.2.107"), answer("g.r.test.", Type.A));
    assertContains(run("explain w.r.test"), "75.0%");
    assertContains(
        run("steering show g --zone r.test -o json"),
        "[\"g-country-de\",\"g-continent-eu\",\"g-default\"]");
    run("pool drain apex-primary --zone r.test --reason test --wait live");
    assertEquals(Set.of("192.0.2.102"), answer("r.test.", Type.A));
  }

  private static String routed(String label, String policy, int host) {
    return "{'Name': '%sr.test.', 'Type': 'A', 'TTL': 30, %s, 'SetIdentifier': '%d', 'ResourceRecords': [{'Value': '192.0.2.%<d'}]}"
        .formatted(label, policy, host);
  }

  @Test
  void withoutAQuorumANodeStartsAndEndsDrainsAlone() throws Exception {
    try (var nodes = new TestCluster().inProcess()) {
      var first = nodes.found("n1");
      var second = nodes.join(first, "n2");
      nodes.awaitStable();
      for (var command :
          List.of(
              "pool create p --target 192.0.2.1,192.0.2.2",
              "zone create q.test --ns ns.test",
              "record set q.test www POOL p",
              "pool drain 192.0.2.1 --reason planned --wait live")) {
        first.ctl(command.split(" ", -1)).mustSucceed();
      }
      assertTrue(second.answers("www.q.test.", "192.0.2.2"));
      assertRefused(second.ctl("pool", "undrain", "192.0.2.1", "--this-node"), "still drained");
      first.stop(); // Of two nodes, only the first one votes.
      second.ctl("pool", "drain", "192.0.2.2", "--reason", "broken", "--this-node").mustSucceed();
      nodes.await(
          "the node knows no leader",
          () -> second.ctl("pool", "undrain", "192.0.2.1", "--this-node").code() == 0);
      assertEquals(Optional.of(List.of("192.0.2.1")), second.query("www.q.test.", Type.A));
    }
  }
}
