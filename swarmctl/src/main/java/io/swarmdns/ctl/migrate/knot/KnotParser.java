package io.swarmdns.ctl.migrate.knot;

import io.swarmdns.ctl.migrate.ConfigLocation;
import io.swarmdns.ctl.migrate.LegacyConfigFile;
import io.swarmdns.ctl.migrate.LegacyConfigLine;
import io.swarmdns.ctl.migrate.LegacyConfigSection;
import io.swarmdns.ctl.outcome.DecodedText;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses the subset of YAML that Knot DNS accepts: unindented sections, list items that start with
/// a dash, and single-line values. Each `include` is replaced by the items of the included files.
final class KnotParser {
  private static final Pattern LINE =
      Pattern.compile("( *)(- *)?([A-Za-z0-9-]+) *:(?:\\s+(.*))?\\s*");
  private static final Pattern VALUE =
      Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*)\"|([^\\s,\\[\\]\"#][^\\s,\\[\\]\"]*)");
  private static final Pattern COMMENT = Pattern.compile("(?:^|\\s)#.*$");

  private static final List<String> BOOLEAN = List.of("on", "off", "true", "false");

  /// The valid values of the booleans and enumerations that affect the import. Knot DNS ignores the
  /// case of these values.
  private static final Map<String, List<String>> CHOICES =
      Map.ofEntries(
          Map.entry("action", List.of("query", "notify", "transfer", "update")),
          Map.entry("automatic-acl", BOOLEAN),
          Map.entry("catalog-role", List.of("none", "interpret", "generate", "member")),
          Map.entry("deny", BOOLEAN),
          Map.entry("dnssec-signing", BOOLEAN),
          Map.entry("dnssec-validation", BOOLEAN),
          Map.entry("quic", BOOLEAN),
          Map.entry("tls", BOOLEAN),
          Map.entry("update-owner", List.of("key", "name", "zone")),
          Map.entry("update-owner-match", List.of("sub-or-equal", "equal", "sub", "pattern")),
          Map.entry("zonemd-verify", BOOLEAN));

  /// The parsed sections: one for each section heading, and one for each list item.
  private final List<LegacyConfigSection> found = new ArrayList<>();

  private String section = "";

  private KnotParser() {}

  static List<LegacyConfigSection> of(LegacyConfigFile file) {
    var reader = new KnotParser();
    reader.read(file);
    return reader.found;
  }

  private void read(LegacyConfigFile file) {
    var lines = file.text().split("\n", -1);
    for (int i = 0; i < lines.length; i++) {
      var place = file.at(i + 1);
      var text = DecodedText.require(withoutComment(lines[i]), place);
      if (text.isBlank() || text.equals("---")) {
        continue;
      }
      if (text.matches(" *\t.*")) {
        throw place.failure("Knot DNS does not allow tabs for indentation: use spaces");
      }
      var parts = LINE.matcher(text);
      if (!parts.matches()) {
        throw place.failure("syntax error: expected a line such as 'domain: example.org'");
      }
      line(file, place, parts);
    }
    section = "";
  }

  /// Removes a trailing comment. A `#` inside quotes does not start a comment.
  private static String withoutComment(String line) {
    var comment = COMMENT.matcher(line);
    for (int from = 0; comment.find(from); from = comment.start() + 1) {
      if (line.substring(0, comment.start()).chars().filter(c -> c == '"').count() % 2 == 0) {
        return line.substring(0, comment.start());
      }
    }
    return line;
  }

  private void line(LegacyConfigFile file, ConfigLocation place, Matcher parts) {
    var word = parts.group(3);
    var values = values(place, parts.group(4) == null ? "" : parts.group(4));
    boolean isItem = parts.group(2) != null;
    if (!isItem && parts.group(1).isEmpty()) {
      if (word.equals("include")) {
        include(file, place, values);
        return;
      }
      section = word;
      found.add(new LegacyConfigSection(place, word, new ArrayList<>()));
      return;
    }
    if (section.isEmpty()) {
      throw place.failure("'" + word + ":' must be inside a section such as 'zone:'");
    }
    if (isItem) {
      found.add(new LegacyConfigSection(place, section, new ArrayList<>()));
    }
    found.getLast().settings().add(normalized(new LegacyConfigLine(place, word, values)));
  }

  /// Validates a setting. Enumerations are converted to lower case, and booleans to `on` or `off`.
  private LegacyConfigLine normalized(LegacyConfigLine line) {
    // In the log section, quic sets a severity.
    var choices = section.equals("log") ? null : CHOICES.get(line.keyword());
    // An empty condition must not be mistaken for an absent condition, which matches all clients.
    boolean isRequired =
        choices != null || (section.equals("acl") && !line.keyword().equals("comment"));
    if (isRequired && line.values().isEmpty()) {
      throw line.place().failure("'" + line.keyword() + ":' requires a value");
    }
    if (choices == null) {
      return line;
    }
    var values = new ArrayList<String>();
    for (var text : line.values()) {
      var value = text.toLowerCase(Locale.ROOT);
      if (!choices.contains(value)) {
        throw line.place()
            .failure(
                "'%s' is not valid for %s: use one of %s"
                    .formatted(text, line.keyword(), String.join(", ", choices)));
      }
      values.add(value.replace("true", "on").replace("false", "off"));
    }
    return new LegacyConfigLine(line.place(), line.keyword(), values);
  }

  private void include(LegacyConfigFile file, ConfigLocation place, List<String> values) {
    if (values.isEmpty()) {
      throw place.failure("'include:' requires a file name");
    }
    if (Files.isDirectory(file.directory().resolve(values.getFirst()))) {
      throw place.failure(
          "Knot DNS ignores an included directory: remove this line, or use a pattern such as "
              + values.getFirst()
              + "/*.conf");
    }
    file.included(place, values.getFirst(), file.directory()).forEach(this::read);
  }

  private static List<String> values(ConfigLocation place, String text) {
    var values = new ArrayList<String>();
    var value = VALUE.matcher(text);
    while (value.find()) {
      values.add(value.group(1) == null ? value.group(2) : value.group(1).replace("\\\"", "\""));
    }
    if (text.startsWith("[") != text.stripTrailing().endsWith("]")) {
      throw place.failure("a list must open and close on the same line, as in [one, two]");
    }
    if (!text.startsWith("[") && values.size() > 1) {
      throw place.failure("multiple values must be enclosed in brackets, as in [one, two]");
    }
    values.removeIf(String::isEmpty); // a zone overrides a template's list with ""
    return values;
  }
}
