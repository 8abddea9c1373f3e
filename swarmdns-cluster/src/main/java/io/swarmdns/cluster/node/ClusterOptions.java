package io.swarmdns.cluster.node;

import io.swarmdns.authority.dnssec.hsm.HsmOptions;
import io.swarmdns.gossip.identity.BootstrapPlan;
import io.swarmdns.gossip.identity.HostPort;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// What the configuration says of a node as a member of its swarm.
///
/// @param host at which other nodes reach this one
/// @param bindHost to listen on
/// @param controlPort for swarmctl and machines that join; the next is for peers, then the logs',
///   one for each placement group; 0 for a node that is alone, and listens for nobody
/// @param wan whether nodes are far apart
/// @param seeds other nodes' control ports' hosts with their peer ports
/// @param adminSocket for swarmctl on this machine
/// @param dnsAddresses where DNS is answered, for others to see
/// @param followsFiles whether zones can follow files here
/// @param freeBytesMin free space below which edits are refused
/// @param hsm has keys of zones; empty: this node has none
/// @param bootstrap empty unless nodes may join with a shared secret
/// @param version of this program
public record ClusterOptions(
    String host,
    String bindHost,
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

  /// Those of a node that is alone.
  ///
  /// @param socket for swarmctl
  public ClusterOptions standalone(Path socket) {
    return new ClusterOptions(
        host,
        bindHost,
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

  boolean isStandalone() {
    return controlPort == 0;
  }

  int peerPort() {
    return controlPort + 1;
  }

  /// Where the log of a placement group listens.
  int logPort(int group) {
    return isStandalone() ? 0 : controlPort + 2 + group;
  }

  /// The address to which the control port is bound.
  public InetSocketAddress controlAddress() {
    return new InetSocketAddress(bindHost, controlPort);
  }

  InetSocketAddress peerAddress() {
    return new InetSocketAddress(bindHost, peerPort());
  }
}
