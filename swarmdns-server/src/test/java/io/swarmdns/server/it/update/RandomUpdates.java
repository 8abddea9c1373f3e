package io.swarmdns.server.it.update;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.swarmdns.server.it.AllTypesZone;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.text.RecordTexts;
import io.swarmdns.zone.text.RecordTypes;
import io.swarmdns.zone.text.TextRefused;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/// Generates UPDATE messages with records of all types. Many of the records are malformed or have
/// an owner name at which their type is not allowed.
final class RandomUpdates {
  /// The owner of TXT RRsets that almost fill a message. The next UPDATE deletes them again.
  static final String LARGE_OWNER = "large.";

  private static final int CLASS_IN = 1;
  private static final int CLASS_NONE = 254;
  private static final int CLASS_ANY = 255;
  private static final int APL = 42;
  private static final int RDATA_BYTES_MAX = 65_200;
  private static final String HASH = "0p9mhaveqvm6t7vbl5lop2u3t2rp3tom";

  /// Valid RDATA of the types that [AllTypesZone] lacks, and more RDATA of the structural types.
  private static final String MORE_RECORDS =
      """
      MD example.net.
      MF example.net.
      SIG A 13 2 300 20300101000000 20200101000000 1 example.net. AQID
      NXT \\# 5 0161004001
      EID \\# 2 1234
      NIMLOC \\# 2 1234
      ATMA \\# 4 01313233
      A6 \\# 12 400000000000000001016100
      SINK \\# 4 01020304
      DS 1 13 1 0123456789012345678901234567890123456789
      RRSIG A 13 2 300 20300101000000 20200101000000 1 example.net. AQID
      RRSIG NSEC3 13 2 300 20300101000000 20200101000000 1 example.net. AQID
      NSEC example.net. A RRSIG CAA
      DNSKEY 256 3 13 AQID
      DNSKEY 256 3 253 AWEAAQ==
      NSEC3 1 0 0 - 0p9mhaveqvm6t7vbl5lop2u3t2rp3tom A
      NSEC3PARAM 1 0 0 -
      RKEY \\# 6 000003010102
      IPSECKEY 10 3 2 example.net. AQID
      ZONEMD \\# 18 000000010101000102030405060708090a0b
      HTTPS 1 example.net. mandatory=alpn,port alpn=h2 no-default-alpn port=1 ipv4hint=192.0.2.1
      UINFO \\# 1 01
      DOA \\# 12 000000010000000201016162
      AMTRELAY 1 0 3 example.net.
      CLA "a"
      IPN \\# 8 0000000000000001
      TYPE67 \\# 1 01
      TYPE68 \\# 1 01
      TYPE65401 \\# 3 016100
      TYPE65533 \\# 16 00000001000000020000000301000308
      NS ns2.example.net.
      DNAME example.org.
      CNAME example.org.
      """;

  private static final List<String> OWNERS =
      List.of(
          "", "a.", "b.", "c.", "d.", "x.a.", "y.x.a.", "x.b.", "*.", "*.a.", "x.*.", HASH + ".");
  private static final List<String> REGEXP_TOKENS =
      List.of(
          "a",
          "z",
          ".",
          "*",
          "+",
          "?",
          "(",
          ")",
          "(a)",
          "|",
          "^",
          "$",
          "[",
          "]",
          "-",
          "[a-z]",
          "[:digit:]",
          "{",
          "}",
          "{1,2}",
          "{3,2}",
          "{300}",
          "\\",
          "\\1",
          "!");
  private static final List<String> TEMPLATE_TOKENS =
      List.of("/", "q", "{?dns}", "{dns}", "{", "}", "?", "dns", ",", ":1", "*", "%", "%41", "é");

  private record Rdata(int type, String hex) {
    Rdata(int type, byte[] bytes) {
      this(type, HexFormat.of().formatHex(bytes));
    }

    byte[] bytes() {
      return HexFormat.of().parseHex(hex);
    }
  }

  private record Added(String owner, Rdata rdata) {}

  private static final List<Rdata> VALID =
      Stream.concat(AllTypesZone.RECORDS.lines(), MORE_RECORDS.lines())
          .map(RandomUpdates::parse)
          .toList();

  private final String origin;
  private final Random random;
  private final List<Added> added = new ArrayList<>();
  private boolean mayHaveLargeRRset;

  RandomUpdates(String origin, long seed) {
    this.origin = origin;
    random = new Random(seed);
  }

  private static Rdata parse(String line) {
    var fields = line.split(" ", 2);
    int type = RecordTypes.parse(fields[0]).orElseThrow();
    try {
      return new Rdata(type, RecordTexts.parse(type, fields[1], DomainName.ROOT));
    } catch (TextRefused e) {
      throw new IllegalArgumentException(line, e);
    }
  }

  /// Returns the next UPDATE message in wire format.
  byte[] next() {
    var records = new ArrayList<byte[]>();
    if (mayHaveLargeRRset) {
      records.add(record(LARGE_OWNER, CLASS_ANY, 0, new Rdata(RrType.ANY, "")));
    }
    mayHaveLargeRRset = random.nextInt(50) == 0;
    if (mayHaveLargeRRset) {
      int bytes = random.nextInt(58_000, RDATA_BYTES_MAX);
      int count = random.nextInt(1, 3);
      for (int i = 0; i < count; i++) {
        var string = "f9" + "6%d".formatted(i).repeat(249);
        var text = new Rdata(RrType.TXT, string.repeat(bytes / count / 250));
        records.add(record(LARGE_OWNER, CLASS_IN, 300, text));
      }
    } else {
      for (int left = random.nextInt(4) == 0 ? random.nextInt(2, 5) : 1; left > 0; left--) {
        records.add(operation(rdata()));
      }
    }
    return concat(
        shorts(random.nextInt(), 5 << 11, 1, 0, records.size(), 0),
        DomainName.parse(origin).wire(),
        shorts(RrType.SOA, CLASS_IN),
        concat(records.toArray(byte[][]::new)));
  }

  private byte[] operation(Rdata rdata) {
    int choice = random.nextInt(100);
    if (choice < 78 || added.isEmpty()) {
      var owner = rdata.type == RrType.SOA ? "" : pick(OWNERS);
      added.add(new Added(owner, rdata));
      return record(owner, CLASS_IN, pick(List.of(0, 300, 300, 300, Integer.MAX_VALUE, -1)), rdata);
    }
    var earlier = pick(added.subList(Math.max(0, added.size() - 20), added.size()));
    if (choice < 85) {
      return record(earlier.owner, CLASS_NONE, 0, earlier.rdata);
    }
    int type = choice < 90 ? earlier.rdata.type : RrType.ANY;
    return record(earlier.owner, CLASS_ANY, 0, new Rdata(type, ""));
  }

  private byte[] record(String owner, int rrClass, int ttl, Rdata rdata) {
    byte[] data = rdata.bytes();
    byte[] header = shorts(rdata.type, rrClass, ttl >> 16, ttl, data.length);
    return concat(DomainName.parse(owner + origin).wire(), header, data);
  }

  private Rdata rdata() {
    return switch (random.nextInt(30)) {
      case 0, 1 -> naptr();
      case 2, 3 -> service();
      case 4 -> soa();
      case 5 -> new Rdata(random.nextInt(random.nextBoolean() ? 300 : 65_536), noise(6));
      case 6 -> new Rdata(APL, "00010801c0".repeat(random.nextInt(60, 70)));
      default -> random.nextBoolean() ? pick(VALID) : damaged(pick(VALID));
    };
  }

  private Rdata damaged(Rdata valid) {
    byte[] data = valid.bytes();
    int at = random.nextInt(data.length);
    switch (random.nextInt(8)) {
      case 0 -> data = new byte[0];
      case 1 -> data = Arrays.copyOf(data, at);
      case 2 -> data = concat(data, noise(4));
      case 3 -> data = noise(24);
      case 4 -> data[at] = 0;
      case 5 -> data[at] = (byte) random.nextInt(256);
      case 6 -> data[at % 6] = pick(List.of(0, 1, 2, 3, 4, 128, 253, 254, 255)).byteValue();
      default -> data[at] ^= (byte) (1 << random.nextInt(8));
    }
    return new Rdata(valid.type, data);
  }

  /// The timers are never damaged, because secondary servers are right to obey them.
  private Rdata soa() {
    var serial = Integer.toUnsignedString(random.nextInt());
    return parse("SOA ns.example.net. host.example.net. " + serial + " 7200 3600 1209600 300");
  }

  private Rdata naptr() {
    var replacement = pick(List.of("x", "x", "\\1", "\\2", "\\0"));
    var text = "!" + tokens(REGEXP_TOKENS) + "!" + replacement + pick(List.of("!", "!", "!i", ""));
    byte[] length = {(byte) text.length()};
    return new Rdata(
        RrType.NAPTR, concat(shorts(1, 2, 0), length, text.getBytes(ISO_8859_1), new byte[1]));
  }

  private Rdata service() {
    byte[] data = concat(shorts(random.nextInt(3)), new byte[1]);
    if (random.nextInt(10) == 0) {
      for (int key = 100 + random.nextInt(6); key < 165; key++) {
        data = concat(data, shorts(key, 0));
      }
    } else {
      for (int left = random.nextInt(1, 3); left > 0; left--) {
        int key = random.nextBoolean() ? 7 : random.nextInt(13);
        byte[] value = key == 7 ? ("/" + tokens(TEMPLATE_TOKENS)).getBytes(ISO_8859_1) : noise(5);
        data = concat(data, shorts(key, value.length), value);
      }
    }
    return new Rdata(random.nextBoolean() ? RrType.SVCB : RrType.HTTPS, data);
  }

  private String tokens(List<String> from) {
    return String.join("", Stream.generate(() -> pick(from)).limit(random.nextInt(6)).toList());
  }

  private byte[] noise(int bytesMax) {
    byte[] bytes = new byte[random.nextInt(bytesMax + 1)];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) random.nextInt(random.nextBoolean() ? 4 : 256);
    }
    return bytes;
  }

  private <T> T pick(List<T> from) {
    return from.get(random.nextInt(from.size()));
  }

  private static byte[] shorts(int... values) {
    var bytes = ByteBuffer.allocate(2 * values.length);
    Arrays.stream(values).forEach(value -> bytes.putShort((short) value));
    return bytes.array();
  }

  private static byte[] concat(byte[]... parts) {
    var all = new ByteArrayOutputStream();
    Arrays.stream(parts).forEach(all::writeBytes);
    return all.toByteArray();
  }
}
