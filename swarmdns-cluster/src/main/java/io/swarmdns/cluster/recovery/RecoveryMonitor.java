package io.swarmdns.cluster.recovery;

import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.cluster.replica.GroupReplica;
import io.swarmdns.cluster.replica.LocalGroup;
import io.swarmdns.cluster.replica.LocalGroups;
import io.swarmdns.cluster.storage.RecoveryFile;
import io.swarmdns.gossip.membership.Member;
import io.swarmdns.gossip.membership.SwimMembership;
import io.swarmdns.peer.channel.PeerPoller;
import io.swarmdns.peer.enrolment.NodeStatusClient;
import io.swarmdns.peer.enrolment.NodeStatusClient.Standing;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.proto.RecoveryStanding;
import io.swarmdns.proto.StandingRequest;
import io.swarmdns.raft.log.LogMember;
import java.time.Duration;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the nodes on the other side of a recovery, which gossip cannot reach. The monitor queries
/// the members that gossip misses. It does not use mutual TLS, because either side may have removed
/// the other's nodes. A request is therefore only a reason to call back, and only replies are
/// passed to the [RecoveryFence]. Thread-safe.
public final class RecoveryMonitor {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

  /// Gossip normally finds a starting node within this time, which saves the query.
  private static final Duration FIRST_POLL_DELAY = Duration.ofSeconds(2);

  /// How long the recovered node queries its former members, whose addresses may be reassigned.
  private static final Duration SEARCH_PERIOD = Duration.ofDays(30);

  private static final int POLLED_NODES_MAX = 64;

  private final LocalGroup.Context context;
  private final LocalGroups groups;
  private final GroupReplica root;
  private final List<HostPort> seeds;
  private final RecoveryFile file;
  private final RecoveryFence fence;
  private final NodeStatusClient client;
  private final PeerPoller poller;
  private final Set<HostPort> polling = ConcurrentHashMap.newKeySet();

  /// The control addresses of callers from the other side, by enrolment ID.
  private final Map<String, HostPort> callers = new ConcurrentHashMap<>();

  private final Map<HostPort, Long> dueNanos = new ConcurrentHashMap<>();
  private final Map<HostPort, Standing> otherSide = new ConcurrentHashMap<>();

  /// The addresses that have replied from the other side twice. A survivor rejoins before that.
  private final Set<HostPort> confirmed = ConcurrentHashMap.newKeySet();

  /// @param seeds the peer addresses to query while this node has no leader
  public RecoveryMonitor(
      LocalGroup.Context context, LocalGroups groups, List<HostPort> seeds, PeerPoller poller) {
    this.poller = poller;
    this.context = context;
    this.groups = groups;
    this.seeds =
        Stream.concat(seeds.stream(), SwimMembership.lastKnown(context.files().members()).stream())
            .toList();
    root = groups.get(0).orElseThrow().group();
    file = context.shared().recoveries();
    fence = new RecoveryFence(context, groups, root);
    var identity = context.trust().identity();
    client = new NodeStatusClient(identity, context.shared().clock());
  }

  /// Answers another node's query.
  public RecoveryStanding describe(StandingRequest request) {
    var settings = context.settings().get();
    var enrolment = HexFormat.of().formatHex(request.getEnrolment().toByteArray());
    boolean isEnrolled =
        settings.nodes().values().stream()
            .anyMatch(node -> node.getEnrolment().equals(request.getEnrolment()));
    if ((isEnrolled || settings.isRevoked(enrolment))
        && !request.getRecovery().equals(file.last().getId())) {
      HostPort.parse(request.getAddress())
          .ifPresent(address -> {
            if (callers.put(enrolment, address) == null) {
              dueNanos.put(address, System.nanoTime());
            }
          });
    }
    var reply =
        RecoveryStanding.newBuilder()
            .addAllRecoveries(file.state().getRecoveriesList())
            .setEnrolled(isEnrolled)
            .setLastIndex(root.state().position().index())
            .setHasLeader(root.status().hasLeaderContact())
            .setFenced(file.state().hasFence());
    settings.groups().forEach((group, placed) -> reply.putFoundings(group, placed.getFounding()));
    return reply.build();
  }

  /// Starts the queries that are due. One thread calls this about once a second.
  public void tick(SwimMembership gossip) {
    var missing = missing(gossip);
    dueNanos.keySet().retainAll(missing);
    otherSide.keySet().retainAll(missing);
    confirmed.retainAll(otherSide.keySet());
    long now = System.nanoTime();
    for (var address : missing) {
      long due = dueNanos.computeIfAbsent(address, _ -> now + FIRST_POLL_DELAY.toNanos());
      if (now - due >= 0 && groups.isLoaded() && polling.add(address)) {
        dueNanos.put(address, now + POLL_INTERVAL.toNanos());
        context
            .shared()
            .workers()
            .execute(() -> {
              try {
                poll(address, gossip);
              } finally {
                polling.remove(address);
              }
            });
      }
    }
  }

  private Set<HostPort> missing(SwimMembership gossip) {
    var addresses = new LinkedHashSet<>(callers.values());
    var alive = gossip.members().stream().map(Member::name).collect(Collectors.toSet());
    root.status().members().stream()
        .filter(member ->
            !member.peerId().equals(root.peerId())
                && !alive.contains(PeerIds.node(member.peerId())))
        .forEach(member -> controlAddress(member).ifPresent(addresses::add));
    if (context.shared().clock().millis() - file.last().getTimeMillis()
        < SEARCH_PERIOD.toMillis()) {
      file.state()
          .getFormerMembersList()
          .forEach(text -> HostPort.parse(text).ifPresent(addresses::add));
    }
    if (!root.status().hasLeaderContact()) {
      seeds.forEach(seed -> addresses.add(controlAddress(seed)));
    }
    gossip.members().forEach(member -> addresses.remove(controlAddress(member.address())));
    addresses.remove(ownAddress());
    return addresses.stream().limit(POLLED_NODES_MAX).collect(Collectors.toSet());
  }

  /// A node's control port is two below the log port of group 0.
  public static Optional<HostPort> controlAddress(LogMember member) {
    return member.port() > 2
        ? Optional.of(new HostPort(member.host(), member.port() - 2))
        : Optional.empty();
  }

  private static HostPort controlAddress(HostPort peer) {
    return new HostPort(peer.host(), Math.max(1, peer.port() - 1));
  }

  private HostPort ownAddress() {
    return new HostPort(context.options().host(), context.options().controlPort());
  }

  private void poll(HostPort address, SwimMembership gossip) {
    var standing =
        poller.connect(() ->
            client.standing(
                address,
                StandingRequest.newBuilder()
                    .setRecovery(file.last().getId())
                    .setAddress(ownAddress().toString())));
    if (standing.isPresent()) {
      var peer = standing.get();
      fence.handle(peer.certificate(), peer.reply().getRecovery());
      if (isOnOtherSide(peer)) {
        if (otherSide.put(address, peer) != null
            || file.last().getLostVotersList().contains(peer.node())) {
          confirmed.add(address);
        }
        return;
      }
      if (file.state().getRecoveriesCount() > 0) {
        gossip.contact(new HostPort(address.host(), address.port() + 1));
      }
    }
    otherSide.remove(address);
    callers.values().removeIf(address::equals);
  }

  private boolean isOnOtherSide(Standing peer) {
    return !peer.reply().getRecovery().getRecoveriesList().equals(file.state().getRecoveriesList());
  }

  /// Returns the warnings about a second cluster.
  public List<Problem> warnings() {
    return fence
        .warning()
        .map(List::of)
        .orElseGet(() ->
            otherSide.entrySet().stream()
                .filter(entry -> confirmed.contains(entry.getKey()))
                .map(Map.Entry::getValue)
                .filter(this::isOnOtherSide)
                .sorted(Comparator.comparing(Standing::node))
                .map(peer -> fence.warning(peer.certificate(), peer.reply().getRecovery()))
                .toList());
  }

  /// See [RecoveryFence#failure].
  public Optional<String> failure() {
    return fence.failure();
  }
}
