package io.swarmdns.gossip.relay;

import io.swarmdns.proto.RelayedAnswers;
import io.swarmdns.proto.RelayedQueries;

/// A stream to a peer. It belongs to the relaying thread, which alone calls it and is called by it.
interface RelayLink {
  /// Whether it takes more: false where what was sent before is still here.
  boolean isReady();

  void send(RelayedQueries queries);

  /// Ends it. Nothing comes from it any more.
  void close();

  /// What comes from a link, never before it is given to whoever has opened it.
  interface Listener {
    void received(RelayedAnswers answers);

    /// It has ended by itself, and says nothing more.
    void ended();
  }

  /// Opens links.
  @FunctionalInterface
  interface Opener {
    RelayLink open(RelayPeer peer, Listener events);
  }
}
