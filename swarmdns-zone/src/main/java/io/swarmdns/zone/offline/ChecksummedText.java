package io.swarmdns.zone.offline;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;

/// A text document of `name: value` lines, followed by a checksum that detects modification and
/// truncation. The checksum ignores comments, empty lines, and leading and trailing spaces, because
/// sending the document by email can alter them.
final class ChecksummedText {
  private static final String SUM = "sum";
  private static final int SUM_BYTES = 16;
  private static final String COPY_ADVICE =
      "; copy the original file again, as an attachment if you use email";

  private final List<Line> lines = new ArrayList<>();

  /// One `name: value` line. The value must not contain line breaks.
  record Line(String name, String value) {
    @Override
    public String toString() {
      return name + ": " + value;
    }
  }

  /// Parses a document and verifies its checksum.
  ///
  /// @param kind the expected document type, which is the name in the first line
  /// @throws IllegalArgumentException if the document is of another type or has been modified
  static ChecksummedText parse(String kind, String text) {
    var sheet = new ChecksummedText();
    var sum = "";
    for (String line : text.lines().map(String::strip).toList()) {
      int colon = line.indexOf(':');
      if (line.isEmpty() || line.startsWith(";")) {
        continue;
      }
      if (colon < 0 || !sum.isEmpty()) {
        throw new IllegalArgumentException(
            "contains an unexpected line: " + shortened(line) + COPY_ADVICE);
      }
      var name = line.substring(0, colon).strip();
      var value = line.substring(colon + 1).strip();
      if (name.equals(SUM)) {
        sum = value.toLowerCase(Locale.ROOT);
      } else {
        sheet.add(name, value);
      }
      if (sheet.lines.isEmpty() || !sheet.lines.getFirst().name().equals(kind)) {
        throw new IllegalArgumentException(
            "is not a %s: it begins with '%s' instead of '%s:'"
                .formatted(kind.replace('-', ' '), shortened(line), kind));
      }
    }
    if (sheet.lines.isEmpty()) {
      throw new IllegalArgumentException("is empty; expected a " + kind.replace('-', ' '));
    }
    if (!sheet.checksum().equals(sum)) {
      throw new IllegalArgumentException(
          sum.isEmpty()
              ? "is incomplete: the final checksum line is missing"
              : "has been modified: its checksum does not match; copy the original file again");
    }
    return sheet;
  }

  private static String shortened(String line) {
    return line.length() > 40 ? line.substring(0, 40) + "…" : line;
  }

  ChecksummedText add(String name, Object value) {
    lines.add(new Line(name, value.toString()));
    return this;
  }

  List<Line> lines() {
    return lines;
  }

  /// Returns the value of the line with the given name.
  ///
  /// @throws IllegalArgumentException unless exactly one line has this name
  String value(String name) {
    var found = values(name);
    if (found.size() != 1) {
      throw new IllegalArgumentException("must contain exactly one \"" + name + ":\" line");
    }
    return found.getFirst();
  }

  List<String> values(String name) {
    return lines.stream().filter(line -> line.name().equals(name)).map(Line::value).toList();
  }

  /// Returns a checksum of all lines that is short enough for an operator to compare by eye.
  String checksum() {
    try {
      var hash = MessageDigest.getInstance("SHA-256");
      lines.forEach(line -> hash.update((line + "\n").getBytes(StandardCharsets.UTF_8)));
      var hex = HexFormat.of().formatHex(Arrays.copyOf(hash.digest(), SUM_BYTES));
      return hex.replaceAll("(.{4})(?!$)", "$1-");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this Java runtime does not support SHA-256", e);
    }
  }

  /// Formats the whole document, including the checksum.
  ///
  /// @param comment explanatory lines, which are written as comments at the top
  String text(List<String> comment) {
    var text = new StringBuilder();
    comment.forEach(line -> text.append("; ").append(line).append('\n'));
    lines.forEach(line -> text.append(line).append('\n'));
    return text.append(SUM).append(": ").append(checksum()).append('\n').toString();
  }
}
