package io.swarmdns.gossip.relay;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.swarmdns.proto.RelayedAnswers;
import io.swarmdns.proto.RelayedQueries;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Another node's stream of queries. They are answered one message after the other by the
/// connection's own thread, and the next is read once the other node has taken the answers before,
/// and this one has time: what has not been read stays with the other node.
final class RelayRequestStream implements StreamObserver<RelayedQueries> {
  private final ServerCallStreamObserver<RelayedAnswers> answers;
  private final RelayResponder responder;
  private final BooleanSupplier draining;
  private final ScheduledExecutorService timer;
  private final Consumer<RelayRequestStream> onClose;
  private boolean awaitsReady;
  private boolean ended;

  /// @param draining whether this node is leaving
  /// @param timer runs what does not block
  /// @param onClose called once at least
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

  /// Tells how this node is, and takes queries.
  void begin() {
    reportLoad();
    answers.request(1);
  }

  /// Tells how this node is without being asked.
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

  /// The other node has taken answers. By the connection's thread, as [#onNext].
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

  /// Ends the stream, if it has not ended.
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
