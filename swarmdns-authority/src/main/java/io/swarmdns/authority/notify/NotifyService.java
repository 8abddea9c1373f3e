package io.swarmdns.authority.notify;

import io.swarmdns.authority.client.DnsClient;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.jobs.JobScheduler.Job;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.ZoneId;
import java.net.InetAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Sends NOTIFY (RFC 1996) to secondary servers when zones change, and tracks which servers have
/// caught up. Covers the placement groups that this node leads. Thread-safe.
public final class NotifyService {
  /// How often to check which placement groups this node holds and leads.
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

  private static final Duration LAG_CHECK_INTERVAL = Duration.ofMinutes(1);

  private final GroupState rootState;
  private final IntFunction<Optional<GroupContext>> heldGroups;

  private final Predicate<ServerAddress> isClusterAddress;
  private final LocalRRsetLookup records;
  private final NsTargets nameServers;
  private final NotifySender sender;
  private final InstantSource clock;
  private final JobScheduler scheduler;
  private final Job groupPoll;
  private final Job lagCheck;
  private final Map<Integer, NotifyTrigger> triggers = new TreeMap<>();
  private final SecondaryLagMonitor lagMonitor = new SecondaryLagMonitor();
  private final AlsoNotifyIndex alsoNotify = new AlsoNotifyIndex();
  private volatile NotifySet notifySet = NotifySet.NONE;
  private volatile boolean hasSecondaries;

  /// The placement groups for which this node was the leader at the last check.
  private Set<Integer> ledGroups = Set.of();

  /// The network dependencies of the NOTIFY service.
  ///
  /// @param client sends NOTIFY messages and SOA queries
  /// @param resolver resolves the host names in NS records
  /// @param isClusterAddress whether an address belongs to a node of this cluster
  /// @param nameServerPort the port of the servers found in NS records
  public record Network(
      DnsClient client,
      NsTargets.Resolver resolver,
      Predicate<ServerAddress> isClusterAddress,
      int nameServerPort) {}

  /// @param rootState the state of group 0, which has the settings
  /// @param heldGroups the placement groups that this node holds, by number
  public NotifyService(
      GroupState rootState,
      IntFunction<Optional<GroupContext>> heldGroups,
      Network network,
      InstantSource clock,
      JobScheduler scheduler) {
    this.rootState = rootState;
    this.heldGroups = heldGroups;
    this.isClusterAddress = network.isClusterAddress();
    this.clock = clock;
    this.scheduler = scheduler;
    records =
        new LocalRRsetLookup(
            rootState::settings, () -> heldGroups().map(GroupContext::store).toList());
    nameServers = new NsTargets(records, network, scheduler::nowMillis);
    sender =
        new NotifySender(rootState::settings, records, nameServers, network.client(), scheduler);
    groupPoll = addPeriodicJob("NOTIFY poll", POLL_INTERVAL, this::refreshGroups);
    lagCheck = addPeriodicJob("secondary lag check", LAG_CHECK_INTERVAL, this::checkLag);
  }

  private void checkLag() {
    lagMonitor.check(sender.states());
  }

  /// Adds a periodic job that pauses while no secondary servers are configured.
  private Job addPeriodicJob(String name, Duration interval, Runnable action) {
    return scheduler.addJob(
        name,
        interval,
        () -> {
          if (!hasSecondaries) {
            return JobScheduler.NEVER;
          }
          action.run();
          return interval;
        });
  }

  private Stream<GroupContext> heldGroups() {
    return Stream.concat(Stream.of(0), rootState.settings().groups().keySet().stream())
        .flatMap(number -> heldGroups.apply(number).stream());
  }

  /// Sends no NOTIFY before the node accepts queries. A secondary server that cannot reach the node
  /// after a NOTIFY may not try again for minutes. Call this method before [#start].
  public void holdUntil(CompletionStage<?> listening) {
    sender.holdUntil(listening);
  }

  /// Loads the notify set and starts watching for changes.
  public void start() {
    // Servers that are configured at startup are not treated as new.
    var _ =
        reloadAlsoNotify(
            rootState.settings().all(Kind.ZONE_METADATA).stream().map(Setting::getKey).toList());
    var _ = reloadNotifySet();
    rootState.subscribeSettings(this::onSettingsChanged);
  }

  private void onSettingsChanged(Settings now, Set<SettingKey> changed) {
    if (changed.stream().anyMatch(key -> key.getKind() == Kind.SECONDARY)) {
      scheduler.execute(this::syncNewSecondaries);
    }
    var metadata = changed.stream().filter(key -> key.getKind() == Kind.ZONE_METADATA).toList();
    if (!metadata.isEmpty()) {
      scheduler.execute(() -> syncAlsoNotify(metadata));
    }
    var privacy =
        changed.stream()
            .filter(key -> key.getKind() == Kind.PRIVATE_ZONE)
            .map(key -> ZoneId.parse(key.getName()))
            .collect(Collectors.toSet());
    if (hasSecondaries && !privacy.isEmpty()) {
      scheduler.execute(() -> syncPrivacy(privacy));
    }
  }

  /// Queues zones again, because becoming private or public changes their secondary servers but not
  /// their serials.
  private void syncPrivacy(Set<ZoneId> changed) {
    sender.forgetIf(zone -> changed.contains(zone.id()));
    sender.changed(zones(changed::contains));
  }

  /// Queues the zones whose ALSO-NOTIFY servers have changed.
  private void syncAlsoNotify(List<SettingKey> metadata) {
    var changed = reloadAlsoNotify(metadata);
    if (!changed.isEmpty()) {
      syncNewSecondaries();
      sender.changed(zones(changed::contains));
    }
  }

  private synchronized Set<ZoneId> reloadAlsoNotify(List<SettingKey> metadata) {
    var changed = new HashSet<ZoneId>();
    for (var key : metadata) {
      var zone = ZoneId.parse(key.getName());
      if (alsoNotify.update(rootState.settings(), zone)) {
        changed.add(zone);
      }
    }
    return changed;
  }

  private List<ChangedZone> zones(Predicate<ZoneId> wanted) {
    return triggers().stream().flatMap(group -> group.zones(wanted).stream()).toList();
  }

  /// Reloads the notify set. Queues all zones for each newly added secondary server, because the
  /// serials on that server are unknown.
  private void syncNewSecondaries() {
    var before = notifySet;
    var fresh = reloadNotifySet();
    fresh.forEach(server -> sender.changed(server, zones(_ -> true)));
    if (!notifySet.nameServers().equals(before.nameServers())) {
      sender.changed(zones(_ -> true));
    }
  }

  private synchronized List<SecondaryServer> reloadNotifySet() {
    notifySet = NotifySet.of(rootState::settings, records::isPrivate);
    var ofMetadata = alsoNotify.addresses();
    hasSecondaries = !notifySet.isEmpty() || !ofMetadata.isEmpty();
    refreshGroups();
    groupPoll.schedule(POLL_INTERVAL);
    lagCheck.schedule(LAG_CHECK_INTERVAL);
    return sender.configure(notifySet, ofMetadata);
  }

  private synchronized Collection<NotifyTrigger> triggers() {
    return List.copyOf(triggers.values());
  }

  /// Starts a [NotifyTrigger] for each placement group that this node now holds, and stops the
  /// triggers of other groups. Also checks whether this node has lost the leadership of a group.
  private synchronized void refreshGroups() {
    if (!hasSecondaries && triggers.isEmpty()) {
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
    var changes = new NotifyTrigger(group, () -> hasSecondaries, sender::changed, clock, scheduler);
    changes.start();
    return changes;
  }

  /// Drops the pending zones of placement groups that this node no longer leads. The new leader
  /// sends NOTIFY for those zones.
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

  /// Returns the state of each secondary server, for the zones that this node sends NOTIFY for.
  public List<SecondaryState> states() {
    return sender.states();
  }

  /// Whether the address belongs to a node of this cluster.
  public boolean isClusterAddress(ServerAddress address) {
    return isClusterAddress.test(address);
  }

  /// Returns the addresses of the external servers in a zone's NS records; none if this node does
  /// not hold the zone. Blocks while names are resolved.
  public List<InetAddress> nameServerAddresses(ZoneId zone) {
    return nameServers.of(zone).stream().map(ServerAddress::ip).toList();
  }

  /// The number of NOTIFY messages that this node has sent.
  public long sent() {
    return sender.sent();
  }

  /// The number of NOTIFY messages that got no response or an error response.
  public long failed() {
    return sender.failed();
  }

  /// Sends a NOTIFY or an SOA query to all secondary servers of a zone in parallel, and waits for
  /// the results.
  ///
  /// @param serial the zone's current serial
  public Map<SecondaryServer, SecondaryReply> send(
      NotifyAction action, ZoneId zone, int group, int serial) {
    var changed = new ChangedZone(zone, group, serial, true);
    var gone = new SecondaryReply.NoResponse("was not contacted because the zone no longer exists");
    var replies = new LinkedHashMap<SecondaryServer, CompletableFuture<SecondaryReply>>();
    for (var server : sender.notifySet(zone)) {
      replies.put(
          server,
          CompletableFuture.supplyAsync(
              () -> sender.send(server, action, changed).orElse(gone), scheduler.workers()));
    }
    var all = new LinkedHashMap<SecondaryServer, SecondaryReply>();
    replies.forEach((server, reply) -> all.put(server, reply.join()));
    return all;
  }
}
