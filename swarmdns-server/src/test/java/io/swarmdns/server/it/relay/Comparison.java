package io.swarmdns.server.it.relay;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/// The responses of the holder and the relaying node to the same probes.
final class Comparison {
  /// The probes alone stay below every rate limit.
  private static final Duration PROBE_INTERVAL = Duration.ofMillis(7);

  /// A set of probes for which the responses of each node are counted.
  ///
  /// @param tolerancePercent the share of the probes that one node may serve more than the other
  record Series(String name, int tolerancePercent) {}

  record Sample(Series series, Probe probe) {}

  private record Exchange(
      Sample sample,
      CompletableFuture<Optional<String>> atHolder,
      CompletableFuture<Optional<String>> atRelay,
      CompletableFuture<Duration> relayTime) {}

  private static final class Counts {
    int sent;
    int byHolder;
    int byRelay;

    boolean areAboutEqual(int tolerancePercent) {
      int tolerance = sent * tolerancePercent / 100;
      return Math.min(byHolder, byRelay) > 0 && Math.abs(byHolder - byRelay) <= tolerance;
    }

    @Override
    public String toString() {
      return "of %d, the holder served %d and the relay %d".formatted(sent, byHolder, byRelay);
    }
  }

  private final Map<Series, Counts> series = new TreeMap<>(Comparator.comparing(Series::name));
  private final Counts total = new Counts();
  private final List<String> differentAnswers = new ArrayList<>();
  private Duration longestRelayTime = Duration.ZERO;

  private Comparison() {}

  /// Sends each probe to both nodes at the same time.
  static Comparison of(List<Sample> samples, ProbeClient holder, ProbeClient relay)
      throws IOException {
    var exchanges = new ArrayList<Exchange>();
    for (var sample : samples) {
      var atHolder = holder.send(sample.probe());
      long start = System.nanoTime();
      var atRelay = relay.send(sample.probe());
      var relayTime = atRelay.thenApply(_ -> Duration.ofNanos(System.nanoTime() - start));
      exchanges.add(new Exchange(sample, atHolder, atRelay, relayTime));
      LockSupport.parkNanos(PROBE_INTERVAL.toNanos());
    }
    var comparison = new Comparison();
    exchanges.forEach(comparison::add);
    return comparison;
  }

  private void add(Exchange exchange) {
    var atHolder = exchange.atHolder().join();
    var atRelay = exchange.atRelay().join();
    longestRelayTime = Collections.max(List.of(longestRelayTime, exchange.relayTime().join()));
    var ofSeries = series.computeIfAbsent(exchange.sample().series(), _ -> new Counts());
    for (var counts : List.of(ofSeries, total)) {
      counts.sent++;
      counts.byHolder += atHolder.isPresent() ? 1 : 0;
      counts.byRelay += atRelay.isPresent() ? 1 : 0;
    }
    if (atHolder.isPresent() && atRelay.isPresent() && !atHolder.equals(atRelay)) {
      differentAnswers.add(
          "%s\nholder: %s\nrelay: %s"
              .formatted(exchange.sample().probe(), atHolder.get(), atRelay.get()));
    }
  }

  /// Describes each probe that both nodes have served, but with different responses.
  List<String> differentAnswers() {
    return differentAnswers;
  }

  Duration longestRelayTime() {
    return longestRelayTime;
  }

  /// Describes each series that the nodes have not served about equally often.
  List<String> differentRates() {
    return series.entrySet().stream()
        .filter(entry -> !entry.getValue().areAboutEqual(entry.getKey().tolerancePercent()))
        .map(entry -> entry.getKey().name() + ": " + entry.getValue())
        .toList();
  }

  @Override
  public String toString() {
    return "%s; %d answers differ; the relay needed up to %d ms"
        .formatted(total, differentAnswers.size(), longestRelayTime.toMillis());
  }
}
