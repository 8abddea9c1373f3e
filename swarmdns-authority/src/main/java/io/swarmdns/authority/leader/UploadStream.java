package io.swarmdns.authority.leader;

import com.google.protobuf.UnsafeByteOperations;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.state.SpoolFile;
import io.swarmdns.proto.PeerGrpc;
import io.swarmdns.proto.SubmitReply;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.UploadRequest;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Sends a canonical zone stream to the leader, with flow control. The data is read from a file
/// only as fast as the leader accepts it, so no data accumulates in memory.
final class UploadStream implements ClientResponseObserver<UploadRequest, SubmitReply> {
  private static final int CHUNK_BYTES = 64 << 10;

  /// How often the blocked sender checks whether the call has ended, in case no notification
  /// arrives.
  private static final long POLL_MILLIS = 1_000;

  private final CompletableFuture<EditOutcome> outcome = new CompletableFuture<>();
  private @Nullable ClientCallStreamObserver<UploadRequest> call;

  private UploadStream() {}

  /// Starts an upload on a new virtual thread.
  ///
  /// @param stream the zone's canonical stream, which must stay open until the outcome is known
  static CompletableFuture<EditOutcome> send(
      PeerGrpc.PeerStub stub, SubmitRequest header, SpoolFile stream) {
    var upload = new UploadStream();
    stub.upload(upload);
    var _ = upload.outcome.thenRun(upload::wake);
    Thread.ofVirtual().name("upload").start(() -> upload.sendAll(header, stream));
    return upload.outcome;
  }

  private void sendAll(SubmitRequest header, SpoolFile stream) {
    var to = call;
    if (to == null) {
      return; // the call did not start; the outcome has the reason
    }
    try (var in = stream.open()) {
      to.onNext(
          UploadRequest.newBuilder().setHeader(header).setStreamBytes(stream.bytes()).build());
      for (byte[] piece = in.readNBytes(CHUNK_BYTES);
          piece.length > 0;
          piece = in.readNBytes(CHUNK_BYTES)) {
        if (!awaitReady(to)) {
          to.cancel(
              "the upload has ended early", null); // lets the leader discard what it has received
          return;
        }
        to.onNext(
            UploadRequest.newBuilder().setStream(UnsafeByteOperations.unsafeWrap(piece)).build());
      }
      to.onCompleted();
    } catch (InterruptedException | IOException | RuntimeException e) {
      outcome.complete(
          new EditOutcome.Unknown("cannot send the zone to the leader: " + ExceptionText.of(e)));
      to.cancel("sending the zone failed", e);
    }
  }

  /// Waits until the leader can accept more data.
  ///
  /// @return false if the upload already has an outcome, because the leader replied or the caller
  ///   stopped waiting
  private synchronized boolean awaitReady(ClientCallStreamObserver<UploadRequest> to)
      throws InterruptedException {
    while (!to.isReady() && !outcome.isDone()) {
      wait(POLL_MILLIS);
    }
    return !outcome.isDone();
  }

  private synchronized void wake() {
    notifyAll();
  }

  @Override
  public void beforeStart(ClientCallStreamObserver<UploadRequest> begun) {
    call = begun;
    begun.setOnReadyHandler(this::wake);
  }

  @Override
  public void onNext(SubmitReply reply) {
    outcome.complete(SubmitReplies.of(reply));
  }

  @Override
  public void onError(Throwable failure) {
    outcome.complete(new EditOutcome.Unknown(ExceptionText.of(failure)));
  }

  @Override
  public void onCompleted() {
    outcome.complete(new EditOutcome.Unknown("the leader ended the call without a reply"));
  }
}
