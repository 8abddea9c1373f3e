package io.swarmdns.admin.rpc;

import io.grpc.MethodDescriptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.swarmdns.authority.leader.SettingsBarrier;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.peer.channel.ResponseStream;
import io.swarmdns.proto.AdminGrpc;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/// The admin operations, indexed by gRPC method. Each method that adds a row selects the handler's
/// thread pool, and ensures that the caller's [Permission] is checked before the handler runs.
/// Thread-safe once all rows have been added.
public final class OperationTable {
  private final Map<String, AdminOperation<?, ?>> rows = new LinkedHashMap<>();
  private final AdminContext context;
  private final AccessControl access;
  private final NodeRoleInterceptor roles;
  private final CallExecutor calls;
  private final ReplyBudget replies = ReplyBudget.ofHeap();

  /// The pool for streaming calls. It has no queue, because a slow client can occupy a thread for a
  /// long time.
  private final CallExecutor streamingCalls;

  /// Handles a call that has a single response.
  @FunctionalInterface
  public interface UnaryHandler<Q, R> {
    R handle(Actor actor, Q request) throws Exception;
  }

  /// Sends the responses of a call and completes it.
  @FunctionalInterface
  public interface StreamHandler<Q, R> {
    void handle(Actor actor, Q request, ResponseStream<R> responses) throws Exception;
  }

  public OperationTable(AdminContext context) {
    this.context = context;
    access = new AccessControl(context.state()::settings);
    roles = new NodeRoleInterceptor(context, this);
    calls =
        new CallExecutor(context.workers(), CallExecutor.CONCURRENT_MAX, CallExecutor.WAITING_MAX);
    streamingCalls = new CallExecutor(context.workers(), CallExecutor.CONCURRENT_MAX, 0);
  }

  /// Adds an operation that runs in the main pool.
  public <Q, R> AdminOperation<Q, R> unary(
      MethodDescriptor<Q, R> method, Permission permission, UnaryHandler<Q, R> handler) {
    return addSingleRequest(
        method,
        permission,
        (request, responses) ->
            calls.respond(
                responses,
                () -> {
                  try (var _ = ReplyBudgetInterceptor.retainCurrent()) {
                    return handler.handle(admit(method, request), request);
                  }
                }));
  }

  /// Adds an operation that runs in the pool for long calls, such as those that wait for the client
  /// to read.
  public <Q, R> AdminOperation<Q, R> streaming(
      MethodDescriptor<Q, R> method, Permission permission, StreamHandler<Q, R> handler) {
    return addSingleRequest(
        method,
        permission,
        (request, responses) ->
            streamingCalls.run(
                responses,
                () -> {
                  try (var _ = ReplyBudgetInterceptor.retainCurrent()) {
                    handler.handle(admit(method, request), request, responses);
                  }
                }));
  }

  /// Checks the caller's permission, and catches up if the row requires that. Blocks.
  private <Q> Actor admit(MethodDescriptor<Q, ?> method, Q request) {
    var row = get(method);
    var actor = access.require(row.permission());
    if (row.catchesUp(request)) {
      IntStream.of(ForwardedCallInterceptor.group().orElse(0), 0)
          .distinct()
          .forEach(number -> context.groups().apply(number).ifPresent(GroupContext::catchUp));
    }
    return actor;
  }

  /// Adds an operation that bypasses the pools, because its handler limits its own concurrency.
  public <Q, R> AdminOperation<Q, R> direct(
      MethodDescriptor<Q, R> method, Permission permission, StreamHandler<Q, R> handler) {
    return addSingleRequest(
        method,
        permission,
        (request, responses) -> {
          try {
            handler.handle(access.require(permission), request, responses);
          } catch (Exception e) {
            responses.fail(CallExecutor.status(e));
          }
        });
  }

  /// Like [#direct], for an operation in which the client streams its requests. The handler returns
  /// the observer for these requests, or empty if the handler has already ended the call.
  public <Q, R> AdminOperation<Q, R> upload(
      MethodDescriptor<Q, R> method,
      Permission permission,
      BiFunction<Actor, ResponseStream<R>, Optional<StreamObserver<Q>>> handler) {
    ServerCalls.BidiStreamingMethod<Q, R> start =
        observer -> {
          var responses = new ResponseStream<>(observer);
          try {
            return handler.apply(access.require(permission), responses).orElseGet(Discarder::new);
          } catch (StatusRuntimeException e) {
            responses.fail(e.getStatus());
            return new Discarder<>();
          }
        };
    return add(new AdminOperation<>(method, permission, ServerCalls.asyncBidiStreamingCall(start)));
  }

  private <Q, R> AdminOperation<Q, R> addSingleRequest(
      MethodDescriptor<Q, R> method,
      Permission permission,
      BiConsumer<Q, ResponseStream<R>> start) {
    ServerCalls.UnaryMethod<Q, R> invoke =
        (request, observer) -> {
          var responses = new ResponseStream<>(observer);
          try {
            // Waiting inside a pool would let one credential occupy all of its threads.
            if (get(method).waitsForMemory(request)) {
              ReplyBudgetInterceptor.admitCurrentCall(
                  () -> new WorkingMemory(context.locator()).of(request));
            }
          } catch (InterruptedException | StatusRuntimeException e) {
            responses.fail(CallExecutor.status(e));
            return;
          }
          start.accept(request, responses);
        };
    var handler =
        method.getType().serverSendsOneMessage()
            ? ServerCalls.asyncUnaryCall(invoke)
            : ServerCalls.<Q, R>asyncServerStreamingCall(invoke::invoke);
    return add(new AdminOperation<>(method, permission, handler));
  }

  private <Q, R> AdminOperation<Q, R> add(AdminOperation<Q, R> row) {
    if (rows.putIfAbsent(row.method().getFullMethodName(), row) != null) {
      throw new IllegalArgumentException("duplicate row for " + row.method().getFullMethodName());
    }
    return row;
  }

  // Safe, because the name of a gRPC method determines its message types.
  @SuppressWarnings("unchecked")
  public <Q, R> AdminOperation<Q, R> get(MethodDescriptor<Q, R> method) {
    return (AdminOperation<Q, R>) Objects.requireNonNull(rows.get(method.getFullMethodName()));
  }

  public List<AdminOperation<?, ?>> all() {
    return List.copyOf(rows.values());
  }

  /// Returns the main pool, for handlers that block only in some cases.
  public CallExecutor calls() {
    return calls;
  }

  public ReplyBudget replies() {
    return replies;
  }

  public NodeRoleInterceptor roles() {
    return roles;
  }

  /// Applies the permission checks of an operation to an item of a batch.
  public Actor authorize(MethodDescriptor<?, ?> method) {
    var permission = get(method).permission();
    roles.require(permission);
    return access.require(permission);
  }

  /// Builds the gRPC service. A call passes through the interceptors in the order in which they are
  /// listed.
  ///
  /// @param isLocal tests whether this node holds a placement group
  public ServerServiceDefinition bind(IntPredicate isLocal) {
    var service = ServerServiceDefinition.builder(AdminGrpc.SERVICE_NAME);
    rows.values().forEach(row -> service.addMethod(row.definition()));
    return ServerInterceptors.interceptForward(
        service.build(),
        new ForwardedCallInterceptor(
            this, new SettingsBarrier(context.state()), context::clusterSettings),
        roles,
        new ReplyBudgetInterceptor(this),
        new DiagnosticsInterceptor(),
        new ZoneRouting(context, this, isLocal),
        new ZoneVisibilityInterceptor(context));
  }

  /// Ignores the remaining requests of a call that has ended.
  private static final class Discarder<Q> implements StreamObserver<Q> {
    @Override
    public void onNext(Q request) {}

    @Override
    public void onError(Throwable failure) {}

    @Override
    public void onCompleted() {}
  }
}
