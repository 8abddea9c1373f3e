package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/// A zone's notes ([NoteKind]). They lie on the heap, where no query looks. Immutable.
///
/// @param byOwner in canonical order, and by the type of the note
/// @param bytes about what they take
public record ZoneNotes(TreePMap<DomainName, TreePMap<Integer, RRsetData>> byOwner, long bytes) {

  public static final ZoneNotes NONE = new ZoneNotes(TreePMap.empty(), 0);

  /// Of one zone: some 200,000 comments.
  public static final int BYTES_MAX = 64 << 20;

  /// What the objects around a note's data take.
  private static final int OVERHEAD_BYTES = 256;

  public boolean isEmpty() {
    return byOwner.isEmpty();
  }

  /// By the type of the note.
  public TreePMap<Integer, RRsetData> at(DomainName owner) {
    var notes = byOwner.get(owner);
    return notes == null ? TreePMap.empty() : notes;
  }

  /// @param data null: there is no such note any more
  public ZoneNotes with(DomainName owner, int type, @Nullable RRsetData data) {
    var before = at(owner);
    var after = data == null ? before.minus(type) : before.plus(type, data);
    return new ZoneNotes(
        after.isEmpty() ? byOwner.minus(owner) : byOwner.plus(owner, after),
        bytes + size(data) - size(before.get(type)));
  }

  /// @throws EditRefused when they would be too large
  ZoneNotes after(List<RRsetChange> changes) {
    var now = this;
    for (var change : changes) {
      if (NoteKind.isNote(change.type())) {
        if (size(change.after()) > RRsetData.BYTES_MAX) {
          throw new EditRefused(
              change.owner() + ": the comments or disabled records of an RRset take 64 kB at most");
        }
        now = now.with(change.owner(), change.type(), change.after());
      }
    }
    if (now.bytes > BYTES_MAX) {
      throw new EditRefused("the comments and disabled records of a zone take 64 MiB at most");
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
