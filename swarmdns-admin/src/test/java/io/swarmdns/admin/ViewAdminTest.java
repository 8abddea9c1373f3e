package io.swarmdns.admin;

import static io.swarmdns.admin.AdminRequests.assertCommitted;
import static io.swarmdns.admin.AdminRequests.assertFails;
import static io.swarmdns.admin.AdminRequests.createZone;
import static io.swarmdns.admin.AdminRequests.edit;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.Status.Code;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.DeleteViewRequest;
import io.swarmdns.proto.ExplainRequest;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.ListSteeringRequest;
import io.swarmdns.proto.ListViewsRequest;
import io.swarmdns.proto.PoolSpec;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.proto.PutPoolRequest;
import io.swarmdns.proto.PutViewRequest;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SteeringUsesRequest;
import io.swarmdns.proto.ViewInfo;
import io.swarmdns.proto.ZoneSetup;
import io.swarmdns.zone.name.ZoneId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the admin calls for views, and what other calls reveal about the zones in views.
@Tag("slow")
class ViewAdminTest {
  private static final String ENROLMENT = "ab".repeat(16);

  @TempDir Path directory;
  private TestNode node;

  @BeforeEach
  void start() throws Exception {
    node = new TestNode(directory);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private static PutViewRequest.Builder view(String name, String... networks) {
    var request = PutViewRequest.newBuilder();
    var view = request.getViewBuilder().setName(name);
    Stream.of(networks).forEach(network -> view.addClientsBuilder().setNetwork(network));
    return request;
  }

  private ViewInfo put(PutViewRequest.Builder request) {
    return node.admin().putView(request.build());
  }

  private List<ViewInfo> list() {
    return node.admin().listViews(ListViewsRequest.getDefaultInstance()).getViewsList();
  }

  private List<String> names() {
    return list().stream().map(info -> info.getView().getName()).toList();
  }

  private void delete(DeleteViewRequest.Builder request) {
    var _ = node.admin().deleteView(request.setName("office").build());
  }

  private static void assertContains(String part, Object whole) {
    assertTrue(whole.toString().contains(part), whole::toString);
  }

  @Test
  void viewsKeepTheirOrderWhenThePositionsRunOut() {
    put(view("first"));
    var expected = new ArrayList<>(List.of("first"));
    for (int i = 0; i < 25; i++) {
      put(view("v" + i).setAfter("first"));
      expected.add(1, "v" + i);
    }
    put(view("v7", "10.0.0.0/8"));
    assertEquals(expected, names());

    put(view("first").setBefore("v0"));
    expected.add(24, expected.removeFirst());
    assertEquals(expected, names());
  }

  @Test
  void aViewWithTenThousandNetworksCanBeChangedAndMoved() {
    var networks =
        IntStream.range(0, 13_000)
            .mapToObj(i -> "172.100.%d.%d/32".formatted(100 + i / 100, 100 + i % 100))
            .toArray(String[]::new);
    put(view("small", "10.0.0.0/8"));
    var large = put(view("large", Arrays.copyOf(networks, 10_000))).getView();
    put(
        PutViewRequest.newBuilder()
            .setView(large.toBuilder().setNoInherit(true))
            .setExpected(large)
            .setBefore("small"));
    assertEquals(List.of("large", "small"), names());
    assertFails(Code.RESOURCE_EXHAUSTED, "limit of 250 kB", () -> put(view("large", networks)));
    assertFails(
        Code.FAILED_PRECONDITION, "another request", () -> put(view("large").setExpected(large)));
  }

  @Test
  void aChangeThatShadowsALaterViewGetsAWarning() {
    put(view("office", "10.1.0.0/16"));
    assertEquals(List.of(), put(view("lab", "10.2.0.0/16")).getWarningsList());
    assertContains("view lab is never used", put(view("office", "10.0.0.0/8")).getWarningsList());
    assertEquals(List.of(0, 1), list().stream().map(ViewInfo::getWarningsCount).toList());
  }

  @Test
  void aGrantDoesNotSilentlyOutliveItsView() {
    put(view("office"));
    var _ =
        node.admin()
            .addGrant(
                Grant.newBuilder().addVerbs(Grant.Verb.TRANSFER).addZones("..office").build());
    assertFails(Code.FAILED_PRECONDITION, "grant 1", () -> delete(DeleteViewRequest.newBuilder()));
    delete(DeleteViewRequest.newBuilder().setForce(true));
    assertContains("now take effect: grant 1", put(view("office")).getWarningsList());
  }

  @Test
  void aSecondaryZoneWithoutATransferPreventsTheDeletion() throws Exception {
    put(view("office"));
    node.set(
        SettingsChanges.setting(Kind.PRIMARY_SOURCE, "example..office")
            .setPrimarySource(PrimarySource.getDefaultInstance())
            .build());
    assertFails(
        Code.FAILED_PRECONDITION,
        "example..office",
        () -> delete(DeleteViewRequest.newBuilder().setForce(true)));
  }

  @Test
  void aScopedEditorLearnsNothingAboutHiddenZones() throws Exception {
    put(view("office", "10.0.0.0/8"));
    var lab = view("lab");
    lab.getViewBuilder().addReferences("secret.example..office");
    put(lab);
    var pool = PoolSpec.newBuilder().setName("eu");
    pool.addTargetsBuilder().setAddress("192.0.2.1");
    var _ = node.admin().putPool(PutPoolRequest.newBuilder().setPool(pool).build());
    for (var origin : List.of("example.", "secret.example..office", "secret.example.")) {
      var zone = createZone(origin).setPrivate(origin.equals("secret.example."));
      zone.getCreateBuilder().setText(AdminRequests.ZONE + "www 30 POOL eu\n");
      assertCommitted(edit(node, zone));
      var own = pool.clone().setName("own").setZone(origin);
      var _ = node.admin().putPool(PutPoolRequest.newBuilder().setPool(own).build());
    }
    var explain =
        ExplainRequest.newBuilder().setName("www.secret.example.").setClient("10.0.0.1").build();
    var uses = SteeringUsesRequest.newBuilder().setName("eu").build();
    assertEquals("secret.example..office", node.admin().explainSteering(explain).getZone());
    assertEquals(3, node.admin().getSteeringUses(uses).getOwnersCount());

    var bob =
        AdminPolicy.newBuilder()
            .setLevel(AdminPolicy.Level.EDITOR)
            .addZones("example.")
            .setEnrolment(ByteString.copyFrom(HexFormat.of().parseHex(ENROLMENT)));
    node.set(SettingsChanges.setting(Kind.ADMIN, "bob").setAdmin(bob).build());
    node.caller = node.admin("bob", ENROLMENT);

    assertEquals("example.", node.admin().explainSteering(explain).getZone());
    assertEquals(List.of("www.example."), node.admin().getSteeringUses(uses).getOwnersList());
    var pools = node.admin().listPools(ListSteeringRequest.getDefaultInstance());
    assertEquals(2, pools.getPoolsCount());
    for (var reply : List.of(node.admin().explainSteering(explain), list(), pools)) {
      assertFalse(reply.toString().contains("secret"), reply::toString);
    }
  }

  @Test
  void aPublicParentIsNeverToldToDelegateAnInternalZone() throws Exception {
    put(view("office"));
    assertCommitted(edit(node, createZone("example.")));
    assertCommitted(edit(node, createZone("corp.example.").setPrivate(true)));
    assertCommitted(edit(node, createZone("lab.example..office")));
    assertCommitted(
        edit(
            node,
            createZone("www.corp.example.").setSetup(ZoneSetup.newBuilder().setPublic(true))));
    node.set(
        SettingsChanges.setting(Kind.SIGNED_ZONE, "example.")
            .setSignedZone(SignedZone.getDefaultInstance())
            .build());
    var parents = node.context.parents();

    for (var zone : List.of("corp.example.", "lab.example..office")) {
      var warning = parents.missingDelegation(ZoneId.parse(zone)).orElseThrow().text();
      assertContains("negative trust anchor", warning);
      assertFalse(warning.contains("record add"), warning);
    }
    assertEquals(3, parents.missingDelegations(ZoneId.parse("example.")).count());
    // The parent of the public zone is the public grandparent.
    var lasting = parents.missingDelegations().map(Problem::text).toList();
    assertEquals(1, lasting.size(), lasting::toString);
    assertContains("record add example. www.corp.example. NS", lasting);
  }
}
