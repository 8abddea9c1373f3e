package io.swarmdns.zone.answer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.zone.store.ZoneChange;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Message;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// Tests how far CNAME and DNAME chains are followed, and which additional records accompany SVCB
/// and HTTPS records.
final class AliasTest {
  private static final String APEX = "@ SOA ns h 1 3600 600 86400 300\n@ NS ns\nns A 192.0.2.1\n";

  @Test
  void aDnameIsFollowedAsOftenAsAnAnswerLeadsToIt() {
    var fixture =
        new AnswerFixture(
            "t.", APEX + "corp DNAME hq\nwww.hq CNAME web.corp\nweb.hq A 192.0.2.2\n");
    assertEquals(
        "NOERROR aa | corp.t. DNAME hq.t.; www.corp.t. CNAME www.hq.t.; www.hq.t. CNAME web.corp.t.;"
            + " web.corp.t. CNAME web.hq.t.; web.hq.t. A 192.0.2.2; | |",
        fixture.query("www.corp.t.", Type.A));
  }

  @Test
  void aDnameThatPointsToAnAncestorIsAppliedRepeatedly() {
    var fixture = new AnswerFixture("t.", APEX + "a DNAME @\nwww A 192.0.2.2\n");
    assertEquals(
        "NOERROR aa | a.t. DNAME t.; www.a.a.t. CNAME www.a.t.; www.a.t. CNAME www.t.;"
            + " www.t. A 192.0.2.2; | |",
        fixture.query("www.a.a.t.", Type.A));
    assertEquals(
        "NXDOMAIN aa | a.t. DNAME t.; no.a.a.t. CNAME no.a.t.; no.a.t. CNAME no.t.; | t. SOA; |",
        fixture.query("no.a.a.t.", Type.A));

    var tooLong = fixture.query("www." + "a.".repeat(100) + "t.", Type.A, false, 65_535);
    assertEquals(1 + ZoneAnswer.CHAIN_MAX + 1, answer(tooLong.orElseThrow()).size());
  }

  @Test
  void aRepeatedDnameIsSignedOnce() {
    var fixture =
        new AnswerFixture("t.", SignedZone.nsec("t.", APEX + "a DNAME @\nwww A 192.0.2.2\n"));
    assertEquals(
        List.of(
            "a.t. DNAME",
            "a.t. RRSIG",
            "www.a.a.t. CNAME",
            "www.a.t. CNAME",
            "www.t. A",
            "www.t. RRSIG"),
        answer(fixture.query("www.a.a.t.", Type.A, true, 65_535).orElseThrow()));
  }

  @Test
  void aDnameThatPointsBelowItselfEndsTheAnswer() {
    var fixture = new AnswerFixture("t.", APEX + "a DNAME x.a\n");
    assertEquals(
        "NOERROR aa | a.t. DNAME x.a.t.; w.a.t. CNAME w.x.a.t.; | |",
        fixture.query("w.a.t.", Type.A));
  }

  /// With NSEC3, a proof that the name has no NSEC record would list the name's CNAME record, so
  /// the CNAME is followed instead.
  @Test
  void anNsecQueryFollowsACnameWithoutNsecRecords() {
    var fixture = new AnswerFixture("t.", APEX + "w CNAME web.other.\n");
    assertEquals("NOERROR aa | w.t. CNAME web.other.; | |", fixture.query("w.t.", Type.NSEC));
  }

  @Test
  void aServiceThatTargetsItsOwnerAddsItsAddresses() {
    var fixture =
        new AnswerFixture(
            "t.", APEX + "www A 192.0.2.2\nwww HTTPS 1 . alpn=h2\nno A 192.0.2.3\nno HTTPS 0 .\n");
    assertEquals(
        "NOERROR aa | www.t. HTTPS 1 . alpn=h2; | | www.t. A 192.0.2.2;",
        fixture.query("www.t.", Type.HTTPS));
    assertEquals("NOERROR aa | no.t. HTTPS 0 .; | |", fixture.query("no.t.", Type.HTTPS));
  }

  private static ResponderFixture twoZones(boolean leavesZone) {
    var settings =
        new ResponderSettings(1232, new byte[0], "", "", false, 100, null, null, leavesZone);
    var fixture =
        new ResponderFixture(settings, "a.", APEX + "www CNAME web.b.\ngone CNAME no.b.\n");
    var other = AnswerFixture.build("b.", APEX + "web A 192.0.2.7\n");
    fixture.store.commit(List.of(new ZoneChange.Replace(other)));
    return fixture;
  }

  private static List<String> answer(Message message) {
    return message.getSection(Section.ANSWER).stream()
        .map((Record record) -> record.getName() + " " + Type.string(record.getType()))
        .toList();
  }

  @Test
  void aCnameIsFollowedIntoAnotherZoneIfEnabled() {
    try (var fixture = twoZones(true)) {
      var found = fixture.send(ResponderFixture.query("www.a.", Type.A)).orElseThrow();
      assertEquals(List.of("www.a. CNAME", "web.b. A"), answer(found));
      var gone = fixture.send(ResponderFixture.query("gone.a.", Type.A)).orElseThrow();
      assertEquals(Rcode.NXDOMAIN, gone.getRcode());
      assertEquals("b.", gone.getSection(Section.AUTHORITY).getFirst().getName().toString());
      var signed =
          ResponderFixture.withOpt(
              ResponderFixture.message("www.a.", Type.A),
              new OPTRecord(1232, 0, 0, ExtendedFlags.DO));
      assertEquals(List.of("www.a. CNAME"), answer(fixture.send(signed).orElseThrow()));
    }
    try (var fixture = twoZones(false)) {
      var found = fixture.send(ResponderFixture.query("www.a.", Type.A)).orElseThrow();
      assertEquals(List.of("www.a. CNAME"), answer(found));
    }
  }

  @Test
  void aServiceAliasAddsTheRecordsOfItsTarget() {
    var fixture =
        new AnswerFixture("t.", APEX + "@ HTTPS 0 www\nwww A 192.0.2.2\nwww HTTPS 1 . alpn=h2\n");
    assertEquals(
        "NOERROR aa | t. HTTPS 0 www.t.; | | www.t. HTTPS 1 . alpn=h2; www.t. A 192.0.2.2;",
        fixture.query("t.", Type.HTTPS));
  }

  @Test
  void aCnameIsFollowedIntoAChildZoneIfEnabled() {
    try (var fixture = twoZones(true)) {
      fixture.store.commit(
          List.of(
              new ZoneChange.Replace(
                  AnswerFixture.build("a.", APEX + "lab NS ns\nwww CNAME ns.lab\n")),
              new ZoneChange.Replace(AnswerFixture.build("lab.a.", APEX))));
      assertEquals(
          List.of("www.a. CNAME", "ns.lab.a. A"),
          answer(fixture.send(ResponderFixture.query("www.a.", Type.A)).orElseThrow()));
    }
  }
}
