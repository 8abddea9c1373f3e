package io.swarmdns.authority.ptr;

import io.grpc.Channel;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.jobs.JobContext;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.jobs.JobScheduler.KeyedJob;
import io.swarmdns.authority.submit.DerivationSubmitter;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.zone.input.ReverseNames;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.AutomaticPtrs;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Keeps the automatic PTR records current in the placement groups that this node leads. One job
/// reads each followed forward zone when it changes, and another updates the reverse zones from the
/// results. Thread-safe.
public final class PtrJob {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration RETRY = Duration.ofSeconds(2);
  private static final int CONCURRENT_MAX = 4;

  private final JobContext context;
  private final IntFunction<List<Channel>> holders;
  private final KeyedJob<ZoneId> forwardRead;
  private final KeyedJob<ZoneId> reverseUpdate;

  /// The forward zones of each reverse zone that this node maintains.
  private final Map<ZoneId, List<ZoneId>> followed = new ConcurrentHashMap<>();

  /// The last result for each followed zone; empty if the zone does not exist.
  private final Map<ZoneId, Optional<ForwardZone>> read = new ConcurrentHashMap<>();

  // Both sets are used only by poll().
  private final Set<ZoneStore> subscribed = Collections.newSetFromMap(new WeakHashMap<>());
  private Set<ZoneStore> ledStores = Set.of();

  /// @param holders returns channels to the other live nodes that hold a placement group
  public PtrJob(JobContext context, IntFunction<List<Channel>> holders) {
    this.context = context;
    this.holders = holders;
    forwardRead = context.scheduler().addKeyedJob("PTR sources", CONCURRENT_MAX, RETRY, this::read);
    reverseUpdate =
        context.scheduler().addKeyedJob("PTR update", CONCURRENT_MAX, RETRY, this::update);
  }

  public void start() {
    context.scheduler().addJob("PTR poll", POLL_INTERVAL, this::poll).wake();
  }

  /// Detects the groups that this node has begun to lead, and polls the forward zones. Polling also
  /// covers zones on other nodes, and limits how often a busy zone is read.
  private synchronized Duration poll() {
    var numbers = context.ledGroups();
    var led = numbers.stream().flatMap(number -> context.groups().apply(number).stream()).toList();
    var stores = led.stream().map(GroupContext::store).collect(Collectors.toSet());
    for (var store : stores) {
      if (subscribed.add(store)) {
        store.addListener(this::onChange);
      }
      if (!ledStores.contains(store)) {
        store.current().zones().stream()
            .filter(zone -> isAffected(zone.held()))
            .forEach(zone -> schedule(zone.id()));
      }
    }
    if (!stores.containsAll(ledStores)) {
      followed.keySet().forEach(this::schedule);
    }
    ledStores = stores;
    var sources = followed.values().stream().flatMap(List::stream).collect(Collectors.toSet());
    read.keySet().retainAll(sources);
    sources.forEach(source -> forwardRead.schedule(source, Duration.ZERO));
    return POLL_INTERVAL;
  }

  private void schedule(ZoneId reverse) {
    reverseUpdate.schedule(reverse, Duration.ZERO);
  }

  private void onChange(ZoneId zone, @Nullable ZoneVersion before, @Nullable ZoneVersion after) {
    if (isAffected(before) || isAffected(after)) {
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

  private Duration read(ZoneId source) {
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
    return JobScheduler.NEVER;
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
        followed.remove(id);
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

  /// Returns no changes until all forward zones have been read, so that an unreachable zone does
  /// not lose its PTR records.
  private List<List<RRsetChange>> changes(ZoneVersion zone, ZoneStore store) {
    var sources = AutomaticPtrs.sources(zone);
    followed.put(zone.id(), sources);
    var update = new PtrUpdate(zone, store.hasher());
    boolean isComplete = true;
    for (var source : sources) {
      var forward = read.get(source);
      if (forward == null) {
        isComplete = false;
        forwardRead.schedule(source, Duration.ZERO);
      } else {
        forward
            .filter(it -> AutomaticPtrs.accepts(zone, source, it.isPrivate()))
            .ifPresent(update::add);
      }
    }
    return isComplete ? update.changes() : List.of();
  }
}
