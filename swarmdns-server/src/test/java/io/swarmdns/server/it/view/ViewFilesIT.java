package io.swarmdns.server.it.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.server.it.TsigRequester;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.Type;

/// Tests the export and import of zones in views, and of overlays.
final class ViewFilesIT {
  private static TestCluster cluster;
  private static TestNode node;
  @TempDir private Path directory;

  @BeforeAll
  static void start() throws Exception {
    cluster = new TestCluster().inProcess();
    node = cluster.found("n1");
    ctl("view create office --from 10.0.0.0/8");
  }

  @AfterAll
  static void stop() throws IOException {
    cluster.close();
  }

  private static String ctl(String command) {
    return node.ctl(command.split(" ")).mustSucceed();
  }

  private static void assertRefused(String command, String reason) {
    var result = node.ctl(command.split(" "));
    assertTrue(result.code() != 0 && result.text().contains(reason), result.text());
  }

  /// Creates a zone and its overlay, which adds, pins, hides and inherits one address each.
  private static String createOverlay(String zone) {
    var overlay = zone + "..office";
    ctl("zone create " + zone + " --ns ns.example.net.");
    List.of("pinned", "hidden", "www")
        .forEach(name -> ctl("record set " + zone + " " + name + " A 192.0.2.1"));
    ctl("zone create " + overlay + " --overlay");
    ctl("record set " + overlay + " pinned A 192.0.2.1");
    ctl("record set " + overlay + " pay A 10.0.0.1");
    ctl("record delete " + overlay + " hidden A");
    return overlay;
  }

  private static String addresses(String zone) {
    return ctl("zone export " + zone)
        .lines()
        .filter(line -> line.contains(" IN A "))
        .map(line -> line.replaceFirst("\\..* ", "="))
        .collect(Collectors.joining(" "));
  }

  @ParameterizedTest
  @CsvSource({"whole.test, ''", "part.test, ' --differences'"})
  void applyingAnExportKeepsTheInheritance(String zone, String option) throws IOException {
    var overlay = createOverlay(zone);
    Files.writeString(directory.resolve(overlay + ".zone"), ctl("zone export " + overlay + option));
    Files.writeString(
        directory.resolve(zone + ".zone"),
        ctl("zone export " + zone).replace("192.0.2.1", "192.0.2.2") + "shop 60 A 192.0.2.3\n");
    var apply = "apply " + directory + " --yes --strict";
    for (int round = 0; round < 2; round++) {
      ctl(apply);
      assertTrue(ctl(apply).contains("0 of 2 zones would change"));
      assertEquals(
          "pay=10.0.0.1 pinned=192.0.2.1 shop=192.0.2.3 www=192.0.2.2", addresses(overlay));
      ctl("record set " + zone + " www A 192.0.2.4");
      assertTrue(addresses(overlay).endsWith("www=192.0.2.4"));
      ctl("zone delete --yes " + overlay);
      ctl("zone delete --yes " + zone);
    }
  }

  @Test
  void onlyTheUsersChangesBecomeOverridesInAnyEncoding() throws IOException {
    var overlay = createOverlay("edited.test");
    ctl("record set edited.test gone A 192.0.2.5");
    ctl("record set edited.test changed A 192.0.2.6");
    var text =
        ctl("zone export " + overlay).replaceAll(".*gone.*\n", "").replace("192.0.2.6", "10.0.0.6");
    ctl("record set edited.test www A 192.0.2.2");
    var file =
        Files.writeString(
            directory.resolve("edited.txt"),
            text.toUpperCase(Locale.ROOT).replace(" ", "\t ").replace("\n", " \r\n"),
            StandardCharsets.UTF_16);
    ctl("zone import " + overlay + " " + file);
    assertEquals(
        "changed=10.0.0.6 pay=10.0.0.1 pinned=192.0.2.1 www=192.0.2.2", addresses(overlay));
    assertEquals(
        3,
        ctl("zone export --differences " + overlay)
            .lines()
            .filter(line -> line.contains(" IN "))
            .count());
  }

  @Test
  void aSeparateZoneBecomesAnOverlayAndKeepsItsLeases() throws IOException {
    var own = "leases.test..lab";
    ctl("view create lab --from 127.0.0.7");
    List.of("leases.test", own).forEach(zone -> ctl("zone create " + zone + " --ns ns.example."));
    ctl("grant update " + own + " --from 127.0.0.7");
    assertEquals(
        "NOERROR",
        new TsigRequester(node.dns(), "127.0.0.7", "")
            .add("leases.test.", "pc", Type.A, "10.0.0.7"));
    var file = Files.writeString(directory.resolve(own + ".zone"), ctl("zone export " + own));
    ctl("zone import --overlay " + file);
    ctl("record set leases.test www A 192.0.2.1");
    ctl("zone export --differences --without-updates " + own + " --file " + file);
    assertFalse(Files.readString(file).contains("pc"));
    ctl("apply --yes " + file);
    assertEquals("pc=10.0.0.7 www=192.0.2.1", addresses(own));
    ctl("record set " + own + " migrated DHCID AAIBY2/A");
    assertRefused("apply --yes --strict " + file, "records of DHCP clients");
    ctl("zone delete --yes " + own);
    assertRefused("apply --yes --strict " + file, "zone undelete");
  }

  @Test
  void aRollbackIgnoresAnOverrideThatCameAndWent() {
    var overlay = createOverlay("reverted.test");
    var serial =
        ctl("record set " + overlay + " www A 10.0.0.2")
            .replaceAll("(?s).*zone undo \\S+ (\\d+).*", "$1");
    ctl("record reset " + overlay + " www A");
    ctl("record set " + overlay + " late A 10.0.0.3");
    ctl("record set reverted.test www ALIAS pinned --replace");
    ctl("zone rollback --yes " + overlay + " " + (Integer.parseInt(serial) - 1));
    assertEquals("pay=10.0.0.1 pinned=192.0.2.1", addresses(overlay));
  }

  /// The fingerprints in existing files must keep their meaning.
  @Test
  void theFingerprintsAreStable() {
    assertTrue(
        ctl("zone export " + createOverlay("stable.test"))
            .contains("; swarmdns: inherited 763177f3f553b13f f038475a40973b18"),
        ctl("zone export stable.test..office"));
  }

  @Test
  void anExportEntersAnotherViewOnlyOnRequest() throws IOException {
    var text = ctl("zone export " + createOverlay("moved.test"));
    var file = Files.writeString(directory.resolve("moved.test.zone"), text);
    assertRefused("zone import " + file, "exported from view office");
    assertRefused("apply --yes " + directory, "exported from view office");
    assertRefused("zone import --merge " + file, "cannot be merged");
    var older =
        Files.writeString(directory.resolve("moved.test..office.zone"), text.replaceAll(";.*", ""));
    assertRefused("zone import moved.test " + older, "belongs to view office");
    assertFalse(addresses("moved.test").contains("pay"));
    ctl("zone import --change-view " + file);
    assertTrue(addresses("moved.test").contains("pay"));
  }
}
