package io.swarmdns.admin.http.api;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.swarmdns.admin.http.Json;
import io.swarmdns.proto.ApiError;
import io.swarmdns.proto.FieldAnnotations;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/// Converts protobuf messages to JSON Schema, with the comments of the `.proto` files as
/// descriptions. Not thread-safe.
final class JsonSchemas {
  private final Map<String, Object> schemas = new TreeMap<>();
  private final Map<Position, String> comments = new HashMap<>();

  /// @param path identifies a declaration, as `SourceCodeInfo` in descriptor.proto explains
  private record Position(String file, List<Integer> path) {}

  JsonSchemas() throws IOException {
    try (var in = ApiError.class.getResourceAsStream("/swarmdns.protobin")) {
      for (var file : FileDescriptorSet.parseFrom(Objects.requireNonNull(in)).getFileList()) {
        for (var location : file.getSourceCodeInfo().getLocationList()) {
          var text = location.getLeadingComments() + location.getTrailingComments();
          if (!text.isBlank()) {
            comments.put(
                new Position(file.getName(), location.getPathList()),
                text.strip().replaceAll("\\s+", " "));
          }
        }
      }
    }
  }

  /// Returns the schemas of all messages to which [#reference] has referred.
  Map<String, Object> referenced() {
    return schemas;
  }

  Map<String, Object> reference(Descriptor message) {
    var properties = Json.object();
    var object = Json.object("type", "object", "properties", properties);
    if (schemas.putIfAbsent(message.getFullName(), object) == null) {
      comment(message, path(message)).ifPresent(text -> object.put("description", text));
      for (var field : message.getFields()) {
        var schema = ofField(field);
        description(field).ifPresent(text -> schema.put("description", text));
        properties.put(field.getName(), schema);
      }
    }
    return Json.object("$ref", "#/components/schemas/" + message.getFullName());
  }

  Optional<String> description(FieldDescriptor field) {
    var path = path(field.getContainingType());
    path.addAll(List.of(DescriptorProto.FIELD_FIELD_NUMBER, field.getIndex()));
    boolean isZone = field.getOptions().getExtension(FieldAnnotations.zoneId);
    return comment(field.getContainingType(), path)
        .or(() ->
            Optional.of("A zone's name, such as example.org., or example.org..office in a view.")
                .filter(_ -> isZone));
  }

  private Optional<String> comment(Descriptor message, List<Integer> path) {
    return Optional.ofNullable(comments.get(new Position(message.getFile().getName(), path)));
  }

  private static List<Integer> path(Descriptor message) {
    var outer = message.getContainingType();
    var path = outer == null ? new ArrayList<Integer>() : path(outer);
    path.add(
        outer == null
            ? FileDescriptorProto.MESSAGE_TYPE_FIELD_NUMBER
            : DescriptorProto.NESTED_TYPE_FIELD_NUMBER);
    path.add(message.getIndex());
    return path;
  }

  private Map<String, Object> ofField(FieldDescriptor field) {
    if (field.isMapField()) {
      return Json.object(
          "type",
          "object",
          "additionalProperties",
          ofValue(field.getMessageType().findFieldByName("value")));
    }
    return field.isRepeated() ? listOf(ofValue(field)) : ofValue(field);
  }

  private Map<String, Object> ofValue(FieldDescriptor field) {
    return switch (field.getJavaType()) {
      // Serials are unsigned, so they exceed the default format of code generators.
      case INT ->
          field.getType() == FieldDescriptor.Type.FIXED32 || field.getName().endsWith("serial")
              ? Json.object("type", "integer", "format", "int64")
              : type("integer");
      case LONG -> Json.object("type", "string", "format", "int64");
      case FLOAT, DOUBLE -> type("number");
      case BOOLEAN -> type("boolean");
      case STRING -> type("string");
      case BYTE_STRING -> Json.object("type", "string", "contentEncoding", "base64");
      case ENUM ->
          Json.object(
              "type",
              "string",
              "enum",
              field.getEnumType().getValues().stream().map(EnumValueDescriptor::getName).toList());
      case MESSAGE -> reference(field.getMessageType());
    };
  }

  static Map<String, Object> listOf(Object item) {
    return Json.object("type", "array", "items", item);
  }

  static Map<String, Object> type(String name) {
    return Json.object("type", name);
  }
}
