package io.swarmdns.server.daemon;

import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.cluster.stats.NodeStatistics;
import io.swarmdns.cluster.stats.StatisticsPeers;
import io.swarmdns.cluster.stats.StatisticsPeers.Departure;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.system.ExceptionText;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Passes the last-query times of a stopping node to its peers. This happens at every stop, because
/// a node is removed only after it has stopped.

record StatisticsHandover(ClusterContext cluster, NodeStatistics statistics) {
  private static final Logger LOG = LoggerFactory.getLogger(StatisticsHandover.class);

  void run() {
    try {
      new StatisticsPeers(cluster.name(), statistics, cluster.peers().controlChannels(0))
          .handOver(departure());
    } catch (IllegalStateException e) {
      LOG.warn("cannot hand over the last-query times: {}", ExceptionText.of(e));
    }
  }

  private Departure departure() {
    var settings = cluster.settings();
    if (settings.groups().keySet().stream()
        .anyMatch(group -> cluster.peers().controlChannels(group).isEmpty())) {
      return Departure.LAST_HOLDER;
    }
    return settings
            .get(Kind.NODE, cluster.name())
            .filter(own -> own.getNode().getDraining())
            .isPresent()
        ? Departure.DRAINED
        : Departure.STOPPED;
  }
}
