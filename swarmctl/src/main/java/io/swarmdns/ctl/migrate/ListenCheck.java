package io.swarmdns.ctl.migrate;

import io.swarmdns.ctl.typed.ZoneOrigins;
import java.util.List;
import java.util.stream.Stream;

/// Warns if only its listen addresses kept the zones of the old server internal.
public final class ListenCheck {
  /// The loopback, link-local, private (RFC 1918, RFC 4193) and shared (RFC 6598) addresses.
  private static final AddressSet INTERNAL =
      AddressSet.union(
          Stream.of(
                  "127.0.0.0/8",
                  "169.254.0.0/16",
                  "10.0.0.0/8",
                  "172.16.0.0/12",
                  "192.168.0.0/16",
                  "100.64.0.0/10",
                  "::1",
                  "fe80::/10",
                  "fc00::/7")
              .map(AddressSet::network)
              .toList());

  private ListenCheck() {}

  /// @param option names the addresses in the warning
  /// @param addresses the listen addresses; none if the configuration does not restrict them
  public static void check(
      String option, AddressSet addresses, List<LegacyZone> zones, ImportNotes remarks) {
    if (addresses.isEmpty() || !addresses.isWithin(INTERNAL)) {
      return;
    }
    var text =
        ("the old server listens only on internal addresses (%s), but these zones become public on all addresses of the nodes;"
                + " if they are internal, restrict their queries in a copy of this file, and they become private zones")
            .formatted(option);
    zones.stream()
        .filter(zone ->
            !zone.isPrivate() && !zone.isCatalog() && ZoneOrigins.view(zone.origin()).isEmpty())
        .forEach(zone -> remarks.warn(zone.place(), text));
  }
}
