package io.swarmdns.routing.relay;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.swarmdns.proto.RelayedAnswers;
import io.swarmdns.proto.RelayedQueries;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Handles an incoming stream of relayed queries from one node. Messages are answered in order, on
/// the connection's event loop thread. The next message is read only when the sender is consuming
/// the answers and this node has CPU budget, so excess queries stay queued at the sender.
final class RelayRequestStream implements StreamObserver<RelayedQueries> {
  private final ServerCallStreamObserver<RelayedAnswers> answers;
  private final RelayResponder responder;
  private final BooleanSupplier draining;
  private final ScheduledExecutorService timer;
  private final Consumer<RelayRequestStream> onClose;
  private boolean awaitsReady;
  private boolean ended;

  /// @param draining reports whether this node is draining
  /// @param timer runs short, non-blocking tasks
  /// @param onClose called at least once when the stream ends
  RelayRequestStream(
      ServerCallStreamObserver<RelayedAnswers> answers,
      RelayResponder responder,
      BooleanSupplier draining,
      ScheduledExecutorService timer,
      Consumer<RelayRequestStream> onClose) {
    this.answers = answers;
    this.responder = responder;
    this.draining = draining;
    this.timer = timer;
    this.onClose = onClose;
    answers.disableAutoRequest();
    answers.setOnReadyHandler(this::ready);
    answers.setOnCancelHandler(this::forget);
  }

  /// Sends the initial load report, and starts reading queries.
  void begin() {
    reportLoad();
    answers.request(1);
  }

  /// Sends an unsolicited report of this node's load and draining state.
  void reportLoad() {
    send(responder.loadReport());
  }

  private synchronized void send(RelayedAnswers.Builder message) {
    if (!ended) {
      answers.onNext(message.setDraining(draining.getAsBoolean()).build());
    }
  }

  @Override
  public void onNext(RelayedQueries message) {
    var broken = RelayMessages.violation(message);
    if (broken.isPresent()) {
      end(Status.INVALID_ARGUMENT.withDescription(broken.get()));
      return;
    }
    send(responder.answer(message));
    awaitsReady = !answers.isReady();
    if (!awaitsReady) {
      readNext();
    }
  }

  /// Resumes reading once the sender has consumed earlier answers. Runs on the connection's thread,
  /// like [#onNext].
  private void ready() {
    if (awaitsReady) {
      awaitsReady = false;
      readNext();
    }
  }

  private void readNext() {
    long pause = responder.readDelayNanos();
    if (pause == 0) {
      answers.request(1);
    } else {
      var _ = timer.schedule(() -> answers.request(1), pause, TimeUnit.NANOSECONDS);
    }
  }

  /// Ends the stream with the given status, unless the stream has already ended.
  void end(Status status) {
    synchronized (this) {
      if (ended) {
        return;
      }
      ended = true;
      if (status.isOk()) {
        answers.onCompleted();
      } else {
        answers.onError(status.asRuntimeException());
      }
    }
    onClose.accept(this);
  }

  private void forget() {
    synchronized (this) {
      ended = true;
    }
    onClose.accept(this);
  }

  @Override
  public void onError(Throwable failure) {
    forget();
  }

  @Override
  public void onCompleted() {
    end(Status.OK);
  }
}
