package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.dnssec.hsm.SigningDevice;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.sign.SigningAlgorithm;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Knows the placement groups with zones whose keys are in a device, and whether this node can use
/// these keys. Until there is such a zone no thread is woken. Thread-safe.
public final class DeviceReach {
  private static final Logger LOG = LoggerFactory.getLogger(DeviceReach.class);
  private static final Duration LOOK = Duration.ofSeconds(2);

  private final Supplier<Settings> swarm;
  private final SigningDevice device;
  private final ScheduledExecutorService timer;
  private final Executor workers;
  private final Map<DomainName, Map<String, SigningAlgorithm>> zones = new ConcurrentHashMap<>();
  private final AtomicBoolean hasBegun = new AtomicBoolean();
  private final AtomicBoolean isLooking = new AtomicBoolean();
  private volatile Runnable news = () -> {};

  /// What is wrong, by group; nothing: the empty text.
  private volatile Map<Integer, String> troubles = Map.of();

  /// @param timer for delays; nothing that blocks runs there
  /// @param workers run what blocks
  public DeviceReach(
      Supplier<Settings> swarm,
      SigningDevice device,
      ScheduledExecutorService timer,
      Executor workers) {
    this.swarm = swarm;
    this.device = device;
    this.timer = timer;
    this.workers = workers;
  }

  /// Begins, and ends with the timer.
  ///
  /// @param looked is run after each look, and may block
  public void start(Runnable looked) {
    news = looked;
    if (device.isConfigured()) {
      workers.execute(() -> device.look(Map.of())); // the log tells at once what is wrong
    }
  }

  /// Takes over what has changed in the swarm's settings.
  public void hear(Settings settings, Set<SettingKey> changed) {
    for (var key : changed) {
      if (key.getKind() == Kind.SIGNED_ZONE) {
        var zone = DomainName.parse(key.getName());
        var needed = settings.signedZone(zone).map(DeviceKeys::needed).orElse(Map.of());
        if (needed.isEmpty()) {
          zones.remove(zone);
        } else {
          zones.put(zone, needed);
        }
      }
    }
    if (!zones.isEmpty() && !hasBegun.getAndSet(true)) {
      try {
        var _ =
            timer.scheduleWithFixedDelay(this::lookSoon, 0, LOOK.toMillis(), TimeUnit.MILLISECONDS);
      } catch (RejectedExecutionException e) {
        LOG.debug("the node is closing");
      }
    }
  }

  private void lookSoon() {
    if (!isLooking.getAndSet(true)) {
      workers.execute(() -> {
        try {
          look();
          news.run();
        } finally {
          isLooking.set(false);
        }
      });
    }
  }

  private void look() {
    var now = swarm.get();
    var needed = new TreeMap<Integer, Map<String, SigningAlgorithm>>();
    zones.forEach((zone, keys) ->
        needed.computeIfAbsent(now.placedZone(zone).getGroup(), _ -> new HashMap<>()).putAll(keys));
    var next = new TreeMap<Integer, String>();
    needed.forEach((group, keys) -> {
      var trouble = next.isEmpty() ? Optional.<String>empty() : device.trouble();
      next.put(group, trouble.or(() -> device.look(keys)).orElse(""));
    });
    next.forEach((group, trouble) -> {
      if (!trouble.isEmpty() && !trouble.equals(troubles.get(group))) {
        LOG.warn("this node cannot sign all zones of placement group {}: {}", group, trouble);
      }
    });
    troubles = next;
  }

  /// The groups whose zones have keys in the device, all of which this node can use.
  public Set<Integer> usable() {
    var usable = new TreeSet<Integer>();
    troubles.forEach((group, trouble) -> {
      if (trouble.isEmpty()) {
        usable.add(group);
      }
    });
    return usable;
  }

  /// Whether a group has a zone that this node cannot sign.
  public boolean isOutOfReach(int group) {
    return !troubles.getOrDefault(group, "").isEmpty();
  }
}
