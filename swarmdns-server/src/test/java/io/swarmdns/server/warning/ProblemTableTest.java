package io.swarmdns.server.warning;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.proto.ClusterProblem.Severity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Compares the table of problems with the tests, the alert rules and the manual.
class ProblemTableTest {
  private static final Pattern COMMAND =
      Pattern.compile("swarm(ctl|dnsd)( (?!with|and|again)[\\w-]+)+");
  private static final Path ROOT = Path.of("..");
  private static final Pattern ASSERTION =
      Pattern.compile("(?:assert|await)Raised\\(\\s*\"([a-z-]+)\"");

  @Test
  void everyKindIsRaisedByATest() throws IOException {
    var untested = new TreeSet<>(Stream.of(ProblemKind.values()).map(ProblemKind::code).toList());
    for (var module : List.of("authority", "cluster", "admin", "server")) {
      try (var files = Files.walk(ROOT.resolve("swarmdns-" + module + "/src/test/java"))) {
        for (var file : files.filter(Files::isRegularFile).toList()) {
          ASSERTION
              .matcher(Files.readString(file))
              .results()
              .forEach(call -> untested.remove(call.group(1)));
        }
      }
    }
    assertEquals(
        Set.of(), untested, "raise these problems in a test, and call RaisedProblems.assertRaised");
  }

  @Test
  void everyKindHasItsOwnAlertOrTheAlertOfItsSeverity() throws IOException {
    var rules = Files.readString(ROOT.resolve("config/alerts.yaml"));
    for (var severity : List.of(Severity.INFO, Severity.WARNING, Severity.CRITICAL)) {
      var dedicated =
          Stream.of(ProblemKind.values())
              .filter(kind -> kind.severity() == severity && kind.alert().isPresent())
              .toList();
      dedicated.forEach(kind ->
          assertTrue(rules.contains("alert: " + kind.alert().orElseThrow() + "\n"), kind.code()));
      var selector =
          "swarmdns_problems{severity=\"%s\", code!~\"%s\"}"
              .formatted(
                  text(severity),
                  dedicated.stream().map(ProblemKind::code).collect(Collectors.joining("|")));
      assertTrue(rules.contains(selector), "config/alerts.yaml needs " + selector);
    }
  }

  @Test
  void theManualListsEveryKind() throws IOException {
    var file = ROOT.resolve("docs/reference/problems.md");
    var old = Files.readString(file);
    var page =
        new StringBuilder(old.substring(0, old.indexOf("| Code |")))
            .append(
                "| Code | Severity | Problem | Remedy | Own alert |\n| --- | --- | --- | --- | --- |\n");
    for (var kind : ProblemKind.values()) {
      assertTrue(Files.exists(ROOT.resolve("docs").resolve(kind.page())), kind.page());
      page.append(
          "| `%s` | %s | [%s](../%s) | %s | %s |\n"
              .formatted(
                  kind.code(),
                  text(kind.severity()),
                  kind.title(),
                  kind.page() + (kind.section().isEmpty() ? "" : "#" + kind.section()),
                  COMMAND.matcher(kind.remedy()).replaceAll("`$0`"),
                  kind.alert().orElse("")));
    }
    if (Boolean.getBoolean("reference.update")) {
      Files.writeString(file, page);
    }
    assertEquals(
        page.toString(), Files.readString(file), "run this test with -Dreference.update=true");
  }

  private static String text(Severity severity) {
    return severity.name().toLowerCase(Locale.ROOT);
  }
}
