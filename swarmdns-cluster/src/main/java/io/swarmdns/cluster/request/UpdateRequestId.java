package io.swarmdns.cluster.request;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.edit.EditRequest;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.zone.answer.Batch.Transport;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Optional;
import java.util.function.Supplier;

/// Chooses the request ID of an UPDATE. The leader applies each request ID only once.
///
/// Equal messages are separate requests, because a client may add, delete and add a record with one
/// message ID, which is always 0 over HTTPS and QUIC. The exception is a UDP retransmission of the
/// zone's last change. Every node can recognize such a retransmission in the zone's history,
/// because a request ID starts with the fingerprint of the message. The nonce completes the ID.
final class UpdateRequestId {
  private static final int FINGERPRINT_BYTES = EditRequest.REQUEST_ID_BYTES - Long.BYTES;

  private UpdateRequestId() {}

  /// @param lastChange supplies the newest record of the zone's history on this node
  /// @param catchUp waits until this node has applied every acknowledged change
  static ByteString of(
      ClientMessage message, Supplier<Optional<HistoryRecord>> lastChange, Runnable catchUp) {
    var fingerprint = fingerprint(message);
    Supplier<Optional<ByteString>> original =
        () ->
            lastChange
                .get()
                .map(HistoryRecord::getRequestId)
                .filter(id -> id.startsWith(fingerprint));
    var newId = ownId(fingerprint, message);
    if (message.client().transport() != Transport.UDP || original.get().isEmpty()) {
      return newId;
    }
    catchUp.run(); // the zone may have a later change that this node has not applied yet
    return original.get().orElse(newId);
  }

  /// Returns the ID that the message has unless it is a retransmission.
  static ByteString ownId(ClientMessage message) {
    return ownId(fingerprint(message), message);
  }

  private static ByteString ownId(ByteString fingerprint, ClientMessage message) {
    var nonce = ByteBuffer.allocate(Long.BYTES).putLong(message.nonce());
    return fingerprint.concat(ByteString.copyFrom(nonce.array()));
  }

  /// Returns a hash of the message and of the client's transport, address and port.
  static ByteString fingerprint(ClientMessage message) {
    try {
      var digest = MessageDigest.getInstance("SHA-256");
      var client = message.client();
      digest.update(client.transport().name().getBytes(StandardCharsets.US_ASCII));
      digest.update(
          ByteBuffer.allocate(20)
              .putLong(client.high())
              .putLong(client.low())
              .putInt(client.port())
              .array());
      return ByteString.copyFrom(digest.digest(message.bytes()), 0, FINGERPRINT_BYTES);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(
          "SHA-256 is unavailable, although every Java platform must provide it", e);
    }
  }
}
