package io.swarmdns.authority.ptr;

import io.grpc.Channel;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.jobs.GroupEvents;
import io.swarmdns.authority.jobs.JobContext;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.jobs.JobScheduler.KeyedJob;
import io.swarmdns.authority.submit.DerivationSubmitter;
import io.swarmdns.zone.input.ReverseNames;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.AutomaticPtrs;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// Keeps the automatic PTR records current in the placement groups that this node leads. One job
/// reads each followed forward zone when it changes, and another updates the reverse zones from the
/// results. Thread-safe.
public final class PtrJob implements GroupEvents.Listener {
  /// Limits how often a busy forward zone is read, and a zone on other nodes is polled.
  private static final Duration READ_INTERVAL = Duration.ofSeconds(1);

  private static final Duration RETRY = Duration.ofSeconds(2);
  private static final int CONCURRENT_MAX = 4;

  private final JobContext context;
  private final IntFunction<List<Channel>> holders;
  private final KeyedJob<ZoneId> forwardRead;
  private final KeyedJob<ZoneId> reverseUpdate;

  /// The forward zones of each reverse zone that this node maintains.
  private final Map<ZoneId, List<ZoneId>> followed = new ConcurrentHashMap<>();

  /// The number of reverse zones that follow each forward zone.
  private final Map<ZoneId, Integer> followers = new ConcurrentHashMap<>();

  /// The last result for each followed zone; empty if the zone does not exist.
  private final Map<ZoneId, Optional<ForwardZone>> read = new ConcurrentHashMap<>();

  /// @param holders returns channels to the other live nodes that hold a placement group
  public PtrJob(JobContext context, IntFunction<List<Channel>> holders) {
    this.context = context;
    this.holders = holders;
    forwardRead = context.scheduler().addKeyedJob("PTR sources", CONCURRENT_MAX, RETRY, this::read);
    reverseUpdate =
        context.scheduler().addKeyedJob("PTR update", CONCURRENT_MAX, RETRY, this::update);
  }

  public void start() {
    context.events().subscribe(this);
  }

  @Override
  public void groupsChanged() {
    followed.keySet().forEach(this::schedule);
    read.keySet().forEach(source -> forwardRead.schedule(source, Duration.ZERO));
  }

  @Override
  public void zoneArrived(ZoneVersion zone) {
    if (isAffected(zone)) {
      schedule(zone.id());
    }
  }

  private void schedule(ZoneId reverse) {
    reverseUpdate.schedule(reverse, Duration.ZERO);
  }

  @Override
  public void zoneChanged(
      int group, ZoneId zone, @Nullable ZoneVersion before, @Nullable ZoneVersion after) {
    if (followers.containsKey(zone)) {
      forwardRead.scheduleWithin(zone, READ_INTERVAL);
    }
    if (context.events().leads(group) && (isAffected(before) || isAffected(after))) {
      schedule(zone);
    }
  }

  /// Returns whether this job may have to update a zone. Overlays inherit their PTR records.
  private static boolean isAffected(@Nullable ZoneVersion zone) {
    return zone != null
        && !zone.notes().isEmpty()
        && ReverseNames.isReverse("0." + zone.origin())
        && !zone.isOverlay();
  }

  /// Sets the forward zones of a reverse zone, and reads or forgets those that it alone concerns.
  private synchronized void follow(ZoneId reverse, List<ZoneId> sources) {
    var before = sources.isEmpty() ? followed.remove(reverse) : followed.put(reverse, sources);
    for (var source : sources) {
      if (followers.merge(source, 1, Integer::sum) == 1) {
        forwardRead.schedule(source, Duration.ZERO);
      }
    }
    for (var source : Objects.requireNonNullElse(before, List.<ZoneId>of())) {
      if (followers.computeIfPresent(source, (_, count) -> count == 1 ? null : count - 1) == null) {
        forwardRead.schedule(source, Duration.ZERO);
      }
    }
  }

  private Duration read(ZoneId source) {
    if (!followers.containsKey(source)) {
      read.remove(source);
      return JobScheduler.NEVER;
    }
    var known = read.getOrDefault(source, Optional.empty());
    var now = current(source, known);
    var before = read.put(source, now);
    if (before == null || !before.map(ForwardZone::digest).equals(now.map(ForwardZone::digest))) {
      followed.forEach((reverse, sources) -> {
        if (sources.contains(source)) {
          schedule(reverse);
        }
      });
    }
    return context.heldGroup(source).isPresent() ? JobScheduler.NEVER : READ_INTERVAL;
  }

  private Optional<ForwardZone> current(ZoneId source, Optional<ForwardZone> known) {
    if (context.locator().groupOf(source).isEmpty()
        && (known.isPresent() || !read.containsKey(source))) {
      context.rootGroup().catchUp(); // A lagging node must not take a new zone for a deleted one.
    }
    var number = context.locator().groupOf(source);
    if (number.isEmpty()) {
      return Optional.empty();
    }
    try (var zone =
        context.heldGroup(source).flatMap(group -> group.store().lease(source)).orElse(null)) {
      if (zone == null) {
        return Optional.of(
            ForwardZoneService.call(holders.apply(number.getAsInt()), source, known));
      }
      return known
          .filter(it -> it.digest().equals(ForwardZone.digestOf(zone.get())))
          .or(() -> Optional.of(ForwardZone.of(zone.get())));
    }
  }

  private Duration update(ZoneId id) throws InterruptedException {
    var group = context.ledGroup(id);
    List<List<RRsetChange>> changes;
    try (var zone = group.flatMap(led -> led.store().lease(id)).orElse(null)) {
      if (zone == null || !isAffected(zone.get())) {
        follow(id, List.of());
        return JobScheduler.NEVER;
      }
      changes = changes(zone.get(), group.orElseThrow().store());
    }
    var outcome =
        new DerivationSubmitter(group.orElseThrow(), context.random())
            .submitEncoded(id, "automatic PTR", "addresses of the forward zones changed", changes);
    if (!(outcome instanceof EditOutcome.Committed)) {
      throw new IllegalStateException(
          "cannot commit the PTR records of " + id + ": " + outcome.text());
    }
    return JobScheduler.NEVER;
  }

  /// A forward zone that has not been read yet, for example because it is unreachable, keeps its
  /// PTR records.
  private List<List<RRsetChange>> changes(ZoneVersion zone, ZoneStore store) {
    var sources = AutomaticPtrs.sources(zone);
    follow(zone.id(), sources);
    var update = new PtrUpdate(zone, store.hasher());
    var unread = new HashSet<DomainName>();
    var hidden = new HashSet<DomainName>();
    for (var source : sources) {
      var forward = read.get(source);
      boolean isPrivate =
          forward == null
              ? context.isPrivate(source)
              : forward.filter(ForwardZone::isPrivate).isPresent();
      if (!AutomaticPtrs.accepts(zone, source, isPrivate)) {
        hidden.add(source.origin());
      } else if (forward == null) {
        unread.add(source.origin());
      } else {
        forward.ifPresent(update::add);
      }
    }
    if (!unread.isEmpty()) {
      update.keep(name ->
          name.upwards().takeWhile(above -> !hidden.contains(above)).anyMatch(unread::contains));
    }
    return update.changes();
  }
}
