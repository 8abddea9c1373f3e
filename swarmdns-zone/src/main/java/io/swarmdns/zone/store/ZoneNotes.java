package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/// The notes of a zone ([NoteKind]), such as comments, disabled records and steering data. They are
/// stored on the Java heap, and queries never read them directly. Immutable.
///
/// @param byOwner the notes by owner name in canonical order, and then by note type
/// @param bytes the approximate memory usage
public record ZoneNotes(TreePMap<DomainName, TreePMap<Integer, RRsetData>> byOwner, long bytes) {

  public static final ZoneNotes NONE = new ZoneNotes(TreePMap.empty(), 0);

  /// The maximum size of one zone's notes, enough for about 200,000 comments.
  public static final int BYTES_MAX = 64 << 20;

  /// The estimated heap overhead per note, in addition to its data.
  private static final int OVERHEAD_BYTES = 256;

  public boolean isEmpty() {
    return byOwner.isEmpty();
  }

  /// Returns the notes at a name, keyed by note type.
  public TreePMap<Integer, RRsetData> at(DomainName owner) {
    var notes = byOwner.get(owner);
    return notes == null ? TreePMap.empty() : notes;
  }

  /// Returns the names with notes at or below a name, in canonical order.
  List<DomainName> namesAtOrBelow(DomainName top) {
    return byOwner.tailMap(top, true).keySet().stream()
        .takeWhile(name -> name.isAtOrBelow(top))
        .toList();
  }

  @FunctionalInterface
  public interface Visitor {
    void visit(DomainName owner, int type, RRsetData note);
  }

  public void forEach(Visitor visitor) {
    byOwner.forEach(
        (owner, notes) -> notes.forEach((type, note) -> visitor.visit(owner, type, note)));
  }

  /// Returns the notes of the given types.
  public ZoneNotes filter(IntPredicate types) {
    var kept = this;
    for (var name : byOwner.entrySet()) {
      for (int type : name.getValue().keySet()) {
        kept = types.test(type) ? kept : kept.with(name.getKey(), type, null);
      }
    }
    return kept;
  }

  /// Returns a copy with one note set or deleted.
  ///
  /// @param data the note's new content, or null to delete the note
  public ZoneNotes with(DomainName owner, int type, @Nullable RRsetData data) {
    var before = at(owner);
    var after =
        data == null ? before.minus(type) : before.plus(type, SharedPlans.interned(type, data));
    return new ZoneNotes(
        after.isEmpty() ? byOwner.minus(owner) : byOwner.plus(owner, after),
        bytes + size(data) - size(before.get(type)));
  }

  /// Returns the notes that result from applying the changes.
  ///
  /// @throws EditRefused if one note or the total would exceed its size limit
  ZoneNotes after(List<RRsetChange> changes) {
    var now = this;
    for (var change : changes) {
      if (NoteKind.isNote(change.type())) {
        if (size(change.after()) > NoteKind.bytesMax(change.type())) {
          throw new EditRefused(
              change.owner(),
              NoteKind.recordType(change.type()),
              NoteKind.isSteering(change.type())
                  ? "the steering data of the name is too large; use fewer targets"
                  : "the comments or disabled records of an RRset exceed the limit of 64 kB");
        }
        now = now.with(change.owner(), change.type(), change.after());
      }
    }
    if (now.bytes > BYTES_MAX) {
      throw new EditRefused(
          "the comments, disabled records and steering data of the zone exceed the limit of 64 MiB");
    }
    return now;
  }

  private static long size(@Nullable RRsetData data) {
    return data == null
        ? 0
        : OVERHEAD_BYTES
            + data.records().stream()
                .mapToLong(each -> each.length + (long) RRsetData.HEADER_BYTES)
                .sum();
  }
}
