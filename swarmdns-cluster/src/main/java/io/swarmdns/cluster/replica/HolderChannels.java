package io.swarmdns.cluster.replica;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Status;
import io.swarmdns.authority.leader.NodePermissions;
import io.swarmdns.authority.live.ForwardedAcknowledgements;
import io.swarmdns.authority.placement.GossipGroups;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.gossip.membership.Member;
import io.swarmdns.peer.channel.GatedCall;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.proto.Phase;
import io.swarmdns.routing.relay.PeerRoute;
import io.swarmdns.routing.relay.PeerRoutes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Provides channels to the holders of a placement group in the router's order, for callers that
/// try them in turn. Holders that lag behind another one come after the others.
///
/// A call waits until its holder has replied to a scout. If a later holder replies first, the call
/// fails without having been sent. A holder that was only paused could otherwise apply a change
/// long after its client has seen the result. Thread-safe.
///
/// @param isExcluded tests whether the node with a name must not be called
public record HolderChannels(
    Supplier<? extends Collection<Member>> members,
    BiFunction<String, HostPort, Channel> channels,
    PeerRoutes routes,
    Predicate<String> isExcluded) {
  /// The time after which the later holders get scouts too.
  private static final Duration HEAD_START = Duration.ofMillis(200);

  /// A lagging or unconfirmed holder may have older data, so it must not replace a current one that
  /// pauses briefly.
  private static final Duration HEAD_START_OVER_OUTDATED = Duration.ofMillis(1_500);

  /// If no holder replies within this time, the call is sent anyway.
  private static final long PROBE_MAX_MILLIS = 2_000;

  public HolderChannels(
      Supplier<? extends Collection<Member>> members,
      BiFunction<String, HostPort, Channel> channels,
      PeerRoutes routes) {
    this(members, channels, routes, _ -> false);
  }

  /// Omits the backup nodes and witnesses that would reject a change, although they hold its zone.
  public HolderChannels acceptingChanges(Settings settings) {
    return new HolderChannels(
        members, channels, routes, node -> NodePermissions.isRestricted(settings, node));
  }

  /// Returns channels to the peer ports of the holders that have caught up.
  public List<Channel> peerPorts(int group) {
    return open(group, current(group), lagging(group));
  }

  /// Returns channels to the control ports of the holders that have caught up.
  public List<Channel> controlPorts(int group) {
    var holders = current(group);
    holders.replaceAll((_, address) -> controlPort(address));
    return open(group, holders, lagging(group));
  }

  /// Like [#peerPorts], but includes holders that no leader has confirmed, because they also answer
  /// their own clients.
  public List<Channel> forDnsRequest(int group) {
    var holders = current(group);
    var outdated = new HashSet<>(lagging(group));
    for (var route : routes.ranking()) {
      if (route.groups().contains(group) && !holders.containsKey(route.name())) {
        holders.put(route.name(), route.address());
        outdated.add(route.name());
      }
    }
    return open(group, holders, outdated);
  }

  /// A node's control port is one below its peer port.
  static HostPort controlPort(HostPort peerPort) {
    return new HostPort(peerPort.host(), peerPort.port() - 1);
  }

  /// Nodes without a relay link, such as witnesses, come last. A working link counts for more than
  /// a report of the node's death.
  private Map<String, HostPort> current(int group) {
    var alive = new TreeMap<String, Member>();
    members.get().forEach(member -> alive.put(member.name(), member));
    var holders = new LinkedHashMap<String, HostPort>();
    var ranking = new ArrayList<>(routes.ranking());
    ranking.sort(Comparator.comparing(route -> route.lagging().contains(group)));
    for (var route : ranking) {
      var member = alive.get(route.name());
      if (member == null && route.current().contains(group)) {
        holders.put(route.name(), route.address());
      } else if (member != null && GossipGroups.serves(member.metadata(), group)) {
        holders.put(member.name(), member.address());
      }
    }
    alive.values().stream()
        .filter(member -> GossipGroups.serves(member.metadata(), group))
        .sorted(Comparator.comparing(member -> member.metadata().getPhase() != Phase.READY))
        .forEach(member -> holders.putIfAbsent(member.name(), member.address()));
    return holders;
  }

  private Set<String> lagging(int group) {
    return routes.ranking().stream()
        .filter(route -> route.lagging().contains(group))
        .map(PeerRoute::name)
        .collect(Collectors.toSet());
  }

  private List<String> linked() {
    return routes.ranking().stream().map(PeerRoute::name).toList();
  }

  private List<Channel> open(int group, Map<String, HostPort> holders, Set<String> outdated) {
    holders.keySet().removeIf(isExcluded);
    var later = new ArrayList<>(holders.keySet());
    later.retainAll(linked());
    var opened = new ArrayList<Channel>();
    holders.forEach((name, address) -> {
      later.remove(name);
      var alternatives = List.copyOf(later);
      var channel =
          ClientInterceptors.intercept(
              channels.apply(name, address),
              new ForwardedAcknowledgements(group, routes::acknowledged));
      opened.add(
          alternatives.isEmpty()
              ? channel
              : GatedCall.onChannel(channel, () -> gate(name, alternatives, outdated)));
    });
    return opened;
  }

  private CompletableFuture<Status> gate(
      String holder, List<String> alternatives, Set<String> outdated) {
    var gate = new CompletableFuture<Status>();
    var _ = routes.probe(holder).thenRun(() -> gate.complete(Status.OK));
    var silent = Status.UNAVAILABLE.withDescription(holder + " does not respond");
    boolean isCurrentAndLinked = !outdated.contains(holder) && linked().contains(holder);
    for (var other : alternatives) {
      var delay =
          isCurrentAndLinked && outdated.contains(other) ? HEAD_START_OVER_OUTDATED : HEAD_START;
      CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
          .execute(() -> {
            if (!gate.isDone()) {
              var _ = routes.probe(other).thenRun(() -> gate.complete(silent));
            }
          });
    }
    return gate.completeOnTimeout(Status.OK, PROBE_MAX_MILLIS, TimeUnit.MILLISECONDS);
  }
}
