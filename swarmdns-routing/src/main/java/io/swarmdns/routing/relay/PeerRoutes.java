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

  /// Makes this node serve an edit from now on. While the local copy of the placement group lacks
  /// the edit, queries go to a peer that has it.
  ///
  /// @param edit the log index of an edit that this node is about to acknowledge
  void acknowledged(int group, long edit);
}
