package io.swarmdns.authority.timed.jobs;

import io.swarmdns.authority.jobs.GroupEvents;
import io.swarmdns.authority.jobs.JobContext;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.jobs.JobScheduler.KeyedJob;
import io.swarmdns.authority.timed.TimedChange;
import io.swarmdns.authority.timed.TimedNotes;
import io.swarmdns.authority.timed.forecast.StepJudge;
import io.swarmdns.system.NodeClock;
import io.swarmdns.system.TaskMonitor;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/// Runs the steps of timed changes in the zones that this node leads, once the clocks of most nodes
/// say that they are due. The job keeps no progress of its own, so any leader can continue.
/// Thread-safe.
public final class TimedChangeJob implements GroupEvents.Listener {
  private static final Duration RETRY = Duration.ofSeconds(1);

  /// Enough to fill the leader's batches of bulk edits when many zones are due together.
  private static final int CONCURRENT_MAX = 256;

  /// Limits the delay after a correction of the clocks, and the age of the reported problems.
  private static final Duration WAIT_MAX = Duration.ofMinutes(1);

  /// A burst of edits shares one pass over the zone's notes.
  private static final Duration BATCH_DELAY = Duration.ofMillis(250);

  private final JobContext context;
  private final NodeClock clock;
  private final KeyedJob<ZoneId> job;

  /// Has an entry for each led zone with timed changes.
  private final Map<ZoneId, ZoneProblems> problems = new ConcurrentSkipListMap<>();

  /// A timed change that has stopped, or that will stop at its next step.
  public record Stop(ZoneId zone, String text) {}

  public TimedChangeJob(JobContext context, NodeClock clock) {
    this.context = context;
    this.clock = clock;
    job = context.scheduler().addKeyedJob("timed changes", CONCURRENT_MAX, RETRY, this::run);
  }

  public void start() {
    context.events().subscribe(this);
  }

  @Override
  public void zoneArrived(ZoneVersion zone) {
    if (!zone.notes().isEmpty()) {
      job.schedule(zone.id(), Duration.ZERO);
    }
  }

  @Override
  public void zoneChanged(
      int group, ZoneId zone, @Nullable ZoneVersion before, @Nullable ZoneVersion after) {
    if (context.events().leads(group)
        && (GroupEvents.changesNotes(before, after) || problems.containsKey(zone))) {
      job.scheduleWithin(zone, BATCH_DELAY);
    }
  }

  private Duration run(ZoneId id) throws InterruptedException {
    var group = context.ledGroup(id).orElse(null);
    DueSteps due;
    try (var zone = group == null ? null : group.store().lease(id).orElse(null)) {
      var changes = zone == null ? List.<TimedChange>of() : TimedNotes.changes(zone.get().notes());
      if (group == null || zone == null || changes.isEmpty()) {
        problems.remove(id);
        return JobScheduler.NEVER;
      }
      var known = problems.getOrDefault(id, ZoneProblems.NONE).with(id, changes);
      problems.put(id, known);
      var running = changes.stream().filter(change -> !change.isStopped()).toList();
      if (running.isEmpty()) {
        return JobScheduler.NEVER;
      }
      var now = group.majorityMillis(clock);
      if (now.isEmpty()) {
        TaskMonitor.failRun("cannot read the clocks of a majority of the voters");
        return RETRY;
      }
      var services = group.state().guardServices().orElse(null);
      if (services == null) {
        TaskMonitor.failRun("the admin service has not started yet");
        return RETRY;
      }
      // The problems are shown to the readers of this zone, so they must not name the records of
      // other zones.
      var judge =
          new StepJudge(group.state(), plan -> services.review(plan, id::equals), now.getAsLong());
      long nextMillis = running.stream().mapToLong(TimedChange::dueMillis).min().orElseThrow();
      if (nextMillis > now.getAsLong()) {
        long startMillis = clock.millis();
        problems.put(id, known.next(judge, zone.get(), changes));
        long waitMillis = nextMillis - now.getAsLong() - (clock.millis() - startMillis);
        return Duration.ofMillis(Math.clamp(waitMillis, 0, WAIT_MAX.toMillis()));
      }
      due = new DueSteps(context, group, id, judge);
      due.submit(zone.get(), running);
    }
    return due.await() ? Duration.ZERO : RETRY;
  }

  public List<Stop> problems() {
    var all = new ArrayList<Stop>();
    problems.forEach((zone, known) -> {
      if (context.ledGroup(zone).isPresent()) {
        known.texts().forEach(text -> all.add(new Stop(zone, text)));
      }
    });
    return all;
  }
}
