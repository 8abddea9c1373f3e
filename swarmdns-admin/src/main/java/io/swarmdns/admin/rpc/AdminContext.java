package io.swarmdns.admin.rpc;

import io.grpc.Channel;
import io.swarmdns.authority.dnssec.ParentZones;
import io.swarmdns.authority.dnssec.ZoneKeyGenerator;
import io.swarmdns.authority.live.ProgressTracker;
import io.swarmdns.authority.notify.NotifyService;
import io.swarmdns.authority.settings.AssumedSettings;
import io.swarmdns.authority.settings.GrantNumbers;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.cluster.stats.StatisticsPeers;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.raft.log.ReplicatedLog;
import io.swarmdns.system.NodeClock;
import io.swarmdns.system.SharedTimer;
import io.swarmdns.system.Sleeper;
import io.swarmdns.zone.steer.AddressGuard;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneStore;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.IntFunction;

/// The components of a node that many admin handlers share.
///
/// @param node this node's name
/// @param rootCertificate the root certificate of the cluster's CA
/// @param rootGroup placement group 0, which every node holds
/// @param groups the placement groups that this node holds, by number, including group 0
/// @param holderChannels channels to the control ports of the other live nodes that hold a group
/// @param holdersInTurn the same channels in the order of the router, for calls that need only one
///   holder
/// @param holdersForChanges like `holdersInTurn`, without the nodes that may not change zones
/// @param gossip the last known state of a node; empty if no gossip from that node has arrived
///   since this node started
/// @param zoneKeys generates DNSSEC keys
/// @param parents looks up the DS records and delegations in parent zones
/// @param secondaries sends NOTIFY to secondary servers when zones change
/// @param checkGuard decides which addresses this node's health checks may connect to
/// @param served the zones from which this node answers queries
/// @param workers runs blocking work; concurrency is limited before work is submitted
/// @param timer runs delayed tasks, which must not block
public record AdminContext(
    String node,
    X509Certificate rootCertificate,
    GroupContext rootGroup,
    IntFunction<Optional<GroupContext>> groups,
    IntFunction<List<Channel>> holderChannels,
    IntFunction<List<Channel>> holdersInTurn,
    IntFunction<List<Channel>> holdersForChanges,
    Function<String, Optional<GossipNodeState>> gossip,
    ZoneKeyGenerator zoneKeys,
    ParentZones parents,
    LocalNodeInfo nodeInfo,
    NotifyService secondaries,
    SteeringState steering,
    AddressGuard checkGuard,
    ServedZones served,
    Executor workers,
    SharedTimer timer,
    NodeClock clock,
    Sleeper sleeper,
    SecureRandom random) {
  /// The zones of placement group 0. Only the group's state machine modifies this store.
  public ZoneStore store() {
    return rootGroup.store();
  }

  /// The replicated state of placement group 0, which includes the cluster's settings.
  public GroupState state() {
    return rootGroup.state();
  }

  public ReplicatedLog log() {
    return rootGroup.log();
  }

  public ProgressTracker progress() {
    return rootGroup.progress();
  }

  /// Returns a writer for the cluster's settings.
  public SettingsWriter settings() {
    return settings(rootGroup);
  }

  /// Returns a writer for the settings of one placement group.
  public SettingsWriter settings(GroupContext group) {
    return new SettingsWriter(group.leader(), group.state(), group.log(), random);
  }

  /// The current snapshot of the cluster's settings, or a preview's [AssumedSettings].
  public Settings clusterSettings() {
    return AssumedSettings.or(state().settings());
  }

  public NodeTable nodes() {
    return new NodeTable(gossip);
  }

  public ZoneLocator locator() {
    return new ZoneLocator(this::clusterSettings, store());
  }

  public RemoteGroupClient remoteGroups() {
    return new RemoteGroupClient(holderChannels, holdersInTurn, this::clusterSettings);
  }

  /// Like [#remoteGroups], for calls that a backup node or witness would deny.
  public RemoteGroupClient remoteGroupsForChanges() {
    return new RemoteGroupClient(holderChannels, holdersForChanges, this::clusterSettings);
  }

  public StatisticsPeers statistics() {
    return new StatisticsPeers(node, nodeInfo.statistics(), holderChannels.apply(0));
  }

  /// Commits a change of the cluster's settings on behalf of the actor. Blocks.
  ///
  /// @param decide computes the change; runs again if the settings have changed concurrently
  public Done change(Actor actor, Function<Settings, SettingsChange.Builder> decide)
      throws InterruptedException {
    return changeIfNeeded(actor, decide.andThen(Optional::of));
  }

  /// Like [#change], but `decide` may return empty to leave the settings unchanged.
  public Done changeIfNeeded(
      Actor actor, Function<Settings, Optional<SettingsChange.Builder>> decide)
      throws InterruptedException {
    settings()
        .change(
            actor.author(),
            now -> decide.apply(now).map(change -> GrantNumbers.recording(now, change)));
    return Done.getDefaultInstance();
  }
}
