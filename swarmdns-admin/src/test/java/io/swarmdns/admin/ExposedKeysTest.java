package io.swarmdns.admin;

import static io.swarmdns.admin.AdminRequests.assertCommitted;
import static io.swarmdns.admin.AdminRequests.createZone;
import static io.swarmdns.admin.AdminRequests.edit;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.proto.NodeRequest;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.RollKeysRequest;
import io.swarmdns.proto.SignZoneRequest;
import io.swarmdns.proto.ZoneRequest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the warning that a removed primary node had copies of the private DNSSEC keys.
@Tag("slow")
class ExposedKeysTest {
  private static final String ZONE = "example.org.";

  @TempDir Path directory;
  private TestNode node;

  @BeforeEach
  void start() throws Exception {
    node = new TestNode(directory);
    assertCommitted(edit(node, createZone(ZONE)));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private String remove(String name, Role role) throws Exception {
    node.enrol(name, role, false);
    var request = NodeRequest.newBuilder().setNode(name).setForce(true).build();
    return node.admin().removeNode(request).getAdvice();
  }

  private List<String> warnings() {
    var zone = ZoneRequest.newBuilder().setOrigin(ZONE).build();
    return node.admin().getSigning(zone).getWarningsList();
  }

  private void roll(boolean keep) {
    var _ =
        node.admin().rollKeys(RollKeysRequest.newBuilder().setOrigin(ZONE).setKeep(keep).build());
  }

  @Test
  void exposedKeysCauseAWarningUntilRolledOrKept() throws Exception {
    assertTrue(!remove("n2", Role.PRIMARY).contains("dnssec"), "no zone is signed");
    var _ = node.admin().signZone(SignZoneRequest.newBuilder().setOrigin(ZONE).build());
    assertEquals(List.of(), warnings());
    remove("n3", Role.WITNESS);
    assertEquals(List.of(), warnings());

    assertTrue(remove("n4", Role.PRIMARY).contains("swarmctl dnssec roll ZONE"));
    assertEquals(1, warnings().size());
    assertTrue(warnings().getFirst().contains("n4"), warnings().toString());
    roll(false);
    assertEquals(1, warnings().size(), "the exposed key remains during the rollover");
    node.clockAheadMillis.addAndGet(1_000);
    roll(true);
    assertEquals(List.of(), warnings());
  }
}
