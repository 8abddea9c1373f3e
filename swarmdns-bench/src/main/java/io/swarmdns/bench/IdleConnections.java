package io.swarmdns.bench;

import java.io.IOException;
import java.nio.file.Path;

/// TCP connections to a server on which nobody sends (`silent.c`), until closed.
final class IdleConnections implements AutoCloseable {
  private final Process process;

  private IdleConnections(Process process) {
    this.process = process;
  }

  /// Opens them all.
  ///
  /// @param program the compiled program
  /// @throws IOException when that fails, or the system allows fewer open files; the program has
  ///   said why on standard error
  static IdleConnections open(Path program, int port, int count) throws IOException {
    var process =
        new ProcessBuilder("taskset", "-c", "1", program.toString(), "" + port, "" + count)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    var connections = new IdleConnections(process);
    connections.readLine();
    return connections;
  }

  /// Closes them, and tells how many the server had closed before.
  int end() throws IOException {
    process.outputWriter().close();
    return (int) KeyValues.parse(readLine()).number("closed");
  }

  private String readLine() throws IOException {
    String line = process.inputReader().readLine();
    if (line == null) {
      throw new IOException("connections that send nothing could not be held");
    }
    return line;
  }

  @Override
  public void close() {
    process.destroy();
  }
}
