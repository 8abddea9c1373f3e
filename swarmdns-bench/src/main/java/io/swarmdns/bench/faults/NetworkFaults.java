package io.swarmdns.bench.faults;

import io.swarmdns.bench.cluster.NetworkNamespaces;
import io.swarmdns.bench.cluster.NetworkNamespaces.Direction;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/// Injects one fault into the network between a node and the other nodes. Clients reach all nodes
/// throughout.
final class NetworkFaults {
  private final SoakCluster cluster;
  private final NetworkNamespaces network;
  private final SoakNode node;
  private final List<SoakNode> others;
  private final SplittableRandom random;
  private final String rule;
  private final List<SoakNode> filtering = new ArrayList<>();

  NetworkFaults(SoakCluster cluster, SoakNode node, SplittableRandom random) {
    this.cluster = cluster;
    this.node = node;
    this.random = random;
    network = cluster.setup().network();
    others = cluster.nodes().stream().filter(other -> !other.equals(node)).toList();
    rule = "fault" + node.number();
  }

  ActiveFault partition() throws IOException, InterruptedException {
    return cut(others, pick(List.of(Direction.values())), "");
  }

  ActiveFault cutLink() throws IOException, InterruptedException {
    return cut(List.of(pick(others)), Direction.BOTH, "");
  }

  ActiveFault cutLinkOneWay() throws IOException, InterruptedException {
    return cut(List.of(pick(others)), pick(List.of(Direction.IN, Direction.OUT)), "");
  }

  ActiveFault dropLargePackets() throws IOException, InterruptedException {
    return cut(others, pick(List.of(Direction.values())), "meta length > 1200");
  }

  /// Closes the control port, the peer port or the log port of group 0.
  ActiveFault closePort() throws IOException, InterruptedException {
    var ports = List.of("control", "peer", "log");
    var port = pick(ports);
    drop(node, "tcp dport " + (cluster.setup().ports().control() + ports.indexOf(port)));
    return fault("has a closed " + port + " port", others, port.equals("peer"));
  }

  /// Drops the packets of all existing connections in the cluster, like a firewall that has lost
  /// its state.
  ActiveFault dropConnections() throws IOException, InterruptedException {
    for (var each : cluster.nodes()) {
      var connections = network.connections(each.number());
      if (!connections.isEmpty()) {
        drop(each, "tcp dport . tcp sport { " + String.join(", ", connections) + " }");
      }
      excuse(each);
    }
    return ActiveFault.harmless(
        "and all other nodes silently lost their connections", this::repair);
  }

  private ActiveFault cut(List<SoakNode> peers, Direction direction, String match)
      throws IOException, InterruptedException {
    if (direction != Direction.OUT) {
      drop(node, from(peers) + match);
    }
    if (direction != Direction.IN) {
      for (var peer : peers) {
        drop(peer, from(List.of(node)) + match);
      }
    }
    if (peers.size() == 1) {
      excuse(peers.getFirst());
    }
    var way =
        switch (direction) {
          case IN -> "from";
          case OUT -> "to";
          case BOTH -> "from and to";
        };
    return fault(
        "loses %s packets %s %s".formatted(match.isEmpty() ? "all" : "large", way, peers),
        peers,
        true);
  }

  private String from(List<SoakNode> senders) {
    return senders.stream()
        .map(sender -> network.address(sender.number()))
        .collect(Collectors.joining(", ", "ip saddr { ", " } "));
  }

  private void drop(SoakNode receiver, String match) throws IOException, InterruptedException {
    network.addRule(receiver.number(), rule, match);
    filtering.add(receiver);
  }

  private void excuse(SoakNode affected) {
    if (cluster.setup().needsRelays()) {
      affected.excuseUntilHealthy();
    }
  }

  private ActiveFault fault(String what, List<SoakNode> peers, boolean separates) {
    excuse(node);
    var links = peers.stream().map(peer -> Set.of(node, peer)).collect(Collectors.toSet());
    return new ActiveFault(what, Set.of(), links, separates, this::repair);
  }

  private void repair() throws IOException, InterruptedException {
    for (var each : filtering) {
      network.removeRule(each.number(), rule);
    }
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
