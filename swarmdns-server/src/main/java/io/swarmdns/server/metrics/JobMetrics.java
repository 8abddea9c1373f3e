package io.swarmdns.server.metrics;

import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.cluster.status.Metric;
import io.swarmdns.cluster.status.MetricSamples;
import io.swarmdns.cluster.status.MetricSource;
import java.util.List;
import java.util.function.Supplier;

/// The backlog and the last success of each background job.
public record JobMetrics(Supplier<List<JobScheduler.JobStatus>> jobs) implements MetricSource {
  @Override
  public void collect(MetricSamples samples) {
    for (var job : jobs.get()) {
      samples.add(Metric.JOB_BACKLOG, job.backlog(), job.name());
      job.sinceLastSuccess()
          .ifPresent(age -> samples.addSeconds(Metric.JOB_SUCCESS_AGE, age, job.name()));
    }
  }
}
