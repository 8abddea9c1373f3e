package io.swarmdns.peer.channel;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Delays a call until a gate opens. If the gate is refused, the call fails with UNAVAILABLE
/// without having been sent, so the caller can safely try another node. Thread-safe.
public final class GatedCall<Q, R> extends ClientCall<Q, R> {
  private final ClientCall<Q, R> call;
  private final Executor executor;
  private final CompletableFuture<Status> gate;

  // Guarded by `this`.
  private final Queue<Runnable> delayed = new ArrayDeque<>();
  private boolean isOpen;

  /// Whether the delegate has been ready, which implies that it has started.
  private volatile boolean hasStream;

  /// Marks the status of a call that has not passed its gate. A cause is never transmitted, so
  /// another node cannot set the mark.
  private static final class NotSent extends Exception {
    private static final long serialVersionUID = 1;

    NotSent() {
      super(null, null, false, false);
    }
  }

  /// Returns whether a call has failed at its gate, so that the other node has not received it.
  public static boolean wasNotSent(Status status) {
    return status.getCause() instanceof NotSent;
  }

  private GatedCall(ClientCall<Q, R> call, Executor executor, CompletableFuture<Status> gate) {
    this.call = call;
    this.executor = executor;
    this.gate = gate;
  }

  /// @param gates supplies the gate of each call, which opens if it completes with OK
  public static Channel onChannel(Channel channel, Supplier<CompletableFuture<Status>> gates) {
    return ClientInterceptors.intercept(
        channel,
        new ClientInterceptor() {
          @Override
          public <I, O> ClientCall<I, O> interceptCall(
              MethodDescriptor<I, O> method, CallOptions options, Channel next) {
            // A blocking stub wakes up only for callbacks on its own executor.
            Executor executor =
                Objects.requireNonNullElse(options.getExecutor(), Thread::startVirtualThread);
            return new GatedCall<>(next.newCall(method, options), executor, gates.get());
          }
        });
  }

  @Override
  public void start(ClientCall.Listener<R> listener, Metadata headers) {
    var _ =
        gate.thenAcceptAsync(
            status -> {
              if (status.isOk()) {
                call.start(trackingReadiness(listener), headers);
                runDelayed();
              } else {
                executor.execute(
                    () -> listener.onClose(status.withCause(new NotSent()), new Metadata()));
              }
            },
            Thread::startVirtualThread);
  }

  private ClientCall.Listener<R> trackingReadiness(ClientCall.Listener<R> listener) {
    return new SimpleForwardingClientCallListener<>(listener) {
      @Override
      public void onReady() {
        hasStream = true;
        super.onReady();
      }
    };
  }

  /// Holds no lock while a step runs, because a step can invoke the listener.
  private void runDelayed() {
    for (var step = nextDelayed(); step != null; step = nextDelayed()) {
      try {
        step.run();
      } catch (RuntimeException e) {
        // The caller has returned, so only its listener can learn of the failure.
        call.cancel("a delayed step of the call failed", e);
      }
    }
  }

  private synchronized @Nullable Runnable nextDelayed() {
    isOpen = delayed.isEmpty();
    return delayed.poll();
  }

  private void whenOpen(Runnable step) {
    synchronized (this) {
      if (!isOpen) {
        delayed.add(step);
        return;
      }
    }
    step.run();
  }

  @Override
  public void request(int count) {
    whenOpen(() -> call.request(count));
  }

  @Override
  public void sendMessage(Q message) {
    whenOpen(() -> call.sendMessage(message));
  }

  @Override
  public void halfClose() {
    whenOpen(call::halfClose);
  }

  @Override
  public void cancel(@Nullable String message, @Nullable Throwable cause) {
    if (!gate.complete(Status.CANCELLED.withDescription(message).withCause(cause))) {
      whenOpen(() -> call.cancel(message, cause));
    }
  }

  @Override
  public boolean isReady() {
    return hasStream && call.isReady();
  }
}
