package io.swarmdns.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// What `bin/swarmdnsd` tells the JVM.
class LauncherTest {
  private static final Pattern DONT_INLINE = Pattern.compile("dontinline,([\\w.]+)::(\\w+)");

  /// The JVM says nothing of methods that are not there, and would be slower without a word.
  @Test
  void methodsNamedInJitDirectivesExist() throws Exception {
    var launcher = Files.readString(Path.of("..", "swarmdns-dist", "src", "bin", "swarmdnsd"));
    var named = DONT_INLINE.matcher(launcher).results().toList();
    assertEquals(4, named.size());
    for (var method : named) {
      var methods = Class.forName(method.group(1)).getDeclaredMethods();
      assertTrue(
          Arrays.stream(methods).anyMatch(each -> each.getName().equals(method.group(2))),
          method.group());
    }
  }
}
