package io.swarmdns.convert;

import com.google.protobuf.ByteString;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.text.RdataText;
import io.swarmdns.zone.text.RecordTexts;
import io.swarmdns.zone.text.RecordTypes;
import io.swarmdns.zone.text.TextRefused;

/// A record, with its location in the user's files.
///
/// @param rdata the RDATA in wire format
record ImportedRecord(
    String file, int line, DomainName owner, int type, int ttlSeconds, ByteString rdata) {
  /// Parses a record from its fields. Names in `data` are absolute, with or without the final dot.
  ///
  /// @throws IllegalArgumentException if a field is invalid; the message gives the reason
  static ImportedRecord parse(
      String file, int line, DomainName owner, String type, String ttl, String data) {
    if (!ttl.matches("\\d{1,10}") || Long.parseLong(ttl) > Integer.MAX_VALUE) {
      throw new IllegalArgumentException(
          owner + " " + type + ": expected TTL, found '" + ttl + "'");
    }
    return parse(file, line, owner, type, Integer.parseInt(ttl), data, DomainName.ROOT);
  }

  /// Parses a record whose data can contain names that are relative to `origin`.
  static ImportedRecord parse(
      String file,
      int line,
      DomainName owner,
      String type,
      int ttlSeconds,
      String data,
      DomainName origin) {
    var rrset = owner + " " + type + ": ";
    int code =
        RecordTypes.parse(type)
            .orElseThrow(() -> new IllegalArgumentException(rrset + "unknown record type"));
    if (RecordTexts.hasComment(data)) {
      throw new IllegalArgumentException(rrset + "a semicolon in record data must be quoted");
    }
    try {
      var rdata = ByteString.copyFrom(RecordTexts.parse(code, data, origin));
      return new ImportedRecord(file, line, owner, code, ttlSeconds, rdata);
    } catch (TextRefused e) {
      throw new IllegalArgumentException(rrset + e.message(), e);
    }
  }

  ImportedRecord withTtl(int seconds) {
    return new ImportedRecord(file, line, owner, type, seconds, rdata);
  }

  /// Returns the RDATA in presentation format.
  String data() {
    return RdataText.of(type, rdata.toByteArray());
  }
}
