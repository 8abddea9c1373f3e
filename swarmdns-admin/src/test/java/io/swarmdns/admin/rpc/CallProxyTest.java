package io.swarmdns.admin.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EditRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CallProxyTest {
  private static final EditRequest REQUEST = EditRequest.getDefaultInstance();

  private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);
  private final CompletableFuture<StreamObserver<EditProgress>> holderCall =
      new CompletableFuture<>();
  private final AdminChannel holder;
  private final AdminChannel forwarding;
  private final Iterator<EditProgress> responses;

  CallProxyTest() throws IOException {
    holder =
        AdminChannel.ofCurrentCaller(
            new AdminGrpc.AdminImplBase() {
              @Override
              public void edit(EditRequest request, StreamObserver<EditProgress> observer) {
                holderCall.complete(observer);
              }
            },
            Runnable::run);
    var service =
        ServerServiceDefinition.builder(AdminGrpc.SERVICE_NAME)
            .addMethod(AdminGrpc.getEditMethod(), this::forward)
            .build();
    forwarding = AdminChannel.ofCurrentCaller(() -> service, Runnable::run);
    responses = forwarding.stub().withDeadlineAfter(Duration.ofMinutes(2)).edit(REQUEST);
  }

  private ServerCall.Listener<EditRequest> forward(
      ServerCall<EditRequest, EditProgress> call, Metadata headers) {
    var proxy =
        new CallProxy<>(call, REQUEST, List.of(holder.stub().getChannel()), Status.UNAVAILABLE);
    proxy.limitFirstResponse(
        timer, Duration.ofHours(1), Status.DEADLINE_EXCEEDED.withDescription("silent"));
    proxy.start();
    proxy.onHalfClose();
    return new ServerCall.Listener<>() {};
  }

  private void expireTimer() {
    timer.getQueue().element().run();
  }

  @AfterEach
  void close() {
    forwarding.close();
    holder.close();
    timer.shutdownNow();
  }

  @Test
  void aSilentHolderEndsTheCall() {
    var _ = holderCall.join();
    expireTimer();
    var failure = assertThrows(StatusRuntimeException.class, responses::hasNext);
    assertEquals("silent", failure.getStatus().getDescription());
  }

  @Test
  void aCallMayContinueAfterItsFirstResponse() {
    holderCall.join().onNext(EditProgress.getDefaultInstance());
    responses.next();
    expireTimer();
    holderCall.join().onCompleted();
    assertFalse(responses.hasNext());
  }
}
