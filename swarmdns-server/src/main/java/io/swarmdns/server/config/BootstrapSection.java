package io.swarmdns.server.config;

import io.swarmdns.peer.enrolment.BootstrapPeer;
import io.swarmdns.peer.enrolment.BootstrapPlan;
import io.swarmdns.proto.Role;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The `swarm.bootstrap` section: the nodes that form a cluster automatically, without `init` and
/// `join`.
///
/// @param plan empty if no peers are configured
public record BootstrapSection(Optional<BootstrapPlan> plan) {
  private static final int PEERS_MAX = 64;

  static final ConfigSection SECTION =
      new ConfigSection(
          "swarm.bootstrap",
          """
          Lets swarmdnsd run create a cluster, join it, or replace a member whose disk was lost,
          without swarmdnsd init and swarmdnsd join. Use the same values on all nodes.\
          """);

  private static final ConfigKey<List<String>> PEERS =
      SECTION.list(
          "peers",
          ValueTypes.listOf(
              new ValueType.Single<>("[NAME=]HOST[:PORT][/ROLE]", BootstrapSection::checked),
              0,
              PEERS_MAX),
          List.of(),
          """
          Every node that may join, including this one, such as ns1.example.net or
          n3=192.0.2.3/witness. NAME defaults to the first label of the host name, PORT to
          swarm.port, and ROLE to primary. Empty: bootstrap is disabled.\
          """);

  private static final ConfigKey<List<String>> FOUNDERS =
      SECTION.list(
          "founders",
          ValueTypes.listOf(ValueTypes.text(255), 0, PEERS_MAX),
          List.of(),
          """
          Names or hosts of the peers that must all be running, with empty data directories,
          before a new cluster is created. Empty: all peers.\
          """);

  private static final ConfigKey<Optional<Path>> SECRET_FILE =
      SECTION.key(
          "secret-file",
          ValueTypes.optionalPath(),
          "",
          """
          File with the secret that all nodes share (generate one with: openssl rand -hex 32).
          During a rotation it may hold up to four secrets, one per line. Changes to the file take
          effect immediately.\
          """);

  private static final ConfigKey<Boolean> FOUND =
      SECTION.key(
          "found",
          ValueTypes.flag(),
          "true",
          """
          Whether bootstrap may create a new cluster. Set this to false once the cluster exists,
          because the loss of all disks looks the same as a first installation.\
          """);

  private static final ConfigKey<Optional<Path>> SIZE_FILE =
      SECTION.key(
          "size-file",
          ValueTypes.optionalPath(),
          "",
          """
          File with the number of nodes that an orchestrator such as Kubernetes runs, counted from
          the start of peers. Later peers are removed from the cluster once they are gone. Only the
          founders vote, unless a file with the added suffix .voters contains 5. A removed node
          rejoins when it starts. Changes to the files take effect immediately. Empty: nodes are
          removed only by swarmctl node remove.\
          """);

  private static String checked(String entry) {
    var _ = BootstrapPeer.parse(entry, 1);
    return entry;
  }

  static BootstrapSection of(ConfigValues values) {
    return new BootstrapSection(
        values
            .optionalPath(SECRET_FILE)
            .map(file ->
                new BootstrapPlan(
                    peers(values),
                    founders(values),
                    file,
                    values.get(FOUND),
                    values.optionalPath(SIZE_FILE))));
  }

  private static List<BootstrapPeer> peers(ConfigValues values) {
    int port = values.get(ClusterSection.PORT);
    return values.get(PEERS).stream().map(entry -> BootstrapPeer.parse(entry, port)).toList();
  }

  private static List<BootstrapPeer> founders(ConfigValues values) {
    var named = values.get(FOUNDERS);
    return peers(values).stream()
        .filter(peer -> named.isEmpty() || named.stream().anyMatch(name -> hasName(peer, name)))
        .toList();
  }

  private static boolean hasName(BootstrapPeer peer, String name) {
    return List.of(peer.id(), peer.address().host(), peer.address().toString()).contains(name);
  }

  /// Returns the first inconsistency between the keys of this section, if any.
  static Optional<ConfigProblem> problem(ConfigValues values) {
    var peers = peers(values);
    boolean hasSecret = values.get(SECRET_FILE).isPresent();
    if (peers.isEmpty()) {
      return hasSecret
              || !values.get(FOUNDERS).isEmpty()
              || !values.get(FOUND)
              || values.get(SIZE_FILE).isPresent()
          ? problem(
              values,
              PEERS,
              "is empty, so the other bootstrap keys have no effect",
              "list the cluster's nodes there")
          : Optional.empty();
    }
    if (!hasSecret) {
      return problem(
          values,
          SECRET_FILE,
          "is not set",
          "bootstrap requires a file with a secret that all nodes share");
    }
    if (hasDuplicate(peers, BootstrapPeer::id) || hasDuplicate(peers, BootstrapPeer::address)) {
      return problem(
          values,
          PEERS,
          "lists the same name or address twice",
          "list each node once, as NAME=HOST");
    }
    if (values.get(SIZE_FILE).isPresent()
        && peers.stream().anyMatch(peer -> peer.name().isEmpty())) {
      return problem(
          values, SIZE_FILE, "requires a name for every peer", "list each node as NAME=HOST");
    }
    for (var founder : values.get(FOUNDERS)) {
      if (peers.stream().noneMatch(peer -> hasName(peer, founder))) {
        return problem(
            values,
            FOUNDERS,
            "lists '" + founder + "', which is not a peer",
            "use a name or a host from '" + PEERS.path() + "'");
      }
    }
    return founders(values).stream().noneMatch(peer -> peer.role() == Role.PRIMARY)
        ? problem(
            values,
            FOUNDERS,
            "includes no primary node",
            "add one, because only a primary node can create a cluster")
        : Optional.empty();
  }

  private static Optional<ConfigProblem> problem(
      ConfigValues values, ConfigKey<?> key, String text, String advice) {
    return Optional.of(
        new ConfigProblem(values.location(key), "'" + key.path() + "' " + text, advice));
  }

  private static boolean hasDuplicate(
      List<BootstrapPeer> peers, Function<BootstrapPeer, Object> part) {
    return peers.stream().map(part).distinct().count() < peers.size();
  }
}
