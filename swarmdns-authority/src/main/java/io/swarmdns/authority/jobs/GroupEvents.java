package io.swarmdns.authority.jobs;

import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.raft.log.LogListener;
import io.swarmdns.system.ProblemMarkers;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Zone;
import io.swarmdns.zone.store.ZoneNotes;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The one source of the events that the leader's jobs react to: changes of leadership, arrivals of
/// zones, and changes of zones. Thread-safe.
///
/// The jobs derive records from the settings in group 0. A node can win the election of another
/// group while it still catches up with these settings, and would then undo a drain, for example.
/// The node therefore does not count as the leader of such a group until its settings have caught
/// up. Below the floor of the feature level, it counts as the leader of no group. The jobs then
/// start with all zones, and rewrite the derived data of older releases.
public final class GroupEvents {
  private static final Logger LOG = LoggerFactory.getLogger(GroupEvents.class);
  private static final Duration RETRY = Duration.ofSeconds(1);

  private final GroupState rootState;
  private final IntFunction<Optional<GroupContext>> groups;
  private final BooleanSupplier awaitsSettings;
  private final JobScheduler scheduler;
  private final JobScheduler.Job job;
  private final List<Listener> listeners = new CopyOnWriteArrayList<>();

  /// Keyed by the store, because a group that this node drops and receives again has a new store.
  private Map<ZoneStore, HeldGroup> held = Map.of();

  private volatile Set<Integer> led = Set.of();

  /// Receives the events. No method may block. A zone version is not leased, so a listener may read
  /// only its ID, serial and notes.
  public interface Listener {
    /// This node has begun or ceased to hold or to lead a placement group.
    default void groupsChanged() {}

    /// This node has begun or ceased to lead a group. Follows [#groupsChanged].
    default void leadershipChanged() {}

    /// This node has begun to lead this group. Follows [#leadershipChanged].
    default void leadershipGained(GroupContext group) {
      for (var zone : group.store().current().zones()) {
        Optional.ofNullable(zone.held()).ifPresent(this::zoneArrived);
      }
    }

    /// This node has become responsible for a zone, through an election or a move of the zone.
    default void zoneArrived(ZoneVersion zone) {}

    /// A zone of a group that this node holds was created, changed or removed.
    default void zoneChanged(
        int group, ZoneId zone, @Nullable ZoneVersion before, @Nullable ZoneVersion after) {}
  }

  private final class HeldGroup implements LogListener {
    private final GroupContext context;
    private volatile boolean isElected;

    /// Reveals a leadership that was lost and regained between two runs of the job.
    private final AtomicBoolean isNewlyElected = new AtomicBoolean();

    HeldGroup(GroupContext context) {
      this.context = context;
    }

    @Override
    public void leadershipGained(long term) {
      isElected = true;
      isNewlyElected.set(true);
      refresh();
    }

    @Override
    public void leadershipLost(long term) {
      isElected = false;
      refresh();
    }
  }

  /// @param rootState the state of group 0
  /// @param groups the placement groups that this node holds, by number
  /// @param awaitsSettings tests whether this node's copy of group 0 is catching up
  public GroupEvents(
      GroupState rootState,
      IntFunction<Optional<GroupContext>> groups,
      BooleanSupplier awaitsSettings,
      JobScheduler scheduler) {
    this.awaitsSettings = awaitsSettings;
    this.rootState = rootState;
    this.groups = groups;
    this.scheduler = scheduler;
    job = scheduler.addJob("group events", RETRY, this::update);
    var _ = update();
    rootState.subscribeSettings((_, keys) -> keys.forEach(this::onSettingChanged));
  }

  /// Registers a listener, and reports the current groups to it.
  public synchronized void subscribe(Listener listener) {
    listeners.add(listener);
    listener.groupsChanged();
    listener.leadershipChanged();
    heldGroups().filter(group -> leads(group.number())).forEach(listener::leadershipGained);
  }

  /// Must be called after this node has opened or dropped a placement group, and after it has begun
  /// or ceased to await the settings.
  public void refresh() {
    job.wake();
  }

  public JobScheduler scheduler() {
    return scheduler;
  }

  IntFunction<Optional<GroupContext>> groups() {
    return groups;
  }

  public Stream<GroupContext> heldGroups() {
    return Stream.concat(Stream.of(0), rootState.settings().groups().keySet().stream())
        .flatMap(number -> groups.apply(number).stream());
  }

  /// Returns whether this node leads a group, according to the events so far.
  public boolean leads(int group) {
    return led.contains(group);
  }

  private void onSettingChanged(SettingKey key) {
    if (key.getKind() == Kind.PLACED_GROUP || key.getKind() == Kind.FEATURE_LEVEL) {
      refresh();
    } else if (key.getKind() == Kind.PLACED_ZONE && !led.isEmpty()) {
      var id = ZoneId.parse(key.getName());
      groups
          .apply(rootState.settings().placedZone(id).getGroup())
          .filter(group -> leads(group.number()))
          .map(group -> group.store().current().get(id))
          .map(Zone::held)
          .ifPresent(zone -> notifyListeners(listener -> listener.zoneArrived(zone)));
    }
  }

  private synchronized Duration update() {
    var now = new LinkedHashMap<ZoneStore, HeldGroup>();
    heldGroups()
        .forEach(group ->
            now.put(
                group.store(),
                Objects.requireNonNullElseGet(held.get(group.store()), () -> watch(group))));
    boolean hasSettings = !awaitsSettings.getAsBoolean();
    var leading =
        now.values().stream()
            .filter(group -> group.isElected && !rootState.settings().isBelowFloor())
            .filter(group -> hasSettings || group.context.number() == 0)
            .toList();
    var elected =
        leading.stream()
            .filter(
                group -> group.isNewlyElected.getAndSet(false) || !leads(group.context.number()))
            .toList();
    var numbers = leading.stream().map(group -> group.context.number()).collect(Collectors.toSet());
    boolean isNewLeadership = !numbers.equals(led) || !elected.isEmpty();
    if (isNewLeadership || !now.equals(held)) {
      held = now;
      led = numbers;
      notifyListeners(Listener::groupsChanged);
    }
    if (isNewLeadership) {
      notifyListeners(Listener::leadershipChanged);
      elected.forEach(
          group -> notifyListeners(listener -> listener.leadershipGained(group.context)));
    }
    return JobScheduler.NEVER;
  }

  /// A failure in one job must not withhold the event from the others.
  private void notifyListeners(Consumer<Listener> event) {
    for (var listener : listeners) {
      try {
        event.accept(listener);
      } catch (RuntimeException e) {
        LOG.error(
            ProblemMarkers.UNTIL_RESTART,
            "internal error: a background job has missed an event; restart this node",
            e);
      }
    }
  }

  private HeldGroup watch(GroupContext context) {
    var group = new HeldGroup(context);
    context
        .store()
        .addListener((zone, before, after) ->
            notifyListeners(
                listener -> listener.zoneChanged(context.number(), zone, before, after)));
    context.log().subscribe(group);
    return group;
  }

  /// Returns whether a change of a zone may have changed its notes.
  @SuppressWarnings("ReferenceEquality") // An edit that changes no note keeps the instance.
  public static boolean changesNotes(@Nullable ZoneVersion before, @Nullable ZoneVersion after) {
    return (before == null ? ZoneNotes.NONE : before.notes())
        != (after == null ? ZoneNotes.NONE : after.notes());
  }
}
