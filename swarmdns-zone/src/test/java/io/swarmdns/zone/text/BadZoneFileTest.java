package io.swarmdns.zone.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BadZoneFileTest {
  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          a 60 A 192.0.2.256       | expected IPv4 address, found '192.0.2.256'
          a 60 A 192.0.2           | expected IPv4 address, found '192.0.2'
          a 60 A 192.0.2.01        | expected IPv4 address, found '192.0.2.01'
          a 60 A                   | incomplete record: missing IPv4 address
          a 60 A 192.0.2.1 x       | unexpected text after the last field of the record: 'x'
          a 60 AAAA 1::2::3        | expected IPv6 address, found '1::2::3'
          a 60 AAAA 1:2:3:4:5:6:7  | expected IPv6 address, found '1:2:3:4:5:6:7'
          a 60 AAAA 12345::        | expected IPv6 address, found '12345::'
          a 60 AAAA 1::2:          | expected IPv6 address, found '1::2:'
          a 60 AAAA :1::2          | expected IPv6 address, found ':1::2'
          a 60 MX ten mx           | expected preference, found 'ten' (example: MX 10 mail.example.org.)
          a 60 MX 65536 mx         | preference must not exceed 65535, found '65536' (example: MX 10 mail.example.org.)
          a 60 NS a..b             | name 'a..b' has an empty label
          a 60 NS .b               | name '.b' has an empty label
          a 60 NS \\300            | \
              invalid escape sequence in '\\300' (a backslash must be followed by a non-digit \
          character or by three digits from 000 to 255)
          a 60 NS "b"              | a domain name must not be quoted: 'b'
          a 60 TXT \\1x            | \
              invalid escape sequence in '\\1x' (a backslash must be followed by a non-digit \
          character or by three digits from 000 to 255)
          a 60 CAA 0 is-sue x      | expected tag consisting of letters and digits, found 'is-sue' (example: CAA 0 issue "letsencrypt.org")
          a 60 DS 1 8 2 abc        | digest has an odd number of hexadecimal digits: 'abc'
          a 60 DS 1 8 2 abcd       | a digest of type 2 must be 32 bytes long
          a 60 DNSKEY 256 3 8 AB=C | expected public key in base64, found 'AB=C'
          a 60 DNSKEY 256 3 8 ABC  | \
              the base64 encoding of the public key is incomplete (its length must be a multiple \
          of four characters)
          a 60 DNSKEY 256 3 RSA X  | expected algorithm, found 'RSA'
          a 60 TYPE999 x           | \
              invalid TYPE999 record data: invalid unknown RR encoding (the data of any type can \
          also be written in the generic format: \\# LENGTH HEX)
          a 60 TYPE999 \\# 2 ab    | the length after \\# is 2 bytes, but 1 bytes of data follow
          a 60 A \\# 3 c00002      | the bytes after \\# are not valid A record data
          a 60 TXT \\# 0           | the bytes after \\# are not valid TXT record data
          a 60 DNSKEY \\# 4 01000308 | the bytes after \\# are not valid DNSKEY record data
          a 60 DS \\# 5 0001080100 | the bytes after \\# are not valid DS record data
          a 60 CAA \\# 3 000000    | the bytes after \\# are not valid CAA record data
          a 60 EUI48 \\# 5 0000000000 | the bytes after \\# are not valid EUI48 record data
          a 60 LP \\# 4 000a0161   | the bytes after \\# are not valid LP record data
          a 60 DSYNC \\# 7 003b0114b40161 | the bytes after \\# are not valid DSYNC record data
          a 60 AMTRELAY \\# 5 0a01c00002 | the bytes after \\# are not valid AMTRELAY record data
          a 60 AVC \\# 2 0261      | the bytes after \\# are not valid AVC record data
          a 60 SSHFP 1 1 00        | a fingerprint of type 1 must be 20 bytes long
          a 60 ZONEMD 1 1 240 00   | digest must be at least 12 bytes long
          a 60 LOC 91 N 0 E 0      | latitude must not exceed 90, found '91'
          a 60 LOC 90 0 0.001 N 0 E 0 | latitude must not exceed 90 degrees
          a 60 LOC 1 N 0 E 1.005m  | expected altitude in metres, found '1.005m'
          a 60 LOC 1 2 3.0001 N 0 E 0 | expected seconds of latitude, found '3.0001'
          a 60 LOC 1 2 60 N 0 E 0  | expected seconds of latitude, found '60'
          a 60 LOC 1 E 0 E 0       | expected 'N' or 'S', found 'E'
          a 60 HIP 2 00 AAA x      | expected public key in base64, found 'AAA'
          a 60 AMTRELAY 1 0 0 x    | expected '.' for no relay, found 'x'
          a 60 CERT FOO 0 0 AAAA   | expected certificate type, found 'FOO'
          a 60 NS \\# 2 c000       | the bytes after \\# are not valid NS record data
          a 60 SVCB 1 . port=1 port=2 | service parameter port appears more than once
          a 60 SVCB 1 . mandatory=alpn | \
              service parameter alpn is listed as mandatory but is missing
          a 60 SVCB 1 . ipv4hint=x | expected IPv4 addresses, found 'ipv4hint=x'
          a 60 SVCB 1 . ech=AEX    | expected base64, found 'ech=AEX'
          a 60 SVCB 1 . what=x     | expected service parameter, found 'what=x'
          a 60 CH A 192.0.2.1      | class 'CH' is not supported: only class IN is served
          a 60 CLASS3 A 192.0.2.1  | class 'CLASS3' is not supported: only class IN is served
          a 60 60 A 192.0.2.1      | the record has a second TTL: '60'
          a 1h30 A 192.0.2.1       | expected TTL, found '1h30'
          a 60 ANY 192.0.2.1       | record type ANY is not allowed in a zone
          a 60 OPT \\# 0           | record type OPT is not allowed in a zone
          a 60 FOO 192.0.2.1       | \
              unknown record type 'FOO' (write a type that has no known mnemonic as TYPEnnn \\# \
          LENGTH HEX)
          a 60                     | incomplete record: missing record type
          a A 192.0.2.1            | \
              the record has no TTL, and no default TTL is set (add a $TTL directive at the top of \
          the file)
          $FOO                     | \
              unknown directive '$FOO' (the supported directives are $TTL, $ORIGIN, $INCLUDE and \
          $GENERATE; if a name begins with a dollar sign, write it as \\$)
          $TTL                     | \
              the directive has the wrong number of arguments (the syntax is $TTL time)
          $TTL soon                | expected TTL, found 'soon'
          $ORIGIN a b              | \
              the directive has the wrong number of arguments (the syntax is $ORIGIN name)
          a 60 A 192.0.2.1 )       | ')' has no matching '('
          a 60 TXT "open           | \
              quoted string has no closing quote (a string must end on the line where it starts; \
          write a quote inside a string as \\")
          """)
  void eachMistakeIsNamedWithItsLine(String text, String message) {
    var zone = ReadZone.of(directory, "; one\n; two\n" + text + "\n");
    assertEquals("zone:3: error: " + message, zone.problem());
    assertEquals(List.of(), zone.records());
  }

  @Test
  void aMistakeInsideParenthesesHasItsOwnLine() {
    var zone = ReadZone.of(directory, "@ 60 SOA ns h (\n 1\n 2\n x\n 4 5 )\na 60 A 192.0.2.1\n");
    assertEquals("zone:4: error: expected retry, found 'x'", zone.problem());
    assertEquals(1, zone.records().size());
  }

  @Test
  void aFirstLineWithoutOwnerIsAnError() {
    assertEquals(
        "zone:1: error: the record has no owner name (a line that begins with white"
            + " space inherits the owner of the previous record, but there is none)",
        ReadZone.of(directory, " 60 A 192.0.2.1\n").problem());
  }

  @Test
  void anOpenParenthesisIsReportedWhereItOpens() {
    assertEquals(
        "zone:2: error: '(' has no matching ')' (add ')' at the end of the record)",
        ReadZone.of(directory, "a 60 A 192.0.2.1\nb 60 A (192.0.2.1\nc 60 A 192.0.2.1\n")
            .problem());
  }

  @Test
  void zeroBytesAndBareCarriageReturnsAreErrors() {
    var zone = ReadZone.of(directory, "a 60 A\0 192.0.2.1\nb 60 A\r192.0.2.1\nc 60 TXT \"\0\"\n");
    var advice = " (a zone file must be plain text; check whether the file is corrupt)";
    assertEquals(
        List.of(
            "zone:1: error: unexpected zero byte" + advice,
            "zone:2: error: unexpected carriage return inside a line" + advice,
            "zone:3: error: unexpected zero byte" + advice),
        zone.problems());
  }

  @Test
  void aLastLineWithoutItsEndIsReadAndWarnedOf() {
    var zone = ReadZone.of(directory, "a 60 A 192.0.2.1\nb 60 A 192.0.2.1");
    assertEquals(2, zone.records().size());
    assertEquals(
        "zone:2: warning: the last line does not end with a"
            + " newline (check that the file is not truncated)",
        zone.problem());
  }

  @Test
  void readingContinuesAfterErrorsUpToTheLimit() {
    var zone = ReadZone.of(directory, "a 60 A x\n".repeat(1000));
    assertEquals(Problems.EACH_DEFAULT, zone.problems().size());
    assertTrue(zone.problems().getLast().startsWith("zone:100: error:"));
  }

  @Test
  void namesAndLabelsAndStringsHaveTheirLimits() {
    var label = "a".repeat(63);
    var zone =
        ReadZone.of(
            directory,
            String.join(
                "\n",
                label + "a 60 A 192.0.2.1",
                (label + ".").repeat(3) + "a".repeat(61) + ". 60 A 192.0.2.1",
                (label + ".").repeat(3) + "a".repeat(62) + ". 60 A 192.0.2.1",
                (label + ".").repeat(3) + "a".repeat(53) + " 60 A 192.0.2.1",
                (label + ".").repeat(3) + "a".repeat(54) + " 60 A 192.0.2.1",
                "a 60 TXT " + "a".repeat(255),
                "a 60 TXT " + "a".repeat(256),
                ""));
    assertEquals(3, zone.records().size());
    var messages = zone.problems().toString();
    var shown = "'" + "a".repeat(40) + "...'";
    assertTrue(
        messages.contains("zone:1: error: name " + shown + " has a label longer than 63 bytes"));
    assertTrue(messages.contains("zone:3: error: name " + shown + " is longer than 255 bytes"));
    assertTrue(messages.contains("zone:5: error: name " + shown + " is longer than 255 bytes"));
    assertTrue(messages.contains("zone:7: error: text string is longer than 255 bytes: 'aaaa"));
  }

  @Test
  void recordDataEndsAt65535Bytes() {
    var fits = "a 60 TXT" + (" " + "a".repeat(255)).repeat(255) + " " + "b".repeat(254) + "\n";
    assertEquals(1, ReadZone.of(directory, fits).records().size());
    assertEquals(
        "zone:1: error: record data is longer than 65535 bytes",
        ReadZone.of(directory, fits.replace("\n", " x\n")).problem());
  }

  @Test
  void anEndlessLineIsNotReadToItsEnd() {
    var zone = ReadZone.of(directory, "\na 60 TXT (" + " x".repeat(80_000) + ")\n");
    assertEquals("zone:2: error: the record has more than 70000 fields", zone.problem());
    zone = ReadZone.of(directory, "\na 60 TXT " + "x".repeat(2_000_000) + "\n");
    assertEquals(
        "zone:2: error: the record is longer than 1048576 bytes; the rest of"
            + " the file was not read (check for an unclosed parenthesis)",
        zone.problem());
  }

  @Test
  void aMissingFileIsAProblem() {
    var zone = ReadZone.read(directory, Path.of("nothing"));
    assertEquals("nothing: error: cannot read the zone file: no such file", zone.problem());
    assertEquals(-1, zone.files().getFirst().sizeBytes());
  }
}
