package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ParsedName;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Finds nodes in a zone version by owner name, including nodes that have only NSEC3 records. Not
/// thread-safe. The caller must keep the version alive during a lookup.
public final class OwnerLookup {
  private final ParsedName name;

  public OwnerLookup(NameHash hasher) {
    name = new ParsedName(hasher);
  }

  /// Returns the node for a name, or 0 if the name does not exist. The name must be within the
  /// zone.
  public long find(ZoneVersion version, DomainName owner) {
    int length = parse(version, owner);
    var edits = version.edits();
    if (edits != null) {
      var edited = edits.overlay().find(name.hash(0), name.lower(), length);
      if (edited != null) {
        return edited.node();
      }
    }
    return version.image().findWithNsec3(name.hash(0), name.lower(), length);
  }

  /// Returns the first name below `owner`, ignoring names that have only NSEC3 records.
  public Optional<DomainName> firstBelow(ZoneVersion version, DomainName owner) {
    var nodes = cursor(version, owner);
    for (long node = nodes.next(); node != 0; node = nodes.next()) {
      var next = NodeNames.absolute(node, version.origin());
      if (next.compareTo(owner) > 0 && !OwnerNode.has(node, OwnerNode.NSEC3_ONLY)) {
        return Optional.of(next).filter(_ -> next.isAtOrBelow(owner));
      }
    }
    return Optional.empty();
  }

  /// Visits the names at or below `top` in canonical order, except those with only NSEC3 records.
  public void forEachAtOrBelow(ZoneVersion version, DomainName top, Consumer<DomainName> visitor) {
    var nodes = cursor(version, top);
    for (long node = nodes.next(); node != 0; node = nodes.next()) {
      var next = NodeNames.absolute(node, version.origin());
      if (next.isAtOrBelow(top)) {
        if (!OwnerNode.has(node, OwnerNode.NSEC3_ONLY)) {
          visitor.accept(next);
        }
      } else if (next.compareTo(top) > 0) {
        return;
      }
    }
  }

  /// Returns a cursor that reaches all names below `top`, and may start before that name.
  private NodeCursor cursor(ZoneVersion version, DomainName top) {
    int length = parse(version, top);
    long first = version.image().find(name.hash(0), name.lower(), length);
    var edits = version.edits();
    return new NodeCursor(version.image(), edits == null ? null : edits.overlay(), first);
  }

  /// Returns all RRsets and notes at a name, by type.
  NavigableMap<Integer, RRsetData> rrsets(
      ZoneVersion version, DomainName owner, NodeRRsets buffer) {
    var rrsets = new TreeMap<Integer, RRsetData>();
    rrsets.putAll(version.notes().at(owner));
    long node = find(version, owner);
    if (node != 0) {
      buffer.read(node);
      for (int i = 0; i < buffer.count(); i++) {
        rrsets.put(buffer.type(i), buffer.data(i));
      }
    }
    return rrsets;
  }

  /// Loads a name into the buffer, and returns the length of its part below the apex.
  private int parse(ZoneVersion version, DomainName owner) {
    byte[] wire = owner.wire();
    name.set(wire, wire.length);
    return name.offset(name.labelCount() - version.originLabels());
  }

  /// Returns whether the version was built with the same hash seed that this lookup uses. With a
  /// different seed, no name would be found.
  boolean hasSameHashSeed(ZoneVersion version) {
    byte[] wire = version.origin().wire();
    return name.set(wire, wire.length)
        && version.find(name.hash(0), name.lower(), 0) == version.apex();
  }
}
