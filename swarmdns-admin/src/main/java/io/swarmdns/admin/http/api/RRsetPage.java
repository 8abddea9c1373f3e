package io.swarmdns.admin.http.api;

import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.http.ApiNames;
import io.swarmdns.admin.http.Json;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.convert.RecordComments;
import io.swarmdns.proto.NotedRRset;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.text.RecordTypes;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Selects one page of a zone's RRsets in any sort order, and counts the records of each type. Only
/// the page is kept in memory. Not thread-safe.
final class RRsetPage {
  /// A larger zone is not read to its end only to count the records.
  private static final int COUNTED_RECORDS_MAX = 100_000;

  private static final int KEY_CHARS_MAX = 200;
  private static final Pattern SHORT_NUMBER = Pattern.compile("(?<!\\d)\\d{1,9}(?!\\d)");
  private static final Comparator<Position> ASCENDING =
      Comparator.comparing(Position::key)
          .thenComparing(Position::owner)
          .thenComparingInt(Position::type);

  private final String type;
  private final int limit;
  private final boolean isCanonicalOrder;
  private final Function<NotedRRset, String> sortKey;
  private final Comparator<Position> order;
  private final @Nullable Position after;
  private final TreeMap<Position, NotedRRset> rrsets;
  private final Map<String, Integer> recordsByType = new TreeMap<>();
  private long bytes;
  private int skippedRecords;
  private boolean hasMore;

  /// The place of an RRset in the sort order. Its text form is the cursor for the next page, which
  /// remains valid when the zone changes.
  private record Position(DomainName owner, int type, String key) {
    static Position parse(String cursor) {
      var parts = cursor.split(" ", 3);
      if (parts.length < 3) {
        throw Paging.invalidCursor();
      }
      return new Position(ApiNames.of(parts[0]), Arguments.type(parts[1]), parts[2]);
    }

    String cursor() {
      return owner + " " + RecordTypes.name(type) + " " + key;
    }
  }

  /// @param type the only record type to list; empty for all types
  /// @param sort name, type, ttl, data or usage, preceded by a minus sign for descending order
  /// @param after the cursor from the previous page; empty for the first page
  RRsetPage(String type, String sort, String after, int limit) {
    this.type = type.isEmpty() ? "" : RecordTypes.name(Arguments.type(type));
    this.limit = limit;
    this.after = after.isEmpty() ? null : Position.parse(after);
    isCanonicalOrder = sort.isEmpty() || sort.equals("name");
    sortKey =
        switch (sort) {
          case "", "name", "-name" -> _ -> "";
          case "type", "-type" -> NotedRRset::getType;
          case "ttl", "-ttl" -> rrset -> padNumbers(Integer.toString(rrset.getTtlSeconds()));
          case "data", "-data" -> RRsetPage::lowestData;
          case "usage", "-usage" -> RRsetPage::usage;
          default ->
              throw ApiException.invalid(
                  "parameter 'sort' must be name, type, ttl, data or usage, optionally preceded by '-'");
        };
    order = sort.startsWith("-") ? ASCENDING.reversed() : ASCENDING;
    rrsets = new TreeMap<>(order);
  }

  /// Orders by whole queries per minute, and then by the last query.
  private static String usage(NotedRRset rrset) {
    return HexFormat.of().toHexDigits((long) rrset.getUsage().getQueriesPerMinute())
        + HexFormat.of().toHexDigits(rrset.getUsage().getLastQueryMillis());
  }

  private static String lowestData(NotedRRset rrset) {
    return Stream.concat(rrset.getRecordsList().stream(), rrset.getDisabledList().stream())
        .map(data -> data.substring(0, Math.min(data.length(), KEY_CHARS_MAX)))
        .map(data -> padNumbers(data.toLowerCase(Locale.ROOT)))
        .min(Comparator.naturalOrder())
        .orElse("");
  }

  /// Pads numbers to ten digits, so that 192.0.2.9 is sorted before 192.0.2.10.
  private static String padNumbers(String text) {
    return SHORT_NUMBER
        .matcher(text)
        .replaceAll(number -> "0".repeat(10 - number.group().length()) + number.group());
  }

  /// Offers the next RRset of the zone, in canonical order.
  void add(NotedRRset rrset) {
    int records = rrset.getRecordsCount() + rrset.getDisabledCount();
    recordsByType.merge(rrset.getType(), records, Integer::sum);
    if (!type.isEmpty() && !type.equals(rrset.getType())) {
      return;
    }
    var owner = DomainName.parse(rrset.getOwner());
    var position = new Position(owner, Arguments.type(rrset.getType()), sortKey.apply(rrset));
    if (after != null && order.compare(position, after) <= 0) {
      skippedRecords += records;
      return;
    }
    rrsets.put(position, rrset);
    bytes += rrset.getSerializedSize();
    if (rrsets.size() > limit) {
      bytes -= rrsets.pollLastEntry().getValue().getSerializedSize();
      hasMore = true;
    }
  }

  /// Returns the serialized size of the RRsets on the page.
  long bytes() {
    return bytes;
  }

  /// Returns whether the remaining RRsets of the zone are needed.
  boolean needsMore(ZoneInfo zone) {
    return !hasMore || !isCanonicalOrder || zone.getRecords() <= COUNTED_RECORDS_MAX;
  }

  Map<String, Object> toJson(ZoneInfo zone) {
    var withEntries =
        rrsets.values().stream()
            .map(rrset -> rrset.toBuilder().addAllEntries(RecordComments.entries(rrset)).build())
            .toList();
    var json = Json.object("zone", zone, "rrsets", withEntries, "skipped", skippedRecords);
    if (needsMore(zone)) {
      json.put("counts", recordsByType);
    }
    if (hasMore && !rrsets.isEmpty()) {
      json.put("next", rrsets.lastKey().cursor());
    }
    return json;
  }
}
