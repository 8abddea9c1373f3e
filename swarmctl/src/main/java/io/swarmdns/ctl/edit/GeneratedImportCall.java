package io.swarmdns.ctl.edit;

import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.AdminGrpc.AdminBlockingV2Stub;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.ImportRequest;
import java.time.Duration;

/// An import whose zone file the node generates: the copy of a zone, or a change of its fields.
public record GeneratedImportCall(ImportHeader header, RequestId requestId) implements EditCall {
  /// The node sends no progress during a preview, and the size of the zone is unknown here.
  private static final Duration PLAN_TIME = Duration.ofMinutes(2);

  public static ExitCode run(CommandSession session, EditOptions options, ImportHeader header)
      throws InterruptedException {
    return new EditRunner(session, options, "")
        .run(new GeneratedImportCall(header, EditCall.idOf(header.getRequestId())));
  }

  @Override
  public boolean hasUserRequestId() {
    return !header.getRequestId().isEmpty();
  }

  @Override
  public ZoneChangePlan plan(CommandSession session) throws InterruptedException {
    var planned = header.toBuilder().setRequestId(requestId.bytes());
    return ZoneChangePlan.show(
        session,
        session.cluster().stream(
            admin -> start(admin.planImport(), planned),
            session.cluster().timeout().plus(PLAN_TIME)));
  }

  @Override
  public BlockingClientCall<?, EditProgress> send(
      AdminBlockingV2Stub admin, long createdMillis, Duration liveWait)
      throws StatusException, InterruptedException {
    return start(
        admin.import_(),
        header.toBuilder()
            .setRequestId(requestId.bytes())
            .setMadeMillis(createdMillis)
            .setWaitMillis(Math.max(1, (int) liveWait.toMillis())));
  }

  private static <R> BlockingClientCall<ImportRequest, R> start(
      BlockingClientCall<ImportRequest, R> call, ImportHeader.Builder header)
      throws StatusException, InterruptedException {
    if (call.write(ImportRequest.newBuilder().setHeader(header).build())) {
      call.halfClose();
    }
    return call;
  }
}
