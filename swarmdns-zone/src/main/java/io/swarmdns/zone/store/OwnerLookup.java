package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ParsedName;

/// Finds the nodes of versions by their owner names, those that hold nothing but NSEC3 too. Not
/// thread-safe; the version must be held meanwhile.
public final class OwnerLookup {
  private final ParsedName name;

  public OwnerLookup(NameHash hasher) {
    name = new ParsedName(hasher);
  }

  /// The node of a name that lies in the zone; 0 when there is none.
  public long find(ZoneVersion version, DomainName owner) {
    byte[] wire = owner.wire();
    name.set(wire, wire.length);
    int length = name.offset(name.labelCount() - version.originLabels());
    var edits = version.edits();
    if (edits != null) {
      var edited = edits.overlay().find(name.hash(0), name.lower(), length);
      if (edited != null) {
        return edited.node();
      }
    }
    return version.image().findWithNsec3(name.hash(0), name.lower(), length);
  }

  /// Whether names of the version are found by our hash of them: with another seed none would be.
  boolean hasSameHashSeed(ZoneVersion version) {
    byte[] wire = version.origin().wire();
    return name.set(wire, wire.length)
        && version.find(name.hash(0), name.lower(), 0) == version.apex();
  }
}
