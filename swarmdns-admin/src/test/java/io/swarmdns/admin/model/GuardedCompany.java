package io.swarmdns.admin.model;

import io.swarmdns.authority.state.SizeThresholds;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.RRsetPatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// A cluster with the protected zone `a.test`, which is set up as the guide recommends, and with
/// related zones in other placement groups. Clients have queried the usual names.
final class GuardedCompany implements AutoCloseable {
  static final String ZONE = "a.test.";
  private static final String SECRET = "A".repeat(44);

  private static final String RECORDS =
"""
@ SOA ns1 hostmaster 1 72000 3600 1209600 60
@ NS ns1
@ MX 10 mail
@ MX 20 backup
@ TXT "v=spf1 mx a:sender.a.test include:_spf.a.test -all"
_spf TXT "v=spf1 a -all"
_spf A 192.0.2.1
_dmarc TXT "v=DMARC1; p=reject"
_sip._tcp SRV 1 1 5060 www
_acme-challenge.shop CNAME shop.dv
shop CNAME www
team NS ns1
broken MX 10 gone
site STEER web
*.wild A 192.0.2.1
*.relay A 192.0.2.1
old CNAME idle
_dmarc.news CNAME policy
policy TXT "v=DMARC1; p=none"
six AAAA 2001:db8::1
@ NAPTR 1 1 "s" "SIP+D2U" "" _sip._udp
_sip._udp SRV 1 1 5060 voice
moved DNAME site2.a.test.
news MX 10 mx.moved
news TXT "v=spf1 exists:allowed.a.test -all exp=why.a.test"
why TXT reason
deep NS ns1
app# A 192.0.2.1
a-app# TXT owner
child# NS ns.hoster.example.
"""
          + Stream.of(
                  "ns1",
                  "www",
                  "mail",
                  "backup",
                  "sender",
                  "mx2",
                  "main",
                  "spare",
                  "idle",
                  "green",
                  "voice",
                  "mx.site2",
                  "allowed",
                  "laptop",
                  "host.lab")
              .map(name -> name + " A 192.0.2.1\n")
              .collect(Collectors.joining());

  final ModelCluster cluster;
  final ModelCommandLine command;
  private final Path home;

  /// One operation, such as `set www A 192.0.2.1`, `add …` or `delete www A`.
  private record Operation(String verb, String owner, String type, String data) {
    static List<Operation> parse(String text) {
      return expand(Stream.of(text.split(" & ", -1)))
          .map(line -> (line + " ").split(" ", 4))
          .map(words -> new Operation(words[0], words[1], words[2], words[3].strip()))
          .toList();
    }
  }

  GuardedCompany(Path home) throws Exception {
    this.home = home;
    cluster =
        new ModelCluster(
            home, ClusterCa.found(InstantSource.system()).authority(), SizeThresholds.DEFAULT);
    command = new ModelCommandLine(cluster);
    Files.writeString(home.resolve("secret"), SECRET);
    var settings =
        Files.writeString(
            home.resolve("settings.yaml"),
"""
version: swarmdns/1
keys: [{name: external-dns, secret-file: secret}, {name: kea, secret-file: secret}, {name: certbot, secret-file: secret}]
views: [{name: office, from: 10.0.0.0/8}]
grants: [{allow: update, zones: a.test, from: 198.51.100.1}]
pools: [{name: main, targets: [{address: main.a.test.}]}, {name: spare, targets: [{address: spare.a.test.}]},
              {name: typo, targets: [{address: typo.a.test.}]}]
""");
    command.expect(0, "apply", settings, "--secrets", home, "--yes");
    ctl(0, "steering create web --default main,spare");
    load(ZONE, 0, String.join("\n", records()));
    load("team.a.test.", 1, ZoneOperations.apex(1) + "www A 192.0.2.1");
    load("deep.a.test.", 1, ZoneOperations.apex(1) + "x NS ns1.a.test.");
    load("x.deep.a.test.", 1, ZoneOperations.apex(1) + "www A 192.0.2.1");
    load(
        "b.test.",
        ModelCluster.LAST_GROUP,
        ZoneOperations.apex(1)
            + "@ MX 10 mx2.a.test.\n@ MX 20 eu.relay.a.test.\nsix AAAA 2001:db8::1\nmx A 192.0.2.1\nspf TXT \"v=spf1 a a a a a a a a a a -all\"");
    ctl(0, "api-key create terraform --zone a.test");
    ctl(0, "api-key create lego --zone a.test");
    ctl(
        0,
        "zone set a.test --protect --exempt-key kea --controller-key external-dns --controller-api-key terraform");
    cluster.settle("");
    queryUsualNames();
  }

  /// Repeats each line that has `#` with 40 numbers.
  private static Stream<String> expand(Stream<String> lines) {
    return lines.flatMap(line ->
        IntStream.range(0, line.contains("#") ? 40 : 1)
            .mapToObj(i -> line.replace("#", Integer.toString(i))));
  }

  private static List<String> records() {
    return expand(RECORDS.lines()).toList();
  }

  Path file(String text) throws IOException {
    return Files.writeString(home.resolve("zone"), "$TTL 60\n" + text + "\n");
  }

  private void load(String zone, int group, String text) throws Exception {
    command.expect(0, "zone", "import", zone, file(text), "--group", group, "--yes");
  }

  String ctl(int code, String line) throws Exception {
    return command.expect(code, (Object[]) line.split(" "));
  }

  /// Returns the answer sections.
  List<String> queryUsualNames() throws IOException {
    var answers = new ArrayList<String>();
    for (var question :
        expand(
                Stream.of(
                    "@ MX",
                    "@ TXT",
                    "_dmarc TXT",
                    "_sip._tcp SRV",
                    "_acme-challenge.shop TXT",
                    "shop A",
                    "www.team A",
                    "www.x.deep A",
                    "_dmarc.news TXT",
                    "@ NAPTR",
                    "news MX",
                    "news TXT",
                    "broken MX",
                    "site A",
                    "any.wild A",
                    "laptop A",
                    "host.lab A",
                    "app# A",
                    "www.child# A",
                    "b.test. MX"))
            .toList()) {
      var words = question.split(" ", -1);
      answers.add(query(words[0], words[1]));
    }
    return answers;
  }

  /// Queries every holder, because on a busy machine the leader judges without the other node.
  String query(String name, String type) throws IOException {
    var absolute = Name.fromString(name, Name.fromString(ZONE)).toString();
    if (absolute.endsWith(ZONE) || absolute.equals("c.test.")) {
      cluster.node("n1").query(absolute, Type.value(type), Model.Client.OUTSIDE);
    }
    return cluster
        .holder()
        .query(absolute, Type.value(type), Model.Client.OUTSIDE)
        .getSection(Section.ANSWER)
        .stream()
        .map(Object::toString)
        .sorted()
        .toList()
        .toString();
  }

  /// All nodes share the clock.
  void advance(Duration time) {
    cluster.holder().node.clockAheadMillis.addAndGet(time.toMillis());
  }

  /// Queries the names that a change writes.
  void use(String change) throws IOException {
    for (var operation : Operation.parse(change)) {
      if (!operation.verb().equals("delete")) {
        query(operation.owner(), operation.type());
      }
    }
  }

  /// Sends an UPDATE, and returns the name of the response code.
  ///
  /// @param key empty for an unsigned request
  String update(String key, String change) throws IOException {
    var origin = Name.fromString(ZONE);
    var update = new Update(origin);
    for (var operation : Operation.parse(change)) {
      var owner = Name.fromString(operation.owner(), origin);
      int type = Type.value(operation.type());
      if (!operation.verb().equals("add")) {
        update.delete(owner, type);
      }
      if (!operation.verb().equals("delete")) {
        update.add(owner, type, 60, operation.data());
      }
    }
    if (!key.isEmpty()) {
      new TSIG(TSIG.HMAC_SHA256, key + ".", SECRET).apply(update, null);
    }
    return Rcode.string(cluster.holder().request(update, Model.Client.OUTSIDE).getRcode());
  }

  /// Sends the edit into which the HTTP API translates a PATCH.
  EditProgress patch(Caller caller, String change) {
    var node = cluster.holder().node;
    var request = EditRequest.newBuilder();
    var operations =
        request
            .getChangesetBuilder()
            .setRequestId(node.requestId())
            .addZonesBuilder()
            .setOrigin(ZONE)
            .getOperationsBuilder();
    for (var operation : Operation.parse(change)) {
      operations
          .addOperationsBuilder()
          .getPatchBuilder()
          .setRecords(
              operation.verb().equals("add")
                  ? RRsetPatch.Records.EXTEND
                  : RRsetPatch.Records.REPLACE)
          .getRrsetBuilder()
          .setOwner(operation.owner())
          .setType(operation.type())
          .setTtlSeconds(60)
          .addAllRecords(operation.data().lines().toList());
    }
    node.caller = caller;
    try {
      var replies = new ArrayList<EditProgress>();
      node.admin().edit(request.build()).forEachRemaining(replies::add);
      return replies.getLast();
    } finally {
      node.caller = new Caller.LocalOwner();
    }
  }

  /// Returns the original zone file with a change.
  Path changedFile(String change) throws IOException {
    var lines = new ArrayList<>(records());
    for (var operation : Operation.parse(change)) {
      var rrset = operation.owner() + " " + operation.type() + " ";
      lines.removeIf(line -> !operation.verb().equals("add") && line.startsWith(rrset));
      operation.data().lines().forEach(data -> lines.add(rrset + data));
    }
    return file(String.join("\n", lines));
  }

  @Override
  public void close() throws IOException {
    command.close();
    cluster.close();
  }
}
