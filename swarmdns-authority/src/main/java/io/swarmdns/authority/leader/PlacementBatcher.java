package io.swarmdns.authority.leader;

import io.grpc.Context;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.edit.EditRequest;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.system.ExceptionText;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// Merges the zone placement changes that arrive while an earlier one is in flight into a single
/// settings change. Each settings change needs its own log entry, and no zone can be edited until
/// that entry is committed. Moving one zone takes seven settings changes. Merging lets zones that
/// are created or moved at the same time share log entries. Thread-safe.
final class PlacementBatcher {
  /// The size limit of a merged change, well below the size limit of a log entry.
  private static final int BYTES_MAX = 128 << 10;

  private final Function<SettingsChange, CompletableFuture<EditOutcome>> leader;
  private final List<Waiting> waiting = new ArrayList<>();
  private boolean inFlight;

  private record Waiting(SettingsChange change, CompletableFuture<EditOutcome> outcome) {}

  PlacementBatcher(Function<SettingsChange, CompletableFuture<EditOutcome>> leader) {
    this.leader = leader;
  }

  /// Sends a settings change to the leader. Only zone placement changes are merged; other changes
  /// are sent immediately.
  CompletableFuture<EditOutcome> submit(SettingsChange change) {
    if (change.getStartsSpan()
        || !Settings.keys(change).allMatch(key -> key.getKind() == SettingKey.Kind.PLACED_ZONE)) {
      return leader.apply(change);
    }
    var outcome = new CompletableFuture<EditOutcome>();
    synchronized (this) {
      waiting.add(new Waiting(change, outcome));
      if (inFlight) {
        return outcome;
      }
      inFlight = true;
    }
    // Use the root context, so that cancelling one caller's gRPC call does not cancel the whole
    // batch.
    Context.ROOT.run(this::sendAll);
    return outcome;
  }

  private void sendAll() {
    var sent = takeBatches().stream().map(this::send).toArray(CompletableFuture<?>[]::new);
    if (sent.length > 0) {
      var _ = CompletableFuture.allOf(sent).thenRun(Context.ROOT.wrap(this::sendAll));
    }
  }

  /// Removes the waiting changes and groups them into batches. All changes in a batch have the same
  /// author, and no two concern the same zone.
  private synchronized List<List<Waiting>> takeBatches() {
    var batches = new ArrayList<List<Waiting>>();
    var keys = new HashSet<SettingKey>();
    int bytes = 0;
    waiting.sort(Comparator.comparing(each -> each.change.getAuthor()));
    for (var next : waiting) {
      var own = Settings.keys(next.change).toList();
      if (batches.isEmpty()
          || bytes + next.change.getSerializedSize() > BYTES_MAX
          || !batches.getLast().getFirst().change.getAuthor().equals(next.change.getAuthor())
          || !Collections.disjoint(keys, own)) {
        batches.add(new ArrayList<>());
        keys.clear();
        bytes = 0;
      }
      batches.getLast().add(next);
      keys.addAll(own);
      bytes += next.change.getSerializedSize();
    }
    waiting.clear();
    inFlight = !batches.isEmpty();
    return batches;
  }

  /// Sends a batch as one change. If a precondition fails, each half of the batch is retried
  /// separately, until the failing change is isolated.
  private CompletableFuture<Void> send(List<Waiting> batch) {
    return CompletableFuture.completedFuture(merged(batch))
        .thenCompose(leader)
        .exceptionally(failure -> new EditOutcome.Unknown(ExceptionText.of(failure)))
        .thenCompose(outcome -> {
          int half = batch.size() / 2;
          if (half > 0
              && outcome instanceof EditOutcome.Rejected(var refused)
              && refused.getKind() == Refused.Kind.PRECONDITION) {
            return CompletableFuture.allOf(
                send(batch.subList(0, half)), send(batch.subList(half, batch.size())));
          }
          batch.forEach(each -> each.outcome.complete(outcome));
          return CompletableFuture.allOf();
        });
  }

  private static SettingsChange merged(List<Waiting> batch) {
    var all = SettingsChange.newBuilder();
    batch.forEach(each -> all.mergeFrom(each.change));
    if (batch.size() > 1) {
      // a new ID, because rejections are cached by ID
      all.setRequestId(EditRequest.newId(new SecureRandom()));
    }
    return all.build();
  }
}
