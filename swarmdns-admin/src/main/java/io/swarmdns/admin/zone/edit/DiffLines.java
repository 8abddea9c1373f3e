package io.swarmdns.admin.zone.edit;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.AutomaticPtrs;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.text.RecordTypes;
import io.swarmdns.zone.text.ZoneTextWriter;
import java.io.IOException;
import java.io.UncheckedIOException;

/// Formats added and removed records as a diff. Each line has a sign, followed by the record in
/// zone file format. Lines beyond the size limits are omitted. Not thread-safe.
public final class DiffLines {
  public static final int LINES_MAX = 10_000;

  /// The maximum total number of characters in all lines.
  private static final int CHARS_MAX = 16 << 20;

  private final StringBuilder text = new StringBuilder();
  private final ZoneTextWriter writer = new ZoneTextWriter(text);
  private int lines;
  private boolean truncated;

  /// Adds a line, unless a size limit has been reached.
  ///
  /// @param sign '-' for a removed record, '+' for an added record
  void add(char sign, DomainName owner, int type, int ttlSeconds, byte[] record) {
    if (isFull()) {
      return;
    }
    text.append(sign);
    try {
      if (type == AutomaticPtrs.SOURCES) {
        text.append(
            "; automatic PTR records for %s\n"
                .formatted(
                    AutomaticPtrs.source(record)
                        + AutomaticPtrs.network(record).map(it -> " in " + it).orElse("")));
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

  /// Adds a comment about an RRset, unless a size limit has been reached.
  ///
  /// @param prefix a sign, or an empty string if the comment is no change
  void addComment(String prefix, DomainName owner, int type, String comment) {
    if (!isFull()) {
      text.append("%s; %s %s: %s\n".formatted(prefix, owner, RecordTypes.name(type), comment));
      lines++;
    }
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
