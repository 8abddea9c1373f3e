package io.swarmdns.admin;

import static io.swarmdns.admin.Asking.creation;
import static io.swarmdns.admin.Asking.edit;
import static io.swarmdns.admin.Asking.made;
import static io.swarmdns.admin.Asking.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.proto.Refused;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Exceptions at the leader before a change reaches the editor.
class LeaderFailuresTest {
  @TempDir Path directory;

  @Test
  void aZoneWhoseSigningFailsIsRejectedWithTheReason() throws Exception {
    var large = new StringBuilder(Asking.ZONE);
    for (int i = 0; i < 30_000; i++) {
      large.append("n").append(i).append(" 60 A 192.0.2.1\n");
    }
    try (var node = new TestNode(directory)) {
      node.state.signTextsBy(_ -> {
        throw new IllegalArgumentException("injected");
      });
      var created = edit(node, creation("example."));
      refused(Refused.Kind.INTERNAL, created);
      assertTrue(created.toString().contains("injected"), created::toString);
      for (var text : new String[] {Asking.ZONE, large.toString()}) {
        refused(Refused.Kind.INTERNAL, node.importText(node.header("example"), text).getLast());
      }
      assertEquals(0, node.store.proposalCount());
      node.state.signTextsBy(_ -> Optional.empty());
      made(edit(node, creation("example.")));
    }
  }

  @Test
  void aRejectedZoneLeavesItsNameFree() throws Exception {
    try (var node = new TestNode(directory)) {
      node.hold(1)
          .state
          .signTextsBy(_ -> {
            throw new IllegalArgumentException("injected");
          });
      refused(Refused.Kind.INTERNAL, edit(node, creation("example.", 1)));
      made(edit(node, creation("example.", 0)));
    }
  }
}
