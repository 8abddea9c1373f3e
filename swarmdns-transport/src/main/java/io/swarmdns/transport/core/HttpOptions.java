package io.swarmdns.transport.core;

import io.netty.handler.codec.http.HttpHeaders;
import io.swarmdns.zone.text.Prefix;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/// Where a service by HTTP listens, and for whom.
///
/// @param listen none: it is off
/// @param tls empty: connections are not encrypted
/// @param proxies who are believed who their clients are
public record HttpOptions(
    List<InetSocketAddress> listen,
    Optional<TlsOptions> tls,
    List<Prefix> allow,
    List<Prefix> proxies) {

  public static final HttpOptions OFF =
      new HttpOptions(List.of(), Optional.empty(), List.of(), List.of());

  /// Whether anything that comes from there can be answered.
  public boolean admits(InetAddress peer) {
    return isIn(allow, peer) || isIn(proxies, peer);
  }

  /// Who has made a request; empty when they may not, or a proxy names no address. Each proxy adds
  /// its peer at the end, and what stands before the last stranger is that stranger's invention.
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
