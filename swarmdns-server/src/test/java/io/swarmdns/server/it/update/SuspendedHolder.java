package io.swarmdns.server.it.update;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.swarmdns.cluster.replica.HolderChannels;
import io.swarmdns.cluster.request.RequestDispatcher.Handlers;
import io.swarmdns.cluster.request.RequestForwarder;
import io.swarmdns.proto.RelayedQuery;
import io.swarmdns.proto.RequestsGrpc;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Suspends a holder between the probe and the UPDATE, a moment that a signal cannot hit reliably.
/// The forwarding node's call stays open, and the holder receives the UPDATE only at [#resume].
final class SuspendedHolder implements ClientInterceptor {
  private final List<Runnable> delayed = new ArrayList<>();
  private int callsToSuspend;
  private int callsToBreak;

  /// @param forwarding runs in this JVM
  SuspendedHolder(TestNode forwarding) throws ReflectiveOperationException {
    var queries = field(forwarding.inProcess().node(), "queries");
    var handlers = (Handlers) field(queries, "handlers");
    var real = (HolderChannels) field(handlers.forwarder(), "holders");
    var holders =
        new HolderChannels(
            real.members(),
            (name, address) ->
                ClientInterceptors.intercept(real.channels().apply(name, address), this),
            real.routes());
    var local = handlers.local();
    var setHandlers = queries.getClass().getDeclaredMethod("setHandlers", Handlers.class);
    setHandlers.setAccessible(true);
    setHandlers.invoke(
        queries,
        new Handlers(local, new RequestForwarder(local.zones(), holders, local.settings())));
  }

  private static Object field(Object owner, String name) throws ReflectiveOperationException {
    var field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(owner);
  }

  synchronized void suspendNextCall() {
    callsToSuspend = 1;
  }

  /// Makes the next calls fail like a connection that is reset after the UPDATE was sent.
  synchronized void breakNextCalls(int count) {
    callsToBreak = count;
  }

  /// Delivers the delayed UPDATEs, and waits until the holder has processed them.
  ///
  /// @return the number of UPDATEs
  synchronized int resume() {
    int count = delayed.size();
    delayed.forEach(Runnable::run);
    delayed.clear();
    return count;
  }

  private synchronized void delay(Channel holder, RelayedQuery query) {
    delayed.add(() ->
        RequestsGrpc.newBlockingStub(holder)
            .withDeadlineAfter(TestCluster.TIMEOUT)
            .answer(query)
            .forEachRemaining(_ -> {}));
  }

  @Override
  public synchronized <Q, R> ClientCall<Q, R> interceptCall(
      MethodDescriptor<Q, R> method, CallOptions options, Channel holder) {
    boolean isBroken = callsToBreak > 0;
    if (isBroken) {
      callsToBreak--;
    } else if (callsToSuspend > 0) {
      callsToSuspend--;
    } else {
      return holder.newCall(method, options);
    }
    return new ClientCall<>() {
      @Override
      public void sendMessage(Q message) {
        if (!isBroken) {
          delay(holder, (RelayedQuery) message);
        }
      }

      @Override
      public void start(ClientCall.Listener<R> listener, Metadata headers) {
        if (isBroken) {
          listener.onClose(Status.UNAVAILABLE, new Metadata());
        }
      }

      @Override
      public void request(int count) {}

      @Override
      public void halfClose() {}

      @Override
      public void cancel(@Nullable String message, @Nullable Throwable cause) {}
    };
  }
}
