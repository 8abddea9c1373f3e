package io.swarmdns.zone.view;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.Prefix;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The configuration of one view. A request matches the view if both lists accept it. In each list,
/// the first matching element decides.
///
/// @param clients the conditions for the source address; an empty list accepts no request
/// @param localAddresses the conditions for the destination address; an empty list accepts every
///   request
/// @param inherits whether the view also serves the zones of the default view
/// @param references the zones of other views that this view also serves
public record ViewDefinition(
    String name,
    List<Match> clients,
    List<Match> localAddresses,
    boolean inherits,
    Set<ZoneId> references) {
  /// An element of a match list. A request matches if it meets all conditions that are present.
  ///
  /// @param key the name of the request's TSIG key
  /// @param isNegated whether the list rejects a matching request
  public record Match(Optional<Prefix> network, Optional<DomainName> key, boolean isNegated) {
    public static final Match ANY = new Match(Optional.empty(), Optional.empty(), false);
  }
}
