package io.swarmdns.raft.ratis;

import io.grpc.CallOptions;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslContext;
import io.swarmdns.peer.channel.ChannelTls;
import io.swarmdns.peer.channel.EventLoops;
import io.swarmdns.peer.channel.PeerNameResolver;
import io.swarmdns.peer.channel.RecoveryInterceptor;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.AlreadyExistsException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The outgoing connections of one replicated log, by peer ID. Thread-safe.
final class RaftConnections implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RaftConnections.class);

  private final SslContext tls;
  private final RecoveryInterceptor interceptor;
  private final Duration timeout;
  private final EventLoops loops;
  private final Map<RaftPeerId, Peer> peers = new ConcurrentHashMap<>();
  private volatile boolean isClosed;

  /// The purposes of the two connections to a peer. Each is opened on first use.
  enum Purpose {
    REQUESTS,
    /// Carries the heartbeats that would otherwise be queued behind a large request.
    HEARTBEATS
  }

  RaftConnections(RatisLogOptions options) throws SSLException {
    tls = ChannelTls.client(options.keys(), options.trust());
    interceptor = options.interceptor();
    timeout = options.timing().requestTimeout();
    loops = new EventLoops(options.peerId() + "-log-out", 2);
  }

  /// Registers a peer from a Raft configuration. A known peer keeps its address, which may be
  /// newer.
  Peer add(RaftPeer peer) {
    return peers.computeIfAbsent(peer.getId(), _ -> new Peer(peer.getAddress()));
  }

  /// Sets a peer's current address. Does not block.
  void update(LogMember member) {
    var peer = RatisPeers.peer(member);
    if (add(peer).moveTo(peer.getAddress())) {
      LOG.info("node {} has a new address for replication: {}", peer.getId(), peer.getAddress());
    }
  }

  /// Opens the connection to a peer unless it is open, so that a later call needs no TLS handshake.
  /// Does not block.
  void connect(RaftPeer peer) {
    try {
      var _ = add(peer).retryingChannel().getState(true);
    } catch (IOException _) {
      // The log has been closed.
    }
  }

  /// Starts a unary call to the recipient that the request's header names.
  <Q, R> CompletableFuture<R> start(
      MethodDescriptor<Q, R> method, RaftRpcRequestProto header, Q request) throws IOException {
    var id = RaftPeerId.valueOf(header.getReplyId());
    var peer = peers.get(id);
    if (peer == null) {
      throw new IOException("the address of " + id + " is unknown");
    }
    var channel = peer.retryingChannel();
    var response =
        ClientCalls.futureUnaryCall(
            channel.newCall(method, CallOptions.DEFAULT.withDeadlineAfter(timeout)), request);
    var result = new CompletableFuture<R>();
    response.addListener(
        () -> {
          if (hasTimedOut(response)) {
            peer.disconnect(channel);
          }
          if (response.state() == Future.State.SUCCESS) {
            result.complete(response.resultNow());
          } else {
            result.completeExceptionally(response.exceptionNow());
          }
        },
        Runnable::run);
    return result;
  }

  /// Makes a unary call, and waits for the response. The call outlives an interrupted caller,
  /// because an election ends before its requests time out.
  <Q, R> R call(MethodDescriptor<Q, R> method, RaftRpcRequestProto header, Q request)
      throws IOException {
    var response = start(method, header, request);
    try {
      return response.get(
          2 * timeout.toMillis(),
          TimeUnit.MILLISECONDS); // Once closed, the event loop delivers no result.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(
          "interrupted while waiting for " + header.getReplyId().toStringUtf8(), e);
    } catch (ExecutionException | TimeoutException e) {
      var trailers = Status.trailersFromThrowable(e);
      if (trailers != null
          && AlreadyExistsException.class
              .getName()
              .equals(trailers.get(RaftMethods.EXCEPTION_TYPE))) {
        throw new AlreadyExistsException(e.getMessage());
      }
      throw new IOException(ExceptionText.of(e), e);
    }
  }

  private static boolean hasTimedOut(Future<?> response) {
    return response.state() == Future.State.FAILED
        && Status.fromThrowable(response.exceptionNow()).getCode() == Status.Code.DEADLINE_EXCEEDED;
  }

  @Override
  public void close() {
    isClosed = true;
    peers.values().forEach(Peer::disconnect);
    loops.close();
  }

  /// The connections to one peer.
  final class Peer {
    private final Map<Purpose, ManagedChannel> channels = new EnumMap<>(Purpose.class);
    private @Nullable EventLoop loop;
    private String address;

    private Peer(String address) {
      this.address = address;
    }

    /// Returns the thread that runs the callbacks of all calls to this peer.
    synchronized EventLoop loop() {
      if (loop == null) {
        loop = loops.next();
      }
      return loop;
    }

    synchronized ManagedChannel channel(Purpose purpose) throws IOException {
      if (isClosed) {
        throw new IOException("the replicated log is closed");
      }
      return channels.computeIfAbsent(purpose, _ -> open(loop()));
    }

    /// Returns the channel for requests, which after a failure would otherwise reject calls without
    /// a new connection attempt.
    private ManagedChannel retryingChannel() throws IOException {
      var channel = channel(Purpose.REQUESTS);
      if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
        channel.enterIdle();
      }
      return channel;
    }

    /// Opens a connection that the caller must close.
    synchronized ManagedChannel open(EventLoop thread) {
      var builder =
          HostPort.parse(address)
              .map(PeerNameResolver::channelTo)
              .orElseGet(
                  () -> NettyChannelBuilder.forTarget(address)); // a standalone node's port is 0
      return EventLoops.configure(builder, thread)
          .executor(thread)
          .sslContext(tls)
          .intercept(interceptor)
          .proxyDetector(_ -> null)
          .disableRetry()
          .flowControlWindow(RaftTransport.FLOW_WINDOW_BYTES)
          .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) timeout.toMillis())
          .build();
    }

    private synchronized boolean moveTo(String newAddress) {
      if (address.equals(newAddress)) {
        return false;
      }
      address = newAddress;
      disconnect();
      return true;
    }

    /// Closes one connection, which a firewall may have dropped silently. TCP would retransmit for
    /// minutes.
    private synchronized void disconnect(ManagedChannel channel) {
      channels.values().remove(channel);
      channel.shutdownNow();
    }

    /// Closes the connections, which fails their calls. The next call connects again.
    synchronized void disconnect() {
      channels.values().forEach(ManagedChannel::shutdownNow);
      channels.clear();
    }
  }
}
