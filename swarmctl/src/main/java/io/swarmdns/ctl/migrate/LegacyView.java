package io.swarmdns.ctl.migrate;

import java.util.List;
import java.util.Set;

/// A BIND view. BIND assigns each request to the first view whose conditions it meets.
///
/// @param name the view's name in SwarmDNS; empty if the view becomes the default view
/// @param clients the view's `match-clients` option
/// @param destinations the view's `match-destinations` option
/// @param zones the IDs of the zones that the view serves, including those of other views
public record LegacyView(
    ConfigLocation place,
    String name,
    Condition clients,
    Condition destinations,
    Set<String> zones) {
  /// The requests that match an address match list. The two sets differ if the list has elements
  /// that depend on the old server's machine, such as `localnets`.
  public record Condition(Requesters certain, Requesters possible) {
    public static final Condition ALWAYS = new Condition(Requesters.ANYBODY, Requesters.ANYBODY);
  }

  /// Returns the addresses at which the view certainly accepts requests, with any key or none.
  public AddressSet localAddresses() {
    return destinations.certain().regardlessOfKey();
  }

  /// Returns the clients that BIND certainly assigns to a view with this zone.
  ///
  /// @param views all views, in order
  /// @param server the address to which the clients send their requests
  public static Requesters clientsOf(String zone, List<LegacyView> views, AddressSet server) {
    var clients = Requesters.NOBODY;
    var elsewhere = Requesters.NOBODY;
    for (var view : views) {
      boolean hasZone = view.zones.contains(zone);
      if (hasZone && server.isWithin(view.localAddresses())) {
        clients = clients.or(view.clients.certain().minus(elsewhere));
      } else if (!hasZone
          && !view.destinations.possible().and(Requesters.from(server)).isNobody()) {
        elsewhere = elsewhere.or(view.clients.possible());
      }
    }
    return clients;
  }
}
