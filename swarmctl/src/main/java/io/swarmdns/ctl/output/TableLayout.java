package io.swarmdns.ctl.output;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// The columns of a table that stand side by side, with their widths.
record TableLayout(List<Column> columns) {
  static final String GAP = "  ";

  /// Narrower text is hard to read. This is also the width of a time, which is thus never wrapped.
  private static final int WRAPPED_WIDTH_MIN = 20;

  /// @param index the position of the column's cell in a row
  /// @param longestWord the length of the longest word that must fit into the column
  record Column(int index, int width, int longestWord) {
    private int narrowest() {
      return Math.min(width, Math.max(WRAPPED_WIDTH_MIN, longestWord));
    }

    private Column narrower() {
      return new Column(index, width - 1, longestWord);
    }
  }

  /// Narrows the widest columns until the table fits. If that is not enough, omits the last
  /// columns.
  static TableLayout fit(List<Column> columns, int lineWidth) {
    int count = columns.size();
    while (count > 1 && narrowestWidth(columns.subList(0, count)) > lineWidth) {
      count--;
    }
    var inRow = new ArrayList<>(columns.subList(0, count));
    int excess = inRow.stream().mapToInt(Column::width).sum() + gaps(inRow) - lineWidth;
    for (; excess > 0; excess--) {
      var widest =
          inRow.stream()
              .filter(column -> column.width() > column.narrowest())
              .max(Comparator.comparingInt(Column::width));
      if (widest.isEmpty()) {
        break; // A single word is wider than the line.
      }
      inRow.set(inRow.indexOf(widest.get()), widest.get().narrower());
    }
    return new TableLayout(inRow);
  }

  boolean has(int index) {
    for (var column : columns) {
      if (column.index() == index) {
        return true;
      }
    }
    return false;
  }

  private static int narrowestWidth(List<Column> columns) {
    return columns.stream().mapToInt(Column::narrowest).sum() + gaps(columns);
  }

  private static int gaps(List<Column> columns) {
    return GAP.length() * (columns.size() - 1);
  }
}
