package io.swarmdns.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShellCommandTest {
  @TempDir private Path directory;

  /// Returns the arguments that a program receives from `sh`.
  private List<String> passedByShell(List<String> words) throws IOException {
    var command = ShellCommand.of("printf", "%s\\0").withAll(words);
    // An unquoted wildcard would match this file.
    Files.writeString(directory.resolve("a"), command.toString());
    var shell =
        new ProcessBuilder("sh", "a")
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    return List.of(new String(shell.getInputStream().readAllBytes(), UTF_8).split("\0"));
  }

  @Test
  void eachArgumentReachesTheProgramAsOneWord() throws IOException {
    var words =
        List.of(
            "",
            "/srv/my data",
            "it's",
            "''",
            "\"a\"",
            "$HOME",
            "$(echo b)",
            "`echo b`",
            "*",
            "[a]:53",
            "a;echo b",
            "a\\032b.",
            "~",
            "#a",
            "{a,b}",
            "a\nb",
            "bücher");
    assertEquals(words, passedByShell(words));
  }

  @Test
  void noAsciiCharacterIsInterpreted() throws IOException {
    var words =
        IntStream.range(1, 128)
            .mapToObj(Character::toString)
            .flatMap(each -> Stream.of(each, each + "a", "a" + each))
            .toList();
    assertEquals(words, passedByShell(words));
  }

  @Test
  void plainWordsAreNotQuoted() {
    assertEquals(
        "swarmctl record set example.org..lab @ NS NAME...",
        ShellCommand.of("swarmctl record set", "example.org..lab", "@", "NS", "NAME...")
            .toString());
    assertEquals(
        "touch /var/lib/dns_1/re-join",
        ShellCommand.of("touch", Path.of("/var/lib/dns_1/re-join")).toString());
  }

  @Test
  void anOptionIsRepeatedForEachValue() {
    var command =
        ShellCommand.of("grant")
            .withOption("--key", List.of())
            .withOption("--name", List.of("a", "*.b"));
    assertEquals("grant --name a --name '*.b'", command.toString());
  }
}
