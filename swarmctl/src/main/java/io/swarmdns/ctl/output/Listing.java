package io.swarmdns.ctl.output;

import java.io.PrintWriter;

/// Things of one kind, one after another, in either format, in constant memory: a table, or an
/// object with one array, an element a line. Nothing is written before there is something to write.
public abstract sealed class Listing<T> {
  /// A listing that is begun.
  ///
  /// @param key of the array in JSON
  /// @param emptyText what people read instead of an empty table
  public static <T> Listing<T> begin(
      OutputFormat format, Terminal terminal, Columns<T> columns, String key, String emptyText) {
    return switch (format) {
      case TEXT -> new TextListing<>(terminal, columns, emptyText);
      case JSON -> new JsonListing<>(terminal.out(), columns, key);
    };
  }

  public abstract void add(T item);

  /// Ends the listing. Not to be called when it could not be completed: a JSON document is then
  /// left unfinished, so that nobody takes a part for the whole.
  public abstract void end();

  private static final class TextListing<T> extends Listing<T> {
    private final Terminal terminal;
    private final Columns<T> columns;
    private final String emptyText;
    private final TextTable table;

    TextListing(Terminal terminal, Columns<T> columns, String emptyText) {
      this.terminal = terminal;
      this.columns = columns;
      this.emptyText = emptyText;
      this.table = columns.table(terminal);
    }

    @Override
    public void add(T item) {
      table.row(columns.row(item));
    }

    @Override
    public void end() {
      table.end();
      if (table.rows() == 0) {
        terminal.out().println(emptyText);
      }
    }
  }

  private static final class JsonListing<T> extends Listing<T> {
    private final PrintWriter out;
    private final Columns<T> columns;
    private final String key;
    private boolean first = true;

    JsonListing(PrintWriter out, Columns<T> columns, String key) {
      this.out = out;
      this.columns = columns;
      this.key = key;
    }

    private String prefix() {
      return "{\"" + key + "\":[";
    }

    @Override
    public void add(T item) {
      out.print(first ? prefix() + "\n" : ",\n");
      first = false;
      var json = new JsonOutput(out).object();
      columns.fields(json, item);
      json.endObject().flush();
    }

    @Override
    public void end() {
      out.print(first ? prefix() + "]}\n" : "\n]}\n");
    }
  }
}
