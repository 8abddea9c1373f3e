package io.swarmdns.authority.notify;

import io.swarmdns.authority.client.DnsClient;
import io.swarmdns.authority.client.OutboundQuery;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.client.TargetServer;
import io.swarmdns.authority.client.TransferFailed;
import io.swarmdns.authority.client.TransferLimits;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.jobs.JobScheduler.Job;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.authority.tsig.TsigSession.TsigException;
import io.swarmdns.authority.tsig.TsigSharedKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.RateLimitedLogger;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.SerialArithmetic;
import io.swarmdns.zone.store.Soa;
import java.io.IOException;
import java.net.InetAddress;
import java.net.PortUnreachableException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps a [NotifyQueue] for each secondary server, and sends the messages that are due.
/// Thread-safe.
final class NotifySender {
  private static final Logger LOG = LoggerFactory.getLogger(NotifySender.class);
  private static final RateLimitedLogger AHEAD_LOG = new RateLimitedLogger(LOG);
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final TransferLimits LIMITS = new TransferLimits(1_000, 1 << 20, TIMEOUT, TIMEOUT);

  /// The maximum number of queues for servers found in NS records. The limit is needed because
  /// anyone who can edit a zone can add NS records.
  private static final int NAME_SERVERS_MAX = 1_000;

  private final ZoneLocator locator;
  private final Supplier<Settings> cluster;
  private final LocalRRsetLookup records;
  private final NsTargets nameServers;
  private final DnsClient client;
  private final JobScheduler scheduler;
  private final Job job;
  private final LongAdder sent = new LongAdder();
  private final LongAdder failed = new LongAdder();
  private volatile NotifySet notifySet = NotifySet.NONE;
  private volatile boolean isHeld;

  // Guarded by this.
  private final Map<ServerAddress, NotifyQueue> queues = new LinkedHashMap<>();
  private Set<ServerAddress> alsoNotify = Set.of();

  NotifySender(
      ZoneLocator locator,
      LocalRRsetLookup records,
      NsTargets nameServers,
      DnsClient client,
      JobScheduler scheduler) {
    this.locator = locator;
    cluster = locator.settings();
    this.records = records;
    this.nameServers = nameServers;
    this.client = client.withLimits(LIMITS);
    this.scheduler = scheduler;
    job = scheduler.addTimerJob("NOTIFY", this::sendDue);
  }

  /// Queues messages without sending them until the given stage completes.
  void holdUntil(CompletionStage<?> release) {
    isHeld = true;
    var _ =
        release.thenRun(() -> {
          isHeld = false;
          job.wake();
        });
  }

  /// Replaces the notify set, and returns the servers that are new or have changed options.
  ///
  /// @param alsoNotify the servers in the ALSO-NOTIFY metadata of any zone
  synchronized List<SecondaryServer> configure(NotifySet next, Set<ServerAddress> alsoNotify) {
    notifySet = next;
    var configured = new HashSet<>(alsoNotify);
    next.servers().forEach(server -> configured.add(server.address()));
    // A former ALSO-NOTIFY server must not stay behind as a server from NS records.
    queues
        .keySet()
        .removeIf(address ->
            !configured.contains(address)
                && (next.nameServers().isEmpty() || this.alsoNotify.contains(address)));
    this.alsoNotify = alsoNotify;
    next.nameServers()
        .ifPresent(options ->
            queues.forEach((address, queue) -> {
              if (!configured.contains(address) && !queue.server().options().equals(options)) {
                queue.server(new SecondaryServer(address, options), scheduler.nowMillis());
              }
            }));
    var fresh = new ArrayList<SecondaryServer>();
    for (var server : next.servers()) {
      var known = queues.get(server.address());
      if (known == null) {
        queues.put(server.address(), new NotifyQueue(server));
        fresh.add(server);
      } else if (!known.server().equals(server)) {
        known.server(server, scheduler.nowMillis());
        fresh.add(server);
      }
    }
    return fresh;
  }

  /// Queues zones for all of their secondary servers. Blocks while names are resolved.
  void changed(List<ChangedZone> zones) {
    inAllViews(zones)
        .forEach(zone -> notifySet(zone.id()).forEach(server -> enqueue(server, zone)));
    job.wake();
  }

  /// Queues zones for one secondary server, because that server might not have their current
  /// versions.
  void changed(SecondaryServer server, List<ChangedZone> zones) {
    var now = notifySet;
    inAllViews(zones)
        .filter(zone ->
            now.of(zone.id()).stream()
                .anyMatch(
                    it -> it.address().equals(server.address()) && isAnnounced(it, zone.id())))
        .forEach(zone -> enqueue(server, zone));
    job.wake();
  }

  /// A secondary server with views has a copy of a zone in each view that serves the zone.
  Stream<ChangedZone> inAllViews(List<ChangedZone> zones) {
    return zones.stream()
        .flatMap(zone ->
            Stream.concat(
                Stream.of(zone), locator.servedAs(zone.id()).stream().map(zone::servedAs)));
  }

  private synchronized void enqueue(SecondaryServer server, ChangedZone zone) {
    if (alsoNotify.contains(server.address())) {
      queues.computeIfAbsent(server.address(), _ -> new NotifyQueue(server));
    } else if (!queues.containsKey(server.address()) && notifySet.nameServers().isPresent()) {
      var configured = notifySet.servers();
      int queuesMax = NAME_SERVERS_MAX + configured.size() + alsoNotify.size();
      if (queues.size() >= queuesMax) {
        queues.values().removeIf(queue -> queue.isIdle() && !configured.contains(queue.server()));
      }
      if (queues.size() < queuesMax) {
        queues.put(server.address(), new NotifyQueue(server));
      }
    }
    withQueue(server, queue -> queue.changed(zone, scheduler.nowMillis()));
  }

  /// Runs an action on a server's queue, unless the server has been removed.
  private synchronized void withQueue(SecondaryServer server, Consumer<NotifyQueue> action) {
    Optional.ofNullable(queues.get(server.address())).ifPresent(action);
  }

  /// Returns the notify set of a zone, which is the list of its secondary servers. Blocks while
  /// names are resolved.
  List<SecondaryServer> notifySet(ZoneId zone) {
    var now = notifySet;
    var targets = new ArrayList<>(now.of(zone));
    var options = now.nameServers().filter(it -> now.covers(it, zone));
    if (options.isPresent()) {
      for (var address : nameServers.of(locator.served(zone))) {
        if (targets.stream().noneMatch(each -> each.address().equals(address))) {
          targets.add(new SecondaryServer(address, options.get()));
        }
      }
    }
    return targets.stream().filter(server -> isAnnounced(server, zone)).toList();
  }

  /// A catalog zone that the cluster consumes, or that belongs to another view, is announced only
  /// to a server that was added for exactly that zone. Other servers do not have the catalog, and
  /// would always count as lagging.
  private boolean isAnnounced(SecondaryServer server, ZoneId zone) {
    var served = locator.served(zone);
    boolean isForeignCatalog =
        cluster.get().get(Kind.FOLLOWED_CATALOG, served).isPresent()
            || (!served.equals(zone)
                && cluster.get().get(Kind.OFFERED_CATALOG, served).isPresent());
    return !isForeignCatalog || server.options().names(zone);
  }

  /// Drops the zones for which another node has become responsible.
  synchronized void forgetIf(Predicate<ChangedZone> gone) {
    queues.values().forEach(queue -> queue.forgetIf(gone));
  }

  /// See [NotifyQueue#onRequest].
  synchronized void onRequest(InetAddress source) {
    queues.forEach((address, queue) -> {
      if (address.ip().equals(source)) {
        queue.onRequest(scheduler.nowMillis());
        job.wake();
      }
    });
  }

  private synchronized Duration sendDue() {
    if (isHeld) {
      return JobScheduler.NEVER;
    }
    long now = scheduler.nowMillis();
    long next = Long.MAX_VALUE;
    for (var queue : queues.values()) {
      queue.due(now).forEach(task -> scheduler.execute(() -> run(task)));
      next = Math.min(next, queue.nextMillis());
    }
    return next == Long.MAX_VALUE
        ? JobScheduler.NEVER
        : Duration.ofMillis(Math.max(next, now + 1) - now);
  }

  private void run(NotifyQueue.Task task) {
    // A server has one queue, but the source of its options can differ from zone to zone.
    var reply =
        notifySet
            .find(task.server().address(), task.zone().id())
            .filter(server -> isAnnounced(server, task.zone().id()))
            .flatMap(server -> send(server, task.type(), task.zone()));
    if (reply.isEmpty()) {
      withQueue(task.server(), queue -> queue.onZoneGone(task));
    } else {
      LOG.debug("{} {} {}: {}", task.type(), task.server().address(), task.zone(), reply.get());
      var serial = localSerial(task.zone());
      withQueue(task.server(), queue -> onReply(queue, task, reply.get(), serial));
    }
    job.wake();
  }

  private int localSerial(ChangedZone zone) {
    return records.soa(locator.served(zone.id())).map(Soa::serial).orElse(zone.serial());
  }

  private void onReply(
      NotifyQueue queue, NotifyQueue.Task task, SecondaryReply reply, int localSerial) {
    var zone = task.zone();
    if (reply instanceof SecondaryReply.Ahead ahead && !queue.isAhead(zone.id())) {
      AHEAD_LOG.warn(
          "secondary server {} {}; raise the zone's serial above the server's serial,"
              + " or force a transfer on that server",
          task.server().address(),
          ahead.reason(zone.id()));
    }
    if (SerialArithmetic.isAbove(zone.serial(), localSerial)) {
      // The zone was created again with a lower serial, so the queued serial is no longer served.
      queue.changed(
          new ChangedZone(zone.id(), zone.group(), localSerial, true), scheduler.nowMillis());
    }
    queue.onReply(task, reply, scheduler.nowMillis());
  }

  /// Sends one message immediately. Blocks.
  ///
  /// @return empty if the zone no longer exists
  Optional<SecondaryReply> send(SecondaryServer server, NotifyAction action, ChangedZone zone) {
    var soa = records.soa(locator.served(zone.id()));
    if (soa.isEmpty()) {
      return Optional.empty();
    }
    var key = server.options().keyFor(zone.id());
    if (action == NotifyAction.SOA_QUERY) {
      var reply = exchange(server, key, action, OutboundQuery.soa(zone.id().origin()));
      int local = localSerial(zone); // The zone might have changed while the query was in flight.
      return Optional.of(
          reply instanceof SecondaryReply.Serial(int serial)
                  && serial != local
                  && !SerialArithmetic.isAbove(local, serial)
              ? new SecondaryReply.Ahead(serial, local)
              : reply);
    }
    var notify =
        OutboundQuery.notification(zone.id().origin(), Soa.withSerial(soa.get(), zone.serial()));
    var reply = exchange(server, key, action, notify);
    sent.increment();
    if (!(reply instanceof SecondaryReply.Acknowledged)) {
      failed.increment();
    }
    return Optional.of(reply);
  }

  private SecondaryReply exchange(
      SecondaryServer server,
      Optional<DomainName> keyName,
      NotifyAction action,
      OutboundQuery query) {
    var key = keyName.flatMap(name -> TsigSharedKey.of(cluster.get(), name));
    if (keyName.isPresent() && key.isEmpty()) {
      return new SecondaryReply.NoResponse(
          "was not contacted because this cluster has no TSIG key " + keyName.get());
    }
    var remote = new TargetServer(server.address(), key);
    var reply = exchangeUdp(remote, action, query);
    try {
      // Retry over TCP: Knot DNS answers queries for catalog zones only over TCP.
      return action == NotifyAction.SOA_QUERY && reply instanceof SecondaryReply.Refused
          ? SecondaryReply.of(action, client.sendTcp(remote, query))
          : reply;
    } catch (TransferFailed e) {
      return reply;
    }
  }

  private SecondaryReply exchangeUdp(
      TargetServer server, NotifyAction action, OutboundQuery query) {
    try {
      var response = client.sendUdp(server, query, TIMEOUT);
      if (action == NotifyAction.NOTIFY
          && SecondaryReply.NotifyRefused.isRefusal(response.rcode())) {
        return new SecondaryReply.NotifyRefused(
            client.sourceAddress(server.address()), response.rcode());
      }
      return SecondaryReply.of(action, response);
    } catch (SocketTimeoutException | TransferFailed e) {
      return new SecondaryReply.NoResponse("does not respond");
    } catch (PortUnreachableException e) {
      return new SecondaryReply.NoResponse("is not listening on the port (ICMP port unreachable)");
    } catch (IOException e) {
      return new SecondaryReply.NoResponse("cannot be reached: " + ExceptionText.of(e));
    } catch (TsigException e) {
      return new SecondaryReply.Refused(
          "sent a response that failed TSIG verification (" + e.getMessage() + ")");
    }
  }

  /// The number of NOTIFY messages sent.
  long sent() {
    return sent.sum();
  }

  /// The number of NOTIFY messages that were not acknowledged.
  long failed() {
    return failed.sum();
  }

  synchronized List<SecondaryState> states() {
    long now = scheduler.nowMillis();
    return queues.values().stream().map(queue -> queue.state(now)).toList();
  }
}
