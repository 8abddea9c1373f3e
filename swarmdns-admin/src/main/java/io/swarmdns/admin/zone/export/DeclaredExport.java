package io.swarmdns.admin.zone.export;

import io.swarmdns.authority.settings.IgnorePatterns;
import io.swarmdns.authority.settings.ManagedRRsets;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.submit.ZoneAnnotations;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.OverlayRules;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.SerialArithmetic;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.ExportComments.Annotation;
import io.swarmdns.zone.text.ZoneTextWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/// Adapts the export of a zone for version control.
final class DeclaredExport {
  private static final int CONSTANT_SERIAL = 1;

  private DeclaredExport() {}

  /// Replaces the serial, which also rises without an operator's change. The serial stays if a
  /// digest or an external signature covers it, or if an import would take the constant for a
  /// higher serial.
  static Optional<RRsetChange> constantSerial(ZoneVersion zone, GroupState state) {
    var apex = new NodeRRsets(zone.origin());
    apex.read(zone.apex());
    boolean isCovered =
        (zone.isSigned() || apex.ofType(RrType.ZONEMD) != null)
            && !state.ownsDnssecRecords(zone.id());
    return Soa.change(zone, CONSTANT_SERIAL)
        .filter(_ -> !isCovered && !SerialArithmetic.isAbove(CONSTANT_SERIAL, zone.serial()));
  }

  /// Removes the records of managed delegations, which follow from the child zones' declarations.
  static List<RRsetChange> withoutManaged(ZoneVersion zone, GroupState state) {
    var removals = new ArrayList<RRsetChange>();
    for (var key : new ManagedRRsets(state.clusterSettings(), zone.id()).all().keySet()) {
      if (!OverlayRules.isInherited(zone, key.owner(), key.type())) {
        removals.add(new RRsetChange(key.owner(), key.type(), null, null));
        removals.add(new RRsetChange(key.owner(), NoteKind.OVERRIDE.on(key.type()), null, null));
      }
    }
    return removals;
  }

  /// Returns the lines for the zone's own comments and disabled records, by owner name.
  static NavigableMap<DomainName, List<Annotation>> annotations(
      ZoneVersion zone, Optional<OverlayExport> overlay, IgnorePatterns ignored) {
    var lines = new TreeMap<DomainName, List<Annotation>>();
    lines.put(zone.origin(), new ArrayList<>(List.of(ZoneAnnotations.COMPLETE)));
    zone.notes()
        .byOwner()
        .forEach((owner, notes) ->
            new TreeMap<>(notes)
                .forEach((type, note) -> {
                  if (ZoneAnnotations.isDeclarable(zone, owner, type)
                      && !ignored.covers(owner, type)
                      && overlay.filter(it -> it.omits(owner, type)).isEmpty()) {
                    lines
                        .computeIfAbsent(owner, _ -> new ArrayList<>())
                        .addAll(ZoneAnnotations.lines(owner, type, note));
                  }
                }));
    return lines;
  }

  /// Writes the lines, and removes them from the map.
  static void drain(Map<DomainName, List<Annotation>> lines, ZoneTextWriter writer)
      throws IOException {
    for (var ofName : lines.values()) {
      for (var line : ofName) {
        line.write(writer);
      }
    }
    lines.clear();
  }
}
