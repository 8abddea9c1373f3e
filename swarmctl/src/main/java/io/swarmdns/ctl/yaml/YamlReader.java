package io.swarmdns.ctl.yaml;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.typed.NameArguments;
import io.swarmdns.proto.Declarations;
import io.swarmdns.proto.DeclaredApiKey;
import io.swarmdns.proto.FieldAnnotations;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.PoolSpec;
import io.swarmdns.proto.TargetSpec;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.text.TextFiles;
import io.swarmdns.system.text.YamlParser;
import io.swarmdns.system.text.YamlParser.Aliases;
import io.swarmdns.system.text.YamlParser.InvalidYamlException;
import io.swarmdns.zone.input.InvalidInputException;
import io.swarmdns.zone.name.Nearest;
import java.io.CharConversionException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import picocli.CommandLine.TypeConversionException;

/// Reads one YAML file into a message. Every error names the file and the line.
public final class YamlReader {
  /// Stands for `state: auto`, which protobuf cannot distinguish from an omitted state.
  public static final int EXPLICIT_AUTO = -1;

  /// Counts the values that aliases repeat, too.
  private static final int VALUES_MAX = 2_000_000;

  private final String file;
  private final Map<String, List<String>> positions = new HashMap<>();
  private int values;
  private long characters;

  public YamlReader(String file) {
    this.file = file;
  }

  /// The file and the line of each element of the top-level fields that the file has, by field
  /// name.
  public Map<String, List<String>> positions() {
    return positions;
  }

  /// @throws CommandFailure if the text is not valid YAML, or has an unknown key or invalid value
  public <B extends Message.Builder> B read(String text, B message) {
    try {
      YamlParser.parse(text, Aliases.ALLOWED).ifPresent(root -> fill(message, root));
    } catch (InvalidYamlException e) {
      throw error(e.mark(), String.valueOf(e.getMessage()));
    }
    return message;
  }

  private Message fill(Message.Builder message, Node node) {
    var keys = YamlKeys.of(message.getDescriptorForType());
    if (!(node instanceof MappingNode mapping)) {
      throw error(node, "expected a mapping with the keys " + String.join(", ", keys.keySet()));
    }
    var seen = new HashSet<String>();
    for (var entry : mapping.getValue()) {
      var word = scalar(entry.getKeyNode());
      var key = keys.get(word);
      if (!seen.add(word)) {
        throw error(entry.getKeyNode(), "the key '" + word + "' occurs twice");
      }
      if (key != null) {
        set(key.parent(message), key.field(), word, entry.getValueNode());
      } else if (!(message instanceof Declarations.Builder)
          || !(word.equals("version") || word.startsWith("x-"))) {
        throw error(
            entry.getKeyNode(),
            "unknown key '%s'%s; expected one of %s"
                .formatted(
                    word,
                    nearest(word, keys.keySet()).map(" (did you mean '%s'?)"::formatted).orElse(""),
                    String.join(", ", keys.keySet())));
      } else if (word.equals("version")
          && !scalar(entry.getValueNode()).equals(YamlWriter.VERSION)) {
        throw error(
            entry.getValueNode(), "this swarmctl reads only 'version: " + YamlWriter.VERSION + "'");
      }
    }
    try {
      complete(message, seen);
    } catch (IllegalArgumentException | InvalidInputException e) {
      throw error(node, String.valueOf(e.getMessage()));
    }
    return message.build();
  }

  private static Optional<String> nearest(String word, Set<String> known) {
    var lower = word.toLowerCase(Locale.ROOT);
    return known.stream()
        .filter(key -> lower.endsWith("-" + key) || key.startsWith(lower))
        .findFirst()
        .or(() -> Nearest.to(lower, known));
  }

  /// Applies the rules that concern several keys of a message.
  private static void complete(Message.Builder message, Set<String> seen) {
    switch (message) {
      case TargetSpec.Builder target
          when seen.contains("state") && target.getState() == TargetSpec.State.AUTO ->
          target.setStateValue(EXPLICIT_AUTO);
      case Grant.Builder grant -> {
        GrantWords.read(grant, seen);
        qualifyNames(grant, grant.getZonesList());
      }
      case DeclaredApiKey.Builder key ->
          qualifyNames(key.getKeyBuilder(), key.getKey().getZonesList());
      default -> {}
    }
  }

  private static void qualifyNames(Message.Builder scope, List<String> zones) {
    for (var name : List.of("names", "trees")) {
      var field = scope.getDescriptorForType().findFieldByName(name);
      for (int i = 0; i < scope.getRepeatedFieldCount(field); i++) {
        scope.setRepeatedField(
            field, i, NameArguments.within((String) scope.getRepeatedField(field, i), zones));
      }
    }
  }

  private void set(Message.Builder message, FieldDescriptor field, String word, Node node) {
    var items = new ArrayList<Node>();
    if (!field.isRepeated()) {
      items.add(node);
    } else if (node instanceof SequenceNode || YamlScalar.of(field).isPresent()) {
      flatten(node, items, 0);
    } else {
      throw error(
          node, word + " must be a list: start each element with '- ', or write [] for none");
    }
    if (word.equals("manages")
        && (items.isEmpty() || items.stream().anyMatch(YamlReader::isNull))) {
      throw error(node, "manages has no value; write 'all' or a list of zones");
    }
    if (message instanceof Declarations.Builder) {
      positions.put(
          field.getName(), items.stream().map(item -> position(item.getStartMark())).toList());
    } else if (!field.getFile().equals(PoolSpec.getDescriptor().getFile())
        && (items.isEmpty() || items.stream().anyMatch(YamlReader::isNull))) {
      // An omitted list often means "all", which is the opposite of what an empty list suggests.
      throw error(node, word + " has no value; add one, or remove the key");
    }
    for (var item : items) {
      var value = value(message, field, word, item);
      if (field.isRepeated()) {
        message.addRepeatedField(field, value);
      } else {
        message.setField(field, value);
      }
    }
  }

  private static boolean isNull(Node node) {
    return node instanceof ScalarNode scalar
        && scalar.isPlain()
        && List.of("", "~", "null").contains(scalar.getValue());
  }

  /// A list may contain other lists, so that aliases can be combined.
  private void flatten(Node node, List<Node> items, int depth) {
    if (depth > YamlParser.DEPTH_MAX) {
      throw error(node, "the lists are nested more than " + YamlParser.DEPTH_MAX + " levels deep");
    }
    if (++values > VALUES_MAX) {
      throw error(
          node,
          "the file has more than %,d list elements, including those that aliases repeat"
              .formatted(VALUES_MAX));
    }
    if (node instanceof SequenceNode list) {
      list.getValue().forEach(item -> flatten(item, items, depth + 1));
    } else {
      items.add(node);
    }
  }

  private Object value(Message.Builder message, FieldDescriptor field, String word, Node node) {
    var form = YamlScalar.of(field);
    if (form.isEmpty()) {
      return fill(message.newBuilderForField(field), node);
    }
    var text = scalar(node);
    if (text.equals(GrantWords.ALL_ZONES)
        && field.isRepeated()
        && field.getOptions().getExtension(FieldAnnotations.zoneId)
        && !(message instanceof Grant.Builder)) {
      throw error(node, word + ": only a grant accepts 'all'; list the zones, or remove the key");
    }
    try {
      return form.get().parser().apply(text);
    } catch (IllegalArgumentException
        | InvalidInputException
        | TypeConversionException
        | CommandFailure e) {
      throw error(node, word + ": " + e.getMessage());
    }
  }

  /// Reads the text of a YAML file. Binary data is refused like a syntax error.
  public static String text(Path file) throws IOException {
    try {
      return TextFiles.read(file);
    } catch (CharConversionException e) {
      throw CommandFailure.refused(ExceptionText.of(e));
    }
  }

  private String scalar(Node node) {
    if (!(node instanceof ScalarNode scalar)) {
      throw error(
          node, "expected a single value; put a value that contains ': ' or brackets in quotes");
    }
    characters += scalar.getValue().length();
    if (characters > YamlParser.BYTES_MAX) {
      throw error(node, "the aliases expand the file to more than 8 MiB");
    }
    return scalar.getValue();
  }

  private String position(Optional<Mark> mark) {
    return file + mark.map(at -> ":" + (at.getLine() + 1)).orElse("");
  }

  private CommandFailure error(Node node, String problem) {
    return error(node.getStartMark(), problem);
  }

  private CommandFailure error(Optional<Mark> mark, String problem) {
    return CommandFailure.refused(position(mark) + ": " + problem.replace("\u00a0", "<U+00A0>"));
  }
}
