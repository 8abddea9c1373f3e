package io.swarmdns.admin.model;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The authored content of one RRset.
///
/// @param isSpelled whether a client has sent [#SPELLED] instead of [#STANDARD]
/// @param isRestricted whether a zone-scoped credential wrote this source record
record ModelRRset(
    Set<String> records,
    Set<String> disabled,
    List<String> comments,
    boolean isSpelled,
    boolean isRestricted,
    boolean byUpdate) {
  static final ModelRRset NONE = new ModelRRset(Set.of(), Set.of(), List.of(), false, false, false);
  static final String STANDARD = "\"one\"";
  static final String SPELLED = "\"\\111ne\"";

  /// @param owner relative to the zone
  record RRsetKey(String owner, String type) implements Comparable<RRsetKey> {
    static final List<String> SOURCE_TYPES = List.of("POOL", "STEER", "ALIAS");

    boolean isSource() {
      return SOURCE_TYPES.contains(type);
    }

    @Override
    public int compareTo(RRsetKey other) {
      return toString().compareTo(other.toString());
    }

    @Override
    public String toString() {
      return owner + " " + type;
    }
  }

  ModelRRset {
    records = new TreeSet<>(records);
    disabled = new TreeSet<>(disabled);
  }

  boolean exists() {
    return !records.isEmpty();
  }

  /// The enabled and disabled records, in the order in which clients pair them with comments.
  List<String> rows() {
    return Stream.concat(records.stream(), disabled.stream()).distinct().sorted().toList();
  }

  ModelRRset withRecords(Set<String> next) {
    return withRows(next, disabled);
  }

  /// Each comment follows its record, or passes to the record that replaces it.
  ModelRRset withRows(Set<String> on, Set<String> off) {
    var next =
        new ModelRRset(
            on,
            off,
            comments,
            isSpelled,
            isRestricted && !on.isEmpty(),
            byUpdate && on.equals(records) && (exists() || off.equals(disabled)));
    if (comments.isEmpty() || comments.size() != rows().size() || next.rows().isEmpty()) {
      return next;
    }
    var freed =
        rows().stream().filter(row -> !next.rows().contains(row)).map(this::commentOf).iterator();
    return next.withComments(
        next.rows().stream()
            .map(row -> rows().contains(row) ? commentOf(row) : freed.hasNext() ? freed.next() : "")
            .toList());
  }

  private String commentOf(String row) {
    return comments.get(rows().indexOf(row));
  }

  boolean hasSameNotes(ModelRRset other) {
    return comments.equals(other.comments)
        && disabled.equals(other.disabled)
        && isSpelled == other.isSpelled;
  }

  ModelRRset withComments(List<String> next) {
    return new ModelRRset(records, disabled, next, isSpelled, isRestricted, byUpdate);
  }

  ModelRRset withRestriction(boolean next) {
    return new ModelRRset(records, disabled, comments, isSpelled, next && exists(), byUpdate);
  }

  ModelRRset withUpdateMark(boolean next) {
    return new ModelRRset(records, disabled, comments, isSpelled, isRestricted, next && exists());
  }

  /// Returns this result of a client's edit. A dynamic RRset stays dynamic if the edit only
  /// disables or enables records.
  ModelRRset editedFrom(ModelRRset old) {
    boolean isRewritten = exists() && records.equals(old.records) && disabled.equals(old.disabled);
    return old.byUpdate && rows().equals(old.rows()) && !isRewritten
        ? new ModelRRset(records, disabled, comments, isSpelled, isRestricted, true)
        : this;
  }

  /// Returns the RRset as a client reads it.
  ModelRRset shown() {
    var off = disabled.stream().filter(row -> !records.contains(row)).collect(Collectors.toSet());
    return new ModelRRset(
        records, off, comments, isSpelled && rows().contains(STANDARD), isRestricted, byUpdate);
  }

  @Override
  public String toString() {
    return records
        + (disabled.isEmpty() ? "" : " disabled " + disabled)
        + (comments.isEmpty() ? "" : " comments " + comments)
        + (isSpelled ? " spelled" : "")
        + (isRestricted ? " restricted" : "")
        + (byUpdate ? " by UPDATE" : "");
  }
}
