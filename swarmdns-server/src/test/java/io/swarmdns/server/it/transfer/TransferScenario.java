package io.swarmdns.server.it.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.server.it.BindTransferPeer;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.server.it.VersionedZone;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.TestZoneFile;
import java.io.IOException;
import java.net.http.HttpTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SimpleResolver;

/// Three nodes and a BIND server. BIND is the primary server for one zone and a secondary server
/// for another.
final class TransferScenario implements AutoCloseable {
  /// The maximum delay between a change and the killing of the leader.
  private static final int KILL_WITHIN_MILLIS = 150;

  /// The pause between polls. Each poll transfers whole zones, which loads the servers.
  private static final int POLL_MILLIS = 400;

  private final TransferredZone incoming =
      new TransferredZone(new VersionedZone("given.example."), BindTransferPeer.TSIG_KEY);
  private final TransferredZone outgoing =
      new TransferredZone(new VersionedZone("taken.example."), BindTransferPeer.TSIG_KEY);
  private final Path directory;
  private final Random random;
  private final TestCluster cluster;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final List<TestNode> nodes;
  private final RunningServer bind;
  private int version;

  /// The times from a leader failure until the secondary server and the surviving nodes have the
  /// latest changes, and from the restart until the former leader has caught up.
  record RecoveryTimes(Duration secondary, Duration cluster, Duration restart) {}

  /// @param cluster an empty cluster, to which the nodes are added
  TransferScenario(TestCluster cluster, Path directory, long seed) throws Exception {
    this.cluster = cluster;
    this.directory = directory;
    random = new Random(seed);
    var first = cluster.found("n1");
    nodes = List.of(first, cluster.join(first, "n2"), cluster.join(first, "n3"));
    cluster.awaitStable();
    var file = Files.writeString(directory.resolve("given.zone"), incoming.content.text(0));
    bind =
        RunningServer.start(
            new BindTransferPeer(
                nodes.stream().map(TestNode::dns).toList(), outgoing.content.origin()),
            directory.resolve("bind"),
            FreePort.choose(),
            List.of(new TestZoneFile(incoming.content.origin(), file)));
  }

  /// Configures the zone transfers in both directions.
  void connect() throws Exception {
    var at = nodes.getFirst();
    String peer = "127.0.0.1:" + bind.address().getPort();
    String key = BindTransferPeer.KEY;
    var keys = directory.resolve("bind").resolve(BindTransferPeer.CONFIGURATION);
    at.ctl("key", "import", keys.toString()).mustSucceed();
    at.ctl("grant", "transfer", "--all-zones", "--key", key).mustSucceed();
    at.ctl("secondary", "add", peer, "--key", key, "--zone", outgoing.content.origin())
        .mustSucceed();
    at.ctl("zone", "create", incoming.content.origin(), "--from", peer, "--key", key).mustSucceed();
    edit(at);
    cluster.await("BIND has the zone", () -> outgoing.hasVersion(bind.address(), version));
  }

  private String edit(TestNode at) throws IOException, InterruptedException {
    var file = directory.resolve("taken.zone");
    Files.writeString(file, outgoing.content.text(version));
    return at.ctl("apply", file.toString(), "--yes").mustSucceed();
  }

  /// Changes both zones, and kills the leader while the changes propagate.
  RecoveryTimes round() throws Exception {
    version++;
    cluster.await("the cluster has a leader", () -> leader().isPresent());
    var leader = leader().orElseThrow();
    var others = nodes.stream().filter(node -> node != leader).toList();
    var edit = threads.submit(() -> edit(others.getFirst()));
    cluster.await("the leader has the edit", () -> hasEdit(leader));
    update();
    Thread.sleep(random.nextInt(KILL_WITHIN_MILLIS));
    leader.kill();
    var secondary =
        time(
            "the secondary server has the new version",
            () -> outgoing.hasVersion(bind.address(), version));
    var rest = time("the surviving nodes have the new versions", () -> areNewest(others));
    secondary.get();
    rest.get();
    edit.get(); // must succeed although the leader was killed
    leader.start();
    var back =
        time(
            "the former leader has caught up",
            () -> areNewest(List.of(leader)) && leader.isReady());
    return new RecoveryTimes(secondary.get(), rest.get(), back.get());
  }

  /// Returns the leader, or empty if there is none or a metrics request times out on a busy
  /// machine.
  private Optional<TestNode> leader() throws IOException, InterruptedException {
    try {
      for (var node : nodes) {
        if (node.isReady() && node.metric("swarmdns_swarm_leader") == 1) {
          return Optional.of(node);
        }
      }
    } catch (HttpTimeoutException e) {
      return Optional.empty();
    }
    return Optional.empty();
  }

  private boolean hasEdit(TestNode node) {
    return node.answers(outgoing.content.changed(version), outgoing.content.changedTo(version));
  }

  private void update() throws IOException {
    var resolver = new SimpleResolver(bind.address());
    resolver.setTSIGKey(BindTransferPeer.TSIG_KEY);
    resolver.setTCP(true);
    assertEquals(Rcode.NOERROR, resolver.send(incoming.content.update(version)).getRcode());
  }

  private boolean areNewest(List<TestNode> some) throws IOException {
    boolean all = true;
    for (var node : some) {
      for (var zone : List.of(incoming, outgoing)) {
        all &= zone.hasVersion(node.dns(), version);
      }
    }
    return all;
  }

  private Future<Duration> time(String what, Callable<Boolean> condition) {
    long begin = System.nanoTime();
    return threads.submit(() -> {
      cluster.await(
          what,
          () -> {
            Thread.sleep(POLL_MILLIS);
            return condition.call();
          });
      return Duration.ofNanos(System.nanoTime() - begin);
    });
  }

  @Override
  public void close() {
    threads.shutdownNow();
    bind.close();
  }
}
