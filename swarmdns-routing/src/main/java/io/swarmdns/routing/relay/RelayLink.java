package io.swarmdns.routing.relay;

import io.swarmdns.proto.RelayedAnswers;
import io.swarmdns.proto.RelayedQueries;

/// A bidirectional stream to one peer. All calls and callbacks run on the relay thread.
interface RelayLink {
  /// Returns whether the link can accept more messages. False while too much earlier data is still
  /// buffered.
  boolean isReady();

  void send(RelayedQueries queries);

  /// Closes the link. The listener receives no further events.
  void close();

  /// Receives a link's events. No event is delivered before [Opener#open] has returned.
  interface Listener {
    void received(RelayedAnswers answers);

    /// Called when the peer or a failure has closed the link. No further events follow.
    void ended();
  }

  @FunctionalInterface
  interface Opener {
    RelayLink open(RelayPeer peer, Listener events);
  }
}
