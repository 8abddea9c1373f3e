package io.swarmdns.transport.core;

import io.netty.handler.codec.http.HttpHeaders;
import io.swarmdns.zone.text.Prefix;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/// The listen addresses and access rules of an HTTP service.
///
/// @param listen the addresses; if empty, the service is disabled
/// @param tls if empty, connections are not encrypted
/// @param allow the client networks that are allowed to use the service
/// @param proxies the networks of proxies whose `X-Forwarded-For` header is trusted
public record HttpOptions(
    List<InetSocketAddress> listen,
    Optional<TlsOptions> tls,
    List<Prefix> allow,
    List<Prefix> proxies) {

  /// Returns whether a connection from `peer` is accepted, that is, whether the peer is an allowed
  /// client or a trusted proxy.
  public boolean admits(InetAddress peer) {
    return isIn(allow, peer) || isIn(proxies, peer);
  }

  /// Returns the address of the client that made a request; empty if the client is not allowed or a
  /// proxy reported an invalid address. Each proxy appends the address from which it received the
  /// request to `X-Forwarded-For`, so the client is the last address that is not a trusted proxy.
  /// Earlier entries could have been forged by that client.
  public Optional<InetAddress> client(InetAddress peer, HttpHeaders headers) {
    var client = peer;
    if (isIn(proxies, peer) && headers.contains("x-forwarded-for")) {
      var hops = String.join(",", headers.getAll("x-forwarded-for")).split(",", -1);
      for (int i = hops.length - 1; i >= 0 && isIn(proxies, client); i--) {
        try {
          client = Prefix.address(hops[i].strip().replaceFirst("^([0-9.]+|\\[.*]):\\d+$", "$1"));
        } catch (IllegalArgumentException _) {
          return Optional.empty();
        }
      }
    }
    return isIn(allow, client) ? Optional.of(client) : Optional.empty();
  }

  private static boolean isIn(List<Prefix> networks, InetAddress address) {
    for (var network : networks) {
      if (network.contains(address)) {
        return true;
      }
    }
    return false;
  }
}
