package io.swarmdns.authority.notify;

import io.swarmdns.authority.client.ClientSockets;
import io.swarmdns.authority.client.QueryBuilder;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.client.TcpFraming;
import io.swarmdns.authority.tsig.TsigSession;
import io.swarmdns.authority.tsig.TsigSession.TsigException;
import io.swarmdns.authority.tsig.TsigSharedKey;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.RRsetData;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.PortUnreachableException;
import java.net.SocketTimeoutException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;

/// Sends messages to secondaries, by UDP if that will do, each from a port of its own, and waits
/// for the answer. Thread-safe.
///
/// @param keys of the swarm, by name
public record NotifyClient(
    Function<DomainName, Optional<TsigSharedKey>> keys,
    ClientSockets sockets,
    InstantSource clock,
    SecureRandom random) {
  private static final int TIMEOUT_MILLIS = 3_000;
  private static final int RESPONSE_BYTES_MAX = 4_096;

  /// Tells a secondary that a zone has changed, or asks which serial it has. Blocks.
  ///
  /// @param soa the zone's
  public SecondaryReply send(
      SecondaryServer server, NotifyAction step, DomainName zone, RRsetData soa, int serial) {
    int id = random.nextInt(1 << 16);
    byte[] message =
        switch (step) {
          case TELL -> NotifyMessage.notify(id, zone, soa, serial);
          case ASK -> QueryBuilder.soa(id, zone);
        };
    var name = server.options().key();
    var key = name.flatMap(keys);
    if (name.isPresent() && key.isEmpty()) {
      return new SecondaryReply.NoResponse("is not asked: this cluster has no key " + name.get());
    }
    var reply = exchangeUdp(server.address(), message, key.map(TsigSession::new));
    return step == NotifyAction.ASK && reply instanceof SecondaryReply.Refused
        ? exchangeTcp(server.address(), message, key.map(TsigSession::new)).orElse(reply)
        : reply;
  }

  /// Asks once more where Knot tells the serial of a catalog. Empty when nothing comes of it.
  private Optional<SecondaryReply> exchangeTcp(
      ServerAddress to, byte[] message, Optional<TsigSession> tsig) {
    byte[] sent = tsig.map(it -> it.sign(message, seconds())).orElse(message);
    try (var socket = sockets.connect(to, Duration.ofMillis(TIMEOUT_MILLIS))) {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      TcpFraming.send(socket, sent);
      byte[] answer = TcpFraming.receive(socket);
      return NotifyMessage.parseReply(
          message, tsig.isPresent() ? tsig.get().verifyResponse(answer, seconds()) : answer);
    } catch (IOException | TsigException e) {
      return Optional.empty();
    }
  }

  private SecondaryReply exchangeUdp(ServerAddress to, byte[] message, Optional<TsigSession> tsig) {
    byte[] sent = tsig.map(it -> it.sign(message, seconds())).orElse(message);
    try (var socket = sockets.openUdp(to)) {
      socket.send(new DatagramPacket(sent, sent.length));
      return await(socket, message, tsig);
    } catch (PortUnreachableException e) {
      return new SecondaryReply.NoResponse("has nothing at that port");
    } catch (IOException e) {
      return new SecondaryReply.NoResponse("cannot be reached: " + e.getMessage());
    }
  }

  /// Waits for the answer. What does not fit, or is signed by nobody who may, could be anybody's:
  /// the right one may come after it.
  private SecondaryReply await(DatagramSocket socket, byte[] query, Optional<TsigSession> tsig)
      throws IOException {
    SecondaryReply otherwise = new SecondaryReply.NoResponse("does not answer");
    long end = System.nanoTime() + TIMEOUT_MILLIS * 1_000_000L;
    var packet = new DatagramPacket(new byte[RESPONSE_BYTES_MAX], RESPONSE_BYTES_MAX);
    while (true) {
      long leftMillis = (end - System.nanoTime()) / 1_000_000;
      if (leftMillis <= 0) {
        return otherwise;
      }
      socket.setSoTimeout((int) leftMillis);
      try {
        socket.receive(packet);
      } catch (SocketTimeoutException e) {
        return otherwise;
      }
      byte[] answer = Arrays.copyOf(packet.getData(), packet.getLength());
      packet.setLength(RESPONSE_BYTES_MAX);
      if (NotifyMessage.parseReply(query, answer).isEmpty()) {
        continue;
      }
      try {
        byte[] plain = tsig.isPresent() ? tsig.get().verifyResponse(answer, seconds()) : answer;
        var reply = NotifyMessage.parseReply(query, plain);
        if (reply.isPresent()) {
          return reply.get();
        }
      } catch (TsigException e) {
        return new SecondaryReply.Refused("answers, but " + e.getMessage());
      }
    }
  }

  private long seconds() {
    return clock.millis() / 1_000;
  }
}
