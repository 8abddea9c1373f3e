package io.swarmdns.admin.zone.edit;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.MovedApex;
import io.swarmdns.zone.store.NodeNames;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.NoteRule;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.Ownership;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/// A view of a zone version with some RRsets replaced. It represents an earlier state of the zone
/// without building a new version. The caller must hold a lease on the version. Not thread-safe.
///
/// @param overrides the replacement RRsets, by owner name in canonical order and by type; an empty
///   value removes the RRset
public record ZoneContent(
    ZoneVersion version,
    NavigableMap<DomainName, Map<Integer, Optional<RRsetData>>> overrides,
    Optional<MovedApex> moved) {

  /// Returns the content of a zone file: source records take the place of derived records, and keep
  /// their [NoteKind#RESTRICTED] marks.
  ///
  /// @param changes the changes to apply to the version, in order
  public static ZoneContent of(ZoneVersion version, List<RRsetChange> changes) {
    var instead = new TreeMap<DomainName, Map<Integer, Optional<RRsetData>>>();
    version
        .notes()
        .filter(NoteRule.IN_ZONE_FILE::includes)
        .forEach((owner, type, note) ->
            instead.computeIfAbsent(owner, _ -> new HashMap<>()).put(type, Optional.of(note)));
    for (var change : changes) {
      int type = change.type();
      if (NoteRule.IN_ZONE_FILE.excludes(type)) {
        continue;
      }
      instead
          .computeIfAbsent(change.owner(), _ -> new HashMap<>())
          .put(type, Optional.ofNullable(change.after()));
    }
    return new ZoneContent(version, instead, Optional.empty());
  }

  /// Returns the same content under a different zone name; see [MovedApex].
  public ZoneContent withOrigin(DomainName origin) {
    return new ZoneContent(
        version, overrides, Optional.of(new MovedApex(version.origin(), origin)));
  }

  public DomainName origin() {
    return moved.map(MovedApex::to).orElse(version.origin());
  }

  /// Receives each owner name of a zone with its RRsets.
  @FunctionalInterface
  public interface Visitor {
    /// @param rrsets the name's RRsets, in ascending order of type
    void visit(DomainName owner, NavigableMap<Integer, RRsetData> rrsets) throws IOException;
  }

  /// Visits each owner name that has RRsets, in canonical order.
  public void forEach(Visitor visitor) throws IOException {
    var rrsets = new NodeRRsets(version.origin());
    var left = new TreeMap<>(overrides);
    var nodes = version.nodes();
    for (long node = nodes.next(); node != 0; node = nodes.next()) {
      var owner = NodeNames.absolute(node, version.origin());
      while (!left.isEmpty() && left.firstKey().compareTo(owner) < 0) {
        var gone = left.pollFirstEntry();
        visitOwner(visitor, gone.getKey(), new TreeMap<>(), gone.getValue());
      }
      var changed = left.isEmpty() ? null : left.remove(owner);
      visitOwner(visitor, owner, read(node, rrsets), changed == null ? Map.of() : changed);
    }
    for (var gone : left.entrySet()) {
      visitOwner(visitor, gone.getKey(), new TreeMap<>(), gone.getValue());
    }
  }

  /// Visits one owner name if it has RRsets, without scanning the rest of the zone.
  ///
  /// @param owner a name within the zone
  public void visitOwner(DomainName owner, OwnerLookup lookup, Visitor visitor) throws IOException {
    long node = lookup.find(version, owner);
    var here =
        node == 0
            ? new TreeMap<Integer, RRsetData>()
            : read(node, new NodeRRsets(version.origin()));
    visitOwner(visitor, owner, here, overrides.getOrDefault(owner, Map.of()));
  }

  private static NavigableMap<Integer, RRsetData> read(long node, NodeRRsets rrsets) {
    rrsets.read(node);
    var here = new TreeMap<Integer, RRsetData>();
    for (int i = 0; i < rrsets.count(); i++) {
      here.put(rrsets.type(i), rrsets.data(i));
    }
    return here;
  }

  private void visitOwner(
      Visitor visitor,
      DomainName owner,
      NavigableMap<Integer, RRsetData> here,
      Map<Integer, Optional<RRsetData>> instead)
      throws IOException {
    here.keySet().removeIf(type -> Ownership.of(version, owner, type).isDerived());
    instead.forEach((type, data) -> {
      here.remove(type);
      data.ifPresent(there -> here.put(type, there));
    });
    var shown = moved.map(apex -> apex.rrsets(here)).orElse(here);
    if (!shown.isEmpty()) {
      visitor.visit(moved.map(apex -> apex.owner(owner)).orElse(owner), shown);
    }
  }
}
