package io.swarmdns.bench.faults;

import io.grpc.StatusException;
import io.swarmdns.bench.cluster.Await;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.RecordEdits;
import io.swarmdns.bench.faults.RegisterClient.Result;
import io.swarmdns.bench.faults.RegisterHistory.Kind;
import io.swarmdns.bench.faults.RegisterHistory.Operation;
import io.swarmdns.proto.DiffRequest;
import java.io.IOException;
import java.net.http.HttpClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;

/// Runs clients at every node that read, write and compare-and-set the same record, and records
/// what they observe. Runs no clients in a cluster without an API key, because the first release
/// has no HTTP API.
final class RegisterWorkload implements AutoCloseable {
  /// The zone's history must retain every write.
  private static final int WRITES_MAX = 900;

  private static final int PAUSE_MILLIS_PER_NODE = 100;

  private final SoakCluster cluster;
  private final String origin;
  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();
  private final Map<SoakNode, RegisterClient> clients = new HashMap<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Future<?>> loops = new ArrayList<>();
  private final RegisterHistory history = new RegisterHistory();
  private final StalenessCheck<SoakNode> staleness = new StalenessCheck<>();
  private final Queue<Acknowledgement> acknowledgements = new ConcurrentLinkedQueue<>();
  private final AtomicInteger lastValue = new AtomicInteger();
  private volatile int seenValue;
  private volatile boolean isClosed;

  private record Acknowledgement(SoakNode node, long nanos) {}

  @FunctionalInterface
  private interface Action {
    void run(SoakNode node, RegisterClient client) throws InterruptedException;
  }

  /// @param origin a new zone
  RegisterWorkload(SoakCluster cluster, String origin) throws IOException, InterruptedException {
    this.cluster = cluster;
    this.origin = origin;
    cluster.processes().edit(RecordEdits.texts(origin, List.of(RegisterClient.text(0))));
    for (var node : cluster.nodes()) {
      cluster
          .apiKey()
          .ifPresent(
              key -> clients.put(node, new RegisterClient(node.process(), origin, http, key)));
    }
    for (var client : clients.values()) {
      Await.until(
          "the HTTP API returns the record", BenchCluster.TIMEOUT, () -> client.read().isPresent());
    }
  }

  void start() {
    repeat(this::write);
    repeat(this::read);
    repeat(this::query);
  }

  private void repeat(Action action) {
    clients.forEach((node, client) ->
        loops.add(
            threads.submit(() -> {
              while (!isClosed) {
                action.run(node, client);
                Thread.sleep(
                    ThreadLocalRandom.current()
                        .nextLong(2L * PAUSE_MILLIS_PER_NODE * clients.size()));
              }
              return null;
            })));
  }

  private void write(SoakNode node, RegisterClient client) throws InterruptedException {
    if (acknowledgements.size() >= WRITES_MAX) {
      return;
    }
    int value = lastValue.incrementAndGet();
    int expected = seenValue;
    long start = System.nanoTime();
    var method = List.of("PATCH", "UPDATE", "gRPC").get(value % 3);
    var result =
        switch (method) {
          case "PATCH" -> client.patch(value);
          case "UPDATE" -> client.update(expected, OptionalInt.of(value));
          default -> client.edit(expected, value);
        };
    long end = result == Result.UNKNOWN ? RegisterHistory.NEVER : System.nanoTime();
    var kind = result == Result.DONE || result == Result.UNKNOWN ? Kind.WRITE : Kind.REJECTED_WRITE;
    var name = method + " at " + node;
    history.add(
        new Operation(
            name,
            kind,
            value,
            method.equals("PATCH") ? OptionalInt.empty() : OptionalInt.of(expected),
            start,
            end));
    if (result == Result.MISMATCH) {
      observe(name, Kind.MISMATCH, expected, start);
    } else if (result == Result.DONE) {
      seenValue = value;
      acknowledgements.add(new Acknowledgement(node, end));
    }
  }

  private void read(SoakNode node, RegisterClient client) throws InterruptedException {
    int expected = seenValue;
    long start = System.nanoTime();
    if (ThreadLocalRandom.current().nextInt(4) > 0) {
      client
          .read()
          .ifPresent(value -> {
            observe("GET at " + node, Kind.READ, value, start);
            seenValue = value;
          });
      return;
    }
    var result = client.update(expected, OptionalInt.empty());
    if (result != Result.UNKNOWN) {
      observe(
          "prerequisite at " + node,
          result == Result.DONE ? Kind.READ : Kind.MISMATCH,
          expected,
          start);
    }
  }

  private void observe(String client, Kind kind, int value, long startNanos) {
    history.add(
        new Operation(client, kind, value, OptionalInt.empty(), startNanos, System.nanoTime()));
  }

  private void query(SoakNode node, RegisterClient client) throws InterruptedException {
    boolean wasReady = client.isReady();
    long start = System.nanoTime();
    long serial = client.serial();
    long end = System.nanoTime();
    if (serial >= 0) {
      staleness.add(
          new StalenessCheck.Answer<>(node, serial, wasReady && client.isReady(), start, end));
    }
  }

  /// Returns the times at which the given nodes acknowledged writes.
  LongStream acknowledgedAt(Set<SoakNode> nodes) {
    return acknowledgements.stream()
        .filter(each -> nodes.contains(each.node))
        .mapToLong(Acknowledgement::nanos);
  }

  int operations() {
    return history.size();
  }

  /// Describes the violations. Call this after [#close], when the cluster is healthy.
  List<String> check(List<ActiveFault> faults) throws IOException, InterruptedException {
    if (clients.isEmpty()) {
      return List.of();
    }
    var problems = new ArrayList<String>();
    try {
      for (var loop : loops) {
        loop.get();
      }
      history.check(storedValues()).stream()
          .limit(3)
          .forEach(problem -> problems.add("not linearizable: " + problem));
    } catch (ExecutionException | StatusException e) {
      throw new IOException("cannot check the history of " + origin, e);
    }
    staleness
        .check((one, other) ->
            faults.stream().noneMatch(fault -> fault.separates() && fault.affects(one, other)))
        .ifPresent(problems::add);
    return problems;
  }

  private List<Integer> storedValues() throws IOException, InterruptedException, StatusException {
    cluster.processes().awaitEqual(origin);
    var admin = cluster.processes().node(0).admin();
    var values = new ArrayList<Integer>();
    for (var entry : admin.history(origin).reversed()) {
      if (!entry.getCreated()) {
        var call =
            admin
                .withDeadline()
                .getDiff(
                    DiffRequest.newBuilder()
                        .setOrigin(origin)
                        .setToSerial(entry.getSerial())
                        .build());
        var diff = new StringBuilder();
        for (var piece = call.read(); piece != null; piece = call.read()) {
          diff.append(piece.getLines());
        }
        // The added record follows the deleted one.
        values.add(
            Integer.valueOf(
                RegisterClient.VALUE.matcher(diff).results().toList().getLast().group(1)));
      }
    }
    return values;
  }

  /// Stops the clients, and waits for their last operations.
  @Override
  public void close() {
    isClosed = true;
    threads.close();
    http.shutdownNow();
  }
}
