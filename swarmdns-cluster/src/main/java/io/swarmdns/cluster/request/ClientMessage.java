package io.swarmdns.cluster.request;

import io.swarmdns.authority.live.ResponseBudget;
import io.swarmdns.proto.UpdateFence;
import io.swarmdns.transport.core.ClientAddress;
import java.security.SecureRandom;
import java.util.Optional;

/// One message from a client.
///
/// @param bytes the message as received, including any TSIG record
/// @param nonce distinguishes this message from others with the same bytes. The node that receives
///   the message chooses the nonce, and sends it in every attempt to forward the message.
/// @param budget the time for the response, which starts at the node that receives the message
/// @param repeatsIfMoving whether the receiving node repeats an UPDATE that meets a zone move
/// @param fence present on a holder if other holders may have a copy of this UPDATE
@SuppressWarnings("ArrayRecordComponent") // instances are never compared
record ClientMessage(
    byte[] bytes,
    ClientAddress client,
    long nonce,
    ResponseBudget budget,
    boolean repeatsIfMoving,
    Optional<UpdateFence> fence) {
  private static final SecureRandom NONCES = new SecureRandom();

  /// Creates a message that has just arrived, with a new nonce.
  ClientMessage(byte[] bytes, ClientAddress client) {
    this(bytes, client, NONCES.nextLong(), ResponseBudget.start(), true, Optional.empty());
  }

  /// Returns this message for an attempt that must produce a response.
  ClientMessage lastAttempt() {
    return new ClientMessage(bytes, client, nonce, budget, false, fence);
  }
}
