package io.swarmdns.ctl.output;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// The columns of a table that stand side by side, with their widths.
record TableLayout(List<Column> columns) {
  static final String GAP = "  ";

  /// Narrower text is hard to read. This is also the width of a time, which is thus never wrapped.
  private static final int WRAPPED_WIDTH_MIN = 20;

  /// Decides how a column gives way in a table that is too wide.
  enum Priority {
    NORMAL,
    /// At most half of the rows have a value.
    SPARSE,
    /// The column can be omitted altogether.
    OPTIONAL
  }

  /// @param index the position of the column's cell in a row
  /// @param longestWord the length of the longest word that must fit into the column
  record Column(int index, int width, int longestWord, Priority priority) {
    private int narrowest() {
      return Math.min(width, Math.max(WRAPPED_WIDTH_MIN, longestWord));
    }

    private Column narrower() {
      return new Column(index, width - 1, longestWord, priority);
    }
  }

  /// Omits optional columns, from left to right, until the table fits. Then omits the sparse
  /// columns at the end that would narrow the others, and [narrows][#narrow] the rest.
  static TableLayout fit(List<Column> all, int lineWidth) {
    var columns = new ArrayList<>(all);
    for (var column : all) {
      if (column.priority() == Priority.OPTIONAL && fullWidth(columns) > lineWidth) {
        columns.remove(column);
      }
    }
    while (columns.size() > 1
        && columns.getLast().priority() == Priority.SPARSE
        && fullWidth(columns) - columns.getLast().width() + columns.getLast().narrowest()
            > lineWidth) {
      columns.removeLast();
    }
    return narrow(columns, lineWidth);
  }

  /// Narrows the widest columns until the table fits. If that is not enough, omits the last
  /// columns.
  private static TableLayout narrow(List<Column> columns, int lineWidth) {
    int count = columns.size();
    while (count > 1 && narrowestWidth(columns.subList(0, count)) > lineWidth) {
      count--;
    }
    var inRow = new ArrayList<>(columns.subList(0, count));
    int excess = fullWidth(inRow) - lineWidth;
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

  private static int fullWidth(List<Column> columns) {
    return columns.stream().mapToInt(Column::width).sum() + gaps(columns);
  }

  private static int narrowestWidth(List<Column> columns) {
    return columns.stream().mapToInt(Column::narrowest).sum() + gaps(columns);
  }

  private static int gaps(List<Column> columns) {
    return GAP.length() * (columns.size() - 1);
  }
}
