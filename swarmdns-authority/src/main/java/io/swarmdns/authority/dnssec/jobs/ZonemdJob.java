package io.swarmdns.authority.dnssec.jobs;

import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.jobs.JobContext;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.jobs.JobScheduler.KeyedJob;
import io.swarmdns.authority.submit.SigningSubmitter;
import io.swarmdns.system.TaskMonitor;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.util.List;

/// Recomputes the ZONEMD record of a large zone once the zone has not been edited for a few
/// seconds. Each edit to a large zone removes the record, because computing the digest during the
/// edit would take too long. Thread-safe.
final class ZonemdJob {

  private static final Duration QUIET_PERIOD = Duration.ofSeconds(5);
  private static final int CONCURRENT_MAX = 16;

  private final JobContext context;
  private final KeyedJob<ZoneId> job;

  ZonemdJob(JobContext context) {
    this.context = context;
    job = context.scheduler().addKeyedJob("ZONEMD", CONCURRENT_MAX, QUIET_PERIOD, this::run);
  }

  /// Schedules the update of the zone's ZONEMD record after the quiet period, replacing any earlier
  /// schedule.
  void schedule(ZoneId zone) {
    job.schedule(zone, QUIET_PERIOD);
  }

  /// Schedules an update if the zone lacks a ZONEMD record that the signing policy requires, or has
  /// one that the policy does not require.
  ///
  /// @param zone a zone that this node signs; the caller holds a lease
  void check(ZoneVersion zone) {
    if (!matchesPolicy(zone)) {
      schedule(zone.id());
    }
  }

  private boolean matchesPolicy(ZoneVersion zone) {
    boolean hasDigest = OwnerNode.rrset(zone.apex(), RrType.ZONEMD) != 0;
    var now = context.cluster();
    return now.signedZone(zone.keyOwner())
        .map(setting ->
            setting.getStripping() || now.signingPolicy(setting).getZonemd() == hasDigest)
        .orElse(true);
  }

  private Duration run(ZoneId id) throws InterruptedException {
    var group = context.ledGroup(id);
    try (var zone = group.flatMap(led -> led.store().lease(id)).orElse(null)) {
      if (zone == null || matchesPolicy(zone.get())) {
        return JobScheduler.NEVER;
      }
      var outcome =
          new SigningSubmitter(group.orElseThrow(), context.random())
              .sign(id, "digest of the zone", List.of(), /* full= */ false);
      if (outcome instanceof EditOutcome.Committed) {
        return JobScheduler.NEVER;
      }
      TaskMonitor.failRun("cannot update the ZONEMD record: " + outcome.text());
      return QUIET_PERIOD;
    }
  }
}
