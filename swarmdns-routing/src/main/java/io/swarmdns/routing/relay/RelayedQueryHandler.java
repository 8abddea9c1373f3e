package io.swarmdns.routing.relay;

import io.swarmdns.proto.RateAccount;
import java.util.List;

/// Answers relayed queries from this node's own zones. A relayed query is never relayed again.
@FunctionalInterface
public interface RelayedQueryHandler {
  /// Answers the queries of one message. Called concurrently on event loop threads that also serve
  /// other connections, so it must not block.
  ///
  /// @param queries at most 32 queries
  /// @return one outcome per query, in the same order
  List<Outcome> answer(List<ClientQuery> queries);

  /// The result of handling one relayed query.
  sealed interface Outcome {
    /// @param message the DNS response, at most 65,535 bytes
    record Answer(byte[] message, RateAccount account) implements Outcome {}

    /// This node's policy is to send no response to the client.
    record NoResponse() implements Outcome {}

    /// This node has no zone for the query.
    record NotHere() implements Outcome {}

    /// This node is overloaded and rejects the query.
    record Overloaded() implements Outcome {}
  }
}
