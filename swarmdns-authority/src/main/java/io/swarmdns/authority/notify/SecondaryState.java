package io.swarmdns.authority.notify;

import io.swarmdns.zone.name.DomainName;
import java.util.List;

/// How a secondary stands, as far as the zones go whose changes this node tells it.
///
/// @param contact whether it answers
/// @param zonesBehind how many zones it is not known to have as they are
/// @param behindMillis for how long the first of them has been so
/// @param examples some of them
/// @param problem what went wrong last; empty: nothing
public record SecondaryState(
    SecondaryServer server,
    Reachability contact,
    int zonesBehind,
    long behindMillis,
    List<DomainName> examples,
    String problem) {
  /// What is known of the way to it.
  public enum Reachability {
    /// Nothing had to be sent yet.
    UNKNOWN,
    REACHABLE,
    UNREACHABLE
  }
}
