package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.steer.PlanCodec;
import io.swarmdns.zone.steer.PlanParts;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Keeps exactly the [PlanParts] that a zone's names refer to in notes at the apex. A part's ID
/// selects the note's type, so a change of one part rarely rewrites another.
public final class SharedPlans {
  private SharedPlans() {}

  /// The numbers from 0x8000 on cannot be mistaken for the types of source records.
  static int noteType(ByteBuffer id) {
    return NoteKind.PLAN_PARTS.on(0x8000 | (id.getShort(0) & 0x3fff));
  }

  /// Returns the IDs that a note refers to; none unless it is a large plan.
  static List<ByteBuffer> references(int type, @Nullable RRsetData note) {
    return note != null && NoteKind.PLAN.has(type)
        ? PlanCodec.references(note.records().getFirst())
        : List.of();
  }

  /// Returns an equal note, which keeps any parts in it resolvable.
  public static RRsetData interned(int type, RRsetData note) {
    return NoteKind.PLAN_PARTS.has(type)
        ? new RRsetData(note.ttlSeconds(), note.records().stream().map(PlanParts::intern).toList())
        : note;
  }

  /// Adds a part to the notes of the apex.
  static void add(Map<Integer, RRsetData> apex, byte[] part) {
    apex.compute(
        noteType(PlanParts.id(part)),
        (type, note) ->
            note == null
                ? new RRsetData(0, List.of(part))
                // Interned arrays are equal only if they are identical.
                : note.records().contains(part)
                    ? note
                    : RRsetData.of(
                        type, 0, Stream.concat(note.records().stream(), Stream.of(part)).toList()));
  }

  static void remove(Map<Integer, RRsetData> apex, ByteBuffer id) {
    apex.computeIfPresent(
        noteType(id),
        (_, note) -> {
          var rest =
              note.records().stream().filter(part -> !PlanParts.id(part).equals(id)).toList();
          return rest.isEmpty() ? null : new RRsetData(0, rest);
        });
  }

  /// Returns the notes with every part that they refer to.
  ///
  /// @throws IllegalArgumentException if no zone in memory has one of the parts
  public static ZoneNotes completed(ZoneNotes notes, DomainName origin) {
    var parts = new HashMap<Integer, RRsetData>();
    notes.forEach(
        (_, type, note) -> references(type, note).forEach(id -> add(parts, PlanParts.get(id))));
    var all = notes;
    for (var note : parts.entrySet()) {
      all = all.with(origin, note.getKey(), note.getValue());
    }
    return all;
  }
}
