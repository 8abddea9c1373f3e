package io.swarmdns.server.daemon;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.config.Configuration;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class XdpOptionsTest {
  @TempDir Path directory;

  @Test
  void zeroCopyIsAllowedUnlessDisabled() throws Exception {
    assertTrue(allowsZeroCopy("listen: {xdp: {interfaces: [eth0]}}"));
    assertFalse(allowsZeroCopy("listen: {xdp: {interfaces: [eth0], zero-copy: false}}"));
  }

  private boolean allowsZeroCopy(String yaml) throws Exception {
    Path file = Files.writeString(directory.resolve("swarmdns.yaml"), yaml);
    return new NodeOptions(Configuration.read(file, Map.of())).frontends().udp().xdpZeroCopy();
  }
}
