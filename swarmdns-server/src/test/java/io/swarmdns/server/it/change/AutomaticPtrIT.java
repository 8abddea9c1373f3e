package io.swarmdns.server.it.change;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.ApiClient;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Type;

/// Tests automatic PTR records through `swarmctl` and DNS queries.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // initialized by start()
final class AutomaticPtrIT {
  private static final String APEX =
      "$TTL 60\n@ SOA ns.test. admin.test. 1 60 60 600 60\n@ NS ns.test.\n";

  private TestCluster cluster;
  private TestNode node;
  private Path directory;

  @BeforeAll
  void start(@TempDir Path temporary) throws Exception {
    directory = temporary;
    cluster = new TestCluster().inProcess();
    cluster.configure(ApiClient.CONFIGURATION);
    node = cluster.found("n1");
  }

  @AfterAll
  void stop() throws Exception {
    cluster.close();
  }

  private String ctl(String command) {
    return node.ctl(command.split(" ")).mustSucceed();
  }

  private void assertRefused(String command, String reason) {
    var result = node.ctl(command.split(" "));
    assertTrue(result.code() != 0 && result.text().contains(reason), result.text());
  }

  private String load(String zoneAndOptions, String records) throws Exception {
    var file = Files.writeString(Files.createTempFile(directory, "zone", ".txt"), APEX + records);
    return ctl("zone import " + zoneAndOptions + " " + file + " --yes");
  }

  private void awaitPtr(String owner, String... names) throws Exception {
    cluster.await(
        owner + " has " + List.of(names),
        () -> node.query(owner, Type.PTR).orElse(List.of()).equals(List.of(names)));
  }

  @Test
  void recordsFollowTheForwardZoneAndARecordByHandWins() throws Exception {
    String reverse = "2.0.192.in-addr.arpa.";
    load(
        "a.test",
        "www A 192.0.2.1\nmail A 192.0.2.2\n* A 192.0.2.3\nsub NS ns.sub\nns.sub A 192.0.2.3\n");
    load(reverse, "2 PTR manual.test.\n");
    ctl("zone sign " + reverse);
    ctl("zone ptr " + reverse + " --from a.test");
    awaitPtr("1." + reverse, "www.a.test.");
    awaitPtr("2." + reverse, "manual.test.");
    awaitPtr("3." + reverse);
    assertTrue(ctl("zone show " + reverse).contains("a.test."));

    String export = ctl("zone export " + reverse);
    assertFalse(export.contains("www.a.test."), export);
    load(reverse, "2 PTR manual.test.\n9 PTR other.test.\n");
    assertEquals(Optional.of(List.of("www.a.test.")), node.query("1." + reverse, Type.PTR));

    ctl("record add " + reverse + " 1 PTR chosen.test.");
    awaitPtr("1." + reverse, "chosen.test.");
    ctl("zone rollback " + reverse + " --yes");
    awaitPtr("1." + reverse, "www.a.test.");

    ctl("record delete " + reverse + " 2 PTR");
    ctl("record delete a.test www A");
    awaitPtr("2." + reverse, "mail.a.test.");
    awaitPtr("1." + reverse);
    ctl("dnssec check " + reverse);

    ctl("zone ptr " + reverse + " --off");
    awaitPtr("2." + reverse);
    awaitPtr("9." + reverse, "other.test.");
  }

  @Test
  void classlessAndIpv6ZonesGetTheirAddressesUntilTheForwardZoneIsDeleted() throws Exception {
    String classless = "128-26.100.51.198.in-addr.arpa.";
    String six = "8.b.d.0.1.0.0.2.ip6.arpa.";
    load(
        "b.test",
        "in A 198.51.100.130\nalso A 198.51.100.130\nout A 198.51.100.5\nv6 AAAA 2001:db8::1\n");
    for (var reverse : List.of(classless, six)) {
      load(reverse, "");
      ctl("zone ptr " + reverse + " --from b.test");
    }
    awaitPtr("130." + classless, "in.b.test.", "also.b.test.");
    awaitPtr("5." + classless);
    awaitPtr("1." + "0.".repeat(23) + six, "v6.b.test.");
    assertRefused("zone ptr b.test --from b.test", "only a zone below in-addr.arpa");
    assertRefused("zone ptr " + six + " --from missing.test", "missing.test");

    ctl("zone delete b.test --yes");
    awaitPtr("130." + classless);
  }

  @Test
  void privateAndInternalNamesNeverReachAPublicReverseZone() throws Exception {
    String open = "1.10.in-addr.arpa.";
    String closed = "2.10.in-addr.arpa.";
    ctl("view create lab --from 192.0.2.0/24");
    load("c.test", "one A 10.1.0.1\ntwo A 10.2.0.2\n");
    load("c.test --view lab", "lab A 10.1.0.3\n");
    load(open, "");
    load(closed + " --private", "");
    ctl("grant query " + closed + " --from 127.0.0.0/8");
    assertRefused("zone ptr " + open + " --from c.test..lab", "view lab");
    ctl("zone ptr " + open + " --from c.test");
    awaitPtr("1.0." + open, "one.c.test.");

    ctl("zone set c.test --private");
    awaitPtr("1.0." + open);
    ctl("zone ptr " + open + " --off");
    assertRefused("zone ptr " + open + " --from c.test", "is private");

    ctl("zone ptr " + closed + " --from c.test");
    awaitPtr("2.0." + closed, "two.c.test.");
    assertRefused("zone set " + closed + " --public", "names from a private zone");
  }

  @Test
  void aZoneThatBecomesPrivateIsNoLongerFollowedForAnEditorWhoCannotReadIt() throws Exception {
    String reverse = "3.10.in-addr.arpa.";
    load("e.test", "one A 10.3.0.1\n");
    load(reverse + " --private", "");
    ctl("grant query " + reverse + " --from 127.0.0.0/8");
    ApiClient.of(cluster, node, "editor", "--zone", reverse, "--zone", "test.")
        .expect(
            200,
            "POST changesets {'zones':[{'origin':'%s','operations':{'operations':[{'ptr_sources':{'zones':['e.test.']}}]}}]}"
                .formatted(reverse));
    awaitPtr("1.0." + reverse, "one.e.test.");

    ctl("zone set e.test --private");
    awaitPtr("1.0." + reverse);
  }

  @Test
  @Tag("long")
  void aLargeForwardZoneOnAnotherNodeIsFollowedAcrossAWholeZoneImport() throws Exception {
    String reverse = "16.172.in-addr.arpa.";
    cluster.join(node, "n2");
    cluster.awaitStable();
    ctl("group spread 2 --copies 1");
    load("d.test --group 1", lines(5_000, "h%d A 172.16.%d.%d"));
    load(reverse + " --group 2", "");
    ctl("zone ptr " + reverse + " --from d.test");
    awaitPtr("135.19." + reverse, "h4999.d.test.");

    load(reverse, lines(60_000, "t%d TXT %d.%d") + "1.0 PTR chosen.test.\n");
    assertEquals(Optional.of(List.of("h2.d.test.")), node.query("2.0." + reverse, Type.PTR));
    ctl("record delete d.test h2 A");
    awaitPtr("2.0." + reverse);
    awaitPtr("1.0." + reverse, "chosen.test.");
  }

  private static String lines(int count, String format) {
    return IntStream.range(0, count)
        .mapToObj(i -> format.formatted(i, i / 256, i % 256) + "\n")
        .collect(Collectors.joining());
  }
}
