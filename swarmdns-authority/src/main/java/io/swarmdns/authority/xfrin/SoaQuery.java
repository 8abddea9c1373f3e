package io.swarmdns.authority.xfrin;

import io.swarmdns.authority.client.DnsClient;
import io.swarmdns.authority.client.DnsResponseReader;
import io.swarmdns.authority.client.DnsTcpExchange;
import io.swarmdns.authority.client.NoResponseException;
import io.swarmdns.authority.client.OutboundQuery;
import io.swarmdns.authority.client.PrimaryServer;
import io.swarmdns.authority.client.TransferFailed;
import io.swarmdns.authority.client.TransferLimits;
import io.swarmdns.authority.tsig.TsigSession;
import io.swarmdns.authority.tsig.TsigSession.TsigException;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.Soa;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/// Asks a primary which version of a zone it has: by UDP, and by TCP when that comes to nothing, or
/// when it must prove who it is. Blocks.
record SoaQuery(DnsClient client) {
  /// How long to wait for an answer before the question is sent again.
  private static final List<Duration> UDP_TIMEOUTS =
      List.of(Duration.ofMillis(800), Duration.ofMillis(1_600), Duration.ofMillis(3_200));

  private static final int DATAGRAM_BYTES_MAX = 4096;

  /// What a primary has.
  record Answer(int serial, SoaRrsigs signing) {}

  /// Asks for the version at the primary.
  Answer query(PrimaryServer primary, DomainName origin) throws TransferFailed {
    try {
      return query(primary, new OutboundQuery.SignedSoa(origin));
    } catch (NoResponseException e) {
      throw e;
    } catch (TransferFailed e) { // it may not know EDNS (RFC 6891 §7)
      return query(primary, new OutboundQuery.Soa(origin));
    }
  }

  /// The same with one short attempt, where another primary has answered already.
  Answer queryOnce(PrimaryServer primary, DomainName origin) throws TransferFailed {
    var question = new OutboundQuery.Soa(origin);
    return primary.usesUdp()
        ? overUdp(primary, question, UDP_TIMEOUTS.getFirst())
            .orElseThrow(() -> new NoResponseException(primary + " does not answer"))
        : new SoaQuery(client.withLimits(TransferLimits.SMALL)).overTcp(primary, question);
  }

  private Answer query(PrimaryServer primary, OutboundQuery question) throws TransferFailed {
    TransferFailed byUdp = null;
    for (var wait : primary.usesUdp() ? UDP_TIMEOUTS : List.<Duration>of()) {
      try {
        var answer = overUdp(primary, question, wait);
        if (answer.isPresent()) {
          return answer.get();
        }
      } catch (TransferFailed e) { // Knot tells of catalogs by TCP alone
        byUdp = e;
        break;
      }
    }
    try {
      return overTcp(primary, question);
    } catch (NoResponseException e) {
      throw byUdp == null ? e : byUdp;
    }
  }

  private Answer overTcp(PrimaryServer primary, OutboundQuery question) throws TransferFailed {
    var reader = new DnsResponseReader();
    try (var link = new DnsTcpExchange(primary, question, client)) {
      link.next(reader);
      link.requireSignedEnd();
      return answer(primary, question, reader);
    }
  }

  /// Empty when there was no answer, or none that could be used.
  private Optional<Answer> overUdp(PrimaryServer primary, OutboundQuery question, Duration wait)
      throws TransferFailed {
    int id = client.newId();
    var tsig = primary.key().map(TsigSession::new);
    byte[] plain = question.message(id);
    byte[] query = tsig.map(key -> key.sign(plain, client.nowSeconds())).orElse(plain);
    try (var socket = client.openUdp(primary)) {
      socket.send(new DatagramPacket(query, query.length));
      var answer = answer(socket, id, wait);
      return answer == null ? Optional.empty() : read(primary, question, id, tsig, answer);
    } catch (IOException e) {
      return Optional.empty(); // a closed port says so: TCP may be open
    }
  }

  /// The first datagram that says it is the answer; others may be anybody's.
  private static byte @Nullable [] answer(DatagramSocket socket, int id, Duration wait)
      throws IOException {
    long end = System.nanoTime() + wait.toNanos();
    var packet = new DatagramPacket(new byte[DATAGRAM_BYTES_MAX], DATAGRAM_BYTES_MAX);
    for (long left = wait.toMillis(); left > 0; left = (end - System.nanoTime()) / 1_000_000) {
      socket.setSoTimeout(Math.toIntExact(left));
      try {
        socket.receive(packet);
      } catch (SocketTimeoutException e) {
        return null;
      }
      byte[] message = Arrays.copyOf(packet.getData(), packet.getLength());
      if (message.length >= DnsResponseReader.HEADER_BYTES
          && ((message[0] & 0xff) << 8 | message[1] & 0xff) == id) {
        return message;
      }
    }
    return null;
  }

  private Optional<Answer> read(
      PrimaryServer primary,
      OutboundQuery question,
      int id,
      Optional<TsigSession> tsig,
      byte[] message)
      throws TransferFailed {
    var reader = new DnsResponseReader();
    try {
      reader.beginResponse(
          tsig.isEmpty() ? message : tsig.get().verifyResponse(message, client.nowSeconds()));
    } catch (TsigException e) {
      return Optional.empty(); // by TCP it is told, and nobody can have made it up
    }
    if (reader.isTruncated()) {
      return Optional.empty();
    }
    DnsTcpExchange.validateResponse(primary, question, reader, id);
    return Optional.of(answer(primary, question, reader));
  }

  private static Answer answer(
      PrimaryServer primary, OutboundQuery question, DnsResponseReader reader)
      throws TransferFailed {
    var serial = OptionalInt.empty();
    var signatures = new ArrayList<byte[]>();
    while (reader.next()) {
      if (reader.isSoaOf(question.origin())) {
        serial = OptionalInt.of(Soa.serial(reader.data(), reader.dataLength()));
      } else if (reader.type() == RrType.RRSIG) {
        signatures.add(reader.dataCopy());
      }
    }
    if (serial.isEmpty()) {
      throw new TransferFailed(primary + " does not have the zone: it answers without its SOA");
    }
    return new Answer(serial.getAsInt(), SoaRrsigs.of(signatures));
  }
}
