package io.swarmdns.ctl.dnssec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.zone.sign.KeyData;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks that DNSKEY records are accepted in the forms that users commonly paste, such as key
/// files and `dig` output.
class DnskeyParserTest {
  private static final String ZONE = "example.org.";
  private static final String KEY =
      "IUdpa5cUe/GmzwKEWQHB5gLC/Zopm2NAPAJDDW50tme5BOVVHrR3YtH0cAAhi+gepD/6cKsL5te8BkM7IDirTw==";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "example.org. 3600 IN DNSKEY 257 3 13 {}",
        "EXAMPLE.org 3600 in dnskey 257 3 13 {} ; KSK; alg = ECDSAP256SHA256 ; key id = 4757",
        "example.org. IN 3600 DNSKEY 257 3 ECDSAP256SHA256 {}\r\n",
        "257 3 13 IUdpa5cUe/GmzwKEWQHB5gLC/Zopm2NAPAJDDW50tme5BOVVHrR3 YtH0cAAhi+gepD/6cKsL5te8BkM7IDirTw==",
        "DNSKEY 257 3 13 {}",
        "@ IN DNSKEY 257 3 13 \"{}\"",
        """
        ; This is a key-signing key, keyid 4757, for example.org.
        ; Created: 20261222105344 (Tue Dec 22 10:53:44 2026)
        example.org. IN DNSKEY 257 3 13 {}
        """,
        """
        example.org.  5 IN DNSKEY 257 3 13 (
            IUdpa5cUe/GmzwKEWQHB5gLC/Zopm2NAPAJDDW50
            tme5BOVVHrR3YtH0cAAhi+gepD/6cKsL5te8BkM7
            IDirTw==
            ) ; KSK, ECDSAP256SHA256 (256b), id = 4757
        """,
        """
        ;; ANSWER SECTION:
        example.org. 5 IN DNSKEY 257 3 13 {}
        example.org. 5 IN RRSIG DNSKEY 13 2 5 20270112044422 20261222104544 4757 example.org. {}

        ;; Query time: 3 msec
        """,
      })
  void aKeyIsRead(String text) {
    byte[] data = KeyData.of(257, 13, Base64.getDecoder().decode(KEY));
    var wanted = List.of(ByteString.copyFrom(data));
    var whole = text.replace("{}", KEY);
    assertEquals(wanted, DnskeyParser.read(ZONE, whole));
    assertEquals(wanted, DnskeyParser.read(ZONE, whole.replace("\n", "\r\n")));
  }

  @Test
  void textWithoutAValidDnskeyIsRejected() {
    for (var text :
        List.of(
            "",
            "example.org. IN DS 4757 13 2 aabb",
            "example.net. IN DNSKEY 257 3 13 " + KEY,
            "example.org. IN DNSKEY 257 3 13 " + KEY.substring(3))) {
      assertThrows(CommandFailure.class, () -> DnskeyParser.read(ZONE, text));
    }
  }

  @Test
  void aRecordWithInvalidBytesIsNotSkipped() {
    var valid = "256 3 15 l02Woi0iS8Aa25FQkUd9RMzZHJpBoRQwAQEX1SxZJA4= ; B\ufffdro\n";
    assertEquals(1, DnskeyParser.read("a.test.", valid).size());
    var text = valid + valid.replace("l02W", "l\ufffd2W");
    var failure = assertThrows(CommandFailure.class, () -> DnskeyParser.read("a.test.", text));
    assertTrue(failure.lines().getFirst().contains("not valid UTF-8"));
  }
}
