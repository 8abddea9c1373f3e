package io.swarmdns.bench.change;

import io.swarmdns.bench.change.HosterWorkload.Step;
import io.swarmdns.bench.cluster.Await;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.ExternalCommand;
import io.swarmdns.bench.cluster.HostedZones;
import io.swarmdns.bench.servers.PeerProcess;
import io.swarmdns.bench.servers.PowerDnsServer;
import io.swarmdns.testkit.peer.Knot;
import io.swarmdns.testkit.peer.Program;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Runs three steps of a [HosterWorkload] on standalone Knot DNS and PowerDNS servers, for
/// comparison: creating the zones, setting an MX record in each zone, and exporting the zones.
record HosterBaselines(HostedZones zones, Path home, int port) {
  /// The number of zones used to time `pdnsutil`, which needs one process per zone. The total time
  /// is extrapolated from this sample.
  private static final int SAMPLE = 100;

  /// Runs the steps on all servers.
  ///
  /// @return for each step name, the seconds that each server took, as `key=value` pairs
  Map<String, String> measure() throws Exception {
    return Stream.of(knot(), powerDns())
        .flatMap(List::stream)
        .collect(Collectors.toMap(Figure::step, Figure::text, String::concat));
  }

  private record Figure(String step, String text) {}

  /// Measures Knot DNS, which is configured to load the zone files directly, to list the zones in a
  /// generated catalog zone, and to write changes to its journal.
  private List<Figure> knot() throws Exception {
    Path own = Files.createDirectory(home.resolve("knot"));
    var text =
        PeerProcess.knotPreamble(own, port)
            + """
            control:
                timeout: 0
            template:
              - id: member
                storage: "%1$s/../zones"
                zonefile-sync: -1
                catalog-role: member
                catalog-zone: catalog.
            zone:
              - domain: catalog.
                storage: "%1$s"
                catalog-role: generate
            """
                .formatted(own);
    Path file = Files.writeString(own.resolve("knot.conf"), text);
    try (var knot =
        PeerProcess.start(own.resolve("log"), List.of(Knot.PROGRAM.path(), "-c" + file))) {
      knot.await(() -> knotc("status"));
      Files.writeString(file, text + lines("  - domain: ZONE\n    template: member\n"));
      var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
      var queried = zones.sample(Math.min(SAMPLE, zones.count()));
      return time(
          "knot",
          1,
          () -> {
            knotc("reload");
            Await.until(
                "Knot DNS serves the sampled zones",
                BenchCluster.TIMEOUT,
                () -> zones.answered(address, queried) == queried.size());
          },
          () -> {
            knotc("zone-begin", "--");
            knotc("zone-set", "--", "@", "3600", "MX", "10", "mail.example.net.");
            knotc("zone-commit", "--");
          },
          () ->
              knotc(
                  "-b",
                  "zone-flush",
                  "+outdir",
                  Files.createDirectory(own.resolve("exported")).toString()));
    }
  }

  private void knotc(String... words) throws IOException, InterruptedException {
    run(List.of(new Program("knotc", "knot").path(), "-t0", "-sknot/knot.sock"), words);
  }

  /// Measures PowerDNS, both with direct SQL and with `pdnsutil`. The SQL variant does less work:
  /// it validates nothing, does not update serials, and exports a single table.
  private List<Figure> powerDns() throws Exception {
    Files.writeString(
        home.resolve("named.conf"),
        lines("zone \"ZONE\" { type master; file \"" + home + "/zones/ZONEzone\"; };\n"));
    try (var _ =
        PowerDnsServer.start(home.resolve("pdns"), port, PowerDnsServer.Backend.SQLITE, 0)) {
      var sql = List.of("sqlite3", "-bail", "-cmd", ".timeout 10000", "pdns/pdns.db");
      var bySql =
          time(
              "powerdns",
              1,
              () ->
                  run(
                      sql,
                      "begin",
                      ".read '|zone2sql --gsqlite --named-conf=named.conf'",
                      "commit"),
              () ->
                  run(
                      sql,
                      "insert into records (domain_id, name, type, prio, content, ttl) select id, name, 'MX', 10, 'mail.example.net', 3600 from domains"),
              () ->
                  run(
                      sql,
                      ".output pdns/exported",
                      "select name, ttl, type, prio, content from records"));
      if (Files.readAllLines(home.resolve("pdns/exported")).size()
          < zones.count() * zones.records()) {
        throw new IOException("zone2sql did not import all records");
      }
      int count = Math.min(SAMPLE, zones.count());
      var byTool =
          time(
              "pdnsutil",
              (double) zones.count() / count,
              () -> pdnsutil(count, "load-zone", "ZONE", "zones/ZONEzone"),
              () -> pdnsutil(count, "replace-rrset", "ZONE", "@", "MX", "10 mail.example.net."),
              () -> pdnsutil(count, "list-zone", "ZONE"));
      return Stream.concat(bySql.stream(), byTool.stream()).toList();
    }
  }

  private void pdnsutil(int count, String... words) throws IOException, InterruptedException {
    for (var origin : zones.origins().subList(0, count)) {
      run(
          List.of(PowerDnsServer.UTILITY.path(), "--config-dir=pdns"),
          Stream.of(words).map(word -> word.replace("ZONE", origin)).toArray(String[]::new));
    }
  }

  private String lines(String ofZone) {
    return zones.origins().stream()
        .map(origin -> ofZone.replace("ZONE", origin))
        .collect(Collectors.joining());
  }

  private void run(List<String> program, String... words) throws IOException, InterruptedException {
    var _ =
        ExternalCommand.run(
            home, Stream.concat(program.stream(), Stream.of(words)).toArray(String[]::new));
  }

  private static List<Figure> time(String peer, double factor, Step apply, Step mx, Step export)
      throws Exception {
    var figures = new ArrayList<Figure>();
    for (var step :
        List.of(Map.entry("apply", apply), Map.entry("mx", mx), Map.entry("export", export))) {
      double seconds = factor * Step.seconds(step.getValue());
      figures.add(new Figure(step.getKey(), String.format(" %s_s=%.2f", peer, seconds)));
    }
    return figures;
  }
}
