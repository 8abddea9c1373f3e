package io.swarmdns.ctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.ApplySettingsReply;
import io.swarmdns.proto.ApplySettingsRequest;
import io.swarmdns.proto.Declarations;
import io.swarmdns.proto.ListCatalogsReply;
import io.swarmdns.proto.ListCatalogsRequest;
import io.swarmdns.proto.ListGrantsReply;
import io.swarmdns.proto.ListGrantsRequest;
import io.swarmdns.proto.ListKeysReply;
import io.swarmdns.proto.ListKeysRequest;
import io.swarmdns.proto.ListSecondariesReply;
import io.swarmdns.proto.ListSecondariesRequest;
import io.swarmdns.proto.ListViewsReply;
import io.swarmdns.proto.ListViewsRequest;
import io.swarmdns.proto.ListZonesReply;
import io.swarmdns.proto.ListZonesRequest;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.NodeStatus;
import io.swarmdns.proto.PrimaryStatus;
import io.swarmdns.proto.PutKeysReply;
import io.swarmdns.proto.PutKeysRequest;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.proto.SwarmStatus;
import io.swarmdns.proto.ZonePrivacyReply;
import io.swarmdns.proto.ZonePrivacyRequest;
import io.swarmdns.proto.ZoneRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the requests with which `swarmctl import-config` creates views and private zones.
class ImportViewsCommandTest {
  private static final String PREAMBLE =
      """
      key k { algorithm hmac-sha256; secret "c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0MDA="; };
      options { listen-on { 192.0.2.1; }; notify explicit; allow-transfer { 192.0.2.11; }; };
      """;
  private static final String PRIVATE_ZONE = "zone corp { type primary; allow-query { 10/8; }; };";
  private static final String TWO_VIEWS =
      """
      view Office {
        match-clients { key k; 10/8; };
        also-notify { 192.0.2.53 key k; };
        zone z { type primary; };
        zone shared { type primary; notify no; };
        zone corp { type primary; notify no; allow-query { key k; 10.1/16; }; };
      };
      view world {
        also-notify { 192.0.2.53; };
        zone z { type primary; };
        zone shared { in-view Office; };
      };
      """;

  @TempDir Path directory;
  private final Node cluster = new Node();
  private FakeNode node;

  /// A fake cluster with one node at 192.0.2.11.
  private static final class Node extends AdminGrpc.AdminImplBase {
    final List<String> done = new ArrayList<>();
    final ListZonesReply.Builder zones = ListZonesReply.newBuilder();
    final ListViewsReply.Builder views = ListViewsReply.newBuilder();

    /// The start of the description of the requests to reject.
    String rejected = "none";

    private static <T> void respond(StreamObserver<T> to, T message) {
      to.onNext(message);
      to.onCompleted();
    }

    private <T> void change(String description, StreamObserver<T> to, T message) {
      if (description.startsWith(rejected)) {
        to.onError(Status.FAILED_PRECONDITION.withDescription("rejected").asException());
      } else {
        done.add(description);
        respond(to, message);
      }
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
    public void listViews(ListViewsRequest request, StreamObserver<ListViewsReply> to) {
      respond(to, views.build());
    }

    @Override
    public void listKeys(ListKeysRequest request, StreamObserver<ListKeysReply> to) {
      respond(to, ListKeysReply.getDefaultInstance());
    }

    @Override
    public void listGrants(ListGrantsRequest request, StreamObserver<ListGrantsReply> to) {
      respond(to, ListGrantsReply.getDefaultInstance());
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
      respond(to, PutKeysReply.getDefaultInstance());
    }

    @Override
    public void getPrimaries(ZoneRequest request, StreamObserver<PrimaryStatus> to) {
      to.onError(Status.NOT_FOUND.withDescription("no such zone").asException());
    }

    @Override
    public void setZonePrivacy(ZonePrivacyRequest request, StreamObserver<ZonePrivacyReply> to) {
      change("private " + request.getOrigin(), to, ZonePrivacyReply.getDefaultInstance());
    }

    @Override
    public void applySettings(ApplySettingsRequest request, StreamObserver<ApplySettingsReply> to) {
      var settings = request.getSettings();
      var reply = ApplySettingsReply.newBuilder();
      if (rejected.equals("view")
          || (rejected.equals("secondary") && settings.getSecondariesCount() > 0)) {
        reply
            .addErrorsBuilder()
            .setList(rejected.equals("view") ? "views" : "secondaries")
            .setMessage("rejected");
      } else {
        record(settings);
      }
      respond(to, reply.build());
    }

    private void record(Declarations settings) {
      settings
          .getViewsList()
          .forEach(view -> done.add("view " + view.getName() + " " + view.getReferencesList()));
      for (var zone : settings.getZonesList()) {
        done.add(
            ((zone.getPrivate() ? "private " : "")
                    + (zone.hasPrimaries() ? "zone " : "")
                    + zone.getName()
                    + " "
                    + zone.getPrimaries().getSource().getKey())
                .strip());
      }
      for (var grant : settings.getGrantsList()) {
        done.add(
            "%s %s %s %s %s"
                .formatted(
                    grant.getException() ? "except" : "grant",
                    grant.getVerbs(0),
                    grant.getZonesList(),
                    grant.getNetworksList(),
                    grant.getKeysList()));
      }
      for (var server : settings.getSecondariesList()) {
        done.add(
            "secondary "
                + server.getZonesList()
                + " "
                + server.getKeyOverridesList().stream()
                    .map(each -> each.getZone() + "=" + each.getKey())
                    .toList());
      }
    }
  }

  @BeforeEach
  void start() throws Exception {
    node = FakeNode.onSocket(directory.resolve("admin.sock"), cluster);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  /// Returns the command's output and error messages.
  private String importFile(String name, String text, int code, String... options)
      throws IOException {
    var file = Files.writeString(directory.resolve(name), text).toString();
    var arguments = Stream.concat(Stream.of("import-config", file, "--yes"), Stream.of(options));
    var run =
        new Cli(directory)
            .socket(directory.resolve("admin.sock"))
            .run(arguments.toArray(String[]::new));
    assertEquals(code, run.code(), run.out() + run.err());
    return run.out() + run.err();
  }

  private String importBind(String text, int code, String... options) throws IOException {
    return importFile("named.conf", PREAMBLE + text, code, options);
  }

  @Test
  void viewsAreCreatedBeforeTheirZonesAndGrants() throws IOException {
    var plan = importBind(TWO_VIEWS, 0);
    assertTrue(
        plan.contains("create view office for key k., 10.0.0.0/8, also serving shared."), plan);
    assertEquals(
        List.of(
            "view office [shared.]",
            "zone z..office k.",
            "private zone corp..office k.",
            "zone shared.",
            "zone z.",
            "grant QUERY [corp..office] [10.1.0.0/16] []",
            "grant QUERY [corp..office] [] [k.]",
            "secondary [z., z..office] [..office=k.]"),
        cluster.done);
  }

  @Test
  void anInvalidSecondaryServerDoesNotStopTheImport() throws IOException {
    cluster.rejected = "secondary";
    assertTrue(importBind(TWO_VIEWS, 1).contains("secondaries: rejected"));
    assertTrue(cluster.done.contains("zone z."));
  }

  @Test
  void noZoneIsCreatedIfAViewFails() throws IOException {
    cluster.rejected = "view";
    importBind(TWO_VIEWS, 1);
    assertEquals(List.of(), cluster.done);
  }

  @Test
  void anInternalLastViewDoesNotBecomeTheDefaultView() throws IOException {
    importBind(
        """
        view world { match-clients { !key k; !10/8; any; }; zone z { type primary; }; };
        view office { zone z { type primary; }; };
        view unused { zone z { type primary; }; };
        """,
        0);
    assertEquals(
        List.of("view world []", "view office []", "zone z..world", "zone z..office k."),
        cluster.done);
  }

  @Test
  void aNewFirstViewPrecedesTheViewsOfAnEarlierImport() throws IOException {
    cluster.views.addViewsBuilder().getViewBuilder().setName("office");
    importBind("view guests { match-clients { 10.9/16; }; };" + TWO_VIEWS, 0);
    assertEquals(List.of("view guests []", "view office [shared.]"), cluster.done.subList(0, 2));
  }

  @Test
  void aViewWithOtherZonesIsNotReplaced() throws IOException {
    cluster.views.addViewsBuilder().getViewBuilder().setName("office");
    cluster.zones.addZonesBuilder().setOrigin("secret..office");
    assertTrue(importBind(TWO_VIEWS, 2).contains("would change who gets secret..office"));
    assertEquals(List.of(), cluster.done);
  }

  @ParameterizedTest
  @CsvSource({
    "match-clients, match-clients { !key k; !localnets; any; };",
    "match-destinations, match-clients { !key k; any; }; match-destinations { 192.0.2.1; };"
  })
  void zonesAreSkippedIfAnEarlierViewMightMissItsClients(String option, String condition)
      throws IOException {
    var views =
        "view world { %s }; view office { zone z { type primary; }; };".formatted(condition);
    assertTrue(importBind(views, 1).contains("--ignore-setting " + option));
    assertEquals(List.of(), cluster.done);
    importBind(views, 0, "--ignore-setting", option);
    assertTrue(cluster.done.getLast().matches("zone z\\.\\S* k\\."), cluster.done::toString);
  }

  @Test
  void aZoneIsSkippedIfItsPrimaryServerSelectsTheViewBySourceAddress() throws IOException {
    var plan =
        importBind(
            """
            view office { match-clients { 10/8; }; };
            view world { transfer-source 192.0.2.1; zone z { type secondary; primaries { 10.0.0.1; }; }; };
            """,
            1);
    assertTrue(plan.contains("--ignore-setting transfer-source"), plan);
  }

  @Test
  void aKeyOfAnotherViewGetsNoGrant() throws IOException {
    importBind(
        """
        view office { match-clients { 10/8; }; key own { algorithm hmac-sha256; secret "c2VjcmV0c2VjcmV0c2VjcmV0"; }; };
        view world { zone z { type primary; allow-update { key own; }; }; };
        """,
        0);
    assertEquals(List.of("view office []", "zone z."), cluster.done);
  }

  @Test
  void aRejectedKeyGetsAnExceptionBeforeTheGrant() throws IOException {
    importBind("zone corp { type primary; allow-query { !key k; 10/8; }; };", 0);
    assertEquals(
        List.of("except QUERY [corp.] [10.0.0.0/8] [k.]", "grant QUERY [corp.] [10.0.0.0/8] []"),
        cluster.done.subList(1, 3));
  }

  @Test
  void anExistingSecondaryZoneIsMadePrivate() throws IOException {
    cluster.zones.addZonesBuilder().setOrigin("corp.").addPrimaries("192.0.2.1:53");
    importBind(PRIVATE_ZONE, 0);
    assertEquals(List.of("private corp.", "grant QUERY [corp.] [10.0.0.0/8] []"), cluster.done);
  }

  @Test
  void anExistingPublicPrimaryZoneIsReported() throws IOException {
    cluster.zones.addZonesBuilder().setOrigin("corp.");
    assertTrue(importBind(PRIVATE_ZONE, 1, "--strict").contains("zone set ZONE --private"));
    assertEquals(List.of(), cluster.done);
  }

  @Test
  void onlyAResolverGetsAnUnboundConfiguration() throws IOException {
    assertTrue(importBind(PRIVATE_ZONE, 0).contains("stub-addr: 192.0.2.11"));
    assertFalse(
        importBind("view v { recursion no; " + PRIVATE_ZONE + " };", 0).contains("Unbound"));
  }

  @Test
  void knotsQueryAclsMustAllMatch() throws IOException {
    var text =
        """
        mod-queryacl:
          - id: company
            address: [10.0.0.0/8, 192.0.2.11]
          - id: lab
            address: 10.0.0.0/7
          - id: inside
            interface: 10.0.0.1
        template:
          - id: default
            global-module: mod-queryacl/company
        zone:
          - domain: lab
            module: mod-queryacl/lab
          - domain: inside
            module: mod-queryacl/inside
        """;
    var plan = importFile("knot.conf", text, 0, "--from", "192.0.2.1");
    assertTrue(plan.contains("mod-queryacl restricts queries by the server's address"), plan);
    assertTrue(plan.contains("the nodes must query the SOA record"), plan);
    assertEquals(List.of("private zone lab.", "grant QUERY [lab.] [10.0.0.0/8] []"), cluster.done);
  }

  @Test
  void nsdsAllowQueryBecomesAGrant() throws IOException {
    var text =
        "zone:\n name: lab\n allow-query: 10.0.0.0/7 NOKEY\n allow-query: 11.0.0.0/8 BLOCKED";
    importFile("nsd.conf", text, 0, "--from", "192.0.2.1");
    assertEquals(List.of("private zone lab.", "grant QUERY [lab.] [10.0.0.0/8] []"), cluster.done);
  }
}
