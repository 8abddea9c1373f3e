package io.swarmdns.cluster.node;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.cluster.replica.LeaderContact;
import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.cluster.storage.RecoveryFile;
import io.swarmdns.gossip.membership.SwimMembership;
import io.swarmdns.peer.channel.PeerPoller;
import io.swarmdns.peer.enrolment.NodeStatusClient;
import io.swarmdns.peer.identity.ClusterTrust;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.peer.identity.PrivateFiles;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.nio.file.Files;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stops a node that an operator has removed from the cluster, even if the removal happened while
/// the node was down. Peers reject a removed node, so its answers would become increasingly stale.
/// Thread-safe.
final class RemovalHandler {
  private static final Logger LOG = LoggerFactory.getLogger(RemovalHandler.class);

  private final ClusterFiles files;
  private final ClusterTrust trust;
  private final Supplier<Settings> settings;
  private final InstantSource clock;
  private final Runnable onRemoved;
  private final RemovalMonitor monitor;
  private volatile boolean isRemoved;

  /// @param seeds the peer addresses of other nodes, in addition to the last known members
  /// @param settings supplies the cluster's settings
  /// @param workers runs blocking tasks
  /// @param onRemoved runs once when the removal is detected
  RemovalHandler(
      ClusterFiles files,
      RecoveryFile recoveries,
      ClusterTrust trust,
      List<HostPort> seeds,
      PeerPoller poller,
      Supplier<Settings> settings,
      InstantSource clock,
      Executor workers,
      Runnable onRemoved) {
    this.files = files;
    this.trust = trust;
    this.settings = settings;
    this.clock = clock;
    this.onRemoved = onRemoved;
    // Read the members now, before gossip overwrites the file with an empty list.
    var known = new ArrayList<>(seeds);
    known.addAll(SwimMembership.lastKnown(files.members()));
    var identity = trust.identity();
    var client = new NodeStatusClient(identity, clock);
    monitor =
        new RemovalMonitor(

            // A peer that accepts an authenticated call has not revoked this node.
            control ->
                poller
                    .ping(control)
                    .map(peer ->
                        new NodeStatusClient.RevocationStatus(peer.node(), /* revoked= */ false))
                    .or(() ->
                        poller.connect(() ->
                            client.query(control, recoveries.state().getRecoveriesList()::equals))),
            this::otherNodes,
            () -> controlPorts(known),
            workers,
            System::nanoTime,
            this::markRemoved);
  }

  /// @throws RemovedNodeException if the node has recorded that it was removed from the cluster
  static void requireNotRemoved(ClusterFiles files) throws RemovedNodeException {
    if (Files.exists(files.removedMarker())) {
      throw new RemovedNodeException(
          "this node was removed from its cluster. To join again, move "
              + files.identity().path()
              + " away and run swarmdnsd join with a new token; to run the"
              + " node standalone, use an empty data directory");
    }
  }

  private Set<String> otherNodes() {
    var others = new HashSet<>(settings.get().nodes().keySet());
    others.remove(trust.identity().subject().name());
    return others;
  }

  /// A node's control port is one below its peer port.
  static List<HostPort> controlPorts(List<HostPort> peers) {
    return peers.stream()
        .filter(peer -> peer.port() > 1)
        .map(peer -> new HostPort(peer.host(), peer.port() - 1))
        .toList();
  }

  /// Checks whether the node has been removed. One thread calls this a few times a second.
  void check(LeaderContact contact) {
    if (settings.get().isRevoked(trust.identity().subject().enrolment())) {
      markRemoved();
    } else {
      monitor.check(contact.silence());
    }
  }

  /// Returns whether the node is stopping because it was removed. This state is permanent.
  boolean isRemoved() {
    return isRemoved;
  }

  private synchronized void markRemoved() {
    if (isRemoved) {
      return;
    }
    isRemoved = true;
    LOG.error(
        "this node was removed from the cluster and is shutting down. To join"
            + " again, move {} away and run swarmdnsd join with a new token",
        files.identity().path());
    try {
      try {
        PrivateFiles.write(files.removedMarker(), clock.instant() + "\n");
      } finally {
        files.identity().deleteIssuerKey(); // even if the disk is too full for the marker
      }
    } catch (IOException e) {
      LOG.error(
          "cannot record this node's removal or delete its issuing key: {}", ExceptionText.of(e));
    }
    onRemoved.run();
  }
}
