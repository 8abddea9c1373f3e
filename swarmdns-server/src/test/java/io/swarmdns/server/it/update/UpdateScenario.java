package io.swarmdns.server.it.update;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.SignedUpdate;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Three nodes, and clients that continuously send UPDATE messages to all of them.
final class UpdateScenario implements AutoCloseable {
  private static final String ZONE = "updated.example.";
  private static final String KEY = "client.example.";
  private static final String SECRET = "c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0MDA=";
  private static final String ADDRESS = "192.0.2.7";
  private static final int CLIENTS = 3;
  private static final int TRIES_MAX = 40;
  private static final int PAUSE_MILLIS = 300;

  /// Without a pause, the clients would starve the restarting node of CPU time.
  private static final int BETWEEN_UPDATES_MILLIS = 100;

  /// A node acknowledges an UPDATE after this time even if another node does not serve it yet.
  private static final Duration LIVE_WAIT_MAX = Duration.ofSeconds(2);

  private final TestCluster cluster;
  private final List<TestNode> nodes;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final List<Future<?>> clients = new ArrayList<>();
  private final AtomicInteger sent = new AtomicInteger();
  private final ConcurrentLinkedQueue<Name> acknowledged = new ConcurrentLinkedQueue<>();

  /// The last two nodes that were restarted. The other nodes wait for such a node only when gossip
  /// has reported it as ready, which is later than the node's own report.
  private final ConcurrentLinkedQueue<TestNode> restarted = new ConcurrentLinkedQueue<>();

  private final int serialBefore;
  private volatile boolean isStopped;

  UpdateScenario(TestCluster cluster) throws Exception {
    this.cluster = cluster;
    var first = cluster.found("n1");
    nodes = List.of(first, cluster.join(first, "n2"), cluster.join(first, "n3"));
    cluster.awaitStable();
    var key = first.configuration().resolveSibling("client.key");
    Files.writeString(
        key, "key \"" + KEY + "\" { algorithm hmac-sha256; secret \"" + SECRET + "\"; };");
    first.ctl("key", "import", key.toString()).mustSucceed();
    first.ctl("zone", "create", ZONE, "--ns", "ns.example.net.").mustSucceed();
    first.ctl("grant", "update", ZONE, "--key", KEY).mustSucceed();
    cluster.await(
        "all nodes serve the zone", () -> nodes.stream().allMatch(node -> serial(node) > 0));
    serialBefore = serial(first);
    for (int i = 0; i < CLIENTS; i++) {
      int number = i;
      clients.add(
          threads.submit(() -> {
            while (!isStopped) {
              send(number);
              Thread.sleep(BETWEEN_UPDATES_MILLIS);
            }
            return null;
          }));
    }
  }

  private static int serial(TestNode node) {
    try {
      return node.query(ZONE, Type.SOA).stream()
          .flatMap(List::stream)
          .mapToInt(soa -> Integer.parseUnsignedInt(soa.split(" ", -1)[2]))
          .findFirst()
          .orElse(0);
    } catch (IOException e) {
      return 0;
    }
  }

  /// Sends an UPDATE whose prerequisite fails if the cluster's own retries evaluate it twice. The
  /// client's retries are new requests, and therefore omit the prerequisite. After the
  /// acknowledgement, every awaited node must serve the new record.
  private void send(int client) throws Exception {
    int number = sent.incrementAndGet();
    var owner = new Name("u" + number, Name.fromString(ZONE));
    var update = new Update(Name.fromString(ZONE));
    update.absent(owner);
    update.add(owner, Type.A, 60, ADDRESS);
    var retry = new Update(Name.fromString(ZONE));
    retry.add(owner, Type.A, 60, ADDRESS);
    var key = new TSIG(TSIG.HMAC_SHA256, KEY, SECRET);
    var firstMessage = new SignedUpdate(update, key);
    var retryMessage = new SignedUpdate(retry, key);
    int rcode = Rcode.SERVFAIL;
    long sentNanos = 0;
    for (int i = 0; i < TRIES_MAX && rcode == Rcode.SERVFAIL; i++) {
      sentNanos = System.nanoTime();
      var message = i == 0 ? firstMessage : retryMessage;
      try {
        rcode = message.send(nodes.get((client + i) % nodes.size()).dns());
      } catch (IOException e) {
        Thread.sleep(PAUSE_MILLIS); // the node is down, or was killed before it responded
      }
    }
    assertEquals(Rcode.string(Rcode.NOERROR), Rcode.string(rcode), owner.toString());
    acknowledged.add(owner);
    boolean timedOut = System.nanoTime() - sentNanos >= LIVE_WAIT_MAX.toNanos();
    for (var node : nodes) {
      if (timedOut || restarted.contains(node)) {
        cluster.await(
            node.name() + " serves " + owner,
            () -> !node.isReady() || node.answers(owner.toString(), ADDRESS));
      } else if (node.isAlive() && node.isReady()) {
        assertTrue(
            node.answers(owner.toString(), ADDRESS) || !node.isReady(),
            () -> node.name() + " lacks " + owner + ", which was acknowledged");
      }
    }
  }

  /// Kills the leader, and starts it again.
  void round() throws Exception {
    var leaders = new ArrayList<TestNode>();
    cluster.await(
        "the cluster has a leader",
        () -> leaders.addAll(nodes.stream().filter(UpdateScenario::isLeader).toList()));
    var leader = leaders.getFirst();
    int before = acknowledged.size();
    restarted.add(leader);
    if (restarted.size() > 2) {
      restarted.remove();
    }
    leader.kill();
    cluster.await(
        "updates are acknowledged again",
        () -> acknowledged.size() > before + CLIENTS || hasFailed());
    leader.start();
    cluster.await("the former leader is ready again", () -> leader.isReady() || hasFailed());
  }

  private boolean hasFailed() {
    return clients.stream().anyMatch(Future::isDone);
  }

  private static boolean isLeader(TestNode node) {
    try {
      return node.isReady() && node.metric("swarmdns_swarm_leader") == 1;
    } catch (IOException | InterruptedException e) {
      return false;
    }
  }

  /// Stops the clients, and checks that each acknowledged update raised the serial exactly once.
  String stopAndVerify() throws Exception {
    isStopped = true;
    for (var client : clients) {
      client.get();
    }
    for (var node : nodes) {
      cluster.await(
          node.name() + " has applied each update exactly once",
          () -> serial(node) - serialBefore == acknowledged.size());
    }
    return acknowledged.size() + " updates";
  }

  @Override
  public void close() {
    isStopped = true;
    threads.shutdownNow();
  }
}
