package io.swarmdns.zone.check;

import io.swarmdns.zone.name.ParsedName;
import io.swarmdns.zone.store.ZoneVersion;

/// Finds nodes of a version by name, one name at a time. Not thread-safe.
final class NodeFinder {
  private final ZoneVersion version;
  private final ParsedName name;
  private int apexLabel;

  /// @param name is overwritten with what is looked for
  NodeFinder(ZoneVersion version, ParsedName name) {
    this.version = version;
    this.name = name;
  }

  /// Takes up a name in wire format; false when it does not lie in the zone.
  boolean setName(byte[] wire) {
    if (!name.set(wire, wire.length)) {
      throw new IllegalArgumentException("not a name in wire format");
    }
    apexLabel = name.labelCount() - version.originLabels();
    return apexLabel >= 0 && version.isOrigin(name, apexLabel);
  }

  /// Labels of the name below the apex.
  int depth() {
    return apexLabel;
  }

  /// The node of the name without its first labels, or 0.
  ///
  /// @param labels how many to leave out, 0 to [#depth]
  long find(int labels) {
    return labels == apexLabel ? version.apex() : version.find(name, labels, apexLabel);
  }

  /// Where in the name the label begins.
  int offset(int label) {
    return name.offset(label);
  }
}
