package io.swarmdns.ctl.steer;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.proto.SteeringDefinitions;
import io.swarmdns.proto.TargetSpec;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/// Converts pools and steering policies to and from YAML. The keys are the names of the protobuf
/// fields, with hyphens and without the suffix `_millis`.
///
/// @param file the file name for error messages
record SteeringYaml(String file) {
  /// Stands for `state: auto`, which protobuf cannot distinguish from an omitted state.
  static final int EXPLICIT_AUTO = -1;

  private static final String MILLIS = "_millis";
  private static final int CHARACTERS_MAX = 16 << 20;

  static String write(Message message) {
    var settings =
        DumpSettings.builder().setDefaultFlowStyle(FlowStyle.BLOCK).setSplitLines(false).build();
    return new Dump(settings).dumpToString(tree(message));
  }

  private static Map<String, Object> tree(Message message) {
    var tree = new LinkedHashMap<String, Object>();
    message
        .getAllFields()
        .forEach((field, value) -> tree.put(key(field), plainValue(field, value)));
    return tree;
  }

  private static Object plainValue(FieldDescriptor field, Object value) {
    return switch (value) {
      case List<?> list -> list.stream().map(item -> plainValue(field, item)).toList();
      case Message message -> tree(message);
      case EnumValueDescriptor constant -> word(constant);
      case Integer millis when field.getName().endsWith(MILLIS) -> CheckDurations.ofMillis(millis);
      default -> value;
    };
  }

  private static String key(FieldDescriptor field) {
    return field.getName().replace(MILLIS, "").replace('_', '-');
  }

  private static String word(EnumValueDescriptor constant) {
    return constant.getName().toLowerCase(Locale.ROOT);
  }

  /// @throws CommandFailure if the text is not valid YAML, or has an unknown key or invalid value
  SteeringDefinitions read(String text) {
    var settings = LoadSettings.builder().setLabel(file).setCodePointLimit(CHARACTERS_MAX).build();
    var definitions = SteeringDefinitions.newBuilder();
    try {
      new Compose(settings).composeString(text).ifPresent(root -> fill(definitions, root));
    } catch (YamlEngineException e) {
      throw CommandFailure.refused(file + ": invalid YAML: " + e.getMessage());
    }
    return definitions.build();
  }

  private Message fill(Message.Builder message, Node node) {
    var fields = new LinkedHashMap<String, FieldDescriptor>();
    message.getDescriptorForType().getFields().forEach(field -> fields.put(key(field), field));
    var known = String.join(", ", fields.keySet());
    if (!(node instanceof MappingNode mapping)) {
      throw error(node, "expected a mapping with the keys " + known);
    }
    var seen = new HashSet<String>();
    for (var entry : mapping.getValue()) {
      var key = scalar(entry.getKeyNode());
      var field = fields.get(key);
      if (field == null) {
        throw error(entry.getKeyNode(), "unknown key '" + key + "'; expected one of " + known);
      }
      if (!seen.add(key)) {
        throw error(entry.getKeyNode(), "the key '" + key + "' occurs twice");
      }
      set(message, field, entry.getValueNode());
    }
    if (message instanceof TargetSpec.Builder target
        && seen.contains("state")
        && target.getState() == TargetSpec.State.AUTO) {
      target.setStateValue(EXPLICIT_AUTO);
    }
    return message.build();
  }

  private void set(Message.Builder message, FieldDescriptor field, Node node) {
    if (!field.isRepeated()) {
      message.setField(field, value(message, field, node));
    } else if (node instanceof SequenceNode list) {
      list.getValue().forEach(item -> message.addRepeatedField(field, value(message, field, item)));
    } else {
      throw error(node, key(field) + " must be a list");
    }
  }

  private Object value(Message.Builder message, FieldDescriptor field, Node node) {
    try {
      return switch (field.getJavaType()) {
        case MESSAGE -> fill(message.newBuilderForField(field), node);
        case ENUM -> constant(field.getEnumType().getValues(), scalar(node));
        case BOOLEAN -> Boolean.valueOf(matching(node, "true|false", "true or false"));
        case INT ->
            field.getName().endsWith(MILLIS)
                ? CheckDurations.parseMillis(scalar(node))
                : Integer.parseInt(matching(node, "[0-9]{1,9}", "a number"));
        default -> scalar(node);
      };
    } catch (IllegalArgumentException e) {
      throw error(node, key(field) + ": " + e.getMessage());
    }
  }

  private static EnumValueDescriptor constant(List<EnumValueDescriptor> constants, String text) {
    var words = constants.stream().map(SteeringYaml::word).toList();
    if (!words.contains(text)) {
      throw new IllegalArgumentException(
          "'" + text + "' is not one of " + String.join(", ", words));
    }
    return constants.get(words.indexOf(text));
  }

  private String matching(Node node, String pattern, String expected) {
    if (!scalar(node).matches(pattern)) {
      throw new IllegalArgumentException("'" + scalar(node) + "' is not " + expected);
    }
    return scalar(node);
  }

  private String scalar(Node node) {
    if (node instanceof ScalarNode scalar) {
      return scalar.getValue();
    }
    throw error(node, "expected a single value");
  }

  private CommandFailure error(Node node, String problem) {
    int line = node.getStartMark().map(mark -> mark.getLine() + 1).orElse(0);
    return CommandFailure.refused(file + ":" + line + ": " + problem);
  }
}
