package io.swarmdns.ctl.yaml;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.swarmdns.proto.Grant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.representer.StandardRepresenter;

/// Writes messages as YAML, without the fields that have their default values.
public final class YamlWriter {
  /// The value of `version` in a settings file. It also tells such a file from other YAML files.
  public static final String VERSION = "swarmdns/1";

  private static final int INLINE_CHARACTERS_MAX = 80;
  private static final DumpSettings SETTINGS =
      DumpSettings.builder()
          .setDefaultFlowStyle(FlowStyle.BLOCK)
          .setSplitLines(false)
          .setWidth(Integer.MAX_VALUE)
          .setDereferenceAliases(true)
          .build();

  private YamlWriter() {}

  /// Writes each element of a list on its own line.
  public static String write(Message message) {
    return new Dump(SETTINGS).dumpToString(tree(message));
  }

  /// Writes short lists on one line.
  public static String compact(Object tree) {
    return new Dump(
            SETTINGS,
            new StandardRepresenter(SETTINGS) {
              @Override
              protected Node representSequence(Tag tag, Iterable<?> items, FlowStyle style) {
                var all = items.iterator();
                boolean isShort =
                    all.hasNext()
                        && !(all.next() instanceof Map)
                        && items.toString().length() <= INLINE_CHARACTERS_MAX;
                return super.representSequence(tag, items, isShort ? FlowStyle.FLOW : style);
              }
            })
        .dumpToString(tree);
  }

  /// Converts a message to maps, lists and scalars.
  public static Map<String, Object> tree(Message message) {
    var tree = new LinkedHashMap<String, Object>();
    YamlKeys.of(message.getDescriptorForType())
        .forEach((word, key) ->
            key.value(message).ifPresent(value -> tree.put(word, plain(key.field(), value))));
    if (message instanceof Grant grant) {
      GrantWords.write(grant, tree);
    }
    return tree;
  }

  private static Object plain(FieldDescriptor field, Object value) {
    if (value instanceof List<?> list) {
      return list.stream().map(item -> plain(field, item)).toList();
    }
    return YamlScalar.of(field)
        .map(form -> form.printer().apply(value))
        .orElseGet(() -> tree((Message) value));
  }
}
