package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.swarmdns.ctl.Main;
import io.swarmdns.ctl.command.ProcessContext;
import io.swarmdns.ctl.output.Terminal;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.system.FileTrees;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.StringWriter;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Runs `swarmctl` against the node of a [ModelCluster] that lacks a placement group.
final class ModelCommandLine implements AutoCloseable {
  private final EventLoopGroup loops =
      new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final ModelCluster cluster;
  private final Path socket;
  private final Server server;

  /// Receives the method of each call before it starts, and returns whether the call may proceed.
  volatile Predicate<String> gate = _ -> true;

  volatile Caller caller = new Caller.LocalOwner();

  final Map<String, String> environment = new HashMap<>(Map.of("SWARMCTL_TIMEOUT", "2m"));

  /// Whether delayed jobs become due while a command runs.
  boolean advancesTime;

  record Result(int code, String output) {}

  ModelCommandLine(ModelCluster cluster) throws IOException {
    this.cluster = cluster;
    socket = Files.createTempDirectory("ctl").resolve("socket");
    environment.put("SWARMCTL_SOCKET", socket.toString());
    server =
        NettyServerBuilder.forAddress(UnixDomainSocketAddress.of(socket))
            .channelType(NioServerDomainSocketChannel.class)
            .bossEventLoopGroup(loops)
            .workerEventLoopGroup(loops)
            .addService(cluster.node("n1").node.service)
            .intercept(new Gate())
            .build()
            .start();
  }

  private final class Gate implements ServerInterceptor {
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
      if (!gate.test(call.getMethodDescriptor().getBareMethodName())) {
        call.close(Status.PERMISSION_DENIED.withDescription("interrupted"), new Metadata());
        return new ServerCall.Listener<>() {};
      }
      return Contexts.interceptCall(
          Context.current().withValue(Caller.KEY, caller), call, headers, next);
    }
  }

  /// The jobs run meanwhile, because a command can wait for a transfer.
  Result run(Object... arguments) throws Exception {
    var output = new StringWriter();
    var writer = new PrintWriter(output);
    var context =
        new ProcessContext(
            new Terminal(writer, writer, new BufferedReader(Reader.nullReader()), 0, false, false),
            environment,
            cluster.directory,
            cluster.directory,
            cluster.directory);
    var command =
        new FutureTask<>(() ->
            Main.run(context, Stream.of(arguments).map(String::valueOf).toArray(String[]::new)));
    var thread = Thread.ofPlatform().start(command);
    while (!thread.join(Duration.ofMillis(50))) {
      if (advancesTime) {
        cluster.settle("");
      } else {
        cluster.runJobs();
      }
    }
    return new Result(command.get(), output.toString());
  }

  String expect(int code, Object... arguments) throws Exception {
    var result = run(arguments);
    assertEquals(code, result.code, () -> List.of(arguments) + ": " + result.output);
    return result.output;
  }

  @Override
  public void close() throws IOException {
    server.shutdownNow();
    loops.shutdownGracefully(0, 0, TimeUnit.SECONDS).awaitUninterruptibly();
    FileTrees.delete(socket.resolveSibling(""));
  }
}
