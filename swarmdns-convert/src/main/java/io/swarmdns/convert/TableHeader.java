package io.swarmdns.convert;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The row of a CSV or TSV table that names its columns.
///
/// @param line the row's line number
/// @param columns the meaning of each cell
record TableHeader(int line, char separator, List<Column> columns) {
  /// The number of lines that are searched, because a title can precede the header.
  private static final int LINES_MAX = 20;

  private static final List<Character> SEPARATORS = List.of(',', ';', '\t', '|');
  private static final Pattern OTHER_FORMAT =
      Pattern.compile("^\\s*[$@{\\[]|\\s(?i:IN\\s+)?(SOA|TXT)\\s");

  /// The parts of a title that do not matter, as in `Record type`, `TTL (seconds)` and
  /// `Value/Answer`.
  private static final Pattern DECORATION = Pattern.compile("record|[(/].*|[^a-z]");

  enum Column {
    NAME("name", "host", "hostname", "fqdn", "subdomain"),
    TYPE("type", "rrtype"),
    VALUE(
        "value",
        "data",
        "rdata",
        "content",
        "target",
        "pointsto",
        "answer",
        "destination",
        "address",
        "ipaddress"),
    TTL("ttl", "ttlseconds", "timetolive"),
    PRIORITY("priority", "prio", "preference", "mxpref"),
    WEIGHT("weight"),
    PORT("port"),
    CLASS("class"),
    ZONE("zone", "zonename", "domain"),
    VIEW("view"),
    ENABLED("enabled", "active", "status"),
    DISABLED("disabled"),
    PROXY("proxied", "proxystatus"),
    UNKNOWN;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
    private final Set<String> titles;

    Column(String... titles) {
      this.titles = Set.of(titles);
    }

    static Column of(String title) {
      var word = DECORATION.matcher(title.toLowerCase(Locale.ROOT)).replaceAll("");
      return Stream.of(values())
          .filter(column -> column.titles.contains(word))
          .findFirst()
          .orElse(UNKNOWN);
    }
  }

  /// Searches the start of a file for a row that has at least a name, a type and a value column.
  static Optional<TableHeader> find(String head) {
    var lines = head.lines().limit(LINES_MAX).iterator();
    for (int number = 1; lines.hasNext(); number++) {
      var line = lines.next();
      if (OTHER_FORMAT.matcher(line).find()) {
        break;
      }
      if (!line.toLowerCase(Locale.ROOT).contains("type")) {
        continue;
      }
      for (char separator : SEPARATORS) {
        var header = new TableHeader(number, separator, columns(line, separator));
        if (header.columns.containsAll(List.of(Column.NAME, Column.TYPE, Column.VALUE))
            && !header.isComment(line.strip(), head)) {
          return Optional.of(header);
        }
      }
    }
    return Optional.empty();
  }

  private static List<Column> columns(String line, char separator) {
    try {
      return csv(separator).ofSingleCsvRecord(line).getFields().stream().map(Column::of).toList();
    } catch (CsvParseException _) {
      return List.of();
    }
  }

  /// A leading semicolon can also end an empty first column, and `#` can be the title of row
  /// numbers.
  private boolean isComment(String text, String head) {
    if (text.startsWith(";")) {
      return separator != ';'
          || !head.lines().skip(line).allMatch(row -> row.isBlank() || row.startsWith(";"));
    }
    return text.startsWith("#") && !text.startsWith("#" + separator);
  }

  static CsvReader.CsvReaderBuilder csv(char separator) {
    return CsvReader.builder()
        .fieldSeparator(separator)
        .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
        .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
        .allowUnclosedQuote(false)
        .trimWhitespacesAroundQuotes(true)
        .skipEmptyLines(false);
  }

  boolean has(Column column) {
    return columns.contains(column);
  }
}
