package io.swarmdns.authority.client;

import io.grpc.Channel;
import io.swarmdns.authority.tsig.TsigSharedKey;
import java.util.Optional;

/// A server that a zone comes from.
///
/// @param key signs what it is asked; empty: unsigned
/// @param tlsAuth who it must prove to be, by TLS; empty: without TLS
/// @param proxy the node that connects to it; empty: this one
public record PrimaryServer(
    ServerAddress address,
    Optional<TsigSharedKey> key,
    Optional<XotAuthentication> tlsAuth,
    Optional<Channel> proxy) {
  public PrimaryServer(
      ServerAddress address, Optional<TsigSharedKey> key, Optional<XotAuthentication> tlsAuth) {
    this(address, key, tlsAuth, Optional.empty());
  }

  public PrimaryServer via(Channel node) {
    return new PrimaryServer(address, key, tlsAuth, Optional.of(node));
  }

  public boolean usesUdp() {
    return tlsAuth.isEmpty() && proxy.isEmpty();
  }

  /// `192.0.2.1`, with the port only where it is an unusual one.
  @Override
  public String toString() {
    return address.shortText();
  }
}
