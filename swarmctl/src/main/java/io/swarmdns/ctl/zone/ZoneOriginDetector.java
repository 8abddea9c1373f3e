package io.swarmdns.ctl.zone;

import io.swarmdns.convert.ImportSource;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.zone.input.InvalidInputException;
import io.swarmdns.zone.input.NameInput;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;

/// Detects the zone of a zone file from the owner name of its SOA record.
final class ZoneOriginDetector {
  /// The maximum number of lines to search for the SOA record. The SOA record is the first record,
  /// so only comments and directives precede it.
  private static final int LINES_MAX = 1000;

  private ZoneOriginDetector() {}

  /// Returns the zone name, or empty if the file has no SOA record or does not specify a valid
  /// origin.
  static Optional<String> of(ImportSource file) throws IOException {
    if (!file.isZoneFile()) {
      return Optional.empty();
    }
    String origin = "";
    String owner = "@";
    // The reader substitutes U+FFFD for invalid bytes, which comments can contain.
    try (var text =
        new BufferedReader(new InputStreamReader(file.open(), StandardCharsets.UTF_8))) {
      for (int i = 0; i < LINES_MAX; i++) {
        String line = text.readLine();
        if (line == null) {
          break;
        }
        String[] words = line.replaceFirst(";.*", "").stripTrailing().split("[ \t]+");
        if (words[0].equalsIgnoreCase("$ORIGIN") && words.length > 1) {
          origin = within(words[1], origin);
        } else if (!words[0].isEmpty() && !words[0].startsWith("$")) {
          owner = words[0];
        }
        if (hasSoa(words)) {
          String name = owner.equals("@") ? origin : within(owner, origin);
          return name.isEmpty() ? Optional.empty() : ascii(name);
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<String> ascii(String name) {
    try {
      return Optional.of(ZoneOrigins.absolute(name));
    } catch (InvalidInputException _) {
      return Optional.empty(); // The import reports the invalid name with its line.
    }
  }

  /// Returns whether the words of a line form an SOA record. The first word is the owner name, or
  /// is empty if the line omits the owner. Only a TTL and a class can come between the owner and
  /// the type.
  private static boolean hasSoa(String[] words) {
    for (int i = 1; i < Math.min(words.length, 4); i++) {
      if (words[i].toUpperCase(Locale.ROOT).equals("SOA")) {
        return true;
      }
    }
    return false;
  }

  /// Makes a name absolute by appending `origin`. If `origin` is empty, a name that contains a dot
  /// is assumed to lack only the trailing dot, and a single label yields an empty string.
  private static String within(String name, String origin) {
    if (name.endsWith(".")) {
      return name;
    }
    if (origin.isEmpty()) {
      return name.indexOf('.') > 0 ? name + "." : "";
    }
    return NameInput.absolute(name, origin);
  }
}
