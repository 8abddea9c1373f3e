package io.swarmdns.server.daemon;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.config.Configuration;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ResponderSettingsFactoryTest {
  @TempDir private Path directory;

  @Test
  void rotationIsOffByDefaultAndFollowsAReload() throws Exception {
    var defaults = Configuration.defaults(directory);
    var factory = new ResponderSettingsFactory(defaults);
    assertFalse(factory.create(defaults).rotatesAddresses());
    var file = Files.writeString(directory.resolve("swarmdns.yaml"), "answers: {rotate: true}\n");
    assertTrue(factory.create(Configuration.read(file, Map.of())).rotatesAddresses());
  }
}
