package io.swarmdns.server.metrics;

import io.swarmdns.cluster.status.Metric;
import io.swarmdns.cluster.status.MetricSamples;
import io.swarmdns.cluster.status.MetricSource;
import io.swarmdns.zone.answer.AnswerKind;
import io.swarmdns.zone.answer.Batch.Transport;
import io.swarmdns.zone.answer.LatencyBuckets;
import io.swarmdns.zone.answer.QueryCounters;
import io.swarmdns.zone.answer.QueryEvent;
import io.swarmdns.zone.answer.ZoneClass;
import java.util.Locale;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Type;

/// Exports the counters of the query engines as metrics.
public record EngineMetrics(EngineCounters counters) implements MetricSource {
  private static final double NANOS = 1e-9;
  private static final double[] BOUNDS_SECONDS = boundsSeconds();

  private static double[] boundsSeconds() {
    double[] bounds = new double[LatencyBuckets.COUNT];
    for (int i = 0; i < bounds.length - 1; i++) {
      bounds[i] = (double) LatencyBuckets.upperBoundNanos(i) * NANOS;
    }
    bounds[bounds.length - 1] = Double.POSITIVE_INFINITY;
    return bounds;
  }

  static String label(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  @Override
  public void collect(MetricSamples samples) {
    for (var transport : Transport.values()) {
      samples.add(Metric.QUERIES, counters.sum(each -> each.queries(transport)), label(transport));
      answers(samples, transport);
      latency(samples, transport);
    }
    for (var event : QueryEvent.values()) {
      samples.add(Metric.EVENTS, counters.sum(each -> each.timesOf(event)), label(event));
    }
    codes(samples);
    types(samples);
  }

  private void answers(MetricSamples samples, Transport transport) {
    for (var zoneClass : ZoneClass.values()) {
      for (var kind : AnswerKind.values()) {
        long sum = counters.sum(each -> each.answersOf(transport, zoneClass, kind));
        samples.add(Metric.ANSWERS, sum, label(transport), label(zoneClass), label(kind));
      }
    }
  }

  private void latency(MetricSamples samples, Transport transport) {
    addLatency(
        samples,
        Metric.LATENCY,
        transport,
        bucket -> counters.sum(each -> each.inLatencyBucket(transport, bucket)),
        counters.sum(each -> each.latencySumNanos(transport)));
  }

  /// @param inBucket returns the number of queries in each of the [LatencyBuckets]
  static void addLatency(
      MetricSamples samples,
      Metric metric,
      Transport transport,
      IntToLongFunction inBucket,
      long sumNanos) {
    long[] counts = IntStream.range(0, LatencyBuckets.COUNT).mapToLong(inBucket).toArray();
    samples.addHistogram(
        metric, BOUNDS_SECONDS, counts, (double) sumNanos * NANOS, label(transport));
  }

  private void codes(MetricSamples samples) {
    for (int i = 0; i <= QueryCounters.RCODES; i++) {
      int rcode = i;
      var name = rcode == QueryCounters.RCODES ? "other" : Rcode.string(rcode);
      addUnlessZero(samples, Metric.RESPONSES, counters.sum(each -> each.withRcode(rcode)), name);
    }
  }

  private void types(MetricSamples samples) {
    for (int i = 0; i <= QueryCounters.TYPES; i++) {
      int type = i;
      var name = type == QueryCounters.TYPES ? "other" : Type.string(type);
      addUnlessZero(samples, Metric.QUESTIONS, counters.sum(each -> each.withType(type)), name);
    }
  }

  /// Skips counters that are zero. Most response codes and query types never occur, and need no
  /// time series.
  private static void addUnlessZero(
      MetricSamples samples, Metric metric, long value, String label) {
    if (value != 0) {
      samples.add(metric, value, label);
    }
  }
}
