package io.swarmdns.server.it.change;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.swarmdns.server.it.ApiClient;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Sends the same files through `zone import`, `--merge`, `apply` and the web page's requests.
@SuppressWarnings("NullAway.Init") // initialized by the test
final class ImportParityIT {
  private static final String APEX =
      "@ 3600 SOA ns.example.net. h.example.net. 1 7200 900 1209600 900\n@ 3600 NS ns.example.net.\n";
  private static final String ROUTE_53 =
      """
      [{"Name": "ZONE.", "Type": "SOA", "TTL": 3600,
        "ResourceRecords": [{"Value": "ns.example.net. h.example.net. 1 7200 900 1209600 900"}]},
       {"Name": "ZONE.", "Type": "NS", "TTL": 3600, "ResourceRecords": [{"Value": "ns.ZONE."}]},
       {"Name": "ns.ZONE.", "Type": "A", "TTL": 60, "ResourceRecords": [{"Value": "192.0.2.1"}]},
       {"Name": "w.ZONE.", "Type": "A", "TTL": 60, %s "ResourceRecords": [{"Value": "192.0.2.2"}]}]
      """;

  /// An apex whose name server is not a provider's, so that a merge keeps it.
  private static final String OWN_APEX =
      APEX.replace("NS ns.example.net.", "NS ns.ZONE.") + "ns 60 A 192.0.2.1\n";

  private static final List<Sample> SAMPLES =
      List.of(
          new Sample(
              APEX
                  + """
                  _dmarc.ZONE 60 TXT "v=DMARC1; p=reject"
                  @ 60 CAA 0 issue \u201cca.example\u201d
                  a 60 A 192.0.2.1
                  a 60 A 192.0.2.1
                  a 30 A 192.0.2.2
                  w 60 CNAME cdn.example.net
                  """,
              "a.ZONE. 30 IN A 192.0.2.1",
              5),
          new Sample(
              "$ORIGIN ZONE\n" + APEX + "a 60 A 192.0.2.1\n", "a.ZONE. 60 IN A 192.0.2.1", 1),
          new Sample(
              APEX + "_sip._tls.@ 60 SRV 1 1 443 b.example.\n",
              "_sip._tls.ZONE. 60 IN SRV 1 1 443 b.example.",
              0),
          new Sample(
              OWN_APEX + "w 1 A 192.0.2.2 ; cf_tags=cf-proxied:true\n",
              "w.ZONE. 300 IN A 192.0.2.2",
              2),
          new Sample(
              "; Exported zone file from Azure DNS\n" + OWN_APEX + "@ 60 MX 0 b.example\n",
              "ZONE. 60 IN MX 0 b.example.",
              1),
          new Sample(
              ";  Database file z.dns for ZONE zone.\n" + APEX + "a [AGE:1] A 192.0.2.1\n",
              "a.ZONE. 900 IN A 192.0.2.1",
              1),
          new Sample(
              ".ZONE::ns.example.net\n+*.ZONE:192.0.2.1:60\n'x.shop.ZONE:a\n",
              "*.ZONE. 60 IN A 192.0.2.1",
              1),
          new Sample(ROUTE_53.formatted(""), "w.ZONE. 60 IN A 192.0.2.2", 0),
          new Sample(
              """
              Name;Type;TTL;Value;Note
              @;SOA;3600;ns.example.net h@example.net 1 7200 900 1209600 900
              @;NS;3600;ns.example.net
              t.ZONE;TXT;60;"a; b";new
              """,
              "t.ZONE. 60 IN TXT \"a; b\"",
              1));

  private enum Entry {
    IMPORT,
    APPLY,
    PAGE,
    MERGE,
    PAGE_MERGE
  }

  /// @param record one of the expected records
  private record Sample(String text, String record, int warnings) {}

  private record Outcome(List<String> records, List<String> warnings) {}

  @TempDir Path directory;
  private TestNode node;
  private ApiClient api;
  private int zones;

  @Test
  void allEntryPointsYieldTheSameRecordsAndWarnings() throws Exception {
    try (var cluster = new TestCluster().inProcess()) {
      cluster.configure(ApiClient.CONFIGURATION);
      node = cluster.found("n1");
      api = ApiClient.of(cluster, node, "all", "--level", "owner");
      for (var sample : SAMPLES) {
        assertParity(sample, Entry.values());
      }
      assertParity(
          new Sample("127.0.0.1 localhost\n192.0.2.1 db\n", "db.ZONE. 3600 IN A 192.0.2.1", 1),
          Entry.MERGE,
          Entry.PAGE_MERGE);
      var weighted = ROUTE_53.formatted("\"SetIdentifier\": \"x\", \"Weight\": 1,");
      assertParity(
          new Sample(weighted, "w.ZONE. 60 IN POOL w", 0),
          Entry.IMPORT,
          Entry.APPLY,
          Entry.PAGE,
          Entry.MERGE);
      assertParity(
          new Sample(
              APEX.replace("NS ns.", "NS hoster.") + "a 60 A 192.0.2.1\n",
              "ZONE. 3600 IN NS ns.example.net.",
              1),
          Entry.MERGE,
          Entry.PAGE_MERGE);
      assertErrorsNameTheLinesOfTheRequest();
      assertInvalidUtf16IsRefused();
      assertTheDefaultNameServersAreUsed();
      assertTheDoctorFindsForeignNameServers();
    }
  }

  private void assertTheDefaultNameServersAreUsed() throws Exception {
    ctl("zone", "defaults", "--ns", "ns.example.net");
    var own = "ZONE. 3600 IN NS ns.example.net.";
    var withoutNs = APEX.replaceFirst("@ 3600 NS .*\n", "") + "@ 60 A 192.0.2.1\n";
    assertParity(new Sample(withoutNs, own, 1), Entry.IMPORT, Entry.APPLY, Entry.PAGE);
    assertParity(
        new Sample(withoutNs + "@ 3600 NS ns.hoster.example.\n", own, 1),
        Entry.MERGE,
        Entry.PAGE_MERGE);
  }

  private void assertTheDoctorFindsForeignNameServers() throws Exception {
    // The doctor lists only 20 findings.
    for (int i = 0; i < zones; i++) {
      ctl("zone", "delete", "z" + i + ".test", "--yes");
    }
    var apex = APEX.replace("NS ns.example.net.", "NS ns");
    api.expect(200, "PUT zones/node.test/import " + apex + "ns 60 A " + node.address());
    api.expect(200, "PUT zones/typo.test/import " + apex + "ns 60 A 127.0.0.99");
    api.expect(200, "PUT zones/old.test/import " + APEX.replace("NS ns.", "NS old."));
    var report = api.expect(200, "GET doctor");
    assertTrue(report.contains("old.test. (old.example.net.) lead to no node and"), report);
    assertTrue(report.contains("typo.test. (ns.typo.test.) lead to no node and"), report);
    assertFalse(report.contains("(ns.node.test.)") || report.contains("(ns.example.net.)"), report);
  }

  private void assertInvalidUtf16IsRefused() throws Exception {
    var body = HttpRequest.BodyPublishers.ofByteArray(HexFormat.of().parseHex("feff0061dc000061"));
    var response = ApiClient.send(api.request("PUT zones/bad.test/import").PUT(body));
    assertEquals(422, response.statusCode(), response::body);
    assertTrue(response.body().contains("invalid in its encoding"), response::body);
  }

  private void assertErrorsNameTheLinesOfTheRequest() throws Exception {
    var request = "PUT zones/bad.test/import " + APEX + "\n\n";
    var conflict = api.expect(422, request + "x.@ 60 CNAME a.example.\nx 60 CNAME b.example.");
    assertTrue(conflict.contains("line 6: "), conflict);
    var included = Files.writeString(directory.resolve("included"), "x 60 A 192.0.2.1\n");
    assertTrue(api.expect(422, request + "$INCLUDE " + included).contains("line 5: $INCLUDE"));
  }

  private void assertParity(Sample sample, Entry... entries) throws Exception {
    var first = send(sample, entries[0]);
    assertTrue(first.records.contains(sample.record), first::toString);
    assertEquals(sample.warnings, first.warnings.size(), first::toString);
    for (int i = 1; i < entries.length; i++) {
      assertEquals(first, send(sample, entries[i]), entries[i].name());
    }
  }

  /// Imports the sample into a new zone. The outcome omits the SOA record, which a merge skips.
  private Outcome send(Sample sample, Entry entry) throws Exception {
    var zone = "z" + zones++ + ".test";
    var file =
        Files.writeString(directory.resolve(zone + ".zone"), sample.text.replace("ZONE", zone));
    if (entry == Entry.MERGE || entry == Entry.PAGE_MERGE) {
      api.expect(200, "PUT zones/" + zone + "/import " + APEX);
    }
    var warnings =
        switch (entry) {
          case IMPORT -> ctl("zone", "import", zone, file.toString());
          case APPLY -> ctl("apply", file.toString(), "--yes");
          case MERGE -> ctl("zone", "import", zone, file.toString(), "--merge");
          case PAGE -> page(zone + "/import?must_be_new=true", file);
          case PAGE_MERGE -> page(zone + "/import?merge=true", file);
        };
    var records = api.send("GET zones/" + zone + "/export").body().lines().toList();
    return new Outcome(normalized(records, zone), normalized(warnings, zone));
  }

  private static List<String> normalized(List<String> lines, String zone) {
    return lines.stream()
        .map(line -> line.replace(zone, "ZONE").replaceAll("\\s+", " "))
        .filter(line -> !line.contains(" IN SOA ") && !line.startsWith("the SOA record is skipped"))
        // A merge also checks the resulting records, and so reports this missing dot again.
        .filter(line -> !line.contains("the name ends in the zone's name twice"))
        .sorted()
        .toList();
  }

  /// Returns each warning once, although `apply` prints it for the preview and for the commit.
  private List<String> ctl(String... arguments) throws Exception {
    return node.ctl(arguments)
        .mustSucceed()
        .lines()
        .filter(line -> line.contains("warning: "))
        .map(line -> line.split("warning: ", 2)[1])
        .distinct()
        .toList();
  }

  private List<String> page(String path, Path file) throws Exception {
    var plan = put(path + "&dry_run=true", file).getAsJsonArray().get(0).getAsJsonObject();
    var warnings = warnings(plan.get("summary"));
    assertEquals(warnings, warnings(put(path, file)));
    return warnings;
  }

  private JsonElement put(String path, Path file) throws Exception {
    var response =
        ApiClient.send(
            api.request("PUT zones/" + path).PUT(HttpRequest.BodyPublishers.ofFile(file)));
    assertEquals(200, response.statusCode(), response::body);
    return JsonParser.parseString(response.body());
  }

  private static List<String> warnings(JsonElement parent) {
    var texts = new ArrayList<String>();
    for (var warning : parent.getAsJsonObject().getAsJsonArray("warnings")) {
      var advice = warning.getAsJsonObject().get("advice").getAsString();
      texts.add(
          warning.getAsJsonObject().get("message").getAsString()
              + (advice.isEmpty() ? "" : " (" + advice + ")"));
    }
    return texts;
  }
}
