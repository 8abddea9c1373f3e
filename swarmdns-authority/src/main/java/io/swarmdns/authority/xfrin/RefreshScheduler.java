package io.swarmdns.authority.xfrin;

import io.grpc.Channel;
import io.swarmdns.authority.acl.Acl;
import io.swarmdns.authority.acl.Requester;
import io.swarmdns.authority.client.DnsClient;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.jobs.DeadlineQueue;
import io.swarmdns.authority.jobs.GroupEvents;
import io.swarmdns.authority.jobs.JobContext;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.jobs.JobScheduler.Job;
import io.swarmdns.authority.jobs.JobScheduler.KeyedJob;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.Grant.Verb;
import io.swarmdns.proto.PrimaryContact;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.system.NodeClock;
import io.swarmdns.zone.name.ZoneId;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Schedules the refresh of the secondary zones in the placement groups that this node leads. A
/// zone is refreshed when an SOA timer expires, when a NOTIFY arrives, on request, and after a
/// change of leadership. Results are stored in the cluster's settings, so a new leader can continue
/// the schedule. Thread-safe.
public final class RefreshScheduler implements GroupEvents.Listener {
  private static final Logger LOG = LoggerFactory.getLogger(RefreshScheduler.class);

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private final JobContext context;
  private final Function<String, Optional<Channel>> nodes;
  private final InstantSource clock;
  private final Job poll;
  private final KeyedJob<ZoneId> refreshes;
  private final Job flush;
  private final Job refusalReports;
  private final RefusedNotifies refusals;
  private final SecondaryZones zones;
  private final PrimaryContactTracker contacts;

  /// Zones with settings or a local confirmation that changed since the last poll.
  private final Set<ZoneId> changed = ConcurrentHashMap.newKeySet();

  /// Zones for which a NOTIFY or a refresh request has arrived.
  private final Set<ZoneId> notified = ConcurrentHashMap.newKeySet();

  // Guarded by this.
  private final DeadlineQueue<ZoneId> schedule = new DeadlineQueue<>();
  private final SoaQueryLimiter limiter;
  private long polledMillis;

  /// Zones that became due again while their refresh was in progress.
  private final Set<ZoneId> rerun = new HashSet<>();

  /// Zones that have not been scheduled since the last change of leadership. They are refreshed
  /// immediately, because a NOTIFY to the previous leader may have been lost.
  private final Set<ZoneId> inherited = new HashSet<>();

  private final RefreshJob refresh;
  private final PrimaryReachability reachability;

  private final SoaExpiryMonitor expiry;

  /// Whether any secondary zone has been configured since this node started.
  private volatile boolean started;

  /// @param nodes the channels to other nodes, by name
  public RefreshScheduler(
      JobContext context,
      Function<String, Optional<Channel>> nodes,
      DnsClient client,
      NodeClock nodeClock) {
    this.context = context;
    this.nodes = nodes;
    // A refresh that is dated in the past would expire the zone when the clock is corrected.
    clock = nodeClock.notBehind();
    zones = new SecondaryZones(context, clock);
    contacts = new PrimaryContactTracker("node " + context.node(), context.settings());
    InstantSource monotonic = () -> Instant.ofEpochMilli(context.scheduler().nowMillis());
    reachability = new PrimaryReachability(monotonic);
    limiter = new SoaQueryLimiter(reachability::isFast);
    var scheduler = context.scheduler();
    var proxies = new PrimaryProxies(this::proxyCandidates, scheduler.workers(), client, monotonic);
    refresh = new RefreshJob(context, zones, client, proxies, reachability);
    expiry =
        new SoaExpiryMonitor(
            context.locator(), context.groups(), new LeaderlessRefresh(refresh, changed::add));
    poll = scheduler.addTimerJob("refresh poll", this::poll);
    poll.onFailure(
        e -> LOG.error("scheduling of secondary zone refreshes failed and will be retried", e));
    refreshes =
        scheduler.addKeyedJob("refresh", SoaQueryLimiter.CONCURRENT_MAX, POLL_INTERVAL, this::run);
    flush = scheduler.addJob("refresh results", POLL_INTERVAL, contacts::flush);
    refusals = new RefusedNotifies(clock);
    refusalReports = scheduler.addJob("refused NOTIFY reports", POLL_INTERVAL, this::sendRefusals);
  }

  /// Returns a comparer that reaches other servers over the same routes as a refresh.
  public ZoneComparer comparer() {
    return new ZoneComparer(refresh.client(), refresh.proxies());
  }

  /// Returns the other primary nodes. Witnesses and backup nodes are not used as proxies, because
  /// they are not trusted to supply zone content.
  private Map<String, Channel> proxyCandidates() {
    var others = new TreeMap<String, Channel>();
    context
        .cluster()
        .nodes()
        .forEach((name, node) -> {
          if (node.getRole() == Role.PRIMARY && !name.equals(context.node())) {
            nodes.apply(name).ifPresent(channel -> others.put(name, channel));
          }
        });
    return others;
  }

  /// Returns the secondary zones that have expired or failed their last refresh.
  public List<UnconfirmedZone> unconfirmed() {
    return expiry.unconfirmed();
  }

  /// Returns the number of refreshes that this node has performed, by result.
  public Map<RefreshResult, Long> counts() {
    return Map.copyOf(refresh.counts());
  }

  /// Subscribes to settings changes. No job runs until a secondary zone is configured.
  public void start() {
    context.rootGroup().state().subscribeSettings((_, keys) -> onSettingsChanged(keys));
    context.events().subscribe(this);
  }

  private void onSettingsChanged(Set<SettingKey> keys) {
    boolean hasSourceChanged = keys.stream().anyMatch(key -> key.getKind() == Kind.PRIMARY_SOURCE);
    if (!hasSourceChanged && !started) {
      return;
    }
    started = true;
    for (var key : keys) {
      switch (key.getKind()) {
        case PRIMARY_SOURCE, PRIMARY_CONTACT, PLACED_ZONE ->
            changed.add(ZoneId.parse(key.getName()));
        case SIGNED_ZONE -> recordPrimarySerial(ZoneId.parse(key.getName()));
        default -> {}
      }
    }
    if (hasSourceChanged) {
      poll.wake();
    }
  }

  /// Signing gives a secondary zone its own serials. A refresh records that fact, which is still
  /// needed after the signing has ended.
  private void recordPrimarySerial(ZoneId zone) {
    if (context.cluster().primaryContact(zone).filter(contact -> !contact.hasSerial()).isPresent()
        && isLed(zone)) {
      requestRefresh(zone);
    }
  }

  /// Handles a NOTIFY. The message triggers a refresh if its sender is one of the zone's primary
  /// servers or is allowed by a grant. A primary server need not match the view of its zone, so the
  /// zones with the same origin in other views are also refreshed if the sender is their primary
  /// server.
  ///
  /// @param zone the zone that the sender's view selects
  /// @return whether the NOTIFY was accepted
  public boolean onNotify(ZoneId zone, Requester requester) {
    var now = context.cluster();
    boolean isGranted =
        now.primarySource(zone).isPresent()
            && new Acl(now).decide(Verb.NOTIFY, zone, requester).allowed();
    var accepted =
        inAllViews(now, zone)
            .filter(each ->
                isPrimary(now, each, requester.address()) || (isGranted && each.equals(zone)))
            .toList();
    accepted.forEach(this::requestRefresh);
    return !accepted.isEmpty();
  }

  /// Records that this node has refused a NOTIFY for a secondary zone.
  public void onRefused(ZoneId zone, Requester sender) {
    refusals.addLocal(new RefusedNotifies.Refusal(zone, sender));
  }

  void onRefusedElsewhere(RefusedNotifies.Refusal refusal) {
    refusals.add(refusal);
  }

  /// Returns the warnings about the refused NOTIFY messages for a zone, from all nodes.
  public List<Problem> refusedNotifies(ZoneId zone) {
    return refusals.warnings(context.cluster(), zone);
  }

  private Duration sendRefusals() {
    var unsent = refusals.takeUnsent();
    for (var node : context.cluster().nodes().keySet()) {
      if (!node.equals(context.node())) {
        nodes.apply(node).ifPresent(channel -> NotifyForwarder.sendRefusals(channel, unsent));
      }
    }
    return JobScheduler.NEVER;
  }

  /// Returns the IDs that a zone's origin has in the default view and in all other views.
  static Stream<ZoneId> inAllViews(Settings settings, ZoneId zone) {
    var views = settings.all(Kind.VIEW).stream().map(view -> view.getKey().getName());
    return Stream.concat(Stream.of(ZoneId.DEFAULT_VIEW), views)
        .map(view -> new ZoneId(zone.origin(), view));
  }

  /// Whether the address belongs to one of the zone's primary servers.
  public static boolean isPrimary(Settings settings, ZoneId zone, InetAddress address) {
    return settings.primarySource(zone).stream()
        .flatMap(source -> source.getAddressesList().stream())
        .anyMatch(text -> ServerAddress.parse(text).ip().equals(address));
  }

  /// Requests an immediate refresh of a zone. The request is forwarded if another node leads the
  /// zone's placement group.
  public void requestRefresh(ZoneId zone) {
    if (notified.add(zone)) {
      poll.wake();
    }
  }

  /// Starts the refreshes that are due and that [SoaQueryLimiter] admits. SOA timers use the wall
  /// clock, so that they remain valid for a new leader. The timers are therefore checked here and
  /// not by the job scheduler, which uses a monotonic clock.
  private synchronized Duration poll() {
    long now = clock.millis();
    if (now < polledMillis - POLL_INTERVAL.toMillis()) {
      // The clock was set back, so all deadlines are too late.
      changed.addAll(context.zonesWith(Kind.PRIMARY_SOURCE));
    }
    polledMillis = now;
    for (var zone : List.copyOf(changed)) {
      changed.remove(zone);
      if (!limiter.isInFlight(zone)) {
        schedule(zone, contacts.contact(zone));
      }
      expiry.changed(zone);
    }
    expiry.check(context.cluster(), now);
    processNotifies();
    retryRecovered();
    for (var due = schedule.next(now); due.isPresent(); due = schedule.next(now)) {
      enqueue(due.get());
    }
    for (var next = limiter.next(); next.isPresent(); next = limiter.next()) {
      refreshes.schedule(next.get(), Duration.ZERO);
    }
    refreshes.reportHeldBack(limiter.waitingCount());
    if (!contacts.isEmpty()) {
      flush.scheduleIfIdle(Duration.ZERO);
    }
    if (refusals.hasUnsent()) {
      refusalReports.scheduleIfIdle(Duration.ZERO);
    }
    return POLL_INTERVAL;
  }

  /// Reschedules all zones after a change of leadership.
  @Override
  public synchronized void leadershipChanged() {
    if (started) {
      schedule.clear();
      limiter.clear();
      var all = context.zonesWith(Kind.PRIMARY_SOURCE);
      inherited.addAll(all);
      changed.addAll(all);
      poll.wake();
    }
  }

  private boolean isLed(ZoneId zone) {
    return zones.group(zone).filter(context.events()::leads).isPresent();
  }

  private void schedule(ZoneId zone, PrimaryContact contact) {
    boolean isInherited = inherited.remove(zone);
    if (!isLed(zone)) {
      schedule.remove(zone);
      return;
    }
    boolean isRequested =
        context.cluster().primarySource(zone).map(PrimarySource::getAsked).orElse(0L)
            != contact.getAnswered();
    schedule.put(
        zone,
        isRequested ? 0 : isInherited ? polledMillis : zones.nextRefreshMillis(zone, contact));
  }

  /// Handles the zones for which a NOTIFY has arrived. If this node leads a zone's placement group,
  /// the zone is refreshed immediately. Otherwise the NOTIFY is forwarded to the group's leader.
  private void processNotifies() {
    var byNode = new HashMap<String, List<ZoneId>>();
    for (var zone : List.copyOf(notified)) {
      notified.remove(zone);
      if (isLed(zone)) {
        zones.addresses(zone).forEach(reachability::clearHoldDown);
        schedule.put(zone, 0);
      } else {
        notifyTargets(zone)
            .forEach(node -> byNode.computeIfAbsent(node, _ -> new ArrayList<>()).add(zone));
      }
    }
    byNode.forEach((node, some) ->
        nodes
            .apply(node)
            .ifPresent(
                channel -> context.scheduler().execute(() -> NotifyForwarder.send(channel, some))));
  }

  /// Returns the nodes to which a NOTIFY is forwarded. A node outside the zone's placement group
  /// does not know the group's leader, and forwards the NOTIFY to all nodes of the group.
  private List<String> notifyTargets(ZoneId zone) {
    var holders =
        zones.group(zone).stream()
            .flatMap(number -> context.cluster().group(number).getNodesList().stream())
            .toList();
    return zones.heldGroup(zone).isPresent() || holders.contains(context.node())
        ? leader(zone).stream().toList()
        : holders;
  }

  private Optional<String> leader(ZoneId zone) {
    return zones
        .heldGroup(zone)
        .flatMap(group -> group.log().leader())
        .map(PeerIds::node)
        .filter(node -> !node.equals(context.node()));
  }

  /// Immediately retries the failed zones of each primary server that has started responding again.
  private void retryRecovered() {
    var returned = reachability.takeRecovered();
    if (returned.isEmpty()) {
      return;
    }
    for (var zone : context.zonesWith(Kind.PRIMARY_SOURCE)) {
      if (isLed(zone)
          && !contacts.contact(zone).getFailure().isEmpty()
          && zones.addresses(zone).stream().anyMatch(returned::contains)) {
        schedule.put(zone, 0);
      }
    }
  }

  /// Queues a due zone in the limiter, or marks it for a rerun if its refresh is in progress.
  private void enqueue(ZoneId zone) {
    var servers = zones.addresses(zone);
    if (servers.isEmpty()) {
      return;
    }
    if (limiter.isInFlight(zone)) {
      rerun.add(zone);
      return;
    }
    var contact = contacts.contact(zone);
    if (zones.needsLastAttempt(zone, contact)) {
      servers.forEach(reachability::clearHoldDown);
    }
    var first =
        servers.stream()
            .filter(server -> reachability.holdDownReason(server).isEmpty())
            .findFirst()
            .orElse(servers.getFirst());
    boolean isUnconfirmed = contact.getConfirmedMillis() == 0 || !contact.getFailure().isEmpty();
    limiter.add(zone, new SoaQueryLimiter.QueueKey(first, isUnconfirmed));
  }

  /// Refreshes one zone. The zone's next refresh is scheduled through the limiter, not by the
  /// returned delay.
  private Duration run(ZoneId zone) throws InterruptedException {
    var source = context.cluster().primarySource(zone);
    var group = zones.heldGroup(zone);
    var before = contacts.contact(zone);
    var after =
        source.isEmpty() || group.isEmpty()
            ? before
            : refresh.run(zone, source.get(), before, group.get(), () -> onReceived(zone));
    if (zones.needsSaving(zone, before, after)) {
      contacts.record(zone, after);
    }
    onRefreshDone(zone, after);
    return JobScheduler.NEVER;
  }

  private synchronized void onReceived(ZoneId zone) {
    limiter.releaseServer(zone);
    poll.wake();
  }

  private synchronized void onRefreshDone(ZoneId zone, PrimaryContact after) {
    limiter.end(zone);
    schedule(zone, after);
    if (rerun.remove(zone)) {
      notified.add(zone);
    }
    poll.wake();
  }
}
