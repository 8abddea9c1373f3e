package io.swarmdns.ctl.output;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Defines the displayed fields of one item type. The same columns produce the table, the detail
/// view of a single item, and the fields of the JSON object. Immutable.
public final class Columns<T> {
  /// Text output always uses UTC, so that operators in different time zones see the same times.
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss'Z'").withZone(ZoneOffset.UTC);

  /// The views in which a column appears.
  private enum Visibility {
    EVERYWHERE,
    NOT_IN_TABLES,
    IN_TABLES,
    IN_DETAILS,
    IN_TEXT,
    IN_JSON
  }

  private record Column<T>(
      String title, String key, Function<T, @Nullable Object> value, Visibility visibility) {}

  private final List<Column<T>> columns;
  private final Set<String> optionalTitles;

  private Columns(List<Column<T>> columns, Set<String> optionalTitles) {
    this.optionalTitles = optionalTitles;
    this.columns = columns;
  }

  public static <T> Columns<T> none() {
    return new Columns<>(List.of(), Set.of());
  }

  /// Returns a copy with an additional column that appears in every view.
  ///
  /// @param title the heading in text output
  /// @param key the field name in JSON output
  /// @param value returns a type that [JsonOutput] accepts, or null if the item has no value
  public Columns<T> with(String title, String key, Function<T, @Nullable Object> value) {
    return plus(new Column<>(title, key, value, Visibility.EVERYWHERE));
  }

  /// Returns a copy with an additional column that appears only in the detail view and in JSON. Use
  /// it for values that are too wide or too rarely needed for a table.
  public Columns<T> withDetail(String title, String key, Function<T, @Nullable Object> value) {
    return plus(new Column<>(title, key, value, Visibility.NOT_IN_TABLES));
  }

  /// Returns a copy with an additional column that appears only in tables, such as a summary of
  /// another column.
  public Columns<T> withTableOnly(String title, Function<T, @Nullable Object> value) {
    return plus(new Column<>(title, "", value, Visibility.IN_TABLES));
  }

  /// Returns a copy with an additional column that appears only in the detail view.
  public Columns<T> withDetailOnly(String title, Function<T, @Nullable Object> value) {
    return plus(new Column<>(title, "", value, Visibility.IN_DETAILS));
  }

  /// Returns a copy with an additional column that appears in tables and in the detail view, but
  /// not in JSON. Together with [#withJson], it rewords a value that must stay the same in JSON.
  public Columns<T> withText(String title, Function<T, @Nullable Object> value) {
    return plus(new Column<>(title, "", value, Visibility.IN_TEXT));
  }

  /// Returns a copy with an additional field that appears only in JSON.
  public Columns<T> withJson(String key, Function<T, @Nullable Object> value) {
    return plus(new Column<>("", key, value, Visibility.IN_JSON));
  }

  /// Returns a copy whose table omits these columns on a terminal that is too narrow.
  public Columns<T> withOptional(String... titles) {
    return new Columns<>(columns, Set.of(titles));
  }

  private Columns<T> plus(Column<T> column) {
    var more = new ArrayList<>(columns);
    more.add(column);
    return new Columns<>(List.copyOf(more), optionalTitles);
  }

  /// Prints a table of these rows; prints nothing if there are none.
  public void printTable(Terminal terminal, List<T> rows) {
    var table = table(terminal);
    rows.forEach(item -> table.row(row(item)));
    table.end();
  }

  /// Writes a JSON array with one object for each row.
  public void array(JsonOutput json, String key, List<T> rows) {
    json.array(key);
    rows.forEach(item -> object(json, item));
    json.endArray();
  }

  /// Writes one row as a JSON object.
  public void object(JsonOutput json, T item) {
    fields(json.object(), item);
    json.endObject();
  }

  /// Returns an empty table with these columns.
  TextTable table(Terminal terminal) {
    return new TextTable(terminal, inTable().map(Column::title).toList(), optionalTitles);
  }

  /// Returns the table cells of an item.
  List<@Nullable Object> row(T item) {
    var cells = new ArrayList<@Nullable Object>();
    inTable().forEach(column -> cells.add(column.value().apply(item)));
    return cells;
  }

  private Stream<Column<T>> inTable() {
    return without(EnumSet.of(Visibility.NOT_IN_TABLES, Visibility.IN_DETAILS, Visibility.IN_JSON));
  }

  private List<Column<T>> inDetails() {
    return without(EnumSet.of(Visibility.IN_TABLES, Visibility.IN_JSON)).toList();
  }

  private Stream<Column<T>> without(Set<Visibility> hidden) {
    return columns.stream().filter(column -> !hidden.contains(column.visibility()));
  }

  /// Writes the fields of an item into a JSON object that the caller has opened.
  public void fields(JsonOutput json, T item) {
    without(EnumSet.of(Visibility.IN_TABLES, Visibility.IN_DETAILS, Visibility.IN_TEXT))
        .forEach(column -> json.field(column.key(), column.value().apply(item)));
  }

  /// Prints the detail view of an item: one title and value per line. Empty values are omitted.
  public void printDetails(Terminal terminal, T item) {
    int width = inDetails().stream().mapToInt(column -> column.title().length()).max().orElse(0);
    for (Column<T> column : inDetails()) {
      String value = text(column.value().apply(item));
      if (!value.isEmpty()) {
        terminal.out().println(TextTable.pad(column.title() + ":", width + 2) + value);
      }
    }
  }

  /// Formats a value for text output. Returns an empty string for null.
  public static String text(@Nullable Object value) {
    return switch (value) {
      case null -> "";
      case Boolean truth -> truth ? "yes" : "no";
      case Instant time -> TIME.format(time.truncatedTo(ChronoUnit.SECONDS));
      case List<?> list ->
          String.join(", ", list.stream().map(each -> Printable.of(String.valueOf(each))).toList());
      default -> Printable.of(value.toString());
    };
  }
}
