package io.swarmdns.admin.zone.batch;

import com.google.protobuf.MessageLite;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.swarmdns.peer.channel.ResponseStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Collects the responses of one call of a batch in memory, instead of sending them to the client.
/// Callers use this class through a [ResponseStream], which serializes access from different
/// threads.
final class BufferedResponses<T extends MessageLite> extends ServerCallStreamObserver<T> {
  private static final int BYTES_MAX = 128 << 10;

  private final List<T> responses = new ArrayList<>();
  private final CompletableFuture<Status> end = new CompletableFuture<>();
  private long bytes;

  /// A call handler that writes its responses to a stream.
  @FunctionalInterface
  interface Call<T> {
    void run(ResponseStream<T> responses) throws Exception;
  }

  /// Runs a call, waits until it completes, and returns its responses.
  static <T extends MessageLite> List<T> collect(Call<T> call) throws Exception {
    var kept = new BufferedResponses<T>();
    call.run(new ResponseStream<>(kept));
    var status = kept.end.get();
    if (!status.isOk()) {
      throw status.asException();
    }
    return kept.responses;
  }

  @Override
  public void onNext(T answer) {
    bytes += answer.getSerializedSize();
    if (bytes > BYTES_MAX) {
      end.complete(BatchItemHandler.TOO_LARGE);
    } else {
      responses.add(answer);
    }
  }

  @Override
  public void onError(Throwable failure) {
    end.complete(Status.fromThrowable(failure));
  }

  @Override
  public void onCompleted() {
    end.complete(Status.OK);
  }

  @Override
  public boolean isCancelled() {
    return false;
  }

  @Override
  public boolean isReady() {
    return true;
  }

  // The remaining methods control the network connection, which a buffered call does not have.

  @Override
  public void setOnCancelHandler(Runnable handler) {}

  @Override
  public void setOnReadyHandler(Runnable handler) {}

  @Override
  public void setCompression(String compression) {}

  @Override
  public void setMessageCompression(boolean enable) {}

  @Override
  public void disableAutoInboundFlowControl() {}

  @Override
  public void request(int count) {}
}
