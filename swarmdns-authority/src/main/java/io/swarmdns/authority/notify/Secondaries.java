package io.swarmdns.authority.notify;

import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.submit.GroupParts;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.Settings;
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
public final class Secondaries {
  /// How often it is looked whether this node has got, or given up, a placement group.
  private static final long LOOK_SECONDS = 5;

  /// How often it is looked who is behind.
  private static final long REPORT_SECONDS = 60;

  private static final Logger LOG = LoggerFactory.getLogger(Secondaries.class);

  private final GroupState everywhere;
  private final IntFunction<Optional<GroupParts>> held;
  private final ZoneRecords records;
  private final Predicate<ServerAddress> isOurs;
  private final Notifier notifier;
  private final InstantSource clock;
  private final ScheduledExecutorService timer;
  private final ExecutorService workers;
  private final Map<Integer, LiveChanges> groups = new TreeMap<>();
  private final BehindWatch behind = new BehindWatch();
  private volatile Audience audience = Audience.NONE;

  /// The placement groups that this node led at the last look.
  private Set<Integer> led = Set.of();

  /// Where other servers are, and what they are.
  ///
  /// @param line to them
  /// @param resolver for the names of servers in NS records
  /// @param isOurs whether a node of this swarm answers at an address
  /// @param nameServerPort where servers in NS records answer
  public record Network(
      SecondaryLine line,
      NameServers.Resolver resolver,
      Predicate<ServerAddress> isOurs,
      int nameServerPort) {}

  /// @param everywhere the state of group 0, which has the settings
  /// @param held the placement groups that this node holds, by number
  /// @param timer nothing that blocks runs there
  /// @param workers run what blocks, a virtual thread each
  public Secondaries(
      GroupState everywhere,
      IntFunction<Optional<GroupParts>> held,
      Network network,
      InstantSource clock,
      ScheduledExecutorService timer,
      ExecutorService workers) {
    this(
        everywhere,
        held,
        network,
        clock,
        () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
        timer,
        workers);
  }

  /// @param millis a clock that only goes forward, as the timer's does
  public Secondaries(
      GroupState everywhere,
      IntFunction<Optional<GroupParts>> held,
      Network network,
      InstantSource clock,
      LongSupplier millis,
      ScheduledExecutorService timer,
      ExecutorService workers) {
    this.everywhere = everywhere;
    this.held = held;
    this.isOurs = network.isOurs();
    this.clock = clock;
    this.timer = timer;
    this.workers = workers;
    records = new ZoneRecords(() -> held().map(GroupParts::store).toList());
    notifier =
        new Notifier(
            records,
            new NameServers(records, network.resolver(), isOurs, network.nameServerPort(), millis),
            network.line(),
            timer,
            workers,
            millis);
  }

  private Stream<GroupParts> held() {
    return Stream.concat(Stream.of(0), everywhere.settings().groups().keySet().stream())
        .flatMap(number -> held.apply(number).stream());
  }

  /// Begins to tell.
  public void start() {
    var _ = follow(); // whoever is there already is not new
    everywhere.subscribeSettings(this::changed);
    every(LOOK_SECONDS, this::look);
    every(REPORT_SECONDS, () -> behind.look(notifier.states()));
  }

  private void every(long seconds, Runnable action) {
    Runnable soon =
        () -> {
          if (!audience.isEmpty()) {
            work(action);
          }
        };
    var _ = timer.scheduleWithFixedDelay(soon, seconds, seconds, TimeUnit.SECONDS);
  }

  private void work(Runnable action) {
    try {
      workers.execute(action);
    } catch (RejectedExecutionException e) {
      LOG.debug("the node is closing");
    }
  }

  private void changed(Settings now, Set<SettingKey> changed) {
    if (changed.stream().anyMatch(key -> key.getKind() == Kind.SECONDARY)) {
      work(this::followNew);
    }
  }

  /// Who is new may have any version of any zone.
  private void followNew() {
    var before = audience;
    var fresh = follow();
    var zones = groups().stream().flatMap(group -> group.zones(_ -> true).stream()).toList();
    fresh.forEach(server -> notifier.changed(server, zones));
    if (!audience.nameServers().equals(before.nameServers())) {
      notifier.changed(zones);
    }
  }

  private synchronized List<SecondaryServer> follow() {
    audience = Audience.of(everywhere.settings());
    look();
    return notifier.follow(audience);
  }

  private synchronized Collection<LiveChanges> groups() {
    return List.copyOf(groups.values());
  }

  /// Looks which placement groups this node has, and leads.
  private synchronized void look() {
    if (audience.isEmpty() && groups.isEmpty()) {
      return;
    }
    var now = held().collect(Collectors.toMap(GroupParts::number, group -> group));
    groups
        .values()
        .removeIf(known -> {
          var group = now.get(known.group().number());
          boolean isSame = group != null && group.store() == known.group().store();
          if (!isSame) {
            known.end();
          }
          return !isSame;
        });
    now.values().forEach(group -> groups.computeIfAbsent(group.number(), _ -> begin(group)));
    forgetOthers();
  }

  private LiveChanges begin(GroupParts group) {
    var changes =
        new LiveChanges(group, () -> !audience.isEmpty(), notifier::changed, clock, timer, workers);
    changes.start();
    return changes;
  }

  /// Zones of groups that this node leads no more are for the next leader.
  private void forgetOthers() {
    var leading =
        groups.values().stream()
            .filter(LiveChanges::leads)
            .map(changes -> changes.group().number())
            .collect(Collectors.toSet());
    if (!leading.containsAll(led)) {
      notifier.forgetIf(zone -> !leading.contains(zone.group()));
    }
    led = leading;
  }

  /// How the secondaries stand, as far as this node tells them.
  public List<SecondaryState> states() {
    return notifier.states();
  }

  /// Whether a node of this swarm answers at an address.
  public boolean isOurs(ServerAddress address) {
    return isOurs.test(address);
  }

  /// NOTIFYs that this node has sent.
  public long sent() {
    return notifier.sent();
  }

  /// Those of them that nobody has answered, or with an error.
  public long failed() {
    return notifier.failed();
  }

  /// Sends the same to all secondaries of a zone at once, and waits for their answers.
  ///
  /// @param serial the zone's
  public Map<SecondaryServer, Reply> send(Step step, DomainName zone, int group, int serial) {
    var about = new ChangedZone(zone, group, serial, true);
    var replies = new LinkedHashMap<SecondaryServer, CompletableFuture<Reply>>();
    for (var server : notifier.audience(zone)) {
      replies.put(
          server, CompletableFuture.supplyAsync(() -> notifier.send(server, step, about), workers));
    }
    var all = new LinkedHashMap<SecondaryServer, Reply>();
    replies.forEach((server, reply) -> all.put(server, reply.join()));
    return all;
  }
}
