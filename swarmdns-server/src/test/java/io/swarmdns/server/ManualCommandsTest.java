package io.swarmdns.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.MissingParameterException;

/// Checks that `swarmctl` accepts the syntax of every command in the manual. The commands are only
/// parsed here; `scripts/soak manual` runs them.
@Tag("slow")
class ManualCommandsTest {
  private static final Pattern COMMAND =
      Pattern.compile("(?m)\\bswarmctl ((?:-|[a-z]+ ).*?)(?=`|$| \\| | && | > )");

  @Test
  void everyCommandInTheManualParses() throws IOException {
    List<String> wrong = new ArrayList<>();
    int count = 0;
    for (var page : pages()) {
      // The walk-throughs store the output of date in this shell variable.
      var command =
          COMMAND.matcher(Files.readString(page).replace("$before", "2026-01-31T11:00:00Z"));
      while (command.find()) {
        count++;
        // The manual may mention a command without its required arguments.
        CommandSyntax.error(ShellWords.of(command.group()))
            .filter(error -> !(error instanceof MissingParameterException))
            .ifPresent(error ->
                wrong.add(page.getFileName() + ": " + command.group() + ": " + error.getMessage()));
      }
    }
    assertEquals(List.of(), wrong);
    assertTrue(count > 50, "only " + count + " commands were found in the manual");
  }

  /// Omits the command references, which are generated from the commands themselves.
  private static List<Path> pages() throws IOException {
    try (var docs = Files.walk(Path.of("../docs"))) {
      return Stream.concat(
              Stream.of(Path.of("../README.md")),
              docs.filter(file -> file.toString().endsWith(".md")))
          .filter(file -> !file.endsWith("swarmctl.md") && !file.endsWith("swarmdnsd.md"))
          .toList();
    }
  }
}
