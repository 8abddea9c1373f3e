package io.swarmdns.authority.client;

import io.grpc.Channel;
import io.swarmdns.authority.tsig.SharedKey;
import java.util.Optional;

/// A server that a zone comes from.
///
/// @param key signs what it is asked; empty: unsigned
/// @param trust who it must prove to be, by TLS; empty: without TLS
/// @param detour the node that connects to it; empty: this one
public record Primary(
    ServerAddress address,
    Optional<SharedKey> key,
    Optional<PrimaryTrust> trust,
    Optional<Channel> detour) {
  public Primary(ServerAddress address, Optional<SharedKey> key, Optional<PrimaryTrust> trust) {
    this(address, key, trust, Optional.empty());
  }

  public Primary through(Channel node) {
    return new Primary(address, key, trust, Optional.of(node));
  }

  public boolean takesDatagrams() {
    return trust.isEmpty() && detour.isEmpty();
  }

  /// `192.0.2.1`, with the port only where it is an unusual one.
  @Override
  public String toString() {
    return address.shown();
  }
}
