package io.swarmdns.admin.rpc;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.Setting;

/// Builds the protobuf messages of table tests from their text format.
final class TextMessages {
  private TextMessages() {}

  static <T extends Message> T parse(Class<T> type, String text) {
    try {
      return TextFormat.parse(text, type);
    } catch (TextFormat.ParseException e) {
      throw new IllegalArgumentException(text, e);
    }
  }

  /// Parses one setting per line.
  static Settings settings(String lines) {
    return Settings.of(lines.lines().map(line -> parse(Setting.class, line)).toList());
  }
}
