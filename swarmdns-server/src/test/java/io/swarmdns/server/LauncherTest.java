package io.swarmdns.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks the JVM options that `bin/swarmdnsd` sets.
class LauncherTest {
  @TempDir Path root;

  @Test
  void theLowestLimitAmongTheAncestorsApplies() throws Exception {
    write("fs/a/b/c/memory.max", "max");
    assertEquals("", memoryLimit("0::/a/b/c"));
    write("fs/a/b/memory.max", "500");
    write("fs/a/memory.max", "900");
    assertEquals("fs/a/b 500", memoryLimit("0::/a/b/c"));
  }

  @Test
  void aContainerFindsItsLimitAtTheMountPoint() throws Exception {
    write("fs/memory/memory.stat", "rss 1\nhierarchical_memory_limit 9223372036854771712");
    assertEquals("", memoryLimit("4:memory:/pods/one\n0::/"));
    write("fs/memory/memory.stat", "rss 1\nhierarchical_memory_limit 700");
    assertEquals("fs/memory 700", memoryLimit("4:memory:/pods/one\n0::/"));
    write("fs/memory.max", "600");
    assertEquals("fs 600", memoryLimit("0::/"));
  }

  @ParameterizedTest
  @ValueSource(ints = {25, 26})
  void onlyJava25ReceivesItsDiagnosticOptions(int version) throws Exception {
    var options = nodeOptions(version);
    assertEquals(version == 25, options.contains("ProfileDelayFactor"), options);
  }

  @Test
  void nettyKeepsItsBoundsAndReferenceChecks() throws Exception {
    var options = nodeOptions(25);
    assertFalse(options.contains("io.netty.buffer."), options);
  }

  @Test
  void theJarWithTheHostNameResolverComesFirst() throws Exception {
    write("home/lib/swarmdns-gossip-1.0.jar", "");
    var scripts = Path.of("../swarmdns-dist/src/libexec").toAbsolutePath();
    Files.createSymbolicLink(root.resolve("home/libexec"), scripts);

    var options = nodeOptions(25, "SWARMDNS_HOME=home");

    assertTrue(options.contains("-cp home/lib/swarmdns-gossip-1.0.jar:home/lib/* "), options);
  }

  private String nodeOptions(int version, String... variables) throws Exception {
    write("jdk/release", "JAVA_VERSION=\"" + version + ".0.1\"");
    write("jdk/bin/java", "#!/bin/sh\necho \"$@\"");
    assertTrue(root.resolve("jdk/bin/java").toFile().setExecutable(true));

    var options =
        shell(String.join(" ", variables) + " JAVA_HOME=jdk sh \"$0\" run", "bin/swarmdnsd");

    assertTrue(options.endsWith("Main run"), options);
    return options;
  }

  private void write(String file, String text) throws Exception {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), text + "\n");
  }

  private String memoryLimit(String groups) throws Exception {
    write("groups", groups);

    var script =
        "program=test home=.; . \"$0\"; find_memory_limit groups fs; echo ${cgroup:+$cgroup $limit_bytes}";
    return shell(script, "libexec/launcher.sh");
  }

  /// Returns the output of a script, in which `$0` is the given file of the distribution.
  private String shell(String script, String file) throws Exception {
    var path = Path.of("../swarmdns-dist/src", file).toAbsolutePath();
    var shell =
        new ProcessBuilder("sh", "-euc", script, path.toString())
            .directory(root.toFile())
            .redirectErrorStream(true)
            .start();
    try (var output = shell.getInputStream()) {
      return new String(output.readAllBytes(), StandardCharsets.UTF_8).strip();
    }
  }
}
