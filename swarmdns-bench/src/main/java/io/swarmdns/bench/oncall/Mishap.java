package io.swarmdns.bench.oncall;

/// Something that goes wrong, and what people have to be told of it.
///
/// @param alert its name, without `Swarmdns`
/// @param logged a pattern for a line of some node's log
/// @param shown a pattern for a line of `swarmctl status`, at a node where nothing was done
record Mishap(String name, String alert, String logged, String shown, Cause cause) {
  /// Where log and status have the same words.
  Mishap(String name, String alert, String told, Cause cause) {
    this(name, alert, told, told, cause);
  }

  @FunctionalInterface
  interface Cause {
    /// @return what mends it
    AutoCloseable begin() throws Exception;
  }
}
