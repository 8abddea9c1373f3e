package io.swarmdns.ctl.config;

import java.util.List;

/// What a configuration says.
///
/// @param program whose it is
/// @param keys that it shares with other servers
/// @param addresses where it answers queries, as far as that is said
public record LegacyServer(
    Software program,
    List<LegacyTsigKey> keys,
    List<LegacyZone> zones,
    List<RemoteServer> addresses,
    ImportNotes remarks) {
  /// Other servers.
  public enum Software {
    BIND("BIND"),
    KNOT("Knot DNS"),
    NSD("NSD"),
    PDNS("PowerDNS");

    private final String title;

    Software(String title) {
      this.title = title;
    }

    /// For people.
    public String title() {
      return title;
    }
  }
}
