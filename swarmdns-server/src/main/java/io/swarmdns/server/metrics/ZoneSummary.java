package io.swarmdns.server.metrics;

import io.swarmdns.zone.name.ZoneId;
import java.util.Map;

/// Totals over all zones of the node, for metrics.
///
/// @param unsigned the number of unsigned zones served
/// @param signed the number of signed zones served
/// @param failed the number of zones for which the latest zone file was rejected; an older version
///   of such a zone might still be served
/// @param records the number of records in all served zones
/// @param serials the SOA serial of each public zone of the default view, as an unsigned number;
///   empty if there are more than [#SERIALS_MAX] zones
public record ZoneSummary(
    int unsigned, int signed, int failed, long records, Map<ZoneId, Long> serials) {
  /// The maximum number of zones for which the serials are exported, as one time series per zone.
  public static final int SERIALS_MAX = 100;

  public ZoneSummary {
    if (serials.size() > SERIALS_MAX) {
      throw new IllegalArgumentException(
          "too many zone serials: " + serials.size() + ", the limit is " + SERIALS_MAX);
    }
    serials = Map.copyOf(serials);
  }
}
