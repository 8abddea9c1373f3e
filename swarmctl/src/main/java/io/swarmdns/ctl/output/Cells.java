package io.swarmdns.ctl.output;

import com.google.protobuf.ByteString;
import java.time.Instant;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Values of messages as [Columns] take them: null where the message has what stands for nothing.
public final class Cells {
  private static final int SHOWN_MAX = 3;

  private Cells() {}

  /// A moment; null for zero, which stands for not known.
  public static @Nullable Instant time(long millis) {
    return millis == 0 ? null : Instant.ofEpochMilli(millis);
  }

  public static @Nullable String orNull(String text) {
    return text.isEmpty() ? null : text;
  }

  /// The first of a list that may be too long for a table's cell, and how many more there are.
  public static String abbreviate(Collection<?> values) {
    var shown = values.stream().limit(SHOWN_MAX).map(String::valueOf).toList();
    int more = values.size() - shown.size();
    return String.join(", ", shown) + (more == 0 ? "" : " and " + more + " more");
  }

  public static String hex(ByteString bytes) {
    return HexFormat.of().formatHex(bytes.toByteArray());
  }

  /// An enum's constant for people: in lower case and without what tells it from others.
  public static String enumText(Enum<?> constant) {
    String name = constant.name().toLowerCase(Locale.ROOT);
    if (name.endsWith("unspecified") || name.equals("unrecognized")) {
      return "";
    }
    return name.replace("_node", "").replace('_', ' ');
  }
}
