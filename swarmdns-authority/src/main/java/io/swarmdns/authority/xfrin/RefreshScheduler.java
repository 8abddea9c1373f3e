package io.swarmdns.authority.xfrin;

import io.grpc.Channel;
import io.swarmdns.authority.acl.Acl;
import io.swarmdns.authority.acl.Requester;
import io.swarmdns.authority.client.DnsClient;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.jobs.ZoneDeadlineQueue;
import io.swarmdns.authority.jobs.ZoneLocks;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.authority.submit.TransferSubmitter;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.authority.submit.ZoneNameRegistry;
import io.swarmdns.proto.Grant.Verb;
import io.swarmdns.proto.PrimaryContact;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.DomainName;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps zones that come from primaries as these have them. For each placement group its leader
/// asks, if need be through another node: when the SOA says so, when a primary tells of a change,
/// when somebody wants it, and when it has just begun to lead. What came of it is in the swarm's
/// settings, so that the next leader goes on. Thread-safe.
public final class RefreshScheduler {
  private static final Logger LOG = LoggerFactory.getLogger(RefreshScheduler.class);

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private final RefreshContext context;
  private final DnsClient client;
  private final SettingsWriter settings;
  private final SecondaryZones zones;
  private final PrimaryContactTracker contacts;

  /// Zones whose settings have changed.
  private final Set<DomainName> changed = ConcurrentHashMap.newKeySet();

  /// Zones that have changed at their primary, as that says.
  private final Set<DomainName> notified = ConcurrentHashMap.newKeySet();

  // Guarded by this.
  private final ZoneDeadlineQueue schedule = new ZoneDeadlineQueue();
  private final SoaQueryLimiter limiter;

  /// Those that were due once more while their primaries were asked.
  private final Set<DomainName> rerun = new HashSet<>();

  /// Those that this node leads now and has not asked for. What their primaries told the leader
  /// before may have been lost with it.
  private final Set<DomainName> inherited = new HashSet<>();

  private final RefreshJob refresh;
  private final PrimaryReachability reachability;
  private final AtomicBoolean started = new AtomicBoolean();
  private final SoaExpiryMonitor expiry;
  private Set<Integer> ledGroups = Set.of();
  private boolean flushing;

  /// The node that this is for.
  ///
  /// @param rootGroup group 0, which has the swarm's settings
  /// @param groups the placement groups that the node holds, by number
  /// @param nodes ways to other nodes, by name
  /// @param workers run what blocks, a virtual thread each
  /// @param timer for delays; nothing that blocks runs there
  public record RefreshContext(
      String node,
      GroupContext rootGroup,
      IntFunction<Optional<GroupContext>> groups,
      Function<String, Optional<Channel>> nodes,
      ExecutorService workers,
      ScheduledExecutorService timer) {}

  /// @param settings changes the swarm's
  /// @param locks with others who edit zones by themselves
  public RefreshScheduler(
      RefreshContext context, SettingsWriter settings, DnsClient client, ZoneLocks locks) {
    this.context = context;
    this.settings = settings;
    this.client = client;
    var rootGroup = context.rootGroup();
    var places = new ZoneLocator(rootGroup.state()::settings, rootGroup.store());
    zones = new SecondaryZones(this::cluster, places, context.groups(), client);
    expiry = new SoaExpiryMonitor(places, context.groups());
    contacts = new PrimaryContactTracker("node " + context.node(), settings);
    reachability = new PrimaryReachability(client.clock());
    limiter = new SoaQueryLimiter(reachability::isFast);
    var proxies = new PrimaryProxies(this::proxyCandidates, context.workers(), client);
    refresh = new RefreshJob(client, proxies, reachability, locks);
  }

  /// Witnesses and backup nodes are not trusted with what a zone is to be.
  private Map<String, Channel> proxyCandidates() {
    var others = new TreeMap<String, Channel>();
    cluster()
        .nodes()
        .forEach((name, node) -> {
          if (node.getRole() == Role.PRIMARY && !name.equals(context.node())) {
            context.nodes().apply(name).ifPresent(channel -> others.put(name, channel));
          }
        });
    return others;
  }

  /// The zones that their primaries have failed.
  public List<UnconfirmedZone> unconfirmed() {
    return expiry.unconfirmed();
  }

  /// How often this node has asked primaries, by outcome.
  public Map<RefreshResult, Long> counts() {
    return Map.copyOf(refresh.counts());
  }

  /// Begins, and ends with the timer. Until a zone has a primary no thread is woken.
  public void start() {
    context.rootGroup().state().subscribeSettings((_, keys) -> onSettingsChanged(keys));
  }

  private void startPolling() {
    long millis = POLL_INTERVAL.toMillis();
    try {
      var _ =
          context.timer().scheduleWithFixedDelay(this::poll, millis, millis, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) {
      LOG.debug("the node is closing");
    }
  }

  private void onSettingsChanged(Set<SettingKey> keys) {
    boolean concerns = keys.stream().anyMatch(key -> key.getKind() == Kind.PRIMARY_SOURCE);
    if (concerns && !started.getAndSet(true)) {
      startPolling();
    }
    if (!started.get()) {
      return;
    }
    for (var key : keys) {
      switch (key.getKind()) {
        case PRIMARY_SOURCE, PRIMARY_CONTACT, PLACED_ZONE ->
            changed.add(DomainName.parse(key.getName()));
        default -> {}
      }
    }
    if (concerns) {
      schedulePoll();
    }
  }

  /// Takes word of a change (NOTIFY) from anybody: it counts when a primary of the zone says so, or
  /// whom a grant lets.
  ///
  /// @return whether it counts
  public boolean onNotify(DomainName origin, Requester requester) {
    var now = cluster();
    if (now.primarySource(origin).isEmpty()
        || !isPrimary(now, origin, requester.address())
            && !new Acl(now).decide(Verb.NOTIFY, origin, requester).allowed()) {
      return false;
    }
    requestRefresh(origin);
    return true;
  }

  /// Whether one of the zone's primaries has this address.
  public static boolean isPrimary(Settings settings, DomainName origin, InetAddress address) {
    return settings.primarySource(origin).stream()
        .flatMap(source -> source.getAddressesList().stream())
        .anyMatch(text -> ServerAddress.parse(text).ip().equals(address));
  }

  /// Has a zone's primaries asked at once, by this node or by the one that leads the zone's group.
  public void requestRefresh(DomainName origin) {
    if (notified.add(origin)) {
      schedulePoll();
    }
  }

  private void schedulePoll() {
    try {
      context.timer().execute(this::poll);
    } catch (RejectedExecutionException e) {
      LOG.debug("the node is closing");
    }
  }

  private Settings cluster() {
    return context.rootGroup().state().settings();
  }

  private long now() {
    return client.clock().millis();
  }

  /// Has the primaries asked that are due.
  private synchronized void poll() {
    try {
      checkLeadership();
      for (var origin : List.copyOf(changed)) {
        changed.remove(origin);
        schedule(origin);
        expiry.changed(origin);
      }
      expiry.check(cluster(), now());
      processNotifies();
      retryRecovered();
      for (var due = schedule.next(now()); due.isPresent(); due = schedule.next(now())) {
        enqueue(due.get());
      }
      for (var next = limiter.next(); next.isPresent(); next = limiter.next()) {
        startRefresh(next.get());
      }
      flushContacts();
    } catch (RuntimeException e) {
      LOG.error("primaries are not asked at this moment", e); // and again in a second
    }
  }

  /// Whoever begins to lead a group plans for all of its zones.
  private void checkLeadership() {
    var leading = new TreeSet<Integer>();
    var numbers = new ArrayList<>(cluster().groups().keySet());
    numbers.add(0);
    for (int number : numbers) {
      context
          .groups()
          .apply(number)
          .filter(group -> group.log().status().isLeader())
          .ifPresent(_ -> leading.add(number));
    }
    if (!leading.equals(ledGroups)) {
      ledGroups = leading;
      schedule.clear();
      limiter.clear();
      cluster()
          .all(Kind.PRIMARY_SOURCE)
          .forEach(source -> inherit(DomainName.parse(source.getKey().getName())));
    }
  }

  private void inherit(DomainName origin) {
    inherited.add(origin);
    changed.add(origin);
  }

  private void schedule(DomainName origin) {
    if (!limiter.isInFlight(origin)) {
      schedule(origin, contacts.contact(origin));
    }
  }

  private void schedule(DomainName origin, PrimaryContact contact) {
    boolean isInherited = inherited.remove(origin);
    if (zones.group(origin).filter(ledGroups::contains).isEmpty()) {
      schedule.remove(origin);
      return;
    }
    boolean isAsked =
        cluster().primarySource(origin).map(PrimarySource::getAsked).orElse(0L)
            != contact.getAnswered();
    schedule.put(
        origin, isAsked ? 0 : isInherited ? now() : zones.nextRefreshMillis(origin, contact));
  }

  /// What primaries have said leads to a question at once, by the node that leads the zone's group.
  private void processNotifies() {
    var ofOthers = new HashMap<String, List<DomainName>>();
    for (var origin : List.copyOf(notified)) {
      notified.remove(origin);
      if (zones.group(origin).filter(ledGroups::contains).isPresent()) {
        zones.addresses(origin).forEach(reachability::clearHoldDown);
        schedule.put(origin, 0);
      } else {
        leader(origin)
            .ifPresent(node -> ofOthers.computeIfAbsent(node, _ -> new ArrayList<>()).add(origin));
      }
    }
    ofOthers.forEach((node, some) ->
        context
            .nodes()
            .apply(node)
            .ifPresent(way -> context.workers().execute(() -> NotifyForwarder.send(way, some))));
  }

  private Optional<String> leader(DomainName origin) {
    return zones
        .group(origin)
        .flatMap(number -> context.groups().apply(number))
        .flatMap(group -> group.log().leader())
        .map(PeerIds::node)
        .filter(node -> !node.equals(context.node()));
  }

  /// Where a primary answers again, all of its zones are asked for that it had failed.
  private void retryRecovered() {
    var returned = reachability.takeRecovered();
    if (returned.isEmpty()) {
      return;
    }
    for (var source : cluster().all(Kind.PRIMARY_SOURCE)) {
      var origin = DomainName.parse(source.getKey().getName());
      if (zones.group(origin).filter(ledGroups::contains).isPresent()
          && !contacts.contact(origin).getFailure().isEmpty()
          && zones.addresses(origin).stream().anyMatch(returned::contains)) {
        schedule.put(origin, 0);
      }
    }
  }

  /// A zone is due.
  private void enqueue(DomainName origin) {
    var servers = zones.addresses(origin);
    if (servers.isEmpty()) {
      return;
    }
    if (limiter.isInFlight(origin)) {
      rerun.add(origin);
      return;
    }
    var contact = contacts.contact(origin);
    var first =
        servers.stream()
            .filter(server -> reachability.holdDownReason(server).isEmpty())
            .findFirst()
            .orElse(servers.getFirst());
    boolean isUnconfirmed = contact.getConfirmedMillis() == 0 || !contact.getFailure().isEmpty();
    limiter.add(origin, new SoaQueryLimiter.QueueKey(first, isUnconfirmed));
  }

  private void startRefresh(DomainName origin) {
    var source = cluster().primarySource(origin);
    var group = zones.group(origin).flatMap(number -> context.groups().apply(number));
    if (source.isEmpty() || group.isEmpty()) {
      limiter.end(origin);
      return;
    }
    context.workers().execute(() -> run(origin, source.get(), group.get()));
  }

  private void run(DomainName origin, PrimarySource source, GroupContext group) {
    var before = contacts.contact(origin);
    var after = before;
    try {
      var names = new ZoneNameRegistry(group, context.rootGroup(), settings);
      var submitter = new TransferSubmitter(group, names, client.random());
      if (before.getAnswered() > 0 && before.getAnswered() != source.getAsked()) {
        zones.addresses(origin).forEach(reachability::clearHoldDown); // somebody wants to know
      }
      after = refresh.run(origin, source, before, cluster(), submitter, () -> onReceived(origin));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the node is closing
      return;
    } catch (RuntimeException e) {
      LOG.error("{}: its primaries could not be asked", origin, e);
      after = before.toBuilder().setFailure(e.toString()).setAnswered(source.getAsked()).build();
    }
    if (zones.needsSaving(origin, before, after)) {
      contacts.record(origin, after);
    }
    onRefreshDone(origin, after);
  }

  private synchronized void onReceived(DomainName origin) {
    limiter.releaseServer(origin);
    schedulePoll();
  }

  private synchronized void onRefreshDone(DomainName origin, PrimaryContact after) {
    limiter.end(origin);
    schedule(origin, after);
    if (rerun.remove(origin)) {
      notified.add(origin);
    }
    schedulePoll();
  }

  /// Writes down what is new, one change at a time.
  private void flushContacts() {
    if (flushing || contacts.isEmpty()) {
      return;
    }
    flushing = true;
    context
        .workers()
        .execute(() -> {
          try {
            contacts.flush();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          } finally {
            endFlush();
          }
        });
  }

  private synchronized void endFlush() {
    flushing = false;
  }
}
