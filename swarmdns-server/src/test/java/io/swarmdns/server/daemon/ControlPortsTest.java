package io.swarmdns.server.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.server.config.ConfigurationException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// These tests only classify addresses, and connect to none.
class ControlPortsTest {
  @TempDir private Path directory;

  private List<Integer> refused(String peerHost, String address) throws ConfigurationException {
    var configuration =
        Configuration.fromEnvironment(directory, Map.of("SWARMDNS_METRICS_ADDRESS", "0.0.0.0"));
    var peer = NodeMetadata.newBuilder().setSwarmHost(peerHost).setControlPort(7000).build();
    var ports = new ControlPorts(configuration, () -> List.of(peer));
    return Stream.of(80, 7001, 7531, 8081, 9153)
        .filter(port -> ports.test(new InetSocketAddress(InetAddress.ofLiteral(address), port)))
        .toList();
  }

  @Test
  void theClusterAndMetricsPortsOfEveryNodeAreControlPorts() throws ConfigurationException {
    assertEquals(List.of(7531, 9153), refused("203.0.113.2", "127.0.0.1"));
    assertEquals(List.of(7001, 9153), refused("203.0.113.2", "203.0.113.2"));
    assertEquals(List.of(), refused("203.0.113.2", "203.0.113.3"));
  }

  @Test
  void aNodeWithAHostNameMayHaveAnyAddress() throws ConfigurationException {
    assertEquals(List.of(7001), refused("n2.example.net", "203.0.113.3"));
  }

  @Test
  void aMissingCaFileIsReportedAtStartup() throws ConfigurationException {
    var configuration =
        Configuration.fromEnvironment(directory, Map.of("SWARMDNS_HEALTH_CA_FILE", "none.pem"));
    var failure = assertThrows(IOException.class, () -> CheckRunners.trust(configuration));
    assertTrue(String.valueOf(failure.getMessage()).startsWith("cannot use health.ca-file: "));
  }
}
