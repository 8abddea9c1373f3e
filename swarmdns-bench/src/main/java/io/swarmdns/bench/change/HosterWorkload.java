package io.swarmdns.bench.change;

import io.swarmdns.bench.cluster.AttemptResult;
import io.swarmdns.bench.cluster.Await;
import io.swarmdns.bench.cluster.BenchAdminClient;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.EditAttempt;
import io.swarmdns.bench.cluster.ExternalCommand;
import io.swarmdns.bench.cluster.HostedZones;
import io.swarmdns.bench.cluster.RecordEdits;
import io.swarmdns.bench.cluster.SteadyEdits;
import io.swarmdns.bench.servers.ProcessMemory;
import io.swarmdns.proto.EditRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/// A hosting provider's typical operations, run with `swarmctl` against a follower node. Prints the
/// measurements of each step.
///
/// @param home the working directory, with the zone files in its `zones` subdirectory
/// @param peers the results of other DNS servers, by step name
/// @param refused counts the failed edits among those sent directly to the admin service. Failed
///   `swarmctl` commands are not counted, because they abort the workload.
record HosterWorkload(
    BenchCluster cluster,
    HostedZones zones,
    Path home,
    Path swarmctl,
    Map<String, String> peers,
    AtomicInteger refused) {
  private static final String SMALL = "small.test.";
  private static final int NEW_ZONES = 5_000;
  private static final int PER_SECOND = 20;
  private static final long BASELINE_MILLIS = 8_000;
  private static final long TIMEOUT_MILLIS = 30_000;
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofMinutes(8);

  /// An operation to be timed.
  @FunctionalInterface
  interface Step {
    void run() throws Exception;

    static double seconds(Step step) throws Exception {
      long startNanos = System.nanoTime();
      step.run();
      return (System.nanoTime() - startNanos) / 1e9;
    }
  }

  void measureBulkOperations(boolean byCalls) throws Exception {
    measure(
        byCalls ? "calls" : "apply",
        byCalls ? this::createByCalls : () -> ctl("apply zones --yes"));
    measure("apply-again", () -> ctl("apply zones --yes"));
    measure("mx", () -> ctl("record set --zones * @ MX 10 mail.example.net. --yes"));
    measure("export", () -> ctl("zone export --all exported"));
    for (var origin : zones.origins()) {
      if (!Files.readString(home.resolve("exported/" + origin + "zone"))
          .contains("mail.example.net.")) {
        throw new IOException("the exported file of zone " + origin + " lacks the new MX record");
      }
    }
  }

  private void createByCalls() {
    var next = new AtomicInteger();
    try (var callers = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < BenchAdminClient.CALLS_MAX; i++) {
        callers.execute(() -> {
          for (int zone = next.getAndIncrement();
              zone < zones.count();
              zone = next.getAndIncrement()) {
            submitOnce(creation(zone));
          }
        });
      }
    }
  }

  /// Measures the latency of one customer's small edits, first without other load and then during a
  /// bulk import of another customer's zones.
  void measureSmallEditsDuringBulk() throws Exception {
    Path more = Files.createDirectory(home.resolve("more"));
    for (int i = 0; i < NEW_ZONES; i++) {
      Files.writeString(more.resolve("z" + i + ".more.test.zone"), zones.text(i, 0));
    }
    cluster.edit(RecordEdits.create(SMALL));
    var _ = smallEditsDuring(() -> Thread.sleep(BASELINE_MILLIS)); // warms up the JIT compiler
    var baseline = smallEditsDuring(() -> Thread.sleep(BASELINE_MILLIS));
    var beside = smallEditsDuring(() -> measure("more", () -> ctl("apply more --yes")));
    print(
        "small",
        String.format(
            "alone_p50_ms=%.1f beside_p50_ms=%.1f beside_p99_ms=%.1f ratio=%.2f refused=%d",
            baseline.p50Millis(),
            beside.p50Millis(),
            beside.p99Millis(),
            beside.p50Millis() / baseline.p50Millis(),
            beside.failed()));
    measure("delete-more", () -> ctl("zone delete --zones *.more.test --yes"));
  }

  private SteadyEdits.Result smallEditsDuring(Step step) throws Exception {
    try (var edits = SteadyEdits.start(entryNode(), SMALL, PER_SECOND)) {
      step.run();
      return edits.end();
    }
  }

  /// Continuously creates and deletes zones while one node is restarted, one is added and one is
  /// removed.
  void measureChurn(int seconds, Step startNode) throws Exception {
    var next = new AtomicInteger(zones.count());
    var third = cluster.node(2);
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    try (var customers = Executors.newVirtualThreadPerTaskExecutor();
        var timer = Executors.newSingleThreadScheduledExecutor()) {
      Runnable customer =
          () -> {
            int zone = next.getAndIncrement();
            submitOnce(creation(zone));
            submitOnce(RecordEdits.remove(zones.origin(zone)));
          };
      var _ =
          timer.scheduleAtFixedRate(
              () -> customers.execute(customer), 0, 1_000 / PER_SECOND, TimeUnit.MILLISECONDS);
      measure(
          "restart",
          () -> {
            var _ = third.stop();
            third.start();
            cluster.awaitHealthy(CATCH_UP_TIMEOUT);
          });
      measure(
          "add-node",
          () -> {
            startNode.run();
            cluster.awaitHealthy(CATCH_UP_TIMEOUT);
          });
      measure(
          "remove-node",
          () -> {
            ctl("node drain --timeout 2m " + third.name());
            cluster.forget(third);
            ctl("node remove --yes " + third.name());
          });
      measure("customers", () -> TimeUnit.NANOSECONDS.sleep(end - System.nanoTime()));
    }
    print(
        "customers-edits",
        "customers=%d refused=%d".formatted(next.get() - zones.count(), refused.get()));
  }

  /// Spreads the zones over placement groups, and then moves a tenth of the zones to one group.
  void spread() throws Exception {
    measure("spread", () -> ctl("group spread 2"));
    measure("move-tenth", () -> ctl("zone move --zones *0.hosted.test 1"));
    var queried = zones.sample(Math.min(zones.count(), 500));
    for (var node : cluster.nodes()) {
      Await.until(
          node.name() + " serves the sampled zones",
          BenchCluster.TIMEOUT,
          () -> zones.answered(node.home().dns(), queried) == queried.size());
    }
  }

  private EditRequest creation(int zone) {
    return RecordEdits.create(Map.of(zones.origin(zone), zones.text(zone, 0))).toBuilder()
        .clearWait()
        .build();
  }

  private void submitOnce(EditRequest edit) {
    try {
      if (!(EditAttempt.send(entryNode().admin(), edit, TIMEOUT_MILLIS)
          instanceof AttemptResult.Done)) {
        refused.incrementAndGet();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private BenchNode entryNode() {
    return cluster.node(1);
  }

  private void ctl(String words) throws IOException, InterruptedException {
    var command =
        new ArrayList<>(
            List.of(
                swarmctl.toAbsolutePath().toString(),
                "--socket",
                entryNode().home().adminSocket().toAbsolutePath().toString()));
    command.addAll(List.of(words.split(" ", -1)));
    var _ = ExternalCommand.run(home, command.toArray(String[]::new));
  }

  private void measure(String name, Step step) throws Exception {
    var before = new HashMap<Long, Long>();
    for (var node : cluster.nodes()) {
      before.put(node.pid(), node.cpuMicros());
    }
    long term = entryNode().admin().status().getTerm();
    int refusedBefore = refused.get();
    double seconds = Step.seconds(step);
    long micros = 0;
    long kibibytes = 0;
    for (var node : cluster.nodes()) {
      micros += node.cpuMicros() - before.getOrDefault(node.pid(), 0L);
      kibibytes = Math.max(kibibytes, ProcessMemory.kibibytes(node.pid(), "status", "VmRSS"));
    }
    print(
        name,
        String.format(
            "seconds=%.1f cpu_s=%.1f mb=%d leader_changes=%d refused=%d%s",
            seconds,
            micros / 1e6,
            kibibytes >> 10,
            entryNode().admin().status().getTerm() - term,
            refused.get() - refusedBefore,
            peers.getOrDefault(name, "")));
  }

  private void print(String name, String figures) {
    System.out.println("RESULT hoster case=" + name + "-" + zones.count() + " " + figures);
  }
}
