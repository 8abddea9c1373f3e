package io.swarmdns.admin.zone;

import io.swarmdns.authority.edit.RequestAge;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.proto.ImportHeader;

/// How old an import counts as, whose text may take longer to arrive than requests are remembered:
/// it would be refused for that alone. So whether it was done is looked up again and again, and as
/// long as it was not it counts as made at that moment. Thread-safe.
final class ImportAge {
  private final GroupState state;
  private ImportHeader header = ImportHeader.getDefaultInstance();

  ImportAge(GroupState state) {
    this.state = state;
  }

  /// The import begins.
  synchronized void begin(ImportHeader first) {
    header = first;
    refresh();
  }

  /// Looks whether it has been done meanwhile.
  synchronized void refresh() {
    long madeMillis = header.getMadeMillis();
    if (madeMillis == 0) {
      return; // its client does not tell
    }
    long until = state.position().timeMillis(); // read first: what was done by then is known
    boolean isYoung =
        RequestAge.rejection(madeMillis, state.forgottenUntilMillis(), Math.max(madeMillis, until))
            .isEmpty();
    if (madeMillis < until && isYoung && state.outcome(header.getRequestId()).isEmpty()) {
      header = header.toBuilder().setMadeMillis(until).build();
    }
  }

  /// The header with the time that the import counts as made at.
  synchronized ImportHeader currentHeader() {
    refresh();
    return header;
  }
}
