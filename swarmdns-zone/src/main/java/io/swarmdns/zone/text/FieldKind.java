package io.swarmdns.zone.text;

import io.swarmdns.zone.name.DomainName;
import java.util.Set;

/// The kinds of RDATA field. Each kind defines how a field is parsed from text, how it is formatted
/// as text, and where it ends in wire format.
///
/// The constructor argument is the field's fixed length in bytes. Kinds without an argument have a
/// variable length.
enum FieldKind {
  U8(1),
  U16(2),
  U32(4),
  /// A duration in seconds, written with or without units.
  SECONDS(4),
  /// A timestamp, as in RRSIG records (RFC 4034 §3.2).
  TIME(4),
  /// An RR type, written as a mnemonic or as `TYPEnnn`.
  TYPE(2),
  /// The type that a LUA record produces, which is LUA for a script that others include.
  SCRIPT_TYPE(2),
  /// A DNSSEC algorithm, written as a number or a mnemonic.
  ALGORITHM(1),
  IPV4(4),
  IPV6(16),
  NAME,
  /// A list of names that extends to the end of the RDATA.
  NAMES,
  /// A character string (RFC 1035 §3.3).
  STRING,
  /// One or more character strings that extend to the end of the RDATA.
  STRINGS,
  /// Like [#STRINGS], but a long string in the text is split instead of rejected.
  SCRIPT,
  /// A character string that is written without quotes.
  WORD,
  /// The rest of the RDATA as a single string, which may exceed the 255 bytes of a character
  /// string.
  LONG_STRING,
  /// The tag of a CAA record, which consists of letters and digits (RFC 8659 §4.1).
  TAG,
  /// The rest of the RDATA, at least one byte, written in hexadecimal.
  HEX,
  /// The rest of the RDATA, at least one byte, written in base64.
  BASE64,
  /// The rest of the RDATA, written in base64. The field may be empty in wire format.
  BASE64_OR_NONE,
  /// A DS digest. The preceding byte is the digest type (RFC 4034 §5.1).
  DIGEST,
  /// An SSHFP fingerprint. The preceding byte is the fingerprint type (RFC 4255 §3.1).
  FINGERPRINT,
  /// The digest of a ZONEMD record (RFC 8976 §2.2.4).
  ZONE_DIGEST,
  /// An NSEC3 salt, written in hexadecimal or as `-` if empty (RFC 5155 §3.3).
  SALT,
  /// An NSEC3 hash, written in base32 (RFC 5155 §3.3).
  HASH,
  /// A type bitmap that extends to the end of the RDATA (RFC 4034 §4.1.2).
  TYPES,
  /// The parameters of an SVCB or HTTPS record, which extend to the end of the RDATA (RFC 9460
  /// §2.1).
  SERVICE_PARAMETERS,
  CERTIFICATE_TYPE(2),
  LOCATION(16),
  /// The algorithm, host identity tag and public key of a HIP record, preceded by the lengths of
  /// the tag and the key (RFC 8005 §5).
  HOST_IDENTITY,
  /// The byte of an AMTRELAY record that holds the discovery-optional flag and the type of the
  /// [#RELAY] field (RFC 8777 §4.2).
  RELAY_TYPE(1),
  /// The relay of an AMTRELAY record. The second byte of the RDATA determines whether the relay is
  /// an address, a name or absent (RFC 8777 §4.2).
  RELAY,
  /// The gateway of an IPSECKEY record, which is encoded like [#RELAY] (RFC 4025 §2.5). If the
  /// gateway is an address, its length is not checked, because dnsjava writes some IPv6 addresses
  /// in four bytes. The address is instead treated as part of the next field, the public key.
  GATEWAY,
  /// The notification scheme of a DSYNC record (RFC 9859 §2).
  SCHEME(1),
  /// A 64-bit value, written as four groups of up to four hexadecimal digits (RFC 6742 §2.1).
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

  /// Returns the fixed length of the field in bytes, or 0 if the length is variable.
  int bytes() {
    return bytes;
  }

  /// Returns whether this is a relay or gateway field, which holds a name only in some records.
  boolean isRelay() {
    return this == RELAY || this == GATEWAY;
  }

  /// Parses the field from text.
  ///
  /// @param what the name of the field in error messages
  void read(FieldParser in, String what, RdataParser to) throws SyntaxException {
    var out = to.buffer();
    switch (this) {
      case U8 -> in.putByte(what, out);
      case U16 -> in.putShort(what, out);
      case U32 -> in.putInt(what, out);
      case SECONDS -> in.putDuration(what, out);
      case TIME -> DnssecRdata.putTime(in, what, out);
      case TYPE -> in.putType(what, out);
      case SCRIPT_TYPE -> in.putScriptType(what, out);
      case ALGORITHM -> DnssecRdata.putAlgorithm(in, what, out);
      case IPV4 -> AddressParser.putIpv4(in, what, out);
      case IPV6 -> AddressParser.putIpv6(in, what, out);
      case NAME -> in.putName(what, out);
      case NAMES -> in.putNames(what, out);
      case STRING, WORD -> in.putString(what, out);
      case SCRIPT -> in.putLongStrings(what, out);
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

  /// Formats the field as text.
  void write(FieldFormatter in) {
    switch (this) {
      case U8, ALGORITHM -> in.u8();
      case U16, CERTIFICATE_TYPE -> in.u16();
      case U32, SECONDS -> in.u32();
      case TIME -> in.time();
      case TYPE -> in.type();
      case SCRIPT_TYPE -> in.scriptType();
      case IPV4 -> in.ipv4();
      case IPV6 -> in.ipv6();
      case NAME -> in.name();
      case NAMES -> in.names();
      case STRING -> in.string();
      case STRINGS, SCRIPT -> in.strings();
      case WORD -> in.word("._-");
      case LONG_STRING -> in.quotedRest();
      case TAG -> in.word("");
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

  /// Returns the index at which the field ends in wire format. If the field is incomplete or
  /// malformed, the result is -1 or greater than `end`.
  ///
  /// @param from the start of the RDATA
  /// @param at the start of the field, at most `end`
  /// @param end the end of the RDATA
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
      case STRING, WORD, SALT, HASH -> afterString(data, at, end);
      case TAG -> at < end && data[at] == 0 ? -1 : afterString(data, at, end);
      case STRINGS, SCRIPT -> {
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

  /// Returns the end of a length-prefixed string, or -1 if the string is truncated.
  private static int afterString(byte[] data, int at, int end) {
    int next = at < end ? at + 1 + (data[at] & 0xff) : -1;
    return next <= end ? next : -1;
  }

  private static int atLeast(int least, int at, int end) {
    return end - at >= least ? end : -1;
  }

  /// Returns `end` if exactly `count` bytes remain, and -1 otherwise. A `count` of 0 accepts any
  /// length except zero.
  private static int exactly(int count, int at, int end) {
    return count == 0 ? atLeast(1, at, end) : end - at == count ? end : -1;
  }
}
