package io.swarmdns.testkit.fault;

/// Decides which calls to a store fail. Implementations are thread-safe.
@FunctionalInterface
public interface Faults {
  /// The kinds of call.
  enum Operation {
    STAT,
    LIST,
    /// The continuation of a listing that has started.
    ITERATE,
    OPEN,
    /// The transfer of an object that has been opened.
    READ,
    WRITE,
    /// The confirmation of a write that has taken effect.
    SYNC,
    LINK,
    MOVE,
    DELETE
  }

  /// Returns whether this call fails.
  boolean fails(Operation operation, String path);
}
