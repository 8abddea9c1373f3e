package io.swarmdns.transport.core;

import io.swarmdns.zone.limit.Network;
import java.net.InetSocketAddress;
import java.util.List;

/// The options of the PROXY protocol.
///
/// @param listeners the entries of [FrontendOptions#listen] and [TlsOptions#listen] that use the
///   protocol
/// @param proxies the networks that must send a [ProxyHeader] to those listeners
public record ProxyOptions(List<InetSocketAddress> listeners, List<Network> proxies) {
  /// Returns the proxies of a listener, given its address as configured.
  public TrustedProxies at(InetSocketAddress listener) {
    return listeners.contains(listener) ? new TrustedProxies(proxies) : TrustedProxies.NONE;
  }
}
