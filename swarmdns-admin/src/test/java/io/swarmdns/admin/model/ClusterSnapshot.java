package io.swarmdns.admin.model;

import io.swarmdns.proto.Setting;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The settings and the zones of a cluster, which a refused request must leave as they are.
record ClusterSnapshot(Set<Setting> settings, Map<String, String> serials) {

  static ClusterSnapshot of(ModelCluster cluster) {
    var serials = new TreeMap<String, String>();
    for (var zone : cluster.holder().node.context.served().current().zones()) {
      serials.put(zone.id().toString(), String.valueOf(zone.current().serial()));
    }
    // The alert about a refusal is status.
    var settings = cluster.settings().all().stream().filter(setting -> !setting.hasGuardEvent());
    return new ClusterSnapshot(settings.collect(Collectors.toSet()), serials);
  }
}
