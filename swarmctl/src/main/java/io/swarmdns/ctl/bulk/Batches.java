package io.swarmdns.ctl.bulk;

import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.swarmdns.ctl.command.Session;
import io.swarmdns.ctl.connect.Swarm;
import io.swarmdns.proto.BatchItem;
import io.swarmdns.proto.BatchRequest;
import io.swarmdns.proto.BatchResult;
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

/// Makes many calls in batches, the next on its way while one is answered. What gets no answer so
/// is left to its own call, which knows how to try again and what to say: large zones, failures,
/// and everything at a node that knows no batches.
public final class Batches<T> {
  private static final int ITEMS_MAX = 256;
  private static final int BYTES_MAX = 512 << 10;
  private static final int AHEAD = 2;

  private final Swarm swarm;
  private final Deque<Batch> underWay = new ArrayDeque<>();
  private int node;

  /// Takes results, in the order of the jobs.
  @FunctionalInterface
  public interface Receiver<T> {
    /// @param result empty: the job has to be done by a call of its own
    /// @return whether to go on
    boolean take(T job, Optional<BatchResult> result) throws InterruptedException;
  }

  private Batches(Swarm swarm) {
    this.swarm = swarm;
  }

  /// @param done what has become of a job, for the line of progress
  /// @param jobs are taken when their batch is made
  /// @param items a job as a part of a batch; the empty item where it cannot be one
  public static <T> void run(
      Session session,
      String done,
      int count,
      Iterator<T> jobs,
      Function<T, BatchItem> items,
      Receiver<T> receiver)
      throws InterruptedException {
    if (count == 1) {
      receiver.take(jobs.next(), Optional.empty());
      return;
    }
    var progress = new Progress(session.terminal(), done, count);
    var batches = new Batches<T>(session.swarm());
    try {
      batches.run(jobs, items, receiver, progress);
    } finally {
      batches.underWay.forEach(Batches<T>.Batch::cancel);
    }
  }

  private void run(
      Iterator<T> jobs, Function<T, BatchItem> items, Receiver<T> receiver, Progress progress)
      throws InterruptedException {
    while (jobs.hasNext() || !underWay.isEmpty()) {
      while (jobs.hasNext() && underWay.size() < AHEAD) {
        underWay.addLast(new Batch(jobs, items));
        underWay.getLast().send();
      }
      var batch = underWay.removeFirst();
      var results = batch.results().iterator();
      for (T job : batch.jobs) {
        var result =
            results.hasNext() ? Optional.of(results.next()) : Optional.<BatchResult>empty();
        if (!receiver.take(job, result.filter(each -> each.getAskAlone().isEmpty()))) {
          progress.cutOff();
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
        call = swarm.nodes().get(node).admin().batch(request.build());
      } catch (StatusException e) {
        call = null; // its socket is not there
      }
    }

    /// Of the first node that answers; none when no node does.
    List<BatchResult> results() throws InterruptedException {
      if (call == null) {
        send();
      }
      for (int left = swarm.nodes().size(); ; left--) {
        var results = read();
        if (results.size() == jobs.size() || left == 1) {
          return results;
        }
        node = (sentTo + 1) % swarm.nodes().size();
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
        var _ = swarm.nodes().get(sentTo).judge(e);
        underWay.forEach(Batch::cancel); // their connection may be closed with this: they go again
      } catch (TimeoutException e) {
        cancel();
      }
      return results;
    }

    private @Nullable BatchResult next()
        throws InterruptedException, StatusException, TimeoutException {
      return call == null ? null : call.read(swarm.timeout().toMillis(), TimeUnit.MILLISECONDS);
    }

    void cancel() {
      if (call != null) {
        call.cancel("given up", null);
        call = null;
      }
    }
  }
}
