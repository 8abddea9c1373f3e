package io.swarmdns.authority.dnssec.keys;

import io.swarmdns.authority.dnssec.hsm.Hsm;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.jobs.JobScheduler.Job;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.ZoneId;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Periodically checks, for each placement group, whether this node can use the HSM keys of the
/// group's zones. Polling starts only when a zone has a key in an HSM. Thread-safe.
public final class HsmMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(HsmMonitor.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

  private static final Duration UNUSED_RETRY = Duration.ofSeconds(30);

  private final Supplier<Settings> cluster;
  private final Hsm hsm;

  private final Job job;
  private final Map<ZoneId, Map<String, byte[]>> zones = new ConcurrentHashMap<>();

  private volatile Runnable listener = () -> {};

  /// The HSM error for each placement group, or an empty string if the group's keys are usable.
  private volatile Map<Integer, String> warnings = Map.of();

  /// @param timer schedules the checks; nothing that blocks runs on it
  /// @param workers run the blocking HSM calls
  public HsmMonitor(
      Supplier<Settings> cluster,
      Hsm hsm,
      ScheduledExecutorService timer,
      ExecutorService workers) {
    this.cluster = cluster;
    this.hsm = hsm;
    job = new JobScheduler(timer, workers).addJob("HSM check", POLL_INTERVAL, this::poll);
  }

  /// Starts monitoring, which continues until the timer shuts down.
  ///
  /// @param afterPoll runs after each check, and may block
  public void start(Runnable afterPoll) {
    listener = afterPoll;
    if (hsm.isConfigured()) {
      job.wake(); // Log any HSM problem at startup.
    }
  }

  /// Updates the set of monitored keys after the cluster's settings have changed.
  public void onSettingsChanged(Settings settings, Set<SettingKey> changed) {
    for (var key : changed) {
      if (key.getKind() == Kind.SIGNED_ZONE) {
        var zone = ZoneId.parse(key.getName());
        var needed = settings.signedZone(zone).map(HsmZoneKeys::activeKeys).orElse(Map.of());
        if (needed.isEmpty()) {
          zones.remove(zone);
        } else {
          zones.put(zone, needed);
        }
      }
    }
    if (!zones.isEmpty()) {
      job.scheduleWithin(warnings.isEmpty() ? Duration.ZERO : POLL_INTERVAL);
    }
  }

  private Duration poll() {
    var now = cluster.get();
    var needed = new TreeMap<Integer, Map<String, byte[]>>();
    zones.forEach((zone, keys) ->
        needed.computeIfAbsent(now.placedZone(zone).getGroup(), _ -> new HashMap<>()).putAll(keys));
    if (needed.isEmpty()) {
      warnings = Map.of();
      listener.run();
      return hsm.isConfigured() && hsm.probe(Map.of()).isPresent()
          ? UNUSED_RETRY
          : JobScheduler.NEVER;
    }
    var next = new TreeMap<Integer, String>();
    needed.forEach((group, keys) -> {
      var warning = next.isEmpty() ? Optional.<String>empty() : hsm.warning();
      next.put(group, warning.or(() -> hsm.probe(keys)).orElse(""));
    });
    next.forEach((group, warning) -> {
      if (!warning.isEmpty() && !warning.equals(warnings.get(group))) {
        LOG.warn(
            "this node cannot use the HSM keys of some zones in placement group {}: {}",
            group,
            warning);
      }
    });
    warnings = next;
    listener.run();
    return POLL_INTERVAL;
  }

  /// Returns each placement group that uses HSM keys and for which this node can use all of those
  /// keys.
  public Set<Integer> usableGroups() {
    var usable = new TreeSet<Integer>();
    warnings.forEach((group, warning) -> {
      if (warning.isEmpty()) {
        usable.add(group);
      }
    });
    return usable;
  }

  /// Whether the placement group has a zone with an HSM key that this node cannot use.
  public boolean isUnavailable(int group) {
    return !warnings.getOrDefault(group, "").isEmpty();
  }

  /// Returns the reason why this node cannot use all keys.
  public Optional<String> failure() {
    return warnings.values().stream()
        .filter(reason -> !reason.isEmpty())
        .findFirst()
        .or(() -> hsm.warning().filter(_ -> hsm.isConfigured()));
  }

  public static String describe(String node, String reason) {
    return "node %s cannot use all DNSSEC keys that are stored in the HSM: %s"
        .formatted(node, reason);
  }
}
