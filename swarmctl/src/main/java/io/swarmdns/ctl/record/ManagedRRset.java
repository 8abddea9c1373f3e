package io.swarmdns.ctl.record;

import io.swarmdns.ctl.output.Columns;
import io.swarmdns.proto.NotedRRset;
import java.util.List;

/// An RRset that the cluster maintains for the delegation of a child zone.
record ManagedRRset(String owner, String type, String child) {
  static final Columns<ManagedRRset> COLUMNS =
      Columns.<ManagedRRset>none()
          .with("NAME", "name", ManagedRRset::owner)
          .with("TYPE", "type", ManagedRRset::type)
          .with("CHILD", "child", ManagedRRset::child);

  static List<ManagedRRset> among(List<NotedRRset> rrsets) {
    return rrsets.stream()
        .filter(rrset -> !rrset.getManagedFor().isEmpty())
        .map(rrset -> new ManagedRRset(rrset.getOwner(), rrset.getType(), rrset.getManagedFor()))
        .toList();
  }

  String text() {
    return owner + " " + type + " follows the zone " + child;
  }
}
