package io.swarmdns.zone.text;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/// Groups the records of a file that is merged into a zone. Each resulting RRset replaces the
/// zone's RRset of the same name and type.
public final class MergedRRsets {
  /// The maximum number of records. A node accepts this number of operations in one change.
  private static final int RECORDS_MAX = 10_000;

  private final DomainName origin;
  private final Problems problems;
  private final Map<String, RRset> rrsets = new LinkedHashMap<>();
  private final Set<String> seen = new HashSet<>();
  private long count;

  /// An RRset in presentation format.
  ///
  /// @param ttlSeconds empty if the file specifies no TTL
  public record RRset(String owner, String type, OptionalInt ttlSeconds, List<String> records) {}

  public MergedRRsets(DomainName origin, Problems problems) {
    this.origin = origin;
    this.problems = problems;
  }

  /// @param ttlSeconds the TTL, or [ZoneExportReader#NO_TTL]
  /// @param data the RDATA in presentation format
  public void add(String file, int line, DomainName owner, int type, int ttlSeconds, String data) {
    if (!owner.isAtOrBelow(origin)) {
      problems.error(file, line, owner + " is outside the zone " + origin, "");
    } else if (type == RrType.SOA && owner.equals(origin)) {
      problems.warning(
          file, line, "the SOA record is skipped, because a merge keeps the zone's SOA record", "");
    } else if (++count <= RECORDS_MAX) {
      addToRRset(file, line, owner.toString(), RecordTypes.name(type), ttlSeconds, data);
    } else if (count == RECORDS_MAX + 1) {
      problems.error(
          file,
          line,
          "a merge accepts at most %,d records".formatted(RECORDS_MAX),
          "split the file, or import the whole zone");
    }
  }

  private void addToRRset(
      String file, int line, String owner, String type, int ttlSeconds, String data) {
    var key = owner + " " + type;
    var rrset =
        rrsets.computeIfAbsent(
            key, _ -> new RRset(owner, type, OptionalInt.empty(), new ArrayList<>()));
    if (seen.add(key + " " + data)) {
      rrset.records.add(data);
    } else {
      var message = "duplicate record %s %s is served only once".formatted(type, data);
      problems.add(new Problem(Problem.Severity.WARNING, file, line, message, "").at(owner, type));
    }
    if (ttlSeconds == ZoneExportReader.NO_TTL) {
      return;
    }
    int earlier = rrset.ttlSeconds.orElse(ttlSeconds);
    if (earlier != ttlSeconds) {
      problems.warnOfDifferentTtl(file, line, owner, type, ttlSeconds, earlier);
    }
    var lowest = OptionalInt.of(Math.min(earlier, ttlSeconds));
    rrsets.put(key, new RRset(owner, type, lowest, rrset.records));
  }

  /// Returns the RRsets in the order of their first records.
  public List<RRset> rrsets() {
    return List.copyOf(rrsets.values());
  }
}
