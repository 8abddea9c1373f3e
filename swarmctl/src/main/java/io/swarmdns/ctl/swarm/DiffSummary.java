package io.swarmdns.ctl.swarm;

import io.swarmdns.ctl.edit.ExportedRecord;
import io.swarmdns.zone.name.DomainName;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Condenses the lines of a zone diff into one phrase per RRset. The SOA record is omitted.
final class DiffSummary {
  /// Longer data, such as a key or an ACME challenge, is omitted.
  private static final int DATA_LENGTH_MAX = 40;

  /// The removed or added records of an RRset.
  private record Records(Set<String> ttls, Set<String> data) {
    Records() {
      this(new LinkedHashSet<>(), new LinkedHashSet<>());
    }

    String text() {
      return String.join(" and ", data);
    }
  }

  private record Change(Records removed, Records added) {}

  private DiffSummary() {}

  static List<String> of(List<String> lines, DomainName origin) {
    var changes = new LinkedHashMap<String, Change>();
    for (String line : lines) {
      var record = ExportedRecord.of(line.substring(1)).orElse(null);
      if (record != null && !record.type().equals("SOA")) {
        String rrset = relative(record.name(), origin) + " " + record.type();
        var change = changes.computeIfAbsent(rrset, _ -> new Change(new Records(), new Records()));
        var side = line.startsWith("-") ? change.removed() : change.added();
        side.ttls().add(Long.toString(record.ttlSeconds()));
        side.data().add(record.data());
      }
    }
    return changes.entrySet().stream()
        .map(entry -> phrase(entry.getKey(), entry.getValue()))
        .toList();
  }

  private static String relative(String owner, DomainName origin) {
    String suffix = "." + origin;
    if (owner.equals(origin.toString())) {
      return "@";
    }
    return owner.endsWith(suffix) ? owner.substring(0, owner.length() - suffix.length()) : owner;
  }

  private static String phrase(String rrset, Change change) {
    var removed = change.removed();
    var added = change.added();
    boolean isShort = Math.max(removed.text().length(), added.text().length()) <= DATA_LENGTH_MAX;
    if (removed.data().isEmpty()) {
      return "added " + rrset + (isShort ? " " + added.text() : "");
    }
    if (added.data().isEmpty()) {
      return "deleted " + rrset + (isShort ? " " + removed.text() : "");
    }
    if (removed.data().equals(added.data())) {
      return rrset
          + " TTL "
          + String.join(" and ", removed.ttls())
          + " -> "
          + String.join(" and ", added.ttls());
    }
    return isShort ? rrset + " " + removed.text() + " -> " + added.text() : "edited " + rrset;
  }
}
