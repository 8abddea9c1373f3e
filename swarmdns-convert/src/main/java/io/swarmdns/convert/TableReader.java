package io.swarmdns.convert;

import de.siegmar.fastcsv.reader.CsvParseException;
import io.swarmdns.convert.TableHeader.Column;
import io.swarmdns.zone.input.InvalidInputException;
import io.swarmdns.zone.input.NameInput;
import io.swarmdns.zone.input.RdataInput;
import io.swarmdns.zone.input.TtlInput;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.Problems;
import io.swarmdns.zone.text.RecordTexts;
import io.swarmdns.zone.text.TextSource;
import io.swarmdns.zone.text.ZoneExportReader;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads a CSV or TSV table with one record in each row. Cells are converted like typed input.
final class TableReader implements NameInput.AmbiguityResolver {
  private static final int AUTOMATIC_TTL_SECONDS = 300;
  private static final Set<String> YES =
      Set.of("1", "true", "t", "yes", "y", "on", "active", "enabled", "proxied");
  private static final Set<String> NO =
      Set.of("0", "false", "f", "no", "n", "off", "inactive", "disabled");
  private static final Set<String> NO_NUMBER = Set.of("", "-", "n/a");
  private static final List<Column> NUMBERS = List.of(Column.PRIORITY, Column.WEIGHT, Column.PORT);

  /// For each type, how many of [#NUMBERS] begin its data.
  private static final Map<String, Integer> NUMBER_COUNTS =
      Map.of("MX", 1, "HTTPS", 1, "SVCB", 1, "URI", 2, "SRV", 3);

  private static final Pattern OWNER = Pattern.compile("[@*]|(\\*\\.)?[\\w\\\\][\\w./\\\\-]*");

  /// Matches a name that ends in two host name labels, of which the last could be a top-level
  /// domain. New top-level domains appear every year, so no list of them is used.
  private static final Pattern DOMAIN_AT_END =
      Pattern.compile("(^|\\.)[a-z0-9][a-z0-9-]*\\.(?<last>[a-z]{2,}|xn--[a-z0-9-]+)$");

  private static final Pattern FORMULA =
      Pattern.compile("#[A-Z/0]+[?!]|#N/A|=.*|\\d[.,]\\d+E\\+\\d+");

  private final TextSource text;
  private final TableHeader header;
  private final ZoneId zone;
  private final Consumer<ImportedRecord> records;
  private final Problems problems;
  private final NameInput names;
  private final Set<String> reported = new HashSet<>();
  private final Set<String> relativeSuffixes = new HashSet<>();
  private List<String> titles = List.of();
  private List<String> cells = List.of();
  private int line;

  TableReader(
      TextSource text,
      TableHeader header,
      ZoneId zone,
      Consumer<ImportedRecord> records,
      Problems problems) {
    this.text = text;
    this.header = header;
    this.zone = zone;
    this.records = records;
    this.problems = problems;
    names = new NameInput(zone.origin().toString(), this);
  }

  void read() throws IOException {
    try (var in =
        new BufferedReader(new InputStreamReader(text.opener().open(), StandardCharsets.UTF_8))) {
      skipTitle(in);
      for (var row : TableHeader.csv(header.separator()).ofCsvRecord(in)) {
        line = header.line() - 1 + (int) row.getStartingLineNumber();
        cells = row.getFields().stream().map(cell -> cell.replace('\u00a0', ' ').strip()).toList();
        readRow();
        line++;
      }
    } catch (CsvParseException _) {
      problems.error(
          text.name(),
          line,
          "a quoted cell is not closed, or text follows its closing quote",
          "enclose the whole cell in quotes, and double each quote within it");
    }
  }

  private void skipTitle(BufferedReader in) throws IOException {
    for (line = 1; line < header.line(); line++) {
      var title = Objects.requireNonNullElse(in.readLine(), "");
      // Excel's line "sep=;" only names the separator.
      if (!title.matches("[\\s,;|\"]*|\"?sep=.\"?")) {
        warn("this line is skipped, because it precedes the table's header");
      }
    }
  }

  private void readRow() {
    try {
      if (titles.isEmpty()) {
        titles = cells;
        checkTitles();
      } else if (!cells.stream().allMatch(String::isEmpty) && !cells.equals(titles)) {
        checkCells();
        if (isSelected()) {
          records.accept(record());
        }
      }
    } catch (IllegalArgumentException | InvalidInputException e) {
      problems.error(text.name(), line, String.valueOf(e.getMessage()), "");
    }
  }

  private void checkTitles() {
    for (var column : Column.values()) {
      int first = header.columns().indexOf(column);
      int last = header.columns().lastIndexOf(column);
      if (first != last && column != Column.UNKNOWN) {
        throw new IllegalArgumentException(
            "the columns '%s' and '%s' have the same meaning; remove or rename one"
                .formatted(titles.get(first), titles.get(last)));
      }
    }
  }

  private void checkCells() {
    for (int i = 0; i < cells.size(); i++) {
      var cell = cells.get(i);
      if (cell.isEmpty()) {
        continue;
      }
      // A first column without a title holds row numbers.
      if (i >= header.columns().size() || (i > 0 && titles.get(i).isEmpty())) {
        throw invalid(
            cell, "has no column title; enclose values that contain the separator in quotes");
      } else if (header.columns().get(i) == Column.UNKNOWN) {
        warnOnce("column %d ('%s') is not imported".formatted(i + 1, titles.get(i)));
      } else if (cell.contains("\ufffd")) {
        throw invalid(cell, "is not valid UTF-8; save the table as CSV UTF-8");
      } else if (cell.lines().count() > 1) {
        throw invalid(
            cell.lines().findFirst().orElseThrow(),
            "has several lines; write one record in each row");
      } else if (FORMULA.matcher(cell).matches()) {
        throw invalid(
            cell, "is a formula, an error or a rounded number; format the column as text");
      }
    }
  }

  /// Returns whether the row is an enabled record of this zone and view.
  private boolean isSelected() {
    var origin = cell(Column.ZONE);
    var view = word(Column.VIEW);
    if (!origin.isEmpty() && !NameInput.qualified(origin).equalsIgnoreCase(names.zone())) {
      warnOnce("the rows of zone " + origin + " are skipped");
      return false;
    }
    if (!view.isEmpty() && !view.equals(zone.isInDefaultView() ? "default" : zone.view())) {
      warnOnce("the rows of view " + view + " are skipped");
      return false;
    }
    if (NO.contains(flag(Column.ENABLED))
        || YES.contains(flag(Column.DISABLED))
        || word(Column.DISABLED).equals("disabled")) {
      warn("the record is skipped, because it is disabled");
      return false;
    }
    return true;
  }

  private String flag(Column column) {
    var word = word(column);
    if (!word.isEmpty() && !YES.contains(word) && !NO.contains(word)) {
      throw invalid(word, "does not show whether the record is enabled; write yes or no");
    }
    return word;
  }

  private ImportedRecord record() {
    for (var column : List.of(Column.NAME, Column.TYPE, Column.VALUE)) {
      if (cell(column).isEmpty()) {
        throw new IllegalArgumentException(
            "the row has no "
                + column.name().toLowerCase(Locale.ROOT)
                + (column == Column.NAME ? "; write @ for the name of the zone" : ""));
      }
    }
    if (!Set.of("", "in").contains(word(Column.CLASS))) {
      throw invalid(cell(Column.CLASS), "is not the class IN");
    }
    if (YES.contains(word(Column.PROXY))) {
      warn("Cloudflare proxied this name, but the imported record points directly to your server");
    }
    var type = cell(Column.TYPE).toUpperCase(Locale.ROOT).replace(" RECORD", "");
    var owner = owner();
    return ImportedRecord.parse(
        text.name(),
        line,
        DomainName.parse(owner),
        type,
        ttlSeconds(),
        data(owner, type),
        zone.origin());
  }

  private String owner() {
    var name = names.owner(cell(Column.NAME));
    if (!OWNER.matcher(name).matches()) {
      throw invalid(name, "is not a valid name");
    }
    var owner = NameInput.absolute(name, names.zone());
    var domain = DOMAIN_AT_END.matcher(name.toLowerCase(Locale.ROOT));
    if (domain.find() && relativeSuffixes.add(domain.group("last"))) {
      problems.warning(
          text.name(),
          line,
          "%s looks like a name in another zone, but is read as %s; so are all further names that end in .%s"
              .formatted(name, owner, domain.group("last")),
          "remove the rows of other zones, and write the other names in full");
    }
    return owner;
  }

  private int ttlSeconds() {
    var ttl = number(Column.TTL);
    if (ttl.equals("auto") || ttl.equals("automatic")) {
      warnOnce("all records with an automatic TTL get TTL " + AUTOMATIC_TTL_SECONDS);
      return AUTOMATIC_TTL_SECONDS;
    }
    if (ttl.equals("1") && !header.has(Column.PROXY)) {
      warnOnce("TTL 1 is read as one second, although it means \"Auto\" at Cloudflare");
    }
    return ttl.isEmpty() ? ZoneExportReader.NO_TTL : TtlInput.parse(ttl);
  }

  private String data(String owner, String type) {
    var value = withNumbers(type, cell(Column.VALUE));
    boolean isText = type.equals("TXT") || type.equals("SPF");
    if (isText && !value.matches("[(\\s]*\".*")) {
      value = value.replaceAll("(?<!\\\\)\"", "\\\\\"");
    } else if (RecordTexts.hasComment(value) && (!type.equals("CAA") || value.contains("\""))) {
      throw invalid(value, "has a semicolon outside quotes; write one record in each row");
    }
    return type.equals("ALIAS")
        ? names.target(value)
        : new RdataInput(names, owner, type).data(List.of(value)).getFirst();
  }

  /// Puts the priority, weight and port before a value that does not already contain them.
  private String withNumbers(String type, String value) {
    int count = NUMBER_COUNTS.getOrDefault(type, 0);
    var present =
        Stream.of(value.split("\\s+", count + 1))
            .limit(count)
            .takeWhile(word -> word.matches("\\d+"))
            .toList();
    int missing = count - present.size();
    var data = new StringBuilder();
    for (int i = 0; i < NUMBERS.size(); i++) {
      var number = number(NUMBERS.get(i));
      var field = NUMBERS.get(i).name().toLowerCase(Locale.ROOT);
      if (NO_NUMBER.contains(number)) {
        continue;
      }
      if (i < missing) {
        data.append(number).append(' ');
      } else if (i < count && !number.equals(present.get(i - missing))) {
        throw invalid(value, "contradicts the " + field + " " + number);
      } else if (i >= count && !number.equals("0")) {
        warnOnce("the " + field + " of " + type + " records is not imported");
      }
    }
    return data + value;
  }

  private String cell(Column column) {
    int index = header.columns().indexOf(column);
    return index < 0 || index >= cells.size() ? "" : cells.get(index);
  }

  private String word(Column column) {
    return cell(column).toLowerCase(Locale.ROOT);
  }

  /// Removes the decimals of `300.0`. Three zeros stay, because `3.000` can mean 3000.
  private String number(Column column) {
    return word(column).replaceFirst("(?<=\\d)[.,]00?$", "");
  }

  private static IllegalArgumentException invalid(String cell, String reason) {
    return new IllegalArgumentException("the cell '" + cell + "' " + reason);
  }

  /// Providers' tables show targets in full, without the final dot.
  @Override
  public boolean isAbsolute(String name, String inZone) {
    return true;
  }

  @Override
  public void warn(String message) {
    problems.warning(text.name(), line, message, "");
  }

  private void warnOnce(String message) {
    if (reported.add(message)) {
      warn(message);
    }
  }
}
