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
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Resolves a peer's host name for gRPC with the [HostResolver], so that nodes can connect to each
/// other while DNS fails. The fields are confined to the channel's synchronization context.
public final class PeerNameResolver extends NameResolver {
  private final HostPort peer;
  private final SynchronizationContext context;
  private @Nullable Listener2 listener;
  private boolean isResolving;

  private PeerNameResolver(HostPort peer, SynchronizationContext context) {
    this.peer = peer;
    this.context = context;
  }

  /// Begins a channel to any port of another node.
  @SuppressWarnings("deprecation") // The replacement registers a resolver for the whole JVM.
  public static NettyChannelBuilder channelTo(HostPort peer) {
    var builder = NettyChannelBuilder.forAddress(peer.host(), peer.port());
    boolean isName = HostResolver.literal(peer.host()).isEmpty();
    return isName ? builder.nameResolverFactory(new PeerFactory(peer)) : builder;
  }

  private static final class PeerFactory extends NameResolver.Factory {
    private final HostPort peer;

    PeerFactory(HostPort peer) {
      this.peer = peer;
    }

    @Override
    public NameResolver newNameResolver(URI target, Args args) {
      return new PeerNameResolver(peer, args.getSynchronizationContext());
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
      var addresses = addresses(HostResolver.SYSTEM.resolve(peer.host()));
      context.execute(() -> deliver(addresses));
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

  private void deliver(StatusOr<List<EquivalentAddressGroup>> addresses) {
    isResolving = false;
    if (listener != null) {
      var _ =
          listener.onResult2(ResolutionResult.newBuilder().setAddressesOrError(addresses).build());
    }
  }

  @Override
  public void shutdown() {
    listener = null;
  }
}
