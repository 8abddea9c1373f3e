package io.swarmdns.server.it.migration;

import java.io.IOException;
import java.util.List;

/// Generates random access configurations for one kind of DNS server.
///
/// Every configuration must be valid, must let 127.0.0.1 query all zones without a key, and must
/// send no NOTIFY. Most configurations should let the node transfer the zones.
interface AccessConfigGenerator {
  /// The kinds of request that the test sends.
  enum Operation {
    QUERY,
    TRANSFER,
    UPDATE
  }

  /// Returns the kind of server, which determines the name of the file to import.
  MigrationSourceServer.Language language();

  /// Writes a configuration into the scenario's directory, and returns the command that runs the
  /// server in the foreground. The file to import must exist by the time the server answers.
  List<String> prepare(AccessScenario scenario) throws IOException;

  /// Returns additional options for `import-config`, once the configuration has been written.
  default List<String> importOptions(AccessScenario scenario) throws IOException {
    return List.of();
  }

  /// Returns fragments of this reader's notes that explain why SwarmDNS denies an operation that
  /// the old server allows. Skipped zones, skipped grants and the planner's notes need no entry.
  List<String> denialNotes(Operation operation);
}
