package io.swarmdns.authority.alias;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.Comparator;
import java.util.Optional;

/// A name that ALIAS records depend on, together with what those records are allowed to see. The
/// zones of one view share their lookups, except that a private zone also sees itself.
///
/// @param privateZone the zone of the ALIAS records, if it is private
record AliasTarget(DomainName name, String view, Optional<ZoneId> privateZone)
    implements Comparable<AliasTarget> {
  private static final Comparator<AliasTarget> ORDER =
      Comparator.comparing(AliasTarget::name)
          .thenComparing(AliasTarget::view)
          .thenComparing(target -> target.privateZone().map(ZoneId::toString).orElse(""));

  /// Returns the target that precedes all others with this name.
  static AliasTarget first(DomainName name) {
    return new AliasTarget(name, ZoneId.DEFAULT_VIEW, Optional.empty());
  }

  AliasTarget withName(DomainName other) {
    return new AliasTarget(other, view, privateZone);
  }

  /// Orders targets canonically by name, so that those at or below a zone's apex are adjacent.
  @Override
  public int compareTo(AliasTarget other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return view.isEmpty() ? name.toString() : name + " in view " + view;
  }
}
