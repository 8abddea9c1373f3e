package io.swarmdns.cluster.request;

import io.swarmdns.authority.xfrout.XfrResult;
import io.swarmdns.cluster.status.Metric;
import io.swarmdns.cluster.status.MetricSource;
import io.swarmdns.cluster.status.Samples;
import io.swarmdns.zone.name.Rcode;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/// Counts what became of requests. Thread-safe.
public final class RequestCounts implements MetricSource {
  enum Outcome {
    WHOLE_ZONE("whole_zone"),
    DIFFERENCES("differences"),
    SERIAL("serial"),
    /// The client left before the end.
    CUT_OFF("cut_off"),
    REFUSED("refused"),
    UPDATED("updated"),
    /// The update's client wanted the zone to be otherwise first, or somebody else failed.
    NOT_UPDATED("not_updated"),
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

  void sent(XfrResult answer) {
    add(
        answer.complete()
            ? switch (answer.kind()) {
              case AXFR -> Outcome.WHOLE_ZONE;
              case IXFR -> Outcome.DIFFERENCES;
              case SOA_ONLY -> Outcome.SERIAL;
            }
            : Outcome.CUT_OFF);
  }

  void refused() {
    add(Outcome.REFUSED);
  }

  /// @param rcode of an update's answer
  void updated(int rcode) {
    add(
        switch (rcode) {
          case Rcode.NOERROR -> Outcome.UPDATED;
          case Rcode.REFUSED, Rcode.NOTAUTH -> Outcome.REFUSED;
          default -> Outcome.NOT_UPDATED;
        });
  }

  void forwarded() {
    add(Outcome.FORWARDED);
  }

  void overloaded() {
    add(Outcome.OVERLOADED);
  }

  private void add(Outcome outcome) {
    counts.computeIfAbsent(outcome, _ -> new LongAdder()).increment();
  }

  @Override
  public void collect(Samples samples) {
    for (var outcome : Outcome.values()) {
      var count = counts.get(outcome);
      samples.add(Metric.REQUESTS, count == null ? 0 : count.sum(), outcome.label());
    }
  }
}
