package io.swarmdns.ctl.migrate;

import java.util.List;
import java.util.Set;

/// The parsed configuration of the server that is being migrated, called the old server.
///
/// @param program the DNS software that the configuration is for
/// @param keys the server's TSIG keys
/// @param addresses the server's listen addresses, if the configuration names any
/// @param views the views to import, in order; empty if all zones go into the default view
/// @param isResolver whether the server also resolves names for its clients
public record LegacyServer(
    Software program,
    List<LegacyTsigKey> keys,
    List<LegacyZone> zones,
    List<RemoteServer> addresses,
    ImportNotes remarks,
    List<LegacyView> views,
    boolean isResolver) {
  /// Creates an authoritative server without views.
  public LegacyServer(
      Software program,
      List<LegacyTsigKey> keys,
      List<LegacyZone> zones,
      List<RemoteServer> addresses,
      ImportNotes remarks) {
    this(program, keys, zones, addresses, remarks, List.of(), false);
  }

  /// Returns this configuration without the zones that an [UnsupportedSetting] affects.
  ///
  /// @param ignored the names of the settings that the operator has declared harmless
  public LegacyServer failClosed(Set<String> ignored) {
    return new LegacyServer(
        program, keys, remarks.failClosed(zones, ignored), addresses, remarks, views, isResolver);
  }

  /// The DNS servers from which a configuration can be imported.
  public enum Software {
    BIND("BIND"),
    KNOT("Knot DNS"),
    NSD("NSD"),
    PDNS("PowerDNS");

    private final String title;

    Software(String title) {
      this.title = title;
    }

    /// Returns the product name for display.
    public String title() {
      return title;
    }
  }
}
