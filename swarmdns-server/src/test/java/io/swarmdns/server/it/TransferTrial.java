package io.swarmdns.server.it;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.ZoneFile;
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

/// Three nodes beside a BIND, which gives them a zone and takes another one.
final class TransferTrial implements AutoCloseable {
  /// The leader dies within so long of a change.
  private static final int KILL_WITHIN_MILLIS = 150;

  /// Between two looks at whole zones, which the servers need time for, too.
  private static final int BREATH_MILLIS = 400;

  private final TransferredZone given =
      new TransferredZone(new NumberedZone("given.example."), BindBesideSwarm.TSIG_KEY);
  private final TransferredZone taken =
      new TransferredZone(new NumberedZone("taken.example."), BindBesideSwarm.TSIG_KEY);
  private final Path directory;
  private final Random random;
  private final Daemons swarm;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final List<Daemon> nodes;
  private final RunningServer bind;
  private int version;

  /// How long it took until all had what was new when a leader died, and until that was back.
  record Followed(Duration secondary, Duration swarm, Duration back) {}

  /// @param swarm that is to have these nodes
  TransferTrial(Daemons swarm, Path directory, long seed) throws Exception {
    this.swarm = swarm;
    this.directory = directory;
    random = new Random(seed);
    var first = swarm.found("n1");
    nodes = List.of(first, swarm.join(first, "n2"), swarm.join(first, "n3"));
    swarm.until("all are ready", () -> nodes.stream().allMatch(Daemon::isReady));
    var file = Files.writeString(directory.resolve("given.zone"), given.content.text(0));
    bind =
        RunningServer.start(
            new BindBesideSwarm(nodes.stream().map(Daemon::dns).toList(), taken.content.origin()),
            directory.resolve("bind"),
            FreePort.choose(),
            List.of(new ZoneFile(given.content.origin(), file)));
  }

  /// Has each take a zone from the other.
  void connect() throws Exception {
    var at = nodes.getFirst();
    String peer = "127.0.0.1:" + bind.address().getPort();
    String key = BindBesideSwarm.KEY;
    var keys = directory.resolve("bind").resolve(BindBesideSwarm.CONFIGURATION);
    at.ctl("key", "import", keys.toString()).mustSucceed();
    at.ctl("grant", "transfer", "--all-zones", "--key", key).mustSucceed();
    at.ctl("secondary", "add", peer, "--key", key, "--zone", taken.content.origin()).mustSucceed();
    at.ctl("zone", "create", given.content.origin(), "--from", peer, "--key", key).mustSucceed();
    edit(at);
    swarm.until("BIND has the zone", () -> taken.isAt(bind.address(), version));
  }

  private String edit(Daemon at) throws IOException, InterruptedException {
    var file = directory.resolve("taken.zone");
    Files.writeString(file, taken.content.text(version));
    return at.ctl("apply", file.toString(), "--yes").mustSucceed();
  }

  /// Changes both zones, and kills the leader while that goes round.
  Followed round() throws Exception {
    version++;
    swarm.until("somebody leads", () -> leader().isPresent());
    var leader = leader().orElseThrow();
    var others = nodes.stream().filter(node -> node != leader).toList();
    var edit = threads.submit(() -> edit(others.getFirst()));
    swarm.until("the leader has the edit", () -> hasEdit(leader));
    update();
    Thread.sleep(random.nextInt(KILL_WITHIN_MILLIS));
    leader.kill();
    var secondary = time("the secondary has followed", () -> taken.isAt(bind.address(), version));
    var rest = time("the others have followed", () -> areNewest(others));
    secondary.get();
    rest.get();
    edit.get(); // it succeeds though the leader died
    leader.start();
    var back = time("it is back", () -> areNewest(List.of(leader)) && leader.isReady());
    return new Followed(secondary.get(), rest.get(), back.get());
  }

  /// Empty, too, while a busy machine keeps a node from saying whether it leads.
  private Optional<Daemon> leader() throws IOException, InterruptedException {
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

  private boolean hasEdit(Daemon node) {
    return node.answers(taken.content.changed(version), taken.content.changedTo(version));
  }

  private void update() throws IOException {
    var resolver = new SimpleResolver(bind.address());
    resolver.setTSIGKey(BindBesideSwarm.TSIG_KEY);
    resolver.setTCP(true);
    assertEquals(Rcode.NOERROR, resolver.send(given.content.update(version)).getRcode());
  }

  private boolean areNewest(List<Daemon> some) throws IOException {
    boolean all = true;
    for (var node : some) {
      for (var zone : List.of(given, taken)) {
        all &= zone.isAt(node.dns(), version);
      }
    }
    return all;
  }

  private Future<Duration> time(String what, Callable<Boolean> condition) {
    long begin = System.nanoTime();
    return threads.submit(() -> {
      swarm.until(
          what,
          () -> {
            Thread.sleep(BREATH_MILLIS);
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
