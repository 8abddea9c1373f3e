package io.swarmdns.zone.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Commit;
import io.swarmdns.zone.store.EditError;
import io.swarmdns.zone.store.RRsetEdit;
import io.swarmdns.zone.store.Refusal;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.text.Problem;
import io.swarmdns.zone.text.ZoneFileReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ZoneChecksTest {
  /// This text has four lines, so the records that a test appends start at line 5.
  private static final String APEX =
      """
      $TTL 60
      @ SOA ns h 1 7200 3600 1209600 3600
      @ NS ns
      ns A 192.0.2.1
      """;

  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  @TempDir Path directory;

  private LoadedZone load(String text) throws IOException {
    Files.writeString(directory.resolve("zone"), text);
    return new ZoneFileLoader(
            new ZoneFileReader(directory), new NameHash(1), InstantSource.fixed(NOW))
        .load(Path.of("zone"), DomainName.parse("example."), _ -> {});
  }

  /// Returns the problems of a zone, and asserts that the zone loads if and only if no problem is
  /// an error.
  private List<String> problems(String text) throws IOException {
    var loaded = load(text);
    assertEquals(!loaded.problems().refuse(), loaded.version().isPresent());
    loaded.version().ifPresent(version -> version.release());
    return loaded.problems().list().stream()
        .map(Problem::toString)
        .map(problem -> problem.replace(directory + "/", ""))
        .toList();
  }

  @Test
  void aZoneWithTooManyNsec3IterationsIsRefused() throws IOException {
    assertEquals(
        List.of(
            "zone:5: error: example.: the NSEC3 iteration count 501 exceeds the limit"
                + " of 500 (sign the zone with 0 iterations; see RFC 9276 §3.1)"),
        problems(APEX + "@ NSEC3PARAM 1 0 501 -\n").stream()
            .filter(problem -> problem.contains("error"))
            .toList());
    assertTrue(
        problems(APEX + "@ NSEC3PARAM 1 0 500 -\n").stream()
            .noneMatch(problem -> problem.contains("error")));
  }

  @Test
  void aProperZoneHasNoProblems() throws IOException {
    assertEquals(
        List.of(),
        problems(
            APEX
                + """
                a CNAME b.elsewhere.
                *.w A 192.0.2.3
                b MX 10 x.w
                b MX 10 elsewhere.
                c MX 0 .
                _s._tcp SRV 0 0 0 .
                d DNAME elsewhere.
                sub NS ns.sub
                sub NS ns.elsewhere.
                sub DS 1 8 1 0000000000000000000000000000000000000000
                ns.sub AAAA 2001:db8::1
                unused.sub A 192.0.2.5
                other NS ns.sub
                """));
  }

  @Test
  void nsec3RecordsBelowAnApexDnameAreAllowed() throws IOException {
    var owner = "b4um86eghhds6nea196smvmlo4ors995";
    var problems =
        problems(
            """
            $TTL 60
            @ SOA ns.test. h.test. 1 7200 3600 1209600 3600
            @ NS ns.test.
            @ DNAME elsewhere.
            @ NSEC3PARAM 1 0 0 -
            %s NSEC3 1 0 0 - %s NS SOA DNAME NSEC3PARAM
            """
                .formatted(owner, owner));
    assertTrue(
        problems.stream().noneMatch(problem -> problem.contains("remove")), () -> problems + "");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a CNAME stores.example.net   | if you meant stores.example.net., add the trailing dot
          a PTR www.example.net        | PTR target www.example.net.example. does not exist
          a DNAME example.net          | DNAME target example.net.example. does not exist
          a MX 1 mx.example.net~* A 192.0.2.1 | if you meant mx.example.net., add
          a NS 192.0.2.1.              | NS target 192.0.2.1. looks like an IP address
          a CNAME 192.0.2.1            | looks like an IP address
          a MX 1 2001:db8::1.          | looks like an IP address
          a CNAME https://example.net/ | is a URL
          a CNAME https://example.net. | is a URL
          a TXT "v=spf1 -all"~a TXT "V=SPF1" | more than one SPF record
          """)
  void typingMistakesCauseOneWarning(String lines, String warning) throws IOException {
    var problems = problems(APEX + lines.replace('~', '\n') + "\n");
    assertEquals(1, problems.size(), problems.toString());
    assertTrue(problems.getFirst().startsWith("zone:5: warning: "), problems.toString());
    assertTrue(problems.getFirst().contains(warning), problems.toString());
  }

  @Test
  void anSoaContactWithAnAtSignCausesAWarning() throws IOException {
    for (String contact : List.of("jo@example.net", "jo.doe\\@example.net.", "jo\\064example.")) {
      var problems = problems(APEX.replace(" h ", " " + contact + " "));
      assertTrue(problems.toString().contains("contains an @"), problems.toString());
    }
  }

  @Test
  void recordsThatResembleTypingMistakesCauseNoWarning() throws IOException {
    assertEquals(
        List.of(),
        problems(
            APEX
                + """
                a CNAME web.eu
                *.eu A 192.0.2.2
                b CNAME 1.2.0.192.in-addr.arpa.
                c CNAME 10.0-127
                d CNAME @
                e TXT "v=spf1 -all"
                e TXT "v=spf10"
                e TXT ""
                """));
  }

  static Stream<Arguments> errors() {
    return Stream.of(
        Arguments.of(
            "a A 192.0.2.1\na CNAME b\na MX 10 ns\n",
            "zone:6: error: a.example.: a CNAME record cannot coexist with"
                + " other records at the same name: A, MX (remove either the"
                + " CNAME or the other records; see RFC 1034 §3.6.2)"),
        Arguments.of(
            "a CNAME b\na CNAME c\n",
            "zone:6: error: a.example.: the name has more than one CNAME"
                + " record (remove all but one; see RFC 2181 §10.1)"),
        Arguments.of(
            "a CNAME b\na DNAME c.elsewhere.\n",
            "zone:5: error: a.example.: a CNAME record cannot coexist with"
                + " other records at the same name: DNAME (remove either the"
                + " CNAME or the other records; see RFC 1034 §3.6.2)"),
        Arguments.of(
            "@ CNAME b\n",
            "zone:5: error: example.: a CNAME record cannot coexist with"
                + " other records at the same name: NS, SOA (at the zone apex,"
                + " use an ALIAS record instead; see RFC 1034 §3.6.2)"),
        Arguments.of(
            "a DNAME b.\na DNAME c.\n",
            "zone:6: error: a.example.: the name has more than one DNAME"
                + " record (remove all but one; see RFC 6672 §2.4)"),
        Arguments.of(
            "@ SOA ns h 2 7200 3600 1209600 3600\n",
            "zone:5: error: example.: the zone has more than one SOA record (remove all but one)"),
        Arguments.of(
            "a SOA ns h 2 7200 3600 1209600 3600\n",
            "zone:5: error: a.example.: an SOA record is allowed only at the zone apex"
                + " (remove the record, or create a separate zone for this name)"),
        Arguments.of(
            "a.org. A 192.0.2.1\n",
            "zone:5: warning: a.org.: the record is outside zone example. (remove the"
                + " record, or check $ORIGIN and the trailing dot of the owner name)"));
  }

  @ParameterizedTest
  @MethodSource("errors")
  void errorsAreReportedWithTheirLines(String text, String problem) throws IOException {
    assertEquals(List.of(problem), problems(APEX + text));
  }

  static Stream<Arguments> warnings() {
    return Stream.of(
        Arguments.of(
            "sub NS ns.sub\n",
            "zone:5: warning: sub.example.: NS target ns.sub.example. has no glue"
                + " record (add an A or AAAA record for the target to this zone)"),
        Arguments.of(
            "sub NS nowhere\n",
            "zone:5: warning: sub.example.: NS target nowhere.example."
                + " has no A or AAAA record (add an A or AAAA record for the"
                + " target, or check for a missing trailing dot)"),
        Arguments.of(
            "sub NS c\nc CNAME ns\n",
            "zone:5: warning: sub.example.: NS target c.example. is a CNAME (use"
                + " the canonical name as the target; see RFC 2181 §10.3)"),
        Arguments.of(
            "a MX 10 c\n*.w A 192.0.2.1\nc CNAME ns\n",
            "zone:5: warning: a.example.: MX target c.example. is a CNAME (use"
                + " the canonical name as the target; see RFC 2181 §10.3)"),
        Arguments.of(
            "a MX 10 192.0.2.1\n",
            "zone:5: warning: a.example.: MX target 192.0.2.1.example. has no A or"
                + " AAAA record (the target must be a host name, not an IP address;"
                + " create a name with this address and use it as the target)"),
        Arguments.of(
            "a SRV 1 1 1 x.d\nd DNAME e.\n",
            "zone:5: warning: a.example.: SRV target x.d.example. is below a"
                + " DNAME (use a target that is not redirected by a DNAME)"),
        Arguments.of(
            "d DNAME e.\nx.d A 192.0.2.1\n",
            "zone:6: warning: x.d.example.: A records are not served because the name is"
                + " below the DNAME at d.example.; secondary servers that run Knot DNS reject a"
                + " zone with such records (remove the records; see RFC 6672 §2.4)"),
        Arguments.of(
            "sub NS ns\nx.sub A 192.0.2.1\nx.sub TXT a\n",
            "zone:7: warning: x.sub.example.: TXT records are not served"
                + " because the name is below the delegation at sub.example."
                + " (move the records to the child zone, or remove them)"),
        Arguments.of(
            "sub NS ns\nsub TXT a\n",
            "zone:6: warning: sub.example.: TXT records are not served because the name is"
                + " delegated (move the records to the child zone, or remove the NS records)"),
        Arguments.of(
            "@ DS 1 8 1 0000000000000000000000000000000000000000\n",
            "zone:5: warning: example.: DS record at the zone apex; secondary servers that run"
                + " Knot DNS reject a zone with such records (a DS record belongs"
                + " in the parent zone, next to the NS records of the delegation)"),
        Arguments.of(
            "a DS 1 8 1 0000000000000000000000000000000000000000\n",
            "zone:5: warning: a.example.: DS record at a name that has no NS records (a DS"
                + " record belongs in the parent zone, next to the NS records of the delegation)"),
        Arguments.of(
            "*.a NS ns\n",
            "zone:5: warning: *.a.example.: the behaviour of NS and DNAME records at a"
                + " wildcard name is undefined; secondary servers that run BIND reject a zone with"
                + " such records (list the names explicitly; see RFC 4592 §4.2 and §4.4)"),
        Arguments.of(
            "@ NSEC3PARAM 1 0 0 -\n",
            "zone:5: warning: example.: the zone has an NSEC3PARAM"
                + " record but no NSEC3 records (sign the zone)"),
        Arguments.of(
            "a 60 A 192.0.2.1\na 61 A 192.0.2.2\n",
            "zone:6: warning: a.example.: TTL 61 differs from TTL 60 of the"
                + " previous A record; the smallest TTL is used for the whole RRset"
                + " (give all records with the same name and type the same TTL)"),
        Arguments.of(
            "a A 192.0.2.1\na A 192.0.2.1\n",
            "zone:6: warning: a.example.: duplicate record A 192.0.2.1 is served only once"));
  }

  @ParameterizedTest
  @MethodSource("warnings")
  void aQuestionableZoneIsServedWithAWarning(String text, String problem) throws IOException {
    assertEquals(List.of(problem), problems(APEX + text));
  }

  @Test
  void aZoneNeedsSoaAndNs() throws IOException {
    assertEquals(
        List.of(
            "zone: error: example.: the zone has no SOA record at"
                + " its apex (check $ORIGIN and the zone name)",
            "zone: error: example.: the zone has no NS records at its apex (add an NS"
                + " record for each name server of the zone (RFC 1035 §5.2); an import can also use the name servers of swarmctl zone defaults --ns NAME)"),
        problems("a 60 A 192.0.2.1\n"));
  }

  @Test
  void soaTimesShouldFitTogether() throws IOException {
    assertEquals(
        List.of(
            "zone:1: warning: example.: SOA expire 100 is less than refresh + 10"
                + " * retry (increase expire, or a short outage of the primary"
                + " server will make the zone expire on secondary servers)",
            "zone:1: warning: example.: SOA retry 200 is greater than refresh 100"
                + " (retry should be a fraction of refresh; see RFC 1912 §2.2)",
            "zone:1: warning: example.: SOA minimum 86401 lets resolvers cache negative"
                + " answers for more than a day (one to three hours is recommended; see RFC 2308 §5)"),
        problems("@ 60 SOA ns.x. h 1 100 200 100 86401\n@ 60 NS ns.x.\n"));
  }

  @Test
  void nsec3ParametersShouldFollowTheRfc() throws IOException {
    assertEquals(
        List.of(
            "zone:5: warning: example.: the NSEC3 iteration count is 5, so validators may"
                + " treat the zone as unsigned (sign the zone with 0 iterations; see RFC 9276 §3.1)",
            "zone:6: warning: example.: the zone has both NSEC and NSEC3 records;"
                + " responses use the NSEC3 chain (sign the zone with either NSEC or NSEC3)"),
        problems(
            APEX
                + "@ NSEC3PARAM 1 0 5 -\n"
                + "@ NSEC ns NS SOA NSEC\n"
                + "0p9mhaveqvm6t7vbl5lop2u3t2rp3tom NSEC3 1 0 5 - 0p9mhaveqvm6t7vbl5lop2u3t2rp3tom"
                + " A\n"));
  }

  @Test
  void signaturesShouldBeThereAndValid() throws IOException {
    var signed =
        """
        @ RRSIG SOA 8 1 60 20270101000000 20250101000000 1 example. AAAA
        @ RRSIG NS 8 1 60 20251231235959 20250101000000 1 example. AAAA
        ns RRSIG A 8 2 60 20270101000000 20260101000001 1 example. AAAA
        a TXT unsigned
        a RRSIG MX 8 2 60 20270101000000 20250101000000 1 example. AAAA
        sub NS elsewhere.
        """;
    assertEquals(
        List.of(
            "zone:5: warning: example.: expired signatures: 1 found in the zone,"
                + " starting with the NS RRset at this name (re-sign the zone)",
            "zone:7: warning: ns.example.: signatures that are not yet valid: 1"
                + " found in the zone, starting with the A RRset at this name"
                + " (check the clocks of this machine and of the signer)",
            "zone:8: warning: a.example.: unsigned RRsets in a signed zone: 1 found in the"
                + " zone, starting with the TXT RRset at this name (re-sign the zone)",
            "zone:9: warning: a.example.: signatures for RRsets that do not exist: 1 found"
                + " in the zone, starting with the RRSIG RRset at this name (re-sign the zone)"),
        problems(APEX + signed));
  }

  @Test
  void aCompleteNsecChainCausesNoWarning() throws IOException {
    assertEquals(
        List.of(),
        problems(
            APEX
                + """
                @ NSEC a.ENT NS SOA NSEC
                a.ent A 192.0.2.1
                a.ent NSEC ns A NSEC
                ns NSEC sub A NSEC
                sub NS ns.sub
                sub NSEC example. NS NSEC
                ns.sub A 192.0.2.1
                """));
  }

  @Test
  void aGapInTheNsecChainIsWarnedOf() throws IOException {
    assertEquals(
        List.of(
            "zone:7: warning: ns.example.: NSEC or NSEC3 records with a"
                + " wrong next owner name: 2 found in the zone, starting with"
                + " the NSEC RRset at this name (re-sign the zone)",
            "zone:8: warning: b.example.: names that are missing from the NSEC chain: 1"
                + " found in the zone, starting with the A RRset at this name (re-sign the zone)"),
        problems(
            APEX
                + """
                @ NSEC a NS SOA NSEC
                a NSEC ns NSEC
                ns NSEC removed A NSEC
                b A 192.0.2.1
                z NSEC a NSEC
                """));
  }

  @Test
  void aGapInTheNsec3ChainWarnsButASecondChainDoesNot() throws IOException {
    var first = "0p9mhaveqvm6t7vbl5lop2u3t2rp3tom";
    var second = "2t7b4g4vsa5smi47k61mv5bv1a22bojr";
    var chain =
        APEX
            + "@ NSEC3PARAM 1 0 0 -\n"
            + (first + " NSEC3 1 0 0 - " + second.toUpperCase(Locale.ROOT) + " A\n")
            + (second + " NSEC3 1 0 0 - " + first + " NS\n")
            + "1111111111111111111111111111111j NSEC3 1 0 0 ab 1111111111111111111111111111111j\n";
    assertEquals(List.of(), problems(chain));
    assertEquals(
        List.of(
            "zone:6: warning: 0p9mhaveqvm6t7vbl5lop2u3t2rp3tom.example.: NSEC or"
                + " NSEC3 records with a wrong next owner name: 1 found in the zone,"
                + " starting with the NSEC3 RRset at this name (re-sign the zone)"),
        problems(chain + "1000000000000000000000000000000j NSEC3 1 0 0 - " + second + "\n"));
  }

  @Test
  void findingsInAnIncludedFileNameThatFile() throws IOException {
    Files.writeString(directory.resolve("inner"), "\na CNAME b\n");
    assertTrue(
        problems(APEX + "a TXT x\n$INCLUDE inner\n").getFirst().startsWith("inner:2: error: "));
  }

  @Test
  void errorsInTheTextAreReportedWithoutFollowingOnes() throws IOException {
    assertEquals(
        List.of("zone:1: error: expected refresh, found 'x'"),
        problems("@ 60 SOA ns.x. h 1 x 1 1 1\n"));
  }

  @Test
  void anRrsetThatFitsIntoNoMessageIsRefused() throws IOException {
    var text = new StringBuilder(APEX);
    for (int i = 0; i < 50_000; i++) {
      text.append("a A 10.0.").append(i / 256).append('.').append(i % 256).append('\n');
    }
    var problems = problems(text.toString());
    assertEquals(
        List.of(
            "zone: error: a.example.: the A RRset does not fit into a DNS message, or the"
                + " name has more than 255 record types (distribute the records over several names)"),
        problems);
  }

  @Test
  void manyCopiesOfManyRecordsAreDroppedInTime() throws IOException {
    var text = new StringBuilder(APEX);
    for (int i = 0; i < 200_000; i++) {
      text.append("a A 10.0.0.").append(i / 1000).append('\n');
    }
    assertEquals(
        List.of(
            "zone: warning: the zone has 199799 more duplicate"
                + " records; each record is served only once",
            "zone:6: warning: a.example.: duplicate record A 10.0.0.0 is served only once",
            "zone:5: warning: a.example.: the name has more than 100 records of one type;"
                + " secondary servers that run BIND reject a zone with such records by default"
                + " (raise max-records-per-type on those servers)"),
        problems(text.toString()));
  }

  @Test
  void anEditThatMakesItsNameInvalidIsRefused() throws IOException {
    var hasher = new NameHash(1);
    var store = new ZoneStore(hasher, new ZoneChecks(hasher));
    var zone = load(APEX + "a CNAME ns\n").version().orElseThrow();
    assertEquals(new Commit.Done(), store.commit(List.of(new ZoneChange.Replace(zone))));
    var origin = DomainName.parse("example.");
    var name = DomainName.parse("a.example.");
    var address = new RRsetEdit(name, RrType.A, 60, List.of(new byte[4]));
    assertEquals(
        refused(
            origin,
            EditError.at(
                    name,
                    RrType.CNAME,
                    "a CNAME record cannot coexist with other records at the same name: A")
                .withAdvice("remove either the CNAME or the other records; see RFC 1034 §3.6.2")),
        store.commit(List.of(new ZoneChange.Edit(ZoneId.of(origin), List.of(address)))));
    var withoutCname = List.of(address, RRsetEdit.delete(name, RrType.CNAME));
    assertEquals(
        new Commit.Done(),
        store.commit(List.of(new ZoneChange.Edit(ZoneId.of(origin), withoutCname))));
    var withoutNs = List.of(RRsetEdit.delete(origin, RrType.NS));
    assertEquals(
        refused(
            origin,
            EditError.at(origin, 0, "the zone has no NS records at its apex")
                .withAdvice(
                    "add an NS record for each name server of the zone (RFC 1035 §5.2); an import can also use the name servers of swarmctl zone defaults --ns NAME")),
        store.commit(List.of(new ZoneChange.Edit(ZoneId.of(origin), withoutNs))));
  }

  private static Commit refused(DomainName origin, EditError error) {
    return new Commit.Refused(new Refusal(Refusal.Kind.INVALID, ZoneId.of(origin), List.of(error)));
  }
}
