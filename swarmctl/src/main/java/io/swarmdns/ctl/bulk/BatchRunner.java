package io.swarmdns.ctl.bulk;

import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.connect.ClusterClient;
import io.swarmdns.ctl.output.Terminal;
import io.swarmdns.proto.BatchItem;
import io.swarmdns.proto.BatchRequest;
import io.swarmdns.proto.BatchResult;
import io.swarmdns.system.Plural;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Runs many jobs, one per zone, by sending their calls in pipelined batches: the next batch is
/// sent while the previous one is processed. If a batch returns no result for a job, the caller
/// runs that job as an individual call, with the usual retries and error messages. This happens if
/// the zone is large, if a call fails, or if the node does not support batches.
public final class BatchRunner<T> {
  private static final int ITEMS_MAX = 256;
  private static final int BYTES_MAX = 512 << 10;
  private static final int IN_FLIGHT_MAX = 2;

  private final ClusterClient cluster;
  private final Deque<Batch> inFlight = new ArrayDeque<>();
  private int node;

  /// Receives the results in job order.
  @FunctionalInterface
  public interface ResultHandler<T> {
    /// @param result empty if the job must be run as an individual call
    /// @return whether to continue with the remaining jobs
    boolean accept(T job, Optional<BatchResult> result) throws InterruptedException;
  }

  private BatchRunner(ClusterClient cluster) {
    this.cluster = cluster;
  }

  /// @param done the past participle for the progress line, such as "moved"
  /// @param jobs consumed lazily, as each batch is built
  /// @param items converts a job to a batch item; returns the empty item if the job cannot be
  ///   batched
  public static <T> void run(
      CommandSession session,
      String done,
      int count,
      Iterator<T> jobs,
      Function<T, BatchItem> items,
      ResultHandler<T> receiver)
      throws InterruptedException {
    if (count == 1) {
      receiver.accept(jobs.next(), Optional.empty());
      return;
    }
    var progress = new ProgressReporter(session.terminal(), done, count);
    var batches = new BatchRunner<T>(session.cluster());
    try {
      batches.run(jobs, items, receiver, progress);
    } finally {
      batches.inFlight.forEach(BatchRunner<T>.Batch::cancel);
    }
  }

  private void run(
      Iterator<T> jobs,
      Function<T, BatchItem> items,
      ResultHandler<T> receiver,
      ProgressReporter progress)
      throws InterruptedException {
    while (jobs.hasNext() || !inFlight.isEmpty()) {
      while (jobs.hasNext() && inFlight.size() < IN_FLIGHT_MAX) {
        inFlight.addLast(new Batch(jobs, items));
        inFlight.getLast().send();
      }
      var batch = inFlight.removeFirst();
      var results = batch.results().iterator();
      for (T job : batch.jobs) {
        var result =
            results.hasNext() ? Optional.of(results.next()) : Optional.<BatchResult>empty();
        if (!receiver.accept(job, result.filter(each -> each.getAskAlone().isEmpty()))) {
          progress.reportAborted();
          return;
        }
        progress.step();
      }
    }
  }

  private final class Batch {
    private final List<T> jobs = new ArrayList<>();
    private final BatchRequest.Builder request = BatchRequest.newBuilder();
    private @Nullable BlockingClientCall<?, BatchResult> call;
    private int sentTo;

    Batch(Iterator<T> from, Function<T, BatchItem> items) {
      for (int bytes = 0; from.hasNext() && jobs.size() < ITEMS_MAX && bytes < BYTES_MAX; ) {
        jobs.add(from.next());
        var item = items.apply(jobs.getLast());
        request.addItems(item);
        bytes += item.getSerializedSize();
      }
    }

    void send() {
      sentTo = node;
      try {
        call = cluster.nodes().get(node).admin().batch(request.build());
      } catch (StatusException e) {
        call = null; // the node's socket is missing or not writable
      }
    }

    /// Returns the results from the first node that completes the batch. If no node completes the
    /// batch, the list is incomplete or empty.
    List<BatchResult> results() throws InterruptedException {
      if (call == null) {
        send();
      }
      for (int left = cluster.nodes().size(); ; left--) {
        var results = read();
        if (results.size() == jobs.size() || left == 1) {
          return results;
        }
        node = (sentTo + 1) % cluster.nodes().size();
        send();
      }
    }

    private List<BatchResult> read() throws InterruptedException {
      var results = new ArrayList<BatchResult>();
      try {
        for (var next = next(); next != null; next = next()) {
          results.add(next);
        }
      } catch (StatusException e) {
        var _ = cluster.nodes().get(sentTo).classifyFailure(e);
        // The connection may have closed, so the other batches in flight must be sent again.
        inFlight.forEach(Batch::cancel);
      } catch (TimeoutException e) {
        cancel();
      }
      return results;
    }

    private @Nullable BatchResult next()
        throws InterruptedException, StatusException, TimeoutException {
      return call == null ? null : call.read(cluster.timeout().toMillis(), TimeUnit.MILLISECONDS);
    }

    void cancel() {
      if (call != null) {
        call.cancel("batch cancelled", null);
        call = null;
      }
    }
  }

  /// Reports the progress of a long operation every few seconds. Each report is a separate line, so
  /// that it stays readable in a log file and among the result lines.
  private static final class ProgressReporter {
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final Terminal terminal;
    private final String done;
    private final int total;
    private int count;
    private long lastReportNanos = System.nanoTime();

    ProgressReporter(Terminal terminal, String done, int total) {
      this.terminal = terminal;
      this.done = done;
      this.total = total;
    }

    void step() {
      count++;
      if (System.nanoTime() - lastReportNanos > INTERVAL_NANOS) {
        lastReportNanos = System.nanoTime();
        terminal.out().flush();
        terminal.err().printf("swarmctl: %,d of %s %s%n", count, Plural.of(total, "zone"), done);
      }
    }

    void reportAborted() {
      terminal
          .err()
          .printf(
              "swarmctl: stopped after %,d of %s, although a few more may have"
                  + " been processed; repeat the command to process the rest%n",
              count, Plural.of(total, "zone"));
    }
  }
}
