package io.swarmdns.authority.update;

import io.swarmdns.authority.client.Primary;
import io.swarmdns.authority.client.PrimaryLine;
import io.swarmdns.authority.client.PrimaryTrust;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.client.StreamedMessage;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.zone.message.RecordReader;
import java.io.IOException;
import java.util.Optional;

/// Brings updates to the server that a zone comes from (RFC 2136 §6), and its answers back. Neither
/// is changed on the way, so both sides' signatures stay good. Blocks.
public record ForwardedUpdate(PrimaryLine line) {
  /// Asks the zone's first primary, which takes updates; the others may only have copies.
  ///
  /// @param message as its client sent it
  /// @return empty when it gives no answer
  public Optional<byte[]> send(PrimarySource source, byte[] message) {
    if (source.getAddressesCount() == 0) {
      return Optional.empty();
    }
    var primary =
        new Primary(
            ServerAddress.parse(source.getAddresses(0)), Optional.empty(), PrimaryTrust.of(source));
    try (var socket = line.sendFromHere(primary, message)) {
      socket.setSoTimeout(Math.toIntExact(line.limits().answer().toMillis()));
      byte[] answer = StreamedMessage.receive(socket);
      boolean isAnswer =
          answer.length >= RecordReader.HEADER_BYTES
              && answer[0] == message[0]
              && answer[1] == message[1];
      return isAnswer ? Optional.of(answer) : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
