package io.swarmdns.authority.update;

import io.swarmdns.authority.client.DnsClient;
import io.swarmdns.authority.client.PrimaryServer;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.client.TcpFraming;
import io.swarmdns.authority.client.XotAuthentication;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.zone.message.RecordReader;
import java.io.IOException;
import java.util.Optional;

/// Brings updates to the server that a zone comes from (RFC 2136 §6), and its answers back. Neither
/// is changed on the way, so both sides' signatures stay good. Blocks.
public record UpdateForwarder(DnsClient client) {
  /// Asks the zone's first primary, which takes updates; the others may only have copies.
  ///
  /// @param message as its client sent it
  /// @return empty when it gives no answer
  public Optional<byte[]> forward(PrimarySource source, byte[] message) {
    if (source.getAddressesCount() == 0) {
      return Optional.empty();
    }
    var primary =
        new PrimaryServer(
            ServerAddress.parse(source.getAddresses(0)),
            Optional.empty(),
            XotAuthentication.of(source));
    try (var socket = client.sendDirect(primary, message)) {
      socket.setSoTimeout(Math.toIntExact(client.limits().responseTimeout().toMillis()));
      byte[] answer = TcpFraming.receive(socket);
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
