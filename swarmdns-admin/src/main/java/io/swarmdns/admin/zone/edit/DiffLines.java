package io.swarmdns.admin.zone.edit;

import io.swarmdns.proto.DiffEntry;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.AutomaticPtrs;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.text.RdataText;
import io.swarmdns.zone.text.RecordTypes;
import io.swarmdns.zone.text.ZoneTextWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/// Formats added and removed records as a diff. Each line has a sign, followed by the record in
/// zone file format. Lines beyond the size limits are omitted. Not thread-safe.
public final class DiffLines {
  public static final int LINES_MAX = 10_000;

  /// The maximum total number of characters in all lines.
  private static final int CHARS_MAX = 16 << 20;

  /// The limits on the lines that are also returned as [DiffEntry] messages.
  private static final int ENTRIES_MAX = 1_000;

  private static final int ENTRY_CHARS_MAX = 256 << 10;

  private final List<DiffEntry> entries = new ArrayList<>();
  private final StringBuilder text = new StringBuilder();
  private final ZoneTextWriter writer = new ZoneTextWriter(text);
  private int lines;
  private boolean truncated;
  private boolean hasEntries = true;

  /// Saves the time for the entries of a whole zone, which only repeat its records.
  void omitEntries() {
    hasEntries = false;
  }

  /// Adds a line, unless a size limit has been reached.
  ///
  /// @param sign '-' for a removed record, '+' for an added record
  void add(char sign, DomainName owner, int type, int ttlSeconds, byte[] record) {
    if (isFull()) {
      return;
    }
    if (wantsEntry()) {
      entries.add(entry(sign, owner, type, ttlSeconds, record));
    }
    text.append(sign);
    try {
      if (type == AutomaticPtrs.SOURCES) {
        text.append("; automatic PTR records for %s\n".formatted(ptrSource(record)));
      } else if (type == AutomaticPtrs.MARK) {
        text.append("; %s PTR is automatic\n".formatted(owner));
      } else {
        text.append(NoteKind.DISABLED.has(type) ? "; disabled: " : "");
        writer.record(owner, NoteKind.recordType(type), ttlSeconds, record);
      }
      writer.flush();
    } catch (IOException e) {
      throw new UncheckedIOException("writing to a StringBuilder cannot fail", e);
    }
    lines++;
  }

  private static DiffEntry entry(
      char sign, DomainName owner, int type, int ttlSeconds, byte[] record) {
    var entry = DiffEntry.newBuilder().setSign(String.valueOf(sign)).setOwner(owner.toString());
    if (type == AutomaticPtrs.SOURCES) {
      return entry
          .setKind(DiffEntry.Kind.PTR_SOURCE)
          .setType("PTR")
          .setData(ptrSource(record))
          .build();
    }
    if (type == AutomaticPtrs.MARK) {
      return entry.setKind(DiffEntry.Kind.AUTOMATIC_PTR).setType("PTR").build();
    }
    int recordType = NoteKind.recordType(type);
    return entry
        .setKind(
            NoteKind.DISABLED.has(type) ? DiffEntry.Kind.DISABLED_RECORD : DiffEntry.Kind.RECORD)
        .setType(RecordTypes.name(recordType))
        .setTtlSeconds(ttlSeconds)
        .setData(RdataText.of(recordType, record))
        .build();
  }

  private static String ptrSource(byte[] record) {
    return AutomaticPtrs.source(record)
        + AutomaticPtrs.network(record).map(it -> " in " + it).orElse("");
  }

  /// Adds a comment about an RRset, unless a size limit has been reached.
  ///
  /// @param prefix a sign, or an empty string if the comment is no change
  void addComment(String prefix, DomainName owner, int type, String comment) {
    if (!isFull()) {
      if (wantsEntry()) {
        entries.add(
            DiffEntry.newBuilder()
                .setKind(DiffEntry.Kind.NOTE)
                .setSign(prefix)
                .setOwner(owner.toString())
                .setType(RecordTypes.name(type))
                .setData(comment)
                .build());
      }
      text.append("%s; %s %s: %s\n".formatted(prefix, owner, RecordTypes.name(type), comment));
      lines++;
    }
  }

  private boolean wantsEntry() {
    return hasEntries && lines < ENTRIES_MAX && text.length() < ENTRY_CHARS_MAX;
  }

  List<DiffEntry> entries() {
    return entries;
  }

  private boolean isFull() {
    truncated |= lines >= LINES_MAX || text.length() >= CHARS_MAX;
    return truncated;
  }

  /// Returns whether lines were omitted because of the size limits.
  boolean truncated() {
    return truncated;
  }

  /// Returns all lines, each terminated by a newline.
  String text() {
    return text.toString();
  }
}
