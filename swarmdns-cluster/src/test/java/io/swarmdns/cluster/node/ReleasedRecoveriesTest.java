package io.swarmdns.cluster.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.peer.identity.IdentityDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The file uses the protobuf text format, so a renamed field would be ignored without an error.
class ReleasedRecoveriesTest {
  @Test
  void theRecoveriesOfAReleaseAreReadCompletely(@TempDir Path copy) throws Exception {
    var file =
        Path.of(
            Objects.requireNonNull(getClass().getResource("/released/0.2.0/recoveries")).toURI());
    var state = new IdentityDirectory(Objects.requireNonNull(file.getParent())).readRecoveries();
    assertEquals("n1", state.getRecoveries(0).getNode());

    new IdentityDirectory(copy).writeRecoveries(state);
    assertEquals(Files.readString(file), Files.readString(copy.resolve("recoveries")));
  }
}
