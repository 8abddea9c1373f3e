package io.swarmdns.zone.store;

import static io.swarmdns.zone.store.AutomaticPtrs.MARK;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import java.util.List;
import java.util.function.Consumer;

/// Keeps [AutomaticPtrs] apart from authored records during one edit. A person's operations do not
/// see automatic RRsets, and a PTR or CNAME record that they write takes the place of one. Only the
/// cluster's own edits write marks.
record AutomaticPtrEdit(ZoneVersion base, List<EditOperation> operations) {
  /// Applies the edit to the draft.
  ///
  /// @param resolve applies the operations
  /// @throws EditRefused if an automatic RRset would replace authored records or publish a name
  void apply(ZoneDraft draft, Consumer<ZoneDraft> resolve) {
    if (base.notes().isEmpty() || operations.stream().anyMatch(AutomaticPtrEdit::writesMark)) {
      resolve.accept(draft);
    } else {
      var automatic = owners().stream().filter(owner -> AutomaticPtrs.isAt(base, owner)).toList();
      automatic.forEach(owner -> draft.replace(owner, RrType.PTR, null));
      resolve.accept(draft);
      automatic.forEach(owner -> restore(draft, owner));
    }
    operations.stream()
        .filter(AutomaticPtrEdit::writesMark)
        .forEach(operation -> check(draft, operation.owner()));
  }

  private List<DomainName> owners() {
    return operations.stream().map(EditOperation::owner).distinct().toList();
  }

  private static boolean writesMark(EditOperation operation) {
    return operation instanceof EditOperation.SetRRset set && set.type() == MARK
        || operation instanceof EditOperation.DeleteRRset delete && delete.type() == MARK;
  }

  private static void restore(ZoneDraft draft, DomainName owner) {
    if (AutomaticPtrs.hasRoom(draft.types(owner))) {
      draft.replace(owner, RrType.PTR, draft.before(owner).get(RrType.PTR));
    } else {
      draft.replace(owner, MARK, null);
      draft.report(owner, RrType.PTR); // The history must show the record as added.
    }
  }

  /// Checks an automatic edit, which was computed from an earlier version.
  private void check(ZoneDraft draft, DomainName owner) {
    if (!AutomaticPtrs.isAt(base, owner) && !AutomaticPtrs.hasRoom(draft.before(owner).keySet())) {
      throw new EditRefused(
          owner, RrType.PTR, "the name has a PTR or CNAME record that was entered by hand");
    }
    if (!base.isPrivate() && AutomaticPtrs.PRIVATE_NAMES.equals(draft.get(owner, MARK))) {
      throw new EditRefused(
          owner, RrType.PTR, "a public zone cannot have PTR records for private names");
    }
  }
}
