package io.swarmdns.cluster.replica;

import io.grpc.Channel;
import io.grpc.StatusException;
import io.swarmdns.authority.placement.GossipGroups;
import io.swarmdns.authority.placement.GossipNode;
import io.swarmdns.authority.placement.GroupQuorum;
import io.swarmdns.authority.placement.GroupRoster;
import io.swarmdns.authority.placement.NodePlacement;
import io.swarmdns.authority.placement.VoterPlacement;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.problem.ProblemMessages;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.cluster.status.GossipedWarnings;
import io.swarmdns.gossip.membership.Member;
import io.swarmdns.gossip.membership.Membership;
import io.swarmdns.gossip.membership.MembershipListener;
import io.swarmdns.gossip.membership.MembershipListener.Departure;
import io.swarmdns.peer.channel.PeerChannels;
import io.swarmdns.peer.channel.PeerPoller;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.GroupPart;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.PeerGrpc;
import io.swarmdns.proto.Phase;
import io.swarmdns.proto.Role;
import io.swarmdns.routing.relay.RelayPeer;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Provides views of the other nodes, based on gossip, for placement, relaying, replication and
/// backups. Thread-safe.
public final class Peers {
  /// How long queries are still relayed to a node that gossip considers dead, provided that the
  /// link to the node works.
  private static final Duration RELAY_GRACE_PERIOD = Duration.ofMinutes(10);

  /// The time within which gossip finds a running node.
  private static final Duration DISCOVERY_MAX = Duration.ofSeconds(10);

  private final Membership membership;
  private final PeerChannels channels;
  private final Supplier<Settings> settings;
  private final long startedMillis;
  private final Map<String, PeerStatus> lastSeen = new ConcurrentHashMap<>();
  private final InstantSource clock;

  /// The last metadata that a node published, and the time at which the node was last alive.
  ///
  /// @param lastAliveMillis the time by this node's monotonic clock
  public record PeerStatus(NodeMetadata metadata, boolean alive, long lastAliveMillis) {}

  public Peers(
      Membership membership,
      PeerChannels channels,
      Supplier<Settings> settings,
      InstantSource clock) {
    this.membership = membership;
    this.channels = channels;
    this.settings = settings;
    this.clock = clock;
    startedMillis = clock.millis();
    membership.subscribe(
        new MembershipListener() {
          @Override
          public void joined(Member member) {
            recordStatus(member, true);
          }

          @Override
          public void updated(Member before, Member now) {
            if (!before.address().equals(now.address())) {
              channels.disconnect(Optional.of(before.name()), before.address());
            }
            recordStatus(now, true);
          }

          @Override
          public void left(Member member, Departure why) {
            recordStatus(member, false);
          }
        });
  }

  private void recordStatus(Member member, boolean alive) {
    var before =
        lastSeen.put(member.name(), new PeerStatus(member.metadata(), alive, clock.millis()));
    if (before != null
        && !before.metadata().getSwarmHost().equals(member.metadata().getSwarmHost())) {
      // Gossip closes only the channel to the peer port, and the number of channels is limited.
      var old = before.metadata();
      channels.disconnect(
          Optional.of(member.name()), new HostPort(old.getSwarmHost(), old.getControlPort()));
    }
  }

  /// Returns the current status of this node, or the last known status of another node.
  public Optional<PeerStatus> status(String node) {
    if (node.equals(membership.self().getName())) {
      return Optional.of(new PeerStatus(membership.self(), true, clock.millis()));
    }
    return Optional.ofNullable(lastSeen.get(node))
        .map(heard ->
            heard.alive() ? new PeerStatus(heard.metadata(), true, clock.millis()) : heard);
  }

  /// Returns all enrolled nodes with their last known location and availability, for placement
  /// decisions.
  public Collection<NodePlacement> placementNodes() {
    var places = new ArrayList<NodePlacement>();
    settings.get().nodes().forEach((name, enrolled) -> places.add(placementNode(name, enrolled)));
    return places;
  }

  private NodePlacement placementNode(String node, EnrolledNode enrolled) {
    var heard = status(node);
    long aliveMillis = heard.map(PeerStatus::lastAliveMillis).orElse(startedMillis);
    var metadata = heard.map(PeerStatus::metadata).orElse(NodeMetadata.getDefaultInstance());
    return new NodePlacement(
        node,
        enrolled.getRole(),
        metadata.getRegion(),
        metadata.getZoneLabel(),
        isAlive(node) && metadata.getPhase() == Phase.READY && !enrolled.getDraining(),
        clock.millis() - aliveMillis > NodePlacement.GONE_AFTER_MILLIS,
        hasRoom(metadata));
  }

  private static boolean hasRoom(NodeMetadata node) {
    return !node.getDiskFull()
        && !ProblemMessages.isGossiped(ProblemKind.MEMORY, node)
        && !ProblemMessages.isGossiped(ProblemKind.DISK, node);
  }

  /// Returns whether a node has been down for so long that its votes move to other nodes.
  public boolean isDeadVoter(String node) {
    return silenceMillis(node) >= VoterPlacement.REPLACE_AFTER_MILLIS;
  }

  /// Returns whether a node is alive according to gossip.
  public boolean isAlive(String node) {
    return status(node).map(PeerStatus::alive).orElse(false);
  }

  /// Returns the highest feature level that a node supports, or 0 if the node is not alive.
  public int featureLevel(String node) {
    return status(node)
        .filter(PeerStatus::alive)
        .map(heard -> heard.metadata().getFeatureLevel())
        .orElse(0);
  }

  /// Returns whether a node's last known version works with this one. An unknown node counts once
  /// gossip would have found it.
  boolean reachesFloor(String node) {
    return status(node)
        .map(heard -> heard.metadata().getFeatureLevel() >= FeatureLevel.FLOOR)
        .orElseGet(() -> isLongSilent(node));
  }

  /// Returns whether a node runs a version that is too old, or may not have been heard yet.
  public boolean mayRunBelowFloor(String node) {
    return isAlive(node) ? !reachesFloor(node) : !isLongSilent(node);
  }

  private boolean isLongSilent(String node) {
    return silenceMillis(node) >= DISCOVERY_MAX.toMillis();
  }

  private long silenceMillis(String node) {
    return clock.millis() - status(node).map(PeerStatus::lastAliveMillis).orElse(startedMillis);
  }

  /// Returns whether a node has disk space for edits. A node with unknown status is assumed to have
  /// space.
  public boolean hasFreeSpace(String node) {
    return status(node).map(heard -> !heard.metadata().getDiskFull()).orElse(true);
  }

  /// Returns whether a node is alive and reports that it can use the HSM keys of a placement
  /// group's zones.
  public boolean hasHsmAccess(String node, int group) {
    return status(node)
        .filter(heard -> heard.alive() && heard.metadata().getDeviceGroupsList().contains(group))
        .isPresent();
  }

  /// Returns whether a node is alive and reports that it has space for more backups.
  public boolean hasBackupSpace(String node) {
    return status(node)
        .filter(heard -> heard.alive() && !heard.metadata().getNoBackupRoom())
        .isPresent();
  }

  /// Publishes through gossip whether this node has space for more backups.
  public void publishBackupSpace(boolean room) {
    if (membership.self().getNoBackupRoom() == room) {
      membership.update(metadata -> metadata.toBuilder().setNoBackupRoom(!room).build());
    }
  }

  /// Publishes through gossip which geolocation database this node uses.
  public void publishGeoDatabase(String description) {
    if (!membership.self().getGeoDatabase().equals(description)) {
      membership.update(metadata -> metadata.toBuilder().setGeoDatabase(description).build());
    }
  }

  /// Publishes through gossip where this node serves the web page.
  public void publishWebUrl(String url) {
    if (!membership.self().getWebUrl().equals(url)) {
      membership.update(metadata -> metadata.toBuilder().setWebUrl(url).build());
    }
  }

  /// Publishes this node's warnings through gossip.
  public void publishWarnings(List<Problem> warnings) {
    membership.update(metadata -> GossipedWarnings.replace(metadata, warnings));
  }

  /// Returns the likely reason why a node is no longer the leader, based on its last gossip
  /// metadata.
  String stepDownReason(String node) {
    var nodes =
        settings.get().nodes(); // empty until a node without a log has received the settings
    if (!nodes.isEmpty() && !nodes.containsKey(node)) {
      return "was removed";
    }
    var advertised =
        status(node).map(PeerStatus::metadata).orElse(NodeMetadata.getDefaultInstance());
    if (advertised.getPhase() == Phase.DRAINING) {
      return "is being stopped or drained";
    }
    if (!isAlive(node)) {
      return "is unreachable";
    }
    return advertised.getDiskFull()
        ? "has a full disk"
        : "either missed its heartbeats or transferred leadership (see that node's log)";
  }

  /// Returns a gRPC stub for another node, or empty if that node is not alive.
  public Optional<PeerGrpc.PeerStub> stub(String node) {
    return channel(node).map(PeerGrpc::newStub);
  }

  /// Returns the channel to another node, or empty if that node is not alive.
  public Optional<Channel> channel(String node) {
    return address(node).map(address -> channels.toNode(node, address));
  }

  public Optional<PeerPoller.Connection> connection(HostPort address) {
    return membership.members().stream()
        .filter(member -> member.address().equals(address))
        .findAny()
        .map(member ->
            new PeerPoller.Connection(member.name(), channels.toNode(member.name(), address)));
  }

  /// Returns the host and peer port of another node, or empty if that node is not alive.
  public Optional<HostPort> address(String node) {
    return membership.members().stream()
        .filter(member -> member.name().equals(node))
        .map(Member::address)
        .findFirst();
  }

  /// Returns the host names or IP addresses of the live members.
  public List<String> liveHosts() {
    return membership.members().stream().map(member -> member.address().host()).toList();
  }

  /// Describes a node as a holder of a placement group, with its current gossip status, for
  /// [GroupQuorum].
  public GroupQuorum.Holder holder(String node, Role role) {
    return new GroupQuorum.Holder(
        node, role, isAlive(node), status(node).map(PeerStatus::metadata));
  }

  /// A gRPC call to another node.
  @FunctionalInterface
  public interface PeerCall<T> {
    T call(Channel node) throws StatusException, GeneralSecurityException;
  }

  /// Calls the primary nodes one after another until a call succeeds. Blocks.
  ///
  /// @param wanted describes the requested object, for the error message
  /// @throws IOException if no call succeeds; the message lists each node's error
  public <T> T callAnyPrimary(String wanted, PeerCall<T> call) throws IOException {
    var failures = new ArrayList<String>();
    for (var node : settings.get().nodes().entrySet()) {
      var channel = channel(node.getKey());
      if (node.getValue().getRole() == Role.PRIMARY && channel.isPresent()) {
        try {
          return call.call(channel.get());
        } catch (StatusException e) {
          failures.add(node.getKey() + ": " + e.getStatus().getDescription());
        } catch (GeneralSecurityException e) {
          failures.add(node.getKey() + ": " + e.getMessage());
        }
      }
    }
    throw new IOException(
        "cannot obtain "
            + wanted
            + " from any primary node"
            + (failures.isEmpty() ? ": none is reachable" : ": " + String.join("; ", failures)));
  }

  /// Returns channels to the control ports of all other live nodes that have caught up with a
  /// placement group. To reach any one of them, use [HolderChannels].
  public List<Channel> controlChannels(int group) {
    return membership.members().stream()
        .filter(member -> GossipGroups.serves(member.metadata(), group))
        .<Channel>map(
            member -> channels.toNode(member.name(), HolderChannels.controlPort(member.address())))
        .toList();
  }

  /// Returns the other nodes to which queries can be relayed, namely the nodes that last reported
  /// that they hold at least one group. A node that gossip considers dead is included for a grace
  /// period, because the relay connection shows more reliably whether the node is alive. The
  /// connection works before gossip rediscovers a node, and also while gossip mistakes a busy node
  /// for dead.
  public List<RelayPeer> relayPeers() {
    var relays = new TreeMap<String, RelayPeer>();
    for (var enrolled : settings.get().nodes().keySet()) {
      var heard = lastSeen.get(enrolled);
      if (heard != null && isRecentlySeen(heard)) {
        var advertised = heard.metadata();
        relays.put(
            enrolled,
            relayPeer(
                new HostPort(advertised.getSwarmHost(), advertised.getPeerPort()), advertised));
      }
    }
    for (var member : membership.members()) {
      relays.put(member.name(), relayPeer(member.address(), member.metadata()));
    }
    return relays.values().stream()
        .filter(peer ->
            !peer.groups().isEmpty() || !peer.unconfirmed().isEmpty() || lagsToo(peer.name()))
        .toList();
  }

  /// Two nodes that are behind can each have the newer copy of some group.
  private boolean lagsToo(String node) {
    return membership.self().getPhase() == Phase.INITIALIZE
        && status(node)
            .filter(PeerStatus::alive)
            .map(PeerStatus::metadata)
            .filter(peer -> peer.getPhase() == Phase.INITIALIZE && peer.getRole() != Role.WITNESS)
            .isPresent();
  }

  private boolean isRecentlySeen(PeerStatus heard) {
    return clock.millis() - heard.lastAliveMillis() < RELAY_GRACE_PERIOD.toMillis();
  }

  private static RelayPeer relayPeer(HostPort address, NodeMetadata node) {
    int cores = Math.max(1, node.getCores());
    if (node.getRole() == Role.WITNESS) {
      return new RelayPeer(node.getName(), address, cores, Set.of());
    }
    var unconfirmed = groupsWhere(node, part -> !part.getReady());
    var leaderless = groupsWhere(node, part -> part.getQuorum().getLeaderless());
    return new RelayPeer(node.getName(), address, cores, groups(node), unconfirmed, leaderless);
  }

  private static Set<Integer> groupsWhere(NodeMetadata node, Predicate<GroupPart> condition) {
    return node.getGroupsList().stream()
        .filter(condition)
        .map(GroupPart::getGroup)
        .collect(Collectors.toSet());
  }

  /// Returns the groups that a node reports as served. This node's settings are not used, because
  /// they may be outdated or in the middle of a replay.
  private static Set<Integer> groups(NodeMetadata node) {
    var groups = new TreeSet<>(groupsWhere(node, GroupPart::getReady));
    if (GossipGroups.serves(node, 0)) {
      groups.add(0);
    }
    return groups;
  }

  /// Returns the live nodes that have a copy of a placement group's log, including this node.
  public Collection<GossipNode> alive(int group) {
    var alive = new ArrayList<GossipNode>();
    alive.add(toNode(membership.self(), group, startedMillis));
    membership
        .members()
        .forEach(member ->
            alive.add(toNode(member.metadata(), group, member.aliveSince().toEpochMilli())));
    alive.removeIf(node -> node.peerId().isEmpty());
    return alive;
  }

  /// Returns the names of the other live nodes that have a copy of a placement group and answer
  /// queries.
  List<String> otherHolders(int group) {
    return membership.members().stream()
        .map(Member::metadata)
        .filter(
            node -> node.getRole() != Role.WITNESS && !GossipGroups.peerId(node, group).isEmpty())
        .map(NodeMetadata::getName)
        .toList();
  }

  private GossipNode toNode(NodeMetadata metadata, int group, long aliveSinceMillis) {
    boolean isObsolete =
        group != 0 && GossipGroups.hasObsoleteLog(metadata, group, settings.get().group(group));
    return new GossipNode(
        metadata.getName(),
        isObsolete ? "" : GossipGroups.peerId(metadata, group),
        metadata.getSwarmHost(),
        metadata.getLogPort() + group,
        metadata.getRegion(),
        aliveSinceMillis,
        group == 0 || GossipGroups.serves(metadata, group));
  }

  /// Returns the nodes that should serve an edit of a group's zones. Each node's name maps to an
  /// empty string if the edit must wait for that node, or otherwise to the reason for skipping the
  /// node. See [LiveWaits].
  Map<String, String> liveNodes(int group) {
    var nodes = new LinkedHashMap<String, String>();
    new TreeMap<>(GroupRoster.of(settings.get(), group).nodes())
        .forEach((name, enrolled) -> {
          if (enrolled.getRole() != Role.WITNESS) {
            nodes.put(name, skipReason(name, group));
          }
        });
    return nodes;
  }

  private String skipReason(String node, int group) {
    var ofNode = skipReason(node);
    boolean ready =
        status(node).filter(heard -> GossipGroups.serves(heard.metadata(), group)).isPresent();
    return ofNode.isEmpty() && !ready ? "has not received the zone's placement group yet" : ofNode;
  }

  private String skipReason(String node) {
    var heard = status(node);
    if (heard.isEmpty()) {
      return "not seen since this node started";
    }
    if (!heard.get().alive()) {
      return "dead";
    }
    return switch (heard.get().metadata().getPhase()) {
      case READY -> "";
      case DRAINING -> "draining";
      case PHASE_UNSPECIFIED, SETUP, CONFIGURE, INITIALIZE, UNRECOGNIZED ->
          "starting: has not caught up yet";
    };
  }
}
