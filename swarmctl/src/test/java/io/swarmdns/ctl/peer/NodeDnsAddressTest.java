package io.swarmdns.ctl.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.NodeStatus;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.SwarmStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeDnsAddressTest {
  private static NodeStatus node(Role role, String host, String... dns) {
    var metadata = NodeMetadata.newBuilder().setSwarmHost(host).addAllDnsAddresses(List.of(dns));
    return NodeStatus.newBuilder().setRole(role).setMetadata(metadata).build();
  }

  private static List<String> texts(NodeStatus... nodes) {
    var status = SwarmStatus.newBuilder().addAllNodes(List.of(nodes)).build();
    return NodeDnsAddress.of(status).stream().map(address -> address.text("@")).toList();
  }

  @Test
  void externallyReachableAddressesArePreferred() {
    assertEquals(
        List.of("192.0.2.11", "2001:db8::12@5300", "127.0.0.1@5300"),
        texts(
            node(Role.PRIMARY, "192.0.2.11", "0.0.0.0:53", "127.0.0.1:53"),
            node(Role.BACKUP, "ns2", "[2001:db8::12]:5300"),
            node(Role.WITNESS, "192.0.2.13", "192.0.2.13:53"),
            node(Role.PRIMARY, "ns4", "127.0.0.1:5300")));
  }

  @Test
  void aNodeOnWildcardAddressesIsListedOnce() {
    assertEquals(
        List.of("192.0.2.11"), texts(node(Role.PRIMARY, "192.0.2.11", "0.0.0.0:53", "[::]:53")));
  }
}
