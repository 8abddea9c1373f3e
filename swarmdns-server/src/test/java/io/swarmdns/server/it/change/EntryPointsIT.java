package io.swarmdns.server.it.change;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.state.ChangeSources;
import io.swarmdns.server.it.ApiClient;
import io.swarmdns.server.it.Operator;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.testkit.time.Poll;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Tests that the command line, the web page's requests and the API behave alike. The clients use a
/// node that holds none of the zones.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // initialized by start()
class EntryPointsIT {
  private TestCluster cluster;
  private Operator cli;
  private ApiClient api;

  @BeforeAll
  void start(@TempDir Path home) throws Exception {
    cluster = new TestCluster();
    cluster.configure(ApiClient.CONFIGURATION);
    var holder = cluster.found("n1");
    new Operator(holder, home).run("group spread 1 --copies 1");
    var other = cluster.join(holder, "n2");
    cluster.awaitStable();
    cli = new Operator(other, home);
    api = ApiClient.of(cluster, other, "owner", "--level", "owner");
  }

  @AfterAll
  void stop() throws Exception {
    cluster.close();
  }

  private static Set<String> codes(String json) {
    return Pattern.compile("'code': ?'([^']*)'")
        .matcher(json)
        .results()
        .map(code -> code.group(1))
        .collect(Collectors.toSet());
  }

  private String records(String zone) throws Exception {
    return api.items("zones/" + zone + "/records?limit=2", "rrsets")
        .toString()
        .replaceAll("\"modified_seconds\":\"\\d+\"", "")
        .replace('"', '\'');
  }

  /// Does one job in cli.test and in web.test, for which ZONE stands, and compares the results.
  private void job(String command, String request, String... warnings) throws Exception {
    assertEquals(
        Set.of(warnings),
        codes(cli.run(command.replace("ZONE", "cli.test.") + " -o json")),
        command);
    var response = api.send(request.replace("ZONE", "web.test."));
    assertTrue(response.statusCode() < 300, response::body);
    assertEquals(Set.of(warnings), codes(response.body().replace('"', '\'')), response::body);
    assertEquals(
        records("cli.test.").replace("cli.test", "web.test"), records("web.test."), command);
  }

  /// Returns a request of the kind that draft.js builds.
  private static String draft(String... patches) {
    return Stream.of(patches)
        .collect(
            Collectors.joining(
                "},{'patch':",
                "POST changesets {'zones':[{'origin':'ZONE','operations':{'operations':[{'patch':",
                "}]}}]}"));
  }

  private static String patch(String mode, String owner, String type, String data) {
    return "{'records':'%s','rrset':{'owner':'%s','type':'%s','records':['%s']}}"
        .formatted(mode, owner, type, data);
  }

  private static String mxComments(String other) {
    return "{'rrset':{'owner':'ZONE','type':'MX'},'comments_by_record':[{'data':'20 gone.ZONE','comment':{'content':'old'}},{'data':'%s'}]}"
        .formatted(other);
  }

  @Test
  void dailyJobsStoreTheSameDataAndGiveTheSameWarnings() throws Exception {
    job(
        "zone create ZONE --ns ns1=192.0.2.1 --ns ns2",
        "POST changesets {'zones':[{'origin':'ZONE','create':{'skeleton':{'name_servers':[{'name':'ns1.ZONE','addresses':['192.0.2.1']},{'name':'ns2.ZONE'}]}}}]}",
        "record");
    job("record add ZONE ns2 A 192.0.2.2", draft(patch("EXTEND", "ns2.ZONE", "A", "192.0.2.2")));
    job("record add ZONE @ MX 10 ns1", draft(patch("EXTEND", "ZONE", "MX", "10 ns1.ZONE")));
    job(
        "record add ZONE @ MX 20 gone",
        draft(patch("EXTEND", "ZONE", "MX", "20 gone.ZONE")),
        "record");
    Operator.assertHas(
        api.expect(200, "GET zones/web.test./findings"),
        "'zone':'web.test.','data':'20 gone.web.test.'");
    job("record comment ZONE @ MX 20 gone old", draft(mxComments("10 ns1.ZONE")));
    api.expect(412, draft(mxComments("10 other.ZONE")).replace("ZONE", "web.test."));
    job(
        "record disable ZONE @ MX 20 gone",
        draft(
            patch("PRUNE", "ZONE", "MX", "20 gone.ZONE"),
            "{'records':'EXTEND','rrset':{'owner':'ZONE','type':'MX','ttl_seconds':3600,'disabled':['20 gone.ZONE']}}",
            mxComments("10 ns1.ZONE")));
    job("record add ZONE @ TXT v=spf1", draft(patch("EXTEND", "ZONE", "TXT", "\\'v=spf1\\'")));
    job(
        "record set ZONE @ TXT token",
        draft(
            patch("PRUNE", "ZONE", "TXT", "\\'v=spf1\\'"),
            patch("EXTEND", "ZONE", "TXT", "\\'token\\'")),
        "spf-removed");
    job(
        "record delete ZONE ns2 A 192.0.2.2",
        draft(patch("PRUNE", "ns2.ZONE", "A", "192.0.2.2")),
        "record");
    job("zone undo ZONE 8 --yes", "POST zones/ZONE/undo?serial=8");
    assertFalse(
        Operator.assertHas(records("cli.test."), "v=spf1").contains("192.0.2.2"),
        "the later change stays");
    // The warning concerns the missing newline.
    job(
        "zone import ZONE " + cli.file("ns2 60 A 192.0.2.3") + " --merge --yes",
        "PUT zones/ZONE/import?merge ns2 60 A 192.0.2.3",
        "record");
    job(
        "zone set ZONE --ttl 5m --contact dns@example.net",
        "POST zones/ZONE/fields {'ttl_seconds':300,'contact':'dns@example.net'}");
    assertFalse(
        Operator.assertHas(records("cli.test."), "dns.example.net.", "'old'", "'disabled':true")
            .contains("'ttl_seconds':3600"));
    job(
        "zone copy ZONE copy-ZONE --group 0 --wait live",
        "POST zones/ZONE/copy?to=copy-ZONE",
        "not-copied");
    assertEquals(
        records("copy-cli.test.").replace("cli.test", "web.test"), records("copy-web.test."));
    job(
        "grant update ZONE --from 192.0.2.0/24",
        "POST grants {'verbs':['UPDATE'],'zones':['ZONE'],'networks':['192.0.2.0/24']}",
        "unsigned-updates");
  }

  @Test
  void allTtlsOfALargeSignedZoneAreSet() throws Exception {
    cli.load("large.test", "$GENERATE 1-12000 h$ A 192.0.2.1\n");
    cli.run("zone sign large.test");
    String preview = "POST zones/large.test./fields?dry_run {'ttl_seconds':77}";
    // The signer blocks changes until shortly after the signed version is served.
    Poll.until("the signing has ended", () -> !api.send(preview).body().contains("being signed"));
    Operator.assertHas(api.expect(200, preview), "zone-replaced");
    cli.run("zone set large.test --ttl 77 --wait live --timeout 2m", "may replace the whole zone");
    assertEquals(
        12_002,
        cli.run("zone export large.test")
            .lines()
            .filter(line -> line.matches("\\S+\\s+77\\s.*"))
            .count());
  }

  @Test
  void anOpenGrantIsReportedAndItsNumberIsNotReused() throws Exception {
    var open = " {'verbs':['UPDATE'],'keys':[],'zones':[]}";
    assertEquals(Set.of("open-grant"), codes(api.expect(422, "POST grants?strict" + open)));
    var reply =
        api.expect(
            201, "POST grants {'verbs':['UPDATE'],'networks':['0.0.0.0/0','::/0'],'zones':['.']}");
    assertEquals(Set.of("open-grant"), codes(reply));
    assertFalse(reply.contains("--key"), reply);
    var number = reply.replaceFirst(".*'number':(\\d+).*", "$1");
    Operator.assertHas(api.expect(200, "GET doctor"), "swarmctl revoke " + number);
    api.expect(200, "DELETE grants/" + number);
    cli.run("grant transfer x.test --from 192.0.2.1");
    assertEquals(Set.of("not-found"), codes(api.expect(404, "DELETE grants/" + number)));
    api.expect(
        422,
        "POST grants {'verbs':['TRANSFER'],'zones':['!a.test','test'],'networks':['192.0.2.1']}");
  }

  @Test
  void bothApisSignNewZonesByDefaultUnlessTheRequestDeclines() throws Exception {
    var skeleton =
        "POST changesets {'zones':[{'origin':'%s','sign':%s,'create':{'skeleton':{'name_servers':[{'name':'ns.example.net.'}]}}}]}";
    var powerDns = "POST zones {'name':'%s','kind':'%s','nameservers':['ns.example.net.']%s}";
    api.expect(200, "PUT zone-defaults {'sign':true}");
    try {
      Operator.assertHas(
          api.expect(200, skeleton.formatted("edit.signed.", true)), "signed-by-default");
      api.expect(200, skeleton.formatted("edit.plain.", false));
      api.expect(201, "POST zones/edit.plain./copy?to=copy.signed.");
      api.expect(201, "POST zones/edit.signed./copy?to=copy.plain.&sign=false");
      api.expect(201, powerDns.formatted("pdns.signed.", "Native", ",'nsec3param':''"));
      api.expect(201, powerDns.formatted("pdns.plain.", "Native", ",'dnssec':false"));
      api.expect(201, powerDns.formatted("producer.plain.", "Producer", ""));
    } finally {
      api.expect(200, "PUT zone-defaults {'sign':false}");
    }
    for (var name : List.of("edit", "copy", "pdns")) {
      cli.await("dnssec status " + name + ".signed", "VALID UNTIL");
    }
    for (var name : List.of("edit", "copy", "pdns", "producer")) {
      Operator.assertHas(api.expect(200, "GET zones/" + name + ".plain."), "'dnssec': false");
    }
  }

  @Test
  void theDefaultContactMayBeAnEmailAddress() throws Exception {
    api.expect(200, "PUT zone-defaults {'contact':'dns@example.net'}");
    Operator.assertHas(api.expect(200, "GET zone-defaults"), "'dns.example.net.'");
  }

  @Test
  void aTtlChangeBesideAnotherWriterSucceedsAndCanBeUndone() throws Exception {
    cli.load("busy.test", "$GENERATE 1-8000 h$ A 192.0.2.1\n");
    var isDone = new AtomicBoolean();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var writer =
          threads.submit(() -> {
            for (int i = 0; !isDone.get(); i++) {
              api.expect(204, ApiClient.replace("busy.test.", "w" + i, "A", "192.0.2.2"));
            }
            return true;
          });
      try {
        cli.run("zone set busy.test --contact dns@example.net");
        var hint = cli.run("zone set busy.test --ttl 5");
        cli.run(hint.replaceFirst("(?s).*swarmctl (zone undo \\S+ \\d+).*", "$1 --yes"));
      } finally {
        isDone.set(true);
      }
      assertTrue(writer.get());
    }
    cli.run("record list busy.test h1", "300");
    api.expect(422, "POST zones/busy.test./undo {'serial':2}");
  }

  @Test
  void anErrorNamesItsRecord() throws Exception {
    cli.load("error.test", "");
    Operator.assertHas(
        api.expect(
            422,
            draft(patch("EXTEND", "ZONE", "CNAME", "app.example.net."))
                .replace("ZONE", "error.test.")),
        "ALIAS",
        "'code':'invalid','zone':'error.test.','owner':'error.test.','type':'CNAME'");
    cli.run("record lock error.test @ NS");
    Operator.assertHas(
        api.expect(422, "POST zones/error.test./fields {'ttl_seconds':5}"),
        "'code':'guard-locked','zone':'error.test.','owner':'error.test.','type':'NS'");
    cli.expect(3, "record add error.test www A 1.2.3 -o json", "'malformed'", "'www.error.test.'");
    cli.expect(3, "record add error.test @ TXT 3600 text --strict", "write it before the type");
  }

  @Test
  void pagesAddUpToTheList() throws Exception {
    cli.load("paged.test", "");
    for (var name : List.of("a", "b", "c")) {
      api.expect(200, "PUT keys/" + name + " {}");
      api.expect(201, ApiClient.create(name + ".list.test."));
      api.expect(204, ApiClient.replace("paged.test.", name, "A", "192.0.2.1"));
    }
    for (var list :
        Map.of(
                "keys?",
                "keys",
                "overview?contains=list&",
                "zones",
                "overview?contains=list&sort=-name&",
                "zones",
                "zones/paged.test./history?",
                "entries")
            .entrySet()) {
      Operator.assertHas(api.expect(200, "GET " + list.getKey() + "limit=2"), "'next'");
      assertEquals(
          api.items(list.getKey(), list.getValue()),
          api.items(list.getKey() + "limit=2", list.getValue()));
    }
    api.expect(422, "GET keys?after=wrong");
  }

  @Test
  void rollbackAndUndoSkipTheClustersChallenges() throws Exception {
    cli.load("acme.test", "www A 192.0.2.1\n");
    challenge("add");
    cli.run("record set acme.test www A 192.0.2.66");
    challenge("delete");
    cli.run("zone history acme.test", ChangeSources.CHALLENGE_AUTHOR);
    cli.run("zone undo acme.test --dry-run", "192.0.2.66");
    Operator.assertHas(api.expect(200, "POST zones/acme.test./undo?dry_run"), "reverted");
    api.expect(412, "POST zones/acme.test./undo?change_id=AAAA");
    api.expect(422, "POST zones/acme.test./undo?change_id=-");
    cli.expect(3, "zone undo acme.test 4 --yes", "ACME");
    cli.run("zone rollback acme.test --yes --wait live");
    assertFalse(Operator.assertHas(records("acme.test."), "192.0.2.1").contains("digest"));
  }

  private void challenge(String verb) {
    var _ =
        cli.node()
            .ctl(
                "record",
                verb,
                "acme.test",
                "_acme-challenge",
                "TXT",
                "digest",
                "-m",
                ChangeSources.CHALLENGE_COMMENT)
            .mustSucceed();
  }

  @Test
  void aReleaseWarnsEveryClient() throws Exception {
    try (var silent = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
      var primary = "127.0.0.1:" + silent.getLocalPort();
      api.expect(
          200,
          "POST zones/awaited.test./follow {'must_be_new':true,'addresses':['" + primary + "']}");
      assertEquals(
          Set.of("never-transferred"),
          codes(api.expect(200, "POST zones/awaited.test./release?dry_run")));
      assertEquals(
          Set.of("never-transferred"), codes(cli.run("zone release awaited.test -o json")));
    }
  }
}
