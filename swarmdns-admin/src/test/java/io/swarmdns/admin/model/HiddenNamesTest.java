package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.state.SizeThresholds;
import io.swarmdns.peer.identity.ClusterCa;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.Type;

/// A new delegation or DNAME record removes the answers below it, although it deletes no record.
/// The [Model] has neither type.
class HiddenNamesTest {
  private static final String ZONE =
      ZoneOperations.apex(1)
          + "busy.old 60 A 192.0.2.1\nlocked.old 60 A 192.0.2.2\nnew 60 A 192.0.2.3\n";

  @ParameterizedTest
  @ValueSource(strings = {"NS", "DNAME"})
  void theGuardsProtectTheNamesThatANewRecordHides(String type, @TempDir Path directory)
      throws Exception {
    var authority = ClusterCa.found(InstantSource.system()).authority();
    try (var cluster = new ModelCluster(directory, authority, SizeThresholds.DEFAULT);
        var swarmctl = new ModelCommandLine(cluster)) {
      var file = Files.writeString(directory.resolve("a.test.zone"), ZONE);
      swarmctl.expect(0, "zone", "import", Model.BASE, file, "--yes");
      swarmctl.expect(0, "zone", "set", Model.BASE, "--protect");
      swarmctl.expect(0, "record", "lock", Model.BASE, "locked.old", "A");
      cluster.node("n1").query("busy.old.a.test.", Type.A, Model.Client.OUTSIDE);

      // An edit cannot put a DNAME record above other names, but an import only gets a warning.
      if (type.equals("NS")) {
        assertGuarded(
            swarmctl.expect(3, "record", "add", Model.BASE, "old", type, "new.a.test.", "--yes"));
      }
      Files.writeString(file, ZONE + "old 60 " + type + " new\n");
      assertGuarded(swarmctl.expect(3, "zone", "import", Model.BASE, file, "--yes"));
    }
  }

  private static void assertGuarded(String output) {
    assertTrue(output.contains("guard in-use: busy.old.a.test. A"), output);
    assertTrue(output.contains("locked records: locked.old.a.test. A"), output);
  }
}
