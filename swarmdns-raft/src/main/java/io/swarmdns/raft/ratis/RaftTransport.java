package io.swarmdns.raft.ratis;

import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.netty.handler.ssl.SslContext;
import io.swarmdns.peer.channel.CallExecutors;
import io.swarmdns.peer.channel.ChannelTls;
import io.swarmdns.peer.channel.EventLoops;
import io.swarmdns.peer.channel.PortBinder;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.WeakReference;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The network layer of one Ratis server: the [RaftService] on the log port, and a [Replicator] for
/// each follower. Thread-safe.
///
/// This transport replaces the `ratis-grpc` module, which needs a second copy of gRPC and Netty.
/// That module also cannot follow address changes, holds every snapshot chunk for 24 s, and can
/// abort a snapshot transfer if a response arrives very quickly.
public final class RaftTransport implements ServerFactory, RaftServerRpc {
  private static final Logger LOG = LoggerFactory.getLogger(RaftTransport.class);

  /// The HTTP/2 flow control window. A fixed size avoids the pings with which gRPC would tune it.
  static final int FLOW_WINDOW_BYTES = 1 << 20;

  /// The server pings a connection that is silent for this long. The pings keep the state in
  /// firewalls, and close dead connections. Clients rely on request timeouts instead, because
  /// earlier releases reject frequent pings.
  private static final Duration KEEPALIVE = Duration.ofSeconds(20);

  private final RatisLogOptions options;
  private final RaftConnections connections;
  private final GroupAccess groups;
  private final ElectionGuard votes;
  private final FollowerQuorum quorum;
  private final WriteMonitor writes;
  private final EventLoops loops;
  private final ExecutorService blockingCalls;
  private final SslContext tls;
  private final List<ServerServiceDefinition> services = new CopyOnWriteArrayList<>();
  private final Map<RaftPeerId, WeakReference<Replicator>> replicators = new ConcurrentHashMap<>();
  private volatile Optional<PortBinder.Port<Server>> port = Optional.empty();

  /// The RPC type that selects this transport. Ratis loads the type by its name, which must be its
  /// class name.
  public static final class Type implements RpcType {
    @Override
    public String name() {
      return getClass().getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
      return parameters.getNonNull(name(), RaftTransport.class);
    }
  }

  /// The transport takes ownership of the connections.
  RaftTransport(
      RatisLogOptions options,
      RaftConnections connections,
      GroupAccess groups,
      ElectionGuard votes,
      FollowerQuorum quorum,
      WriteMonitor writes)
      throws SSLException {
    this.options = options;
    this.connections = connections;
    this.groups = groups;
    this.votes = votes;
    this.quorum = quorum;
    this.writes = writes;
    loops = new EventLoops(options.peerId() + "-log-in", 2);
    blockingCalls =
        Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name(options.peerId() + "-log-call").factory());
    tls = ChannelTls.peerServer(options.keys(), options.trust());
  }

  /// Returns the server parameters in which [Type] finds this transport.
  Parameters parameters() {
    var parameters = new Parameters();
    parameters.put(getRpcType().name(), this, RaftTransport.class);
    return parameters;
  }

  @Override
  public RpcType getRpcType() {
    return new Type();
  }

  @Override
  public RaftServerRpc newRaftServerRpc(RaftServer server) {
    var service = new RaftService(server, options.access(), groups, votes, quorum);
    services.addAll(service.definitions());
    options.heartbeats().map(service::definition).ifPresent(services::add);
    return this;
  }

  /// If a leader is elected during a promotion or demotion, Ratis creates two appenders for the
  /// affected member. It would then detect the duplicate, and remain a leader that does no work.
  /// The first appender is therefore superseded.
  @Override
  public LogAppender newLogAppender(
      RaftServer.Division server, LeaderState state, FollowerInfo follower) {
    var replicator =
        new Replicator(
            server, state, follower, connections.add(follower.getPeer()), quorum, writes, options);
    Optional.ofNullable(replicators.put(follower.getId(), new WeakReference<>(replicator)))
        .map(WeakReference::get)
        .ifPresent(Replicator::supersede);
    return replicator;
  }

  @Override
  public void start() {
    try {
      port = Optional.of(options.binder().bind(options.port(), this::listen));
    } catch (IOException e) {
      // After an IOException, Ratis would consider itself unstarted, and never close its log.
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  private Server listen(InetSocketAddress address) throws IOException {
    return loops
        .configure(NettyServerBuilder.forAddress(address))
        .sslContext(tls)
        .intercept(options.interceptor())
        .directExecutor()
        .callExecutor(new CallExecutors(blockingCalls))
        .maxInboundMessageSize(2 * RatisSettings.APPEND_BYTES_MAX)
        .keepAliveTime(KEEPALIVE.toMillis(), TimeUnit.MILLISECONDS)
        .flowControlWindow(FLOW_WINDOW_BYTES)
        .addServices(services)
        .build()
        .start();
  }

  @Override
  public InetSocketAddress getInetSocketAddress() {
    return new InetSocketAddress(options.port());
  }

  @Override
  public void addRaftPeers(Collection<RaftPeer> peers) {
    peers.forEach(connections::add);
  }

  @Override
  public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
    return votes.requestVote(request, this::sendVoteRequest);
  }

  /// Retries once, because a connection between followers is idle, and may have ended unnoticed.
  private RequestVoteReplyProto sendVoteRequest(RequestVoteRequestProto request)
      throws IOException {
    try {
      return connections.call(RaftMethods.VOTE, request.getServerRequest(), request);
    } catch (IOException e) {
      if (Status.fromThrowable(e).getCode() != Status.Code.UNAVAILABLE) {
        throw e;
      }
      return connections.call(RaftMethods.VOTE, request.getServerRequest(), request);
    }
  }

  /// Reports a failure as a rejection, so that the leadership transfer times out. After a prompt
  /// exception, Ratis would never end the transfer, and would reject all entries (RATIS-2834).
  @Override
  public StartLeaderElectionReplyProto startLeaderElection(
      StartLeaderElectionRequestProto request) {
    var header = request.getServerRequest();
    try {
      // If the log is incomplete, Ratis repeats the request after the next acknowledgement.
      if (votes.isLogComplete(request.getLeaderLastEntry().getIndex())) {
        return connections.call(RaftMethods.START_ELECTION, header, request);
      }
    } catch (IOException | RuntimeException e) {
      LOG.info(
          "cannot transfer leadership to {}: {}",
          header.getReplyId().toStringUtf8(),
          ExceptionText.of(e));
    }
    return StartLeaderElectionReplyProto.getDefaultInstance();
  }

  @Override
  public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) {
    throw new UnsupportedOperationException("only Replicator sends entries");
  }

  @Override
  public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) {
    throw new UnsupportedOperationException("only Replicator sends snapshots");
  }

  /// Does nothing, because [RaftConnections] replaces failed connections.
  @Override
  public void handleException(RaftPeerId peer, Exception failure, boolean reconnect) {}

  @Override
  public void close() {
    var server = port.flatMap(PortBinder.Port::release);
    try (connections) {
      if (server.isPresent()) {
        server
            .get()
            .shutdownNow()
            .awaitTermination(options.timing().requestTimeout().toMillis(), TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    loops.closeAndWait();
    blockingCalls.shutdown();
  }
}
