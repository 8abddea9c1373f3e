package io.swarmdns.authority.client;

import io.swarmdns.proto.DetourQuestion;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Socket;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// How this node asks primaries.
///
/// @param random numbers questions: nobody else may know them
public record DnsClient(
    TransferLimits limits, ClientSockets sockets, InstantSource clock, RandomGenerator random) {
  /// Enough for the system to try three times.
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

  public long nowSeconds() {
    return clock.millis() / 1_000;
  }

  public DnsClient withLimits(TransferLimits others) {
    return new DnsClient(others, sockets, clock, random);
  }

  public int newId() {
    return random.nextInt(1 << 16);
  }

  /// Sends the question of a leader that cannot reach the primary itself.
  public DnsResponseStream send(DetourQuestion question) throws IOException {
    var trust =
        Optional.of(question.getTrust())
            .filter(_ -> question.hasTrust())
            .map(XotAuthentication::of);
    return send(
        new PrimaryServer(ServerAddress.parse(question.getAddress()), Optional.empty(), trust),
        question.getMessage().toByteArray());
  }

  /// Connects, by TLS if the primary must prove who it is, and asks.
  DnsResponseStream send(PrimaryServer primary, byte[] query) throws IOException {
    if (primary.proxy().isPresent()) {
      return new ProxiedResponseStream(primary.proxy().get(), primary, query);
    }
    return new SocketResponseStream(sendDirect(primary, query));
  }

  /// The same on a connection of this node's own.
  public Socket sendDirect(PrimaryServer primary, byte[] query) throws IOException {
    var socket = sockets.connect(primary.address(), connectTimeout());
    try {
      if (primary.tlsAuth().isPresent()) {
        socket = primary.tlsAuth().get().handshake(socket, limits.responseTimeout());
      }
      TcpFraming.send(socket, query);
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  private Duration connectTimeout() {
    return CONNECT_TIMEOUT.compareTo(limits.responseTimeout()) < 0
        ? CONNECT_TIMEOUT
        : limits.responseTimeout();
  }

  public DatagramSocket openUdp(PrimaryServer primary) throws IOException {
    return sockets.openUdp(primary.address());
  }
}
