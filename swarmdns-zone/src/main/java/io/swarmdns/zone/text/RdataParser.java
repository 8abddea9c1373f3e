package io.swarmdns.zone.text;

import io.swarmdns.zone.name.RrType;

/// From the fields of a record to its data in wire format, as [RecordTable] has them for the type.
/// Not thread-safe: buffers are used again.
final class RdataParser {
  private final TypeBitmap bitmap = new TypeBitmap();
  private final SvcbRdata service = new SvcbRdata();
  private final RdataBuffer out = new RdataBuffer();

  /// The data of the record parsed last.
  RdataBuffer buffer() {
    return out;
  }

  TypeBitmap bitmap() {
    return bitmap;
  }

  SvcbRdata service() {
    return service;
  }

  /// Why resolvers may refuse the record parsed last, though it is whole; empty: nothing is known.
  ///
  /// @param type the record's
  String warning(int type) {
    if (!ResolverRules.appliesTo(type)) {
      return "";
    }
    var ofText = service.warning();
    return ofText.isEmpty() ? ResolverRules.violation(type, out.bytes(), out.length()) : ofText;
  }

  /// Parses the fields that are left as data of the type into [#buffer].
  void parse(int type, FieldParser in) throws SyntaxException {
    out.clear();
    if (type >= RrType.SVCB) {
      service.clearWarning();
    }
    if (in.more() && in.tokens().isWord(in.position(), "\\#")) {
      GenericRdata.put(type, in, out);
    } else {
      parseFields(type, in);
    }
    in.end();
    if (out.overflows()) {
      throw in.tooLong();
    }
  }

  /// The types that large zones are made of stand here, too: reading a file takes 4 to 10 % longer
  /// when they are looked up in the table field by field. A test holds them to what is there.
  private void parseFields(int type, FieldParser in) throws SyntaxException {
    switch (type) {
      case RrType.A -> AddressParser.putIpv4(in, "IPv4 address", out);
      case RrType.AAAA -> AddressParser.putIpv6(in, "IPv6 address", out);
      case RrType.NS -> in.putName("name server", out);
      case RrType.CNAME -> in.putName("target", out);
      case RrType.MX -> {
        in.putShort("preference", out);
        in.putName("mail server", out);
      }
      case RrType.TXT -> in.putStrings("text", out);
      case RrType.SOA -> putSoa(in);
      case RrType.DS -> putDs(in);
      case RrType.RRSIG -> putRrsig(in);
      case RrType.NSEC -> {
        in.putName("next owner", out);
        bitmap.putRest(in, "record type", out);
      }
      case RrType.NSEC3 -> putNsec3(in);
      default -> parseByTable(type, in);
    }
  }

  /// The same for any type.
  void parseByTable(int type, FieldParser in) throws SyntaxException {
    var form = RecordTable.form(type);
    if (form.isLeftToDnsjava()) {
      DnsjavaRdata.put(type, in, out);
    } else {
      form.read(in, this);
    }
  }

  private void putSoa(FieldParser in) throws SyntaxException {
    in.putName("primary name server", out);
    in.putName("mail address", out);
    in.putInt("serial", out);
    in.putDuration("refresh", out);
    in.putDuration("retry", out);
    in.putDuration("expire", out);
    in.putDuration("minimum", out);
  }

  private void putDs(FieldParser in) throws SyntaxException {
    in.putShort("key tag", out);
    DnssecRdata.putAlgorithm(in, "algorithm", out);
    in.putByte("digest type", out);
    DnssecRdata.putDigest(in, "digest", out);
  }

  private void putRrsig(FieldParser in) throws SyntaxException {
    in.putType("type covered", out);
    DnssecRdata.putAlgorithm(in, "algorithm", out);
    in.putByte("labels", out);
    in.putDuration("original TTL", out);
    DnssecRdata.putTime(in, "signature expiration", out);
    DnssecRdata.putTime(in, "signature inception", out);
    in.putShort("key tag", out);
    in.putName("signer's name", out);
    EncodingParser.putBase64Rest(in, "signature", out);
  }

  private void putNsec3(FieldParser in) throws SyntaxException {
    in.putByte("hash algorithm", out);
    in.putByte("flags", out);
    in.putShort("iterations", out);
    EncodingParser.putSalt(in, "salt", out);
    EncodingParser.putBase32(in, "next hashed owner", out);
    bitmap.putRest(in, "record type", out);
  }
}
