package io.swarmdns.admin.node;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.GroupInfo;
import io.swarmdns.proto.ListGroupsReply;
import io.swarmdns.proto.ListGroupsRequest;
import io.swarmdns.proto.Role;
import io.swarmdns.zone.store.ZoneStore;
import java.time.Duration;
import java.util.HashMap;
import java.util.TreeSet;

/// Collects the size and the query count of each placement group from all reachable nodes. Blocks.
record GroupUsage(AdminContext context) {
  private static final Duration QUERY_PERIOD = Duration.ofHours(1);

  /// Operators list the groups during failures, so a silent node must not delay the reply for long.
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  void addTo(ListGroupsReply.Builder reply) {
    var uncounted = new TreeSet<String>();
    context
        .clusterSettings()
        .nodes()
        .forEach((name, node) -> {
          if (node.getRole() != Role.WITNESS) {
            uncounted.add(name);
          }
        });
    addLocal(reply);
    if (reply.getGroups(0).hasQueries()) {
      uncounted.remove(context.node());
    }
    var groups = new HashMap<Integer, GroupInfo.Builder>();
    reply.getGroupsBuilderList().forEach(group -> groups.put(group.getGroup(), group));
    for (var peer : context.remoteGroups().callPeers(GroupUsage::read)) {
      if (peer.getGroupsList().stream().anyMatch(GroupInfo::hasQueries)) {
        uncounted.retainAll(peer.getUncountedNodesList());
      }
      for (var reported : peer.getGroupsList()) {
        var sum = groups.get(reported.getGroup());
        if (sum != null) {
          merge(reported, sum);
        }
      }
    }
    reply.addAllUncountedNodes(uncounted);
  }

  private static ListGroupsReply read(AdminGrpc.AdminBlockingStub peer) {
    return peer.withDeadlineAfter(TIMEOUT)
        .listGroups(ListGroupsRequest.newBuilder().setUsage(true).build());
  }

  private void addLocal(ListGroupsReply.Builder reply) {
    var queries = context.nodeInfo().statistics().queriesByGroup(QUERY_PERIOD);
    for (var group : reply.getGroupsBuilderList()) {
      context
          .groups()
          .apply(group.getGroup())
          .ifPresent(held -> group.setBytes(bytes(held.store())));
      queries.ifPresent(counts -> group.setQueries(counts.getOrDefault(group.getGroup(), 0L)));
    }
  }

  /// Each holder has all zones of its group, whereas a query counts only at the node that received
  /// it.
  private static void merge(GroupInfo reported, GroupInfo.Builder sum) {
    if (reported.hasBytes()) {
      sum.setBytes(Math.max(sum.getBytes(), reported.getBytes()));
    }
    if (reported.hasQueries()) {
      sum.setQueries(sum.getQueries() + reported.getQueries());
    }
  }

  private static long bytes(ZoneStore store) {
    long bytes = 0;
    for (var zone : store.current().zones()) {
      try (var version = store.lease(zone.id()).orElse(null)) {
        if (version != null) {
          bytes += version.get().imageLength() + version.get().editedBytes();
        }
      }
    }
    return bytes;
  }
}
