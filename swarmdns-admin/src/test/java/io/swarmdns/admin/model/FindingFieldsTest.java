package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Programs identify a finding by its fields, so the source of each finding must set them.
@Tag("slow")
class FindingFieldsTest extends SettingsFilesFixture {
  @BeforeEach
  void load() throws Exception {
    zone("a.test", "www 60 A 192.0.2.1\n");
    ctl(0, "zone import ~/dns/a.test.zone --group " + ModelCluster.LAST_GROUP);
  }

  /// Returns the code, zone, owner and type of each finding in a list of the command's output.
  private List<String> findings(int exitCode, String command, String list) throws Exception {
    var line = ctl(exitCode, command + " -o json").lines().filter(it -> it.startsWith("{"));
    var all = JsonParser.parseString(line.findFirst().orElseThrow()).getAsJsonObject();
    return all.getAsJsonArray(list).asList().stream().map(FindingFieldsTest::fields).toList();
  }

  private static String fields(JsonElement finding) {
    return Stream.of("code", "zone", "owner", "type")
        .map(finding.getAsJsonObject()::get)
        .map(value -> value.isJsonNull() ? "-" : value.getAsString())
        .collect(Collectors.joining(" "));
  }

  private void assertRefusal(String expected, String command) throws Exception {
    assertEquals(List.of(expected), findings(3, command, "problems"), command);
  }

  @Test
  void aRefusalNamesItsRecords() throws Exception {
    assertRefusal("invalid a.test. www.a.test. CNAME", "record add a.test www CNAME b.example.");
    assertRefusal(
        "invalid a.test. loop.a.test. ALIAS", "record add a.test loop ALIAS loop.a.test.");

    zone("a.test", "www 60 A 192.0.2.1\nwww 60 CNAME b.example.\n");
    assertRefusal("invalid a.test. www.a.test. CNAME", "zone import ~/dns/a.test.zone --yes");

    ctl(0, "record lock a.test www A");
    assertRefusal("guard-locked a.test. www.a.test. A", "record set a.test www A 192.0.2.2");
  }

  @Test
  void aWarningOfAZoneFileNamesItsRecords() throws Exception {
    zone("b.test", "www 60 A 192.0.2.1\nwww 90 A 192.0.2.2\n");
    assertEquals(
        List.of("record b.test. www.b.test. A"),
        findings(0, "zone import ~/dns/b.test.zone --dry-run", "diagnostics"));
  }

  @Test
  void aWarningAboutAWholeZoneHasTheSameFieldsBeforeAndAfterTheCommit() throws Exception {
    var create =
        "zone create www.a.test --ns ns.example. --private --group " + ModelCluster.LAST_GROUP;
    var expected = List.of("public-in-private-zone a.test. www.a.test. -");
    assertEquals(expected, findings(0, create + " --dry-run", "diagnostics"));
    assertEquals(expected, findings(0, create, "diagnostics"));
  }
}
