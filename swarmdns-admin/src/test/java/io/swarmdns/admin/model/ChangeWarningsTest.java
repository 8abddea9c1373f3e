package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.swarmdns.peer.channel.Caller;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A change warns about the findings that it adds, in zones without guards or queries.
@Tag("slow")
class ChangeWarningsTest extends SettingsFilesFixture {
  @BeforeEach
  void load() throws Exception {
    zone(
        "a.test",
        """
        $TTL 60
        www A 192.0.2.1
        mail A 192.0.2.2
        wiki CNAME www
        old CNAME gone
        lab NS ns.lab
        ns.lab A 192.0.2.3
        svc HTTPS 1 wiki ipv4hint=192.0.2.1
        """);
    zone("b.test", "@ 60 MX 10 mail.a.test.");
    ctl(0, "zone import ~/dns/a.test.zone --group 0");
    ctl(0, "zone import ~/dns/b.test.zone --group " + ModelCluster.LAST_GROUP);
  }

  private static List<String> warnings(String output) {
    return output.lines().filter(line -> line.contains("warning: ")).toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          record add a.test help CNAME ww            | 1 | the target ww.a.test. does not exist
          record set b.test @ MX 10 mial.a.test.     | 1 | the target mial.a.test. does not exist
          record delete a.test mail A                | 1 | the target mail.a.test. does not exist
          record delete a.test ns.lab A              | 1 | the name server ns.lab.a.test. has no glue record
          record set a.test www A 192.0.2.9          | 0 | the ipv4hint differs from the A records of the target wiki.a.test.
          record add a.test www HTTPS 1 . ipv6hint=2001:db8::1 | 0 | the ipv6hint differs from the AAAA records of the target www.a.test.
          zone create mail.a.test --ns ns.example. --override outage | 1 | the target mail.a.test. has no A or AAAA record
          """)
  void thePreviewTheCommitAndTheCheckAgree(String change, int checkCode, String finding)
      throws Exception {
    ctl(0, "record delete a.test old CNAME");
    var preview = warnings(ctl(0, change + " --dry-run"));
    assertEquals(1, preview.size(), preview::toString);
    assertMentions(preview.getFirst(), finding);
    assertEquals(preview.getFirst(), warnings(ctl(3, change + " --strict")).getFirst());
    assertEquals(preview, warnings(ctl(0, change)));
    assertMentions(ctl(checkCode, "zone check"), finding);
  }

  @Test
  void anExistingFindingIsNotRepeated() throws Exception {
    ctl(0, "record set a.test old CNAME gone --ttl 120 --strict");
    ctl(0, "record add a.test new A 192.0.2.4 --strict");
  }

  @Test
  void aDelegationWithAServerThatNeedsNoGlueOnlyGetsAWarning() throws Exception {
    ctl(0, "record delete a.test old CNAME");
    ctl(0, "record add a.test lab NS ns.example.");
    assertMentions(ctl(0, "record delete a.test ns.lab A"), "has no glue record");
    ctl(0, "zone check a.test");
  }

  @Test
  void aSteeredTargetHasNoFixedAddressesToCompareWithAHint() throws Exception {
    ctl(0, "pool create web --target 192.0.2.8");
    ctl(0, "record set a.test www POOL web --replace --strict");
    assertFalse(ctl(1, "zone check a.test").contains("ipv4hint"));
  }

  @Test
  void aRemarkSaysThatOnlySomeRecordsOfAnotherZoneAreListed() throws Exception {
    var aliases = IntStream.range(0, 11).mapToObj("alias%d 60 CNAME mail.a.test.\n"::formatted);
    var file = home.resolve("many.zone");
    Files.writeString(file, ZoneOperations.apex(1) + aliases.collect(Collectors.joining()));
    ctl(0, "zone import many.test " + file + " --yes");
    assertMentions(
        ctl(0, "record delete a.test mail A"), "further records refer to mail.a.test.; list them");
  }

  @Test
  void anOverrideThatAPublicChildZoneHidesGetsAWarning() throws Exception {
    ctl(0, "view create office --from 10.0.0.0/8");
    ctl(0, "zone create a.test --view office --overlay");
    ctl(0, "zone create vpn.a.test --ns ns.example.");
    ctl(0, "record add a.test vpn NS ns.example. --strict");
    ctl(0, "record delete a.test vpn NS");
    assertMentions(
        ctl(3, "record add a.test..office vpn A 10.0.0.1 --strict"),
        "are not served, because the public zone vpn.a.test. answers instead");
  }

  @Test
  void noWarningRevealsAHiddenZone() throws Exception {
    ctl(0, "zone create corp.a.test --private --ns ns.example.");
    ctl(0, "record add corp.a.test db A 10.0.0.1");
    ctl(0, "record add corp.a.test relay MX 10 mail.a.test.");
    assertMentions(
        ctl(0, "record set a.test wiki CNAME db.corp.a.test. --dry-run"),
        "does not exist outside the private zone corp.a.test.");
    assertMentions(ctl(0, "record delete a.test mail A --dry-run"), "warning: relay.corp.a.test.");

    ctl(0, "api-key create team --zone a.test");
    command.caller = new Caller.KeyHolder("team");
    var hidden = warnings(ctl(0, "record set a.test wiki CNAME db.corp.a.test."));
    var missing = warnings(ctl(0, "record set a.test wiki CNAME db.none.a.test."));
    assertEquals(missing.toString().replace("none", "corp"), hidden.toString());
    assertEquals(List.of(), warnings(ctl(0, "record delete a.test mail A")));
  }

  @Test
  void aNewPoolDoesNotRepeatAnOldFinding() throws Exception {
    zone("a.test", "* 60 A 192.0.2.2\n@ 60 MX 10 mail.example.org");
    ctl(0, "zone import a.test ~/dns/a.test.zone --yes");
    ctl(0, "pool create web --target 192.0.2.1");

    var reply = ctl(0, "record set a.test * POOL web --replace");

    assertFalse(reply.contains("MX target"), reply);
  }
}
