package io.swarmdns.server.it.change;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Checks that the most obvious `swarmctl` commands for everyday tasks work on a standalone node.
final class EverydayCommandsIT {
  private static final String ZONE = "acme.example";

  private static TestCluster cluster;
  private static TestNode node;

  @BeforeAll
  static void start() throws Exception {
    cluster = new TestCluster().inProcess();
    node = cluster.add("n1");
    Files.createDirectories(node.configuration().resolveSibling("zones"));
    node.start();
    cluster.await("the node accepts admin calls", () -> node.ctl("zone", "list").code() == 0);
    assertSucceeds(
        "zone", "create", ZONE, "--ns", "ns1.example.net.", "--contact", "jo.doe@example.net");
  }

  @AfterAll
  static void stop() throws IOException {
    cluster.close();
  }

  private static String assertSucceeds(String... words) throws Exception {
    return node.ctl(words).mustSucceed();
  }

  /// Returns the RDATA of each record in an RRset.
  private static List<String> data(String owner, String type) throws Exception {
    var text = assertSucceeds("record", "list", ZONE, owner, type, "-o", "json");
    return Arrays.stream(text.split("\"data\":", -1))
        .skip(1)
        .map(rest -> rest.replaceFirst("(?s)\\}.*", ""))
        .toList();
  }

  @Test
  void txtDataKeepsItsSpaces() throws Exception {
    assertSucceeds("record", "add", ZONE, "@", "TXT", "v=spf1 include:_spf.example.net -all");
    assertEquals(List.of("\"\\\"v=spf1 include:_spf.example.net -all\\\"\""), data("@", "TXT"));
    assertSucceeds("record", "add", ZONE, "_dmarc", "TXT", "v=DMARC1; p=none");
    assertEquals(List.of("\"\\\"v=DMARC1; p=none\\\"\""), data("_dmarc", "TXT"));
    assertSucceeds("record", "add", ZONE, "k0._domainkey", "TXT", "v=DKIM1; p=" + "A".repeat(392));
    assertEquals(3, data("k0._domainkey", "TXT").getFirst().split("\\\\\" ?", -1).length / 2 + 1);
  }

  @Test
  void rdataFieldsCanBeSeparateArguments() throws Exception {
    assertSucceeds("record", "add", ZONE, "@", "MX", "10", "mail.acme.example");
    assertEquals(List.of("\"10 mail.acme.example.\""), data("@", "MX"));
    assertSucceeds("record", "add", ZONE, "@", "CAA", "0", "issue", "ca.example");
    assertSucceeds(
        "record", "add", ZONE, "_sip._tcp", "SRV", "10", "5", "5060", "sip.acme.example");
    assertEquals(List.of("\"10 5 5060 sip.acme.example.\""), data("_sip._tcp", "SRV"));
    assertSucceeds("record", "add", ZONE, "@", "HTTPS", "1", ".", "alpn=h2");
  }

  @Test
  void aNameCanBeRenamedAndItsTtlChangedSeparately() throws Exception {
    assertSucceeds("record", "add", ZONE, "www.acme.example", "A", "192.0.2.2", "192.0.2.3");
    assertEquals(2, data("www", "A").size());
    assertSucceeds("record", "set", ZONE, "www", "A", "--ttl", "5m");
    assertTrue(assertSucceeds("record", "list", ZONE, "www").contains("300"));
    assertSucceeds("record", "rename", ZONE, "www", "web");
    assertEquals(List.of(), data("www", "A"));
    assertEquals(2, data("web", "A").size());
    assertFalse(node.ctl("record", "rename", ZONE, "www", "other").code() == 0);
  }

  @Test
  void missingRecordsAreReported() throws Exception {
    assertSucceeds("record", "add", ZONE, "ftp", "A", "192.0.2.7");
    var nothing = node.ctl("record", "delete", ZONE, "ftp", "A", "192.0.2.99");
    assertEquals(0, nothing.code());
    assertTrue(nothing.text().contains("A 192.0.2.7"), nothing.text());
    assertEquals(
        3, node.ctl("record", "delete", ZONE, "ftp", "A", "192.0.2.99", "--must-exist").code());
  }

  @Test
  void anEditShowsWhatItChangedAndHowToUndoIt() throws Exception {
    var text = assertSucceeds("record", "set", ZONE, "undo", "A", "192.0.2.8");
    assertTrue(text.contains("192.0.2.8"), text);
    var undo = text.lines().filter(line -> line.startsWith("to undo: swarmctl ")).findFirst();
    var words = undo.orElseThrow().replace("to undo: swarmctl ", "").split(" ");
    var all = Arrays.copyOf(words, words.length + 1);
    all[words.length] = "--yes";
    assertSucceeds(all);
    assertEquals(List.of(), data("undo", "A"));
  }

  @Test
  void suspiciousEditsWarnAndHistoryFiltersByName() throws Exception {
    var odd = assertSucceeds("record", "add", ZONE, "office", "MX", "10", "nowhere");
    assertTrue(
        odd.contains("warning: office.acme.example.: MX target nowhere.acme.example. has no A"),
        odd);
    var other = assertSucceeds("record", "add", ZONE, "office", "TXT", "nothing odd");
    assertFalse(other.contains("warning"), other);
    assertSucceeds("record", "set", ZONE, "past", "A", "192.0.2.8");
    assertSucceeds("record", "set", ZONE, "past", "A", "192.0.2.9");
    assertEquals(
        // includes the zone's creation
        4, assertSucceeds("zone", "history", ZONE, "past").lines().count());
    assertEquals(2, assertSucceeds("zone", "history", ZONE, "past", "AAAA").lines().count());
  }

  @Test
  void severalChangesAreOneEdit() throws Exception {
    assertSucceeds("record", "add", ZONE, "old", "A", "192.0.2.8");
    var file =
        Files.writeString(
            node.configuration().resolveSibling("changes"),
            """
            # a new web site
            set shop A 192.0.2.1 --ttl 5m
            add shop TXT "two words"
            delete old
            """);
    assertSucceeds("record", "batch", ZONE, file.toString());
    assertEquals(List.of("\"192.0.2.1\""), data("shop", "A"));
    assertEquals(List.of("\"\\\"two words\\\"\""), data("shop", "TXT"));
    assertEquals(List.of(), data("old", "A"));
    Files.writeString(file, "add shop A 192.0.2.2\nadd shop A nonsense\n");
    assertEquals(3, node.ctl("record", "batch", ZONE, file.toString()).code());
    assertEquals(List.of("\"192.0.2.1\""), data("shop", "A"));
  }

  @Test
  void newZonesGetTheirDefaults() throws Exception {
    var without = node.ctl("zone", "create", "new.example");
    assertEquals(2, without.code());
    assertTrue(without.text().contains("swarmctl zone defaults --ns"), without.text());
    assertSucceeds("zone", "defaults", "--ns", "ns1.example.net", "--contact", "dns@example.net");
    assertSucceeds("zone", "defaults", "--serials", "date");
    assertSucceeds("zone", "create", "new.example");
    var text = assertSucceeds("record", "list", "new.example");
    assertTrue(text.contains("ns1.example.net. dns.example.net."), text);
    assertSucceeds("record", "add", "new.example", "www", "A", "192.0.2.1");
    var dated = assertSucceeds("zone", "show", "new.example");
    var today = LocalDate.now(ZoneOffset.UTC).format(DateTimeFormatter.BASIC_ISO_DATE);
    assertTrue(dated.contains(today + "00"), dated);
    assertSucceeds("zone", "defaults", "--serials", "count");
  }

  @Test
  void anExportedZoneIncludesItsOrigin() throws Exception {
    var file =
        Files.writeString(
            node.configuration().resolveSibling("db.acme"), assertSucceeds("zone", "export", ZONE));
    assertTrue(assertSucceeds("apply", file.toString()).contains("no changes"));
    assertTrue(
        assertSucceeds("zone", "import", file.toString()).contains("no changes were needed"));
    var turned = node.ctl("create", "zone", "acme2.example");
    assertEquals(2, turned.code());
    assertTrue(turned.text().contains("swarmctl zone create acme2.example"), turned.text());
  }

  @Test
  void aTtlAndTheClassMayPrecedeTheType() throws Exception {
    for (var words : List.of("300", "5m IN", "in 300")) {
      assertSucceeds(("record add " + ZONE + " api " + words + " A 192.0.2.1").split(" "));
      assertTrue(assertSucceeds("record", "list", ZONE, "api").contains("300"));
      assertSucceeds(("record delete " + ZONE + " api " + words + " A 192.0.2.1").split(" "));
      assertEquals(List.of(), data("api", "A"));
    }
    assertEquals(
        2, node.ctl("record", "add", ZONE, "api", "60", "A", "192.0.2.1", "--ttl=5").code());
    var file =
        Files.writeString(
            node.configuration().resolveSibling("ttls"),
            "add t1 77 A 192.0.2.1\nadd t2 88 A 192.0.2.1\nadd t3 A 192.0.2.1\n");
    assertSucceeds("record", "batch", ZONE, file.toString());
    assertTrue(assertSucceeds("record", "list", ZONE, "t2").contains("88"));
    assertTrue(assertSucceeds("record", "list", ZONE, "t3").contains("3600"));
  }

  @Test
  void anAddressIsFoundInForwardAndReverseZones() throws Exception {
    assertSucceeds("zone", "create", "203.0.113.0/24", "--ns", "ns1.example.net");
    assertSucceeds("record", "add", "203.0.113.0/24", "203.0.113.1", "PTR", "one.acme.example");
    assertTrue(
        assertSucceeds("record", "list", "113.0.203.in-addr.arpa", "203.0.113.1").contains("PTR"));
    assertSucceeds("record", "add", ZONE, "one", "A", "203.0.113.1", "203.0.113.10");
    assertSucceeds(
        "record", "add", ZONE, "one", "TXT", "v=spf1 ip4:203.0.113.1 ip6:2001:db8::1 -all");
    assertSucceeds("record", "add", ZONE, "one", "AAAA", "2001:db8::1", "2001:db8::1:2");
    var found = assertSucceeds("record", "search", "203.0.113.1");
    assertEquals(4, found.lines().count(), found);
    assertTrue(found.contains("1.113.0.203.in-addr.arpa."), found);
    assertFalse(found.contains("203.0.113.10"), found);
    assertEquals(3, assertSucceeds("record", "search", "2001:DB8:0::1").lines().count());
    assertEquals(
        2, assertSucceeds("record", "search", "203.0.113.0/24", "ONE.acme").lines().count());
    assertEquals(2, node.ctl("record", "add", "203.0.113.0/24", "192.0.2.1", "PTR", "a.").code());
  }

  @Test
  void strictTurnsWarningsIntoErrors() throws Exception {
    assertSucceeds("record", "add", ZONE, "spf", "TXT", "v=spf1 -all", "--strict");
    var zone = assertSucceeds("zone", "export", ZONE);
    var file =
        Files.writeString(
            node.configuration().resolveSibling("dangling"),
            zone + "cdn 60 CNAME cdn.example.net\n");
    for (var command :
        List.of(
            "record add ZONE cdn CNAME cdn.example.net",
            "record add ZONE cdn CNAME 192.0.2.1 --dry-run",
            "record add ZONE spf TXT v=spf1 -o json",
            "record add --zones acme.* spf TXT v=spf1 --yes",
            "zone create strict.example --ns ns1",
            "zone import ZONE " + file)) {
      var run = node.ctl((command.replace("ZONE", ZONE) + " --strict").split(" "));
      assertEquals(3, run.code(), command + ": " + run.text());
      assertTrue(run.text().contains("--strict treats warnings as errors"), run.text());
    }
    assertEquals(zone, assertSucceeds("zone", "export", ZONE));
    var lenient = assertSucceeds("record", "add", ZONE, "cdn", "CNAME", "cdn.example.net");
    assertTrue(lenient.contains("warning"), lenient);
    assertEquals(List.of("\"cdn.example.net.acme.example.\""), data("cdn", "CNAME"));
    assertSucceeds("record", "delete", ZONE, "cdn");
  }
}
