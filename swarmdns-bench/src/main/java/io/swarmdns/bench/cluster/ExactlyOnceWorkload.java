package io.swarmdns.bench.cluster;

import io.grpc.StatusException;
import io.swarmdns.bench.IoAction;
import io.swarmdns.bench.cluster.CounterHistory.Outcome;
import io.swarmdns.proto.MoveZoneRequest;
import io.swarmdns.proto.Wait;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.xbill.DNS.TSIG;

/// Checks that the changes of one zone are applied exactly once. Clients at every node increment a
/// counter ([CounterHistory]), and replay requests that have been undone ([ReplayHistory]). One
/// thread starts, closes and checks the workload.
public final class ExactlyOnceWorkload implements AutoCloseable {
  /// Each client pauses for a random time up to this limit.
  private static final Duration PAUSE_MAX = Duration.ofMillis(600);

  private static final Duration MOVE_PAUSE_MAX = Duration.ofSeconds(4);
  private static final Duration WRITE_TIMEOUT = Duration.ofMinutes(3);
  private static final long REPLAY_TIMEOUT_MILLIS = 3_000;

  private final BenchCluster cluster;
  private final String origin;
  private final CounterHistory increments = new CounterHistory();
  private final ReplayHistory replays = new ReplayHistory();
  private final CounterClient counter;
  private final RetryingClient writer;
  private final AtomicInteger labels = new AtomicInteger();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Queue<String> failures = new ConcurrentLinkedQueue<>();
  private Optional<Future<?>> writing = Optional.empty();

  /// @param origin a new zone
  /// @param key signs the UPDATEs, unless the clients' address has a grant
  public ExactlyOnceWorkload(BenchCluster cluster, String origin, Optional<TSIG> key)
      throws IOException, InterruptedException {
    this.cluster = cluster;
    this.origin = origin;
    counter = new CounterClient(origin, key, increments);
    writer = new RetryingClient(cluster.admins(), WRITE_TIMEOUT);
    cluster.edit(RecordEdits.texts(origin, List.of("0")));
  }

  public void start() {
    writing = Optional.of(repeat(PAUSE_MAX, this::addAndUndo));
    for (var node : cluster.nodes()) {
      var _ = repeat(PAUSE_MAX, () -> counter.increment(node));
      var _ = repeat(PAUSE_MAX, () -> replay(node));
    }
  }

  /// Keeps moving the zone between the placement groups 0 to `lastGroup`, through random nodes.
  public void startMoves(int lastGroup) {
    var _ = repeat(MOVE_PAUSE_MAX, () -> move(lastGroup));
  }

  private Future<?> repeat(Duration pauseMax, IoAction action) {
    return threads.submit(() -> {
      var random = ThreadLocalRandom.current();
      try {
        while (!closed.await(random.nextLong(pauseMax.toMillis()), TimeUnit.MILLISECONDS)) {
          action.run();
        }
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      } catch (IOException | RuntimeException e) {
        failures.add(ExceptionText.of(e));
      }
    });
  }

  private void addAndUndo() throws IOException, InterruptedException {
    int number = labels.incrementAndGet();
    String label = "undone-" + number;
    var request = RecordEdits.address(origin, label, number, Wait.COMMITTED);
    var firstResult = writer.submit(request).commit();
    long moves = replays.counts().moves();
    writer.submit(RecordEdits.removeName(origin, label));
    replays.add(new ReplayHistory.Undone(label, request, firstResult, moves));
  }

  private void replay(BenchNode node) throws InterruptedException {
    var chosen = replays.choose(ThreadLocalRandom.current());
    if (chosen.isPresent()) {
      var result = EditAttempt.send(node.admin(), chosen.get().request(), REPLAY_TIMEOUT_MILLIS);
      replays.addReplay(chosen.get(), result);
    }
  }

  private void move(int lastGroup) {
    var random = ThreadLocalRandom.current();
    var admin = cluster.node(random.nextInt(cluster.nodes().size())).admin();
    try {
      int target =
          (admin.zone(origin).getGroup() + 1 + random.nextInt(lastGroup)) % (lastGroup + 1);
      var request = MoveZoneRequest.newBuilder().setOrigin(origin).setGroup(target).build();
      var _ = admin.withDeadline().moveZone(request);
      replays.countMove();
    } catch (StatusException _) {
      // A fault may interrupt the call. The zone must accept changes afterwards all the same.
      admin.resetBackoff();
    }
  }

  /// Stops the clients, and waits for their last operations.
  @Override
  public void close() {
    closed.countDown();
    writing.ifPresent(loop -> loop.cancel(true)); // It might otherwise retry for minutes.
    threads.close();
  }

  /// Repeats each operation at every node, and checks all copies. Call this after [#close], when
  /// the cluster is healthy.
  ///
  /// @throws IOException if the zone no longer accepts changes
  public ExactlyOnceFindings check() throws IOException, InterruptedException {
    addAndUndo();
    for (var node : cluster.nodes()) {
      replay(node);
      Await.until(
          node.name() + " increments the counter of " + origin,
          BenchCluster.TIMEOUT,
          () -> counter.increment(node));
    }
    cluster.awaitEqual(origin);
    var copies = new ArrayList<Set<String>>();
    for (var node : cluster.nodes()) {
      copies.add(EditChainCheck.owners(node, origin));
    }
    return findings(copies);
  }

  private ExactlyOnceFindings findings(List<Set<String>> copies) {
    var findings = new ExactlyOnceFindings();
    findings.count("cas_acknowledged", increments.count(Outcome.ACKNOWLEDGED));
    findings.count("cas_refused", increments.count(Outcome.REFUSED));
    findings.count("cas_unknown", increments.count(Outcome.UNKNOWN));
    findings.addViolations("cas_lost", "lost increments in " + origin, increments.lost(copies));
    findings.addViolations(
        "cas_doubled", "second increments from one value in " + origin, increments.doubled(copies));
    findings.addViolations(
        "cas_refused_but_applied",
        "increments that were refused but applied in " + origin,
        increments.appliedDespiteRefusal(copies));
    var counts = replays.counts();
    findings.count("replays", counts.answered());
    findings.count("replays_refused", counts.refused());
    findings.count("replays_across_moves", counts.acrossMoves());
    findings.count("zone_moves", counts.moves());
    findings.addViolations(
        "replays_applied",
        "requests that were applied again in " + origin,
        replays.appliedAgain(copies));
    findings.addViolations("client_failures", "failed clients of " + origin, failures);
    return findings;
  }
}
