package io.swarmdns.admin;

import io.swarmdns.admin.rpc.GossipNodeState;
import io.swarmdns.peer.identity.ClusterCa;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;

/// The parts that the [TestNode]s of one cluster share: the CA, gossip, the time and the entries of
/// each log.
public final class TestCluster {
  final ClusterCa authority;
  final AtomicLong clockAheadMillis;
  final Map<String, GossipNodeState> gossip = new ConcurrentHashMap<>();
  final Map<String, TestNode> nodes = new ConcurrentSkipListMap<>();
  public final Map<Integer, SharedEntries> logs = new ConcurrentSkipListMap<>();

  public TestCluster(ClusterCa authority, AtomicLong clockAheadMillis) {
    this.authority = authority;
    this.clockAheadMillis = clockAheadMillis;
  }
}
