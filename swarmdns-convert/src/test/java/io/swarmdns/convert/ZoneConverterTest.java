package io.swarmdns.convert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.proto.Operations;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ZoneConverterTest {
  private static final String SOA = "@ 60 SOA ns1.hoster.test. h.hoster.test. 1 2 3 4 5\n";

  @TempDir Path directory;
  private List<String> defaultNameServers = List.of();
  private final List<String> zoneNameServers = List.of("ns.current.test.");

  @ParameterizedTest
  @ValueSource(strings = {",", ";", "\t"})
  void aTableIsReadAsSpreadsheetsSaveIt(String separator) throws IOException {
    var table =
        """
        \ufeffOur records|||
        |||
        Record Type|Host name|Priority|Value|TTL (s)|Note
        mx|a.test|10|mail.b.test|1 Hour|old
        SRV|_sip._tcp|1|2 3 sip|60.0
        TXT| @ |0|"a, ""b""; \u00e9"|
        ALIAS|cdn||lb.b.test|5 min
        """
            .replace("|", separator)
            .replace("\n", "\r\n");
    for (var charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
      var merged = converter("a.test.", table.getBytes(charset)).merge(() -> zoneNameServers);
      assertRecords(
          merged,
          "a.test. 3600 MX 10 mail.b.test.",
          "_sip._tcp.a.test. 60 SRV 1 2 3 sip.a.test.",
          "a.test. - TXT \"a, \\\"b\\\"; \\195\\169\"",
          "cdn.a.test. 300 ALIAS lb.b.test.");
      assertProblems(merged.warnings(), "1 precedes", "4 'Note'");
    }
  }

  @Test
  void ambiguousRowsAreErrors() throws IOException {
    var merged =
        merge(
            """
            name,type,priority,value
            ,A,,192.0.2.1
            a,TXT,,one, two
            b,A,,192.0.2.1; 192.0.2.2
            c,MX,10,20 mail
            d,TXT,,#NAME?
            e,TXT,,"open
            f,A,,192.0.2.1
            """);
    assertProblems(
        merged.errors(),
        "2 no name",
        "3 no column title",
        "4 semicolon",
        "5 contradicts",
        "6 formula",
        "7 not closed");
    assertProblems(merge("name,type,value,data\n").errors(), "1 same meaning");
  }

  @Test
  void disabledRowsAndOtherZonesAndViewsAreNotPublished() throws IOException {
    var merged =
        merge(
            """
            zone,view,name,type,value,enabled
            a.test,,a,A,192.0.2.1,TRUE
            a.test,,b,A,192.0.2.2,FALSE
            b.test,,c,A,192.0.2.3,TRUE
            a.test,office,d,A,192.0.2.4,TRUE
            """);
    assertRecords(merged, "a.a.test. - A 192.0.2.1");
    assertProblems(merged.warnings(), "3 disabled", "4 b.test", "5 office");
  }

  @Test
  void aHostsFileFillsForwardAndReverseZones() throws IOException {
    var hosts =
        """
        ::1 localhost
        192.0.2.1 db.a.test db sql # primary
        2001:db8::1 db
        192.0.2.2 web.b.test web
        """;
    assertRecords(
        merge(hosts),
        "db.a.test. - A 192.0.2.1",
        "sql.a.test. - A 192.0.2.1",
        "db.a.test. - AAAA 2001:db8::1");
    assertProblems(merge(hosts).warnings(), "1 one machine", "4 outside");
    assertRecords(
        converter("2.0.192.in-addr.arpa.", hosts.getBytes(StandardCharsets.UTF_8))
            .merge(() -> zoneNameServers),
        "1.2.0.192.in-addr.arpa. - PTR db.a.test.",
        "2.2.0.192.in-addr.arpa. - PTR web.b.test.");
    assertProblems(converter(hosts).writeZoneFile(new StringWriter()).errors(), "0 no SOA");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "; Name,Type,Value\nwww A 192.0.2.1\n",
        ";name;type;value\nwww A 192.0.2.1\n",
        "x 60 TXT a,name,type,value\n",
        "2.0.0.127 A 127.0.0.2\n",
        "1.2.0.192 60 PTR a.test.\n"
      })
  void aZoneFileIsNeitherATableNorAHostsFile(String text) throws IOException {
    assertTrue(converter(text).isPlain());
  }

  @Test
  void azureTargetsAreAbsolute() throws IOException {
    var merged =
        merge("; Exported\u00a0zone file from Azure DNS\nx.y 60 MX 0 mx.b.test\nw 60 CNAME x\n");
    assertRecords(merged, "x.y.a.test. 60 MX 0 mx.b.test.", "w.a.test. 60 CNAME x.a.test.");
    assertProblems(merged.warnings(), "2 absolute", "3 in the zone");
  }

  @Test
  void olderCloudflareExportsAreRead() throws IOException {
    var merged =
        merge(
            ";; Exported: 2016\n$ORIGIN .\n@ 60 SOA a.test. h.a.test. 1 2 3 4 5\nk.a.test. 1 TXT \""
                + "a".repeat(256)
                + "\"\n");
    assertRecords(merged, "k.a.test. 300 TXT \"" + "a".repeat(255) + "\" \"a\"");
  }

  @Test
  void theDefaultTtlOfWindowsIsInTheSoaRecord() throws IOException {
    assertRecords(
        merge(
            ";  Database file a.dns for a.test zone.\n@ 60 SOA a h 1 2 3 4 900\na 5 A 192.0.2.1\nb A 192.0.2.2\n"),
        "a.a.test. 5 A 192.0.2.1",
        "b.a.test. 900 A 192.0.2.2");
  }

  @Test
  void theNamesThatOnlyATinydnsWildcardCoversAreListed() throws IOException {
    assertProblems(
        merge("'x.shop.a.test:a\n+*.a.test:192.0.2.1\n").warnings(),
        "2 cover shop.a.test., *.x.shop.a.test., *.shop.a.test.");
    assertProblems(merge("+*.a.test:192.0.2.1\n+a.test:192.0.2.1\n").warnings());
  }

  @Test
  void aMergeDoesNotDropARestriction() throws IOException {
    assertProblems(merge("$PUBLIC-ONLY x\nx ALIAS b.test.\n").errors(), "0 $PUBLIC-ONLY");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n"})
  void theRecordsInTheCommentsOfDnsimpleAreImportedOrNamed(String newline) throws IOException {
    var merged =
        merge(
            """
            a.test. 60 IN SOA ns1.a.test. admin.dnsimple.com. 1 2 3 4 5
            mail.a.test. 60 IN A 192.0.2.1
            ; a.test. 60 IN ALIAS lb.b.test.
              60 IN A 192.0.2.2
            ; w.a.test. 60 IN URL https://b.test/
            ; p.a.test. 60 IN POOL b.test.
            ; old.a.test. 60 IN A 192.0.2.3
            """
                .replace("\n", newline));
    assertRecords(
        merged,
        "mail.a.test. 60 A 192.0.2.1",
        "mail.a.test. 60 A 192.0.2.2",
        "a.test. 60 ALIAS lb.b.test.");
    assertProblems(merged.warnings(), "1 SOA", "3 ALIAS", "5 https://b.test/", "6 POOL");
    assertRecords(
        merge("; a.test. 60 IN ALIAS b.test.\nx 1 A 192.0.2.1\n"), "x.a.test. 1 A 192.0.2.1");
  }

  @Test
  void unquotedTextIsReadWholeForDigitalOceanAndOtherwiseNamed() throws IOException {
    var texts = "k 60 IN TXT k=rsa; p=QUJD \r\ns 60 TXT v=spf1 a -all\nq 60 TXT \"a\" ; b=c\n";
    assertRecords(
        merge(SOA.replace("hoster.test", "digitalocean.com") + texts),
        "k.a.test. 60 TXT \"k=rsa; p=QUJD\"",
        "s.a.test. 60 TXT \"v=spf1 a -all\"",
        "q.a.test. 60 TXT \"a\"");
    assertProblems(
        merge(texts + "n 60 TXT a=b ; a note\n").warnings(), "1 ends after 'k=rsa'", "2 split");
  }

  @Test
  void recordsThatOnlyTheirProviderCanServeAreNamed() throws IOException {
    var azure =
        merge(
            "; Exported zone file from Azure DNS\nw 60 AZURE ALIAS A /subscriptions/1/p\n  60 IN TXT \"%s\"\n"
                .formatted("a".repeat(256)));
    assertRecords(azure, "w.a.test. 60 TXT \"" + "a".repeat(255) + "\" \"a\"");
    assertProblems(azure.warnings(), "2 A alias of w.a.test. is skipped");
    assertProblems(
        merge("@ 0 WINS L2 C900 (\n 192.0.2.9 )\nwins 1 A 192.0.2.9\n").warnings(), "1 WINS");
    assertProblems(
        merge("g 1 A 192.0.2.1 ; AWS routing=\"WEIGHTED\"\nh 1 AWS ALIAS A g $self false\n")
            .errors(),
        "1 cli53",
        "2 cli53");
  }

  @Test
  void theTargetsOfAnOlderGoDaddyExportAreAbsolute() throws IOException {
    assertRecords(
        merge("; Exported (y-m-d hh:mm:ss): 2016\n@ 60 MX 1 mx.b.test\nw 60 CNAME @\n"),
        "a.test. 60 MX 1 mx.b.test.",
        "w.a.test. 60 CNAME a.test.");
  }

  @Test
  void theDefaultNameServersRevealTheNsRecordsOfAnyProvider() throws IOException {
    defaultNameServers = List.of("ns1.own.test.");
    var records = "@ 60 A 192.0.2.1\n@ 60 NS ns1.hoster.test.\n";
    var export = merge(SOA + records);
    assertRecords(export, "a.test. 60 A 192.0.2.1");
    assertProblems(export.warnings(), "1 SOA", "3 skipped: ns1.hoster.test.");
    assertProblems(merge(records).warnings(), "2 replaced with servers other than");
    assertRecords(
        merge(SOA + records + "@ 60 NS NS1.own.test.\n"),
        "a.test. 60 A 192.0.2.1",
        "a.test. 60 NS ns1.hoster.test.",
        "a.test. 60 NS NS1.own.test.");
  }

  @Test
  void withoutDefaultsTheZonesNameServersRevealThoseOfAProvider() throws IOException {
    var records = "@ 60 A 192.0.2.1\n@ 60 NS ns1.hoster.test.\n";
    var export = merge(SOA + records);
    assertRecords(export, "a.test. 60 A 192.0.2.1");
    assertProblems(export.warnings(), "1 SOA", "3 skipped: ns1.hoster.test.");
    assertProblems(merge(records).warnings(), "2 other than its current name servers");
    var extended = merge(SOA + records + "@ 60 NS NS.current.test.\n");
    assertRecords(
        extended,
        "a.test. 60 A 192.0.2.1",
        "a.test. 60 NS ns1.hoster.test.",
        "a.test. 60 NS NS.current.test.");
    assertProblems(extended.warnings(), "1 SOA");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"www.shop.de", "shop.berlin", "*.Shop.CO.uk", "_dmarc.shop.com", "a.\u0440\u0444"})
  void aNameInATableThatCouldBelongToAnotherZoneIsReportedOnce(String name) throws IOException {
    var table = "name,type,value\n%s,TXT,a\n%1$s,TXT,b\n".formatted(name);
    assertProblems(merge(table).warnings(), "2 looks like a name in another zone");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "www",
        "www.shop.a.test",
        "*.shop",
        "s1._domainkey.mail",
        "_sip._tcp",
        "db.dc1",
        "1.2"
      })
  void otherNamesInATableCauseNoWarning(String name) throws IOException {
    assertProblems(merge("name,type,value\n" + name + ",TXT,a\n").warnings());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          B\u00fcro._ipp._tcp                    | B\\195\\188ro._ipp._tcp.a.test.
          1\\032B\\\u00fcro._IPP._TCP.a.test.    | 1\\032B\\195\\188ro._IPP._TCP.a.test.
          Stra\u00dfe\\.1._ipp._udp              | Stra\\195\\159e\\.1._ipp._udp.a.test.
          \u00fc._sub._ipp._tcp                  | \\195\\188._sub._ipp._tcp.a.test.
          \u00fc._ipp._tcp.b\u00fcro             | \\195\\188._ipp._tcp.xn--bro-hoa.a.test.
          _ipp._tcp.b\u00fcro                    | _ipp._tcp.xn--bro-hoa.a.test.
          b\u00fcro._tcp                         | xn--bro-hoa._tcp.a.test.
          """)
  void onlyTheInstanceNameOfAServiceKeepsItsUtf8Bytes(String name, String expected)
      throws IOException {
    var absolute = name.endsWith(".") ? name : name + ".a.test.";
    var record = "x.a.test. 60 PTR " + expected;
    assertRecords(merge("x 60 PTR " + name + "\n"), record);
    assertRecords(merge("name,ttl,type,value\nx,60,PTR," + absolute + "\n"), record);
    for (var text : List.of("%s TXT a\n", "name,type,value\n%s,TXT,a\n")) {
      var set = merge(text.formatted(absolute)).content().getOperations(0).getSet();
      assertEquals(DomainName.parse(expected), DomainName.parse(set.getOwner()));
    }
  }

  @Test
  void theServiceOfAnInstanceNameCanBeInTheOrigin() throws IOException {
    assertRecords(
        merge("$ORIGIN _ipp._tcp.a.test.\n@ 60 PTR B\u00fcro\n"),
        "_ipp._tcp.a.test. 60 PTR B\\195\\188ro._ipp._tcp.a.test.");
    assertProblems(merge("a\u200b._ipp._tcp 60 TXT a\n").errors(), "1 invisible");
  }

  @Test
  void anExportWithoutNsRecordsGetsTheDefaultNameServers() throws IOException {
    var export = SOA + "  60 MX 1 ns\nchild 60 NS ns.b.test.\n";
    assertTrue(converter(export).isPlain(), "without defaults, the node reports the missing NS");
    defaultNameServers = List.of("ns1.own.test.");
    assertFalse(converter(export).isPlain());
    assertTrue(converter(SOA + "\t60 in ns ns.b.test.\n").isPlain());
    var text = new StringWriter();
    assertProblems(converter(export).writeZoneFile(text).warnings(), "1 ns1.own.test.");
    assertTrue(
        text.toString().matches("(?s).*\\na\\.test\\.\\s+60\\s+IN\\s+NS\\s+ns1.own.test.\\n"));
    assertProblems(
        converter("$ALLOW-ERRORS @\n" + export).writeZoneFile(new StringWriter()).warnings());
  }

  private Conversion<Operations> merge(String text) throws IOException {
    return converter(text).merge(() -> zoneNameServers);
  }

  private ZoneConverter converter(String text) throws IOException {
    return converter("a.test.", text.getBytes(StandardCharsets.UTF_8));
  }

  private ZoneConverter converter(String zone, byte[] text) throws IOException {
    var source = new ImportSource(Files.write(directory.resolve("file"), text), "file");
    return new ZoneConverter(source, ZoneId.parse(zone), List.of(), () -> defaultNameServers);
  }

  private static void assertRecords(Conversion<Operations> merged, String... expected) {
    assertProblems(merged.errors());
    var records = new ArrayList<String>();
    for (var operation : merged.content().getOperationsList()) {
      var set = operation.getSet();
      var ttl = set.hasTtlSeconds() ? String.valueOf(set.getTtlSeconds()) : "-";
      set.getRecordsList()
          .forEach(data -> records.add(String.join(" ", set.getOwner(), ttl, set.getType(), data)));
    }
    assertEquals(List.of(expected), records);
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
