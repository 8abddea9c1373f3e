package io.swarmdns.ctl.peer;

/// How a program's configuration says that it exchanges zones with this swarm.
interface PeerConfigTemplate {
  /// What stands there once, for all zones, beside the key; empty: nothing.
  String globalSection(PeerParameters params);

  /// What is said of this zone.
  String zoneSection(PeerParameters params);
}
