package io.swarmdns.bench.query;

import io.grpc.StatusException;
import io.swarmdns.bench.Bench;
import io.swarmdns.bench.cluster.AttemptResult;
import io.swarmdns.bench.cluster.Await;
import io.swarmdns.bench.cluster.BenchAdminClient;
import io.swarmdns.bench.cluster.BenchQuery;
import io.swarmdns.bench.cluster.EditAttempt;
import io.swarmdns.bench.cluster.ExternalCommand;
import io.swarmdns.bench.cluster.RecordEdits;
import io.swarmdns.bench.load.BenchZone;
import io.swarmdns.bench.load.CookieMode;
import io.swarmdns.bench.load.VethNetwork;
import io.swarmdns.bench.load.VethNetwork.Link;
import io.swarmdns.bench.servers.BenchServer;
import io.swarmdns.bench.servers.BenchServerProcess;
import io.swarmdns.bench.servers.ProcessMemory;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.Wait;
import io.swarmdns.testkit.wire.UdpClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// One of the two standalone nodes of [XdpSoak].
///
/// @param home the directory of the node's configuration, log and data
record XdpSoakNode(BenchServerProcess process, Link link, Path home, BenchAdminClient admin)
    implements AutoCloseable {
  private static final String EDITED = "edited.test.";
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final int ANCOUNT_LOW_AT = 7;

  static XdpSoakNode withXdp(Bench bench, BenchZone zone, Path file, Link link)
      throws IOException, InterruptedException {
    var kind = BenchServer.OURS;
    Path configuration = bench.configure(kind, zone, file, CookieMode.ANSWERED);
    var environment = VethNetwork.nodeEnvironment(bench.port(kind), List.of(link), List.of());
    return of(bench.start(kind, zone, configuration, environment), link, configuration);
  }

  static XdpSoakNode withSockets(Bench bench, BenchZone zone, Path file, Link link)
      throws IOException, InterruptedException {
    Path configuration = bench.configureSecond(zone, file);
    var environment = VethNetwork.nodeEnvironment(bench.secondPort(), List.of(), List.of(link));
    return of(bench.startSecond(zone, configuration, environment), link, configuration);
  }

  private static XdpSoakNode of(BenchServerProcess process, Link link, Path configuration) {
    Path home = configuration.resolveSibling("");
    return new XdpSoakNode(
        process, link, home, new BenchAdminClient(home.resolve("data/admin.sock")));
  }

  InetSocketAddress address() {
    return link.server().at(process.port());
  }

  /// Creates the zone for [#edit]. The queried zone follows a file, so it cannot be edited.
  void createEditedZone() throws IOException, InterruptedException, StatusException {
    admin.awaitStart();
    commit(RecordEdits.create(EDITED));
  }

  void edit(int number) throws IOException, InterruptedException {
    commit(RecordEdits.address(EDITED, "www", number, Wait.COMMITTED));
  }

  private void commit(EditRequest request) throws IOException, InterruptedException {
    var result = EditAttempt.send(admin, request, TIMEOUT.toMillis());
    if (!(result instanceof AttemptResult.Done)) {
      throw new IOException("a change failed on the node in " + home + ": " + result);
    }
  }

  /// Sends SIGHUP, and waits until the node serves a name that was added to its zone file.
  void reload(String addedName) throws IOException, InterruptedException {
    ExternalCommand.run("kill", "-HUP", "" + process.pid());
    byte[] query = new BenchQuery(addedName, BenchQuery.A).message();
    try (var client = new UdpClient(address(), Duration.ofSeconds(1), 1)) {
      Await.until(
          "the node in " + home + " serves " + addedName,
          TIMEOUT,
          () -> client.query(query).filter(answer -> answer[ANCOUNT_LOW_AT] > 0).isPresent());
    }
  }

  long retainedMebibytes() throws IOException, InterruptedException {
    return ProcessMemory.retainedMebibytes(process.pid());
  }

  List<String> loggedErrors() throws IOException {
    return Files.readAllLines(home.resolve("ours.log")).stream()
        .filter(line -> line.contains("ERROR") || line.contains("Exception"))
        .toList();
  }

  @Override
  public void close() {
    admin.close();
    process.close();
  }
}
