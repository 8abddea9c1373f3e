package io.swarmdns.convert;

import io.swarmdns.convert.TinydnsLine.Entry;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.text.Problems;
import io.swarmdns.zone.text.TextSource;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;

/// Reads one zone from a tinydns `data` file. Such a file holds all zones of a server, in any
/// order, so a first pass finds the child zones and a second pass selects the records.
final class TinydnsReader {
  private final TextSource text;
  private final DomainName origin;
  private final String serial;
  private final Consumer<ImportedRecord> records;
  private final Problems problems;
  private final Set<DomainName> childZones = new HashSet<>();
  private final Set<DomainName> glueNames = new HashSet<>();
  private final TinydnsWildcards wildcards = new TinydnsWildcards();
  private boolean hasSoa;
  private long skipped;
  private int firstSkippedLine;
  private String firstSkipped = "";

  /// @param serial the default SOA serial, which tinydns takes from the file's modification time
  TinydnsReader(
      TextSource text,
      DomainName origin,
      long serial,
      Consumer<ImportedRecord> records,
      Problems problems) {
    this.text = text;
    this.origin = origin;
    this.serial = Integer.toUnsignedString((int) serial);
    this.records = records;
    this.problems = problems;
  }

  void read() throws IOException {
    forEachLine(this::survey, new Problems());
    forEachLine(this::select, problems);
    wildcards.report(text.name(), problems);
    if (skipped > 0) {
      problems.warning(
          text.name(),
          firstSkippedLine,
          "records that do not belong to %s are skipped: %,d in total, starting with %s"
              .formatted(origin, skipped, firstSkipped),
          "import the file once for each zone, including reverse zones");
    }
  }

  private void forEachLine(ObjIntConsumer<TinydnsLine> action, Problems errors) throws IOException {
    try (var in =
        new BufferedReader(
            new InputStreamReader(text.opener().open(), StandardCharsets.ISO_8859_1))) {
      int number = 0;
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        number++;
        // Comments, disabled lines and the definitions of client locations create no records.
        if (line.isBlank() || "#-%".indexOf(line.charAt(0)) >= 0) {
          continue;
        }
        try {
          action.accept(new TinydnsLine(line.stripTrailing(), serial), number);
        } catch (IllegalArgumentException e) {
          errors.error(text.name(), number, String.valueOf(e.getMessage()), "");
        }
      }
    }
  }

  private void survey(TinydnsLine line, int number) {
    for (var entry : line.entries()) {
      findDelegation(entry);
      if (entry.owner().isAtOrBelow(origin)) {
        wildcards.addIfWildcard(entry.owner(), number);
      }
    }
  }

  private void findDelegation(Entry entry) {
    if (entry.owner().isAtOrBelow(origin) && !entry.owner().equals(origin)) {
      if (entry.type().equals("SOA")) {
        childZones.add(entry.owner());
      } else if (entry.type().equals("NS")) {
        glueNames.add(DomainName.parse(entry.data()));
      }
    }
  }

  private void select(TinydnsLine line, int number) {
    for (var entry : line.entries()) {
      if (!belongsToZone(entry)) {
        if (skipped++ == 0) {
          firstSkippedLine = number;
          firstSkipped = entry.owner() + " " + entry.type();
        }
        continue;
      }
      line.requireUnconditional();
      wildcards.addRecord(entry.owner(), entry.type());
      boolean isSoa = entry.type().equals("SOA");
      if (!isSoa || !hasSoa) {
        hasSoa |= isSoa;
        records.accept(
            ImportedRecord.parse(
                text.name(), number, entry.owner(), entry.type(), entry.ttl(), entry.data()));
      } else if (line.entries().size() == 1) {
        // Every '.' line implies an SOA record, so only an unused 'Z' line deserves a warning.
        problems.warning(
            text.name(), number, "this SOA record is skipped: tinydns serves only the first", "");
      }
    }
  }

  /// Of a child zone's records, only the delegation and its glue also belong to this zone.
  private boolean belongsToZone(Entry entry) {
    var owner = entry.owner();
    var children = owner.upwards().filter(childZones::contains).toList();
    return owner.isAtOrBelow(origin)
        && (children.isEmpty()
            || switch (entry.type()) {
              case "NS", "TYPE43" -> children.getLast().equals(owner);
              case "A", "AAAA", "TYPE28" -> glueNames.contains(owner);
              default -> false;
            });
  }
}
