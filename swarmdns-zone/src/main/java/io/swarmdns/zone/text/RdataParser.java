package io.swarmdns.zone.text;

import io.swarmdns.zone.name.RrType;

/// Converts the text fields of a record to wire-format RDATA, following the type's layout in
/// [RecordTable]. Not thread-safe, because the buffers are reused.
final class RdataParser {
  private final TypeBitmap bitmap = new TypeBitmap();
  private final SvcbRdata service = new SvcbRdata();
  private final RdataBuffer out = new RdataBuffer();

  /// Returns the RDATA of the most recently parsed record.
  RdataBuffer buffer() {
    return out;
  }

  TypeBitmap bitmap() {
    return bitmap;
  }

  SvcbRdata service() {
    return service;
  }

  /// Returns a warning if other DNS software might reject the most recently parsed record. Returns
  /// an empty string if there is no warning.
  ///
  /// @param type the type of that record
  String warning(int type) {
    var violation = RdataRules.violation(type, out.bytes(), out.length());
    boolean isService = type == RrType.SVCB || type == RrType.HTTPS;
    return violation.isEmpty() && isService ? service.warning() : violation;
  }

  /// Parses the remaining fields as RDATA of the given type, and stores the result in [#buffer].
  void parse(int type, FieldParser in) throws SyntaxException {
    out.clear();
    if (type >= RrType.SVCB) {
      service.clearWarning();
    }
    if (in.more() && in.tokens().isWord(in.position(), "\\#")) {
      GenericRdata.put(type, in, out);
    } else {
      try {
        parseFields(type, in);
      } catch (SyntaxException e) {
        throw withExample(type, e);
      }
    }
    in.end();
    if (out.overflows()) {
      throw in.tooLong();
    }
  }

  /// Adds an example for the common types that have several fields, unless there is other advice.
  private static SyntaxException withExample(int type, SyntaxException error) {
    var example =
        switch (RecordTypes.name(type)) {
          case "MX" -> "MX 10 mail.example.org.";
          case "SRV" -> "SRV 10 5 5060 sip.example.org.";
          case "CAA" -> "CAA 0 issue \"letsencrypt.org\"";
          case "HTTPS" -> "HTTPS 1 . alpn=h2";
          default -> "";
        };
    return example.isEmpty() || !error.advice().isEmpty()
        ? error
        : new SyntaxException(error.token(), error.message(), "example: " + example);
  }

  /// Parses the RDATA, with hard-coded paths for the types that are common in large zones. Looking
  /// up the fields of these types in [RecordTable] would make reading a zone file 4 to 10 % slower.
  /// A test verifies that the hard-coded paths agree with the table.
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
        in.putName("next owner name", out);
        bitmap.putRest(in, "record type", out);
      }
      case RrType.NSEC3 -> putNsec3(in);
      default -> parseByTable(type, in);
    }
  }

  /// Parses the RDATA of any type by following its layout in [RecordTable].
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
    EncodingParser.putBase32(in, "next hashed owner name", out);
    bitmap.putRest(in, "record type", out);
  }
}
