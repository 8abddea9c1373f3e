package io.swarmdns.ctl.edit;

import io.grpc.stub.BlockingClientCall;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.proto.AdminGrpc.AdminBlockingV2Stub;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.WholeImport;
import java.time.Duration;
import java.util.Optional;

/// A whole zone from text of any size.
///
/// @param header with a request id only if one was given
public record ImportCall(ImportHeader header, ZoneTextSource text, RequestId requestId)
    implements EditCall {
  public ImportCall(ImportHeader header, ZoneTextSource text) {
    this(header, text, EditCall.idOf(header.getRequestId()));
  }

  @Override
  public boolean isOld() {
    return !header.getRequestId().isEmpty();
  }

  @Override
  public Plan plan(CommandSession session) throws InterruptedException {
    return ZoneFilePlan.ask(session, header, text).plan();
  }

  @Override
  public BlockingClientCall<?, EditProgress> send(
      AdminBlockingV2Stub admin, long madeMillis, Duration liveWait) {
    text.refuseWhenChanged();
    var call = admin.import_();
    text.upload(call, header(madeMillis, liveWait));
    return call;
  }

  private ImportHeader header(long madeMillis, Duration liveWait) {
    return header.toBuilder()
        .setRequestId(requestId.bytes())
        .setMadeMillis(madeMillis)
        .setWaitMillis(Math.max(1, (int) liveWait.toMillis()))
        .build();
  }

  /// As a part of a batch; empty when the text is too large for that.
  public Optional<WholeImport> whole(Duration liveWait) {
    return text.ifSmall()
        .map(bytes ->
            WholeImport.newBuilder()
                .setHeader(header(requestId.madeMillis(), liveWait))
                .setText(bytes)
                .build());
  }
}
