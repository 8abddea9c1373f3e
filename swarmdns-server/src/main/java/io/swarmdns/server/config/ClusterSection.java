package io.swarmdns.server.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The `swarm` section: this node's settings as a cluster member. They apply once `swarmdnsd init`,
/// `swarmdnsd join` or bootstrap has given the node an identity.
public record ClusterSection(
    Optional<String> address,
    Optional<String> bind,
    int port,
    String region,
    String zoneLabel,
    Profile profile,
    List<String> seeds,
    Optional<Path> adminSocket,
    boolean follow,
    int freeBytesMin) {
  /// The expected latency between nodes, which determines the failure detection timeouts.
  public enum Profile {
    /// Nodes are a few milliseconds apart.
    LAN,
    /// Nodes are up to 100 milliseconds apart.
    WAN
  }

  static final ConfigSection SECTION =
      new ConfigSection(
          "swarm", "Cluster settings. They apply once this node has created or joined a cluster.");

  private static final ConfigKey<String> ADDRESS =
      SECTION.key(
          "address",
          ValueTypes.text(255),
          "",
          """
          IP address or host name at which other nodes reach this node. Empty: the address that
          swarmdnsd init or swarmdnsd join detected.\
          """);
  private static final ConfigKey<String> BIND =
      SECTION.key(
          "bind",
          ValueTypes.text(255),
          "",
          """
          IP address to listen on for other nodes, if it differs from swarm.address: for example
          behind NAT, or 0.0.0.0 in a container. Empty: swarm.address, or the wildcard address if
          the node's address was detected automatically or is a name for 127.0.1.1.\
          """);
  static final ConfigKey<Integer> PORT =
      SECTION.key(
          "port",
          ValueTypes.wholeNumber(1, 65_469),
          "7530",
          """
          First of the node's consecutive TCP ports. This port serves swarmctl and joining
          machines. Port + 1 carries gossip, changes and relayed queries between nodes. Port + 2 +
          n carries the replicated log of placement group n; every node has group 0.\
          """);
  private static final ConfigKey<String> REGION =
      SECTION.key(
          "region",
          ValueTypes.text(63),
          "default",
          "Region of this node: a site or other failure domain whose nodes"
              + " may fail together. Voters are spread across regions.");
  private static final ConfigKey<String> ZONE_LABEL =
      SECTION.key(
          "zone-label",
          ValueTypes.text(63),
          "",
          "Location within the region, such as a rack or an availability zone. Empty: none.");
  private static final ConfigKey<Profile> PROFILE =
      SECTION.key(
          "profile",
          ValueTypes.choice(Profile.class),
          "lan",
          """
          Timeouts for detecting a failed node: lan for nodes a few milliseconds apart, wan for up
          to 100 ms. Use the same value on all nodes.\
          """);
  private static final ConfigKey<List<String>> SEEDS =
      SECTION.list(
          "seeds",
          ValueTypes.listOf(ValueTypes.text(255), 0, 64),
          List.of(),
          """
          Additional nodes to contact, as address:port, where port is their swarm.port + 1. The
          node also contacts the peers that it knows from joining and from earlier runs.\
          """);
  private static final ConfigKey<String> ADMIN_SOCKET =
      SECTION.key(
          "admin-socket",
          ValueTypes.text(100),
          "",
          """
          Unix socket for swarmctl on this machine. On a primary node, anyone who can open the
          socket has full administrative access. Empty: admin.sock in the data directory, or in
          /run/swarmdns if that directory exists and this file is in /etc/swarmdns.\
          """);
  private static final ConfigKey<Boolean> FOLLOW =
      SECTION.key(
          "follow",
          ValueTypes.flag(),
          "false",
          """
          Whether the cluster's zones follow the files in this node's zones.directory. Changes in
          the files are then applied to the cluster, and those zones reject other changes except
          DNS UPDATE. Normally, enable this on only one node.\
          """);
  private static final ConfigKey<Integer> FREE_BYTES_MIN =
      SECTION.key(
          "disk-free-min",
          ValueTypes.bytes(1 << 20, 1 << 30),
          "256MiB",
          "Minimum free disk space in the data directory."
              + " Below this limit, changes are rejected.");

  static ClusterSection of(ConfigValues values) {
    return new ClusterSection(
        Optional.of(values.get(ADDRESS)).filter(text -> !text.isEmpty()),
        Optional.of(values.get(BIND)).filter(text -> !text.isEmpty()),
        values.get(PORT),
        values.get(REGION),
        values.get(ZONE_LABEL),
        values.get(PROFILE),
        values.get(SEEDS),
        Optional.of(values.get(ADMIN_SOCKET))
            .filter(text -> !text.isEmpty())
            .map(Path::of)
            .or(() -> SystemPaths.of(values.base()).flatMap(SystemPaths::adminSocket)),
        values.get(FOLLOW),
        values.get(FREE_BYTES_MIN));
  }
}
