package io.swarmdns.routing.relay;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/// The router's knowledge of the peers, for calls that do not pass through the relay. Thread-safe;
/// no method blocks.
public interface PeerRoutes {
  /// Returns the peers with a working link, most preferred first.
  List<PeerRoute> ranking();

  /// Returns a future that completes when the peer has replied on its link. It never completes if
  /// the link is broken.
  CompletableFuture<?> probe(String peer);
}
