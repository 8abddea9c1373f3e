package io.swarmdns.transport.core;

/// Takes what the engine leaves: queries that only other nodes can answer, and requests that are
/// more than a question. Thread-safe: every event loop calls it, and none may be held up.
public interface Relay {
  /// Relays nothing: such queries fail.
  Relay NONE =
      new Relay() {
        @Override
        public boolean relaysQueries() {
          return false;
        }

        @Override
        public int unverifiedCapacity() {
          return 0;
        }

        @Override
        public void relay(int group, DeferredQuery exchange) {
          exchange.failed();
        }
      };

  /// Whether there are other nodes at all that could answer.
  default boolean relaysQueries() {
    return true;
  }

  /// How many more queries may be relayed for clients whose address may be forged, 0 or more. Asked
  /// once for each batch of queries.
  int unverifiedCapacity();

  /// Has a query answered by another node that holds the placement group.
  ///
  /// @param exchange may end before this returns
  void relay(int group, DeferredQuery exchange);

  /// Whether somebody takes requests: transfers, changes that primaries tell of, and whatever is
  /// signed. Asked once for each batch of queries.
  default boolean acceptsRequests() {
    return false;
  }

  /// Has a request answered. Comes only while they are taken, or a moment later.
  ///
  /// @param exchange may end before this returns
  default void handleRequest(DeferredQuery exchange) {
    exchange.failed();
  }
}
