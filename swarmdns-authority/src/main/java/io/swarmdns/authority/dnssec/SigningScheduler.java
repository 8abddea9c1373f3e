package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.client.RRsetClient;
import io.swarmdns.authority.jobs.ZoneDeadlineQueue;
import io.swarmdns.authority.jobs.ZoneLocks;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.DomainName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the zones signed that the swarm signs, and their keys on their course: for each placement
/// group its leader does, and no other node. What there is to know is in the zones and in the
/// swarm's settings, so that the next leader goes on. Thread-safe.
public final class SigningScheduler {
  private static final Logger LOG = LoggerFactory.getLogger(SigningScheduler.class);

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration MISSING_ZONE_RETRY = Duration.ofSeconds(10);

  /// Zones that are looked at together: signing takes processors, and edits want them, too.
  private static final int CONCURRENT_MAX = 2;

  private final SigningContext context;
  private final ZoneLocator locator;
  private final SigningJob job;
  private final ZoneLocks locks;
  private final ZonemdJob digests;
  private final AtomicBoolean started = new AtomicBoolean();

  private final RrsigRenewals renewals = new RrsigRenewals();

  // Guarded by this.
  private final ZoneDeadlineQueue due = new ZoneDeadlineQueue();
  private final Set<DomainName> inFlight = new HashSet<>();
  private final Set<DomainName> rerun = new HashSet<>();
  private Set<Integer> ledGroups = Set.of();

  /// The node that this is for.
  ///
  /// @param rootGroup group 0, which has the swarm's settings
  /// @param groups the placement groups that the node holds, by number
  /// @param workers run what blocks, a virtual thread each
  /// @param timer for delays; nothing that blocks runs there
  public record SigningContext(
      GroupContext rootGroup,
      IntFunction<Optional<GroupContext>> groups,
      ExecutorService workers,
      ScheduledExecutorService timer) {}

  /// @param settings changes the swarm's
  /// @param locks with others who edit zones by themselves
  public SigningScheduler(
      SigningContext context,
      SettingsWriter settings,
      ClusterSigner signer,
      ZoneKeyGenerator keys,
      RRsetClient parents,
      ZoneLocks locks,
      DnskeyCheck servers) {
    this.context = context;
    this.locks = locks;
    locator = new ZoneLocator(this::cluster, context.rootGroup().store());
    digests =
        new ZonemdJob(this::cluster, context.workers(), keys.random(), new ZoneDeadlineQueue());
    signer.onZonemdDeferred(digests::schedule);
    job =
        new SigningJob(
            this::cluster,
            settings,
            signer,
            keys,
            parents,
            new KeyPropagation(servers),
            digests,
            new DnssecBootstrapping(this::cluster, locator, this::heldGroup, keys.random()),
            context.workers(),
            new ConcurrentHashMap<>(),
            renewals);
  }

  private Settings cluster() {
    return context.rootGroup().state().settings();
  }

  /// Begins, and ends with the timer. Until a zone is signed no thread is woken.
  public void start() {
    context.rootGroup().state().subscribeSettings((_, keys) -> onSettingsChanged(keys));
  }

  private void onSettingsChanged(Set<SettingKey> keys) {
    var signed = keys.stream().filter(key -> key.getKind() == Kind.SIGNED_ZONE).toList();
    boolean isPolicy = keys.stream().anyMatch(key -> key.getKind() == Kind.SIGNING_POLICY);
    if (!signed.isEmpty() && !started.getAndSet(true)) {
      startPolling();
    }
    if (started.get()) {
      signed.forEach(key -> schedule(DomainName.parse(key.getName()), 0));
      if (isPolicy) {
        allZones().forEach(zone -> schedule(zone, 0));
      }
    }
  }

  private List<DomainName> allZones() {
    return cluster().all(Kind.SIGNED_ZONE).stream()
        .map(setting -> DomainName.parse(setting.getKey().getName()))
        .toList();
  }

  private void startPolling() {
    long millis = POLL_INTERVAL.toMillis();
    try {
      var _ =
          context.timer().scheduleWithFixedDelay(this::poll, millis, millis, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) {
      LOG.debug("the node is closing");
    }
  }

  /// Has a zone looked at once so much time has passed; without any, something is new about it.
  private synchronized void schedule(DomainName zone, long millis) {
    if (inFlight.contains(zone)) {
      rerun.add(zone);
    } else {
      if (millis == 0) {
        renewals.invalidate(zone);
      }
      due.put(zone, nowMillis() + millis);
    }
  }

  /// Moments of this process alone: the clock may be put right.
  private static long nowMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  private Optional<GroupContext> ledGroup(int number) {
    return context.groups().apply(number).filter(group -> group.log().status().isLeader());
  }

  private Optional<GroupContext> heldGroup(DomainName zone) {
    var number = locator.groupOf(zone);
    return number.isEmpty() ? Optional.empty() : context.groups().apply(number.getAsInt());
  }

  private Optional<GroupContext> ledGroup(DomainName zone) {
    var number = locator.groupOf(zone);
    return number.isEmpty() ? Optional.empty() : ledGroup(number.getAsInt());
  }

  private synchronized void poll() {
    try {
      checkLeadership();
      digests.runDue(this::ledGroup);
      while (inFlight.size() < CONCURRENT_MAX) {
        var next = due.next(nowMillis());
        if (next.isEmpty()) {
          return;
        }
        var zone = next.get();
        var number = locator.groupOf(zone);
        var group = ledGroup(zone);
        if (group.isPresent()) {
          inFlight.add(zone);
          context.workers().execute(() -> run(zone, group.get()));
        } else if (number.isEmpty()) {
          schedule(
              zone,
              MISSING_ZONE_RETRY.toMillis()); // it is being made, or gone with its setting soon
        } // else its leader does
      }
    } catch (RuntimeException e) {
      LOG.error("zones are not signed at this moment", e); // and again in a second
    }
  }

  /// Whoever begins to lead a group looks at all of its zones.
  private void checkLeadership() {
    var leading = new TreeSet<Integer>();
    var numbers = new ArrayList<>(cluster().groups().keySet());
    numbers.add(0);
    numbers.stream().filter(number -> ledGroup(number).isPresent()).forEach(leading::add);
    if (!leading.equals(ledGroups)) {
      ledGroups = leading;
      renewals.clear();
      allZones().forEach(zone -> schedule(zone, 0));
    }
  }

  /// Until the first signature ends in the zones that this node keeps signed; empty without any.
  public OptionalLong secondsValid() {
    long now = job.keys().clock().millis() / 1_000;
    return renewals.firstExpirySeconds().stream().map(end -> end - now).findFirst();
  }

  private void run(DomainName zone, GroupContext group) {
    var next = POLL_INTERVAL;
    try {
      next = locks.withLock(zone, () -> job.run(zone, group));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the node is closing
    } catch (RuntimeException e) {
      LOG.error("{} is not signed at this moment: {}", zone, e.getMessage());
      next = Duration.ofMinutes(1);
    }
    onJobDone(zone, next);
  }

  private synchronized void onJobDone(DomainName zone, Duration next) {
    inFlight.remove(zone);
    boolean isWanted = rerun.remove(zone);
    if (isWanted || next.compareTo(SigningJob.NEVER) < 0) {
      schedule(zone, isWanted ? 0 : next.toMillis());
    }
    if (isWanted || next.compareTo(POLL_INTERVAL) < 0) {
      try {
        var _ = context.timer().schedule(this::poll, next.toMillis(), TimeUnit.MILLISECONDS);
      } catch (RejectedExecutionException e) {
        LOG.debug("the node is closing");
      }
    }
  }
}
