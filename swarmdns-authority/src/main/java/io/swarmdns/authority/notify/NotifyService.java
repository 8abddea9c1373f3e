package io.swarmdns.authority.notify;

import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.DomainName;
import java.time.InstantSource;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tells other servers when zones change, and knows which of them have followed: for the placement
/// groups that this node leads. Thread-safe.
public final class NotifyService {
  /// How often it is looked whether this node has got, or given up, a placement group.
  private static final long POLL_SECONDS = 5;

  /// How often it is looked who is behind.
  private static final long REPORT_SECONDS = 60;

  private static final Logger LOG = LoggerFactory.getLogger(NotifyService.class);

  private final GroupState rootState;
  private final IntFunction<Optional<GroupContext>> heldGroups;
  private final LocalRRsetLookup records;
  private final Predicate<ServerAddress> isClusterAddress;
  private final NotifySender sender;
  private final InstantSource clock;
  private final ScheduledExecutorService timer;
  private final ExecutorService workers;
  private final Map<Integer, NotifyTrigger> triggers = new TreeMap<>();
  private final SecondaryLagMonitor lagMonitor = new SecondaryLagMonitor();
  private volatile NotifySet notifySet = NotifySet.NONE;

  /// The placement groups that this node led at the last look.
  private Set<Integer> ledGroups = Set.of();

  /// Where other servers are, and what they are.
  ///
  /// @param client to them
  /// @param resolver for the names of servers in NS records
  /// @param isClusterAddress whether a node of this swarm answers at an address
  /// @param nameServerPort where servers in NS records answer
  public record Network(
      NotifyClient client,
      NsTargets.Resolver resolver,
      Predicate<ServerAddress> isClusterAddress,
      int nameServerPort) {}

  /// @param rootState the state of group 0, which has the settings
  /// @param heldGroups the placement groups that this node holds, by number
  /// @param timer nothing that blocks runs there
  /// @param workers run what blocks, a virtual thread each
  public NotifyService(
      GroupState rootState,
      IntFunction<Optional<GroupContext>> heldGroups,
      Network network,
      InstantSource clock,
      ScheduledExecutorService timer,
      ExecutorService workers) {
    this(
        rootState,
        heldGroups,
        network,
        clock,
        () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
        timer,
        workers);
  }

  /// @param millis a clock that only goes forward, as the timer's does
  public NotifyService(
      GroupState rootState,
      IntFunction<Optional<GroupContext>> heldGroups,
      Network network,
      InstantSource clock,
      LongSupplier millis,
      ScheduledExecutorService timer,
      ExecutorService workers) {
    this.rootState = rootState;
    this.heldGroups = heldGroups;
    this.isClusterAddress = network.isClusterAddress();
    this.clock = clock;
    this.timer = timer;
    this.workers = workers;
    records = new LocalRRsetLookup(() -> heldGroups().map(GroupContext::store).toList());
    sender =
        new NotifySender(
            records,
            new NsTargets(
                records, network.resolver(), isClusterAddress, network.nameServerPort(), millis),
            network.client(),
            timer,
            workers,
            millis);
  }

  private Stream<GroupContext> heldGroups() {
    return Stream.concat(Stream.of(0), rootState.settings().groups().keySet().stream())
        .flatMap(number -> heldGroups.apply(number).stream());
  }

  /// Begins to tell.
  public void start() {
    var _ = reloadNotifySet(); // whoever is there already is not new
    rootState.subscribeSettings(this::onSettingsChanged);
    every(POLL_SECONDS, this::refreshGroups);
    every(REPORT_SECONDS, () -> lagMonitor.check(sender.states()));
  }

  private void every(long seconds, Runnable action) {
    Runnable soon =
        () -> {
          if (!notifySet.isEmpty()) {
            execute(action);
          }
        };
    var _ = timer.scheduleWithFixedDelay(soon, seconds, seconds, TimeUnit.SECONDS);
  }

  private void execute(Runnable action) {
    try {
      workers.execute(action);
    } catch (RejectedExecutionException e) {
      LOG.debug("the node is closing");
    }
  }

  private void onSettingsChanged(Settings now, Set<SettingKey> changed) {
    if (changed.stream().anyMatch(key -> key.getKind() == Kind.SECONDARY)) {
      execute(this::syncNewSecondaries);
    }
  }

  /// Who is new may have any version of any zone.
  private void syncNewSecondaries() {
    var before = notifySet;
    var fresh = reloadNotifySet();
    var zones = triggers().stream().flatMap(group -> group.zones(_ -> true).stream()).toList();
    fresh.forEach(server -> sender.changed(server, zones));
    if (!notifySet.nameServers().equals(before.nameServers())) {
      sender.changed(zones);
    }
  }

  private synchronized List<SecondaryServer> reloadNotifySet() {
    notifySet = NotifySet.of(rootState.settings());
    refreshGroups();
    return sender.configure(notifySet);
  }

  private synchronized Collection<NotifyTrigger> triggers() {
    return List.copyOf(triggers.values());
  }

  /// Looks which placement groups this node has, and leads.
  private synchronized void refreshGroups() {
    if (notifySet.isEmpty() && triggers.isEmpty()) {
      return;
    }
    var now = heldGroups().collect(Collectors.toMap(GroupContext::number, group -> group));
    triggers
        .values()
        .removeIf(known -> {
          var group = now.get(known.group().number());
          boolean isSame = group != null && group.store() == known.group().store();
          if (!isSame) {
            known.end();
          }
          return !isSame;
        });
    now.values()
        .forEach(group -> triggers.computeIfAbsent(group.number(), _ -> startTrigger(group)));
    forgetLostGroups();
  }

  private NotifyTrigger startTrigger(GroupContext group) {
    var changes =
        new NotifyTrigger(
            group, () -> !notifySet.isEmpty(), sender::changed, clock, timer, workers);
    changes.start();
    return changes;
  }

  /// Zones of groups that this node leads no more are for the next leader.
  private void forgetLostGroups() {
    var leading =
        triggers.values().stream()
            .filter(NotifyTrigger::isLeader)
            .map(changes -> changes.group().number())
            .collect(Collectors.toSet());
    if (!leading.containsAll(ledGroups)) {
      sender.forgetIf(zone -> !leading.contains(zone.group()));
    }
    ledGroups = leading;
  }

  /// How the secondaries stand, as far as this node tells them.
  public List<SecondaryState> states() {
    return sender.states();
  }

  /// Whether a node of this swarm answers at an address.
  public boolean isClusterAddress(ServerAddress address) {
    return isClusterAddress.test(address);
  }

  /// NOTIFYs that this node has sent.
  public long sent() {
    return sender.sent();
  }

  /// Those of them that nobody has answered, or with an error.
  public long failed() {
    return sender.failed();
  }

  /// Sends the same to all secondaries of a zone at once, and waits for their answers.
  ///
  /// @param serial the zone's
  public Map<SecondaryServer, SecondaryReply> send(
      NotifyAction step, DomainName zone, int group, int serial) {
    var about = new ChangedZone(zone, group, serial, true);
    var replies = new LinkedHashMap<SecondaryServer, CompletableFuture<SecondaryReply>>();
    for (var server : sender.notifySet(zone)) {
      replies.put(
          server, CompletableFuture.supplyAsync(() -> sender.send(server, step, about), workers));
    }
    var all = new LinkedHashMap<SecondaryServer, SecondaryReply>();
    replies.forEach((server, reply) -> all.put(server, reply.join()));
    return all;
  }
}
