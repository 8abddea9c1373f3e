package io.swarmdns.authority.submit;

import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.edit.EditRequest;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;

/// Builds the requests that the cluster itself makes, and waits for the outcomes of requests.
public final class Submissions {
  /// How long to wait for the outcome of an edit. This is longer than the timeout of
  /// [LeaderClient].
  private static final long WAIT_MAX_MINUTES = 6;

  private Submissions() {}

  /// Builds a request that edits one zone. The request has a new ID, and is allowed to edit any
  /// zone.
  public static SubmitRequest.Builder request(
      String author, String comment, ZoneId zone, ZoneEdit.Builder edit, RandomGenerator random) {
    return SubmitRequest.newBuilder()
        .setAuthor(author)
        .setAllZonesAllowed(true)
        .setChangeset(
            Changeset.newBuilder()
                .setRequestId(EditRequest.newId(random))
                .setComment(comment)
                .addZones(edit.setOrigin(zone.toString())));
  }

  /// Submits one edit for a list of independent items.
  @FunctionalInterface
  interface Edit<T> {
    EditOutcome submit(List<T> items) throws InterruptedException;
  }

  /// Submits the items in one edit or, if that edit is too large for the log, in several.
  ///
  /// @return the outcome of the first edit that failed, or else of the last edit
  static <T> EditOutcome inParts(List<T> items, Edit<T> edit) throws InterruptedException {
    var outcome = edit.submit(items);
    if (items.size() < 2 || !outcome.isTooLarge()) {
      return outcome;
    }
    outcome = inParts(items.subList(0, items.size() / 2), edit);
    return outcome instanceof EditOutcome.Committed
        ? inParts(items.subList(items.size() / 2, items.size()), edit)
        : outcome;
  }

  /// Blocks until the edit has an outcome. A timeout or an exception results in an unknown outcome.
  public static EditOutcome await(CompletableFuture<EditOutcome> edit) throws InterruptedException {
    try {
      return edit.get(WAIT_MAX_MINUTES, TimeUnit.MINUTES);
    } catch (ExecutionException | TimeoutException e) {
      return new EditOutcome.Unknown(ExceptionText.of(e));
    }
  }

  /// Blocks until the upload has an outcome. Only the timeouts of [LeaderClient] apply.
  static EditOutcome awaitUpload(CompletableFuture<EditOutcome> upload)
      throws InterruptedException {
    try {
      return upload.get();
    } catch (ExecutionException e) {
      return new EditOutcome.Unknown(ExceptionText.of(e));
    }
  }
}
