package io.swarmdns.bench.change;

import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchQuery;
import io.swarmdns.bench.cluster.ClosedLoop;
import io.swarmdns.bench.cluster.ExternalCommand;
import io.swarmdns.bench.cluster.HostedZones;
import io.swarmdns.bench.servers.PdnsApiEditClient;
import io.swarmdns.bench.servers.PeerProcess;
import io.swarmdns.bench.servers.PowerDnsServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures the HTTP interfaces of one node: the PowerDNS-compatible API against PowerDNS, and DNS
/// over HTTPS against BIND.
@Command(
    name = "http",
    description =
        "Compares API PATCH requests and zone listing with"
            + " PowerDNS, and DNS over HTTPS with BIND.",
    footer = "%nExample:%n  scripts/bench http --zones 20000")
public final class HttpBench extends ClusterBenchCommand {

  private static final List<Integer> WRITERS = List.of(32, 1);
  private static final int SECONDS = 6;
  private static final int WARM_UP_SECONDS = 20;

  @Option(
      names = "--zones",
      description = "number of zones on the server; default: ${DEFAULT-VALUE}")
  int zones = 200_000;

  private final Map<String, String> results = new LinkedHashMap<>();

  @Override
  public Integer call() throws Exception {
    IdleMachineCheck.warnIfBusy();
    Path home = bench.freshDirectory("http").toAbsolutePath();
    int port = bench.firstPort + 20;
    var hosted = new HostedZones(zones, 0);
    var configuration =
        """
        api: {enabled: true, addresses: ["127.0.0.1:%d"], requests-per-second: 1000000}
        doh: {enabled: true, addresses: ["127.0.0.1:%d"], tls: always}
        """
            .formatted(port, port + 1);
    try (var cluster =
        BenchCluster.create(
            program("-Xmx1g"), List.of(homes(home, 1).getFirst().withExtraConfig(configuration)))) {
      hosted.create(cluster);
      try (var edits = new PdnsApiEditClient(port, cluster.node(0).admin().createApiKey())) {
        edits.createZone();
        var _ = patches(edits, WRITERS.getFirst(), WARM_UP_SECONDS);
        measure("ours", edits, home);
      }
      var _ = queries(port + 1, hosted.origin(0), WARM_UP_SECONDS);
      cluster.node(0).pin("0");
      addResult("doh", "ours_qps", queries(port + 1, hosted.origin(0), SECONDS));
    }
    measureBind(home, port + 2, hosted);
    for (var backend : PowerDnsServer.Backend.values()) {
      var name = backend.name().toLowerCase(Locale.ROOT);
      try (var peer = PowerDnsServer.start(home.resolve(name), port + 4, backend, zones)) {
        measure(name, peer.edits(), home);
      }
    }
    results.forEach((name, figures) -> System.out.println("RESULT http case=" + name + figures));
    return 0;
  }

  private void measure(String server, PdnsApiEditClient edits, Path home)
      throws IOException, InterruptedException {
    for (int writers : WRITERS) {
      addResult("patch-" + writers, server + "_eps", patches(edits, writers, SECONDS));
    }
    for (var turn : List.of("list-", "list-again-")) {
      addResult(turn + zones, server + "_s", edits.listSeconds(zones, home.resolve("list")));
    }
  }

  private static double patches(PdnsApiEditClient edits, int writers, int seconds)
      throws IOException, InterruptedException {
    return ClosedLoop.run(IntStream.range(0, writers).mapToObj(edits::writer).toList(), seconds)
        .perSecond();
  }

  private void measureBind(Path home, int port, HostedZones hosted)
      throws IOException, InterruptedException {
    Files.writeString(home.resolve("zone"), hosted.text(0, 0));
    var configuration =
        Files.writeString(
            home.resolve("named.conf"),
            """
            options {
              directory "%s"; pid-file none; session-keyfile none; listen-on-v6 { none; };
              listen-on port %d tls ephemeral http default { 127.0.0.1; };
              recursion no; minimal-responses yes; notify no; dnssec-validation no;
            };
            controls { };
            zone "%s" { type primary; file "zone"; };
            """
                .formatted(home, port, hosted.origin(0)));
    var named = new io.swarmdns.testkit.peer.Program("named", "bind9").path();
    try (var bind =
        PeerProcess.start(
            home.resolve("named.log"),
            List.of("taskset", "-c", "0", named, "-g", "-n1", "-c" + configuration))) {
      bind.await(() -> queries(port, hosted.origin(0), 1));
      addResult("doh", "bind_qps", queries(port, hosted.origin(0), SECONDS));
    }
  }

  /// Returns the DNS over HTTPS queries per second that `h2load` achieves from the second core,
  /// with eight connections and eight concurrent queries per connection.
  private static double queries(int port, String origin, int seconds)
      throws IOException, InterruptedException {
    var query = Base64.getUrlEncoder().withoutPadding().encodeToString(BenchQuery.soa(origin));
    var printed =
        ExternalCommand.run(
            "taskset",
            "-c",
            "1",
            "h2load",
            "-c8",
            "-m8",
            "-D" + seconds,
            "https://127.0.0.1:%d/dns-query?dns=%s".formatted(port, query));
    var answered = Pattern.compile("([1-9]\\d*) succeeded, 0 failed").matcher(printed);
    if (!answered.find()) {
      throw new IOException(printed);
    }
    return Double.parseDouble(answered.group(1)) / seconds;
  }

  private void addResult(String name, String figure, double value) {
    var text = String.format(" %s=%.2f", figure, value);
    System.out.println(name + ":" + text);
    results.merge(name, text, String::concat);
  }
}
