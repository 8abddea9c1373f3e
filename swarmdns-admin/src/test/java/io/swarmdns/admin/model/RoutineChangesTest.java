package io.swarmdns.admin.model;

import static io.swarmdns.admin.model.SettingsFilesFixture.assertMentions;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.peer.channel.Caller;
import io.swarmdns.proto.ReadZoneRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class RoutineChangesTest {
  private static GuardedCompany company;

  @BeforeAll
  static void start(@TempDir Path home) throws Exception {
    company = new GuardedCompany(home);
  }

  @AfterAll
  static void stop() throws IOException {
    company.close();
  }

  /// Clients query the written records between the steps of a row.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          external-dns | add new A 192.0.2.2 & add a-new TXT owner
          external-dns | set app1 A 192.0.2.2 & set a-app1 TXT owner
          external-dns | delete app2 A & delete a-app2 TXT
          external-dns | delete app3 A & delete a-app3 TXT & add app3 CNAME lb.example. & add cname-app3 TXT owner
          external-dns | add pr# A 192.0.2.2 & add a-pr# TXT owner > delete pr# A & delete a-pr# TXT
          external-dns | add api.eu.wild A 192.0.2.2 & add k8s.a-api.wild TXT owner
          terraform    | delete app4 A > set app4 A 192.0.2.3
          terraform    | delete child# NS > set child# NS ns.new.example. > delete child# NS > set child# NS ns.hoster.example.
          terraform    | set s1._domainkey.news.wild TXT key
          kea          | add pc# A 192.0.2.4 > delete pc# A
          kea          | delete laptop A
          certbot      | add _acme-challenge TXT one > add _acme-challenge TXT two > delete _acme-challenge TXT
          certbot      | add _acme-challenge.h#.wild TXT token > delete _acme-challenge.h#.wild TXT
          certbot      | add shop.dv TXT token > delete shop.dv TXT
          certbot      | add h#.dv TXT LoqXcYV8q5ONbJQxbmR7SCTNo3tiAXDfowyjxAjEuX0 > delete h#.dv TXT
          lego         | set _acme-challenge.www TXT token > delete _acme-challenge.www TXT
          lego         | set shop.dv TXT token > delete shop.dv TXT
          person       | set @ TXT "v=spf1 mx -all" & delete sender A
          person       | add broken MX 20 mx.b.test.
          person       | set @ TXT "v=spf1 mx include:outside.example -all" > add @ TXT verification
          person       | set _dmarc TXT "v=DMARC1; rua=mailto:reports@a.test"
          person       | delete old CNAME & delete idle A
          person       | add api.us.wild A 192.0.2.2
          """)
  void noStepIsRefused(String client, String steps) throws Exception {
    for (var change : steps.split(" > ", -1)) {
      if (List.of("external-dns", "kea", "certbot").contains(client)) {
        assertEquals("NOERROR", company.update(client, change), change);
      } else {
        var outcome =
            company.patch(
                client.equals("person") ? new Caller.LocalOwner() : new Caller.KeyHolder(client),
                change);
        assertTrue(outcome.hasCommitted(), outcome::toString);
      }
      company.use(change);
    }
  }

  @Test
  void correctZonesPassTheirCheck() throws Exception {
    var reverse = ZoneOperations.apex(1) + "1 CNAME 1.0-63\n2 CNAME 2.0-63\n1.0-63 PTR www.a.test.";
    company.ctl(0, "zone import 2.0.192.in-addr.arpa --yes " + company.file(reverse));
    company.ctl(0, "zone check 2.0.192.in-addr.arpa");
    var parent =
        ZoneOperations.apex(1)
            + "@ TXT \"v=spf1 -all redirect=gone.c.test\"\n"
            + "moving NS ns.provider.example.\nmoving DS 4240 13 2 "
            + "AB".repeat(32);
    company.ctl(0, "zone import c.test --yes " + company.file(parent));
    company.ctl(0, "zone create moving.c.test --ns ns.example. --override outage");
    assertMentions(company.ctl(0, "zone check c.test"), "no DS record matches");
  }

  @Test
  void aRecentAdditionCanBeRemovedByAnyCommand() throws Exception {
    company.ctl(0, "record add a.test mistake A 192.0.2.9");
    company.query("mistake", "A");
    company.ctl(0, "record delete a.test mistake A --dry-run");
    company.ctl(0, "zone undo a.test --dry-run");
    assertEquals("NOERROR", company.update("", "delete mistake A"));
  }

  @Test
  void aChangeThatTheGuardCannotJudgeGetsAWarning() throws Exception {
    assertMentions(
        company.ctl(0, "record add a.test shop.wild TXT token"),
        "no longer matches *.wild.a.test.");
    company.ctl(0, "grant transfer a.test --from 192.0.2.53");
    assertMentions(
        company.ctl(0, "record delete a.test six AAAA"),
        "may have missed a use: zone transfers are configured");
    company.ctl(0, "zone undo a.test --yes");
    company.ctl(0, "record delete a.test shop.wild TXT");
  }

  @Test
  void deletingAllUnusedRecordsChangesNoAnswerAndAddsNoError(@TempDir Path home) throws Exception {
    try (var fresh = new GuardedCompany(home)) {
      assertEquals(
          "NOERROR",
          fresh.update(
              "", "set shop CNAME green & delete laptop A & add laptop CNAME cdn.example."));
      var unused = new TreeSet<String>();
      var request =
          ReadZoneRequest.newBuilder().setOrigin(GuardedCompany.ZONE).setUnused("1d").build();
      fresh
          .cluster
          .holder()
          .node
          .admin()
          .readZone(request)
          .forEachRemaining(piece ->
              piece
                  .getRrsetsList()
                  .forEach(rrset ->
                      unused.add(
                          "delete "
                              + rrset.getOwner().replaceAll("\\d+", "#")
                              + " "
                              + rrset.getType())));
      assertEquals(
          Set.of(
              "delete a-app#.a.test. TXT",
              "delete six.a.test. AAAA",
              "delete idle.a.test. A",
              "delete old.a.test. CNAME"),
          unused);
      var answers = fresh.queryUsualNames();
      assertEquals("NOERROR", fresh.update("", String.join(" & ", unused)));
      assertEquals(answers, fresh.queryUsualNames());
      assertMentions(fresh.ctl(1, "zone check"), "errors: 1,");
      fresh.ctl(0, "pool force main main.a.test. down");
      fresh.cluster.settle("");
      assertMentions(fresh.query("site", "A"), "spare.a.test.");
      assertMentions(fresh.query("spare", "A"), "192.0.2.1");
    }
  }

  @Test
  void aNewErrorInAnotherZoneIsOnlyAWarning() throws Exception {
    company.command.expect(0, "record", "add", "a.test", "_out", "TXT", "\"v=spf1 -all\"");
    company.command.expect(
        0,
        "record",
        "add",
        "b.test",
        "mx",
        "TXT",
        "\"v=spf1 a a a a a a a a a include:_out.a.test -all\"");
    company.query("mx.b.test.", "TXT");
    assertMentions(
        company.command.expect(
            0, "record", "set", "a.test", "_out", "TXT", "\"v=spf1 a:www.a.test -all\""),
        "mx.b.test. TXT breaks");
  }

  /// A restored node has no statistics, so its observation starts again, as in a new cluster.
  @Test
  void theGuardWarnsAboutAShortObservationAKillAndAClockStep(@TempDir Path home) throws Exception {
    try (var fresh = new GuardedCompany(home)) {
      assertMentions(
          fresh.ctl(0, "record delete a.test a-app1 TXT"), "queries have been observed only since");
      // A restart of the model keeps the statistics, but not the mark of a clean stop.
      fresh.cluster.restart("n2");
      assertMentions(
          fresh.ctl(0, "record delete a.test a-app2 TXT"), "the observation at node n2 has a gap");
      var leader = fresh.cluster.node("n1").node;
      leader.clockAheadMillis.addAndGet(Duration.ofDays(8).toMillis());
      leader.context.nodeInfo().statistics().collectSamples();
      assertMentions(
          fresh.ctl(0, "record delete a.test laptop A"), "the observation at node n1 has a gap");
    }
  }
}
