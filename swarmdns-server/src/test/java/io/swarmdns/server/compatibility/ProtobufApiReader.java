package io.swarmdns.server.compatibility;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.GeneratedFile;
import com.google.protobuf.GeneratorNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Reads the [Api] of a protobuf schema: everything that determines the wire format, the JSON
/// format and the generated Java classes.
final class ProtobufApiReader {
  private final Api api = new Api();

  private ProtobufApiReader() {}

  static Api read(ClassPathEntry generated) throws IOException, ReflectiveOperationException {
    List<FileDescriptor> files = new ArrayList<>();
    for (var name : generated.topLevelClasses()) {
      var type = Class.forName(name, false, ProtobufApiReader.class.getClassLoader());
      if (GeneratedFile.class.isAssignableFrom(type)) {
        files.add((FileDescriptor) type.getMethod("getDescriptor").invoke(null));
      }
    }
    return read(files);
  }

  static Api read(List<FileDescriptor> files) {
    var reader = new ProtobufApiReader();
    files.forEach(reader::addFile);
    return reader.api;
  }

  /// Users import a type by the name of its file, so a type cannot move to another file.
  private void addFile(FileDescriptor file) {
    var entry = api.add("file " + file.getName());
    entry.add("syntax " + file.toProto().getSyntax());
    entry.add("java_package " + GeneratorNames.getFileJavaPackage(file));
    entry.add("java_outer_classname " + GeneratorNames.getFileClassName(file));
    entry.add("java_multiple_files " + file.getOptions().getJavaMultipleFiles());
    file.getPublicDependencies().forEach(each -> entry.add("import public " + each.getName()));
    for (var message : file.getMessageTypes()) {
      entry.add("message " + message.getName());
      addMessage(message);
    }
    for (var type : file.getEnumTypes()) {
      entry.add("enum " + type.getName());
      addEnum(type);
    }
    for (var service : file.getServices()) {
      entry.add("service " + service.getName());
      addService(service);
    }
  }

  private void addMessage(Descriptor message) {
    var entry = api.add("message " + message.getFullName());
    for (var field : message.getFields()) {
      var json = field.getJsonName().equals(field.getName()) ? "" : " json " + field.getJsonName();
      entry.add(
          "%s = %s: %s%s%s"
              .formatted(field.getName(), field.getNumber(), label(field), type(field), json));
    }
    message.getNestedTypes().forEach(this::addMessage);
    message.getEnumTypes().forEach(this::addEnum);
  }

  private static String label(FieldDescriptor field) {
    var oneof = field.getRealContainingOneof();
    if (oneof != null) {
      return "oneof " + oneof.getName() + " ";
    }
    if (field.isRepeated()) {
      return field.isMapField() ? "map " : "repeated ";
    }
    return field.hasPresence() ? "optional " : "";
  }

  private static String type(FieldDescriptor field) {
    return switch (field.getType()) {
      case MESSAGE -> field.getMessageType().getFullName();
      case ENUM -> field.getEnumType().getFullName();
      default -> field.getType().name().toLowerCase(Locale.ROOT);
    };
  }

  private void addEnum(EnumDescriptor type) {
    var entry = api.add("enum " + type.getFullName());
    type.getValues().forEach(value -> entry.add(value.getName() + " = " + value.getNumber()));
  }

  private void addService(ServiceDescriptor service) {
    var entry = api.add("service " + service.getFullName());
    for (var rpc : service.getMethods()) {
      var request = (rpc.isClientStreaming() ? "stream " : "") + rpc.getInputType().getFullName();
      var response = (rpc.isServerStreaming() ? "stream " : "") + rpc.getOutputType().getFullName();
      entry.add(rpc.getName() + "(" + request + "): " + response);
    }
  }
}
