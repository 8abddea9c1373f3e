package io.swarmdns.ctl.edit;

import java.util.List;
import java.util.regex.Pattern;

/// Recognizes the part of a diff that only raises the zone's serial.
final class SerialChange {
  /// A diff line of an SOA record. The groups are the text before and after the serial.
  private static final Pattern SOA =
      Pattern.compile("[-+]([^; ]\\S* +\\d+ +IN +SOA +\\S+ \\S+ )\\d+( .*)");

  private SerialChange() {}

  /// Returns the lines of the old and the new SOA record if they differ only in the serial, and
  /// otherwise no lines.
  static List<String> linesIn(List<String> diff) {
    var lines = diff.stream().filter(SerialChange::isSoa).toList();
    boolean isSerialOnly =
        lines.size() == 2 && withoutSerial(lines.get(0)).equals(withoutSerial(lines.get(1)));
    return isSerialOnly ? lines : List.of();
  }

  /// Whether the text of a diff has no other lines than those that raise the serial.
  static boolean isWhole(String diff) {
    var lines = diff.lines().limit(3).toList();
    return linesIn(lines).equals(lines);
  }

  static boolean isSoa(String line) {
    return SOA.matcher(line).matches();
  }

  private static String withoutSerial(String line) {
    return SOA.matcher(line).replaceFirst("$1$2");
  }
}
