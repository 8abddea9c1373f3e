package io.swarmdns.peer.channel;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import io.netty.handler.ssl.SslContext;
import io.swarmdns.peer.identity.CertifiedSubject;
import io.swarmdns.peer.identity.ClusterTrust;
import io.swarmdns.peer.identity.HostPort;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLException;

/// Caches the gRPC channels from this node to its peers. All callers share one channel per peer. A
/// channel that is opened for a node name connects only if the server's certificate contains that
/// name. Response callbacks run on the connection's event loop thread and must not block.
/// Thread-safe.
public final class PeerChannels implements AutoCloseable {
  /// The maximum number of channels. The limit is higher than the number of nodes in a cluster,
  /// because peer discovery opens channels to additional addresses.
  public static final int CHANNELS_MAX = 512;

  private static final int CONNECT_MAX_MILLIS = 3000;
  private static final long IDLE_MINUTES = 10;
  private static final Duration RECONNECT_PAUSE = Duration.ofMillis(500);

  /// @param name the expected node name, or empty to accept any node at the address
  private record Target(Optional<String> name, HostPort address) {}

  private final SslContext tls;
  private final UnaryOperator<NettyChannelBuilder> setup;
  private final Map<Target, ManagedChannel> channels = new HashMap<>();
  private final Map<ManagedChannel, Long> reconnectNanos = new WeakHashMap<>();
  private boolean closed;

  public PeerChannels(ClusterTrust trust) throws SSLException {
    this(
        ChannelTls.client(trust.keyManager(), trust.trustNodes()),
        builder -> builder.intercept(new RecoveryInterceptor(trust)));
  }

  /// @param setup configures the event loop group and the interceptors of each channel
  PeerChannels(SslContext tls, UnaryOperator<NettyChannelBuilder> setup) {
    this.tls = tls;
    this.setup = setup;
  }

  /// Returns the channel to a node, creating it if necessary. The channel connects on first use. It
  /// is shared, so the caller must not shut it down.
  ///
  /// @throws IllegalStateException if the channel limit is reached or this object is closed
  public ManagedChannel toNode(String name, HostPort address) {
    return channel(new Target(Optional.of(name), address));
  }

  /// Returns a channel that accepts any node of this cluster at the address.
  public ManagedChannel toAnyNode(HostPort address) {
    return channel(new Target(Optional.empty(), address));
  }

  private ManagedChannel channel(Target peer) {
    var channel = cachedChannel(peer);
    if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE && isReconnectDue(channel)) {
      // After a long outage, gRPC would delay the next connection attempt by up to two minutes.
      channel.resetConnectBackoff();
    }
    return channel;
  }

  /// Limits the attempts, because all waiting changes keep calling a leader that has just failed.
  private synchronized boolean isReconnectDue(ManagedChannel channel) {
    long now = System.nanoTime();
    var last = reconnectNanos.get(channel);
    if (last != null && now - last < RECONNECT_PAUSE.toNanos()) {
      return false;
    }
    reconnectNanos.put(channel, now);
    return true;
  }

  private synchronized ManagedChannel cachedChannel(Target peer) {
    if (closed) {
      throw new IllegalStateException("the connections to peers have been closed");
    }
    ManagedChannel known = channels.get(peer);
    if (known != null) {
      return known;
    }
    if (channels.size() >= CHANNELS_MAX) {
      throw new IllegalStateException(
          "cannot open more than " + CHANNELS_MAX + " connections to peers");
    }
    ManagedChannel made = open(peer);
    channels.put(peer, made);
    return made;
  }

  private ManagedChannel open(Target peer) {
    String tlsName = peer.name().map(CertifiedSubject::tlsNameOfNode).orElse(ClusterTrust.ANY_NODE);
    var builder = PeerNameResolver.channelTo(peer.address());
    return setup
        .apply(builder)
        .overrideAuthority(tlsName)
        .sslContext(tls)
        .disableRetry()
        .directExecutor()
        .maxInboundMessageSize(ServerLimits.MESSAGE_MAX_BYTES)
        .maxInboundMetadataSize(ServerLimits.HEADERS_MAX_BYTES)
        .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MAX_MILLIS)
        .keepAliveTime(ServerLimits.KEEPALIVE.toMillis(), TimeUnit.MILLISECONDS)
        .keepAliveTimeout(ServerLimits.KEEPALIVE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        .idleTimeout(IDLE_MINUTES, TimeUnit.MINUTES)
        .build();
  }

  /// Closes the channels to all addresses of a node, because the node has left or was revoked.
  public void disconnect(String name) {
    disconnectIf(peer -> peer.name().equals(Optional.of(name)));
  }

  /// Closes the channel to one address. An empty name selects the channel from [#toAnyNode].
  public void disconnect(Optional<String> name, HostPort address) {
    disconnectIf(peer -> peer.equals(new Target(name, address)));
  }

  private synchronized void disconnectIf(Predicate<Target> which) {
    channels
        .entrySet()
        .removeIf(entry -> {
          boolean gone = which.test(entry.getKey());
          if (gone) {
            entry.getValue().shutdownNow();
          }
          return gone;
        });
  }

  @Override
  public synchronized void close() {
    closed = true;
    channels.values().forEach(ManagedChannel::shutdownNow);
    channels.clear();
  }
}
