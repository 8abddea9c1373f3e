package io.swarmdns.ctl.convert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.convert.Conversion;
import io.swarmdns.ctl.convert.ZoneFileConverter.ZoneFile;
import io.swarmdns.ctl.edit.ZoneFileUpload;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.proto.TextProblem;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZoneFileConverterTest {
  private static final String ROUTE_53 =
      """
      {"ResourceRecordSets": [
        {"Name": "a.test.", "Type": "NS", "TTL": 60,
         "ResourceRecords": [{"Value": "ns-7.awsdns-00.com."}, {"Value": "ns.a.test."}]},
        {"Name": "\\\\052.a.test.", "Type": "CNAME", "TTL": 60,
         "ResourceRecords": [{"Value": "cdn.b.test"}]},
        {"Name": "a.test.", "Type": "TXT", "TTL": 5,
         "ResourceRecords": [{"Value": "\\"caf\\\\351;\\" \\"\\\\\\\\101\\""}]}
      ], "IsTruncated": false}
      """;

  @TempDir Path directory;
  private final ZoneFileConverter converter = new ZoneFileConverter(List.of(), List::of);

  @AfterEach
  void close() throws IOException {
    converter.close();
  }

  @ParameterizedTest
  @CsvSource({
    "UTF-8,'',\\n",
    "UTF-8,\ufeff,\\r\\n",
    "UTF-16LE,\ufeff,\\r\\n",
    "UTF-16BE,\ufeff,\\n"
  })
  void route53UsesOctalEscapesAndAbsoluteNames(Charset charset, String mark, String newline)
      throws IOException {
    var text = mark + ROUTE_53.replace("\n", newline.translateEscapes());
    var zone = convert("a.test.", text.getBytes(charset));
    assertEquals(
        """
        a.test. 60 IN NS ns-7.awsdns-00.com.
        a.test. 60 IN NS ns.a.test.
        *.a.test. 60 IN CNAME cdn.b.test.
        a.test. 5 IN TXT "caf\\233;" "\\\\101"
        """,
        records(zone));
    assertProblems(zone.warnings(), "2 the provider's servers: ns-7.awsdns-00.com.");
  }

  @Test
  void invalidUtf16DoesNotBecomeRecordData() throws IOException {
    var reason = "the text has bytes that are invalid in its encoding";
    var failure = assertThrows(CommandFailure.class, () -> convert("a.test.", invalidUtf16(0)));
    assertEquals(List.of("cannot read zone file export: " + reason), failure.lines());
    // This byte is beyond the part from which the format is detected.
    assertProblems(convert("a.test.", invalidUtf16(1000)).errors(), "0 " + reason);
  }

  private static byte[] invalidUtf16(int commentLines) {
    var text = "; a comment of some length\n".repeat(commentLines) + "www 60 TXT x\n";
    byte[] bytes = text.getBytes(StandardCharsets.UTF_16);
    bytes[bytes.length - 4] = (byte) 0xdc; // half of a surrogate pair
    return bytes;
  }

  @Test
  void route53FeaturesWithoutAnEquivalentAreErrors() throws IOException {
    var zone =
        convert(
            """
            {"ResourceRecordSets": [
              {"Name": "a.test.", "Type": "MX", "AliasTarget": {"DNSName": "lb.b.test."}},
              {"Name": "w.a.test.", "Type": "A", "TTL": 1, "SetIdentifier": "x", "Region": "us-east-1",
               "ResourceRecords": [{"Value": "192.0.2.1"}]},
              {"Name": "x.a.test.", "Type": "A", "TTL": 1, "ResourceRecords": []},
              {"Name": "y.a.test.", "Type": "A", "ResourceRecords": [{"Value": "192.0.2.1"}]}
            ],
            "NextToken": "abc"}
            """);
    assertProblems(
        zone.errors(),
        "2 a.test. MX is an alias for lb.b.test.",
        "3 fields: Region",
        "5 has no ResourceRecords",
        "6 field TTL",
        "8 only a part of the zone");
  }

  @Test
  void theAddressAliasesOfRoute53BecomeOneAliasRecord() throws IOException {
    var zone =
        convert(
            """
            {"ResourceRecordSets": [
              {"Name": "a.test.", "Type": "A", "AliasTarget": {"DNSName": "lb.b.test."}},
              {"Name": "a.test.", "Type": "AAAA", "AliasTarget": {"DNSName": "lb.b.test"}}]}
            """);
    assertEquals("a.test. 60 IN ALIAS lb.b.test.\n", records(zone));
    assertProblems(zone.warnings(), "2 becomes an ALIAS record");
  }

  @Test
  void cloudflaresApexCnameBecomesAnAliasRecord() throws IOException {
    var zone =
        convert(
            """
            a.test. 60 IN CNAME lb.b.test. ; cf_tags=cf-proxied:false
            www.a.test. 60 IN CNAME lb.b.test.
            """);
    assertEquals(
        "a.test. 60 IN ALIAS lb.b.test.\nwww.a.test. 60 IN CNAME lb.b.test.\n", records(zone));
    assertProblems(zone.warnings(), "1 becomes an ALIAS record");
  }

  @Test
  void incompleteOrConcatenatedJsonIsAnError() throws IOException {
    assertProblems(convert(ROUTE_53.substring(0, ROUTE_53.indexOf("cdn"))).errors(), "5 malformed");
    assertProblems(convert(ROUTE_53 + ROUTE_53).errors(), "9 malformed");
  }

  @Test
  void tinydnsLinesGetTheDefaultsOfTinydns() throws IOException {
    var zone =
        convert(
            """
            # comment
            .a.test:192.0.2.1:a
            .a.test::ns.b.test:600
            @a.test:192.0.2.2::10
            =Host.a.test:192.0.2.3:60
            -off.a.test:192.0.2.4
            C*.a.test:host.a.test.
            'a.test:v=spf1 ip6\\072\\072\\0721 %s
            :a.test:257:\\000\\005issueca.test
            3host.a.test:20010db8000000000000000000000001
            .sub.a.test:192.0.2.5:a
            +www.sub.a.test:192.0.2.6
            +www.b.test:192.0.2.7:::in
            """
                .formatted("x".repeat(120)));
    assertEquals(
        """
        a.test. 2560 IN SOA a.ns.a.test. hostmaster.a.test. 1000 16384 2048 1048576 2560
        a.test. 259200 IN NS a.ns.a.test.
        a.ns.a.test. 259200 IN A 192.0.2.1
        a.test. 600 IN NS ns.b.test.
        a.test. 86400 IN MX 10 mx.a.test.
        mx.a.test. 86400 IN A 192.0.2.2
        host.a.test. 60 IN A 192.0.2.3
        *.a.test. 86400 IN CNAME host.a.test.
        a.test. 86400 IN TXT "v=spf1 ip6:::1 %s" "xxxxxxxx"
        a.test. 86400 IN CAA 0 issue "ca.test"
        host.a.test. 86400 IN AAAA 2001:db8::1
        sub.a.test. 259200 IN NS a.ns.sub.a.test.
        a.ns.sub.a.test. 259200 IN A 192.0.2.5
        """
            .formatted("x".repeat(112)),
        records(zone));
    assertProblems(
        zone.warnings(),
        "7 cover ns.a.test., *.a.ns.a.test.",
        "5 4 in total, starting with 3.2.0.192.in-addr.arpa. PTR");
  }

  @Test
  void tinydnsHostLinesFillTheReverseZone() throws IOException {
    var text =
        "Z2.0.192.in-addr.arpa:ns.a.test:h.a.test:7::5\n&2.0.192.in-addr.arpa::ns.a.test\n=h.a.test:192.0.2.3\n";
    assertEquals(
        """
        2.0.192.in-addr.arpa. 2560 IN SOA ns.a.test. h.a.test. 7 16384 5 1048576 2560
        2.0.192.in-addr.arpa. 259200 IN NS ns.a.test.
        3.2.0.192.in-addr.arpa. 86400 IN PTR h.a.test.
        """,
        records(convert("2.0.192.in-addr.arpa.", text.getBytes(StandardCharsets.UTF_8))));
  }

  @Test
  void tinydnsConditionsAndInvalidFieldsAreErrors() throws IOException {
    var zone =
        convert(
            """
            %in:192.0.2
            +a.test:192.0.2.1:::in
            +a.test:192.0.2.1:0:4000000038af1379
            +a.test:192.0.2
            'a.test:mailto:x
            Sa.test:192.0.2.1
            """);
    assertProblems(
        zone.errors(), "2 location 'in'", "3 timestamp", "4 192.0.2", "5 TTL", "6 line type 'S'");
  }

  @Test
  void cloudflareTtlsAreConvertedAndProxiedRecordsAreNamed() throws IOException {
    var zone =
        convert(
            """
            a.test 3600 IN SOA x.ns.cloudflare.com. dns.cloudflare.com. 1 2 3 4 5
            a.test. 86400 IN NS x.ns.cloudflare.com.
            a.test. 1 IN A 192.0.2.1 ; cf_tags=cf-proxied:true
            b.a.test. 1 IN TXT "cf-proxied:true" ; cf_tags=cf-proxied:false
            c.a.test. 60 IN NS y.ns.cloudflare.com.
            """);
    assertEquals(
        """
        a.test. 3600 IN SOA x.ns.cloudflare.com. dns.cloudflare.com. 1 2 3 4 5
        a.test. 86400 IN NS x.ns.cloudflare.com.
        a.test. 300 IN A 192.0.2.1
        b.a.test. 300 IN TXT "cf-proxied:true"
        c.a.test. 60 IN NS y.ns.cloudflare.com.
        """,
        records(zone));
    assertProblems(
        zone.warnings(), "1 no final dot", "3 proxied", "3 TTL 300", "2 servers: x.ns.cloudflare");
  }

  @Test
  void theNamesOfAzureAndGoDaddyAndTheTimestampsOfWindowsAreRead() throws IOException {
    var zone =
        convert(
            """
            ; Exported zone file from Azure DNS
            $ORIGIN a.test
            _sip._tls.@ 1 SRV 0 0 443 @
            x.\\@ 1 A 192.0.2.1
            pc [AGE:3600000] 60 A 192.0.2.2
               [AGE:3600001] 60 A 192.0.2.3
            """);
    assertEquals(
        """
        _sip._tls.a.test. 1 IN SRV 0 0 443 a.test.
        x.\\@.a.test. 1 IN A 192.0.2.1
        pc.a.test. 60 IN A 192.0.2.2
        pc.a.test. 60 IN A 192.0.2.3
        """,
        records(zone));
    assertProblems(zone.warnings(), "2 no final dot", "5 [AGE:");
  }

  @Test
  void aPlainZoneFileIsUploadedAsItIs() throws IOException {
    var zone = convert("$TTL 1\n@ SOA ns h 1 1 1 1 1\n@ NS ns-7.awsdns-00.com.\n");
    assertEquals(directory.resolve("export"), zone.content().file());
    assertProblems(zone.warnings());
  }

  @Test
  void aLateIncludeIsResolvedAndTheTemporaryFileIsDeleted() throws IOException {
    Files.writeString(directory.resolve("part"), "x 60 A 192.0.2.1\n");
    var zone = convert("; padding\n".repeat(20_000) + "$include part sub\n");
    assertEquals("x.sub.a.test. 60 IN A 192.0.2.1\n", records(zone));
    converter.close();
    assertFalse(Files.exists(zone.content().file()));
  }

  private Conversion<ZoneFileUpload> convert(String text) throws IOException {
    return convert("a.test.", text.getBytes(StandardCharsets.UTF_8));
  }

  private Conversion<ZoneFileUpload> convert(String origin, byte[] text) throws IOException {
    var file = Files.write(directory.resolve("export"), text);
    Files.setLastModifiedTime(file, FileTime.fromMillis(1_000_000));
    return converter.convert(new ZoneFile(file, "export", origin, List.of(directory)));
  }

  private static String records(Conversion<ZoneFileUpload> zone) throws IOException {
    assertProblems(zone.errors());
    return Files.readString(zone.content().file()).replaceAll(" +", " ");
  }

  /// @param expected for each problem, the line number and a part of the message
  private static void assertProblems(List<TextProblem> problems, String... expected) {
    assertEquals(expected.length, problems.size(), problems::toString);
    for (int i = 0; i < expected.length; i++) {
      var parts = expected[i].split(" ", 2);
      var problem = problems.get(i);
      assertEquals(Integer.parseInt(parts[0]), problem.getLine(), problem::toString);
      assertTrue(problem.getMessage().contains(parts[1]), problem::toString);
    }
  }
}
