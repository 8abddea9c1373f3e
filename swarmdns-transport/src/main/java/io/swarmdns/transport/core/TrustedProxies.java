package io.swarmdns.transport.core;

import io.swarmdns.zone.limit.Network;
import java.util.List;

/// The source addresses from which one listener requires and trusts a [ProxyHeader]. Immutable.
public final class TrustedProxies {
  public static final TrustedProxies NONE = new TrustedProxies(List.of());

  private final Network[] networks;

  TrustedProxies(List<Network> networks) {
    this.networks = networks.toArray(Network[]::new);
  }

  public boolean isEmpty() {
    return networks.length == 0;
  }

  /// Returns whether the address, in the format of [ClientPrefix], is a proxy. Does not allocate.
  public boolean contains(long high, long low) {
    for (Network network : networks) {
      if (network.contains(high, low)) {
        return true;
      }
    }
    return false;
  }
}
