package io.swarmdns.ctl.output;

import java.io.PrintWriter;
import java.util.function.Consumer;

/// Prints a list of items in constant memory. The output is either a table or a JSON object with
/// one array, in which each element is on its own line. Nothing is written before the first call of
/// `add` or `end`.
public abstract sealed class Listing<T> {
  /// Creates a listing in the given format.
  ///
  /// @param key the name of the JSON array
  /// @param emptyText printed instead of an empty table
  public static <T> Listing<T> begin(
      OutputFormat format, Terminal terminal, Columns<T> columns, String key, String emptyText) {
    return switch (format) {
      case TEXT -> new TextListing<>(terminal, columns, emptyText);
      case JSON -> new JsonListing<>(terminal.out(), columns, key);
    };
  }

  public abstract void add(T item);

  /// Ends the listing. If fetching the items failed part of the way through, do not call this
  /// method. The JSON document then stays unterminated, so a parser cannot mistake the partial list
  /// for a complete one.
  public abstract void end();

  /// Like [#end], but JSON output gets a further object after the array.
  public void endWith(String objectKey, Consumer<JsonOutput> fields) {
    end();
  }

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

    @Override
    public void endWith(String objectKey, Consumer<JsonOutput> fields) {
      out.print((first ? prefix() : "\n") + "],\"" + objectKey + "\":");
      var json = new JsonOutput(out).object();
      fields.accept(json);
      json.endObject().flush();
      out.print("}\n");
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
