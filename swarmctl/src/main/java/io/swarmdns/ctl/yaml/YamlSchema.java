package io.swarmdns.ctl.yaml;

import com.google.gson.GsonBuilder;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.swarmdns.proto.Declarations;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Generates the JSON Schema of settings files, for editors.
public final class YamlSchema {
  private YamlSchema() {}

  public static String text() {
    var root =
        mapping(
            Declarations.getDescriptor(), Map.of("version", Map.of("const", YamlWriter.VERSION)));
    root.putAll(
        Map.of(
            "$schema",
            "http://json-schema.org/draft-07/schema#",
            "title",
            "SwarmDNS settings",
            "required",
            List.of("version"),
            "patternProperties",
            Map.of("^x-", true)));
    return new GsonBuilder().setPrettyPrinting().create().toJson(root) + "\n";
  }

  private static Map<String, Object> mapping(Descriptor message, Map<String, Object> more) {
    var properties = new LinkedHashMap<>(more);
    YamlKeys.of(message).forEach((word, key) -> properties.put(word, value(key.field())));
    return new TreeMap<>(
        Map.of("type", "object", "properties", properties, "additionalProperties", false));
  }

  private static Object value(FieldDescriptor field) {
    var scalar = YamlScalar.of(field).map(form -> new TreeMap<>(form.schema()));
    if (scalar.isEmpty()) {
      var mapping = mapping(field.getMessageType(), Map.of());
      return field.isRepeated() ? array(mapping) : mapping;
    }
    var one = scalar.get();
    return field.isRepeated() ? anyOf(one, array(anyOf(one, Map.of("type", "array")))) : one;
  }

  private static Object array(Object items) {
    return new TreeMap<>(Map.of("type", "array", "items", items));
  }

  private static Object anyOf(Object one, Object other) {
    return Map.of("anyOf", List.of(one, other));
  }
}
