package io.swarmdns.server.it.dnssec;

import io.swarmdns.testkit.peer.Program;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.List;

/// A directory in which shell scripts run the tools of other DNS implementations for one zone. The
/// scripts find the zone's name in `$ZONE`.
record ZoneShell(String zone, Path path) {
  private static final Program SHELL = new Program("sh", "dash");

  /// Runs a script and returns its output.
  ///
  /// @throws IOException if a command fails
  String run(String script) throws IOException {
    var head =
        "ZONE=%s; PATH=$PATH:/usr/sbin; pdnsutil() { command pdnsutil --config-dir=. \"$@\"; }\n"
            .formatted(zone);
    try {
      return SHELL.run(path, List.of("-ec", head + script)).mustSucceed().strip();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }
}
