package io.swarmdns.server.config;

import io.swarmdns.zone.name.Nearest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/// The text of a configuration file, in which single keys can be set. Comments and layout are kept.
public record ConfigurationText(Path file, String text) {
  private static final int INDENT = 2;

  /// Sets a key. As in environment variables, commas separate the elements of a list.
  public ConfigurationText with(String path, String value) throws ConfigurationException {
    var keys = new TreeMap<String, ConfigKey<?>>();
    Configuration.SECTIONS.forEach(
        section -> section.keys().forEach(key -> keys.put(key.path(), key)));
    var key = keys.get(path);
    if (key == null) {
      throw new ConfigurationException(
          List.of(
              new ConfigProblem(
                  path,
                  "unknown key",
                  Nearest.to(path, keys.keySet())
                      .map(near -> "did you mean " + near + "?")
                      .orElse("see swarmdnsd sample-config"))));
    }
    var yaml = key.type() instanceof ValueType.Many<?> ? list(value) : scalar(value);
    return set(
        null,
        YamlFile.parse(file.toString(), text).orElse(null),
        List.of(path.split("\\.", -1)),
        yaml);
  }

  /// Validates the text as if it were in the file.
  public Configuration read() throws ConfigurationException {
    return Configuration.of(
        new ConfigurationReader(file).read(YamlFile.parse(file.toString(), text), Map.of()));
  }

  /// Also accepts the brackets and quotes of the sample file.
  private static String list(String value) {
    return Stream.of(value.replaceFirst("^\\[([^\\]]*|.*\")]$", "$1").split(",", -1))
        .map(String::strip)
        .filter(part -> !part.isEmpty())
        .map(ConfigurationText::scalar)
        .collect(Collectors.joining(", ", "[", "]"));
  }

  private static String scalar(String value) {
    var bare = value.replaceFirst("^\"(.*)\"$", "$1");
    return bare.matches("[\\w/][\\w./-]*") && !bare.equalsIgnoreCase("null")
        ? bare
        : "'" + bare.replace("'", "''") + "'";
  }

  /// @param heading the key of the section; null for the whole file
  private ConfigurationText set(
      @Nullable Node heading, @Nullable Node section, List<String> path, String value) {
    var entries =
        section instanceof MappingNode mapping ? mapping.getValue() : List.<NodeTuple>of();
    for (var entry : entries) {
      if (entry.getKeyNode() instanceof ScalarNode name
          && name.getValue().equals(path.getFirst())) {
        return path.size() > 1
            ? set(name, entry.getValueNode(), path.subList(1, path.size()), value)
            : replace(end(name), end(entry.getValueNode()), ": " + value);
      }
    }
    if (section instanceof MappingNode mapping && mapping.getFlowStyle() == FlowStyle.FLOW) {
      int inside = offset(mapping.getStartMark()) + 1;
      return replace(
          inside,
          inside,
          String.join(": {", path)
              + ": "
              + value
              + "}".repeat(path.size() - 1)
              + (entries.isEmpty() ? "" : ", "));
    }
    int indent = heading == null ? 0 : column(heading) + INDENT;
    return insert(
        heading == null ? text.length() : end(heading),
        entries.isEmpty() ? indent : column(entries.getFirst().getKeyNode()),
        path,
        value);
  }

  /// Replaces the key's commented line in the section, or adds lines after the heading.
  private ConfigurationText insert(int headingEnd, int indent, List<String> path, String value) {
    var newline = text.contains("\r\n") ? "\r\n" : "\n";
    var lines =
        IntStream.range(0, path.size())
                .mapToObj(depth -> " ".repeat(indent + depth * INDENT) + path.get(depth) + ":")
                .collect(Collectors.joining(newline))
            + " "
            + value;
    var commentOrEnd =
        Pattern.compile(
                "(?m)^(?:( {%d}#%s:.*)| {0,%d}[^\\s#])"
                    .formatted(indent, path.getFirst(), Math.max(0, indent - 1)))
            .matcher(text);
    if (commentOrEnd.find(headingEnd) && commentOrEnd.group(1) != null) {
      return replace(commentOrEnd.start(), commentOrEnd.end(), lines);
    }
    int lineEnd = text.indexOf('\n', headingEnd);
    return lineEnd < 0
        ? replace(text.length(), text.length(), newline + lines + newline)
        : replace(lineEnd + 1, lineEnd + 1, lines + newline);
  }

  private ConfigurationText replace(int start, int end, String replacement) {
    return new ConfigurationText(
        file, text.substring(0, start) + replacement + text.substring(end));
  }

  /// The parser's end of a block sequence is after the following comments.
  private int end(Node node) {
    return node instanceof SequenceNode list && list.getFlowStyle() != FlowStyle.FLOW
        ? end(list.getValue().getLast())
        : offset(node.getEndMark());
  }

  private int offset(Optional<Mark> mark) {
    return text.offsetByCodePoints(0, mark.orElseThrow().getIndex());
  }

  private static int column(Node node) {
    return node.getStartMark().orElseThrow().getColumn();
  }

  public static ConfigurationText of(Path file) throws ConfigurationException {
    return new ConfigurationText(file, YamlFile.text(file));
  }
}
