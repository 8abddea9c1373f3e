package io.swarmdns.server.it.migration;

import org.junit.jupiter.api.Test;

/// Compares the access that BIND allows with the access after `swarmctl import-config`.
final class RandomBindAccessIT {
  @Test
  void theNodeNeverAllowsWhatBindDenies() throws Exception {
    try (var comparison = new AccessComparison()) {
      comparison.run(new RandomBindConfig());
    }
  }
}
