package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import java.util.List;

/// Decides which RRsets an edit adds to the zone's [UpdatedRRsets], or removes from them.
final class DynamicMarks {
  private DynamicMarks() {}

  private static boolean isSetBy(ZoneChange edit, DomainName owner, int type) {
    return edit instanceof ZoneChange.Dynamic
        || (edit instanceof ZoneChange.AuthoredDynamic(_, var rrsets)
            && rrsets.contains(new UpdatedRRsets.Key(owner, type)));
  }

  /// Marks the changes that make their RRsets dynamic.
  static List<RRsetChange> marked(ZoneChange edit, List<RRsetChange> changes) {
    if (!(edit instanceof ZoneChange.Dynamic || edit instanceof ZoneChange.AuthoredDynamic)) {
      return changes;
    }
    return changes.stream()
        .map(change -> isSetBy(edit, change.owner(), change.type()) ? change.updated() : change)
        .toList();
  }

  /// Lists each written RRset whose mark must change, because only a listed RRset changes its mark,
  /// and the data may be the same as before.
  static void listTakeovers(
      ZoneVersion base, ZoneDraft draft, ZoneChange edit, List<EditOperation> operations) {
    for (var operation : operations) {
      var owner = operation.owner();
      int type = OverlayEdit.type(operation);
      boolean writes =
          operation instanceof EditOperation.SetRRset
              || operation instanceof EditOperation.AddRecords;
      if (writes
          && UpdatedRRsets.tracks(type)
          && base.updated().contains(owner, type) != isSetBy(edit, owner, type)
          && !Ownership.of(base, owner, type).isDerived()) {
        draft.rewrite(owner, type);
      }
    }
  }
}
