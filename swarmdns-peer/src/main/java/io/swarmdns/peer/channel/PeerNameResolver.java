package io.swarmdns.peer.channel;

import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.grpc.SynchronizationContext;
import io.grpc.netty.NettyChannelBuilder;
import io.swarmdns.peer.identity.HostPort;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;

/// Resolves a peer's host name for gRPC with the [HostResolver], so that nodes can connect to each
/// other while DNS fails. The fields are confined to the channel's synchronization context.
public final class PeerNameResolver extends NameResolver {
  private static final Duration FALLBACK_REFRESH = Duration.ofSeconds(1);

  private final HostPort peer;
  private final HostResolver resolver;
  private final SynchronizationContext context;
  private final ScheduledExecutorService timer;
  private SynchronizationContext.@Nullable ScheduledHandle nextRefresh;
  private @Nullable Listener2 listener;
  private boolean isResolving;

  private PeerNameResolver(HostPort peer, HostResolver resolver, Args args) {
    this.peer = peer;
    this.resolver = resolver;
    context = args.getSynchronizationContext();
    timer = args.getScheduledExecutorService();
  }

  /// Begins a channel to any port of another node.
  public static NettyChannelBuilder channelTo(HostPort peer) {
    return channelTo(peer, HostResolver.SYSTEM);
  }

  @SuppressWarnings("deprecation") // The replacement registers a resolver for the whole JVM.
  static NettyChannelBuilder channelTo(HostPort peer, HostResolver resolver) {
    var builder = NettyChannelBuilder.forAddress(peer.host(), peer.port());
    boolean isName = HostResolver.literal(peer.host()).isEmpty();
    return isName ? builder.nameResolverFactory(new PeerFactory(peer, resolver)) : builder;
  }

  private static final class PeerFactory extends NameResolver.Factory {
    private final HostPort peer;
    private final HostResolver resolver;

    PeerFactory(HostPort peer, HostResolver resolver) {
      this.peer = peer;
      this.resolver = resolver;
    }

    @Override
    public NameResolver newNameResolver(URI target, Args args) {
      return new PeerNameResolver(peer, resolver, args);
    }

    @Override
    public String getDefaultScheme() {
      return "dns";
    }
  }

  @Override
  public String getServiceAuthority() {
    return peer.toString();
  }

  @Override
  public void start(Listener2 started) {
    listener = started;
    refresh();
  }

  @Override
  public void refresh() {
    if (isResolving) {
      return;
    }
    isResolving = true;
    Thread.startVirtualThread(() -> {
      var result = resolver.resolve(peer.host());
      context.execute(() -> deliver(result));
    });
  }

  private StatusOr<List<EquivalentAddressGroup>> addresses(HostResolver.Result result) {
    if (result.addresses().isEmpty()) {
      var cause = new UnknownHostException(peer.host() + ": " + result.failure().orElse(""));
      return StatusOr.fromStatus(
          Status.UNAVAILABLE
              .withDescription("Unable to resolve host " + peer.host())
              .withCause(cause));
    }
    var groups = new ArrayList<EquivalentAddressGroup>();
    for (var address : result.addresses()) {
      groups.add(new EquivalentAddressGroup(new InetSocketAddress(address, peer.port())));
    }
    return StatusOr.fromValue(groups);
  }

  private void deliver(HostResolver.Result result) {
    isResolving = false;
    var receiver = listener;
    if (receiver == null) {
      return;
    }
    cancelRefresh();
    // The last resolved address may now belong to another node, as after a restart of containers.
    // gRPC would keep that connection, because it resolves a name again only after a failure.
    if (result.failure().isPresent() && !result.addresses().isEmpty()) {
      nextRefresh = context.schedule(this::refresh, FALLBACK_REFRESH, timer);
    }
    var resolution = ResolutionResult.newBuilder().setAddressesOrError(addresses(result));
    var _ = receiver.onResult2(resolution.build());
  }

  private void cancelRefresh() {
    if (nextRefresh != null) {
      nextRefresh.cancel();
    }
  }

  @Override
  public void shutdown() {
    listener = null;
    cancelRefresh();
  }
}
