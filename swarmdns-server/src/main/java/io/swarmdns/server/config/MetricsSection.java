package io.swarmdns.server.config;

import java.net.InetSocketAddress;

/// The HTTP endpoint for metrics and health.
public record MetricsSection(boolean enabled, InetSocketAddress address) {
  static final ConfigSection SECTION =
      new ConfigSection(
          "metrics",
          "Metrics for Prometheus at /metrics and the node's health at /health, over HTTP.");

  private static final ConfigKey<Boolean> ENABLED =
      SECTION.key("enabled", ValueTypes.flag(), "true", "Whether the endpoint runs.");
  private static final ConfigKey<InetSocketAddress> ADDRESS =
      SECTION.key(
          "address",
          ValueTypes.socketAddress(9153),
          "127.0.0.1:9153",
          "Address to listen on. There is no login: keep it where only your monitoring gets.");

  static MetricsSection of(ConfigValues values) {
    return new MetricsSection(values.get(ENABLED), values.get(ADDRESS));
  }
}
