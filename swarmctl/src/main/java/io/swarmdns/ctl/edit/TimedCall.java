package io.swarmdns.ctl.edit;

import io.grpc.stub.BlockingClientCall;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.proto.AdminGrpc.AdminBlockingV2Stub;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.TimedEditRequest;
import io.swarmdns.proto.Timing;
import java.time.Duration;

/// A scheduled or temporary edit.
record TimedCall(ChangesetCall edit, Timing timing) implements WrappingCall {
  @Override
  public BlockingClientCall<?, EditProgress> send(
      AdminBlockingV2Stub admin, long createdMillis, Duration liveWait) {
    return admin.createTimedChange(request(createdMillis, liveWait));
  }

  @Override
  public ZoneChangePlan plan(CommandSession session) throws InterruptedException {
    var request = request(0, Duration.ZERO);
    return ZoneChangePlan.show(
        session, session.cluster().stream(admin -> admin.planTimedChange(request)));
  }

  private TimedEditRequest request(long createdMillis, Duration liveWait) {
    return TimedEditRequest.newBuilder()
        .setEdit(edit.request(createdMillis, liveWait))
        .setTiming(timing)
        .build();
  }
}
