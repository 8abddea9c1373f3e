package io.swarmdns.server.config;

import io.swarmdns.zone.name.Nearest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/// Reads a configuration: matches the YAML tree against the declared keys, applies the environment
/// variables, and fills in the defaults. Continues after an error, so that all errors are reported
/// together.
final class ConfigurationReader {
  private static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");
  private static final Pattern COMMA = Pattern.compile("\\s*,\\s*");

  /// The maximum number of characters of a value that an error message quotes.
  private static final int SHOWN_MAX = 80;

  /// The reader stops after this many problems, because the advice for each one is expensive.
  private static final int PROBLEMS_MAX = 100;

  private final String label;
  private final ConfigValues values;
  private final List<ConfigProblem> problems = new ArrayList<>();

  /// @param file the configuration file, as named in messages; relative paths in the configuration
  ///   are resolved against the file's directory
  ConfigurationReader(Path file) {
    this.label = file.toString();
    Path parent = file.toAbsolutePath().getParent();
    this.values = new ConfigValues(parent == null ? file.toAbsolutePath() : parent);
  }

  /// @throws ConfigurationException with all problems found
  ConfigValues read(Optional<Node> root, Map<String, String> environment)
      throws ConfigurationException {
    root.ifPresent(file -> readSection("", List.of(), file));
    for (ConfigSection section : Configuration.SECTIONS) {
      for (ConfigKey<?> key : section.keys()) {
        override(key, environment);
        setDefault(key);
      }
    }
    if (problems.isEmpty()) {
      ProxyProtocolSection.problem(values).ifPresent(problems::add);
      TlsSection.problem(values).ifPresent(problems::add);
      List.of(HttpListenerSection.DOH, ApiSection.PORT, HttpListenerSection.DYNDNS)
          .forEach(port -> port.problem(values).ifPresent(problems::add));
      OpenIdSection.problem(values).ifPresent(problems::add);
      TransfersSection.problem(values).ifPresent(problems::add);
      BootstrapSection.problem(values).ifPresent(problems::add);
      SigningSection.problem(values).ifPresent(problems::add);
    }
    if (!problems.isEmpty()) {
      throw new ConfigurationException(problems);
    }
    return values;
  }

  /// Reads the keys and the nested sections of a section.
  ///
  /// @param path the section's name; empty for the whole file
  private void readSection(String path, List<ConfigKey<?>> declared, Node node) {
    Map<String, ConfigKey<?>> keys =
        declared.stream().collect(Collectors.toMap(ConfigKey::name, Function.identity()));
    Map<String, ConfigSection> sections =
        Configuration.SECTIONS.stream()
            .filter(section -> section.parent().equals(path))
            .collect(Collectors.toMap(ConfigSection::label, Function.identity()));
    for (NodeTuple entry : entries(node, path.isEmpty() ? "the file" : "'" + path + "'")) {
      if (problems.size() >= PROBLEMS_MAX) {
        return;
      }
      String name = name(entry.getKeyNode());
      ConfigKey<?> key = keys.get(name);
      ConfigSection section = sections.get(name);
      if (key != null) {
        readValue(key, entry.getValueNode());
      } else if (section == null) {
        var known = new HashSet<>(keys.keySet());
        known.addAll(sections.keySet());
        reportUnknownKey(entry.getKeyNode(), name, known);
      } else if (!isAbsent(entry.getValueNode())) {
        readSection(section.name(), section.keys(), entry.getValueNode());
      }
    }
  }

  /// Returns the entries of a YAML mapping. If the YAML node is not a mapping, records a problem
  /// and returns no entries. A duplicate key is also recorded as a problem, because the intended
  /// value is ambiguous.
  private List<NodeTuple> entries(Node node, String what) {
    if (!(node instanceof MappingNode mapping)) {
      problem(node, what + " must consist of 'key: value' lines", "");
      return List.of();
    }
    Set<String> seen = new HashSet<>();
    for (NodeTuple entry : mapping.getValue()) {
      if (!seen.add(name(entry.getKeyNode()))) {
        problem(
            entry.getKeyNode(),
            "duplicate key '" + printable(name(entry.getKeyNode())) + "'",
            "remove one of them");
      }
    }
    return mapping.getValue();
  }

  private static String name(Node key) {
    return key instanceof ScalarNode scalar ? scalar.getValue() : "";
  }

  private void reportUnknownKey(Node at, String name, Set<String> known) {
    String advice =
        Nearest.to(name, known)
            .map(nearest -> "did you mean '" + nearest + "'?")
            .or(() -> portHint(name, known))
            .or(() -> sectionHint(name))
            .orElseGet(
                () -> "valid keys here: " + String.join(", ", known.stream().sorted().toList()));
    problem(at, "unknown key '" + printable(name) + "'", advice);
  }

  private static Optional<String> portHint(String name, Set<String> known) {
    return name.equals("port") && known.contains("addresses")
        ? Optional.of("append the port to the address, as in addresses: [\"192.0.2.1:5300\"]")
        : Optional.empty();
  }

  /// Returns a hint that names the correct sections, if the key exists but is in the wrong section.
  private static Optional<String> sectionHint(String name) {
    List<String> places =
        Configuration.SECTIONS.stream()
            .filter(section -> section.keys().stream().anyMatch(key -> key.name().equals(name)))
            .map(section -> "'" + section.name() + "'")
            .toList();
    return places.isEmpty()
        ? Optional.empty()
        : Optional.of("this key belongs under " + String.join(" or ", places));
  }

  /// Returns whether a YAML node is empty or null.
  private static boolean isAbsent(Node node) {
    return node instanceof ScalarNode scalar
        && scalar.getScalarStyle() == ScalarStyle.PLAIN
        && NULLS.contains(scalar.getValue());
  }

  private <T> void readValue(ConfigKey<T> key, Node node) {
    if (isAbsent(node)) {
      problem(
          node,
          "'" + key.path() + "' has no value",
          "comment out the line to use the default, or write \"\" for an empty value");
    } else if (node instanceof ScalarNode scalar) {
      read(key, List.of(new Scalar(location(node), scalar.getValue())), location(node));
    } else if (node instanceof SequenceNode sequence && key.type() instanceof ValueType.Many<?>) {
      read(key, sequence.getValue().stream().map(this::element).toList(), location(node));
    } else {
      problem(
          node,
          "'" + key.path() + "' has the wrong type of value; expected: " + key.type().description(),
          "");
    }
  }

  private Scalar element(Node node) {
    if (node instanceof ScalarNode scalar) {
      return new Scalar(location(node), scalar.getValue());
    }
    problem(node, "a list element must be a single value, not a list or a mapping", "");
    return new Scalar(location(node), "");
  }

  private <T> void override(ConfigKey<T> key, Map<String, String> environment) {
    String variable = key.environmentVariable();
    String text = environment.get(variable);
    if (text == null) {
      return;
    }
    List<String> parts =
        key.type() instanceof ValueType.Single<?>
            ? List.of(text)
            : COMMA.splitAsStream(text.strip()).filter(part -> !part.isEmpty()).toList();
    read(key, parts.stream().map(part -> new Scalar(variable, part)).toList(), variable);
  }

  private <T> void setDefault(ConfigKey<T> key) {
    if (!values.has(key)) {
      read(key, key.defaults().stream().map(text -> new Scalar("default", text)).toList(), label);
      values.markDefault(key);
    }
  }

  private <T> void read(ConfigKey<T> key, List<Scalar> texts, String place) {
    switch (key.type()) {
      case ValueType.Single<T> single ->
          parse(key, single, texts.getFirst()).ifPresent(value -> values.put(key, value, place));
      case ValueType.Many<?> many -> readList(key, many, texts, place);
    }
  }

  @SuppressWarnings("unchecked") // a key whose type is Many<E> is a ConfigKey<List<E>>
  private <T, E> void readList(
      ConfigKey<T> key, ValueType.Many<E> many, List<Scalar> texts, String place) {
    if (texts.size() < many.sizeMin() || texts.size() > many.sizeMax()) {
      String wanted = "from " + many.sizeMin() + " to " + many.sizeMax();
      String message =
          "'" + key.path() + "' must have " + wanted + " values, but has " + texts.size();
      problems.add(new ConfigProblem(place, message, ""));
      return;
    }
    List<E> elements = new ArrayList<>();
    for (Scalar text : texts) {
      parse(key, many.element(), text).ifPresent(elements::add);
    }
    if (new HashSet<>(elements).size() < elements.size()) {
      String message = "'" + key.path() + "' lists the same value twice";
      problems.add(new ConfigProblem(texts.getFirst().location(), message, "remove the duplicate"));
    }
    values.put((ConfigKey<List<E>>) key, List.copyOf(elements), place);
  }

  private <E> Optional<E> parse(ConfigKey<?> key, ValueType.Single<E> type, Scalar text) {
    try {
      return Optional.of(type.parse().apply(text.text()));
    } catch (IllegalArgumentException e) {
      String message = "'" + key.path() + "': '" + printable(text.text()) + "' " + e.getMessage();
      problems.add(
          new ConfigProblem(text.location(), message, "expected: " + key.type().description()));
      return Optional.empty();
    }
  }

  private void problem(Node at, String message, String advice) {
    problems.add(new ConfigProblem(location(at), message, advice));
  }

  private String location(Node node) {
    return label + node.getStartMark().map(YamlFile::lineAndColumn).orElse("");
  }

  /// Prepares input text for a one-line message: replaces invisible characters and truncates long
  /// text.
  private static String printable(String text) {
    String printable = text.replaceAll("\\p{Cntrl}", "?").replace("\u00a0", "<U+00A0>");
    return printable.length() <= SHOWN_MAX ? printable : printable.substring(0, SHOWN_MAX) + "…";
  }

  /// The unparsed text of a scalar value, and its location for error messages.
  private record Scalar(String location, String text) {}
}
