package io.swarmdns.bench.availability;

import io.swarmdns.bench.IoAction;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// Sends a request every 50 ms, without waiting for earlier responses and without retries. The
/// requests' own timeout limits the number of outstanding requests.
final class RequestStream implements AutoCloseable {
  private static final long INTERVAL_MILLIS = 50;

  /// The number of consecutive fast responses that show a normal flow.
  private static final int NORMAL_RESPONSES = 10;

  private record Request(long sentNanos, CompletableFuture<Sample> sample) {}

  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final List<Request> requests = new CopyOnWriteArrayList<>();

  private RequestStream() {}

  /// @param send sends one request, and throws an exception unless the request is acknowledged
  static RequestStream start(IoAction send) {
    var stream = new RequestStream();
    var _ =
        stream.timer.scheduleAtFixedRate(
            () -> stream.sendInBackground(send), 0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    return stream;
  }

  private void sendInBackground(IoAction send) {
    long sentNanos = System.nanoTime();
    var sample =
        CompletableFuture.supplyAsync(() -> attempt(send, sentNanos), Thread::startVirtualThread);
    requests.add(new Request(sentNanos, sample));
  }

  private static Sample attempt(IoAction send, long sentNanos) {
    Optional<String> failure = Optional.empty();
    try {
      send.run();
    } catch (IOException | InterruptedException e) {
      failure = Optional.of(ExceptionText.of(e));
    }
    return new Sample(sentNanos, System.nanoTime(), failure);
  }

  /// Returns whether the latest requests were acknowledged within the limit, and no outstanding
  /// request has exceeded it.
  boolean flowsNormally(Duration limit) {
    int fast = 0;
    for (Request request : requests) {
      if (!request.sample().isDone()) {
        return fast >= NORMAL_RESPONSES
            && System.nanoTime() - request.sentNanos() <= limit.toNanos();
      }
      Sample sample = request.sample().join();
      boolean isFast = sample.failure().isEmpty() && sample.millis() <= limit.toMillis();
      fast = isFast ? fast + 1 : 0;
    }
    return fast >= NORMAL_RESPONSES;
  }

  /// Stops sending, and returns all requests after they have ended.
  List<Sample> end() {
    close();
    var samples = new ArrayList<Sample>();
    requests.forEach(request -> samples.add(request.sample().join()));
    return samples;
  }

  @Override
  public void close() {
    timer.close();
  }
}
