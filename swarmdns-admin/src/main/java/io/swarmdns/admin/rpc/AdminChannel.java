package io.swarmdns.admin.rpc;

import io.grpc.BindableService;
import io.grpc.ClientInterceptors;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.inprocess.AnonymousInProcessSocketAddress;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.MetadataUtils;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.peer.channel.CallExecutors;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.ApiKey;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Function;

/// An in-process gRPC channel on which the HTTP API calls this node's admin service on behalf of an
/// API key. HTTP requests therefore get the same permission checks, limits and forwarding to other
/// nodes as `swarmctl`. Other processes cannot connect to this channel.
public final class AdminChannel implements AutoCloseable {

  private static final Metadata.Key<String> KEY =
      Metadata.Key.of("swarmdns-key", Metadata.ASCII_STRING_MARSHALLER);

  private static final Context.Key<Boolean> IN_PROCESS =
      Context.keyWithDefault("swarmdns-in-process", false);

  private final io.grpc.Server server;
  private final ManagedChannel channel;

  /// @param workers the executor for blocking calls
  public AdminChannel(BindableService service, Executor workers) throws IOException {
    this(
        service,
        workers,
        headers -> new Caller.KeyHolder(Objects.requireNonNull(headers.get(KEY))));
  }

  /// Opens a channel on which a handler calls other operations with its caller's identity.
  public static AdminChannel ofCurrentCaller(BindableService service, Executor workers)
      throws IOException {
    var caller = Caller.current();
    return new AdminChannel(service, workers, _ -> caller);
  }

  private AdminChannel(
      BindableService service, Executor workers, Function<Metadata, Caller> callers)
      throws IOException {
    var address = new AnonymousInProcessSocketAddress();
    server =
        InProcessServerBuilder.forAddress(address)
            .directExecutor()
            .callExecutor(new CallExecutors(workers))
            .intercept(new CallerInterceptor(callers, SettingsWriter.COMMENT.get()))
            .addService(service)
            .build()
            .start();
    // The cause of a status has the findings of a refusal.
    channel =
        InProcessChannelBuilder.forAddress(address)
            .directExecutor()
            .disableRetry()
            .propagateCauseWithStatus(true)
            .build();
  }

  static boolean isCurrentCallInProcess() {
    return IN_PROCESS.get();
  }

  public AdminGrpc.AdminBlockingStub stub() {
    return AdminGrpc.newBlockingStub(channel);
  }

  public io.grpc.Channel forKey(ApiKey key) {
    var headers = new Metadata();
    headers.put(KEY, key.getName());
    return ClientInterceptors.intercept(
        channel, MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  private record CallerInterceptor(Function<Metadata, Caller> callers, String comment)
      implements ServerInterceptor {
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {

      return Contexts.interceptCall(
          Context.current()
              .withValues(Caller.KEY, callers.apply(headers), SettingsWriter.COMMENT, comment)
              .withValue(IN_PROCESS, true),
          call,
          headers,
          next);
    }
  }

  @Override
  public void close() {
    channel.shutdownNow();
    server.shutdownNow();
  }
}
