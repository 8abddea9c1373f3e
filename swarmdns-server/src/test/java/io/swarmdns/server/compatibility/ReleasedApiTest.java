package io.swarmdns.server.compatibility;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.proto.Changeset;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/// Compares each library with the baseline of its last release. With `-Dapi.record=true`, a library
/// that passes becomes the new baseline, so no recorded declaration is ever lost.
class ReleasedApiTest {
  private static final Path BASELINES = Path.of("src/test/resources/released-api");

  @Test
  void theProtobufSchemaIsCompatible() throws Exception {
    check("proto", ProtobufApiReader.read(ClassPathEntry.containing(Changeset.class)));
  }

  private static void check(String module, Api current) throws IOException {
    var baseline = BASELINES.resolve(module + ".txt");
    var breaks = Api.parse(Files.readString(baseline)).breaksIn(current);
    assertTrue(
        breaks.isEmpty(),
        """
        %s is incompatible with its released API in %s:
        %s
        Restore these declarations, and deprecate them if necessary. See "Compatibility" in CONTRIBUTING.md.
        """
            .formatted(module, baseline, String.join("\n", breaks)));
    if (Boolean.getBoolean("api.record")) {
      Files.writeString(baseline, current.text());
    }
  }
}
