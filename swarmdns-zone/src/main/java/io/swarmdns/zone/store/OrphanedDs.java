package io.swarmdns.zone.store;

import io.swarmdns.zone.name.RrType;
import java.util.List;

/// Completes a DNS UPDATE that removes a delegation. A DS RRset may exist only at a zone cut (RFC
/// 4035 §2.4), and BIND's clients rely on the server to delete it.
final class OrphanedDs {
  private OrphanedDs() {}

  /// Returns the deletions of the DS RRsets whose NS RRsets the UPDATE has removed.
  ///
  /// @param draft has the result of all operations, because a later one may restore a delegation
  static List<EditOperation> deletions(ZoneDraft draft, List<EditOperation> operations) {
    return operations.stream()
        .map(EditOperation::owner)
        .distinct()
        .filter(owner -> draft.get(owner, RrType.DS) != null)
        .filter(owner ->
            draft.before(owner).containsKey(RrType.NS) && draft.get(owner, RrType.NS) == null)
        .<EditOperation>map(owner -> new EditOperation.DeleteRRset(owner, RrType.DS))
        .toList();
  }
}
