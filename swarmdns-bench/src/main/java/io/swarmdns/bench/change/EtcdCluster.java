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
import io.swarmdns.bench.IoAction;
import io.swarmdns.bench.cluster.BenchAdminClient;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.ClosedLoop;
import io.swarmdns.bench.cluster.ExternalCommand;
import io.swarmdns.bench.servers.PeerProcess;
import io.swarmdns.testkit.peer.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// An etcd cluster with default settings, as the reference for replicated commits and for the loss
/// of a leader. As with SwarmDNS, the writers send plaintext gRPC calls to a follower.
public final class EtcdCluster implements AutoCloseable {
  public static final Program ETCD = new Program("etcd", "etcd-server");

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

  /// The location of one member.
  ///
  /// @param wrapper the words that precede the command, for example to enter a network namespace
  public record Member(List<String> wrapper, String host, int clientPort, int peerPort) {}

  private final Path home;
  private final List<Member> members;
  private final String scheme;
  private final List<PeerProcess> processes = new ArrayList<>();
  private final List<ManagedChannel> channels = new ArrayList<>();

  private EtcdCluster(Path home, List<Member> members, String scheme) {
    this.home = home;
    this.members = members;
    this.scheme = scheme;
  }

  /// Returns the results by number of writers.
  ///
  /// @param scheme `https` for TLS between the members, or `http`
  static Map<Integer, ClosedLoop.Outcome> measure(
      Path home, int firstPort, int nodes, String scheme, List<Integer> counts, double seconds)
      throws IOException, InterruptedException {
    var results = new HashMap<Integer, ClosedLoop.Outcome>();
    var members = new ArrayList<Member>();
    for (int i = 0; i < nodes; i++) {
      members.add(new Member(List.of(), "127.0.0.1", firstPort + i, firstPort + nodes + i));
    }
    try (var cluster =
        start(Files.createDirectory(home.resolve("etcd-" + scheme)), members, scheme)) {
      int entry = (cluster.leader() + 1) % nodes;
      // Warm up the client.
      var _ = ClosedLoop.run(cluster.writers(entry, BenchAdminClient.CALLS_MAX), seconds);
      for (int count : counts.reversed()) {
        results.put(count, ClosedLoop.run(cluster.writers(entry, count), seconds));
      }
    }
    return results;
  }

  /// Starts a cluster, and waits until every member accepts writes. The other methods identify a
  /// member by its index in `members`.
  ///
  /// @param scheme `https` for TLS between the members, or `http`
  public static EtcdCluster start(Path home, List<Member> members, String scheme)
      throws IOException, InterruptedException {
    var cluster = new EtcdCluster(home, members, scheme);
    try {
      for (int i = 0; i < members.size(); i++) {
        cluster.processes.add(cluster.launch(i));
      }
      for (int i = 0; i < members.size(); i++) {
        cluster.awaitWrite(i);
      }
      return cluster;
    } catch (IOException | InterruptedException | RuntimeException e) {
      cluster.close();
      throw e;
    }
  }

  private PeerProcess launch(int index) throws IOException {
    var all =
        IntStream.range(0, members.size())
            .mapToObj(i -> "n" + i + "=" + peerUrl(i))
            .collect(Collectors.joining(","));
    Member member = members.get(index);
    var clientUrl = "http://" + member.host() + ":" + member.clientPort();
    var command = new ArrayList<>(member.wrapper());
    command.addAll(
        List.of(
            ETCD.path(),
            "--name=n" + index,
            "--data-dir=" + home.resolve("n" + index),
            "--listen-client-urls=" + clientUrl,
            "--advertise-client-urls=" + clientUrl,
            "--listen-peer-urls=" + peerUrl(index),
            "--initial-advertise-peer-urls=" + peerUrl(index),
            "--initial-cluster=" + all,
            "--peer-auto-tls=" + scheme.equals("https")));
    return PeerProcess.start(home.resolve("log" + index), command);
  }

  private String peerUrl(int index) {
    return scheme + "://" + members.get(index).host() + ":" + members.get(index).peerPort();
  }

  private void awaitWrite(int index) throws IOException, InterruptedException {
    processes.get(index).await(() -> writers(index, 1).getFirst().edit(1));
  }

  /// Returns the index of the leader. All members must be running.
  public int leader() throws IOException {
    for (int i = 0; i < members.size(); i++) {
      var status = call(connect(i), STATUS, UnknownFieldSet.newBuilder(), BenchCluster.TIMEOUT);
      var header =
          UnknownFieldSet.parseFrom(
              status.getField(STATUS_HEADER).getLengthDelimitedList().getFirst());
      var self = header.getField(HEADER_MEMBER).getVarintList();
      if (self.equals(status.getField(STATUS_LEADER).getVarintList())) {
        return i;
      }
    }
    throw new IOException("no member of the etcd cluster is the leader");
  }

  public void kill(int index) throws InterruptedException {
    processes.get(index).process().destroyForcibly().waitFor();
  }

  /// Starts a killed member, and waits until it accepts writes.
  public void restart(int index) throws IOException, InterruptedException {
    processes.set(index, launch(index));
    awaitWrite(index);
  }

  public void freeze(int index) throws IOException, InterruptedException {
    ExternalCommand.run("kill", "-STOP", "" + processes.get(index).process().pid());
  }

  /// Resumes a frozen member, and waits until it accepts writes.
  public void thaw(int index) throws IOException, InterruptedException {
    ExternalCommand.run("kill", "-CONT", "" + processes.get(index).process().pid());
    awaitWrite(index);
  }

  /// Returns a thread-safe action that writes one key at a member, without retries.
  public IoAction putAt(int index, Duration timeout) {
    var channel = connect(index);
    return () -> call(channel, PUT, put("key", "value"), timeout);
  }

  private ManagedChannel connect(int index) {
    channels.add(
        NettyChannelBuilder.forAddress(members.get(index).host(), members.get(index).clientPort())
            .usePlaintext()
            .disableRetry()
            .build());
    return channels.getLast();
  }

  private List<ClosedLoop.Writer> writers(int index, int count) {
    var writers = new ArrayList<ClosedLoop.Writer>();
    for (int i = 0; i < count; i++) {
      var channel = i % BenchAdminClient.CALLS_MAX == 0 ? connect(index) : channels.getLast();
      var prefix = "commit.test/w" + i + "-";
      writers.add(number -> {
        var request = put(prefix + number % KEYS, "60 A " + number);
        long startNanos = System.nanoTime();
        var _ = call(channel, PUT, request, BenchCluster.TIMEOUT);
        return System.nanoTime() - startNanos;
      });
    }
    return writers;
  }

  private static UnknownFieldSet.Builder put(String key, String value) {
    return UnknownFieldSet.newBuilder()
        .addField(PUT_KEY, text(key))
        .addField(PUT_VALUE, text(value));
  }

  private static UnknownFieldSet.Field text(String value) {
    return UnknownFieldSet.Field.newBuilder()
        .addLengthDelimited(ByteString.copyFromUtf8(value))
        .build();
  }

  private static UnknownFieldSet call(
      ManagedChannel channel,
      MethodDescriptor<Empty, Empty> method,
      UnknownFieldSet.Builder fields,
      Duration timeout)
      throws IOException {
    try {
      var request = Empty.newBuilder().setUnknownFields(fields.build()).build();
      return ClientCalls.blockingUnaryCall(
              channel, method, CallOptions.DEFAULT.withDeadlineAfter(timeout), request)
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
    processes.forEach(member -> member.process().destroyForcibly().onExit().join());
  }
}
