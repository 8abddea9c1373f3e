package io.swarmdns.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.problem.ProblemKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/// Checks that a user can run the commands that the product suggests, after filling in their
/// placeholders: the commands and options exist, and no required argument is missing.
@Tag("slow")
class PrintedCommandsTest {
  private static final Path ROOT = Path.of("..");
  private static final Pattern ANY_COMMAND = Pattern.compile("\\b(?=swarm(ctl|dnsd) )");

  /// Other messages may mention a command by its name alone.
  private static final Pattern INSTRUCTION =
      Pattern.compile("(\\b([Rr]un|[Ss]ee|[Uu]se|[Rr]epeat|with|then|or)|:) +(?=swarm(ctl|dnsd) )");

  /// Selects the classes that build remedies, the findings of `doctor`, and the backup code.
  private static final Pattern SUBJECT =
      Pattern.compile("\\b(Remedy|ProblemKind|Finding)\\b|package [\\w.]+\\.(backup|doctor)\\b");

  private static final Pattern END_OF_CLAUSE =
      Pattern.compile("(?<!\\.\\.)[.,;:](\\s|\"|$)|[()\"`\n]| [|>&]|  ");
  private static final Pattern PROSE =
      Pattern.compile(
          "again|and|as|at|before|creates|remotely|first|for|from|if|in|instead|is|later|lists|names|of|on|once|or|prints|reports|restores|shows|to|until|when|which|with|without");

  /// Remedies omit this option on purpose, so that nobody pastes it without reading the warning.
  private static final String CONSENT = "--i-know-that-edits-may-be-lost";

  private static final Map<String, CommandLine> PROGRAMS =
      Map.of(
          "swarmctl", CommandSyntax.commandLine(List.of("swarmctl")),
          "swarmdnsd", CommandSyntax.commandLine(List.of("swarmdnsd")));

  private final Map<List<String>, Optional<String>> errors = new HashMap<>();
  private final Set<String> failures = new TreeSet<>();

  @Test
  void theRemediesInTheTableOfProblemsParse() {
    for (var kind : ProblemKind.values()) {
      check(kind.code(), kind.remedy(), ANY_COMMAND);
    }
    assertAllParse(20);
  }

  @Test
  void theCommandsOfTheAlertsParse() throws IOException {
    for (var line : Files.readAllLines(ROOT.resolve("config/alerts.yaml"))) {
      if (line.contains("description:")) {
        var text = line.replaceAll("\\{\\{ \\$[^}]*}}", "VALUE").replaceAll("\\{\\{[^}]*}}", "\n");
        check("alerts.yaml", text, ANY_COMMAND);
      }
    }
    assertAllParse(15);
  }

  @Test
  void theCommandsThatThePageOffersToCopyParse() throws IOException {
    var copyable = Pattern.compile("(copyable|authorizationFields)\\([\"`](?=swarm(ctl|dnsd) )");
    for (var script : sources(".js")) {
      var text = Files.readString(script).replaceAll("\\$\\{\\w+}", "VALUE");
      check(script.getFileName().toString(), text, copyable);
    }
    assertAllParse(8);
  }

  @Test
  void theInstructionsInProblemsAndBackupMessagesParse() throws IOException {
    for (var source : sources(".java")) {
      var code = Files.readString(source);
      if (ANY_COMMAND.matcher(code).find() && SUBJECT.matcher(code).find()) {
        for (var text : SourceTexts.of(source)) {
          check(source.getFileName().toString(), text, INSTRUCTION);
        }
      }
    }
    assertAllParse(80);
  }

  @ParameterizedTest
  @CsvSource({
    "'Run swarmctl zone refresh ZONE, or wait', 0",
    "Run swarmctl zone refresh with the zone,   1",
    "Run swarmctl zone refreshes ZONE,          1",
    "Run swarmctl zones,                        1",
    "Run swarmctl status --no-such-option,      1",
    "Run swarmdnsd run --config FILE again,     0",
    "Run swarmdnsd check-zone,                  1"
  })
  void anIncompleteOrUnknownCommandIsFound(String remedy, int count) {
    check("example", remedy, ANY_COMMAND);
    assertEquals(count, failures.size(), failures.toString());
  }

  private void assertAllParse(int commandsMin) {
    assertEquals("", String.join("\n", failures));
    assertTrue(errors.size() >= commandsMin, "only " + errors.size() + " commands were found");
  }

  /// @param start matches the text before each command
  private void check(String origin, String text, Pattern start) {
    var commands = start.matcher(text);
    while (commands.find()) {
      var words = words(END_OF_CLAUSE.split(text.substring(commands.end()), 2)[0]);
      errors
          .computeIfAbsent(words, PrintedCommandsTest::error)
          .ifPresent(error -> failures.add(origin + ": " + String.join(" ", words) + ": " + error));
    }
  }

  /// Returns the words of the command at the start of a clause.
  private static List<String> words(String clause) {
    var words = new ArrayList<String>();
    for (var word : clause.strip().split(" ", -1)) {
      if (PROSE.matcher(word).matches()) {
        break;
      }
      words.add(word);
    }
    return words;
  }

  private static Optional<String> error(List<String> words) {
    var command = Objects.requireNonNull(PROGRAMS.get(words.getFirst()));
    for (var word : words.subList(1, words.size())) {
      command = command.getSubcommands().getOrDefault(word, command);
    }
    boolean isGroup = !command.getSubcommands().isEmpty();
    // The program's name alone is prose, and a subcommand may be chosen at run time.
    if (words.size() == 1 || (isGroup && words.contains(SourceTexts.VALUE))) {
      return Optional.empty();
    }
    var typed = new ArrayList<>(words);
    if (command.getCommandSpec().findOption(CONSENT) != null && !words.contains(CONSENT)) {
      typed.add(CONSENT);
    }
    return CommandSyntax.error(typed).map(Exception::getMessage);
  }

  static List<Path> sources(String extension) throws IOException {
    var sources = new ArrayList<Path>();
    try (var modules = Files.newDirectoryStream(ROOT, "{swarm*,quantumbackup}")) {
      for (var module : modules) {
        try (var files = Files.walk(module.resolve("src/main"))) {
          files.filter(file -> file.toString().endsWith(extension)).forEach(sources::add);
        }
      }
    }
    return sources;
  }
}
