package io.swarmdns.server.it.migration;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Compares the access that Knot DNS, NSD and PowerDNS allow with the access after `swarmctl
/// import-config`.
final class RandomAccessConfigsIT {
  private static AccessComparison comparison;

  @BeforeAll
  static void start() throws Exception {
    comparison = new AccessComparison();
  }

  @AfterAll
  static void stop() throws Exception {
    comparison.close();
  }

  @Test
  void knot() throws Exception {
    comparison.run(new RandomKnotConfig());
  }

  @Test
  void nsd() throws Exception {
    comparison.run(new RandomNsdConfig());
  }

  @Test
  void powerDns() throws Exception {
    comparison.run(new RandomPdnsConfig());
  }
}
