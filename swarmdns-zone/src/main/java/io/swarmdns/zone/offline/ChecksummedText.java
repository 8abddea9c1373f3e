package io.swarmdns.zone.offline;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;

/// Lines of a name, a colon and a value, with a sum below that shows whether they are whole.
/// Comments, empty lines, and spaces at both ends do not count: mail may change these.
final class ChecksummedText {
  private static final String SUM = "sum";
  private static final int SUM_BYTES = 16;

  private final List<Line> lines = new ArrayList<>();

  /// @param value in one line
  record Line(String name, String value) {
    @Override
    public String toString() {
      return name + ": " + value;
    }
  }

  /// Reads a whole sheet.
  ///
  /// @param kind what it is to be: the name of its first line
  /// @throws IllegalArgumentException when it is another, or changed
  static ChecksummedText parse(String kind, String text) {
    var sheet = new ChecksummedText();
    var sum = "";
    for (String line : text.lines().map(String::strip).toList()) {
      int colon = line.indexOf(':');
      if (line.isEmpty() || line.startsWith(";")) {
        continue;
      }
      if (colon < 0 || !sum.isEmpty()) {
        throw new IllegalArgumentException("has a line that is not of it: " + shortened(line));
      }
      var name = line.substring(0, colon).strip();
      var value = line.substring(colon + 1).strip();
      if (name.equals(SUM)) {
        sum = value.toLowerCase(Locale.ROOT);
      } else {
        sheet.add(name, value);
      }
      if (!sheet.lines.getFirst().name().equals(kind)) {
        throw new IllegalArgumentException("is no " + kind.replace('-', ' '));
      }
    }
    if (sheet.lines.isEmpty()) {
      throw new IllegalArgumentException("is no " + kind.replace('-', ' ') + ": it is empty");
    }
    if (!sheet.checksum().equals(sum)) {
      throw new IllegalArgumentException(
          sum.isEmpty()
              ? "is not whole: its end is missing"
              : "has been changed on its way: its sum is another; bring it again");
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

  /// @throws IllegalArgumentException when there is no such line, or more than one
  String value(String name) {
    var found = values(name);
    if (found.size() != 1) {
      throw new IllegalArgumentException("is to have one line \"" + name + ":\"");
    }
    return found.getFirst();
  }

  List<String> values(String name) {
    return lines.stream().filter(line -> line.name().equals(name)).map(Line::value).toList();
  }

  /// Of all lines, short enough for people to compare.
  String checksum() {
    try {
      var hash = MessageDigest.getInstance("SHA-256");
      lines.forEach(line -> hash.update((line + "\n").getBytes(StandardCharsets.UTF_8)));
      var hex = HexFormat.of().formatHex(Arrays.copyOf(hash.digest(), SUM_BYTES));
      return hex.replaceAll("(.{4})(?!$)", "$1-");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }

  /// The whole sheet.
  ///
  /// @param comment lines in front, for people
  String text(List<String> comment) {
    var text = new StringBuilder();
    comment.forEach(line -> text.append("; ").append(line).append('\n'));
    lines.forEach(line -> text.append(line).append('\n'));
    return text.append(SUM).append(": ").append(checksum()).append('\n').toString();
  }
}
