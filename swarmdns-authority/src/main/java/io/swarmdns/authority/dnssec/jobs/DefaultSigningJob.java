package io.swarmdns.authority.dnssec.jobs;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.dnssec.DnssecOperations;
import io.swarmdns.authority.dnssec.ParentZones;
import io.swarmdns.authority.dnssec.ZoneKeyGenerator;
import io.swarmdns.authority.dnssec.operator.DefaultSigningCheck;
import io.swarmdns.authority.jobs.GroupEvents;
import io.swarmdns.authority.jobs.JobContext;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.jobs.JobScheduler.KeyedJob;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Generates the keys of the new zones that have a `PENDING_SIGNING` setting, on the leader of each
/// zone's placement group. One settings change stores the keys and removes that setting, so a zone
/// is signed by default at most once. Thread-safe.
final class DefaultSigningJob implements GroupEvents.Listener {
  private static final Logger LOG = LoggerFactory.getLogger(DefaultSigningJob.class);
  private static final String AUTHOR = "default signing";

  /// The leader prepares no edit while a settings change is in flight, so few run at once.
  private static final int CONCURRENT_MAX = 4;

  private static final Duration RETRY = Duration.ofSeconds(5);

  /// A zone becomes visible shortly before its history.
  private static final Duration HISTORY_WAIT = Duration.ofMillis(50);

  /// Longer than any upload of a zone, including its retries.
  private static final Duration CREATION_MAX = Duration.ofHours(1);

  /// Lets the node that has created the zone read a refusal for its reply.
  private static final Duration REFUSAL_KEPT = Duration.ofMinutes(1);

  private final JobContext context;
  private final DnssecOperations operations;
  private final ParentZones parents;
  private final KeyedJob<ZoneId> job;

  /// The monotonic time at which this leader began to wait for the expiry of each setting.
  private final Map<ZoneId, Long> seenMillis = new ConcurrentHashMap<>();

  DefaultSigningJob(JobContext context, ZoneKeyGenerator keys, ParentZones parents) {
    this.context = context;
    this.parents = parents;
    operations = new DnssecOperations(context.settings(), keys);
    job = context.scheduler().addKeyedJob("default signing", CONCURRENT_MAX, RETRY, this::run);
    job.onFailure((zone, e) ->
        LOG.error(
            "generating the keys of the new zone {} failed and will be retried: {}",
            zone,
            ExceptionText.of(e)));
  }

  void start() {
    context.rootGroup().state().subscribeSettings((_, keys) -> keys.forEach(this::settingChanged));
    context.events().subscribe(this);
  }

  @Override
  public void leadershipChanged() {
    context.zonesWith(Kind.PENDING_SIGNING).forEach(this::wake);
  }

  @Override
  public void zoneChanged(
      int group, ZoneId zone, @Nullable ZoneVersion before, @Nullable ZoneVersion after) {
    if (before == null || after == null) {
      wake(zone);
    }
  }

  private void settingChanged(SettingKey key) {
    if (key.getKind() == Kind.PENDING_SIGNING || key.getKind() == Kind.PLACED_ZONE) {
      var zone = ZoneId.parse(key.getName());
      seenMillis.remove(zone);
      wake(zone);
    }
  }

  private void wake(ZoneId zone) {
    if (context.cluster().get(Kind.PENDING_SIGNING, zone).isPresent()) {
      job.schedule(zone, Duration.ZERO);
    }
  }

  private Duration run(ZoneId id) throws InterruptedException {
    var setting = context.cluster().get(Kind.PENDING_SIGNING, id).orElse(null);
    var group = context.ledGroup(id);
    boolean isResponsible =
        context.locator().groupOf(id).isPresent() ? group.isPresent() : context.events().leads(0);
    if (setting == null || !isResponsible) {
      seenMillis.remove(id);
      return JobScheduler.NEVER;
    }
    if (!setting.getPendingSigning().getRefusal().isEmpty()) {
      return expire(id, setting, REFUSAL_KEPT);
    }
    try (var zone = group.flatMap(led -> led.store().lease(id)).orElse(null)) {
      if (zone == null) {
        return expire(id, setting, CREATION_MAX);
      }
      var history = group.orElseThrow().state().history(id).orElse(List.of());
      if (history.isEmpty() || history.getFirst().getDeleted()) {
        var _ = expire(id, setting, CREATION_MAX);
        return HISTORY_WAIT;
      }
      decide(zone.get(), creatingRequest(history), setting);
      return JobScheduler.NEVER;
    }
  }

  /// Returns empty if the history no longer contains the creation of the zone.
  ///
  /// @param history newest first; it continues the history of a deleted zone of the same name
  private static Optional<ByteString> creatingRequest(List<HistoryRecord> history) {
    var own = history.stream().takeWhile(step -> !step.getDeleted()).toList();
    boolean isComplete = own.size() < history.size() || !own.getLast().hasBefore();
    return isComplete ? Optional.of(own.getLast().getRequestId()) : Optional.empty();
  }

  private void decide(ZoneVersion zone, Optional<ByteString> creation, Setting setting)
      throws InterruptedException {
    var pending = setting.getPendingSigning();
    boolean isOfOtherRequest =
        creation.isPresent() && !pending.getRequestIdsList().contains(creation.get());
    if (isOfOtherRequest
        || context.cluster().zoneKeys(zone.id()).isPresent()
        || DefaultSigningCheck.hasOwnDnssec(zone)) {
      remove(setting);
      return;
    }
    var refusal =
        creation.isEmpty()
            ? Optional.of("its history no longer contains its creation; run swarmctl zone sign")
            : pending.getRequested()
                ? Optional.<String>empty() // The creation has passed the checks.
                : new DefaultSigningCheck(context.cluster(), parents)
                    .refusal(zone.id(), pending.getPolicy());
    if (refusal.isEmpty()) {
      operations.signByDefault(AUTHOR, zone.id(), setting);
      return;
    }
    LOG.warn("{} is not signed by default: {}", zone.id(), refusal.get());
    var refused = setting.toBuilder();
    refused.getPendingSigningBuilder().setRefusal(refusal.get());
    changeIfCurrent(setting, SettingsChange.newBuilder().addSet(refused));
  }

  private Duration expire(ZoneId zone, Setting setting, Duration lifetime)
      throws InterruptedException {
    long nowMillis = context.scheduler().nowMillis();
    var left = lifetime.minusMillis(nowMillis - seenMillis.computeIfAbsent(zone, _ -> nowMillis));
    if (left.isPositive()) {
      return left;
    }
    remove(setting);
    return JobScheduler.NEVER;
  }

  private void remove(Setting setting) throws InterruptedException {
    changeIfCurrent(setting, SettingsChange.newBuilder().addRemove(setting.getKey()));
  }

  /// A concurrent change of the setting wakes the job again.
  private void changeIfCurrent(Setting setting, SettingsChange.Builder change)
      throws InterruptedException {
    context.settings().change(AUTHOR, SettingsWriter.ifCurrent(setting, change));
  }
}
