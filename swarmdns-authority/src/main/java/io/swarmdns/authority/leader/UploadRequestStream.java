package io.swarmdns.authority.leader;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.state.SpoolFile;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.proto.SubmitReply;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.UploadRequest;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The leader's end of an [UploadStream]. Writes each received chunk to a spool file, and only then
/// requests the next chunk. Messages are processed in order on worker threads, so that the
/// connection's thread never waits for the disk.
final class UploadRequestStream implements StreamObserver<UploadRequest> {

  private final ServerCallStreamObserver<SubmitReply> observer;
  private final Uploader uploader;
  private final UnaryOperator<SubmitRequest> completeHeader;
  private final Function<SubmitRequest, Optional<EditOutcome>> admission;
  private @Nullable SubmitRequest header;

  /// The data received so far; null before the header arrives and after the file is passed to the
  /// [Uploader].
  private @Nullable SpoolFile file;

  /// The end of the chain of steps that process the received messages in order.
  private CompletableFuture<Void> work = CompletableFuture.completedFuture(null);

  /// Whether further messages are ignored, because the reply has been sent or the caller has
  /// disconnected.
  private volatile boolean finished;

  /// Creates the handler for one upload.
  ///
  /// @param completeHeader sets the author and the receiving node in the header, based on the
  ///   caller
  /// @param admission returns the rejection for an upload, or empty if the upload is accepted
  UploadRequestStream(
      ServerCallStreamObserver<SubmitReply> observer,
      Uploader uploader,
      UnaryOperator<SubmitRequest> completeHeader,
      Function<SubmitRequest, Optional<EditOutcome>> admission) {
    this.observer = observer;
    this.uploader = uploader;
    this.completeHeader = completeHeader;
    this.admission = admission;
    observer.disableAutoRequest();
    observer.setOnCancelHandler(() -> enqueue(this::end));
    observer.request(1);
  }

  /// A processing step that can fail with a disk error.
  private interface Step {
    void run() throws IOException;
  }

  private synchronized void enqueue(Step step) {
    work =
        work.thenRunAsync(
            () -> {
              try {
                step.run();
              } catch (IOException e) {
                reply(
                    new EditOutcome.Unknown(
                        "the leader cannot store the uploaded zone: " + ExceptionText.of(e)));
              }
            },
            uploader.workers());
  }

  @Override
  public void onNext(UploadRequest request) {
    enqueue(() -> {
      if (finished) {
        return;
      }
      if (request.hasHeader()) {
        begin(request.getHeader(), request.getStreamBytes());
      } else {
        append(request.getStream());
      }
      if (!finished) {
        observer.request(1);
      }
    });
  }

  private void begin(SubmitRequest first, long bytes) throws IOException {
    var rejection = admission.apply(first).or(() -> uploader.rejection(bytes));
    if (rejection.isPresent()) {
      reply(rejection.get());
      return;
    }
    header = completeHeader.apply(first);
    file = uploader.newFile();
  }

  private void append(ByteString piece) throws IOException {
    var to = file;
    if (to == null) {
      fail("the upload did not start with a header");
      return;
    }
    // Check the size again, because the sender can send more data than the header announced.
    if (to.bytes() + piece.size() > Uploader.BYTES_MAX) {
      reply(uploader.rejection(to.bytes() + piece.size()).orElseThrow());
      return;
    }
    to.append(piece);
  }

  @Override
  public void onCompleted() {
    enqueue(() -> {
      var first = header;
      var whole = file;
      if (finished) {
        return;
      }
      if (first == null || whole == null) {
        fail("the upload ended without a header");
        return;
      }
      // From this point, the upload proceeds even if the caller disconnects.
      file = null;
      var outcome = SubmitReplies.orUnknown(uploader.upload(first, whole, Optional.empty()));
      var _ =
          outcome.thenAccept(result -> {
            whole.close();
            reply(result);
          });
    });
  }

  @Override
  public void onError(Throwable failure) {
    enqueue(this::end);
  }

  private void end() {
    finished = true;
    var received = file;
    if (received != null) {
      file = null;
      received.close();
    }
  }

  private void reply(EditOutcome outcome) {
    end();
    SubmitReplies.send(outcome, observer);
  }

  private void fail(String reason) {
    end();
    observer.onError(GrpcError.of(Status.INVALID_ARGUMENT, reason));
  }
}
