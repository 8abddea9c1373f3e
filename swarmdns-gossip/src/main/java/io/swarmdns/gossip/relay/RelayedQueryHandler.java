package io.swarmdns.gossip.relay;

import java.util.List;

/// Answers queries that other nodes relay here, from what this node has: it asks nobody in turn.
@FunctionalInterface
public interface RelayedQueryHandler {
  /// Answers the queries of one message. Called by several threads at a time, which carry other
  /// connections, too: it must not block.
  ///
  /// @param queries at most 32
  /// @return an outcome for each, in their order
  List<Outcome> answer(List<ClientQuery> queries);

  /// What becomes of a query here.
  sealed interface Outcome {
    /// @param message at most 65,535 bytes
    record Answer(byte[] message) implements Outcome {}

    /// The client gets no answer, by the rules of this node.
    record NoResponse() implements Outcome {}

    /// This node has no zone for it.
    record NotHere() implements Outcome {}

    /// This node has too much to do.
    record Overloaded() implements Outcome {}
  }
}
