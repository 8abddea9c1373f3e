package io.swarmdns.cluster.stats;

import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.Prefix;
import java.util.List;
import java.util.Set;

/// @param historyBytesMax the limit for the counts and lists over time, in memory and in the file
/// @param excluded the clients whose queries are not recorded
/// @param metricZones the zones that get their own Prometheus counters
public record StatisticsOptions(
    long historyBytesMax, List<Prefix> excluded, Set<ZoneId> metricZones) {}
