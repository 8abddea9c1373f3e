package io.swarmdns.cluster.storage;

import io.swarmdns.authority.dnssec.hsm.HsmOptions;
import io.swarmdns.peer.channel.PortBinder;
import io.swarmdns.peer.enrolment.BootstrapPlan;
import io.swarmdns.peer.identity.HostPort;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The configuration of a node as a member of a cluster.
///
/// @param host the address at which other nodes reach this node
/// @param binder binds the node's ports
/// @param controlPort the port for `swarmctl` and joining machines. The next port is the peer port,
///   followed by one log port for each placement group. 0 for a standalone node, which opens none
///   of these ports
/// @param wan whether to use timeouts for nodes that are far apart
/// @param seeds the hosts and peer ports of other nodes
/// @param adminSocket the Unix socket for `swarmctl` on this machine
/// @param dnsAddresses the addresses at which this node answers DNS queries, as advertised to other
///   nodes
/// @param followsFiles whether zones can follow zone files on this node
/// @param freeBytesMin the free disk space below which edits are rejected
/// @param hsm the HSM that stores DNSSEC keys; empty if this node has no HSM
/// @param bootstrap empty unless nodes may join with a shared secret
/// @param version the version of this program
public record ClusterOptions(
    String host,
    PortBinder binder,
    int controlPort,
    String region,
    String zoneLabel,
    boolean wan,
    List<HostPort> seeds,
    Path adminSocket,
    List<String> dnsAddresses,
    boolean followsFiles,
    long freeBytesMin,
    Optional<HsmOptions> hsm,
    Optional<BootstrapPlan> bootstrap,
    String version) {
  public ClusterOptions {
    seeds = List.copyOf(seeds);
    dnsAddresses = List.copyOf(dnsAddresses);
  }

  /// Returns a copy of these options for a standalone node.
  ///
  /// @param socket the Unix socket for `swarmctl`
  public ClusterOptions standalone(Path socket) {
    return new ClusterOptions(
        host,
        new PortBinder("127.0.0.1"), // for the log's unused port, which must not need DNS
        0,
        region,
        zoneLabel,
        wan,
        List.of(),
        socket,
        dnsAddresses,
        followsFiles,
        freeBytesMin,
        hsm,
        Optional.empty(),
        version);
  }

  public boolean isStandalone() {
    return controlPort == 0;
  }

  public int peerPort() {
    return controlPort + 1;
  }

  /// Returns the port on which the log of a placement group listens.
  public int logPort(int group) {
    return isStandalone() ? 0 : controlPort + 2 + group;
  }
}
