package io.swarmdns.peer.channel;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Sends the responses of one gRPC call from any thread. Serializes the messages, discards those
/// sent after the call has ended, and offers flow control so that a slow client cannot exhaust
/// memory. Must be created in the service method that receives the call.
public final class ResponseStream<T> {
  /// The maximum time to wait for a client that has stopped reading responses.
  static final long STALL_TIMEOUT_MILLIS = 60_000;

  private static final long POLL_MILLIS = 1_000;

  private final ServerCallStreamObserver<T> call;
  private final List<Runnable> cancelListeners = new ArrayList<>();
  private boolean completed;
  private boolean cancelled;

  private final long startNanos = System.nanoTime();

  public ResponseStream(StreamObserver<T> observer) {
    call = (ServerCallStreamObserver<T>) observer;
    call.setOnReadyHandler(this::wake);
    call.setOnCancelHandler(this::handleCancel);
  }

  /// Returns the time since the call has reached its handler.
  public Duration age() {
    return Duration.ofNanos(System.nanoTime() - startNanos);
  }

  private synchronized void wake() {
    notifyAll();
  }

  private void handleCancel() {
    List<Runnable> listeners;
    synchronized (this) {
      cancelled = true;
      listeners = List.copyOf(cancelListeners);
      cancelListeners.clear();
      notifyAll();
    }
    listeners.forEach(Runnable::run);
  }

  /// Runs a task when the client cancels the call, or immediately if the call is already cancelled.
  public void onCancel(Runnable task) {
    synchronized (this) {
      if (!cancelled) {
        cancelListeners.add(task);
        return;
      }
    }
    task.run();
  }

  /// Returns whether the call has completed or was cancelled.
  public synchronized boolean isClosed() {
    return completed || cancelled || call.isCancelled();
  }

  /// Returns whether flow control allows another message to be sent to the client.
  public synchronized boolean isReady() {
    return !isClosed() && call.isReady();
  }

  /// Sends a message regardless of flow control. Use only for responses with few messages.
  public synchronized void send(T message) {
    if (!isClosed()) {
      call.onNext(message);
    }
  }

  /// Blocks until flow control allows another message, then sends the message. Must not be called
  /// from the service method, because gRPC reports readiness only after that method has returned.
  ///
  /// @throws io.grpc.StatusRuntimeException if the call has ended, or the client reads nothing for
  ///   one minute
  public void sendBlocking(T message) throws InterruptedException {
    if (!trySend(message, Duration.ofMillis(STALL_TIMEOUT_MILLIS))) {
      throw GrpcError.of(
          Status.DEADLINE_EXCEEDED,
          "timeout: the client read no response data for " + STALL_TIMEOUT_MILLIS + " ms");
    }
  }

  /// Like [#sendBlocking], but returns false if the message could not be sent within the timeout.
  public synchronized boolean trySend(T message, Duration timeout) throws InterruptedException {
    long deadlineNanos = System.nanoTime() + timeout.toNanos();
    while (!isReady()) {
      if (isClosed()) {
        throw GrpcError.of(Status.CANCELLED, "the client cancelled the call or disconnected");
      }
      long leftNanos = deadlineNanos - System.nanoTime();
      if (leftNanos <= 0) {
        return false;
      }
      wait(Math.clamp(leftNanos / 1_000_000, 1, POLL_MILLIS));
    }
    send(message);
    return true;
  }

  /// Completes the call successfully.
  public synchronized void complete() {
    if (!isClosed()) {
      completed = true;
      call.onCompleted();
    }
  }

  /// Sends the last message and completes the call.
  public synchronized void complete(T last) {
    send(last);
    complete();
  }

  /// Ends the call with an error status.
  public synchronized void fail(Status status) {
    if (!isClosed()) {
      completed = true;
      call.onError(status.asRuntimeException());
    }
  }
}
