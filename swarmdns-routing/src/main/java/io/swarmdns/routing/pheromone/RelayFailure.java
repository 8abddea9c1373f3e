package io.swarmdns.routing.pheromone;

/// The reason why a peer did not answer a relayed query.
public enum RelayFailure {
  /// The peer did not answer in time.
  TIMEOUT,
  /// The connection to the peer could not be opened, or broke.
  DISCONNECTED,
  /// The peer reported an error, or sent an invalid answer.
  ERROR,
  /// The peer reported overload. An overloaded peer is not faulty, so this never causes ejection.
  OVERLOAD
}
