package io.swarmdns.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks that a printed command is safe to paste into a shell. Zone names, key names and file
/// names can contain any character, and may have been chosen by someone other than the reader.
@Tag("slow")
class CommandQuotingTest {
  private static final Pattern PROGRAM = Pattern.compile("\\b(swarmctl|swarmdnsd|dig|chmod) ");

  @Test
  void everyValueInACommandIsQuoted() throws IOException {
    var sources = new ArrayList<JavaFileObject>();
    for (var file : PrintedCommandsTest.sources(".java")) {
      var code = Files.readString(file);
      boolean isProduct = !file.toString().contains("swarmdns-bench");
      if (isProduct && PROGRAM.matcher(code).find()) {
        sources.add(SimpleJavaFileObject.forSource(file.toUri(), code));
      }
    }
    assertTrue(sources.size() > 200, "only " + sources.size() + " files were found");
    assertEquals(List.of(), unquoted(sources), "pass these values through ShellCommand.word");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "run swarmctl zone show " + zone                                | 1
          "run swarmctl zone " + "show " + zone.id() + " --key " + key    | 2
          "run swarmctl zone show " + ShellCommand.word(zone)             | 0
          "run " + ShellCommand.of("swarmctl zone show", zone)            | 0
          zone + ": run swarmctl status; it lists " + zone                | 0
          "run swarmctl zone list" + (all ? "" : " --view " + view)       | 1
          "%s: run swarmctl zone show %1$s".formatted(zone)               | 1
          "%s: run swarmctl zone undo %s %d".formatted(a, ShellCommand.word(a), n) | 0
          LOG.warn("{}: run swarmctl zone show {}", ShellCommand.word(a), zone)    | 1
          "run swarmctl zone show %s"                                     | 1
          """)
  void anUnquotedValueIsFound(String expression, int count) throws IOException {
    var code = "class Example { Object text = " + expression + "; }";
    var found = unquoted(List.of(SimpleJavaFileObject.forSource(URI.create("Example.java"), code)));
    assertEquals(count, found.size(), found.toString());
  }

  private static List<String> unquoted(List<JavaFileObject> sources) throws IOException {
    var task =
        ToolProvider.getSystemJavaCompiler()
            .getTask(null, null, null, List.of("-proc:none"), null, sources);
    var found = new ArrayList<String>();
    for (var source : ((JavacTask) task).parse()) {
      var file = Path.of(source.getSourceFile().getName()).getFileName();
      UnquotedValues.in(source).forEach(value -> found.add(file + ": " + value));
    }
    return found;
  }
}
