package io.swarmdns.server.compatibility;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.proto.Changeset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/// Compares the protobuf schema with the baseline of the last release. With `-Dapi.record=true`, a
/// schema that passes becomes the new baseline, so no recorded declaration is ever lost.
class ReleasedApiTest {
  private static final Path BASELINE = Path.of("src/test/resources/released-api/proto.txt");

  @Test
  void theProtobufSchemaIsCompatible() throws Exception {
    var current = ProtobufApiReader.read(ClassPathEntry.containing(Changeset.class));
    var breaks = Api.parse(Files.readString(BASELINE)).breaksIn(current);
    assertTrue(
        breaks.isEmpty(),
        """
        The protobuf schema is incompatible with its released API in %s:
        %s
        Restore these declarations, and deprecate them if necessary. See "Compatibility" in CONTRIBUTING.md.
        """
            .formatted(BASELINE, String.join("\n", breaks)));
    if (Boolean.getBoolean("api.record")) {
      Files.writeString(BASELINE, current.text());
    }
  }
}
