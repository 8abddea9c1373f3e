package io.swarmdns.cluster.node;

import io.swarmdns.authority.dnssec.ClusterSigner;
import io.swarmdns.authority.dnssec.ZoneKeyGenerator;
import io.swarmdns.authority.leader.LeaderClient;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.cluster.clock.ClockMonitor;
import io.swarmdns.cluster.replica.HolderChannels;
import io.swarmdns.cluster.replica.Peers;
import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.cluster.storage.ClusterOptions;
import io.swarmdns.peer.channel.PeerPoller;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.peer.identity.ClusterTrust;
import io.swarmdns.raft.log.ReplicatedLog;
import io.swarmdns.routing.relay.PeerPheromone;
import io.swarmdns.system.SharedTimer;
import io.swarmdns.zone.store.ZoneStore;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/// The components of a running cluster node, for use by the admin and DNS services.
///
/// @param name this node's name
/// @param answersQueries false on a witness
/// @param authority supplies the CA that issues certificates, or empty if this node has no issuing
///   key
/// @param zoneKeys generates DNSSEC keys
/// @param signer signs zones with the DNSSEC keys
/// @param rootGroup group 0, which every node holds
/// @param groups returns a placement group by number, including group 0, or empty if this node does
///   not hold the group
/// @param leaders returns the client that submits edits to the leader of any placement group
/// @param pheromones supplies the pheromone weights of the peers to which queries can be relayed
/// @param workers runs each blocking task on its own virtual thread
/// @param timer schedules delayed tasks, which must not block
public record ClusterContext(
    String name,
    boolean answersQueries,
    ClusterFiles files,
    ClusterOptions options,
    ClusterTrust trust,
    Supplier<Optional<ClusterCa>> authority,
    ZoneKeyGenerator zoneKeys,
    ClusterSigner signer,
    GroupContext rootGroup,
    Peers peers,
    HolderChannels holders,
    PeerPoller poller,
    IntFunction<Optional<GroupContext>> groups,
    IntFunction<LeaderClient> leaders,
    Supplier<List<PeerPheromone>> pheromones,
    ExecutorService workers,
    SharedTimer timer,
    ClockMonitor clock,
    SecureRandom random) {
  /// Returns the zones of group 0. Only [#state] may change them.
  public ZoneStore store() {
    return rootGroup.store();
  }

  /// Returns the replicated state of group 0, which includes the cluster's settings.
  public GroupState state() {
    return rootGroup.state();
  }

  /// Returns the current settings of the cluster.
  public Settings settings() {
    return state().settings();
  }

  /// Returns the replicated log of group 0.
  public ReplicatedLog log() {
    return rootGroup.log();
  }

  /// Returns the client that submits edits to the leader of group 0.
  public LeaderClient leader() {
    return rootGroup.leader();
  }

  /// Returns a writer for the cluster's settings.
  public SettingsWriter settingsWriter() {
    return new SettingsWriter(leader(), state(), log(), random);
  }
}
