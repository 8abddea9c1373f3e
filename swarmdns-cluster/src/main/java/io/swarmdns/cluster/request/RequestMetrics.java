package io.swarmdns.cluster.request;

import io.swarmdns.authority.xfrout.XfrResult;
import io.swarmdns.cluster.status.Metric;
import io.swarmdns.cluster.status.MetricSamples;
import io.swarmdns.cluster.status.MetricSource;
import io.swarmdns.zone.name.Rcode;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/// Counts what became of requests. Thread-safe.
public final class RequestMetrics implements MetricSource {
  enum Outcome {
    AXFR("whole_zone"),
    IXFR("differences"),
    SOA_ONLY("serial"),
    /// The client left before the end.
    ABORTED("cut_off"),
    REFUSED("refused"),
    UPDATED("updated"),
    /// The update's client wanted the zone to be otherwise first, or somebody else failed.
    UPDATE_FAILED("not_updated"),
    /// An update went on to the zone's primary.
    FORWARDED("forwarded"),
    /// Too many were under way.
    OVERLOADED("overloaded");

    private final String label;

    Outcome(String label) {
      this.label = label;
    }

    /// The value of the metric's label, which dashboards depend on.
    String label() {
      return label;
    }
  }

  private final Map<Outcome, LongAdder> counts =
      Collections.synchronizedMap(new EnumMap<>(Outcome.class));

  void countTransfer(XfrResult answer) {
    add(
        answer.complete()
            ? switch (answer.kind()) {
              case AXFR -> Outcome.AXFR;
              case IXFR -> Outcome.IXFR;
              case SOA_ONLY -> Outcome.SOA_ONLY;
            }
            : Outcome.ABORTED);
  }

  void countRefused() {
    add(Outcome.REFUSED);
  }

  /// @param rcode of an update's answer
  void countUpdate(int rcode) {
    add(
        switch (rcode) {
          case Rcode.NOERROR -> Outcome.UPDATED;
          case Rcode.REFUSED, Rcode.NOTAUTH -> Outcome.REFUSED;
          default -> Outcome.UPDATE_FAILED;
        });
  }

  void countForwarded() {
    add(Outcome.FORWARDED);
  }

  void countOverloaded() {
    add(Outcome.OVERLOADED);
  }

  private void add(Outcome outcome) {
    counts.computeIfAbsent(outcome, _ -> new LongAdder()).increment();
  }

  @Override
  public void collect(MetricSamples samples) {
    for (var outcome : Outcome.values()) {
      var count = counts.get(outcome);
      samples.add(Metric.REQUESTS, count == null ? 0 : count.sum(), outcome.label());
    }
  }
}
