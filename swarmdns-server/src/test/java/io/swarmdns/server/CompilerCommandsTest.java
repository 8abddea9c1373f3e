package io.swarmdns.server;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The JVM silently ignores a compiler command for a method that has been renamed.
class CompilerCommandsTest {
  private static final Path FILE = Path.of("../swarmdns-dist/src/libexec/compiler-commands");

  @Test
  void everyListedMethodExists() throws Exception {
    var commands = Files.readAllLines(FILE).stream().filter(line -> line.contains("::")).toList();
    assertFalse(commands.isEmpty());
    for (var command : commands) {
      var words = command.split(" |::", -1);
      var type = Class.forName(words[1], false, getClass().getClassLoader());
      assertTrue(
          Stream.of(type.getDeclaredMethods())
              .anyMatch(method -> method.getName().equals(words[2])),
          command);
    }
  }
}
