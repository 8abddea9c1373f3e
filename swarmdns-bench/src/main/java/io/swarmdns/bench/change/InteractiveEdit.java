package io.swarmdns.bench.change;

import io.grpc.StatusException;
import io.swarmdns.bench.cluster.BenchAdminClient;
import io.swarmdns.proto.Committed;
import io.swarmdns.proto.DiffRequest;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.Wait;
import java.io.IOException;

/// Makes the calls of `swarmctl record set`, without the start of that program: the edit, and then
/// the diff. Version 0.3.0 sends its warnings with the diff, and later versions with the edit.
final class InteractiveEdit {
  private static final int LIVE_WAIT_MILLIS = 30_000;

  private InteractiveEdit() {}

  /// Returns the duration in milliseconds.
  static double time(BenchAdminClient node, EditRequest edit)
      throws IOException, InterruptedException {
    var request =
        edit.toBuilder().setReportWarnings(true).setWait(Wait.LIVE).setWaitMillis(LIVE_WAIT_MILLIS);
    long startNanos = System.nanoTime();
    try {
      readDiff(node, commit(node, request.build()));
    } catch (StatusException e) {
      throw new IOException("the change or its diff failed", e);
    }
    return (System.nanoTime() - startNanos) / 1e6;
  }

  private static Committed commit(BenchAdminClient node, EditRequest request)
      throws IOException, InterruptedException, StatusException {
    var committed = Committed.getDefaultInstance();
    var call = node.withDeadline().edit(request);
    for (var reply = call.read(); reply != null; reply = call.read()) {
      if (reply.hasCommitted()) {
        committed = reply.getCommitted();
      } else if (reply.hasRefused() || reply.hasUnknown()) {
        throw new IOException("the change failed: " + reply);
      }
    }
    if (committed.getZonesCount() == 0) {
      throw new IOException("the change had no effect: " + request);
    }
    return committed;
  }

  private static void readDiff(BenchAdminClient node, Committed committed)
      throws InterruptedException, StatusException {
    var request =
        DiffRequest.newBuilder()
            .setOrigin(committed.getZones(0).getOrigin())
            .setToSerial(committed.getZones(0).getSerial())
            .setWithoutWarnings(committed.getReportsWarnings());
    var call = node.withDeadline().getDiff(request.build());
    while (call.read() != null) {
      // Only the duration matters.
    }
  }
}
