package io.swarmdns.authority.notify;

import io.swarmdns.authority.client.DnsClient;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.jobs.GroupEvents;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.jobs.JobScheduler.Job;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import java.net.InetAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Sends NOTIFY (RFC 1996) to secondary servers when zones change, and tracks which servers have
/// caught up. Covers the placement groups that this node leads. Thread-safe.
public final class NotifyService implements GroupEvents.Listener {

  private static final Duration LAG_CHECK_INTERVAL = Duration.ofMinutes(1);

  private final GroupState rootState;
  private final ZoneLocator locator;
  private final GroupEvents events;

  private final Predicate<ServerAddress> isClusterAddress;
  private final LocalRRsetLookup records;
  private final NsTargets nameServers;
  private final NotifySender sender;
  private final InstantSource clock;
  private final JobScheduler scheduler;

  private final Job lagCheck;
  private final Map<Integer, NotifyTrigger> triggers = new ConcurrentSkipListMap<>();
  private final SecondaryLagMonitor lagMonitor = new SecondaryLagMonitor();
  private final AlsoNotifyIndex alsoNotify = new AlsoNotifyIndex();
  private volatile NotifySet notifySet = NotifySet.NONE;
  private volatile boolean hasSecondaries;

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
  public NotifyService(
      GroupState rootState, GroupEvents events, Network network, InstantSource clock) {
    this.rootState = rootState;
    this.events = events;
    locator =
        new ZoneLocator(rootState::settings, events.heldGroups().findFirst().orElseThrow().store());
    this.isClusterAddress = network.isClusterAddress();
    this.clock = clock;
    scheduler = events.scheduler();
    records =
        new LocalRRsetLookup(
            rootState::settings, () -> events.heldGroups().map(GroupContext::store).toList());
    nameServers = new NsTargets(records, network, scheduler::nowMillis);
    sender = new NotifySender(locator, records, nameServers, network.client(), scheduler);
    lagCheck = scheduler.addJob("secondary lag check", LAG_CHECK_INTERVAL, this::checkLag);
  }

  private Duration checkLag() {
    lagMonitor.check(sender.states());
    return hasSecondaries ? LAG_CHECK_INTERVAL : JobScheduler.NEVER;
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
    events.subscribe(this);
    rootState.subscribeSettings(this::onSettingsChanged);
  }

  private void onSettingsChanged(Settings now, Set<SettingKey> changed) {
    if (changed.stream().anyMatch(key -> key.getKind() == Kind.SECONDARY)) {
      scheduler.execute(this::syncNewSecondaries);
    }
    if (hasSecondaries && changed.stream().anyMatch(key -> key.getKind() == Kind.VIEW)) {
      scheduler.execute(() ->
          sender.changed(
              sender
                  .inAllViews(zones(_ -> true))
                  .filter(zone -> !zone.id().isInDefaultView())
                  .toList()));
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
    sender.forgetIf(zone -> changed.contains(locator.served(zone.id())));
    sender.changed(zones(changed::contains));
  }

  /// Queues a zone that has not changed, but that a view has begun to serve. Blocks.
  public void announce(ChangedZone zone) {
    sender.changed(List.of(zone));
  }

  /// Resumes NOTIFY for an unreachable server that has requested a transfer.
  public void onTransferRequest(InetAddress source) {
    sender.onRequest(source);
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
    return triggers.values().stream().flatMap(group -> group.zones(wanted).stream()).toList();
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
    notifySet = NotifySet.of(rootState::settings, zone -> records.isPrivate(locator.served(zone)));
    var ofMetadata = alsoNotify.addresses();
    hasSecondaries = !notifySet.isEmpty() || !ofMetadata.isEmpty();

    lagCheck.schedule(LAG_CHECK_INTERVAL);
    return sender.configure(notifySet, ofMetadata);
  }

  /// Keeps one [NotifyTrigger] for each group that this node leads. The new leaders of other groups
  /// send NOTIFY for the pending zones.
  @Override
  public void leadershipChanged() {
    for (int number : List.copyOf(triggers.keySet())) {
      if (!events.leads(number)) {
        Objects.requireNonNull(triggers.remove(number)).end();
        sender.forgetIf(zone -> zone.group() == number);
      }
    }
  }

  @Override
  public void leadershipGained(GroupContext group) {
    var trigger = new NotifyTrigger(group, sender::changed, clock, scheduler);
    trigger.start();
    Optional.ofNullable(triggers.put(group.number(), trigger)).ifPresent(NotifyTrigger::end);
    if (hasSecondaries) {
      scheduler.execute(trigger::reportRecentChanges);
    }
  }

  @Override
  public void zoneChanged(
      int group, ZoneId zone, @Nullable ZoneVersion before, @Nullable ZoneVersion after) {
    var trigger = hasSecondaries ? triggers.get(group) : null;
    if (trigger != null) {
      trigger.changed(zone, before, after);
    }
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
