package io.swarmdns.admin.zone;

import com.google.protobuf.MessageLite;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.swarmdns.gossip.channel.ResponseStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// The answers of a call that is a part of a batch, kept instead of sent. Behind an
/// [ResponseStream], which lets one thread at a time come here.
final class BufferedResponses<T extends MessageLite> extends ServerCallStreamObserver<T> {
  private static final int BYTES_MAX = 128 << 10;

  private final List<T> responses = new ArrayList<>();
  private final CompletableFuture<Status> end = new CompletableFuture<>();
  private long bytes;

  /// What answers a call.
  @FunctionalInterface
  interface Call<T> {
    void run(ResponseStream<T> responses) throws Exception;
  }

  /// Makes a call and waits for its end.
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

  // The rest is about a connection, and there is none.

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
