package io.swarmdns.cluster.replica;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.DeletedZoneSerials;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.cluster.storage.IncarnationFile;
import io.swarmdns.cluster.storage.LogLocation;
import io.swarmdns.cluster.storage.RetiredIncarnations;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.proto.GroupPart;
import io.swarmdns.proto.PeerGrpc;
import io.swarmdns.proto.PlacedGroup;
import io.swarmdns.routing.relay.LocalCopies;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.FileTrees;
import io.swarmdns.system.TaskFailure;
import io.swarmdns.system.TaskMonitor;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Freshness;
import io.swarmdns.zone.store.ZoneStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The placement groups that this node holds: always group 0, and the other groups that the
/// cluster's settings assign to this node. The other groups are opened and dropped one at a time.
/// Thread-safe.
public final class LocalGroups implements LocalCopies, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LocalGroups.class);

  /// The delay before a group that failed to open is retried.
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(10);

  private final LocalGroup rootGroup;
  private final LocalGroup.Context context;
  private final Supplier<ZoneStore> stores;
  private final TaskMonitor monitor =
      new TaskMonitor("group placement").allow(TaskMonitor.LONG_STEP);
  private final Map<Integer, LocalGroup> groups = new ConcurrentSkipListMap<>();

  /// Opens and drops groups, which can take seconds. Thread priorities are assigned by name, and
  /// the threads of a log inherit this thread's priority, so this thread has the name prefix of the
  /// cluster threads.
  private final ExecutorService executor =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().name("swarm-groups").daemon().factory());

  /// The number of pending tasks that open the groups on disk.
  private final AtomicInteger opening = new AtomicInteger();

  /// The groups on disk are opened concurrently with [#start].
  private final DeferredStarter<LocalGroup> starter = new DeferredStarter<>();

  private volatile boolean closed;
  private volatile Runnable listener = () -> {};
  private volatile boolean lagsWithoutLeader;
  private volatile boolean awaitsSettings = true;

  /// The directories of the groups that this node is handing over to other nodes, in agreement with
  /// the group's leader. Used only by the executor.
  private final Set<Path> handedOver = new HashSet<>();

  /// The settings that were last reconciled.
  private @Nullable Settings lastSettings;

  private boolean lastWasCurrent;

  /// The time at which a failed operation on a group is retried, or 0 if no retry is pending.
  private volatile long retryNanos;

  /// @param rootGroup group 0, which contains the settings that list the other groups
  /// @param stores creates an empty store for a group's zones
  public LocalGroups(LocalGroup rootGroup, LocalGroup.Context context, Supplier<ZoneStore> stores) {
    this.rootGroup = rootGroup;
    this.context = context;
    this.stores = stores;
    groups.put(rootGroup.number(), rootGroup);
    connect(rootGroup);
  }

  /// Connects a group's state to the other groups on this node.
  private void connect(LocalGroup group) {
    var state = group.group().state();
    state.setHistoryReceiver(this::transferHistory);
    state.setHeldGroups(number -> get(number).map(held -> held.group().state()));
    state.setDeletedElsewhere(zone -> {
      var others =
          groups.values().stream()
              .filter(other -> other != group)
              .map(other -> other.group().state());
      return new DeletedZoneSerials(context.settings().get()).outside(group.number(), zone, others);
    });
  }

  /// Passes the change history of a moved zone to the zone's new group, if this node holds that
  /// group.
  private void transferHistory(ZoneId zone, List<byte[]> steps) {
    get(context.settings().get().placedZone(zone).getGroup())
        .ifPresent(group -> group.group().state().inheritHistory(zone, steps));
  }

  /// Returns the groups other than group 0 that are assigned to this node, by number.
  private Map<Integer, PlacedGroup> assignedGroups(Settings settings) {
    var assigned = new TreeMap<Integer, PlacedGroup>();
    var self = context.shared().name();
    settings
        .groups()
        .forEach((number, placed) -> {
          if (placed.getNodesList().contains(self) || placed.getLeavingList().contains(self)) {
            assigned.put(number, placed);
          }
        });
    return assigned;
  }

  private LogLocation location(int number, PlacedGroup placed) {
    return LogLocation.ofGroup(
        context.files(),
        context.options(),
        context.trust().identity().subject().cluster(),
        number,
        placed,
        context.shared().name());
  }

  /// Opens a group. A failure is logged and retried later; until then, other nodes answer for the
  /// group's zones.
  private void open(int number, PlacedGroup placed) {
    try {
      var place = location(number, placed);
      removeObsoleteLog(place);
      GroupRecovery.startLog(context, place, placed);
      int retired =
          new RetiredIncarnations(context.files())
              .highest(place, context.admission().predecessors());
      var group = new LocalGroup(place, stores.get(), context);
      connect(group);
      group.open(retired);
      groups.put(number, group);
      if (closed) {
        group.close(); // a concurrent close() may have missed this group
        return;
      }
      LOG.info("opened placement group {} on this node", number);
      starter.add(group);
      listener.run();
    } catch (IOException | RuntimeException e) {
      TaskMonitor.failRun(
          LOG,
          "cannot open placement group {}: {}. Queries for its zones are relayed to other nodes",
          number,
          ExceptionText.of(e));
    }
  }

  /// Starts all open groups, and any group that is opened later. Group 0 must already be joined.
  ///
  /// @param nodes returns the gRPC stub for the named node
  /// @param authority supplies the cluster's CA, or empty if this node has no issuing key
  /// @param settingsWriter writes the cluster's settings
  /// @param onNewIncarnation runs when this node has rejoined a log under a new peer ID
  public void start(
      Peers peers,
      Function<String, Optional<PeerGrpc.PeerStub>> nodes,
      Supplier<Optional<ClusterCa>> authority,
      SettingsWriter settingsWriter,
      Runnable onNewIncarnation) {
    rootGroup.start(peers, settingsWriter, onNewIncarnation);
    starter.startAll(group -> {
      group.join(nodes, authority);
      group.start(peers, settingsWriter, onNewIncarnation);
    });
  }

  private Stream<LocalGroup> nonRootGroups() {
    return groups.values().stream().filter(group -> group != rootGroup);
  }

  /// Returns the worst freshness of all local groups. The result is `STARTING` while the groups on
  /// disk are still being opened.
  public Freshness freshness() {
    var worst = opening.get() > 0 ? Freshness.STARTING : Freshness.CURRENT;
    boolean lacksOnlyLeaders = true;
    for (var group : groups.values()) {
      var freshness = group.freshness();
      if (freshness != Freshness.CURRENT) {
        var log = group.group().status();
        lacksOnlyLeaders &=
            log.isHalted() || (CatchUpTracker.isMember(log) && !log.hasLeaderContact());
        worst = Collections.min(List.of(worst, freshness));
      }
    }
    lagsWithoutLeader = worst == Freshness.BEHIND && lacksOnlyLeaders;
    boolean isRootCatchingUp = rootGroup.group().isCatchingUp();
    if (isRootCatchingUp != awaitsSettings) {
      awaitsSettings = isRootCatchingUp;
      listener.run();
    }
    return worst;
  }

  /// Returns whether, at the last call of [#freshness], group 0 was still catching up, so that the
  /// cluster's settings on this node are outdated.
  public boolean awaitsSettings() {
    return awaitsSettings;
  }

  /// Returns whether, at the last call of [#freshness], this node was behind only in groups in
  /// which it finds no leader.
  public boolean lagsWithoutLeader() {
    return lagsWithoutLeader;
  }

  /// Returns whether the groups on disk are open, and the cluster's settings have been replayed.
  public boolean isLoaded() {
    return opening.get() == 0 && rootGroup.group().isReplayed();
  }

  @Override
  public Map<Integer, Long> appliedEdits() {
    return indexes(state -> state.position().index());
  }

  @Override
  public Map<Integer, Long> visibleEdits() {
    return indexes(GroupState::visibleIndex);
  }

  private Map<Integer, Long> indexes(ToLongFunction<GroupState> index) {
    var edits = new HashMap<Integer, Long>();
    groups.forEach((number, group) -> edits.put(number, index.applyAsLong(group.group().state())));
    return edits;
  }

  @Override
  public boolean isCurrent() {
    return context.served().freshness() == Freshness.CURRENT;
  }

  @Override
  public void markOutdated(Set<Integer> groups) {
    context.served().markOutdated(groups);
  }

  /// Runs the periodic checks of all groups. One thread calls this a few times a second.
  public void tick() {
    groups.values().forEach(LocalGroup::tick);
  }

  /// See [GroupReplica#reconcileMembers].
  public void reconcileMembers() {
    groups.values().forEach(group -> group.group().reconcileMembers());
  }

  /// Opens and drops groups to match the settings. Call this whenever the settings may have
  /// changed.
  ///
  /// @param isNodeCurrent whether the settings are current. A node that replays its log sees
  ///   outdated settings. Such a node only opens the groups that exist on disk, so that it can
  ///   answer queries without other nodes, and neither creates nor deletes groups
  @SuppressWarnings("ReferenceEquality")
  public // each change creates a new Settings object
  synchronized void reconcile(boolean isNodeCurrent) {
    // The node's state changes only at the next tick after group 0 has begun to resynchronize.
    boolean isRootReady = rootGroup.isReady();
    var settings = context.settings().get();
    boolean isCurrent = isRootReady && (isNodeCurrent || holdsObsoleteGroup(settings));
    boolean again = retryNanos != 0 && System.nanoTime() - retryNanos > 0;
    if (!again && settings == lastSettings && isCurrent == lastWasCurrent) {
      return;
    }
    retryNanos = 0;
    lastSettings = settings;
    lastWasCurrent = isCurrent;
    try {
      if (isCurrent) {
        execute(() -> applyPlacement(settings));
      } else {
        opening.incrementAndGet();
        execute(() -> openExisting(settings));
      }
    } catch (RejectedExecutionException e) {
      LOG.debug("not updating the placement groups: the node is shutting down");
    }
  }

  /// A group's leader can remove this node before the node has dropped the group. That copy never
  /// catches up, so the node becomes current only after dropping it.
  private boolean holdsObsoleteGroup(Settings settings) {
    var assigned = assignedGroups(settings);
    return nonRootGroups().anyMatch(group -> isObsolete(group, assigned));
  }

  private static boolean isObsolete(LocalGroup group, Map<Integer, PlacedGroup> assigned) {
    var placed = assigned.get(group.number());
    return placed == null || !group.matches(placed);
  }

  private void openExisting(Settings settings) {
    try {
      fence(settings);
      assignedGroups(settings)
          .forEach((number, placed) -> {
            if (Files.exists(context.files().group(number, placed.getFounding()))) {
              openIfAbsent(number, placed);
            }
          });
    } finally {
      opening.decrementAndGet();
    }
  }

  private void openIfAbsent(int number, PlacedGroup placed) {
    if (!closed && !groups.containsKey(number)) {
      open(number, placed);
    }
  }

  private void execute(TaskMonitor.Work work) {
    executor.execute(() -> {
      monitor.run(work);
      if (monitor.isFailing()) {
        retryNanos = (System.nanoTime() + RETRY_INTERVAL.toNanos()) | 1;
      }
    });
  }

  /// Returns the groups' background tasks that keep failing or hang.
  public List<TaskFailure> failures() {
    return Stream.concat(
            monitor.failure().stream(), groups.values().stream().flatMap(LocalGroup::failures))
        .toList();
  }

  /// Opens the groups that are assigned to this node, and drops all other groups.
  private void applyPlacement(Settings settings) {
    if (!fence(settings)) {
      return;
    }
    var assigned = assignedGroups(settings);
    for (var group : nonRootGroups().toList()) {
      if (isObsolete(group, assigned)) {
        drop(group);
      } else {
        var placed = settings.group(group.number());
        var directory = context.files().group(group.number(), placed.getFounding());
        if (!placed.getLeavingList().contains(context.shared().name())) {
          handedOver.remove(directory);
        } else if (group.group().agreesWithLeader()
            && !Files.exists(group.location().directory().resolve("lost-1"))) {
          handedOver.add(directory);
        }
      }
    }
    assigned.forEach(this::openIfAbsent);
    deleteLeftovers(assigned);
  }

  /// Closes the logs that a recovery has replaced, and moves their files away. A log has been
  /// replaced if its generation (the `founding` field) is lower than the generation in the
  /// settings. Generations only increase, so replaying older settings never affects a current log.
  ///
  /// @return whether the files were moved successfully
  private boolean fence(Settings settings) {
    nonRootGroups()
        .filter(group -> group.location().founding() < settings.group(group.number()).getFounding())
        .toList()
        .forEach(this::drop);
    try {
      GroupRecovery.fence(context.files(), settings);
      return true;
    } catch (IOException e) {
      TaskMonitor.failRun(
          LOG,
          "cannot move the old log of a placement group away, retrying: {}",
          ExceptionText.of(e));

      return false;
    }
  }

  /// Closes a group and frees its zones. Its files remain.
  private void drop(LocalGroup group) {
    LOG.info("removing placement group {} from this node", group.number());
    starter.remove(group);
    groups.remove(group.number());
    listener.run();
    group.close();
    group.clear();
  }

  /// Removes the files of the groups that are not assigned to this node. Only a group that was
  /// handed over is deleted: a recovery or a disk rollback can undo the assignment of a group's
  /// only copy.
  private void deleteLeftovers(Map<Integer, PlacedGroup> assigned) {
    var directory = context.files().groups();
    if (!Files.isDirectory(directory)) {
      return;
    }
    var kept =
        assigned.entrySet().stream()
            .map(entry -> context.files().group(entry.getKey(), entry.getValue().getFounding()))
            .toList();
    try (var groups = Files.list(directory)) {
      for (var group :
          groups.filter(path -> GroupRecovery.isOwn(path) && !kept.contains(path)).toList()) {
        removeFiles(group, "is no longer assigned to this node");
      }
    } catch (IOException e) {
      TaskMonitor.failRun(
          LOG,
          "cannot delete the files of a placement group that this node no longer holds: {}",
          ExceptionText.of(e));
    }
  }

  /// Removes the log of a group that this node has lost and regained without noticing. The log
  /// would receive the removal of its own peer ID.
  private void removeObsoleteLog(LogLocation location) throws IOException {
    int incarnation = location.assignment() == 0 ? 0 : location.incarnation().read();
    if (incarnation > 0
        && IncarnationFile.assignment(context.admission().predecessors(), incarnation)
            < location.assignment()) {
      removeFiles(
          context.files().group(location.group(), location.founding()),
          "was removed from this node, and then assigned to it again");
    }
  }

  private void removeFiles(Path group, String reason) throws IOException {
    new RetiredIncarnations(context.files()).record(group);
    var copy = GroupRecovery.parse(group);
    if (handedOver.remove(group) || copy.isEmpty()) {
      FileTrees.delete(group);
    } else {
      GroupRecovery.setAside(context.files(), copy.get(), reason);
    }
  }

  public void onChange(Runnable action) {
    listener = action;
  }

  public Optional<LocalGroup> get(int number) {
    return Optional.ofNullable(groups.get(number));
  }

  /// Returns the groups that this node currently holds, ordered by number.
  public Collection<LocalGroup> all() {
    return groups.values();
  }

  /// Returns this node's gossip metadata for the groups other than group 0.
  public List<GroupPart> gossipStates() {
    return nonRootGroups().map(LocalGroup::gossipState).flatMap(Optional::stream).toList();
  }

  /// Saves each group's time without contact with a leader. Blocks until the files are on disk.
  public void saveLeaderContact() {
    groups.values().forEach(group -> group.contact().save());
  }

  /// Transfers the leadership of all groups. Call this while the other nodes are still reachable.
  public void transferLeadership() {
    forEach(group -> group.waits().ifPresent(_ -> group.group().transferLeadership()));
  }

  /// Stops reporting this node's progress to the other nodes.
  public void stopProgressReports() {
    groups.values().stream().map(LocalGroup::group).forEach(GroupReplica::stopProgressReports);
  }

  /// Closes all groups. Call this after [#transferLeadership].
  @Override
  public void close() {
    closed = true;
    executor.shutdown();
    forEach(LocalGroup::close);
  }

  private void forEach(Consumer<LocalGroup> action) {
    try (var each = Executors.newVirtualThreadPerTaskExecutor()) {
      groups.values().forEach(group -> each.execute(() -> action.accept(group)));
    }
  }
}
