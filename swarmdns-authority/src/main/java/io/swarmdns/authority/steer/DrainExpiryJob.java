package io.swarmdns.authority.steer;

import io.swarmdns.authority.jobs.GroupEvents;
import io.swarmdns.authority.jobs.JobContext;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.jobs.JobScheduler.KeyedJob;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.TargetDrain;
import io.swarmdns.system.NodeClock;
import io.swarmdns.system.TrustedTime;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Ends the drains whose time has passed, on the leader of group 0. Without a leader, they last
/// longer. Thread-safe.
public final class DrainExpiryJob implements GroupEvents.Listener {
  private static final Duration RETRY = Duration.ofSeconds(2);

  /// Limits the effect of a clock that is corrected meanwhile.
  private static final long WAIT_MILLIS_MAX = 60_000;

  private final JobContext context;
  private final NodeClock clock;
  private final KeyedJob<String> job;

  /// The monotonic time at which this leader first saw the current form of each drain.
  private final Map<String, Long> seenMillis = new ConcurrentHashMap<>();

  public DrainExpiryJob(JobContext context, NodeClock clock) {
    this.context = context;
    this.clock = clock;
    job = context.scheduler().addKeyedJob("drain expiry", 1, RETRY, this::run);
  }

  public void start() {
    context.rootGroup().state().subscribeSettings((_, keys) -> keys.forEach(this::wake));
    context.events().subscribe(this);
  }

  @Override
  public void groupsChanged() {
    context.cluster().all(Kind.TARGET_DRAIN).forEach(setting -> wake(setting.getKey()));
  }

  private void wake(SettingKey key) {
    if (key.getKind() == Kind.TARGET_DRAIN) {
      seenMillis.remove(key.getName());
      job.schedule(key.getName(), Duration.ZERO);
    }
  }

  private Duration run(String name) throws InterruptedException {
    var drain =
        context
            .cluster()
            .get(Kind.TARGET_DRAIN, name)
            .filter(setting -> setting.getTargetDrain().getUntilMillis() > 0);
    if (drain.isEmpty() || !context.events().leads(0)) {
      return JobScheduler.NEVER;
    }
    long leftMillis = leftMillis(name, drain.get().getTargetDrain());
    if (leftMillis > 0) {
      return Duration.ofMillis(Math.min(leftMillis, WAIT_MILLIS_MAX));
    }
    context
        .settings()
        .change(
            "drain expiry",
            now ->
                now.get(Kind.TARGET_DRAIN, name)
                    .filter(drain.get()::equals)
                    .map(expired ->
                        SettingsChange.newBuilder()
                            .addExpected(expired)
                            .addRemove(expired.getKey())));
    return JobScheduler.NEVER;
  }

  /// While the clock is in doubt, a drain ends only after this node has observed its whole
  /// duration.
  private long leftMillis(String name, TargetDrain drain) {
    long monotonicMillis = clock.monotonic().millis();
    long observedMillis = monotonicMillis - seenMillis.computeIfAbsent(name, _ -> monotonicMillis);
    long reachedMillis =
        clock
            .trustedTime()
            .map(TrustedTime::millis)
            .orElse(drain.getSinceMillis() + observedMillis);
    return drain.getUntilMillis() - reachedMillis;
  }
}
