package io.swarmdns.peer.channel;

import io.grpc.Attributes;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.ServerTransportFilter;
import io.grpc.netty.NettyServerBuilder;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PeerNameResolverTest {
  private static final String PEER = "ns2.example.org";
  private static final InetAddress FORMER = InetAddress.ofLiteral("127.0.0.2");
  private static final InetAddress CURRENT = InetAddress.ofLiteral("127.0.0.3");

  private final Map<String, InetAddress> dns = new ConcurrentHashMap<>();
  private final Set<InetAddress> connected = ConcurrentHashMap.newKeySet();
  private final List<Server> servers = new ArrayList<>();

  @AfterEach
  void stopServers() {
    servers.forEach(Server::shutdownNow);
  }

  @Test
  void aChannelLeavesAnotherNodeAtTheLastAddressOnceTheNameResolves() throws Exception {
    int port = FreePort.choose();
    listen(FORMER, port);
    listen(CURRENT, port);
    var resolver = new HostResolver(this::lookUp, HostResolver.Timeouts.DEFAULT);
    resolver.remember(PEER, List.of(FORMER));
    var channel =
        PeerNameResolver.channelTo(new HostPort(PEER, port), resolver).usePlaintext().build();
    try {
      awaitConnection(channel, FORMER);
      dns.put(PEER, CURRENT);
      awaitConnection(channel, CURRENT);
    } finally {
      channel.shutdownNow();
    }
  }

  private void awaitConnection(ManagedChannel channel, InetAddress address) throws Exception {
    Poll.until(
        "the channel connects to " + address,
        () -> channel.getState(true) == ConnectivityState.READY && connected.contains(address));
  }

  private List<InetAddress> lookUp(String host) throws UnknownHostException {
    var address = dns.get(host);
    if (address == null) {
      throw new UnknownHostException(host);
    }
    return List.of(address);
  }

  private void listen(InetAddress address, int port) throws IOException {
    var recorder =
        new ServerTransportFilter() {
          @Override
          public Attributes transportReady(Attributes attributes) {
            connected.add(address);
            return attributes;
          }
        };
    var builder = NettyServerBuilder.forAddress(new InetSocketAddress(address, port));
    servers.add(builder.addTransportFilter(recorder).build().start());
  }
}
