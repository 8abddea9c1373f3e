package io.swarmdns.authority.notify;

import io.swarmdns.authority.client.QueryBuilder;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.client.ClientSockets;
import io.swarmdns.authority.client.TcpFraming;
import io.swarmdns.authority.tsig.SharedKey;
import io.swarmdns.authority.tsig.SignedConversation;
import io.swarmdns.authority.tsig.SignedConversation.BadSignature;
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
public record SecondaryLine(
    Function<DomainName, Optional<SharedKey>> keys,
    ClientSockets sockets,
    InstantSource clock,
    SecureRandom random) {
  private static final int ANSWER_MAX_MILLIS = 3_000;
  private static final int ANSWER_MAX_BYTES = 4_096;

  /// Tells a secondary that a zone has changed, or asks which serial it has. Blocks.
  ///
  /// @param soa the zone's
  public Reply send(SecondaryServer server, Step step, DomainName zone, RRsetData soa, int serial) {
    int id = random.nextInt(1 << 16);
    byte[] message =
        switch (step) {
          case TELL -> NotifyMessage.notify(id, zone, soa, serial);
          case ASK -> QueryBuilder.soa(id, zone);
        };
    var name = server.terms().key();
    var key = name.flatMap(keys);
    if (name.isPresent() && key.isEmpty()) {
      return new Reply.Silent("is not asked: this cluster has no key " + name.get());
    }
    var reply = exchange(server.address(), message, key.map(SignedConversation::new));
    return step == Step.ASK && reply instanceof Reply.Refused
        ? byTcp(server.address(), message, key.map(SignedConversation::new)).orElse(reply)
        : reply;
  }

  /// Asks once more where Knot tells the serial of a catalog. Empty when nothing comes of it.
  private Optional<Reply> byTcp(
      ServerAddress to, byte[] message, Optional<SignedConversation> conversation) {
    byte[] sent = conversation.map(it -> it.sign(message, seconds())).orElse(message);
    try (var socket = sockets.connect(to, Duration.ofMillis(ANSWER_MAX_MILLIS))) {
      socket.setSoTimeout(ANSWER_MAX_MILLIS);
      TcpFraming.send(socket, sent);
      byte[] answer = TcpFraming.receive(socket);
      return NotifyMessage.read(
          message, conversation.isPresent() ? conversation.get().open(answer, seconds()) : answer);
    } catch (IOException | BadSignature e) {
      return Optional.empty();
    }
  }

  private Reply exchange(
      ServerAddress to, byte[] message, Optional<SignedConversation> conversation) {
    byte[] sent = conversation.map(it -> it.sign(message, seconds())).orElse(message);
    try (var socket = sockets.openUdp(to)) {
      socket.send(new DatagramPacket(sent, sent.length));
      return await(socket, message, conversation);
    } catch (PortUnreachableException e) {
      return new Reply.Silent("has nothing at that port");
    } catch (IOException e) {
      return new Reply.Silent("cannot be reached: " + e.getMessage());
    }
  }

  /// Waits for the answer. What does not fit, or is signed by nobody who may, could be anybody's:
  /// the right one may come after it.
  private Reply await(
      DatagramSocket socket, byte[] query, Optional<SignedConversation> conversation)
      throws IOException {
    Reply otherwise = new Reply.Silent("does not answer");
    long end = System.nanoTime() + ANSWER_MAX_MILLIS * 1_000_000L;
    var packet = new DatagramPacket(new byte[ANSWER_MAX_BYTES], ANSWER_MAX_BYTES);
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
      packet.setLength(ANSWER_MAX_BYTES);
      if (NotifyMessage.read(query, answer).isEmpty()) {
        continue;
      }
      try {
        byte[] plain =
            conversation.isPresent() ? conversation.get().open(answer, seconds()) : answer;
        var reply = NotifyMessage.read(query, plain);
        if (reply.isPresent()) {
          return reply.get();
        }
      } catch (BadSignature e) {
        return new Reply.Refused("answers, but " + e.getMessage());
      }
    }
  }

  private long seconds() {
    return clock.millis() / 1_000;
  }
}
