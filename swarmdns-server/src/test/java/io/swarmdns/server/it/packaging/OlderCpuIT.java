package io.swarmdns.server.it.packaging;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.testkit.peer.Program;
import io.swarmdns.testkit.time.Poll;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Runs the packaged programs, with their AOT caches, on an emulated CPU that is older than the CPU
/// that built them.
final class OlderCpuIT {
  private static final Program QEMU = new Program("qemu-x86_64", "qemu-user");

  /// The first CPU of the x86-64-v2 level. It has neither AVX nor AES-NI.
  private static final String CPU = "Nehalem";

  private static final Duration EMULATED_START_TIMEOUT = Duration.ofMinutes(5);

  @Test
  void bothProgramsRunWithoutAvx() throws Exception {
    assumeTrue(System.getProperty("os.arch").equals("amd64"), "the package is not for x86-64");
    QEMU.assumeInstalled();
    try (var cluster = new TestCluster()) {
      var node = cluster.add("n1");
      var user = new ServiceUser(node);
      user.set("SWARMDNS_HOME", emulatedInstallation(user.directory().resolve("emulated")));
      Files.copy(
          Path.of("../config/demo/zones/example.test.zone"),
          Files.createDirectory(user.directory().resolve("zones")).resolve("example.test.zone"));
      user.takeOwnership();

      user.startNode();
      Poll.until(
          node::logTail,
          EMULATED_START_TIMEOUT,
          () -> !node.isAlive() || node.answers("www.example.test.", "192.0.2.80"));
      assertTrue(node.isAlive(), node::logTail);

      var version = user.run("swarmctl --version");
      assertTrue(version.startsWith("SwarmDNS "), version);
    }
  }

  /// Creates an installation that links to the package, but whose `java` starts the emulator.
  private static Path emulatedInstallation(Path home) throws Exception {
    var real = ServiceUser.installation();
    var java = Files.createDirectories(home.resolve("runtime/bin")).resolve("java");
    for (var part : List.of("lib", "libexec", "cache", "runtime/release")) {
      Files.createSymbolicLink(home.resolve(part), real.resolve(part));
    }
    Files.writeString(
        java,
        """
        #!/bin/sh
        ulimit -c 0
        exec '%s' -cpu %s '%s/runtime/bin/java' "$@"
        """
            .formatted(QEMU.path(), CPU, real));
    assertTrue(java.toFile().setExecutable(true));
    return home;
  }
}
