package io.swarmdns.zone.text;

import io.swarmdns.zone.name.DomainName;
import java.util.Set;

/// What a field of record data can be: how it is read from text, written as text, and where it ends
/// in wire format.
///
/// Kinds that have no length here have one that depends on the data.
enum FieldKind {
  U8(1),
  U16(2),
  U32(4),
  /// A span of time, with or without units.
  SECONDS(4),
  /// A moment (RFC 4034 §3.2).
  TIME(4),
  /// The number or mnemonic of an RR type.
  TYPE(2),
  /// Of DNSSEC, by number or mnemonic.
  ALGORITHM(1),
  IPV4(4),
  IPV6(16),
  NAME,
  /// All names that are left.
  NAMES,
  /// A character string (RFC 1035 §3.3).
  STRING,
  /// All character strings that are left, at least one.
  STRINGS,
  /// What is left as one string, which may be longer than a character string.
  LONG_STRING,
  /// Letters and digits (RFC 8659 §4.1).
  TAG,
  /// What is left in hexadecimal, at least one byte.
  HEX,
  /// What is left in base 64, at least one byte.
  BASE64,
  /// What is left in base 64; data that comes as bytes may lack it.
  BASE64_OR_NONE,
  /// A digest whose type is the byte before it (RFC 4034 §5.1).
  DIGEST,
  /// A fingerprint whose type is the byte before it (RFC 4255 §3.1).
  FINGERPRINT,
  /// The digest of a zone (RFC 8976 §2.2.4).
  ZONE_DIGEST,
  /// `-` for none (RFC 5155 §3.3).
  SALT,
  /// In base 32 (RFC 5155 §3.3).
  HASH,
  /// The RR types that there are, all that is left (RFC 4034 §4.1.2).
  TYPES,
  /// All that is left (RFC 9460 §2.1).
  SERVICE_PARAMETERS,
  CERTIFICATE_TYPE(2),
  LOCATION(16),
  /// Algorithm, tag and key, whose lengths come first (RFC 8005 §5).
  HOST_IDENTITY,
  /// Whether a relay may be discovered otherwise, and what [#RELAY] is (RFC 8777 §4.2).
  RELAY_TYPE(1),
  /// An address, a name or nothing, as the data's second byte says (RFC 8777 §4.2).
  RELAY,
  /// The same of IPSECKEY (RFC 4025 §2.5). An address is not told from the key behind it: dnsjava
  /// writes some IPv6 addresses in four bytes.
  GATEWAY,
  /// How to notify (RFC 9859 §2).
  SCHEME(1),
  /// Four groups of up to four hexadecimal digits (RFC 6742 §2.1).
  LOCATOR(8),
  EUI48(RareRdata.EUI48_OCTETS),
  EUI64(RareRdata.EUI64_OCTETS);

  private final int bytes;

  FieldKind() {
    this(0);
  }

  FieldKind(int bytes) {
    this.bytes = bytes;
  }

  RdataField of(String what, NameUse... uses) {
    return new RdataField(this, what, Set.of(uses));
  }

  /// How many bytes it always has, 0 when that depends on the data.
  int bytes() {
    return bytes;
  }

  /// Whether it depends on the data if this is a name.
  boolean isRelay() {
    return this == RELAY || this == GATEWAY;
  }

  /// Reads the field from text.
  ///
  /// @param what what complaints call it
  void read(FieldParser in, String what, RdataParser to) throws SyntaxException {
    var out = to.buffer();
    switch (this) {
      case U8 -> in.putByte(what, out);
      case U16 -> in.putShort(what, out);
      case U32 -> in.putInt(what, out);
      case SECONDS -> in.putDuration(what, out);
      case TIME -> DnssecRdata.putTime(in, what, out);
      case TYPE -> in.putType(what, out);
      case ALGORITHM -> DnssecRdata.putAlgorithm(in, what, out);
      case IPV4 -> AddressParser.putIpv4(in, what, out);
      case IPV6 -> AddressParser.putIpv6(in, what, out);
      case NAME -> in.putName(what, out);
      case NAMES -> in.putNames(what, out);
      case STRING -> in.putString(what, out);
      case STRINGS -> in.putStrings(what, out);
      case LONG_STRING -> in.putBytes(in.next(what), out);
      case TAG -> in.putTag(what, out);
      case HEX -> EncodingParser.putHexRest(in, what, out);
      case BASE64, BASE64_OR_NONE -> EncodingParser.putBase64Rest(in, what, out);
      case DIGEST -> DnssecRdata.putDigest(in, what, out);
      case FINGERPRINT -> DnssecRdata.putFingerprint(in, what, out);
      case ZONE_DIGEST -> RareRdata.putZoneDigest(in, what, out);
      case SALT -> EncodingParser.putSalt(in, what, out);
      case HASH -> EncodingParser.putBase32(in, what, out);
      case TYPES -> to.bitmap().putRest(in, what, out);
      case SERVICE_PARAMETERS -> to.service().put(in, out);
      case CERTIFICATE_TYPE -> DnssecRdata.putCertificateType(in, what, out);
      case LOCATION -> LocRdata.put(in, out);
      case HOST_IDENTITY -> RareRdata.putHip(in, out);
      case RELAY_TYPE -> RareRdata.putRelayType(in, what, out);
      case RELAY, GATEWAY -> RareRdata.putRelay(in, what, out);
      case SCHEME -> RareRdata.putScheme(in, what, out);
      case LOCATOR -> RareRdata.putGroups(in, what, 4, 4, ':', out);
      case EUI48, EUI64 -> RareRdata.putGroups(in, what, bytes, 2, '-', out);
    }
  }

  /// Writes the field as text.
  void write(FieldFormatter in) {
    switch (this) {
      case U8, ALGORITHM -> in.u8();
      case U16, CERTIFICATE_TYPE -> in.u16();
      case U32, SECONDS -> in.u32();
      case TIME -> in.time();
      case TYPE -> in.type();
      case IPV4 -> in.ipv4();
      case IPV6 -> in.ipv6();
      case NAME -> in.name();
      case NAMES -> in.names();
      case STRING -> in.string();
      case STRINGS -> in.strings();
      case LONG_STRING -> in.quotedRest();
      case TAG -> in.tag();
      case HEX -> in.hexRest(0, 1);
      case BASE64, BASE64_OR_NONE -> in.base64Rest();
      case DIGEST -> in.hexRest(DnssecRdata.digestBytes(in.lastNumber()), 1);
      case FINGERPRINT -> in.hexRest(DnssecRdata.fingerprintBytes(in.lastNumber()), 1);
      case ZONE_DIGEST -> in.hexRest(0, RareRdata.ZONEMD_DIGEST_MIN);
      case SALT -> in.salt();
      case HASH -> in.base32();
      case TYPES -> in.bitmapRest();
      case SERVICE_PARAMETERS -> SvcbText.append(in);
      case LOCATION -> LocText.append(in);
      case HOST_IDENTITY -> RareText.hip(in);
      case RELAY_TYPE -> RareText.relayType(in);
      case RELAY, GATEWAY -> RareText.relay(in);
      case SCHEME -> RareText.scheme(in);
      case LOCATOR -> RareText.locator(in);
      case EUI48, EUI64 -> RareText.eui(in, bytes);
    }
  }

  /// Where the field ends in wire format: -1, or behind the data's end, when it is not whole.
  ///
  /// @param from where the record's data begins
  /// @param at where the field begins, at most `end`
  /// @param end where the record's data ends
  int end(byte[] data, int from, int at, int end) {
    return switch (this) {
      case NAME -> DomainName.end(data, at, end);
      case NAMES -> {
        int next = at;
        while (next >= 0 && next < end) {
          next = DomainName.end(data, next, end);
        }
        yield next;
      }
      case STRING, SALT, HASH -> afterString(data, at, end);
      case TAG -> at < end && data[at] == 0 ? -1 : afterString(data, at, end);
      case STRINGS -> {
        int next = afterString(data, at, end);
        while (next >= 0 && next < end) {
          next = afterString(data, next, end);
        }
        yield next;
      }
      case HEX, BASE64 -> atLeast(1, at, end);
      case DIGEST -> exactly(DnssecRdata.digestBytes(data[at - 1] & 0xff), at, end);
      case FINGERPRINT -> exactly(DnssecRdata.fingerprintBytes(data[at - 1] & 0xff), at, end);
      case ZONE_DIGEST -> atLeast(RareRdata.ZONEMD_DIGEST_MIN, at, end);
      case HOST_IDENTITY -> RareRdata.hipEnd(data, at, end);
      case RELAY -> RareRdata.relayEnd(data, from, at, end);
      case GATEWAY -> RareRdata.isRelayName(data, from) ? DomainName.end(data, at, end) : at;
      case LONG_STRING, BASE64_OR_NONE, TYPES, SERVICE_PARAMETERS -> end;
      default -> at + bytes;
    };
  }

  /// Where the bytes that begin with their number end, -1 when they are not all there.
  private static int afterString(byte[] data, int at, int end) {
    int next = at < end ? at + 1 + (data[at] & 0xff) : -1;
    return next <= end ? next : -1;
  }

  private static int atLeast(int least, int at, int end) {
    return end - at >= least ? end : -1;
  }

  /// The data's end if so many bytes are left, or any but none where the number is 0.
  private static int exactly(int count, int at, int end) {
    return count == 0 ? atLeast(1, at, end) : end - at == count ? end : -1;
  }
}
