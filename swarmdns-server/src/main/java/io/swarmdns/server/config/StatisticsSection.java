package io.swarmdns.server.config;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.text.Prefix;
import java.util.List;

/// The `statistics` section.
public record StatisticsSection(
    boolean enabled,
    int memoryMaxBytes,
    int diskMaxBytes,
    List<Prefix> excludeClients,
    List<DomainName> metricZones) {
  static final ConfigSection SECTION =
      new ConfigSection(
          "statistics",
          "Query statistics for each zone, and the usage of each RRset; see docs/statistics.md.");
  private static final ConfigKey<Boolean> ENABLED =
      SECTION.key(
          "enabled",
          ValueTypes.flag(),
          "true",
          "Whether this node records statistics. A change takes effect after a restart.");
  private static final ConfigKey<Integer> MEMORY_MAX =
      SECTION.key(
          "memory-max",
          ValueTypes.bytes(256 << 10, 1 << 30),
          "16MiB",
          "Memory for the traffic history, up to a quarter of the Java heap. At the limit, quiet zones lose resolution.");
  private static final ConfigKey<Integer> DISK_MAX =
      SECTION.key(
          "disk-max",
          ValueTypes.bytes(512 << 10, 1 << 30),
          "256MiB",
          "Disk space for the traffic history, including a second copy while it is saved.");
  private static final ConfigKey<List<Prefix>> EXCLUDE_CLIENTS =
      SECTION.list(
          "exclude-clients",
          ValueTypes.listOf(ValueTypes.prefix(), 0, 64),
          List.of(),
          "Networks whose queries are not recorded, such as monitoring systems. Use the same list on all nodes.");
  private static final ConfigKey<List<DomainName>> METRIC_ZONES =
      SECTION.list(
          "metric-zones",
          ValueTypes.listOf(ValueTypes.domainName(), 0, 1000),
          List.of(),
          "Public zones that get their own Prometheus counters.");

  static StatisticsSection of(ConfigValues values) {
    return new StatisticsSection(
        values.get(ENABLED),
        values.get(MEMORY_MAX),
        values.get(DISK_MAX),
        values.get(EXCLUDE_CLIENTS),
        values.get(METRIC_ZONES));
  }
}
