package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import java.util.Map;

/// The party that decides the content of an RRset.
public enum Ownership {
  /// A person or a program, through an edit, a zone file or a primary server.
  AUTHOR,
  /// The client of a DNS UPDATE ([UpdatedRRsets]). An import leaves the RRset unchanged.
  UPDATE_CLIENT,
  /// The name's [SourceRecord].
  SOURCE_RECORD,
  /// The forward zones of a reverse zone ([AutomaticPtrs]).
  FORWARD_ZONES,
  /// The base zone of an overlay ([OverlayRules]). An inherited RRset that is derived has the same
  /// owner as in the base zone.
  BASE_ZONE;

  public static Ownership of(ZoneVersion zone, DomainName name, int type) {
    var byNotes = of(name, zone.notes().at(name), type);
    if (byNotes.isDerived()) {
      return byNotes;
    }
    if (OverlayRules.isInherited(zone, name, type)) {
      return BASE_ZONE;
    }
    return DynamicMarks.has(zone, name, type) ? UPDATE_CLIENT : AUTHOR;
  }

  /// Distinguishes only derived from authored data, for a name whose zone is still being edited.
  static Ownership of(DomainName name, Map<Integer, RRsetData> notes, int type) {
    if (SourceRecord.DERIVED_TYPES.contains(type)
        && SourceRecord.of(name, notes).filter(source -> source.covers(type, notes)).isPresent()) {
      return SOURCE_RECORD;
    }
    return type == RrType.PTR && notes.containsKey(AutomaticPtrs.MARK) ? FORWARD_ZONES : AUTHOR;
  }

  /// Returns whether the cluster computes the RRset, so that exports and restores omit it.
  public boolean isDerived() {
    return switch (this) {
      case SOURCE_RECORD, FORWARD_ZONES -> true;
      case AUTHOR, UPDATE_CLIENT, BASE_ZONE -> false;
    };
  }
}
