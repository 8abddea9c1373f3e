package io.swarmdns.admin.zone.imports;

import io.swarmdns.authority.edit.RequestAge;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.proto.ImportHeader;

/// Keeps the timestamp of a slow import request current. The cluster remembers completed requests
/// only for a limited time and rejects older requests, but uploading a zone file can take longer
/// than that time. This class therefore checks periodically that the request has not been executed
/// yet, and then advances the request's timestamp to the time of the check. Thread-safe.
final class ImportAge {
  private final GroupState state;
  private ImportHeader header = ImportHeader.getDefaultInstance();

  ImportAge(GroupState state) {
    this.state = state;
  }

  /// Records the header at the start of the import.
  synchronized void begin(ImportHeader first) {
    header = first;
    refresh();
  }

  /// Advances the request's timestamp, unless the request has been executed in the meantime or is
  /// already too old.
  synchronized void refresh() {
    long madeMillis = header.getMadeMillis();
    if (madeMillis == 0) {
      return; // The client did not send a timestamp.
    }
    // Read the time first, so that the check below sees every request executed by then.
    long until = state.position().timeMillis();
    boolean isYoung =
        RequestAge.rejection(madeMillis, state.forgottenUntilMillis(), Math.max(madeMillis, until))
            .isEmpty();
    if (madeMillis < until && isYoung && state.outcome(header.getRequestId()).isEmpty()) {
      header = header.toBuilder().setMadeMillis(until).build();
    }
  }

  /// Returns the import's header with the advanced timestamp.
  synchronized ImportHeader currentHeader() {
    refresh();
    return header;
  }
}
