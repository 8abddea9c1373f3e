package io.swarmdns.gossip.channel;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;

/// The answers of one call on their way out, from any thread: one after the other, none behind the
/// end, and no more in memory than the client reads. To be made in the method that takes the call.
public final class Outlet<T> {
  /// How long a client may read nothing while there is more for it.
  static final long STALLED_MAX_MILLIS = 60_000;

  private static final long LOOK_MILLIS = 1_000;

  private final ServerCallStreamObserver<T> calls;
  private final List<Runnable> onGone = new ArrayList<>();
  private boolean ended;
  private boolean gone;

  public Outlet(StreamObserver<T> observer) {
    calls = (ServerCallStreamObserver<T>) observer;
    calls.setOnReadyHandler(this::wake);
    calls.setOnCancelHandler(this::cancelled);
  }

  private synchronized void wake() {
    notifyAll();
  }

  private void cancelled() {
    List<Runnable> told;
    synchronized (this) {
      gone = true;
      told = List.copyOf(onGone);
      onGone.clear();
      notifyAll();
    }
    told.forEach(Runnable::run);
  }

  /// Does something once the client has gone, now if it has.
  public void whenGone(Runnable task) {
    synchronized (this) {
      if (!gone) {
        onGone.add(task);
        return;
      }
    }
    task.run();
  }

  /// Whether nobody waits for answers any more.
  public synchronized boolean isOver() {
    return ended || gone || calls.isCancelled();
  }

  /// Whether the client has room for more.
  public synchronized boolean isReady() {
    return !isOver() && calls.isReady();
  }

  /// Sends a message whether the client has room or not: for answers of few messages.
  public synchronized void send(T message) {
    if (!isOver()) {
      calls.onNext(message);
    }
  }

  /// Sends a message once the client has room for it; blocks.
  ///
  /// @throws io.grpc.StatusRuntimeException when it has gone, or reads nothing for a minute
  public void sendPatiently(T message) throws InterruptedException {
    long deadline = System.nanoTime() + STALLED_MAX_MILLIS * 1_000_000;
    synchronized (this) {
      while (!isReady()) {
        if (isOver()) {
          throw CallFailure.of(Status.CANCELLED, "the client has gone");
        }
        if (System.nanoTime() - deadline > 0) {
          throw CallFailure.of(
              Status.DEADLINE_EXCEEDED,
              "the client read nothing for " + STALLED_MAX_MILLIS + " ms");
        }
        wait(LOOK_MILLIS);
      }
      send(message);
    }
  }

  /// Ends the answers.
  public synchronized void end() {
    if (!isOver()) {
      ended = true;
      calls.onCompleted();
    }
  }

  /// Sends the last message and ends.
  public synchronized void end(T last) {
    send(last);
    end();
  }

  /// Ends the call without success.
  public synchronized void fail(Status status) {
    if (!isOver()) {
      ended = true;
      calls.onError(status.asRuntimeException());
    }
  }
}
