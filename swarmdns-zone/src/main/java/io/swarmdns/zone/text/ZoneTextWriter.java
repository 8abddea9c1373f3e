package io.swarmdns.zone.text;

import io.swarmdns.zone.name.DomainName;
import java.io.Flushable;
import java.io.IOException;

/// Writes records in zone file format, one per line: absolute owner, TTL, class, type and RDATA.
/// Parsing the output, with [ZoneFileReader] or another parser, yields the same records. Types that
/// other parsers may not support are written as `TYPEnnn` with generic RDATA (RFC 3597 §5).
///
/// Output is buffered and written in chunks of whole lines, a few tens of kilobytes at a time.
/// Exceptions from the destination propagate to the caller. Not thread-safe.
public final class ZoneTextWriter implements Flushable {
  /// The directive that marks a zone as private.
  public static final String PRIVATE = "$PRIVATE";

  /// The number of buffered characters that triggers a write. A chunk can exceed this size by one
  /// line of at most 1 MiB.
  static final int CHUNK_CHARS = 1 << 16;

  private static final int OWNER_COLUMNS = 31;
  private static final int TTL_COLUMNS = 6;
  private static final int TYPE_COLUMNS = 5;

  private final Appendable out;
  private final StringBuilder lines = new StringBuilder();
  private DomainName owner = DomainName.ROOT;
  private String ownerText = DomainName.ROOT.toString();

  /// @param out the destination; each call of its `append` method receives whole lines
  public ZoneTextWriter(Appendable out) {
    this.out = out;
  }

  /// Writes an `$ORIGIN` directive. The directive is only informative, because all names are
  /// written as absolute names.
  public void origin(DomainName origin) throws IOException {
    lines.append("$ORIGIN ").append(text(origin));
    endLine();
  }

  /// Writes an `$ALLOW-ERRORS` directive, which turns the errors that a transfer tolerates at this
  /// name into warnings: conflicts with a CNAME or DNAME record, and missing NS records at the
  /// apex. Only SwarmDNS knows the directive, but BIND would reject such a zone file in any case.
  public void allowErrors(DomainName name) throws IOException {
    lines.append("$ALLOW-ERRORS ").append(text(name));
    endLine();
  }

  /// Writes a `$PUBLIC-ONLY` directive, which limits the POOL, STEER, ALIAS or LUA record at this
  /// name to public addresses.
  public void publicOnly(DomainName name) throws IOException {
    lines.append("$PUBLIC-ONLY ").append(text(name));
    endLine();
  }

  /// Writes the `$PRIVATE` directive, so that an import of the file cannot publish the zone.
  public void privateZone() throws IOException {
    lines.append(PRIVATE);
    endLine();
  }

  /// @param text has no line breaks
  void unicodeComment(String text) throws IOException {
    lines.append("; ").append(text);
    endLine();
  }

  /// Writes a comment, replacing each character that is not printable ASCII with a question mark.
  public void comment(String text) throws IOException {
    lines.append("; ");
    text.chars().forEach(c -> lines.append(c >= ' ' && c < 127 ? (char) c : '?'));
    endLine();
  }

  /// Writes a record of class IN.
  ///
  /// @param ttlSeconds the TTL, 0 to 2^31-1
  /// @param rdata the RDATA in wire format, 0 to 65535 bytes
  public void record(DomainName name, int type, long ttlSeconds, byte[] rdata) throws IOException {
    if (ttlSeconds < 0 || ttlSeconds > Integer.MAX_VALUE) {
      throw new IllegalArgumentException(
          "TTL " + ttlSeconds + " is outside the range 0 to 2147483647");
    }
    if (!name.equals(owner)) {
      owner = name;
      ownerText = text(name);
    }
    int start = lines.length();
    lines.append(ownerText);
    pad(start, OWNER_COLUMNS);
    start = lines.length();
    lines.append(ttlSeconds);
    pad(start, TTL_COLUMNS);
    lines.append("IN ");
    start = lines.length();
    lines.append(RecordTypes.portableName(type));
    pad(start, TYPE_COLUMNS);
    if (RecordTypes.isWidelyKnown(type)) {
      RdataText.append(lines, type, rdata);
    } else {
      RdataText.appendGeneric(lines, rdata);
    }
    endLine();
  }

  private static String text(DomainName name) {
    var text = new StringBuilder();
    EscapedText.name(text, name.wire(), 0);
    return text.toString();
  }

  /// Pads the current field to its column width, adding at least one space.
  private void pad(int start, int columns) {
    do {
      lines.append(' ');
    } while (lines.length() - start <= columns);
  }

  private void endLine() throws IOException {
    lines.append('\n');
    if (lines.length() >= CHUNK_CHARS) {
      flush();
    }
  }

  /// Writes the buffered lines to the destination, without flushing the destination itself. Must be
  /// called after the last record.
  @Override
  public void flush() throws IOException {
    if (!lines.isEmpty()) {
      out.append(lines);
      lines.setLength(0);
    }
  }
}
