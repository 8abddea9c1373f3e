package io.swarmdns.cluster.node;

import io.grpc.StatusRuntimeException;
import io.swarmdns.authority.settings.FutureTimes;
import io.swarmdns.authority.settings.RetentionTime;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.DeletedZone;
import io.swarmdns.authority.submit.DeletedZoneExpiry;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.backup.vault.Lineages;
import io.swarmdns.cluster.clock.ClockMonitor;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.system.NodeClock;
import io.swarmdns.system.SharedTimer;
import io.swarmdns.system.TaskMonitor;
import io.swarmdns.system.TrustedTime;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Advances the [RetentionTime], corrects [FutureTimes], and expires deleted zones, in the
/// placement groups that this node leads. Runs on one thread at a time.
public final class RetentionJob {
  private static final Logger LOG = LoggerFactory.getLogger(RetentionJob.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
  private static final int BATCH_BYTES = 128 << 10;

  private final GroupContext root;
  private final IntFunction<Optional<GroupContext>> groups;
  private final ClockMonitor clock;
  private final SecureRandom random;
  private final String author;
  private final AtomicBoolean isSweepDue = new AtomicBoolean();
  private final AtomicBoolean hasDeletions = new AtomicBoolean();
  private Optional<RetentionTime> seen = Optional.empty();
  private List<Integer> sweptGroups = List.of();

  /// @param groups returns a placement group by number, or empty if this node does not hold it
  public RetentionJob(
      String node,
      GroupContext root,
      IntFunction<Optional<GroupContext>> groups,
      ClockMonitor clock,
      SecureRandom random) {
    this.root = root;
    this.groups = groups;
    this.clock = clock;
    this.random = random;
    author = "node " + node;
  }

  /// Starts periodic polling, until the timer shuts down.
  public void start(SharedTimer timer, Executor workers) {
    RetentionTime.of(cluster()).ifPresent(time -> clock.confirm(time.state().getCalendarMillis()));
    clock.onStep(() -> isSweepDue.set(true));
    root.state()
        .subscribeSettings((_, keys) -> {
          if (keys.stream().anyMatch(key -> DeletedZoneExpiry.KINDS.contains(key.getKind()))) {
            hasDeletions.set(true);
          }
          // A vault may have deleted the last backup that needed the keys of a deleted zone.
          if (keys.stream().anyMatch(key -> key.getKind() == SettingKey.Kind.VAULT_STATE)) {
            isSweepDue.set(true);
          }
        });
    timer
        .repeatOn("retention", workers, POLL_INTERVAL, POLL_INTERVAL, this::poll)
        .allow(TaskMonitor.LONG_STEP);
  }

  private Settings cluster() {
    return root.state().settings();
  }

  /// Runs one round, and blocks until its changes are committed or have failed.
  public void poll() {
    var log = root.log().status();
    if (!log.hasLeaderContact()) {
      return;
    }
    try {
      var time = RetentionTime.of(cluster());
      if (time.isPresent() && !time.equals(seen)) {
        seen = time;
        clock.confirm(time.get().state().getCalendarMillis());
        isSweepDue.set(true);
      }
      if (log.isLeader()) {
        writer(root)
            .change(author, now -> nextTime(now).map(next -> next.store(now).setTimesOnly(true)));
      }
      var trusted = clock.trustedTime();
      if (time.isPresent() && trusted.isPresent()) {
        sweepIfDue(new DeletedZoneExpiry(time.get(), trusted.get()));
      }
    } catch (StatusRuntimeException e) {
      isSweepDue.set(true);
      TaskMonitor.failRun(
          LOG,
          "cannot update the retention time or expire deleted zones, retrying: {}",
          e.getStatus().getDescription());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private Optional<RetentionTime> nextTime(Settings now) {
    var time = RetentionTime.of(now);
    if (time.isEmpty()) {
      var reading = clock.state();
      return Optional.of(RetentionTime.start(reading.lastMillis(), reading.expectedMillis()));
    }
    return clock.trustedTime().filter(time.get()::isUpdateDue).map(time.get()::advance);
  }

  private void sweepIfDue(DeletedZoneExpiry expiry) throws InterruptedException {
    var led =
        Stream.concat(Stream.of(0), cluster().groups().keySet().stream())
            .flatMap(number -> groups.apply(number).stream())
            .filter(group -> group.log().status().isLeader())
            .toList();
    var numbers = led.stream().map(GroupContext::number).toList();
    boolean isDue = isSweepDue.getAndSet(false) || !numbers.equals(sweptGroups);
    sweptGroups = numbers;
    if (numbers.contains(0) && (hasDeletions.getAndSet(false) || isDue)) {
      for (var kind : DeletedZoneExpiry.KINDS) {
        var _ = changeTimes(cluster().all(kind), expiry::stamped);
      }
    }
    if (!isDue) {
      return;
    }
    for (var group : led) {
      markCorrection(group, expiry.now());
      expireZones(group, expiry.zones(group.state()));
    }
    if (numbers.contains(0)) {
      int corrected = changeTimes(cluster().all(), new FutureTimes(expiry.now())::corrected);
      if (corrected > 0) {
        LOG.warn(
            "corrected the times of {} settings that a wrong clock had dated in the future",
            corrected);
      }
      expireSettings(expiry.settings(cluster()));
    }
  }

  /// Adds an entry with the right date to a quiet group, so that a restore to a later time includes
  /// the changes that are dated in the future.
  private void markCorrection(GroupContext group, TrustedTime now) throws InterruptedException {
    if (Lineages.end(group.state().lineage()).getTimeMillis()
        > now.millis() + NodeClock.SKEW_MAX.toMillis()) {
      writer(group)
          .change(author, _ -> Optional.of(SettingsChange.newBuilder().setStartsSpan(true)));
      LOG.warn(
          "placement group {} has changes with future dates, which a restore now includes",
          group.number());
    }
  }

  private SettingsWriter writer(GroupContext group) {
    return new SettingsWriter(group.leader(), group.state(), group.log(), random);
  }

  private void expireZones(GroupContext group, List<DeletedZone> expired)
      throws InterruptedException {
    if (!expired.isEmpty()) {
      writer(group).change(author, _ -> Optional.of(DeletedZoneExpiry.removal(expired)));
      expired.forEach(zone -> LOG.info("retention has ended for the deleted zone {}", zone.zone()));
    }
  }

  private void expireSettings(List<Setting> expired) throws InterruptedException {
    for (var batch : batches(expired)) {
      var change = SettingsChange.newBuilder().addAllExpected(batch);
      batch.forEach(setting -> change.addRemove(setting.getKey()));
      writer(root).change(author, _ -> Optional.of(change));
      batch.forEach(setting ->
          LOG.info(
              "retention has ended for {} {}",
              setting.hasSignedZone()
                  ? "the DNSSEC keys of the deleted zone"
                  : "a deleted zone's pool or policy:",
              setting.getKey().getName()));
    }
  }

  /// Returns the number of settings that the update has changed.
  private int changeTimes(Collection<Setting> settings, UnaryOperator<Setting> update)
      throws InterruptedException {
    var outdated =
        settings.stream().filter(setting -> !update.apply(setting).equals(setting)).toList();
    for (var batch : batches(outdated)) {
      writer(root)
          .change(
              author,
              now -> {
                var current =
                    batch.stream()
                        .map(setting -> now.byKey().get(setting.getKey()))
                        .filter(Objects::nonNull)
                        .toList();
                return Optional.of(
                    SettingsChange.newBuilder()
                        .setTimesOnly(true)
                        .addAllExpected(current)
                        .addAllSet(current.stream().map(update).toList()));
              });
    }
    return outdated.size();
  }

  private static List<List<Setting>> batches(List<Setting> settings) {
    var batches = new ArrayList<List<Setting>>();
    int bytes = BATCH_BYTES;
    for (var setting : settings) {
      if (bytes + setting.getSerializedSize() > BATCH_BYTES) {
        batches.add(new ArrayList<>());
        bytes = 0;
      }
      batches.getLast().add(setting);
      bytes += setting.getSerializedSize();
    }
    return batches;
  }
}
