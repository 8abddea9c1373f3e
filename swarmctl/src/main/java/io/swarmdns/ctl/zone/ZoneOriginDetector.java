package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.typed.ZoneOrigins;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/// Which zone a text is of, where its file's name does not say so: the name that has the SOA.
final class ZoneOriginDetector {
  /// The SOA is the first record; before it are comments and directives.
  private static final int LINES_MAX = 1000;

  private ZoneOriginDetector() {}

  /// Empty when the text's names are all relative to what its file is called.
  static Optional<String> of(Path file) throws IOException {
    String origin = "";
    String owner = "";
    // As single bytes: whatever else is in the file, names are ASCII.
    try (BufferedReader text = Files.newBufferedReader(file, StandardCharsets.ISO_8859_1)) {
      for (int i = 0; i < LINES_MAX; i++) {
        String line = text.readLine();
        if (line == null) {
          break;
        }
        String[] words = line.replaceFirst(";.*", "").stripTrailing().split("[ \t]+");
        if (words[0].equalsIgnoreCase("$ORIGIN") && words.length > 1) {
          origin = within(words[1], origin);
        } else if (!words[0].isEmpty()) {
          owner = words[0];
        }
        if (hasSoa(words)) {
          String name = owner.equals("@") ? origin : within(owner, origin);
          return name.isEmpty() ? Optional.empty() : Optional.of(ZoneOrigins.absolute(name));
        }
      }
    }
    return Optional.empty();
  }

  /// The first word is a name, or empty; before the type are a TTL and a class at most.
  private static boolean hasSoa(String[] words) {
    for (int i = 1; i < Math.min(words.length, 4); i++) {
      if (words[i].toUpperCase(Locale.ROOT).equals("SOA")) {
        return true;
      }
    }
    return false;
  }

  /// Where no origin is known, a name with a dot inside lacks nothing but that at its end; any
  /// other says nothing.
  private static String within(String name, String origin) {
    if (name.endsWith(".")) {
      return name;
    }
    if (origin.isEmpty()) {
      return name.indexOf('.') > 0 ? name + "." : "";
    }
    return name + "." + origin;
  }
}
