package io.swarmdns.server.metrics;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.cluster.status.Metric;
import io.swarmdns.cluster.status.MetricSamples;
import io.swarmdns.cluster.status.MetricSource;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Counts the current problems by kind.
public record ProblemMetrics(Supplier<List<Problem>> problems) implements MetricSource {
  @Override
  public void collect(MetricSamples samples) {
    var byCode = problems.get().stream().collect(Collectors.groupingBy(Problem::code));
    byCode.forEach((code, same) ->
        samples.add(
            Metric.PROBLEMS,
            same.size(),
            code,
            same.getFirst().severity().name().toLowerCase(Locale.ROOT)));
  }
}
