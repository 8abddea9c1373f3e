package io.swarmdns.transport;

import static io.swarmdns.transport.UdpContract.address;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.transport.core.IoTransport;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Verifies that a query's local address is the one to which the client sent the query.
final class LocalAddressTest {
  private final FakeRelay relay = new FakeRelay();

  @ParameterizedTest
  @CsvSource({
    "NATIVE, 0.0.0.0, 127.0.0.7",
    "NATIVE, 127.0.0.7, 127.0.0.7",
    "NETTY, 0.0.0.0, 127.0.0.1",
    "NIO, 127.0.0.7, 127.0.0.7"
  })
  void udpAndTcpReportTheDestination(IoTransport io, String bound, String destination)
      throws Exception {
    var options = TestFrontends.on(address(bound, 0)).withTransport(io).withEventLoops(1);
    var local = InetAddress.ofLiteral(destination);
    try (var frontends =
            options.start(Engines::withRemoteZones, relay, Engines::recordLoopFailure);
        var udp = new DatagramSocket(address("127.0.0.2", 0));
        var tcp = new Socket()) {
      byte[] query = Queries.query(1);
      int udpPort = portFor(local, frontends.udpAddresses());
      udp.send(new DatagramPacket(query, query.length, local, udpPort));
      assertNextQueryWasSentTo(local);

      tcp.bind(address("127.0.0.2", 0));
      tcp.connect(address(destination, portFor(local, frontends.tcpAddresses())));
      tcp.getOutputStream().write(Queries.framed(2));
      assertNextQueryWasSentTo(local);
    }
  }

  private static int portFor(InetAddress local, List<InetSocketAddress> listeners) {
    return listeners.stream()
        .filter(it -> it.getAddress().isAnyLocalAddress() || it.getAddress().equals(local))
        .findFirst()
        .orElseThrow()
        .getPort();
  }

  private void assertNextQueryWasSentTo(InetAddress local) throws InterruptedException {
    var pending = relay.next();
    pending.answer();
    assertEquals(InetAddress.ofLiteral("127.0.0.2"), pending.exchange().client().address());
    assertEquals(local, pending.exchange().client().localAddress());
    assertEquals(Optional.of(""), pending.exchange().view());
  }
}
