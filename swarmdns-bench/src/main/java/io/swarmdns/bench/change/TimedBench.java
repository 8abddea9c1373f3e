package io.swarmdns.bench.change;

import io.grpc.StatusException;
import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.cluster.Await;
import io.swarmdns.bench.cluster.BenchAdminClient;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.HostedZones;
import io.swarmdns.bench.cluster.RecordEdits;
import io.swarmdns.proto.BatchRequest;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.ListTimedChangesRequest;
import io.swarmdns.proto.TimedEditRequest;
import io.swarmdns.proto.Timing;
import io.swarmdns.proto.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.stream.Gatherers;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Compares timed changes that are all due in the same second with the same changes as a bulk edit.
@Command(
    name = "timed",
    description = "Measures many timed changes that are due together, beside the same bulk edit.",
    footer = "%nExample:%n  scripts/bench timed --zones 100")
public final class TimedBench extends ClusterBenchCommand {
  /// The timed changes may take this many times as long as the bulk edit.
  private static final double SLOWDOWN_MAX = 2;

  private static final int BATCH_ITEMS = 256;
  private static final int CONCURRENT_BATCHES = 4;
  private static final int CONCURRENT_CREATIONS = 16;
  private static final int HOST_RECORDS = 4;

  /// Determines the due time, which must not pass before the last change has been created.
  private static final Duration CREATION_TIME_MAX = Duration.ofMillis(12);

  private static final Duration IDLE_TIME = Duration.ofSeconds(10);

  @Option(names = "--zones", description = "number of zones; default: ${DEFAULT-VALUE}")
  int zoneCount = 1_000;

  @Option(names = "--changes", description = "changes in each zone; default: ${DEFAULT-VALUE}")
  int changes = 10;

  @Option(names = "--nodes", description = "number of nodes; default: ${DEFAULT-VALUE}")
  int nodes = 3;

  @Option(names = "--rounds", description = "measurements of each kind; default: ${DEFAULT-VALUE}")
  int rounds = 3;

  @Override
  public Integer call() throws Exception {
    IdleMachineCheck.warnIfBusy();
    var directory = Files.createTempDirectory("swarmdns-timed");
    try (var cluster = createCluster(directory, nodes)) {
      var zones = new HostedZones(zoneCount, HOST_RECORDS * (changes + 1));
      zones.create(cluster);
      var admin = cluster.node(0).admin();
      cluster.awaitHealthy();
      var _ = bulkMillis(admin, edits(zones, 0)); // warms up the JIT compiler
      double bulk = 0;
      double timed = 0;
      for (int round = 1; round <= rounds; round++) {
        long timedMillis = timedMillis(admin, zones, edits(zones, 2 * round - 1));
        Thread.sleep(IDLE_TIME);
        long bulkMillis = bulkMillis(admin, edits(zones, 2 * round));
        System.out.printf("round %d: timed %d ms, bulk %d ms%n", round, timedMillis, bulkMillis);
        timed += timedMillis / 1e3 / rounds;
        bulk += bulkMillis / 1e3 / rounds;
      }
      System.out.printf(
          "RESULT timed case=due-together zones=%d changes=%d timed_s=%.2f bulk_s=%.2f ratio=%.2f%n",
          zoneCount, zoneCount * changes, timed, bulk, bulk / timed);
      return timed <= SLOWDOWN_MAX * bulk ? 0 : 1;
    } finally {
      BenchCluster.clearDirectory(directory);
      Files.deleteIfExists(directory);
    }
  }

  private List<EditRequest> edits(HostedZones zones, int address) {
    var edits = new ArrayList<EditRequest>();
    for (int host = 0; host < changes; host++) {
      for (var origin : zones.origins()) {
        edits.add(RecordEdits.address(origin, "h" + host, address + 100, Wait.COMMITTED));
      }
    }
    return edits;
  }

  private static TimedEditRequest timed(EditRequest edit, long dueMillis) {
    return TimedEditRequest.newBuilder()
        .setEdit(edit)
        .setTiming(Timing.newBuilder().setAtMillis(dueMillis))
        .build();
  }

  private static long bulkMillis(BenchAdminClient admin, List<EditRequest> edits)
      throws InterruptedException, ExecutionException {
    var batches = new ArrayList<Callable<Void>>();
    for (var items : edits.stream().gather(Gatherers.windowFixed(BATCH_ITEMS)).toList()) {
      var batch = BatchRequest.newBuilder();
      items.forEach(edit -> batch.addItemsBuilder().setEdit(edit));
      batches.add(() -> {
        var results = admin.withDeadline().batch(batch.build());
        for (var result = results.read(); result != null; result = results.read()) {
          requireCommitted(result.getProgressList());
        }
        return null;
      });
    }
    long startNanos = System.nanoTime();
    runAll(batches, CONCURRENT_BATCHES);
    return Duration.ofNanos(System.nanoTime() - startNanos).toMillis();
  }

  /// Returns the time from the due time to the last commit, according to the zones' histories.
  private long timedMillis(BenchAdminClient admin, HostedZones zones, List<EditRequest> edits)
      throws InterruptedException, ExecutionException, StatusException, IOException {
    long dueMillis =
        System.currentTimeMillis()
            + CREATION_TIME_MAX.multipliedBy(edits.size()).plus(IDLE_TIME).toMillis();
    var creations = new ArrayList<Callable<Void>>();
    for (var edit : edits) {
      creations.add(() -> {
        var replies = admin.withDeadline().createTimedChange(timed(edit, dueMillis));
        var all = new ArrayList<EditProgress>();
        for (var reply = replies.read(); reply != null; reply = replies.read()) {
          all.add(reply);
        }
        requireCommitted(all);
        return null;
      });
    }
    runAll(creations, CONCURRENT_CREATIONS);
    System.out.printf(
        "scheduled %d ms before the due time%n", dueMillis - System.currentTimeMillis());
    // Listing the changes any earlier would slow them down.
    Thread.sleep(Duration.ofMillis(dueMillis - System.currentTimeMillis()).plus(IDLE_TIME));
    Await.until("all timed changes have ended", BenchCluster.TIMEOUT, () -> hasNone(admin));
    long lastMillis = 0;
    for (var origin : zones.origins()) {
      lastMillis = Math.max(lastMillis, admin.zone(origin).getChangedMillis());
    }
    return lastMillis - dueMillis;
  }

  private static boolean hasNone(BenchAdminClient admin) throws IOException, InterruptedException {
    var lists = admin.withDeadline().listTimedChanges(ListTimedChangesRequest.getDefaultInstance());
    try {
      return Objects.requireNonNull(lists.read()).getChangesCount() == 0;
    } catch (StatusException e) {
      throw new IOException(e);
    } finally {
      lists.cancel("the first message is sufficient", null);
    }
  }

  private static void requireCommitted(List<EditProgress> replies) throws IOException {
    if (replies.stream().noneMatch(reply -> reply.getCommitted().getZonesCount() > 0)) {
      throw new IOException("a change was not committed: " + replies);
    }
  }

  private static void runAll(List<Callable<Void>> calls, int concurrentMax)
      throws InterruptedException, ExecutionException {
    try (var threads = Executors.newFixedThreadPool(concurrentMax)) {
      for (var call : threads.invokeAll(calls)) {
        call.get();
      }
    }
  }
}
