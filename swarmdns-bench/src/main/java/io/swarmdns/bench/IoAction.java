package io.swarmdns.bench;

import java.io.IOException;

/// An action that may block and may fail with an I/O error.
@FunctionalInterface
public interface IoAction {
  void run() throws IOException, InterruptedException;
}
