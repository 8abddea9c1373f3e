package io.swarmdns.ctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.ctl.command.ProcessContext;
import io.swarmdns.ctl.output.Terminal;
import io.swarmdns.ctl.typed.ShellWords;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.ParameterException;

/// Checks that `swarmctl` accepts the syntax of every command in the manual. The commands are only
/// parsed here; `scripts/soak manual` runs them.
@Tag("slow")
class ManualCommandsTest {
  private static final Pattern COMMAND =
      Pattern.compile("(?m)\\bswarmctl ((?:-|[a-z]+ ).*?)(?=`|$| \\| | && | > )");
  private static final Pattern NUMBER = Pattern.compile("SERIAL|N");

  @Test
  void everyCommandInTheManualParses() throws IOException {
    List<String> wrong = new ArrayList<>();
    int count = 0;
    for (var page : pages()) {
      var command = COMMAND.matcher(Files.readString(page));
      while (command.find()) {
        count++;
        try {
          parse(command.group(1));
        } catch (MissingParameterException _) {
          // The manual may mention a command without its required arguments.
        } catch (ParameterException e) {
          wrong.add(page.getFileName() + ": " + command.group() + ": " + e.getMessage());
        }
      }
    }
    assertEquals(List.of(), wrong);
    assertTrue(count > 50, "only " + count + " commands were found in the manual");
  }

  private static void parse(String text) {
    var words =
        ShellWords.of(text).stream()
            .map(word -> NUMBER.matcher(word).matches() ? "1" : word)
            .toArray(String[]::new);
    var terminal =
        new Terminal(
            Terminal.writer(Writer.nullWriter(), false),
            Terminal.writer(Writer.nullWriter(), false),
            new BufferedReader(Reader.nullReader()),
            0,
            false,
            false);
    var here = Path.of("");
    Main.commandLine(new ProcessContext(terminal, Map.of(), here, here, here), List.of(words))
        .parseArgs(words);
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
