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
public record PrimaryLine(
    TransferLimits limits, Sockets sockets, InstantSource clock, RandomGenerator random) {
  /// Enough for the system to try three times.
  private static final Duration CONNECT_MAX = Duration.ofSeconds(10);

  public long nowSeconds() {
    return clock.millis() / 1_000;
  }

  public PrimaryLine within(TransferLimits others) {
    return new PrimaryLine(others, sockets, clock, random);
  }

  public int newId() {
    return random.nextInt(1 << 16);
  }

  /// Sends the question of a leader that cannot reach the primary itself.
  public AnswerStream send(DetourQuestion question) throws IOException {
    var trust =
        Optional.of(question.getTrust()).filter(_ -> question.hasTrust()).map(PrimaryTrust::of);
    return send(
        new Primary(ServerAddress.parse(question.getAddress()), Optional.empty(), trust),
        question.getMessage().toByteArray());
  }

  /// Connects, by TLS if the primary must prove who it is, and asks.
  AnswerStream send(Primary primary, byte[] query) throws IOException {
    if (primary.detour().isPresent()) {
      return new DetourAnswer(primary.detour().get(), primary, query);
    }
    return new SocketAnswer(sendFromHere(primary, query));
  }

  /// The same on a connection of this node's own.
  public Socket sendFromHere(Primary primary, byte[] query) throws IOException {
    var socket = sockets.connect(primary.address(), connectMax());
    try {
      if (primary.trust().isPresent()) {
        socket = primary.trust().get().secure(socket, limits.answer());
      }
      StreamedMessage.send(socket, query);
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  private Duration connectMax() {
    return CONNECT_MAX.compareTo(limits.answer()) < 0 ? CONNECT_MAX : limits.answer();
  }

  public DatagramSocket datagrams(Primary primary) throws IOException {
    return sockets.datagrams(primary.address());
  }
}
