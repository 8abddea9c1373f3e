package io.swarmdns.ctl.output;

import java.net.IDN;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Prints a text table in constant memory. The first rows are buffered to determine the column
/// widths; later rows are written immediately, even if they are wider. Numbers are right-aligned.
///
/// A pipe gets every column, and one line for each row. A terminal gets no empty columns, and the
/// others are [fitted][TableLayout#fit] to its width. A value without a column follows its row on a
/// labelled line, unless the column is optional.
final class TextTable {
  static final int BUFFERED_ROWS_MAX = 1000;

  private final Terminal terminal;
  private final List<String> titles;
  private final Set<String> optionalTitles;
  private final boolean[] numbers;
  private final List<List<@Nullable Object>> buffered = new ArrayList<>();
  private @Nullable TableLayout layout;
  private long rows;

  TextTable(Terminal terminal, List<String> titles, Set<String> optionalTitles) {
    this.optionalTitles = optionalTitles;
    this.terminal = terminal;
    this.titles = titles;
    this.numbers = new boolean[titles.size()];
  }

  /// Adds a row, which must have one cell per column.
  void row(List<@Nullable Object> cells) {
    rows++;
    if (layout != null) {
      write(layout, cells);
      return;
    }
    for (int i = 0; i < cells.size(); i++) {
      numbers[i] |= cells.get(i) instanceof Number;
    }
    buffered.add(cells);
    if (buffered.size() == BUFFERED_ROWS_MAX) {
      begin();
    }
  }

  /// Writes the buffered rows. Writes nothing, not even the headings, if the table has no rows.
  void end() {
    if (!buffered.isEmpty()) {
      begin();
    }
  }

  long rows() {
    return rows;
  }

  private void begin() {
    var columns = IntStream.range(0, titles.size()).mapToObj(this::measure).toList();
    var chosen =
        terminal.isTerminal()
            ? TableLayout.fit(columns.stream().filter(this::hasValues).toList(), terminal.columns())
            : new TableLayout(columns);
    layout = chosen;
    writeSideBySide(chosen.columns(), new ArrayList<@Nullable Object>(titles));
    for (List<@Nullable Object> cells : buffered) {
      write(chosen, cells);
    }
    buffered.clear();
  }

  private TableLayout.Column measure(int index) {
    int width = titles.get(index).length();
    int longestWord = width;
    int values = 0;
    // A long word in the last column displaces no other cell.
    boolean wordsMustFit = terminal.isTerminal() && index < titles.size() - 1;
    for (var cells : buffered) {
      String text = text(cells.get(index));
      width = Math.max(width, text.length());
      values += text.isEmpty() ? 0 : 1;
      if (wordsMustFit) {
        for (var word : text.split(" ", -1)) {
          longestWord = Math.max(longestWord, word.length());
        }
      }
    }
    return new TableLayout.Column(index, width, longestWord, priority(index, values));
  }

  private TableLayout.Priority priority(int index, int values) {
    if (optionalTitles.contains(titles.get(index))) {
      return TableLayout.Priority.OPTIONAL;
    }
    return 2 * values <= buffered.size()
        ? TableLayout.Priority.SPARSE
        : TableLayout.Priority.NORMAL;
  }

  private boolean hasValues(TableLayout.Column column) {
    return buffered.stream().anyMatch(cells -> !text(cells.get(column.index())).isEmpty());
  }

  private void write(TableLayout chosen, List<@Nullable Object> cells) {
    writeSideBySide(chosen.columns(), cells);
    for (int i = 0; i < cells.size(); i++) {
      String text =
          chosen.has(i) || optionalTitles.contains(titles.get(i)) ? "" : text(cells.get(i));
      if (!text.isEmpty()) {
        String label = "  " + titles.get(i) + ": ";
        LineWrapper.print(terminal, label, label.length(), text);
      }
    }
  }

  private void writeSideBySide(List<TableLayout.Column> columns, List<@Nullable Object> cells) {
    var wrapped = new ArrayList<List<String>>();
    int height = 1;
    for (var column : columns) {
      String text = text(cells.get(column.index()));
      wrapped.add(terminal.isTerminal() ? LineWrapper.wrap(text, column.width()) : List.of(text));
      height = Math.max(height, wrapped.getLast().size());
    }
    for (int lineNumber = 0; lineNumber < height; lineNumber++) {
      var line = new StringBuilder();
      for (int i = 0; i < columns.size(); i++) {
        String text = lineNumber < wrapped.get(i).size() ? wrapped.get(i).get(lineNumber) : "";
        int width = columns.get(i).width();
        line.append(numbers[columns.get(i).index()] ? padLeft(text, width) : pad(text, width));
        line.append(TableLayout.GAP);
      }
      terminal.out().println(line.toString().stripTrailing());
    }
  }

  /// On a terminal, appends the Unicode form to an internationalized domain name.
  private String text(@Nullable Object cell) {
    String text = Columns.text(cell);
    if (!terminal.isTerminal() || !text.contains("xn--")) {
      return text;
    }
    String known = IDN.toUnicode(text, IDN.ALLOW_UNASSIGNED);
    return known.equals(text) ? text : text + " (" + Printable.of(known) + ")";
  }

  static String pad(String text, int width) {
    return text + spaces(width - text.length());
  }

  private static String padLeft(String text, int width) {
    return spaces(width - text.length()) + text;
  }

  private static String spaces(int count) {
    char[] spaces = new char[Math.max(0, count)];
    Arrays.fill(spaces, ' ');
    return new String(spaces);
  }
}
