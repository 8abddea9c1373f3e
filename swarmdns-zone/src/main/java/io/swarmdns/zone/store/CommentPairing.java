package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.text.RdataText;
import io.swarmdns.zone.text.RecordTexts;
import io.swarmdns.zone.text.RecordTypes;
import io.swarmdns.zone.text.TextRefused;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/// Keeps each comment with its record. Comments belong to a whole RRset, but clients sort the
/// enabled and disabled records by their text, and pair the nth record with the nth comment.
///
/// If an RRset has one comment per record, the comment of a removed record passes to an added
/// record, or else is removed. Other added records get an empty comment. As in PowerDNS, the
/// comments of a deleted RRset stay.
public final class CommentPairing {
  /// The record types whose data ends in hexadecimal digits, which PowerDNS clients expect in lower
  /// case.
  private static final Set<String> HEX_TYPES =
      Set.of("DS", "CDS", "TLSA", "SMIMEA", "SSHFP", "ZONEMD");

  /// The record types for which the client's original text is preserved. The data of these types
  /// can be written in several ways, and client programs compare the data as text.
  private static final Set<String> SPELLED =
      Set.of("TXT", "SPF", "CAA", "LOC", "SVCB", "HTTPS", "NAPTR", "URI", "HINFO", "LUA");

  private static final RRsetData NONE = new RRsetData(0, List.of());

  /// A stored comment is an `RRsetComment` message, which starts with this tag and the comment's
  /// position in four bytes.
  private static final byte POSITION_TAG = 0x0d;

  private static final int POSITION_END = 1 + Integer.BYTES;

  private CommentPairing() {}

  /// Returns the records as clients see them, sorted.
  ///
  /// @param stored the record type, or the type of its [NoteKind#DISABLED] note
  /// @param name all RRsets and notes of the name
  public static List<String> texts(int stored, Map<Integer, RRsetData> name) {
    return List.copyOf(byShownText(stored, name).keySet());
  }

  /// Returns the text by which a record is sorted once a patch has stored it.
  ///
  /// @param sent the record data as a client has sent it
  public static String shownText(int type, String sent, DomainName origin) throws TextRefused {
    var text = RdataText.of(type, RecordTexts.parse(type, sent, origin));
    if (keepsSpelling(type)) {
      return sent;
    }
    return HEX_TYPES.contains(RecordTypes.name(type)) ? text.toLowerCase(Locale.ROOT) : text;
  }

  public static boolean keepsSpelling(int type) {
    return SPELLED.contains(RecordTypes.name(type));
  }

  /// Maps the text that clients see to the standard text, which identifies a record.
  private static SortedMap<String, String> byShownText(int stored, Map<Integer, RRsetData> name) {
    int type = NoteKind.recordType(stored);
    var spelled = spellings(type, name.getOrDefault(NoteKind.SPELLING.on(type), NONE));
    boolean isHexadecimal = HEX_TYPES.contains(RecordTypes.name(type));
    var texts = new TreeMap<String, String>();
    for (byte[] data : name.getOrDefault(stored, NONE).records()) {
      var text = RdataText.of(type, data);
      texts.put(
          isHexadecimal ? text.toLowerCase(Locale.ROOT) : spelled.getOrDefault(text, text), text);
    }
    return texts;
  }

  /// Maps the standard text form of each record to the text that the API client originally sent.
  /// Entries for deleted records are harmless, because they are never looked up.
  private static Map<String, String> spellings(int type, RRsetData kept) {
    var spelled = new HashMap<String, String>();
    for (byte[] bytes : kept.records()) {
      var text = new String(bytes, StandardCharsets.UTF_8);
      try {
        spelled.put(RdataText.of(type, RecordTexts.parse(type, text, DomainName.ROOT)), text);
      } catch (TextRefused _) {
        // Ignore an unparsable spelling; the record is shown in its standard form.
      }
    }
    return spelled;
  }

  /// Realigns the comments of an edit's names, unless the edit manages the notes of an RRset
  /// itself, as every PATCH of the HTTP API does.
  static void realign(ZoneDraft draft, List<EditOperation> operations) {
    var replaced = new HashSet<UpdatedRRsets.Key>();
    for (var operation : operations) {
      int type = OverlayEdit.type(operation);
      if (NoteKind.COMMENTS.has(type) || NoteKind.DISABLED.has(type)) {
        replaced.add(new UpdatedRRsets.Key(operation.owner(), NoteKind.COMMENTS.on(type)));
      }
    }
    for (var owner : operations.stream().map(EditOperation::owner).distinct().toList()) {
      draft
          .before(owner)
          .forEach((type, note) -> {
            if (NoteKind.COMMENTS.has(type)
                && note.equals(draft.get(owner, type))
                && !replaced.contains(new UpdatedRRsets.Key(owner, type))) {
              draft.put(
                  owner,
                  type,
                  realigned(
                      note,
                      rows(owner, type, draft.before(owner)),
                      rows(owner, type, draft.after(owner))));
            }
          });
    }
  }

  /// Returns the notes that a zone keeps when its content is replaced, with the comments realigned.
  static ZoneNotes realigned(
      ZoneNotes kept, ZoneVersion current, ZoneVersion next, OwnerLookup lookup) {
    var notes = kept;
    for (var name : kept.filter(NoteKind.COMMENTS::has).byOwner().entrySet()) {
      var owner = name.getKey();
      var before = DerivedData.rrsets(current, owner, lookup);
      var after = DerivedData.rrsets(next, owner, lookup);
      after.putAll(kept.at(owner));
      for (var note : name.getValue().entrySet()) {
        int type = note.getKey();
        notes =
            notes.with(
                owner,
                type,
                realigned(note.getValue(), rows(owner, type, before), rows(owner, type, after)));
      }
    }
    return notes;
  }

  /// Returns a lookup of all RRsets and notes of a name. The caller must hold a lease on the zone.
  public static Function<DomainName, Map<Integer, RRsetData>> names(
      ZoneVersion zone, NameHash hasher) {
    var lookup = new OwnerLookup(hasher);
    return owner -> DerivedData.rrsets(zone, owner, lookup);
  }

  /// Returns the enabled and disabled records of an RRset, in the order of their comments.
  public static List<String> rows(DomainName owner, int noteType, Map<Integer, RRsetData> name) {
    int type = NoteKind.recordType(noteType);
    var rows = byShownText(NoteKind.DISABLED.on(type), name);
    if (!Ownership.of(owner, name, type).isDerived()) {
      rows.putAll(byShownText(type, name));
    }
    return List.copyOf(rows.values());
  }

  private static RRsetData realigned(RRsetData note, List<String> before, List<String> after) {
    var comments =
        note.records().stream()
            .filter(data -> data.length >= POSITION_END && data[0] == POSITION_TAG)
            .sorted(Comparator.comparingInt(data -> fields(data).getInt(1)))
            .toList();
    if (comments.size() != note.records().size()
        || comments.size() != before.size()
        || after.isEmpty()
        || before.equals(after)) {
      return note;
    }
    var byRecord = new LinkedHashMap<String, byte[]>();
    for (int i = 0; i < before.size(); i++) {
      byRecord.put(before.get(i), comments.get(i));
    }
    var freed = new LinkedHashMap<>(byRecord);
    after.forEach(freed::remove);
    var spare = freed.values().iterator();
    var next = new ArrayList<byte[]>();
    for (var row : after) {
      byte[] comment =
          byRecord.computeIfAbsent(
              row, _ -> spare.hasNext() ? spare.next() : new byte[POSITION_END]);
      next.add(fields(comment.clone()).put(POSITION_TAG).putInt(next.size() + 1).array());
    }
    return RRsetData.of(NoteKind.COMMENTS.on(0), 0, next);
  }

  private static ByteBuffer fields(byte[] comment) {
    return ByteBuffer.wrap(comment).order(ByteOrder.LITTLE_ENDIAN);
  }
}
