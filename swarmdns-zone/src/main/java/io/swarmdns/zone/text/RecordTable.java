package io.swarmdns.zone.text;

import static io.swarmdns.zone.text.FieldKind.ALGORITHM;
import static io.swarmdns.zone.text.FieldKind.BASE64;
import static io.swarmdns.zone.text.FieldKind.BASE64_OR_NONE;
import static io.swarmdns.zone.text.FieldKind.CERTIFICATE_TYPE;
import static io.swarmdns.zone.text.FieldKind.DIGEST;
import static io.swarmdns.zone.text.FieldKind.EUI48;
import static io.swarmdns.zone.text.FieldKind.EUI64;
import static io.swarmdns.zone.text.FieldKind.FINGERPRINT;
import static io.swarmdns.zone.text.FieldKind.GATEWAY;
import static io.swarmdns.zone.text.FieldKind.HASH;
import static io.swarmdns.zone.text.FieldKind.HEX;
import static io.swarmdns.zone.text.FieldKind.HOST_IDENTITY;
import static io.swarmdns.zone.text.FieldKind.IPV4;
import static io.swarmdns.zone.text.FieldKind.IPV6;
import static io.swarmdns.zone.text.FieldKind.LOCATION;
import static io.swarmdns.zone.text.FieldKind.LOCATOR;
import static io.swarmdns.zone.text.FieldKind.LONG_STRING;
import static io.swarmdns.zone.text.FieldKind.NAME;
import static io.swarmdns.zone.text.FieldKind.NAMES;
import static io.swarmdns.zone.text.FieldKind.RELAY;
import static io.swarmdns.zone.text.FieldKind.RELAY_TYPE;
import static io.swarmdns.zone.text.FieldKind.SALT;
import static io.swarmdns.zone.text.FieldKind.SCHEME;
import static io.swarmdns.zone.text.FieldKind.SECONDS;
import static io.swarmdns.zone.text.FieldKind.SERVICE_PARAMETERS;
import static io.swarmdns.zone.text.FieldKind.STRING;
import static io.swarmdns.zone.text.FieldKind.STRINGS;
import static io.swarmdns.zone.text.FieldKind.TAG;
import static io.swarmdns.zone.text.FieldKind.TIME;
import static io.swarmdns.zone.text.FieldKind.TYPE;
import static io.swarmdns.zone.text.FieldKind.TYPES;
import static io.swarmdns.zone.text.FieldKind.U16;
import static io.swarmdns.zone.text.FieldKind.U32;
import static io.swarmdns.zone.text.FieldKind.U8;
import static io.swarmdns.zone.text.FieldKind.ZONE_DIGEST;
import static io.swarmdns.zone.text.NameUse.ADDRESSES;
import static io.swarmdns.zone.text.NameUse.COMPRESSED;
import static io.swarmdns.zone.text.NameUse.FOLDED;

import io.swarmdns.zone.name.RrType;
import java.util.Arrays;

/// The table of record types, with their numbers and mnemonics (from the IANA registry) and their
/// RDATA fields.
///
/// The fields determine all other handling of a type: how its RDATA is parsed, formatted and
/// validated, and which names in the RDATA are compressed in responses, converted to lower case in
/// canonical form, decompressed in received messages, and rewritten when a zone is renamed.
///
/// To add a type, add one entry to the table, and a new [FieldKind] if no existing kind fits. The
/// RDATA of a type without fields is opaque, and dnsjava parses and formats its text.
public final class RecordTable {
  // Field lists that several types share.
  private static final RdataField[] TEXT = {STRINGS.of("text")};
  private static final RdataField[] DS = {
    U16.of("key tag"), ALGORITHM.of("algorithm"), U8.of("digest type"), DIGEST.of("digest")
  };
  private static final RdataField[] DNSKEY = {
    U16.of("flags"), U8.of("protocol"), ALGORITHM.of("algorithm"), BASE64.of("public key")
  };
  private static final RdataField[] RRSIG = {
    TYPE.of("type covered"),
    ALGORITHM.of("algorithm"),
    U8.of("labels"),
    SECONDS.of("original TTL"),
    TIME.of("signature expiration"),
    TIME.of("signature inception"),
    U16.of("key tag"),
    NAME.of("signer's name", FOLDED),
    BASE64_OR_NONE.of("signature")
  };
  private static final RdataField[] TLSA = {
    U8.of("certificate usage"),
    U8.of("selector"),
    U8.of("matching type"),
    HEX.of("certificate association data")
  };
  private static final RdataField[] SVCB = {
    U16.of("priority"), NAME.of("target", ADDRESSES), SERVICE_PARAMETERS.of("parameters")
  };

  static final RdataForm[] ALL = {
    type(1, "A", IPV4.of("IPv4 address")),
    type(2, "NS", NAME.of("name server", FOLDED, COMPRESSED, ADDRESSES)),
    type(3, "MD", NAME.of("mail server", FOLDED)),
    type(4, "MF", NAME.of("mail server", FOLDED)),
    type(5, "CNAME", NAME.of("target", FOLDED, COMPRESSED)),
    type(
        6,
        "SOA",
        NAME.of("primary name server", FOLDED, COMPRESSED),
        NAME.of("mail address", FOLDED, COMPRESSED),
        U32.of("serial"),
        SECONDS.of("refresh"),
        SECONDS.of("retry"),
        SECONDS.of("expire"),
        SECONDS.of("minimum")),
    type(7, "MB", NAME.of("mailbox", FOLDED)),
    type(8, "MG", NAME.of("mailbox", FOLDED)),
    type(9, "MR", NAME.of("mailbox", FOLDED)),
    type(10, "NULL"),
    type(11, "WKS"),
    type(12, "PTR", NAME.of("target", FOLDED, COMPRESSED)),
    type(13, "HINFO"),
    type(14, "MINFO", NAME.of("owner", FOLDED), NAME.of("errors", FOLDED)),
    type(15, "MX", U16.of("preference"), NAME.of("mail server", FOLDED, COMPRESSED, ADDRESSES)),
    type(16, "TXT", TEXT),
    type(17, "RP", NAME.of("mailbox", FOLDED), NAME.of("text", FOLDED)),
    type(18, "AFSDB", U16.of("subtype"), NAME.of("server", FOLDED)),
    type(19, "X25"),
    type(20, "ISDN"),
    type(21, "RT", U16.of("preference"), NAME.of("router", FOLDED)),
    type(22, "NSAP"),
    type(23, "NSAP-PTR", NAME.of("target")).littleKnown(),
    type(24, "SIG", RRSIG).leftToDnsjava(),
    type(25, "KEY"),
    type(
        26,
        "PX",
        U16.of("preference"),
        NAME.of("RFC 822 domain", FOLDED),
        NAME.of("X.400 domain", FOLDED)),
    type(27, "GPOS").littleKnown(),
    type(28, "AAAA", IPV6.of("IPv6 address")),
    type(29, "LOC", LOCATION.of("location")),
    type(30, "NXT", NAME.of("next owner name", FOLDED), TYPES.of("record type")).leftToDnsjava(),
    type(31, "EID").littleKnown(),
    type(32, "NIMLOC").littleKnown(),
    type(
        33,
        "SRV",
        U16.of("priority"),
        U16.of("weight"),
        U16.of("port"),
        NAME.of("target", FOLDED, ADDRESSES)),
    type(34, "ATMA").littleKnown(),
    type(
        35,
        "NAPTR",
        U16.of("order"),
        U16.of("preference"),
        STRING.of("flags"),
        STRING.of("services"),
        STRING.of("expression"),
        NAME.of("replacement", FOLDED)),
    type(36, "KX", U16.of("preference"), NAME.of("exchanger", FOLDED, ADDRESSES)),
    type(
        37,
        "CERT",
        CERTIFICATE_TYPE.of("certificate type"),
        U16.of("key tag"),
        ALGORITHM.of("algorithm"),
        BASE64.of("certificate")),
    type(38, "A6").littleKnown(), // obsolete (RFC 6563)
    type(39, "DNAME", NAME.of("target", FOLDED)),
    type(40, "SINK").littleKnown(),
    type(41, "OPT"),
    type(42, "APL"),
    type(43, "DS", DS),
    type(44, "SSHFP", U8.of("algorithm"), U8.of("fingerprint type"), FINGERPRINT.of("fingerprint")),
    type(
            45,
            "IPSECKEY",
            U8.of("precedence"),
            U8.of("gateway type"),
            U8.of("algorithm"),
            GATEWAY.of("gateway"),
            BASE64_OR_NONE.of("public key"))
        .leftToDnsjava(),
    type(46, "RRSIG", RRSIG),
    type(47, "NSEC", NAME.of("next owner name"), TYPES.of("record type")),
    type(48, "DNSKEY", DNSKEY),
    type(49, "DHCID"),
    type(
        50,
        "NSEC3",
        U8.of("hash algorithm"),
        U8.of("flags"),
        U16.of("iterations"),
        SALT.of("salt"),
        HASH.of("next hashed owner name"),
        TYPES.of("record type")),
    type(
        51,
        "NSEC3PARAM",
        U8.of("hash algorithm"),
        U8.of("flags"),
        U16.of("iterations"),
        SALT.of("salt")),
    type(52, "TLSA", TLSA),
    type(53, "SMIMEA", TLSA),
    type(55, "HIP", HOST_IDENTITY.of("host identity"), NAMES.of("rendezvous server")).littleKnown(),
    type(56, "NINFO", TEXT).littleKnown(),
    type(57, "RKEY").littleKnown(),
    type(58, "TALINK", NAME.of("previous name"), NAME.of("next name")).littleKnown(),
    type(59, "CDS", DS),
    type(60, "CDNSKEY", DNSKEY),
    type(61, "OPENPGPKEY", BASE64_OR_NONE.of("public key")).leftToDnsjava(),
    type(62, "CSYNC", U32.of("SOA serial"), U16.of("flags"), TYPES.of("record type")),
    type(
        63,
        "ZONEMD",
        U32.of("serial"),
        U8.of("scheme"),
        U8.of("hash algorithm"),
        ZONE_DIGEST.of("digest")),
    type(64, "SVCB", SVCB),
    type(65, "HTTPS", SVCB),
    type(
            66,
            "DSYNC",
            TYPE.of("record type"),
            SCHEME.of("scheme"),
            U16.of("port"),
            NAME.of("target"))
        .littleKnown(),
    type(99, "SPF", TEXT),
    type(100, "UINFO").littleKnown(),
    type(101, "UID").littleKnown(),
    type(102, "GID").littleKnown(),
    type(103, "UNSPEC").littleKnown(),
    type(104, "NID", U16.of("preference"), LOCATOR.of("64-bit value as four groups")),
    type(105, "L32", U16.of("preference"), IPV4.of("IPv4 address")),
    type(106, "L64", U16.of("preference"), LOCATOR.of("64-bit value as four groups")),
    type(107, "LP", U16.of("preference"), NAME.of("target")),
    type(108, "EUI48", EUI48.of("EUI-48 address")),
    type(109, "EUI64", EUI64.of("EUI-64 address")),
    type(128, "NXNAME").littleKnown(),
    type(249, "TKEY"),
    type(250, "TSIG"),
    type(251, "IXFR"),
    type(252, "AXFR"),
    type(253, "MAILB"),
    type(254, "MAILA"),
    type(255, "ANY"),
    type(256, "URI", U16.of("priority"), U16.of("weight"), LONG_STRING.of("target")),
    type(257, "CAA", U8.of("flags"), TAG.of("tag"), LONG_STRING.of("value")),
    type(258, "AVC", TEXT),
    type(259, "DOA").littleKnown(),
    type(260, "AMTRELAY", U8.of("precedence"), RELAY_TYPE.of("relay type"), RELAY.of("relay"))
        .littleKnown(),
    type(261, "RESINFO", TEXT).littleKnown(),
    type(262, "WALLET", TEXT).littleKnown(),
    type(263, "CLA", TEXT).littleKnown(),
    type(264, "IPN").littleKnown(),
    type(32768, "TA", DS).littleKnown(),
    type(32769, "DLV", DS),
  };

  /// The pseudo-types, in the order of their numbers. ALIAS and LUA are written as in PowerDNS.
  static final RdataForm[] PSEUDO = {
    type(RrType.POOL, "POOL", FieldKind.WORD.of("pool name")),
    type(RrType.STEER, "STEER", FieldKind.WORD.of("steering policy name")),
    type(RrType.ALIAS, "ALIAS", NAME.of("target", FOLDED)),
    type(RrType.LUA, "LUA", FieldKind.SCRIPT_TYPE.of("record type"), FieldKind.SCRIPT.of("script")),
  };

  private static final RdataForm NONE = type(-1, "");

  private static final RdataForm[] BY_NUMBER = new RdataForm[65_536];

  static {
    Arrays.fill(BY_NUMBER, NONE);
    for (var form : ALL) {
      BY_NUMBER[form.type()] = form;
    }
  }

  private RecordTable() {}

  private static RdataForm type(int number, String mnemonic, RdataField... fields) {
    return new RdataForm(number, mnemonic, fields);
  }

  /// Returns the RDATA layout of a type. The RDATA of a type that is not in the table is opaque.
  public static RdataForm form(int type) {
    if (type >= 0 && type < BY_NUMBER.length) {
      return BY_NUMBER[type];
    }
    return RrType.isPseudo(type) ? PSEUDO[type - RrType.POOL] : NONE;
  }
}
