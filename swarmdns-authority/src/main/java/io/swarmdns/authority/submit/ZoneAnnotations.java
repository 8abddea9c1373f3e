package io.swarmdns.authority.submit;

import com.google.protobuf.InvalidProtocolBufferException;
import io.swarmdns.authority.settings.IgnorePatterns;
import io.swarmdns.proto.RRsetComment;
import io.swarmdns.proto.Refused;
import io.swarmdns.zone.input.InvalidInputException;
import io.swarmdns.zone.input.TtlInput;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.DerivedData;
import io.swarmdns.zone.store.DynamicMarks;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.SavedZone;
import io.swarmdns.zone.store.UpdatedRRsets;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.ExportComments.Annotation;
import io.swarmdns.zone.text.OwnerText;
import io.swarmdns.zone.text.RdataText;
import io.swarmdns.zone.text.RecordTexts;
import io.swarmdns.zone.text.RecordTypes;
import io.swarmdns.zone.text.TextRefused;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The comments and disabled records that a zone file declares; see
/// docs/formats/export-comments.md. The notes of RRsets from dynamic updates are not part of a
/// file.
public final class ZoneAnnotations {
  /// States that the file declares all comments and disabled records of the zone.
  public static final Annotation COMPLETE = new Annotation(0, "annotated");

  private static final String QUOTED =
      "\"((?:[^\"\\\\\\uFFFD]++|\\\\[\"\\\\]|\\\\u\\p{XDigit}{4})*+)\"";
  private static final Pattern COMMENT =
      Pattern.compile("(?i)comment\\s+(\\S+)\\s+(\\S+)\\s+" + QUOTED + "(?:\\s+" + QUOTED + ")?");
  private static final Pattern DISABLED =
      Pattern.compile("(?is)disabled\\s+(\\S+)\\s+(\\d\\S*)\\s+(?:IN\\s+)?(\\S+)\\s+(.+)");
  private static final Pattern ESCAPE = Pattern.compile("(?i)\\\\(?:u(\\p{XDigit}{4})|(.))");

  private final ZoneId zone;
  private final Map<UpdatedRRsets.Key, RRsetData> notes = new HashMap<>();
  private Optional<Refused> rejection = Optional.empty();
  private boolean isComplete;

  ZoneAnnotations(ZoneId zone, List<Annotation> lines) {
    this.zone = zone;
    for (var line : lines) {
      try {
        add(line.text());
      } catch (TextRefused | InvalidInputException e) {
        var refused =
            Refusals.of(
                Refused.Kind.MALFORMED,
                zone,
                "invalid comment or disabled record: " + e.getMessage(),
                "")
                .toBuilder();
        refused.getProblemsBuilder(0).setLine(line.line());
        rejection = Optional.of(refused.build());
        break;
      }
    }
  }

  Optional<Refused> rejection() {
    return rejection;
  }

  boolean hasDisabled(DomainName owner, int type) {
    return notes.containsKey(new UpdatedRRsets.Key(owner, NoteKind.DISABLED.on(type)));
  }

  private void add(String text) throws TextRefused {
    var comment = COMMENT.matcher(text);
    var disabled = DISABLED.matcher(text);
    if (text.equalsIgnoreCase(COMPLETE.text())) {
      isComplete = true;
    } else if (comment.matches()) {
      var value =
          RRsetComment.newBuilder()
              .setContent(unescape(comment.group(3)))
              .setAccount(unescape(Objects.requireNonNullElse(comment.group(4), "")));
      add(
          comment.group(1),
          NoteKind.COMMENTS.on(type(comment.group(2))),
          0,
          place -> value.setPlace(place).build().toByteArray());
    } else if (disabled.matches()) {
      int type = type(disabled.group(3));
      byte[] data = RecordTexts.parse(type, disabled.group(4), zone.origin());
      add(
          disabled.group(1),
          NoteKind.DISABLED.on(type),
          TtlInput.parse(disabled.group(2)),
          _ -> data);
    } else {
      throw new InvalidInputException(
          "expected 'comment NAME TYPE \"TEXT\"' or 'disabled NAME TTL TYPE DATA', in UTF-8");
    }
  }

  private void add(String name, int type, int ttlSeconds, IntFunction<byte[]> record)
      throws TextRefused {
    var key = new UpdatedRRsets.Key(OwnerText.parse(name, zone.origin()), type);
    if (!key.owner().isAtOrBelow(zone.origin())) {
      throw new InvalidInputException(key.owner() + " is outside the zone");
    }
    var earlier = notes.getOrDefault(key, new RRsetData(ttlSeconds, List.of()));
    var records = new ArrayList<>(earlier.records());
    records.add(record.apply(records.size() + 1));
    if (earlier.ttlSeconds() != ttlSeconds
        || records.stream().mapToInt(data -> data.length + RRsetData.HEADER_BYTES).sum()
            > NoteKind.bytesMax(type)) {
      throw new InvalidInputException(
          "the lines for one RRset must have the same TTL, and at most 64 kB");
    }
    notes.put(key, new RRsetData(ttlSeconds, records));
  }

  private static int type(String text) {
    return RecordTypes.parse(text).stream()
        .filter(type -> RrType.isPseudo(type) || !RecordTypes.isMeta(type))
        .findFirst()
        .orElseThrow(() -> new InvalidInputException("'" + text + "' is not a record type"));
  }

  private static String unescape(String text) {
    return ESCAPE
        .matcher(text)
        .replaceAll(found ->
            Matcher.quoteReplacement(
                found.group(1) == null
                    ? found.group(2)
                    : Character.toString(HexFormat.fromHexDigits(found.group(1)))));
  }

  /// Whether a zone file declares this note.
  public static boolean isDeclarable(ZoneVersion zone, DomainName owner, int type) {
    return (NoteKind.COMMENTS.has(type) || NoteKind.DISABLED.has(type))
        && !DynamicMarks.has(zone, owner, NoteKind.recordType(type));
  }

  /// Returns the lines for a note, without the times of comments.
  public static List<Annotation> lines(DomainName owner, int noteType, RRsetData note) {
    int type = NoteKind.recordType(noteType);
    return NoteKind.DISABLED.has(noteType)
        ? note.records().stream()
            .map(data ->
                Annotation.disabled(owner, note.ttlSeconds(), type, RdataText.of(type, data)))
            .toList()
        : note.records().stream()
            .map(ZoneAnnotations::comment)
            .sorted(Comparator.comparingInt(RRsetComment::getPlace))
            .map(each -> Annotation.comment(owner, type, each.getContent(), each.getAccount()))
            .toList();
  }

  public static RRsetComment comment(byte[] stored) {
    try {
      return RRsetComment.parseFrom(stored);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("a stored RRset comment is corrupt", e);
    }
  }

  /// Replaces the notes that an imported zone has taken over from the existing zone, in exchange
  /// for the caller's reference. Unchanged comments keep their times.
  ZoneVersion applyTo(ZoneVersion text, IgnorePatterns ignored, NameHash hasher) {
    var changes = new ArrayList<RRsetChange>();
    if (isComplete) {
      text.notes()
          .forEach((owner, type, old) -> {
            if (!notes.containsKey(new UpdatedRRsets.Key(owner, type))) {
              changes.add(new RRsetChange(owner, type, old, null));
            }
          });
    }
    changes.addAll(missingIn(text));
    changes.removeIf(change ->
        !isDeclarable(text, change.owner(), change.type())
            || ignored.covers(change.owner(), change.type()));
    if (changes.isEmpty()) {
      return text;
    }
    changes.sort(Comparator.comparing(RRsetChange::owner).thenComparingInt(RRsetChange::type));
    return SavedZone.edited(text, changes, hasher);
  }

  private List<RRsetChange> missingIn(ZoneVersion version) {
    var changes = new ArrayList<RRsetChange>();
    notes.forEach((key, note) -> {
      var old = version.notes().at(key.owner()).get(key.type());
      var next = RRsetData.of(key.type(), note.ttlSeconds(), note.records());
      if (old == null
          || !lines(key.owner(), key.type(), old).equals(lines(key.owner(), key.type(), next))) {
        changes.add(new RRsetChange(key.owner(), key.type(), old, next));
      }
    });
    return changes;
  }

  /// Returns a warning if a line has no effect on the completed zone, or else an empty string.
  String warning(ZoneVersion result, NameHash hasher) {
    var disabled =
        notes.entrySet().stream()
            .filter(note -> NoteKind.DISABLED.has(note.getKey().type()))
            .toList();
    if (!disabled.isEmpty()) {
      var lookup = new OwnerLookup(hasher);
      for (var note : disabled) {
        int type = NoteKind.recordType(note.getKey().type());
        var served = DerivedData.authored(result, note.getKey().owner(), lookup).get(type);
        if (served != null
            && !result.updated().contains(note.getKey().owner(), type)
            && served.records().stream()
                .anyMatch(data ->
                    note.getValue().records().stream()
                        .anyMatch(other -> Arrays.equals(data, other)))) {
          return "a disabled %s record of %s is still served; delete its other line"
              .formatted(RecordTypes.name(type), note.getKey().owner());
        }
      }
    }
    return missingIn(result).stream()
        .findFirst()
        .map(note ->
            "the comments and disabled records of %s %s are skipped, because the RRset is inherited, is ignored or comes from a dynamic update"
                .formatted(note.owner(), RecordTypes.name(NoteKind.recordType(note.type()))))
        .orElse("");
  }
}
