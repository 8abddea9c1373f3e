package io.swarmdns.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.peer.enrolment.BootstrapPeer;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.proto.Role;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BootstrapSectionTest {
  @TempDir Path directory;

  private Configuration read(String keys, Map<String, String> environment) throws Exception {
    var text = "swarm: {port: 7000, bootstrap: {" + keys + "}}";
    return Configuration.read(
        Files.writeString(directory.resolve("swarmdns.yaml"), text), environment);
  }

  @Test
  void entriesHaveDefaultsForNamePortAndRole() throws Exception {
    var peers = "NS1.example.net, b=[2001:db8::1]:7100/witness, 192.0.2.3/backup";
    var plan =
        read("secret-file: s", Map.of("SWARMDNS_SWARM_BOOTSTRAP_PEERS", peers))
            .bootstrap()
            .plan()
            .orElseThrow();
    assertEquals(
        List.of(
            new BootstrapPeer(
                Optional.of("ns1"), new HostPort("NS1.example.net", 7000), Role.PRIMARY),
            new BootstrapPeer(Optional.of("b"), new HostPort("2001:db8::1", 7100), Role.WITNESS),
            new BootstrapPeer(Optional.empty(), new HostPort("192.0.2.3", 7000), Role.BACKUP)),
        plan.peers());
    assertEquals(List.of("192.0.2.3:7000/backup", "b/witness", "ns1/primary"), plan.founderList());
    assertEquals(2, plan.awaitedFounders());
    assertEquals(directory.resolve("s"), plan.secretFile());
  }

  @Test
  void foundersAreNamesOrHosts() throws Exception {
    var keys = "secret-file: s, peers: [a, b=192.0.2.2, c], founders: [192.0.2.2, a]";
    assertEquals(
        List.of("a/primary", "b/primary"),
        read(keys, Map.of()).bootstrap().plan().orElseThrow().founderList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          peers: [a]                                         | requires a file with a secret
          secret-file: s                                     | have no effect
          found: false                                       | have no effect
          secret-file: s, peers: [a/leader]                  | has an invalid role
          secret-file: s, peers: ["2001:db8::1"]             | in brackets
          secret-file: s, peers: [A_1=a]                     | has an invalid node name
          secret-file: s, peers: [ns.a.example, ns.b.example] | twice
          secret-file: s, peers: [a=h, b=h]                  | twice
          secret-file: s, peers: [a], founders: [b]          | not a peer
          secret-file: s, peers: [a, b/backup], founders: [b] | no primary node
          peer: [a]                                          | did you mean
          """)
  void mistakesAreReported(String keys, String message) {
    var problems =
        assertThrows(ConfigurationException.class, () -> read(keys, Map.of())).problems();
    assertTrue(problems.toString().contains(message), problems::toString);
  }
}
