package io.swarmdns.raft.ratis;

import java.util.Arrays;
import java.util.List;

/// Detects waits inside Ratis that its API does not expose.
final class WaitingThreads {
  private WaitingThreads() {}

  /// Returns whether a waiting thread has all these methods on its stack.
  ///
  /// @param scope the package or class of the methods
  static boolean anyIn(String scope, String... methods) {
    return Thread.getAllStackTraces().entrySet().stream()
        .filter(thread -> thread.getKey().getState() == Thread.State.WAITING)
        .anyMatch(thread ->
            Arrays.stream(thread.getValue())
                .filter(frame -> frame.getClassName().startsWith(scope))
                .map(StackTraceElement::getMethodName)
                .toList()
                .containsAll(List.of(methods)));
  }
}
