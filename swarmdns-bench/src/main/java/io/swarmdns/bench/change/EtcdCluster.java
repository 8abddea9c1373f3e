package io.swarmdns.bench.change;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.UnknownFieldSet;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.swarmdns.bench.cluster.BenchAdminClient;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.ClosedLoop;
import io.swarmdns.bench.servers.PeerProcess;
import io.swarmdns.testkit.peer.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// An etcd cluster on loopback with default settings, as the reference for replicated commits. As
/// with SwarmDNS, the writers send plaintext gRPC calls to a follower.
final class EtcdCluster implements AutoCloseable {
  static final Program ETCD = new Program("etcd", "etcd-server");

  private static final int KEYS = 1_000;
  private static final MethodDescriptor<Empty, Empty> PUT = method("etcdserverpb.KV/Put");
  private static final MethodDescriptor<Empty, Empty> STATUS =
      method("etcdserverpb.Maintenance/Status");

  // Field numbers in etcd's rpc.proto. All fields are handled as unknown fields of an empty
  // message.
  private static final int PUT_KEY = 1;
  private static final int PUT_VALUE = 2;
  private static final int STATUS_HEADER = 1;
  private static final int STATUS_LEADER = 4;
  private static final int HEADER_MEMBER = 2;

  private final List<PeerProcess> members = new ArrayList<>();
  private final List<ManagedChannel> channels = new ArrayList<>();
  private int entryPort;

  /// Returns the results by number of writers.
  ///
  /// @param scheme `https` for TLS between the members, or `http`
  static Map<Integer, ClosedLoop.Outcome> measure(
      Path home, int firstPort, int nodes, String scheme, List<Integer> counts, double seconds)
      throws IOException, InterruptedException {
    var results = new HashMap<Integer, ClosedLoop.Outcome>();
    try (var cluster = new EtcdCluster()) {
      cluster.start(
          Files.createDirectory(home.resolve("etcd-" + scheme)), firstPort, nodes, scheme);
      var _ =
          ClosedLoop.run(
              cluster.writers(BenchAdminClient.CALLS_MAX), seconds); // warms up the client
      for (int count : counts.reversed()) {
        results.put(count, ClosedLoop.run(cluster.writers(count), seconds));
      }
    }
    return results;
  }

  private void start(Path home, int firstPort, int nodes, String scheme)
      throws IOException, InterruptedException {
    IntFunction<String> peerUrl = i -> scheme + "://127.0.0.1:" + (firstPort + nodes + i);
    var all =
        IntStream.range(0, nodes)
            .mapToObj(i -> "n" + i + "=" + peerUrl.apply(i))
            .collect(Collectors.joining(","));
    for (int i = 0; i < nodes; i++) {
      var clientUrl = "http://127.0.0.1:" + (firstPort + i);
      members.add(
          PeerProcess.start(
              home.resolve("log" + i),
              List.of(
                  ETCD.path(),
                  "--name=n" + i,
                  "--data-dir=" + home.resolve("n" + i),
                  "--listen-client-urls=" + clientUrl,
                  "--advertise-client-urls=" + clientUrl,
                  "--listen-peer-urls=" + peerUrl.apply(i),
                  "--initial-advertise-peer-urls=" + peerUrl.apply(i),
                  "--initial-cluster=" + all,
                  "--peer-auto-tls=" + scheme.equals("https"))));
    }
    entryPort = firstPort;
    members.getFirst().await(() -> writers(1).getFirst().edit(1));
    var status = call(connect(), STATUS, UnknownFieldSet.newBuilder());
    var header =
        UnknownFieldSet.parseFrom(
            status.getField(STATUS_HEADER).getLengthDelimitedList().getFirst());
    if (header
        .getField(HEADER_MEMBER)
        .getVarintList()
        .equals(status.getField(STATUS_LEADER).getVarintList())) {
      entryPort += nodes - 1;
      members.getLast().await(() -> writers(1).getFirst().edit(1));
    }
  }

  private ManagedChannel connect() {
    channels.add(
        NettyChannelBuilder.forAddress("127.0.0.1", entryPort)
            .usePlaintext()
            .disableRetry()
            .build());
    return channels.getLast();
  }

  private List<ClosedLoop.Writer> writers(int count) {
    var writers = new ArrayList<ClosedLoop.Writer>();
    for (int i = 0; i < count; i++) {
      var channel = i % BenchAdminClient.CALLS_MAX == 0 ? connect() : channels.getLast();
      var prefix = "commit.test/w" + i + "-";
      writers.add(number -> {
        var request =
            UnknownFieldSet.newBuilder()
                .addField(PUT_KEY, text(prefix + number % KEYS))
                .addField(PUT_VALUE, text("60 A " + number));
        long startNanos = System.nanoTime();
        var _ = call(channel, PUT, request);
        return System.nanoTime() - startNanos;
      });
    }
    return writers;
  }

  private static UnknownFieldSet.Field text(String value) {
    return UnknownFieldSet.Field.newBuilder()
        .addLengthDelimited(ByteString.copyFromUtf8(value))
        .build();
  }

  private static UnknownFieldSet call(
      ManagedChannel channel, MethodDescriptor<Empty, Empty> method, UnknownFieldSet.Builder fields)
      throws IOException {
    try {
      var request = Empty.newBuilder().setUnknownFields(fields.build()).build();
      return ClientCalls.blockingUnaryCall(
              channel, method, CallOptions.DEFAULT.withDeadlineAfter(BenchCluster.TIMEOUT), request)
          .getUnknownFields();
    } catch (StatusRuntimeException e) {
      throw new IOException("a call to etcd failed", e);
    }
  }

  private static MethodDescriptor<Empty, Empty> method(String name) {
    var marshaller = ProtoUtils.marshaller(Empty.getDefaultInstance());
    return MethodDescriptor.newBuilder(marshaller, marshaller)
        .setType(MethodDescriptor.MethodType.UNARY)
        .setFullMethodName(name)
        .build();
  }

  @Override
  public void close() {
    channels.forEach(ManagedChannel::shutdownNow);
    members.forEach(member -> member.process().destroyForcibly().onExit().join());
  }
}
