package io.swarmdns.zone.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/// Tests the conversion of command-line arguments, as the shell passes them, into the names and
/// record data that the user intended.
class RdataInputTest {
  private static final String ZONE = "example.org.";

  private final List<String> warnings = new ArrayList<>();
  private boolean meansAbsolute;

  private final NameInput names =
      new NameInput(
          ZONE,
          new NameInput.AmbiguityResolver() {
            @Override
            public boolean isAbsolute(String name, String inZone) {
              warnings.add(name + " or " + inZone);
              return meansAbsolute;
            }

            @Override
            public void warn(String text) {
              warnings.add(text);
            }
          });

  private List<String> data(String owner, String type, String... arguments) {
    return new RdataInput(names, names.owner(owner), type).data(List.of(arguments));
  }

  @Test
  void textThatLostItsQuotesIsOneString() {
    assertEquals(List.of("\"v=spf1 mx -all\""), data("@", "TXT", "v=spf1 mx -all"));
    assertEquals(List.of("\"v=DMARC1; p=none\""), data("_dmarc", "txt", "v=DMARC1; p=none"));
    assertEquals(List.of("\"one\"", "\"two three\""), data("@", "TXT", "one", "two three"));
    assertEquals(List.of("\"\""), data("@", "TXT", ""));
    assertEquals(List.of("\"a\\;b c\\\\\""), data("@", "TXT", "a\\;b c\\"));
    assertEquals(List.of("\"gr\\195\\188n\""), data("@", "TXT", "grün"));
    assertEquals(List.of("\"this TXT is text\""), data("@", "TXT", "this TXT is text"));
    assertTrue(warnings.isEmpty(), warnings.toString());
  }

  @Test
  void textThatLostOnlySomeQuotesIsNotTruncatedSilently() {
    var failure =
        assertThrows(
            InvalidInputException.class, () -> data("k", "TXT", "v=DKIM1; k=rsa; \" \"p=MIIB"));
    assertTrue(String.valueOf(failure.getMessage()).contains("starts a comment"));
    assertEquals(List.of("\"a\" \"b\""), data("k", "TXT", "( ; first\n \"a\" \"b\" ) ; second"));
    assertEquals(List.of(), warnings);
    assertEquals(List.of("\"( v=DKIM1; p=MIIB )\""), data("k", "TXT", "( v=DKIM1; p=MIIB )"));
    assertTrue(warnings.getFirst().contains("parentheses"));
  }

  @Test
  void aDkimKeyOnSeveralLinesNeedsNoParentheses() {
    var expected = List.of("\"v=DKIM1; \" \"p=MIIB\"");
    assertEquals(expected, data("k", "TXT", "\"v=DKIM1; \"\n\t\"p=MIIB\""));
    assertEquals(expected, data("k", "TXT", "\"v=DKIM1; \"\n\t\"p=MIIB\" ) ; key k"));
    assertThrows(
        InvalidInputException.class, () -> data("k", "TXT", "\"v=DKIM1; p=A\"\n\"v=DKIM1; p=B\""));
    assertThrows(
        InvalidInputException.class, () -> data("k", "TXT", "\"v=DKIM1; p=A\"\nwww A 192.0.2.1"));
  }

  @Test
  void longTextIsSplitIntoCharacterStrings() {
    String key = "v=DKIM1; k=rsa; p=" + "A".repeat(392);
    String cut = "\"" + key.substring(0, 255) + "\" \"" + key.substring(255) + "\"";
    assertEquals(List.of(cut), data("k._domainkey", "TXT", key));
    assertEquals(List.of(cut), data("k._domainkey", "TXT", "\"" + key + "\""));
    String escapes = "\\200".repeat(256);
    assertEquals(List.of("\"" + "\\200".repeat(255) + "\" \"\\200\""), data("@", "TXT", escapes));
    // A multi-byte UTF-8 character is never split across two character strings.
    assertEquals(
        List.of("\"" + "a".repeat(254) + "\" \"\\195\\188\""),
        data("@", "TXT", "a".repeat(254) + "ü"));
  }

  @Test
  void aPastedRecordMayIncludeOwnerTtlAndType() {
    String pasted =
        """
        k1._domainkey\tIN\tTXT\t( "v=DKIM1; k=rsa; "
        \t  "p=MIIB" )  ; ----- DKIM key k1 for example.org\
        """;
    assertEquals(List.of("\"v=DKIM1; k=rsa; \" \"p=MIIB\""), data("k1._domainkey", "TXT", pasted));
    assertEquals(List.of("192.0.2.1"), data("www", "A", "www.example.org. 300 IN A 192.0.2.1"));
    assertEquals(
        List.of("10 mail.example.org."), data("@", "MX", "example.org 1h MX 10 mail.example.org"));
    var wrong =
        assertThrows(InvalidInputException.class, () -> data("k2._domainkey", "TXT", pasted));
    assertTrue(String.valueOf(wrong.getMessage()).contains("k1._domainkey"), wrong.getMessage());
    assertThrows(
        InvalidInputException.class,
        () -> data("www", "A", "www IN A 192.0.2.1\nwww IN A 192.0.2.2"));
  }

  @Test
  void eachFieldMayBeASeparateArgument() {
    assertEquals(List.of("10 mail"), data("@", "MX", "10", "mail"));
    assertEquals(List.of("10 a", "20 b"), data("@", "MX", "10 a", "20 b"));
    assertEquals(List.of("192.0.2.2", "192.0.2.3"), data("www", "A", "192.0.2.2", "192.0.2.3"));
    assertEquals(
        List.of("0 issue letsencrypt.org"), data("@", "CAA", "0", "issue", "letsencrypt.org"));
    assertEquals(
        List.of("0 issue \"ca.example; validationmethods=dns-01\""),
        data("@", "CAA", "0", "issue", "ca.example; validationmethods=dns-01"));
    assertEquals(
        List.of("0 issue \"ca.example; validationmethods=dns-01\""),
        data("@", "CAA", "0 issue ca.example; validationmethods=dns-01"));
    assertEquals(List.of("0 issue \";\""), data("@", "CAA", "0 issue ;"));
    assertEquals(
        List.of("10 5 5060 sip.example.org."),
        data("_sip._tcp", "SRV", "10", "5", "5060", "sip.example.org"));
    assertEquals(List.of("1 . alpn=h2"), data("@", "HTTPS", "1", ".", "alpn=h2"));
    assertEquals(List.of("1 . alpn=\"h2,h3\""), data("@", "HTTPS", "1 . alpn=\"h2,h3\""));
    assertEquals(List.of("\\# 4 0a000001"), data("x", "TYPE65280", "\\#", "4", "0a000001"));
    assertEquals(
        List.of("100 10 \"S\" \"SIP+D2U\" \"\" _sip._udp.example.org."),
        data("@", "NAPTR", "100 10 \"S\" \"SIP+D2U\" \"\" _sip._udp.example.org"));
  }

  @Test
  void namesEndingInTheOriginBecomeAbsolute() {
    assertEquals("www.example.org.", names.owner("www.example.org"));
    assertEquals("example.org.", names.owner("example.org"));
    assertEquals("notexample.org", names.owner("notexample.org"));
    assertEquals("a.b", names.owner("a.b"));
    assertEquals(List.of("www.example.org."), data("shop", "CNAME", "www.example.org"));
    assertEquals(List.of("www"), data("shop", "CNAME", "www"));
    assertTrue(warnings.isEmpty(), warnings.toString());
  }

  @Test
  void otherDottedNamesAreAmbiguous() {
    assertEquals(List.of("cdn.example.net"), data("shop", "CNAME", "cdn.example.net"));
    assertEquals(List.of("cdn.example.net. or cdn.example.net.example.org."), warnings);
    meansAbsolute = true;
    assertEquals(List.of("cdn.example.net."), data("shop", "CNAME", "cdn.example.net"));
    var url =
        assertThrows(
            InvalidInputException.class, () -> data("shop", "CNAME", "https://cdn.example.net/x"));
    assertTrue(String.valueOf(url.getMessage()).endsWith("cdn.example.net."), url.getMessage());
  }

  @Test
  void emailAddressesAreConvertedToMailboxNames() {
    assertEquals("hostmaster.example.net.", names.mailbox("hostmaster@example.net"));
    assertEquals("jo\\.doe.example.org.", names.mailbox("jo.doe@example.org"));
    assertEquals("hostmaster", names.mailbox("hostmaster"));
    assertEquals(
        List.of("ns1 host.example.org. 1 2 3 4 5"),
        data("@", "SOA", "ns1 host@example.org 1 2 3 4 5"));
  }

  @Test
  void internationalizedNamesAreConvertedToPunycode() {
    assertEquals("xn--bcher-kva", names.owner("bücher"));
    assertEquals("xn--bcher-kva", names.owner("BÜCHER"));
    assertEquals(List.of("10 xn--mil-qla.example.org."), data("@", "MX", "10 mäil.example.org"));
    for (String odd : List.of("stra\u00dfe", "ww\u200bw", "ww\u00a0w", "w\u00adw", "\ufeffwww")) {
      var refused = assertThrows(InvalidInputException.class, () -> names.owner(odd), odd);
      assertTrue(String.valueOf(refused.getMessage()).contains("U+"), refused.getMessage());
    }
  }

  @Test
  void typographicQuotesAndLineBreaksAreReported() {
    data("@", "TXT", "\u201cv=spf1 -all\u201d");
    assertTrue(warnings.getFirst().contains("U+201C"), warnings.toString());
    assertThrows(InvalidInputException.class, () -> data("@", "TXT", "v=spf1\n-all"));
  }

  @Test
  void ttlsAcceptUnits() {
    assertEquals(300, TtlInput.parse("5m"));
    assertEquals(5400, TtlInput.parse("1h30M"));
    assertEquals(300, TtlInput.parse("5 min"));
    assertEquals(3600, TtlInput.parse(" 1 h"));
    assertEquals(60, TtlInput.parse("60"));
    for (String odd : List.of("", "m", "5x", "1h30", "3 00", "99999999999", "4294967295", "-1")) {
      assertThrows(InvalidInputException.class, () -> TtlInput.parse(odd), odd);
    }
  }

  @Test
  void aCaaIodefEmailAddressGetsTheMailtoScheme() {
    var wanted = List.of("0 iodef mailto:security@example.org");
    assertEquals(wanted, data("@", "CAA", "0", "iodef", "security@example.org"));
    assertEquals(wanted, data("@", "CAA", "0 iodef security@example.org"));
    assertEquals(
        List.of("0 iodef https://example.org/a@b"),
        data("@", "CAA", "0", "iodef", "https://example.org/a@b"));
  }

  @Test
  void hostNamesInReverseZonesAreAbsolute() {
    var reverse = new NameInput("2.0.192.in-addr.arpa.", names.resolver());
    assertEquals("www.example.org.", reverse.target("www.example.org"));
    assertTrue(warnings.isEmpty(), warnings.toString());
    assertEquals("10.0-127", reverse.target("10.0-127"), "RFC 2317");
  }

  @Test
  void aDottedNameServerWithoutGlueIsAbsolute() {
    assertEquals("ns1.example.net.", names.externalNameServer("ns1.example.net"));
    assertEquals("ns1.example.org.", names.externalNameServer("ns1.example.org"));
    assertEquals("ns1", names.externalNameServer("ns1"));
    assertTrue(warnings.isEmpty(), warnings.toString());
  }

  @Test
  void theStringsOfADkimKeyStayOneRecord() {
    assertEquals(
        List.of("\"v=DKIM1; k=rsa; \" \"p=MIIB\" \"AQAB\""),
        data("k._domainkey", "TXT", "v=DKIM1; k=rsa; ", "p=MIIB", "AQAB"));
    assertEquals(2, data("k._domainkey", "TXT", "v=DKIM1; p=A", "v=DKIM1; p=B").size());
    assertEquals(List.of(), warnings);
  }

  @Test
  void inputThatIsProbablyMisreadCausesAWarning() {
    assertEquals(3, data("@", "TXT", "v=spf1", "mx", "~all").size());
    assertTrue(warnings.removeFirst().contains("separate record"));
    data("www", "A", "www 300 IN A 192.0.2.1");
    assertTrue(warnings.removeFirst().contains("TTL 300"));
    data("192.0.2.1", "PTR", "www");
    assertTrue(warnings.removeFirst().contains("not a reverse zone"));
  }

  @Test
  void anAddressIsNotATarget() {
    assertRejected("is an IP address", () -> data("www", "CNAME", "192.0.2.1"));
    assertRejected("is an IP address", () -> data("@", "MX", "10", "2001:db8::1"));
    assertEquals(List.of("192.0.2.1."), data("sub", "NS", "192.0.2.1."));
    assertTrue(warnings.removeFirst().contains("is an IP address"));
  }

  @Test
  void everySpellingOfAnEmailAddressGivesTheSameMailbox() {
    for (String typed :
        List.of(
            "jo.doe@example.net.",
            "jo\\.doe@example.net",
            "jo.doe\\@example.net",
            "jo.doe\\064example.net",
            "<jo.doe@example.net>",
            "\"jo.doe@example.net\"",
            "mailto:jo.doe@example.net")) {
      assertEquals(
          List.of("ns1 jo\\.doe.example.net. 1 2 3 4 5"),
          data("@", "SOA", "ns1 " + typed + " 1 2 3 4 5"),
          typed);
    }
    assertRejected("email address", () -> names.mailbox("Jo Doe <jo@example.net>"));
  }

  @Test
  void aPrintedMailboxWithAnAtSignIsKeptInRecordDataButNotAsAContact() {
    var soa = "ns1 jo\\@example.net. 1 2 3 4 5";
    assertEquals(List.of(soa), data("@", "SOA", soa));
    assertEquals("jo.example.net.", names.mailbox("jo\\@example.net."));
  }

  @Test
  void aQuotedIodefValueIsKept() {
    assertEquals(List.of("0 iodef \"jo@a.test\""), data("@", "CAA", "0", "iodef", "\"jo@a.test\""));
  }

  @Test
  void namesThatTheJdkWouldMapWronglyAreRejected() {
    // A capital sharp s, a Georgian capital, a squared letter, and symbols that map to punctuation.
    for (String odd : List.of("STRA\u1e9eE", "\u10a0", "\ud83c\udd30", "a\u2100", "\u2488a")) {
      assertRejected("xn-- form", () -> names.owner(odd));
    }
    assertEquals("*._tcp.xn--r8jz45g.xn--zckzah.", names.owner("*._tcp.例え。テスト."));
    assertEquals("xn--bcher-kva.Example.", NameInput.zoneName("Bu\u0308cher.Example"));
  }

  @Test
  void aNetworkStandsForItsReverseZone() {
    assertEquals("2.0.192.in-addr.arpa.", NameInput.zoneName("192.0.2.0/24"));
    assertEquals("10.in-addr.arpa.", NameInput.zoneName("10.0.0.0/8"));
    assertEquals("a.8.b.d.0.1.0.0.2.ip6.arpa.", NameInput.zoneName("2001:DB8:a000::/36"));
    assertEquals("0/25.2.0.192.in-addr.arpa.", NameInput.zoneName("0/25.2.0.192.in-addr.arpa"));
    assertEquals("192.0.2.0/24.", NameInput.zoneName("192.0.2.0/24."));
    assertRejected("128/26.2.0.192.in-addr.arpa.", () -> NameInput.zoneName("192.0.2.128/26"));
    assertRejected("spans 4 reverse zones", () -> NameInput.zoneName("10.0.4.0/22"));
    assertRejected("spans 8 reverse zones", () -> NameInput.zoneName("2001:db8::/29"));
    for (String odd : List.of("192.0.2.1/24", "192.0.2.0/33", "192.0.256.0/24", "192.0.2/24")) {
      assertRejected("not a network", () -> NameInput.zoneName(odd));
    }
    assertRejected("is a URL", () -> NameInput.zoneName("https://example.org/"));
  }

  @Test
  void anAddressStandsForItsOwnerNameInAReverseZone() {
    assertEquals("11.2.0.192.in-addr.arpa.", NameInput.owner("192.0.2.11", "0.192.in-addr.arpa."));
    String ipv6 = "8.b.d.0.1.0.0.2.ip6.arpa.";
    assertEquals("f.1." + "0.".repeat(22) + ipv6, NameInput.owner("2001:db8::1F", ipv6));
    assertRejected("outside the zone", () -> NameInput.owner("192.0.2.1", ipv6));
    assertRejected(
        "outside the zone", () -> NameInput.owner("192.0.12.1", "2.0.192.in-addr.arpa."));
    for (String label : List.of("128/26", "128-26", "128-191")) {
      String zone = label + ".2.0.192.in-addr.arpa.";
      assertEquals("191." + zone, NameInput.owner("192.0.2.191", zone));
      assertRejected("outside the zone", () -> NameInput.owner("192.0.2.192", zone));
      assertRejected("outside the zone", () -> NameInput.owner("192.0.2.127", zone));
    }
    assertEquals("2.0.0.127", names.owner("2.0.0.127"), "an entry of a DNS blocklist");
  }

  private static void assertRejected(String reason, Executable conversion) {
    var message =
        String.valueOf(assertThrows(InvalidInputException.class, conversion).getMessage());
    assertTrue(message.contains(reason), message);
  }
}
