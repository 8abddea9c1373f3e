package io.swarmdns.admin.rpc;

import io.grpc.Channel;
import io.swarmdns.authority.submit.GroupParts;
import io.swarmdns.authority.submit.SettingsDoor;
import io.swarmdns.authority.leader.LeaderClient;
import io.swarmdns.authority.live.ProgressBoard;
import io.swarmdns.authority.notify.Secondaries;
import io.swarmdns.authority.dnssec.KeyMaker;
import io.swarmdns.authority.dnssec.NameServerKeys;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.gossip.identity.NodeClocks;
import io.swarmdns.gossip.identity.SwarmAuthority;
import io.swarmdns.gossip.log.ReplicatedLog;
import io.swarmdns.gossip.relay.PeerTrail;
import io.swarmdns.cluster.backup.AnsweringVaults;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.store.ZoneStore;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/// What the admin service needs of its node.
///
/// @param node this node's name
/// @param root of the swarm's certificates
/// @param everywhere placement group 0, which every node holds
/// @param groups the placement groups that this node holds, by number, 0 among them
/// @param leaders bring edits to the leader of any placement group
/// @param holders the control ports of other living nodes that hold a group, the best first
/// @param trails what is known of the way to each peer that queries can be relayed to
/// @param authority issues certificates; empty where this node has no issuer's key
/// @param issuing with what that is done
/// @param zoneKeys makes the keys of zones that are signed
/// @param nameServers tell which keys zones have there
/// @param clocks what the nodes' clocks showed last
/// @param loader builds versions for the store
/// @param dataDirectory the node's own; texts on their way in lie in a directory there
/// @param vaults the backups that this node has, or can get from others; for one run each
/// @param secondaries who are told when zones change
/// @param workers run what blocks; calls are bounded before they get there
/// @param timer for delays; nothing that blocks runs there
public record AdminParts(
    String node,
    X509Certificate root,
    GroupParts everywhere,
    IntFunction<Optional<GroupParts>> groups,
    IntFunction<LeaderClient> leaders,
    IntFunction<List<Channel>> holders,
    NodeSightings sightings,
    Supplier<List<PeerTrail>> trails,
    Supplier<Optional<SwarmAuthority>> authority,
    IssuingDoor issuing,
    KeyMaker zoneKeys,
    NameServerKeys nameServers,
    Supplier<NodeClocks> clocks,
    NodeFacts facts,
    ZoneTextLoader loader,
    Path dataDirectory,
    Supplier<AnsweringVaults> vaults,
    Secondaries secondaries,
    Executor workers,
    ScheduledExecutorService timer,
    InstantSource clock,
    SecureRandom random) {
  /// The zones of group 0; changed by the state alone.
  public ZoneStore store() {
    return everywhere.store();
  }

  /// The state of group 0, which has the swarm's settings.
  public GroupState state() {
    return everywhere.state();
  }

  public ReplicatedLog log() {
    return everywhere.log();
  }

  public ProgressBoard board() {
    return everywhere.board();
  }

  /// Changes the swarm's settings.
  public SettingsDoor settings() {
    return settings(everywhere);
  }

  /// Changes settings of a group's own.
  public SettingsDoor settings(GroupParts group) {
    return new SettingsDoor(group.leader(), group.state(), group.log(), random);
  }
}
