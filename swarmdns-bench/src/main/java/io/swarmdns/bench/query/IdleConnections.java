package io.swarmdns.bench.query;

import io.swarmdns.bench.KeyValues;
import java.io.IOException;
import java.nio.file.Path;

/// A set of idle TCP connections to a server, held open by `silent.c` until this object is closed.
final class IdleConnections implements AutoCloseable {
  private final Process process;

  private IdleConnections(Process process) {
    this.process = process;
  }

  /// Opens the connections and returns once all are established.
  ///
  /// @param program the compiled `silent.c`
  /// @throws IOException if a connection fails or the open-file limit is too low. The program
  ///   prints the reason on standard error.
  static IdleConnections open(Path program, int port, int count) throws IOException {
    var process =
        new ProcessBuilder("taskset", "-c", "1", program.toString(), "" + port, "" + count)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    var connections = new IdleConnections(process);
    connections.readLine();
    return connections;
  }

  /// Closes the connections and returns the number that the server had already closed.
  int end() throws IOException {
    process.outputWriter().close();
    return (int) KeyValues.parse(readLine()).number("closed");
  }

  private String readLine() throws IOException {
    String line = process.inputReader().readLine();
    if (line == null) {
      throw new IOException(
          "the program that holds idle connections exited unexpectedly; see its error output");
    }
    return line;
  }

  @Override
  public void close() {
    process.destroy();
  }
}
