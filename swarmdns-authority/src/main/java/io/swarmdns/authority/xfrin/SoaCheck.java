package io.swarmdns.authority.xfrin;

import io.swarmdns.authority.client.AnswerReader;
import io.swarmdns.authority.client.NoAnswer;
import io.swarmdns.authority.client.Primary;
import io.swarmdns.authority.client.PrimaryLine;
import io.swarmdns.authority.client.PrimaryLink;
import io.swarmdns.authority.client.Question;
import io.swarmdns.authority.client.TransferFailed;
import io.swarmdns.authority.client.TransferLimits;
import io.swarmdns.authority.tsig.SignedConversation;
import io.swarmdns.authority.tsig.SignedConversation.BadSignature;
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
record SoaCheck(PrimaryLine line) {
  /// How long to wait for an answer before the question is sent again.
  private static final List<Duration> WAITS =
      List.of(Duration.ofMillis(800), Duration.ofMillis(1_600), Duration.ofMillis(3_200));

  private static final int DATAGRAM_BYTES_MAX = 4096;

  /// What a primary has.
  record Answer(int serial, SoaSigning signing) {}

  /// Asks for the version at the primary.
  Answer ask(Primary primary, DomainName origin) throws TransferFailed {
    try {
      return ask(primary, new Question.SignedSoa(origin));
    } catch (NoAnswer e) {
      throw e;
    } catch (TransferFailed e) { // it may not know EDNS (RFC 6891 §7)
      return ask(primary, new Question.Soa(origin));
    }
  }

  /// The same with one short attempt, where another primary has answered already.
  Answer askOnce(Primary primary, DomainName origin) throws TransferFailed {
    var question = new Question.Soa(origin);
    return primary.takesDatagrams()
        ? byUdp(primary, question, WAITS.getFirst())
            .orElseThrow(() -> new NoAnswer(primary + " does not answer"))
        : new SoaCheck(line.within(TransferLimits.SMALL)).byTcp(primary, question);
  }

  private Answer ask(Primary primary, Question question) throws TransferFailed {
    TransferFailed byUdp = null;
    for (var wait : primary.takesDatagrams() ? WAITS : List.<Duration>of()) {
      try {
        var answer = byUdp(primary, question, wait);
        if (answer.isPresent()) {
          return answer.get();
        }
      } catch (TransferFailed e) { // Knot tells of catalogs by TCP alone
        byUdp = e;
        break;
      }
    }
    try {
      return byTcp(primary, question);
    } catch (NoAnswer e) {
      throw byUdp == null ? e : byUdp;
    }
  }

  private Answer byTcp(Primary primary, Question question) throws TransferFailed {
    var reader = new AnswerReader();
    try (var link = new PrimaryLink(primary, question, line)) {
      link.next(reader);
      link.end();
      return answer(primary, question, reader);
    }
  }

  /// Empty when there was no answer, or none that could be used.
  private Optional<Answer> byUdp(Primary primary, Question question, Duration wait)
      throws TransferFailed {
    int id = line.newId();
    var conversation = primary.key().map(SignedConversation::new);
    byte[] plain = question.message(id);
    byte[] query = conversation.map(key -> key.sign(plain, line.nowSeconds())).orElse(plain);
    try (var socket = line.datagrams(primary)) {
      socket.send(new DatagramPacket(query, query.length));
      var answer = answer(socket, id, wait);
      return answer == null ? Optional.empty() : read(primary, question, id, conversation, answer);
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
      if (message.length >= AnswerReader.HEADER_BYTES
          && ((message[0] & 0xff) << 8 | message[1] & 0xff) == id) {
        return message;
      }
    }
    return null;
  }

  private Optional<Answer> read(
      Primary primary,
      Question question,
      int id,
      Optional<SignedConversation> conversation,
      byte[] message)
      throws TransferFailed {
    var reader = new AnswerReader();
    try {
      reader.beginAnswer(
          conversation.isEmpty() ? message : conversation.get().open(message, line.nowSeconds()));
    } catch (BadSignature e) {
      return Optional.empty(); // by TCP it is told, and nobody can have made it up
    }
    if (reader.isTruncated()) {
      return Optional.empty();
    }
    PrimaryLink.check(primary, question, reader, id);
    return Optional.of(answer(primary, question, reader));
  }

  private static Answer answer(Primary primary, Question question, AnswerReader reader)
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
    return new Answer(serial.getAsInt(), SoaSigning.of(signatures));
  }
}
