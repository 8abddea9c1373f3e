package io.swarmdns.ctl.output;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Formats the lines of a zone diff. A terminal gets compact columns without the class. A pipe gets
/// the node's lines, which scripts may read.
public record DiffText(Terminal terminal) {
  /// The groups are the sign, the owner name, the TTL, the type and the data.
  private static final Pattern RECORD =
      Pattern.compile("([-+]) ?([^; ]\\S*) +(\\d+) +IN +(\\S+) +(.*)");

  /// A longer field does not widen its column in the other lines.
  private static final int COLUMN_WIDTH_MAX = 32;

  /// Returns the lines, escaped and coloured.
  public List<String> format(List<String> lines) {
    var shown = terminal.isTerminal() ? compact(lines) : lines;
    return shown.stream().map(new Colours(terminal)::ofDiff).toList();
  }

  private static List<String> compact(List<String> lines) {
    var records = lines.stream().map(RECORD::matcher).filter(Matcher::matches).toList();
    var layout =
        "%s %-"
            + width(records, 2)
            + "s  %"
            + width(records, 3)
            + "s  %-"
            + width(records, 4)
            + "s  %s";
    var compact = new ArrayList<String>();
    for (var line : lines) {
      var record = RECORD.matcher(line);
      compact.add(
          record.matches()
              ? layout.formatted(
                  record.group(1),
                  record.group(2),
                  record.group(3),
                  record.group(4),
                  record.group(5))
              : line.replaceFirst("^([-+]);", "$1 ;"));
    }
    return compact;
  }

  private static int width(List<Matcher> records, int field) {
    return records.stream()
        .mapToInt(record -> record.group(field).length())
        .filter(length -> length <= COLUMN_WIDTH_MAX)
        .max()
        .orElse(1);
  }
}
