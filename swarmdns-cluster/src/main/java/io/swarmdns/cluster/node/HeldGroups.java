package io.swarmdns.cluster.node;

import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.gossip.identity.SwarmAuthority;
import io.swarmdns.gossip.relay.LocalCopies;
import io.swarmdns.proto.GroupPart;
import io.swarmdns.proto.PeerGrpc;
import io.swarmdns.proto.PlacedGroup;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.Freshness;
import io.swarmdns.zone.store.ZoneStore;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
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

/// The placement groups that this node holds: group 0 always, others as the swarm's settings say.
/// These are opened and given up one after the other. Thread-safe.
final class HeldGroups implements LocalCopies, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HeldGroups.class);

  /// Between two attempts to open a group.
  private static final Duration PAUSE = Duration.ofSeconds(10);

  private final HeldGroup everywhere;
  private final HeldGroup.Surroundings around;
  private final Supplier<ZoneStore> stores;
  private final Map<Integer, HeldGroup> held = new ConcurrentSkipListMap<>();

  /// Opening a log takes seconds; what it starts inherits the thread's priority, so that it is
  /// named as what keeps the swarm together.
  private final ExecutorService changing =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().name("swarm-groups").daemon().factory());

  /// How often the groups that are on disk are yet to be opened.
  private final AtomicInteger opening = new AtomicInteger();

  private volatile @Nullable Joining joining;
  private volatile boolean closed;

  /// What was followed last.
  private @Nullable Settings followed;

  private boolean followedAsNow;

  /// When a group that could not be opened is tried again; 0 when there is none.
  private volatile long againNanos;

  /// What it takes to join groups.
  private record Joining(
      Peers peers,
      Function<String, Optional<PeerGrpc.PeerStub>> nodes,
      Supplier<Optional<SwarmAuthority>> authority,
      SettingsWriter door,
      Runnable begunAnew) {
    void join(HeldGroup group) {
      group.join(nodes, authority);
      group.follow(peers, door, begunAnew);
    }
  }

  /// @param everywhere group 0, whose settings tell which others there are
  /// @param stores makes an empty store for a group's zones
  HeldGroups(HeldGroup everywhere, HeldGroup.Surroundings around, Supplier<ZoneStore> stores) {
    this.everywhere = everywhere;
    this.around = around;
    this.stores = stores;
    held.put(everywhere.number(), everywhere);
    everywhere.group().state().setHistoryReceiver(this::handOn);
  }

  /// Gives what this node knows of how a zone became what it is to the group that it has moved to.
  private void handOn(DomainName origin, List<byte[]> steps) {
    get(around.settings().get().placedZone(origin).getGroup())
        .ifPresent(group -> group.group().state().inheritHistory(origin, steps));
  }

  /// The groups that this node is to hold beside group 0, by number.
  private Map<Integer, PlacedGroup> wanted(Settings settings) {
    var wanted = new TreeMap<Integer, PlacedGroup>();
    var self = around.shared().name();
    settings
        .groups()
        .forEach((number, placed) -> {
          if (placed.getNodesList().contains(self) || placed.getLeavingList().contains(self)) {
            wanted.put(number, placed);
          }
        });
    return wanted;
  }

  private LogPlace place(int number, PlacedGroup placed) {
    return LogPlace.placed(
        around.files(),
        around.options(),
        around.trust().identity().subject().swarm(),
        number,
        placed,
        around.shared().name());
  }

  /// A group that cannot be opened is told of, and its zones are others'.
  private void open(int number, PlacedGroup placed) {
    try {
      var place = place(number, placed);
      GroupRecovery.startLog(around, place, placed);
      var group = new HeldGroup(place, stores.get(), around);
      group.group().state().setHistoryReceiver(this::handOn);
      group.open();
      held.put(number, group);
      if (closed) {
        group.close(); // whoever closed the others may not have seen it
        return;
      }
      LOG.info("placement group {} is here", number);
      var now = joining;
      if (now != null) {
        now.join(group);
      }
    } catch (IOException | RuntimeException e) {
      LOG.error(
          "placement group {} cannot be opened: {}. Its zones are answered by other nodes",
          number,
          e.getMessage());
      againNanos = System.nanoTime() + PAUSE.toNanos() | 1;
    }
  }

  /// Begins to take part in all that are open, and in those that come. Group 0 is joined already.
  ///
  /// @param nodes how to reach a node, by name
  /// @param authority empty where this node has no issuer's key
  /// @param door changes the swarm's settings
  /// @param begunAnew is told when this node is another peer of a log from now on
  void follow(
      Peers peers,
      Function<String, Optional<PeerGrpc.PeerStub>> nodes,
      Supplier<Optional<SwarmAuthority>> authority,
      SettingsWriter door,
      Runnable begunAnew) {
    var now = new Joining(peers, nodes, authority, door, begunAnew);
    everywhere.follow(peers, door, begunAnew);
    joining = now;
    others().forEach(now::join);
  }

  private Stream<HeldGroup> others() {
    return held.values().stream().filter(group -> group != everywhere);
  }

  /// How the zones of all groups that this node had when it was started, and has had since, stand
  /// against what others have: as those of the group where that is worst.
  Freshness freshness() {
    var worst = opening.get() > 0 ? Freshness.STARTING : Freshness.CURRENT;
    for (var group : held.values()) {
      worst = Collections.min(List.of(worst, group.freshness()));
    }
    return worst;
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
    held.forEach((number, group) -> edits.put(number, index.applyAsLong(group.group().state())));
    return edits;
  }

  @Override
  public boolean isCurrent() {
    return around.served().freshness() == Freshness.CURRENT;
  }

  @Override
  public void markOutdated(Set<Integer> groups) {
    around.served().markOutdated(groups);
  }

  /// Does what is due. Called by one thread, a few times a second.
  void tick() {
    held.values().forEach(HeldGroup::tick);
  }

  /// Looks whether the settings have changed. To be called whenever they may have.
  ///
  /// @param asNow whether the settings are those of now. A node that replays its log sees again
  ///   what once was: it opens what it has on disk, so that queries are answered from it before any
  ///   other node is there, begins nothing, and gives nothing up
  @SuppressWarnings("ReferenceEquality") // each change makes another object
  synchronized void holdWanted(boolean asNow) {
    var settings = around.settings().get();
    boolean again = againNanos != 0 && System.nanoTime() - againNanos > 0;
    if (!again && settings == followed && asNow == followedAsNow) {
      return;
    }
    againNanos = 0;
    followed = settings;
    followedAsNow = asNow;
    try {
      if (asNow) {
        changing.execute(() -> hold(settings));
      } else {
        opening.incrementAndGet();
        changing.execute(() -> openKnown(settings));
      }
    } catch (RejectedExecutionException e) {
      LOG.debug("the node is closing"); // and so are its groups
    }
  }

  private void openKnown(Settings settings) {
    try {
      fence(settings);
      wanted(settings)
          .forEach((number, placed) -> {
            if (Files.exists(around.files().group(number, placed.getFounding()))) {
              openOnce(number, placed);
            }
          });
    } finally {
      opening.decrementAndGet();
    }
  }

  private void openOnce(int number, PlacedGroup placed) {
    if (!closed && !held.containsKey(number)) {
      open(number, placed);
    }
  }

  /// Holds these groups, and no others.
  private void hold(Settings settings) {
    if (!fence(settings)) {
      return;
    }
    var wanted = wanted(settings);
    for (var group : others().toList()) {
      var placed = wanted.get(group.number());
      if (placed == null || !group.is(placed)) {
        giveUp(group);
      }
    }
    wanted.forEach(this::openOnce);
    deleteLeftovers(wanted);
  }

  /// Stops using the logs that a recovery has replaced. Foundings only increase, so this is safe
  /// while older settings are replayed.
  ///
  /// @return whether that succeeded
  private boolean fence(Settings settings) {
    others()
        .filter(group -> group.place().founding() < settings.group(group.number()).getFounding())
        .toList()
        .forEach(this::giveUp);
    try {
      GroupRecovery.fence(around.files(), settings);
      return true;
    } catch (IOException e) {
      LOG.error("cannot move the old log of a placement group away, retrying: {}", e.toString());
      againNanos = System.nanoTime() + PAUSE.toNanos() | 1;
      return false;
    }
  }

  /// Other nodes have it: the settings name no node as leaving before that.
  private void giveUp(HeldGroup group) {
    LOG.info("placement group {} leaves this node", group.number());
    held.remove(group.number());
    group.close();
    group.clear();
  }

  /// Deletes the files of groups that this node does not hold (any more).
  private void deleteLeftovers(Map<Integer, PlacedGroup> wanted) {
    var directory = around.files().groups();
    if (!Files.isDirectory(directory)) {
      return;
    }
    var kept =
        wanted.entrySet().stream()
            .map(entry -> around.files().group(entry.getKey(), entry.getValue().getFounding()))
            .toList();
    try (var groups = Files.list(directory)) {
      for (var group : groups.filter(path -> !kept.contains(path)).toList()) {
        delete(group);
      }
    } catch (IOException e) {
      LOG.warn("what is left of a placement group stays: {}", e.getMessage());
    }
  }

  private static void delete(Path directory) throws IOException {
    Files.walkFileTree(
        directory,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            Files.delete(file);
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult postVisitDirectory(Path path, @Nullable IOException failure)
              throws IOException {
            if (failure != null) {
              throw failure;
            }
            Files.delete(path);
            return FileVisitResult.CONTINUE;
          }
        });
  }

  Optional<HeldGroup> get(int number) {
    return Optional.ofNullable(held.get(number));
  }

  /// Those that this node holds now, by number.
  Collection<HeldGroup> all() {
    return held.values();
  }

  /// What this node says in gossip of those beside group 0.
  List<GroupPart> parts() {
    return others().map(HeldGroup::part).flatMap(Optional::stream).toList();
  }

  /// Keeps for how long no leader has been heard. Waits for the disk.
  void saveContact() {
    held.values().forEach(group -> group.contact().save());
  }

  /// Lets others lead, as long as they can be reached.
  void handOver() {
    forEach(group -> group.waits().ifPresent(_ -> group.group().handOver()));
  }

  /// Tells nobody any more how far this node is.
  void endProgress() {
    held.values().stream().map(HeldGroup::group).forEach(PlacementGroup::endProgress);
  }

  /// Closes all. Comes after [#handOver].
  @Override
  public void close() {
    closed = true;
    changing.shutdown();
    forEach(HeldGroup::close);
  }

  private void forEach(Consumer<HeldGroup> action) {
    try (var each = Executors.newVirtualThreadPerTaskExecutor()) {
      held.values().forEach(group -> each.execute(() -> action.accept(group)));
    }
  }
}
