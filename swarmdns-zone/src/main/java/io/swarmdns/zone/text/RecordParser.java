package io.swarmdns.zone.text;

import io.swarmdns.system.text.DurationParser;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import java.util.Arrays;
import java.util.Locale;

/// Parses a zone file entry into a record: owner, TTL, class, type and RDATA (RFC 1035 §5.1). An
/// omitted owner or TTL is inherited from earlier entries.
///
/// Not thread-safe: each zone load has its own instance.
final class RecordParser {
  /// Receives warnings about the entry that is being parsed.
  interface Warnings {
    void warn(int line, String message, String advice);
  }

  private static final int CLASS_IN = 1;
  private static final int UNSET = -1;

  private final RecordSink sink;
  private final Warnings warnings;
  private final FieldParser fields = new FieldParser();
  private final RdataParser rdata;
  private byte[] origin;
  private final byte[] owner = new byte[NameParser.BUFFER_BYTES];
  private int ownerLength;

  // The TTL set by $TTL, and the TTL of the previous record, in seconds (RFC 1035 §5.1; RFC 2308
  // §4).
  private long defaultTtl = UNSET;
  private long lastTtl = UNSET;
  private boolean warnedOfLastTtl;
  private boolean warnedOfAging;
  private boolean isTtlOptional;
  private boolean isSoaMinimumDefault;

  // The fields that precede the RDATA in the current entry.
  private long ttl;
  private int type;
  private int at;

  RecordParser(DomainName origin, RdataParser rdata, RecordSink sink, Warnings warnings) {
    this.origin = origin.wire();
    this.rdata = rdata;
    this.sink = sink;
    this.warnings = warnings;
  }

  byte[] origin() {
    return origin;
  }

  void origin(byte[] name) {
    origin = name;
  }

  void defaultTtl(long seconds) {
    defaultTtl = seconds;
  }

  /// Gives a record for which no TTL is known the TTL [ZoneExportReader#NO_TTL].
  void makeTtlOptional() {
    isTtlOptional = true;
  }

  /// See [ExportDialect#WINDOWS].
  void takeDefaultTtlFromSoa() {
    isSoaMinimumDefault = true;
  }

  FieldParser fields() {
    return fields;
  }

  /// Returns the owner of the previous record, so that it can be restored with [#owner(byte[])].
  /// The array is empty if there is no previous record.
  byte[] owner() {
    return Arrays.copyOf(owner, ownerLength);
  }

  void owner(byte[] name) {
    System.arraycopy(name, 0, owner, 0, name.length);
    ownerLength = name.length;
  }

  /// Parses the entry and passes the record to the sink.
  void parse(ZoneTokenizer tokens) throws SyntaxException {
    parseOwner(tokens);
    header(tokens);
    fields.begin(tokens, at, origin);
    rdata.parse(type, fields);
    if (type == RrType.TXT) {
      UnquotedTxtCheck.check(tokens, at, warnings);
    } else if (type > RrType.SOA && type != RrType.AAAA) {
      warnOfRdata(tokens);
    }
    var data = rdata.buffer();
    int seconds = ttl(tokens, data);
    sink.record(
        owner, ownerLength, type, seconds, data.bytes(), 0, data.length(), tokens.firstLine());
  }

  /// Parses and returns only the owner, which the next entry may inherit.
  DomainName skip(ZoneTokenizer tokens) throws SyntaxException {
    parseOwner(tokens);
    return DomainName.ofWire(owner, 0, ownerLength);
  }

  private void parseOwner(ZoneTokenizer tokens) throws SyntaxException {
    at = 0;
    if (!tokens.leadingBlank()) {
      ownerLength = NameParser.parse(tokens, at++, origin, owner, 0);
    } else if (ownerLength == 0) {
      throw new SyntaxException(
          0,
          "the record has no owner name",
          "a line that begins with white space inherits the owner"
              + " of the previous record, but there is none");
    }
  }

  private void warnOfRdata(ZoneTokenizer tokens) {
    UnquotedTxtCheck.checkQuotes(tokens, at, type, warnings);
    var doubt = rdata.warning(type);
    if (!doubt.isEmpty()) {
      warnings.warn(tokens.firstLine(), doubt, "");
    }
  }

  /// Parses the optional TTL and the optional class, in either order, and then the type.
  private void header(ZoneTokenizer tokens) throws SyntaxException {
    ttl = UNSET;
    boolean classSeen = false;
    for (; at < tokens.count(); at++) {
      if (tokens.quoted(at) || tokens.length(at) == 0) {
        break;
      }
      int first = tokens.bytes()[tokens.start(at)];
      if (first >= '0' && first <= '9') {
        if (ttl != UNSET) {
          throw new SyntaxException(at, "the record has a second TTL: " + tokens.shown(at), "");
        }
        ttl = ttl(tokens, at);
      } else if (isClass(tokens, at)) {
        if (classSeen) {
          throw new SyntaxException(at, "the record has a second class: " + tokens.shown(at), "");
        }
        classSeen = true;
      } else if (first == '[' && tokens.text(at).matches("\\[AGE:\\d+]")) {
        warnOfAging(tokens);
      } else {
        break;
      }
    }
    type = type(tokens);
  }

  /// Windows DNS marks each dynamically registered record with the time of its last refresh.
  private void warnOfAging(ZoneTokenizer tokens) {
    if (!warnedOfAging) {
      warnedOfAging = true;
      warnings.warn(
          tokens.firstLine(),
          "the [AGE:...] timestamps of Windows DNS are ignored, so stale records are not removed",
          "");
    }
  }

  private int type(ZoneTokenizer tokens) throws SyntaxException {
    if (at >= tokens.count()) {
      throw new SyntaxException(at, "incomplete record: missing record type", "");
    }
    int found = RecordTypes.parse(tokens.bytes(), tokens.start(at), tokens.end(at));
    if (found < 0 || tokens.quoted(at)) {
      throw new SyntaxException(
          at,
          "unknown record type " + tokens.shown(at),
          tokens.bytes()[tokens.start(0)] == '#'
              ? "comments in a zone file begin with ';', not '#'"
              : "write a type that has no known mnemonic as TYPEnnn \\# LENGTH HEX");
    }
    if (RecordTypes.isMeta(found)) {
      throw new SyntaxException(
          at, "record type " + RecordTypes.name(found) + " is not allowed in a zone", "");
    }
    at++;
    return found;
  }

  /// Returns whether the token is a class. Throws an exception for any class other than IN.
  private static boolean isClass(ZoneTokenizer tokens, int token) throws SyntaxException {
    if (tokens.isWord(token, "IN")) {
      return true;
    }
    int length = tokens.length(token);
    boolean other =
        length == 2
            ? tokens.isWord(token, "CH") || tokens.isWord(token, "HS") || tokens.isWord(token, "CS")
            : length > 5
                && length <= 10
                && RecordTypes.parseNumbered(tokens.text(token).toUpperCase(Locale.ROOT), "CLASS")
                    >= 0;
    if (other && !tokens.isWord(token, "CLASS" + CLASS_IN)) {
      throw new SyntaxException(
          token, "class " + tokens.shown(token) + " is not supported: only class IN is served", "");
    }
    return other;
  }

  /// Parses a token as a TTL. A value above 2^31-1 is treated as 0 (RFC 2181 §8).
  long ttl(ZoneTokenizer tokens, int token) throws SyntaxException {
    long seconds = DurationParser.seconds(tokens.bytes(), tokens.start(token), tokens.end(token));
    if (seconds == DurationParser.NONE) {
      throw new SyntaxException(token, "expected TTL, found " + tokens.shown(token), "");
    }
    return limited(seconds, tokens.line(token));
  }

  private long limited(long seconds, int line) {
    if (seconds <= Integer.MAX_VALUE) {
      return seconds;
    }
    warnings.warn(
        line, "TTL " + seconds + " exceeds the maximum of 2147483647 and is treated as 0", "");
    return 0;
  }

  /// Returns the record's TTL. In order of preference, this is the record's explicit TTL, the
  /// `$TTL` value, or the TTL of the previous record. If none is available, an SOA record uses its
  /// MINIMUM field, which then also acts as the `$TTL` value, as in BIND.
  private int ttl(ZoneTokenizer tokens, RdataBuffer data) throws SyntaxException {
    if (ttl != UNSET) {
      lastTtl = ttl;
      if (isSoaMinimumDefault && type == RrType.SOA && defaultTtl == UNSET) {
        defaultTtl = limited(soaMinimum(data), tokens.firstLine());
      }
    } else if (defaultTtl != UNSET) {
      lastTtl = defaultTtl;
    } else if (lastTtl != UNSET) {
      if (!warnedOfLastTtl) {
        warnedOfLastTtl = true;
        warnings.warn(
            tokens.firstLine(),
            "the record has no TTL, so the TTL of the previous record is used",
            "set a default with $TTL");
      }
    } else if (type == RrType.SOA) {
      warnings.warn(
          tokens.firstLine(),
          "the SOA record has no TTL, so its minimum field is used as the default TTL",
          "set a default with $TTL");
      lastTtl = limited(soaMinimum(data), tokens.firstLine());
      defaultTtl = lastTtl;
    } else if (isTtlOptional) {
      return ZoneExportReader.NO_TTL;
    } else {
      // Report a missing TTL only once, since the zone is rejected anyway.
      lastTtl = 0;
      warnedOfLastTtl = true;
      throw new SyntaxException(
          0,
          "the record has no TTL, and no default TTL is set",
          "add a $TTL directive at the top of the file");
    }
    return (int) lastTtl;
  }

  private static long soaMinimum(RdataBuffer data) {
    long value = 0;
    for (int i = data.length() - 4; i < data.length(); i++) {
      value = value << 8 | data.bytes()[i] & 0xff;
    }
    return value;
  }
}
