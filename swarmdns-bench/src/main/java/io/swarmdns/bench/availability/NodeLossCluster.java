package io.swarmdns.bench.availability;

import com.google.protobuf.ByteString;
import io.grpc.StatusException;
import io.swarmdns.bench.cluster.Await;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.PlacedZones;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.GroupInfo;
import io.swarmdns.proto.GroupNode;
import io.swarmdns.proto.PutKeysRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/// A cluster of four nodes, in which each zone has its own placement group on three of the nodes.
record NodeLossCluster(BenchCluster processes, List<UpdatedZone> zones) {
  static final int NODES = 4;

  private static final int GROUPS = 4;
  private static final int COPIES = 3;

  /// A status call makes the nodes work, and would delay the updates if it were frequent.
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  /// A restarted node catches up while the updates continue. That can take over two minutes if the
  /// nodes saturate the cores that they share.
  private static final Duration RETURN_TIMEOUT = Duration.ofMinutes(5);

  /// Creates the groups, the zones and the TSIG key in an empty cluster.
  static NodeLossCluster prepare(BenchCluster processes)
      throws IOException, StatusException, InterruptedException {
    var admin = processes.node(0).admin();
    var key =
        PutKeysRequest.NewKey.newBuilder()
            .setName(UpdatedZone.KEY_NAME)
            .setSecret(ByteString.copyFrom(Base64.getDecoder().decode(UpdatedZone.KEY_SECRET)));
    admin.callWhenSupported(stub -> stub.putKeys(PutKeysRequest.newBuilder().addKeys(key).build()));
    var grant = Grant.newBuilder().addVerbs(Grant.Verb.UPDATE).addKeys(UpdatedZone.KEY_NAME);
    admin.callWhenSupported(stub -> stub.addGrant(grant.build()));
    var zones = new ArrayList<UpdatedZone>();
    for (String origin : PlacedZones.createOnePerGroup(processes, GROUPS, COPIES).origins()) {
      var zone = admin.zone(origin);
      zones.add(new UpdatedZone(origin, zone.getGroup(), zone.getSerial(), new UpdateChain()));
    }
    var cluster = new NodeLossCluster(processes, zones);
    cluster.awaitWhole();
    return cluster;
  }

  BenchNode node(String name) {
    return processes.nodes().stream()
        .filter(node -> node.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  UpdatedZone zone(Target.Group group) {
    return zones.stream().filter(zone -> zone.group() == group.number()).findFirst().orElseThrow();
  }

  void lose(String name, LossKind kind) throws IOException, InterruptedException {
    switch (kind) {
      case KILLED -> node(name).kill();
      case FROZEN -> node(name).signal("STOP");
    }
  }

  /// Reverts [#lose], and waits until the cluster is whole.
  void restore(String name, LossKind kind) throws IOException, InterruptedException {
    switch (kind) {
      case KILLED -> node(name).start();
      case FROZEN -> node(name).signal("CONT");
    }
    awaitWhole();
  }

  private void awaitWhole() throws IOException, InterruptedException {
    Await.until(
        "every node sees all nodes and groups as ready",
        RETURN_TIMEOUT,
        () -> {
          Thread.sleep(POLL_INTERVAL);
          return processes.isHealthy()
              && processes.admins().stream()
                  .allMatch(admin -> PlacedZones.arePlaced(admin, GROUPS, COPIES));
        });
  }

  /// Waits until each zone's group has three voters, a leader, and equal copies. Returns these
  /// groups. No updates may be running.
  List<Target.Group> awaitGroups() throws IOException, InterruptedException {
    var groups = new ArrayList<Target.Group>();
    Await.until(
        "each group has a leader and equal copies",
        BenchCluster.TIMEOUT,
        () -> {
          groups.clear();
          try {
            var terms = GroupTerm.read(processes);
            for (GroupInfo info : processes.node(0).admin().groups()) {
              Optional.ofNullable(terms.get(info.getGroup()))
                  .flatMap(GroupTerm::leader)
                  .map(leader -> new Target.Group(info.getGroup(), voters(info), leader))
                  .filter(group -> group.number() != 0 && group.holders().size() == COPIES)
                  .ifPresent(groups::add);
            }
            return groups.size() == GROUPS && haveEqualCopies(groups);
          } catch (StatusException e) {
            return false;
          }
        });
    return groups;
  }

  private static List<String> voters(GroupInfo group) {
    return group.getNodesList().stream()
        .filter(GroupNode::getVotes)
        .map(GroupNode::getNode)
        .toList();
  }

  private boolean haveEqualCopies(List<Target.Group> groups) throws StatusException {
    for (Target.Group group : groups) {
      var digests = new HashSet<ByteString>();
      for (String holder : group.holders()) {
        digests.add(node(holder).admin().zone(zone(group).origin()).getDigest());
      }
      if (digests.size() > 1) {
        return false;
      }
    }
    return true;
  }
}
