package io.swarmdns.ctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.ApplySettingsReply;
import io.swarmdns.proto.ApplySettingsRequest;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.ListCatalogsReply;
import io.swarmdns.proto.ListCatalogsRequest;
import io.swarmdns.proto.ListGrantsReply;
import io.swarmdns.proto.ListGrantsRequest;
import io.swarmdns.proto.ListKeysReply;
import io.swarmdns.proto.ListKeysRequest;
import io.swarmdns.proto.ListSecondariesReply;
import io.swarmdns.proto.ListSecondariesRequest;
import io.swarmdns.proto.ListZonesReply;
import io.swarmdns.proto.ListZonesRequest;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.NodeStatus;
import io.swarmdns.proto.PrimaryContact;
import io.swarmdns.proto.PrimaryStatus;
import io.swarmdns.proto.PutKeysReply;
import io.swarmdns.proto.PutKeysRequest;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.proto.SwarmStatus;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.proto.ZoneRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the output and the prompts of `swarmctl import-config`, and the requests that it sends to
/// the cluster.
class ImportConfigCommandTest {
  private static final String CONFIGURATION =
      """
      key transfer { algorithm hmac-sha256; secret "c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0MDA="; };
      options {
        listen-on { 192.0.2.1; }; notify explicit; recursion no;
        allow-transfer { 192.0.2.11; key transfer; }; also-notify { 192.0.2.53; 192.0.2.11; };
      };
      zone "good.example" { type primary; file "good"; };
      zone "bad.example" { type primary; file "bad"; allow-transfer { none; }; };
      """;

  @TempDir Path directory;
  private final Node cluster = new Node();
  private FakeNode node;
  private Cli cli;
  private String file;

  /// A fake cluster of one node, which fails to transfer any zone with a name that starts with
  /// "bad".
  private static final class Node extends AdminGrpc.AdminImplBase {
    final List<String> done = new ArrayList<>();
    final ListZonesReply.Builder zones = ListZonesReply.newBuilder();
    final ListGrantsReply.Builder grants = ListGrantsReply.newBuilder();
    final ListKeysReply.Builder keys = ListKeysReply.newBuilder();
    private final Set<String> expected = new HashSet<>();

    private static <T> void respond(StreamObserver<T> to, T message) {
      to.onNext(message);
      to.onCompleted();
    }

    @Override
    public void getStatus(StatusRequest request, StreamObserver<SwarmStatus> to) {
      var metadata = NodeMetadata.newBuilder().setName("n1").addDnsAddresses("192.0.2.11:53");
      respond(
          to,
          SwarmStatus.newBuilder().addNodes(NodeStatus.newBuilder().setMetadata(metadata)).build());
    }

    @Override
    public void listZones(ListZonesRequest request, StreamObserver<ListZonesReply> to) {
      respond(to, zones.build());
    }

    @Override
    public void listKeys(ListKeysRequest request, StreamObserver<ListKeysReply> to) {
      respond(to, keys.build());
    }

    @Override
    public void listGrants(ListGrantsRequest request, StreamObserver<ListGrantsReply> to) {
      respond(to, grants.build());
    }

    @Override
    public void listSecondaries(
        ListSecondariesRequest request, StreamObserver<ListSecondariesReply> to) {
      respond(to, ListSecondariesReply.getDefaultInstance());
    }

    @Override
    public void listCatalogs(ListCatalogsRequest request, StreamObserver<ListCatalogsReply> to) {
      respond(to, ListCatalogsReply.getDefaultInstance());
    }

    @Override
    public void putKeys(PutKeysRequest request, StreamObserver<PutKeysReply> to) {
      done.add("key " + request.getKeys(0).getName());
      respond(
          to,
          PutKeysReply.newBuilder().addOutcomes(PutKeysReply.Outcome.getDefaultInstance()).build());
    }

    @Override
    public void getPrimaries(ZoneRequest request, StreamObserver<PrimaryStatus> to) {
      if (!expected.contains(request.getOrigin())) {
        to.onError(Status.NOT_FOUND.withDescription("no such zone").asException());
        return;
      }
      var failure = request.getOrigin().startsWith("bad") ? "192.0.2.1:53 refuses it" : "";
      respond(
          to,
          PrimaryStatus.newBuilder()
              .setContact(PrimaryContact.newBuilder().setFailure(failure))
              .build());
    }

    @Override
    public void applySettings(ApplySettingsRequest request, StreamObserver<ApplySettingsReply> to) {
      var settings = request.getSettings();
      settings.getKeysList().forEach(key -> done.add("key " + key.getName()));
      for (var zone : settings.getZonesList()) {
        var source = zone.getPrimaries().getSource();
        done.add(
            "%s from %s with %s"
                    .formatted(zone.getName(), source.getAddressesList(), source.getKey())
                + (source.getZonemd() ? "+zonemd" : "")
                + (source.getValidateDnssec() ? "+dnssec" : ""));
        expected.add(zone.getName());
      }
      settings
          .getGrantsList()
          .forEach(grant -> done.add("grant " + grant.getKeysList() + " " + grant.getZonesList()));
      settings.getSecondariesList().forEach(server -> done.add("secondary " + server.getAddress()));
      respond(to, ApplySettingsReply.getDefaultInstance());
    }
  }

  @BeforeEach
  void start() throws Exception {
    var socket = directory.resolve("admin.sock");
    node = FakeNode.onSocket(socket, cluster);
    cli = new Cli(directory).socket(socket);
    file = Files.writeString(directory.resolve("named.conf"), CONFIGURATION).toString();
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void nothingIsChangedWithoutConfirmation() {
    var plan = cli.run("import-config", file, "--dry-run");
    assertEquals(0, plan.code(), plan.err());
    assertTrue(plan.out().contains("transfer from 192.0.2.1 with key transfer.: good.example."));
    assertTrue(plan.out().contains("recursion (" + file + ":3)"), plan.out());
    assertTrue(plan.out().contains("so that the nodes can transfer bad.example.:"), plan.out());
    assertEquals(2, cli.run("import-config", file).code(), "confirmation requires a terminal");
    assertEquals(1, cli.typing("n\n").run("import-config", file).code());
    assertEquals(List.of(), cluster.done);
  }

  @Test
  void theTransferChecksOfKnotApplyToTransfersFromItsPrimaryServers() throws IOException {
    var knot =
        """
        remote:
          - id: up
            address: 192.0.2.7
        template:
          - id: default
            master: up
            zonemd-verify: TRUE
        zone:
          - domain: digest.example
          - domain: signed.example
            zonemd-verify: off
            dnssec-validation: on
          - domain: resigned.example
            dnssec-signing: on
        """;
    var path = Files.writeString(directory.resolve("knot.conf"), knot).toString();
    var run = cli.run("import-config", path, "--from", "192.0.2.1", "--no-compare", "--yes");
    assertEquals(0, run.code(), run.err());
    assertTrue(run.out().contains("192.0.2.7, verifying ZONEMD: digest.example."), run.out());
    assertEquals(
        List.of(
            "digest.example. from [192.0.2.7:53] with +zonemd",
            "signed.example. from [192.0.2.7:53] with +dnssec",
            "resigned.example. from [192.0.2.1:53] with "),
        cluster.done);
  }

  @Test
  void aFailedStepDoesNotStopTheOthers() {
    var run = cli.typing("y\n").run("import-config", file);
    assertEquals(1, run.code());
    assertTrue(run.out().contains("1 of 2 new zones were transferred"), run.out());
    assertTrue(run.err().contains("bad.example.: 192.0.2.1:53 refuses it"), run.err());
    assertEquals(
        List.of(
            "key transfer.",
            "good.example. from [192.0.2.1:53] with transfer.",
            "bad.example. from [192.0.2.1:53] with ",
            "grant [transfer.] [good.example.]",
            "secondary 192.0.2.53:53"),
        cluster.done);
  }

  @Test
  void anHmacMd5KeyIsImportedOnlyIfTheClusterAllowsIt() throws IOException {
    Files.writeString(Path.of(file), CONFIGURATION.replace("hmac-sha256", "hmac-md5"));
    var denied = cli.run("import-config", file, "--dry-run").out();
    assertTrue(denied.contains("the key is skipped"), denied);
    assertFalse(denied.contains("add the TSIG key"), denied);

    cluster.keys.setHmacMd5Allowed(true);
    var allowed = cli.run("import-config", file, "--dry-run").out();
    assertTrue(allowed.contains("uses hmac-md5, which is obsolete"), allowed);
    assertTrue(allowed.contains("add the TSIG key transfer."), allowed);
  }

  @Test
  void jsonOutputIsOneObject() {
    var run = cli.run("import-config", file, "--yes", "-o", "json");
    var json = JsonParser.parseString(run.out()).getAsJsonObject();
    assertEquals("BIND", json.get("program").getAsString());
    assertEquals(5, json.getAsJsonArray("steps").size());
    assertEquals(1, json.getAsJsonArray("problems").size());
  }

  private void configure(String text) throws IOException {
    Files.writeString(Path.of(file), CONFIGURATION.lines().findFirst().orElseThrow() + "\n" + text);
  }

  @Test
  void theCommandFailsIfNoZoneIsImportableOrPresent() throws IOException {
    configure(
        """
        options { listen-on { 192.0.2.1; }; blackhole { 10/8; }; };
        zone a.example { type primary; }; zone b.example { type native; };
        zone localhost { type primary; };
        """);
    var run = cli.run("import-config", file, "--yes");
    assertEquals(1, run.code());
    assertTrue(run.out().contains("0 of 2 zones can be imported"), run.out());
    assertTrue(run.out().contains("a.example. (" + file + ":2)"), run.out());
    assertFalse(run.out().contains("Nothing to do"), run.out());
    assertEquals(List.of(), cluster.done);

    var output = cli.run("import-config", file, "--dry-run", "-o", "json").out();
    var json = JsonParser.parseString(output).getAsJsonObject();
    assertEquals(2, json.get("zones_total").getAsInt());
    assertEquals(
        List.of("a.example.", "b.example."),
        json.getAsJsonArray("skipped_zones").asList().stream()
            .map(each -> each.getAsJsonObject().get("zone").getAsString())
            .toList());

    cluster.zones.addZones(ZoneInfo.newBuilder().setOrigin("a.example."));
    assertEquals(0, cli.run("import-config", file, "--dry-run").code());
  }

  @Test
  void strictChangesNothingUnlessEveryZoneIsImportable() throws IOException {
    configure(
        """
        options { listen-on { 192.0.2.1; }; };
        zone a.example { type primary; };
        zone b.example { type primary; allow-query-on { 10.0.0.1; }; };
        """);
    assertEquals(0, cli.run("import-config", file, "--dry-run").code());
    assertEquals(1, cli.run("import-config", file, "--yes", "--strict").code());
    assertEquals(List.of(), cluster.done);

    var run =
        cli.run("import-config", file, "--yes", "--strict", "--ignore-setting=Allow-Query-On,typo");
    assertEquals(0, run.code(), run.err());
    assertTrue(run.out().contains("2 of 2 zones can be imported"), run.out());
    assertTrue(run.err().contains("--ignore-setting typo has no effect"), run.err());
  }

  @Test
  void aZoneIsSkippedIfTheNodesWouldGetAnotherView() throws IOException {
    var views =
        """
        options { listen-on { 192.0.2.1; }; allow-transfer { %2$s }; };
        view office { match-clients { %1$s 192.0.2.0/28; }; zone z.example { type primary; }; };
        view world { match-clients { any; }; zone z.example { type primary; }; };
        """;
    configure(views.formatted("", "192.0.2.11;"));
    var run = cli.run("import-config", file, "--view", "world", "--yes");
    assertEquals(1, run.code());
    assertTrue(run.out().contains("match-clients does not assign all nodes"), run.out());
    assertEquals(List.of(), cluster.done);

    configure(views.formatted("!key transfer;", "key transfer;"));
    assertEquals(0, cli.run("import-config", file, "--view", "world", "--yes").code());
    assertTrue(cluster.done.contains("z.example. from [192.0.2.1:53] with transfer."));
  }

  @Test
  void skippedGrantsAreNamedAndNotPlanned() throws IOException {
    var text =
        """
        local-address=192.0.2.1
        dnsupdate=yes
        allow-dnsupdate-from=10.0.0.1
        lua-dnsupdate-policy-script=policy.lua
        zone z.example
        This is a Master zone
        """;
    var pdns = Files.writeString(directory.resolve("pdns.txt"), text).toString();
    var plan = cli.run("import-config", pdns, "--dry-run").out();
    assertTrue(plan.contains("Skipped update grants:"), plan);
    assertFalse(plan.contains("allow 10.0.0.1 to update"), plan);

    var ignoring =
        cli.run("import-config", pdns, "--dry-run", "--ignore-setting=lua-dnsupdate-policy-script");
    assertTrue(ignoring.out().contains("allow 10.0.0.1 to update z.example."), ignoring.out());
  }

  @Test
  void aRuleWithoutAKeyDoesNotAdmitSignedTransfersInNsd() throws IOException {
    var text =
        """
        zone:
          name: z.example
          provide-xfr: 192.0.2.11 NOKEY
          notify: 192.0.2.11 NOKEY
        """;
    var nsd = Files.writeString(directory.resolve("nsd.conf"), text).toString();
    var plan = cli.run("import-config", nsd, "--dry-run", "--from=192.0.2.1", "--key=k").out();
    assertTrue(plan.contains("provide-xfr: 192.0.2.11 k"), plan);
  }

  @Test
  void fromDefaultsToTheConfiguredPort() throws IOException {
    configure("options { port 5300; listen-on { 192.0.2.1; }; }; zone z { type primary; };");
    var run = cli.run("import-config", file, "--from", "192.0.2.1", "--dry-run");
    assertTrue(run.out().contains("transfer from 192.0.2.1:5300: z."), run.out());
  }

  @Test
  void conflictsWithTheExistingAclAreReported() {
    var transfer = Grant.newBuilder().addVerbs(Grant.Verb.TRANSFER);
    cluster.grants.addGrantsBuilder().setGrant(transfer.clone().addNetworks("10.0.0.0/8"));
    cluster
        .grants
        .addGrantsBuilder()
        .setGrant(transfer.addZones("good.example.").setException(true));
    var plan = cli.run("import-config", file, "--dry-run").out();
    assertTrue(plan.contains("an existing exception overrides their grant"), plan);
    assertTrue(plan.contains("existing grants allow more clients to transfer"), plan);
  }

  @Test
  void unusableFilesAreRejectedWithAdvice() throws IOException {
    assertTrue(
        cli.run("import-config", "none.conf").err().contains("no such file on this machine"));
    var empty = Files.writeString(directory.resolve("empty.conf"), "# nothing\n").toString();
    assertTrue(
        cli.run("import-config", empty).err().contains("is empty or contains only comments"));
    var unclear = Files.writeString(directory.resolve("x.conf"), "server:\n").toString();
    assertTrue(cli.run("import-config", unclear).err().contains("knot.conf or nsd.conf"));
    var run = cli.run("import-config", file, "--from", "ns1.example");
    assertTrue(run.err().contains("--from: 'ns1.example' is not an IP address"), run.err());
    assertEquals(2, run.code());
  }
}
