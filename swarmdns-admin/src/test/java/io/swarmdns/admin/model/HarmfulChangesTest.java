package io.swarmdns.admin.model;

import static io.swarmdns.admin.model.SettingsFilesFixture.assertMentions;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.peer.channel.Caller;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.Type;

@Tag("slow")
class HarmfulChangesTest {
  private static GuardedCompany company;

  @BeforeAll
  static void start(@TempDir Path home) throws Exception {
    company = new GuardedCompany(home);
  }

  @AfterAll
  static void stop() throws IOException {
    company.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          delete www A                                  | becomes NXDOMAIN
          delete team NS                                | needed by zone team.a.test.
          delete spare A                                | needed by site.a.test. STEER
          delete sender A                               | needed by a.test. TXT
          delete mx2 A                                  | needed by b.test. MX
          delete *.relay A                              | needed by b.test. MX
          add eu.relay TXT token                        | needed by b.test. MX
          delete _spf A                                 | needed by _spf.a.test. TXT
          set _spf TXT "v=spf1 a a a a a a a a -all"    | more than 10 DNS lookups
          set @ TXT verification                        | loses its SPF record
          set shop CNAME b.test.                        | has no A or AAAA
          delete deep NS                                | needed by zone x.deep.a.test.
          delete mx.site2 A                             | needed by news.a.test. MX
          delete allowed A                              | needed by news.a.test. TXT
          delete why TXT                                | needed by news.a.test. TXT
          delete voice A                                | needed by _sip._udp.a.test. SRV
          set shop CNAME six                            | becomes NODATA
          delete shop CNAME & add shop AAAA 2001:db8::2 | becomes NODATA
          set shop CNAME six.b.test.                    | has no A record
          set @ MX 0 .                                  | service does not exist
          set _dmarc.news CNAME www                     | loses its DMARC record
          set policy TXT verification                   | loses its DMARC record
          add *.test A 192.0.2.1 & set shop CNAME www.a.test.a.test. | name twice
          delete ns1 A                                  | needed by a.test. NS
          delete *.wild A                               | becomes NXDOMAIN
          delete _acme-challenge.shop CNAME             | becomes NXDOMAIN
          add lab NS ns.hoster.example.                 | hidden by a delegation
          set child# NS ns.hoster.example.a.test.       | and 35 more
          set shop CNAME cdn.example.a.test.            | becomes NXDOMAIN
          set shop CNAME typo.b.test.                   | does not exist
          set @ MX 10 typo.b.test.                      | does not exist
          set @ MX 10 b.test.                           | has no A or AAAA
          set _sip._tcp SRV 1 1 5060 typo.a.test.       | does not exist
          set @ TXT "v=spf1 inlcude:b.test -all"        | invalid term
          add @ TXT "v=spf1 a -all"                     | more than one SPF
          set @ TXT "v=spf1 include:a.test -all"        | loop
          set @ TXT "v=spf1 include:spf.b.test -all"    | more than 10 DNS lookups
          set @ TXT "v=spf1 include:mx.b.test -all"     | has 0 SPF records
          set _dmarc TXT "v=DMARC1; p=rejcet"           | invalid or repeated tag
          delete a-app# TXT & delete app# A             | more than 30 %
          add team DS 4240 13 2 ABABABABABABABABABABABABABABABABABABABABABABABABABABABABABABABAB | no DS record matches
          """)
  void everyEntryPointRefuses(String change, String reason) throws Exception {
    var file = company.changedFile(change);
    assertMentions(company.ctl(3, "zone import a.test --dry-run " + file), reason);
    assertMentions(company.ctl(3, "zone import a.test --yes " + file), reason);
    assertMentions(company.patch(new Caller.LocalOwner(), change).getRefused().toString(), reason);
    assertEquals("REFUSED", company.update("", change));
  }

  @Test
  void aViewsNewZoneCannotHideQueriedNames() throws Exception {
    assertMentions(
        company.ctl(3, "zone create a.test --view office --ns ns.example."), "guard in-use");
  }

  @Test
  void aNewOverlayCannotHideQueriedNames() throws Exception {
    var file =
        company.file("; swarmdns: view office differences\n; swarmdns: hidden laptop.a.test. A");
    for (var option : List.of("--dry-run", "--yes")) {
      assertMentions(
          company.ctl(3, "zone import a.test --view office " + option + " " + file),
          "laptop.a.test. A becomes NXDOMAIN");
    }
  }

  @Test
  void theRefusalOfANewZoneRevealsNothingOfAHiddenParent() throws Exception {
    company.ctl(0, "api-key create lab --zone lab.a.test");
    company.command.caller = new Caller.KeyHolder("lab");
    try {
      for (var option : List.of(" --dry-run", "")) {
        var refusal = company.ctl(3, "zone create lab.a.test --ns ns.example." + option);
        assertMentions(refusal, "a zone that you cannot read");
        assertFalse(refusal.contains("host.lab"), refusal);
      }
    } finally {
      company.command.caller = new Caller.LocalOwner();
    }
  }

  @Test
  void neitherReplacingNorRetryingCompletesAWipe(@TempDir Path home) throws Exception {
    try (var fresh = new GuardedCompany(home)) {
      Predicate<String> passes =
          change -> fresh.patch(new Caller.KeyHolder("terraform"), change).hasCommitted();
      assertTrue(
          passes.test(
              "delete app# A & delete a-app# TXT & add app# CNAME lb.example. & add cname-app# TXT owner"));
      assertFalse(passes.test("delete app# CNAME & delete cname-app# TXT"));
      // This batch alone is within the limit.
      for (int retry = 0; retry < 3; retry++) {
        fresh.advance(Duration.ofMinutes(6));
        assertFalse(passes.test("delete app# CNAME"));
      }
      fresh.advance(Duration.ofMinutes(2));
      assertTrue(passes.test("delete app1 CNAME"));
      fresh.advance(Duration.ofMinutes(9));
      assertTrue(passes.test("delete cname-app# TXT"));
    }
  }

  /// The index of a large zone is updated from the zone's history.
  @Test
  void theReferencesOfALargeZoneFollowItsChanges(@TempDir Path home) throws Exception {
    try (var fresh = new GuardedCompany(home)) {
      var padding = IntStream.range(0, 600).mapToObj("p%d CNAME lb.example.\n"::formatted);
      var text = ZoneOperations.apex(1) + padding.collect(Collectors.joining());
      fresh.ctl(0, "zone import c.test --group 0 --yes " + fresh.file(text));
      fresh.ctl(0, "zone set c.test --protect");
      fresh.ctl(0, "record add c.test host A 192.0.2.1");
      fresh.ctl(0, "record delete a.test green A --dry-run");
      fresh.ctl(0, "record add c.test @ MX 10 green.a.test.");
      fresh.command.expect(0, "record", "add", "c.test", "@", "TXT", "\"v=spf1 a:host.c.test\"");
      fresh.query("c.test.", "TXT");
      fresh.query("c.test.", "MX");
      assertMentions(fresh.ctl(3, "record delete a.test green A"), "needed by c.test. MX");
      assertMentions(fresh.ctl(3, "record delete c.test host A"), "needed by c.test. TXT");
      fresh.ctl(0, "record set c.test @ MX 10 mx.example.");
      fresh.command.expect(0, "record", "set", "c.test", "@", "TXT", "\"v=spf1 -all\"");
      fresh.ctl(0, "record delete a.test green A");
      fresh.ctl(0, "record delete c.test host A");
    }
  }

  @Test
  void aRefusalNamesNoRecordThatTheCallerCannotRead() {
    assertMentions(
        company.patch(new Caller.KeyHolder("lego"), "delete mx2 A").getRefused().toString(),
        "needed by another record");
  }

  @Test
  void theBatchAfterARefusedWipeCannotDeleteOwnershipRecords() throws Exception {
    assertEquals("REFUSED", company.update("external-dns", "delete app# A & delete child# NS"));
    assertEquals("REFUSED", company.update("external-dns", "delete a-app39 TXT"));
    Poll.until(
        "the refusal is stored",
        () ->
            company
                .cluster
                .settings()
                .get(Kind.GUARD_REFUSAL, "a.test. mass-deletion")
                .filter(alert -> alert.getGuardEvent().getAuthor().contains("external-dns"))
                .isPresent());
    company.cluster.log(0).elect("n2");
    assertEquals("REFUSED", company.update("external-dns", "delete a-app39 TXT"));
    company.cluster.log(0).elect("n1");
  }

  @Test
  void overlaysLaterChangesAndHiddenZonesCount(@TempDir Path home) throws Exception {
    try (var fresh = new GuardedCompany(home)) {
      fresh.ctl(0, "record add a.test new A 192.0.2.9");
      int serial;
      try (var zone = fresh.cluster.lease(GuardedCompany.ZONE)) {
        serial = zone.get().serial();
      }
      fresh.ctl(0, "record set a.test shop CNAME new");
      assertMentions(
          fresh.ctl(3, "zone undo a.test --yes " + serial), "needed by shop.a.test. CNAME");
      assertMentions(
          fresh.ctl(3, "record set a.test laptop ALIAS b.test. --replace"), "has no A or AAAA");

      fresh.ctl(0, "zone create a.test --view office --overlay");
      fresh.command.expect(
          0, "record", "add", "a.test..office", "payroll", "TXT", "\"v=spf1 a:green.a.test -all\"");
      for (var node : fresh.cluster.nodes()) {
        node.query("payroll.a.test.", Type.TXT, Model.Client.STAFF);
      }
      fresh.ctl(0, "api-key create other --level owner");
      fresh.command.caller = new Caller.KeyHolder("other");
      assertMentions(
          fresh.ctl(3, "record delete a.test green A"),
          "needed by payroll.a.test. TXT in zone a.test..office");
      Poll.until(
          "the refusal is stored", () -> fresh.ctl(0, "zone show a.test").contains("payroll"));
      fresh.command.caller = new Caller.KeyHolder("lego");
      assertFalse(fresh.ctl(0, "zone show a.test").contains("payroll"));
    }
  }

  @Test
  void aNewChildZoneIsJudgedByALeaderThatLacksTheParent() throws Exception {
    company.ctl(0, "zone set b.test --protect");
    company.query("mx.b.test.", "A");
    assertMentions(
        company.ctl(3, "zone create mx.b.test --group 0 --ns ns.example."),
        "mx.b.test. A becomes NODATA");
    assertMentions(
        company.ctl(
            3, "zone import mx.b.test --group 0 --dry-run " + company.file(ZoneOperations.apex(1))),
        "guard in-use");
    company.ctl(0, "zone create new.b.test --group 0 --ns ns.example.");
  }

  @Test
  void aPoolWithAMissingHostCannotReplaceAnAnswer() throws Exception {
    company.ctl(0, "steering create faulty --default main,typo");
    assertMentions(
        company.ctl(3, "record set a.test site STEER faulty"), "typo.a.test. does not exist");
    assertMentions(
        company.ctl(3, "zone import a.test --yes " + company.changedFile("set site STEER faulty")),
        "typo.a.test. does not exist");
  }

  @Test
  void theEndOfAChainOfIncludesIsFoundAmongManyIncluders(@TempDir Path home) throws Exception {
    try (var fresh = new GuardedCompany(home)) {
      var includer = "add %s TXT \"v=spf1 include:_base.a.test -all\"";
      for (var change :
          List.of(
              "add _base TXT \"v=spf1 -all\"",
              includer.formatted("x#"),
              includer.formatted("y#"),
              includer.formatted("z#"),
              "add list TXT \"v=spf1 a a a a a a a a include:z39.a.test -all\"")) {
        assertEquals("NOERROR", fresh.update("", change));
      }
      fresh.query("list", "TXT");
      assertEquals("REFUSED", fresh.update("", "set _base TXT \"v=spf1 a:www.a.test -all\""));
    }
  }
}
