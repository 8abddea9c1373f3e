package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import java.util.HashSet;
import java.util.List;

/// Reads the marks of dynamic RRsets. The [UpdatedRRsets] contain only RRsets that are served.
/// While all records of a dynamic RRset are disabled, a note of the kind [NoteKind#DYNAMIC] is its
/// mark.
public final class DynamicMarks {
  static final RRsetData NOTE = new RRsetData(0, List.of(new byte[] {1}));

  private DynamicMarks() {}

  /// Returns whether an RRset is dynamic, even if it is disabled.
  public static boolean has(ZoneVersion zone, DomainName owner, int type) {
    return zone.updated().contains(owner, type) || isDisabled(zone, owner, type);
  }

  /// Returns whether an RRset is dynamic, and all of its records are disabled.
  public static boolean isDisabled(ZoneVersion zone, DomainName owner, int type) {
    return !NoteKind.isNote(type) && zone.notes().at(owner).containsKey(NoteKind.DYNAMIC.on(type));
  }

  /// Returns the dynamic RRsets, including the disabled ones.
  public static UpdatedRRsets all(ZoneVersion zone) {
    var disabled = new HashSet<UpdatedRRsets.Key>();
    zone.notes()
        .forEach((owner, type, _) -> {
          if (NoteKind.DYNAMIC.has(type)) {
            disabled.add(new UpdatedRRsets.Key(owner, NoteKind.recordType(type)));
          }
        });
    return new UpdatedRRsets(zone.updated().all().plusAll(disabled));
  }
}
