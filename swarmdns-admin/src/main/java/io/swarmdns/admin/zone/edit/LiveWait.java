package io.swarmdns.admin.zone.edit;

import io.swarmdns.authority.live.LiveWaits;
import io.swarmdns.authority.live.ResponseBudget;
import io.swarmdns.peer.channel.ResponseStream;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.Wait;
import io.swarmdns.system.SharedTimer;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/// A client's request to wait until the live nodes serve its edit.
///
/// @param requestedMillis the timeout as an unsigned value; 0 selects the default, and larger
///   values than the maximum are capped
/// @param isBudget whether the timeout is the rest of a [ResponseBudget]
record LiveWait(Wait level, int requestedMillis, boolean isBudget) {
  private static final long DEFAULT_MILLIS = 10_000;
  private static final long MAX_MILLIS = 60_000;

  /// Reports each node that serves a committed edit, and completes the call. Does not block.
  void start(
      LiveWaits waits, long index, SharedTimer timer, ResponseStream<EditProgress> responses) {
    long millis = timeoutMillis(responses.age());
    var awaited = isBudget ? LiveWaits.Awaited.EXCEPT_LATE : LiveWaits.Awaited.ALL_LIVE;
    var live =
        waits.await(
            index,
            awaited,
            node -> responses.send(EditProgress.newBuilder().setNode(node).build()));
    var timeout =
        timer.schedule(
            () ->
                waits.expire(
                    live, "did not confirm within " + millis + " ms that it serves the change"),
            millis,
            TimeUnit.MILLISECONDS);
    responses.onCancel(() -> waits.cancel(live, "the client cancelled the wait"));
    var _ =
        live.thenAccept(outcome -> {
          timeout.cancel(false);
          responses.complete(EditProgress.newBuilder().setLive(outcome).build());
        });
  }

  long timeoutMillis(Duration callAge) {
    long millis =
        requestedMillis == 0
            ? DEFAULT_MILLIS
            : Math.min(Integer.toUnsignedLong(requestedMillis), MAX_MILLIS);
    return isBudget
        ? ResponseBudget.remaining(Duration.ofMillis(millis).minus(callAge)).finalWaitMillis()
        : millis;
  }
}
