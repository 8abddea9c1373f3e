package io.swarmdns.server.it.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.peer.Bind;
import io.swarmdns.testkit.peer.FreePort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the exchange of zones with BIND servers that have views.
final class ViewPeersIT {
  private static final String APEX =
      "@ 60 SOA ns.example. hostmaster 1 86400 86400 864000 60\n@ 60 NS ns.example.\n";

  @TempDir private Path directory;
  private TestCluster cluster;
  private TestNode node;

  @BeforeEach
  void start() throws Exception {
    cluster = new TestCluster().inProcess();
    Bind.PROGRAM.assumeInstalled();
    node = cluster.found("n1");
  }

  @AfterEach
  void stop() throws IOException {
    cluster.close();
  }

  private String ctl(String command) {
    return node.ctl(command.split(" +")).mustSucceed();
  }

  @Test
  void theManualsSecondaryServerFollowsInheritedZonesAndOverlays() throws Exception {
    int port = FreePort.choose();
    ctl(
        "key import "
            + Files.writeString(
                directory.resolve("keys"),
                BindViewSecondary.keyStatement("office")
                    + BindViewSecondary.keyStatement("public")));
    ctl("zone create example.org --ns ns.example.");
    // An IXFR is sent only if it is smaller than the zone.
    ctl(
        "record set example.org many A"
            + IntStream.range(1, 40)
                .mapToObj(" 192.0.2.%d"::formatted)
                .collect(Collectors.joining()));
    var recipe =
        Files.readString(Path.of("../docs/views.md"))
            .split("## Secondary servers with views", -1)[1]
            .split("```", -1)[1];
    recipe
        .lines()
        .skip(1)
        .forEach(line ->
            ctl(
                line.replaceAll("^swarmctl | *#.*", "")
                    .replace("add 192.0.2.53", "add 127.0.0.1:" + port)));
    assertFalse(ctl("zone show example.org --peer bind").contains("office"));
    var zones = List.of("example.org.");
    try (var bind =
        new BindViewSecondary(
            directory, port, node.dns(), Map.of("office", zones, "public", zones))) {
      bind.awaitCurrent();
      for (var commands :
          List.of(
              "record set Z www A 192.0.2.1",
              "zone create Z..office --overlay; record set Z..office a A 10.0.0.1; record set Z..office b A 10.0.0.2",
              "zone delete Z..office --yes",
              "zone undelete Z..office",
              "zone delete Z..office --yes",
              "zone create Z..office --ns other.example.")) {
        List.of(commands.replace("Z", "example.org").split("; ")).forEach(this::ctl);
        bind.awaitCurrent();
      }
      cluster.await("BIND is current", () -> ctl("secondary list").contains("current"));
    }
  }

  private ReferenceBind startBind(String name, int port, String zones) throws IOException {
    var home = Files.createDirectory(directory.resolve(name));
    Files.writeString(home.resolve("public"), APEX);
    Files.writeString(home.resolve("internal"), APEX + "pay 60 A 10.0.0.1\n");
    Files.writeString(
        home.resolve("catalog"), APEX + "version 0 TXT 2\none.zones 0 PTR split.test.\n");
    var options =
        """
        controls { };
        options {
          directory "%s"; pid-file none; session-keyfile none; recursion no; dnssec-validation no;
          listen-on port %d { 127.0.0.1; }; listen-on-v6 { none; }; notify no; allow-transfer { any; };
        };
        """
            .formatted(home, port);
    return new ReferenceBind(Files.writeString(home.resolve("named.conf"), options + zones), port);
  }

  @Test
  void aZoneFromAThirdServerIsImportedOnlyIfItEqualsTheOldServersCopy() throws Exception {
    int third = FreePort.choose();
    int old = FreePort.choose();
    var zones =
        "zone same.test { type primary; file \"public\"; }; zone split.test { type primary; file \"%s\"; }; zone cat.test { type primary; file \"catalog\"; };";
    var config =
        Files.writeString(
            directory.resolve("named.conf"),
            "options { notify no; listen-on { 10/8; }; catalog-zones { zone cat.test; }; }; zone \".\" { type mirror; }; zone \".\" { type hint; file \"root\"; };"
                + Stream.of("same", "split", "cat")
                    .map(zone ->
                        "zone %s.test { type secondary; primaries { 127.0.0.1 port %d; }; };"
                            .formatted(zone, third))
                    .collect(Collectors.joining()));
    try (var _ = startBind("third", third, zones.formatted("internal"));
        var _ = startBind("old", old, zones.formatted("public"))) {
      var result =
          node.ctl("import-config", config.toString(), "--from", "127.0.0.1:" + old, "--yes");
      assertEquals(1, result.code(), result.text());
      assertEquals(
          2,
          result
              .text()
              .lines()
              .filter(line -> line.contains("not imported") && line.contains("pay.split.test"))
              .count(),
          result.text());
      assertTrue(result.text().contains("listens only on internal addresses"), result.text());
      assertEquals(
          List.of("same.test."),
          ctl("zone list").lines().skip(1).map(line -> line.split(" ", -1)[0]).toList());
    }

    ctl("view create office --from 10.0.0.0/8");
    ctl("secondary add 127.0.0.1:" + old + " --view office");
    ctl("zone create same.test..office --overlay");
    var warning = ctl("zone delete same.test..office --yes");
    assertTrue(warning.contains("Force a transfer in that view on 127.0.0.1:" + old), warning);
  }
}
