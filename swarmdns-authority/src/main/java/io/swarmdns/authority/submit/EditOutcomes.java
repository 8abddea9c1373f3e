package io.swarmdns.authority.submit;

import io.swarmdns.authority.edit.EditOutcome;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Waits for what becomes of edits.
final class EditOutcomes {
  /// Longer than the leader's client takes before it gives up.
  private static final long WAIT_MAX_MINUTES = 6;

  private EditOutcomes() {}

  /// Blocks.
  static EditOutcome await(CompletableFuture<EditOutcome> edit) throws InterruptedException {
    try {
      return edit.get(WAIT_MAX_MINUTES, TimeUnit.MINUTES);
    } catch (ExecutionException | TimeoutException e) {
      return new EditOutcome.Unknown(e.toString());
    }
  }

  /// Waits for an upload, which may take as long as the leader's client lets it. Blocks.
  static EditOutcome awaitUpload(CompletableFuture<EditOutcome> upload)
      throws InterruptedException {
    try {
      return upload.get();
    } catch (ExecutionException e) {
      return new EditOutcome.Unknown(e.toString());
    }
  }
}
