package io.swarmdns.authority.timed;

import com.google.protobuf.InvalidProtocolBufferException;
import io.swarmdns.proto.StoredTimedChange;
import io.swarmdns.proto.StoredTimedRRset;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.steer.HealthCheck.Reach;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.UpdatedRRsets;
import io.swarmdns.zone.store.ZoneNotes;
import io.swarmdns.zone.text.RecordTable;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Reads and writes the notes of the kind [NoteKind#TIMED]. The note of an RRset has one record for
/// each timed change of that RRset. The records of one change have the same header.
public final class TimedNotes {
  private static final Comparator<TimedChange> ORDER =
      Comparator.comparingLong((TimedChange change) -> change.header().getStartMillis())
          .thenComparing(TimedChange::id);

  private static final long SHARED_BYTES_MIN = 1 << 20;

  /// The large lists of changes that were decoded recently. A list can have 60 MB, so concurrent
  /// requests must not each decode their own copy.
  private static final Map<ZoneNotes, SoftReference<List<TimedChange>>> SHARED =
      new WeakHashMap<>();

  private TimedNotes() {}

  /// Returns the timed changes of a zone, by the time of their switch.
  public static List<TimedChange> changes(ZoneNotes notes) {
    if (storedBytes(notes) < SHARED_BYTES_MIN) {
      return decode(notes);
    }
    synchronized (SHARED) {
      var known = SHARED.get(notes);
      var changes = known == null ? null : known.get();
      if (changes == null) {
        changes = decode(notes);
        SHARED.put(notes, new SoftReference<>(changes));
      }
      return changes;
    }
  }

  private static List<TimedChange> decode(ZoneNotes notes) {
    var headers = new HashMap<String, StoredTimedChange>();
    var rrsets = new HashMap<String, List<TimedRRset>>();
    notes.forEach((owner, type, note) -> {
      if (NoteKind.TIMED.has(type)) {
        for (var part : parts(owner, type, note)) {
          // A restore may have stopped only some parts of a change.
          if (part.isStopped() || !headers.containsKey(part.id())) {
            headers.put(part.id(), part.header());
          }
          rrsets.computeIfAbsent(part.id(), _ -> new ArrayList<>()).addAll(part.rrsets());
        }
      }
    });
    var changes = new ArrayList<TimedChange>();
    headers.forEach(
        (id, header) -> changes.add(new TimedChange(header, rrsets.getOrDefault(id, List.of()))));
    changes.sort(ORDER);
    return List.copyOf(changes);
  }

  /// Returns the size of a zone's stored timed changes, without decoding them.
  public static long storedBytes(ZoneNotes notes) {
    var bytes = new AtomicLong();
    notes.forEach((_, type, note) -> {
      if (NoteKind.TIMED.has(type) && note != null) {
        note.records().forEach(record -> bytes.addAndGet(record.length));
      }
    });
    return bytes.get();
  }

  public static Optional<TimedChange> find(ZoneNotes notes, String id) {
    return changes(notes).stream().filter(change -> change.id().equals(id)).findFirst();
  }

  /// Returns the timed changes of one RRset, each reduced to this RRset.
  public static List<TimedChange> parts(ZoneNotes notes, DomainName owner, int type) {
    return parts(owner, NoteKind.TIMED.on(type), notes.at(owner).get(NoteKind.TIMED.on(type)));
  }

  /// Like the other overloads. The type ANY selects all RRsets of the name.
  public static List<TimedChange> parts(ZoneNotes notes, UpdatedRRsets.Key key) {
    var parts = new ArrayList<TimedChange>();
    for (var note : notes.at(key.owner()).entrySet()) {
      int type = note.getKey();
      if (NoteKind.TIMED.has(type)
          && (key.type() == RrType.ANY || key.type() == NoteKind.recordType(type))) {
        parts.addAll(parts(key.owner(), type, note.getValue()));
      }
    }
    return parts;
  }

  /// Like the other overloads, for the content of a note.
  ///
  /// @throws IllegalArgumentException if the note is malformed
  public static List<TimedChange> parts(DomainName owner, int noteType, @Nullable RRsetData note) {
    return note == null
        ? List.of()
        : note.records().stream().map(record -> decode(owner, noteType, record)).toList();
  }

  private static TimedChange decode(DomainName owner, int noteType, byte[] record) {
    try {
      var stored = StoredTimedRRset.parseFrom(record);
      var rrset =
          new TimedRRset(
              owner, NoteKind.recordType(noteType), stored.toBuilder().clearChange().build());
      return new TimedChange(stored.getChange(), List.of(rrset));
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("a timed change of " + owner + " is malformed", e);
    }
  }

  /// Returns the IDs of the timed changes that an edit creates, advances, stops or ends.
  public static Set<String> changedIds(List<RRsetChange> edit) {
    var ids = new HashSet<String>();
    for (var change : edit) {
      if (NoteKind.TIMED.has(change.type())) {
        var before = parts(change.owner(), change.type(), change.before());
        var after = parts(change.owner(), change.type(), change.after());
        before.stream().filter(part -> !after.contains(part)).forEach(part -> ids.add(part.id()));
        after.stream().filter(part -> !before.contains(part)).forEach(part -> ids.add(part.id()));
      }
    }
    return ids;
  }

  /// Returns the source records that a later step or a cancellation can write.
  public static List<SourceRecord> pendingSources(ZoneNotes notes) {
    var sources = new ArrayList<SourceRecord>();
    for (var change : changes(notes)) {
      for (var rrset : change.rrsets()) {
        var data = change.isStarted() ? rrset.before() : rrset.after();
        if (data != null && RrType.isPseudo(rrset.type())) {
          sources.add(new SourceRecord(rrset.owner(), rrset.type(), data, Reach.PUBLIC_ONLY));
        }
      }
    }
    return sources;
  }

  /// Checks a note that comes from a client.
  ///
  /// @throws IllegalArgumentException if the note is malformed
  public static void validate(DomainName owner, int noteType, RRsetData note) {
    for (var part : parts(owner, noteType, note)) {
      var rrset = part.rrsets().getFirst();
      if (!part.id().matches("[0-9a-f]{8}")
          || part.header().getStage() == StoredTimedChange.Stage.UNRECOGNIZED
          || part.header().getLowerTtlSeconds() < 0
          || rrset.type() == RrType.SOA
          || !isValid(rrset, rrset.before())
          || !isValid(rrset, rrset.after())) {
        throw new IllegalArgumentException("a timed change of " + rrset + " is malformed");
      }
    }
  }

  private static boolean isValid(TimedRRset rrset, @Nullable RRsetData data) {
    var form = RecordTable.form(rrset.type());
    return data == null
        || (data.ttlSeconds() >= 0
            && (rrset.isPartial() || !data.records().isEmpty())
            && data.records().stream().allMatch(record -> form.fits(record, record.length)));
  }

  /// Returns the changes of the notes that store, update or remove a timed change.
  ///
  /// @param next the change as it is to be stored; empty to remove it
  static List<RRsetChange> writes(ZoneNotes notes, TimedChange change, Optional<TimedChange> next) {
    var writes = new ArrayList<RRsetChange>();
    for (var rrset : next.orElse(change).rrsets()) {
      int type = NoteKind.TIMED.on(rrset.type());
      var note = notes.at(rrset.owner()).get(type);
      var parts = new ArrayList<>(parts(rrset.owner(), type, note));
      parts.removeIf(part -> part.id().equals(change.id()));
      next.ifPresent(stored -> parts.add(new TimedChange(stored.header(), List.of(rrset))));
      writes.add(new RRsetChange(rrset.owner(), type, note, note(type, parts)));
    }
    return writes;
  }

  private static @Nullable RRsetData note(int type, List<TimedChange> parts) {
    var records =
        parts.stream().map(part -> part.rrsets().getFirst().encode(part.header())).toList();
    return records.isEmpty() ? null : RRsetData.of(type, 0, records);
  }

  /// Adapts the changes of an undo or a rollback. A timed change that they bring back, or return to
  /// an earlier stage, is stopped, because it would otherwise repeat a step.
  public static List<RRsetChange> rewound(Collection<RRsetChange> changes, ZoneNotes current) {
    UnaryOperator<TimedChange> stop =
        part ->
            isAtSameStage(part, current)
                ? part
                : part.stopped("an undo or a rollback has returned it to an earlier state");
    return changes.stream()
        .map(
            change -> NoteKind.TIMED.has(change.type()) ? returning(change, current, stop) : change)
        .toList();
  }

  /// Reverting an extension, for example, repeats no step.
  private static boolean isAtSameStage(TimedChange part, ZoneNotes current) {
    return parts(current, part.rrsets().getFirst().key()).stream()
        .anyMatch(it ->
            it.id().equals(part.id())
                && !it.isStopped()
                && it.header().getStage() == part.header().getStage());
  }

  /// Adapts the timed changes that a change of a note brings back.
  ///
  /// @param adaptation applied to each part that the current note lacks in this form
  public static RRsetChange returning(
      RRsetChange change, ZoneNotes current, UnaryOperator<TimedChange> adaptation) {
    var present = parts(current, change.owner(), NoteKind.recordType(change.type()));
    return adapted(change, part -> present.contains(part) ? part : adaptation.apply(part));
  }

  /// Adapts each part in the result of a change of a note.
  static RRsetChange adapted(RRsetChange change, UnaryOperator<TimedChange> adaptation) {
    var parts =
        parts(change.owner(), change.type(), change.after()).stream().map(adaptation).toList();
    return new RRsetChange(
        change.owner(), change.type(), change.before(), note(change.type(), parts));
  }
}
