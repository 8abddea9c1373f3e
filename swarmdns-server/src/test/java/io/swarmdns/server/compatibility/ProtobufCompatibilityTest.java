package io.swarmdns.server.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.TextFormat;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each test case replaces a text in a released schema.
class ProtobufCompatibilityTest {
  private static final String SCHEMA =
      """
      name: "api.proto" package: "v1" syntax: "proto3"
      options { java_package: "example" java_multiple_files: true }
      message_type { name: "Empty" }
      message_type { name: "Spare" }
      message_type {
        name: "Zone"
        field { name: "owner" number: 1 type_name: "Empty" }
        field { name: "text" number: 2 type: TYPE_STRING oneof_index: 0 }
        field { name: "ttl" number: 3 type: TYPE_INT32 }
        field { name: "serial" number: 4 type: TYPE_UINT32 proto3_optional: true oneof_index: 1 }
        oneof_decl { name: "content" }
        oneof_decl { name: "_serial" }
        nested_type { name: "Note" }
        enum_type { name: "Kind" value { name: "NONE" number: 0 } value { name: "ALL" number: 7 } }
      }
      service { name: "Admin" method { name: "Get" input_type: "Empty" output_type: "Zone" } }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          message_type { name: "Spare" } | '' | message v1.Spare
          nested_type { name: "Note" } | '' | message v1.Zone.Note
          field { name: "ttl" number: 3 type: TYPE_INT32 } | '' | ttl = 3
          "ttl" | "lifetime" json_name: "ttl" | ttl = 3
          "ttl" | "ttl" json_name: "lifetime" | ttl = 3
          "ttl" | "ttl" label: LABEL_REPEATED | ttl = 3
          "ttl" | "ttl" oneof_index: 0 | ttl = 3
          number: 3 | number: 9 | ttl = 3
          TYPE_INT32 | TYPE_SINT32 | ttl = 3
          type_name: "Empty" | type_name: "Spare" | owner = 1
          proto3_optional: true | '' | serial = 4
          "content" | "body" | text = 2
          "Kind" | "Sort" | enum v1.Zone.Kind
          value { name: "ALL" number: 7 } | '' | ALL = 7
          "ALL" | "EVERY" | ALL = 7
          number: 7 | number: 8 | ALL = 7
          "Admin" | "Control" | service v1.Admin
          "Get" | "Read" | Get(
          "Get" | "Get" client_streaming: true | Get(
          "Get" | "Get" server_streaming: true | Get(
          input_type: "Empty" | input_type: "Spare" | Get(
          output_type: "Zone" | output_type: "Spare" | Get(
          "v1" | "v2" | message v1.Zone
          api.proto | other.proto | file api.proto
          "example" | "other" | java_package
          java_multiple_files: true | '' | java_multiple_files
          service { | message_type { name: "Api" } service { | java_outer_classname
          """)
  void anIncompatibleChangeIsReported(String text, String replacement, String expected)
      throws Exception {
    var breaks = breaks(text, replacement);
    assertTrue(breaks.stream().anyMatch(each -> each.contains(expected)), breaks.toString());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "api.proto" | message_type { name: "New" }
          name: "Zone" | field { name: "new" number: 9 type: TYPE_BOOL }
          number: 7 } | value { name: "NEW" number: 9 }
          "Admin" | method { name: "New" input_type: "Empty" output_type: "Empty" }
          "ttl" | options { deprecated: true }
          """)
  void anAdditionIsAccepted(String text, String addition) throws Exception {
    assertEquals(List.of(), breaks(text, text + " " + addition));
  }

  private static List<String> breaks(String text, String replacement) throws Exception {
    assertTrue(SCHEMA.contains(text), text);
    return Api.parse(read(SCHEMA).text()).breaksIn(read(SCHEMA.replace(text, replacement)));
  }

  private static Api read(String schema) throws Exception {
    var file = TextFormat.parse(schema, FileDescriptorProto.class);
    return ProtobufApiReader.read(List.of(FileDescriptor.buildFrom(file, new FileDescriptor[0])));
  }
}
