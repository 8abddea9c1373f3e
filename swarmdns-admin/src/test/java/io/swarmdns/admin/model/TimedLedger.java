package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.admin.model.ModelRRset.RRsetKey;
import io.swarmdns.admin.model.ModelTimedChange.Data;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Records the promises of the timed changes in a [TimedRun], and checks the zone and its history
/// against these promises.
final class TimedLedger {
  private static final Set<String> ADDRESS_TYPES = Set.of("A", "CNAME");

  final Set<Case> seen = EnumSet.noneOf(Case.class);
  final Map<String, Promise> promises = new LinkedHashMap<>();

  enum Case {
    SWITCHED,
    REVERTED,
    STOPPED_BY_WRITER,
    STOPPED_FOR_LAST_RECORD,
    STOPPED_FOR_NEEDED_NAME,
    STOPPED_AS_INVALID
  }

  /// One timed change. The maps of a shared RRset have only the change's own records.
  static final class Promise {
    final Map<RRsetKey, Data> before = new TreeMap<>();
    final Map<RRsetKey, Data> after = new TreeMap<>();
    boolean sharesRRsets;
    long startMillis;
    long endMillis;

    /// A record that no other writer adds to the zone while the change exists; may be empty.
    String marker = "";

    /// Whether a user has decided to keep the marker.
    boolean isKept;

    boolean isStarted;
    boolean joinsRecords;
    Set<String> referencesAtSwitch = Set.of();

    Set<RRsetKey> keys() {
      var keys = new TreeSet<>(before.keySet());
      keys.addAll(after.keySet());
      return keys;
    }

    /// Returns the part of an RRset that belongs to the change.
    Data ownPart(RRsetKey key, Map<RRsetKey, Data> zone) {
      var data = get(zone, key);
      return sharesRRsets
          ? data.minus(data.minus(get(before, key).plus(get(after, key)))).withTtl(0)
          : data;
    }

    /// Returns the data that the change leaves behind.
    Map<RRsetKey, Data> outcome() {
      return endMillis == 0 ? after : before;
    }
  }

  static Data get(Map<RRsetKey, Data> zone, RRsetKey key) {
    return zone.getOrDefault(key, Data.NONE);
  }

  /// Checks one step of the cluster.
  ///
  /// @param old the zone before the step
  void checkStep(
      String id, String event, long millis, Map<RRsetKey, Data> old, Map<RRsetKey, Data> next) {
    var promise = promises.get(id);
    var all = new TreeSet<>(old.keySet());
    all.addAll(next.keySet());
    for (var key : all) {
      var own =
          promise.keys().contains(key)
              ? promise.ownPart(key, old).plus(promise.ownPart(key, next))
              : Data.NONE;
      assertEquals(
          get(old, key).minus(own).records(),
          get(next, key).minus(own).records(),
          "the records of others in " + key);
    }
    switch (event) {
      case "switches" -> {
        assertTrue(millis >= promise.startMillis, "the switch is early");
        checkTransition(promise, promise.before, promise.after, old, next);
        started(promise, old);
        seen.add(Case.SWITCHED);
      }
      case "reverted" -> {
        assertTrue(millis >= promise.endMillis, "the revert is early");
        checkTransition(promise, promise.after, promise.before, old, next);
        checkNothingElseIsLost(promise, old, next);
        seen.add(Case.REVERTED);
      }
      default ->
          all.forEach(key ->
              assertEquals(get(old, key).records(), get(next, key).records(), event + " " + key));
    }
  }

  private static void checkTransition(
      Promise promise,
      Map<RRsetKey, Data> from,
      Map<RRsetKey, Data> to,
      Map<RRsetKey, Data> old,
      Map<RRsetKey, Data> next) {
    for (var key : promise.keys()) {
      var found = get(old, key).records();
      assertTrue(
          promise.sharesRRsets
              || found.equals(get(from, key).records())
              || found.equals(get(to, key).records()),
          () -> "the step has overwritten a later change of " + key);
      assertEquals(
          get(to, key).records(), promise.ownPart(key, next).records(), "the result in " + key);
    }
  }

  /// @param old the zone before the switch
  void started(Promise promise, Map<RRsetKey, Data> old) {
    promise.isStarted = true;
    promise.referencesAtSwitch = references(old).keySet();
    for (var key : promise.keys()) {
      var lasting = get(old, key);
      for (var other : promises.values()) {
        if (other.isStarted && other.endMillis != 0 && !other.equals(promise)) {
          lasting = lasting.minus(get(other.after, key));
        }
      }
      promise.joinsRecords |= promise.sharesRRsets && !lasting.equals(Data.NONE);
    }
  }

  private static void checkNothingElseIsLost(
      Promise promise, Map<RRsetKey, Data> old, Map<RRsetKey, Data> next) {
    for (var key : promise.keys()) {
      assertFalse(
          promise.joinsRecords && old.containsKey(key) && !next.containsKey(key),
          () -> "the revert has emptied " + key);
    }
    var remaining = references(next).keySet();
    references(old)
        .forEach((reference, target) -> {
          boolean isLater =
              remaining.contains(reference) && !promise.referencesAtSwitch.contains(reference);
          assertFalse(
              isLater && hasAddress(old, target) && !hasAddress(next, target),
              () -> "the revert has removed the target of " + reference);
        });
  }

  /// Returns the targets of the CNAME and MX records, by a description of each record.
  private static Map<String, String> references(Map<RRsetKey, Data> zone) {
    var targets = new TreeMap<String, String>();
    zone.forEach((key, data) -> {
      if (key.type().equals("CNAME") || key.type().equals("MX")) {
        data.records()
            .forEach(record -> targets.put(key + " " + record, record.replaceFirst("^\\d+ ", "")));
      }
    });
    return targets;
  }

  private static boolean hasAddress(Map<RRsetKey, Data> zone, String name) {
    return ADDRESS_TYPES.stream().anyMatch(type -> zone.containsKey(new RRsetKey(name, type)));
  }

  void stopped(String reason) {
    Map.of(
            "changed in the meantime",
            Case.STOPPED_BY_WRITER,
            "would delete",
            Case.STOPPED_FOR_LAST_RECORD,
            "now needs",
            Case.STOPPED_FOR_NEEDED_NAME,
            "cannot coexist",
            Case.STOPPED_AS_INVALID)
        .forEach((words, kind) -> {
          if (reason.contains(words)) {
            seen.add(kind);
          }
        });
  }

  /// Checks that no scheduled data is served early, and that no unconfirmed data outlives its
  /// period without a problem.
  ///
  /// @param problems the text of the nodes' problems
  void checkMarkers(Map<RRsetKey, Data> zone, long nowMillis, String problems) {
    promises.forEach((id, promise) -> {
      if (zone.values().stream().anyMatch(data -> data.records().contains(promise.marker))) {
        assertTrue(promise.isStarted, () -> promise.marker + " is served early");
        boolean isOverdue =
            promise.endMillis != 0 && promise.endMillis < nowMillis && !promise.isKept;
        assertFalse(
            isOverdue && !problems.contains(id + " of zone"),
            () -> promise.marker + " has outlived its period");
      }
    });
  }
}
