package io.swarmdns.admin;

import static io.swarmdns.admin.AdminRequests.ZONE;
import static io.swarmdns.admin.AdminRequests.assertCommitted;
import static io.swarmdns.admin.AdminRequests.assertFails;
import static io.swarmdns.admin.AdminRequests.assertRefused;
import static io.swarmdns.admin.AdminRequests.createZone;
import static io.swarmdns.admin.AdminRequests.edit;
import static io.swarmdns.admin.AdminRequests.exportText;
import static io.swarmdns.admin.AdminRequests.placed;
import static io.swarmdns.admin.AdminRequests.remove;
import static io.swarmdns.admin.AdminRequests.setAddress;
import static io.swarmdns.admin.AdminRequests.zone;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.stub.MetadataUtils;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.AdminPolicy.Level;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.FollowRequest;
import io.swarmdns.proto.HistoryRequest;
import io.swarmdns.proto.ListTokensRequest;
import io.swarmdns.proto.ListZonesRequest;
import io.swarmdns.proto.Precondition;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.proto.SwarmPolicy;
import io.swarmdns.proto.Wait;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.proto.ZoneText;
import io.swarmdns.zone.name.DomainName;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests requests for zones in several placement groups, sent to nodes that do not hold every
/// group. `n1` holds group 1, and `n2` holds group 2.
@Tag("slow")
class PlacedZonesTest {
  @TempDir Path directory;
  private TestNode n1;
  private TestNode n2;
  private TestGroup first;
  private TestGroup second;

  @BeforeEach
  void start() throws Exception {
    n1 = new TestNode(directory.resolve("n1"));
    n2 = new TestNode("n2", directory.resolve("n2"), n1);
    first = n1.hold(1);
    second = n2.hold(2);
  }

  @AfterEach
  void stop() {
    n1.close();
    n2.close();
  }

  @Test
  void anyNodeAnswersForAnyZone() throws Exception {
    assertCommitted(edit(n1, createZone("example.", 2)));
    assertCommitted(edit(n1, setAddress("example.", "192.0.2.7")));
    assertEquals(2, zone(n1, "example").getGroup());
    assertEquals(zone(n2, "example"), zone(n1, "example"));
    var text = exportText(n1, "example");
    assertTrue(text.contains("www.example. 300 IN A 192.0.2.7"), text);
    var history = HistoryRequest.newBuilder().setOrigin("example").build();
    assertEquals(2, n1.admin().getHistory(history).getEntriesCount());
    assertTrue(n1.plan(n1.header("example"), ZONE).getFirst().hasSummary());
    assertCommitted(n1.importText(n1.header("example"), ZONE).getLast());
    assertEquals(3, zone(n1, "example").getSerial());
    assertCommitted(edit(n1, remove("example.")));
    assertFails(Status.Code.NOT_FOUND, "zone example. not found", () -> zone(n1, "example"));
    assertEquals(0, n1.state.settings().placedZones().size(), "number of registered zone names");
  }

  @Test
  void theAuditLogRecordsTheForwardingNode() {
    var asked = new ConcurrentSkipListSet<String>();
    first.state.audit(changes -> changes.forEach(change -> asked.add(change.getNode())));
    assertCommitted(edit(n2, createZone("example.", 1)));
    assertCommitted(edit(n2, setAddress("example.", "192.0.2.7")));
    assertEquals(Set.of("n2"), asked, "n2 forwarded the changes to n1");
  }

  /// The nodes stream imports and exports instead of buffering the whole text in memory.
  @Test
  void aLargeZonePassesThroughANodeThatDoesNotHoldIt() throws Exception {
    var large = new StringBuilder(ZONE);
    for (int i = 0; i < 200_000; i++) {
      large.append("n").append(i).append(" 60 A 192.0.2.1\n");
    }
    assertCommitted(n1.importText(n1.header("example").setGroup(2), large.toString()).getLast());
    var text = exportText(n1, "example");
    assertEquals(200_003, text.lines().filter(line -> line.contains(" IN ")).count());
  }

  @Test
  void aNewZoneIsPlacedByTheClusterPolicy() throws Exception {
    n1.set(
        Setting.newBuilder()
            .setKey(Settings.key(Kind.SWARM, Settings.SINGLETON))
            .setSwarm(SwarmPolicy.newBuilder().setPlacedGroups(2))
            .build());
    for (int i = 0; i < 20; i++) {
      assertCommitted(edit(i % 2 == 0 ? n1 : n2, createZone("z" + i + ".")));
    }
    assertCommitted(edit(n1, createZone("everywhere.", 0)));
    var groups = new ArrayList<Integer>();
    n2.admin()
        .listZones(ListZonesRequest.getDefaultInstance())
        .getZonesList()
        .forEach(zone -> groups.add(zone.getGroup()));
    assertEquals(21, groups.size());
    assertEquals(1, groups.stream().filter(group -> group == 0).count());
    assertTrue(groups.contains(1) && groups.contains(2), groups.toString());
    assertEquals(
        21,
        n1.admin().getStatus(StatusRequest.getDefaultInstance()).getZones(),
        "total number of zones");
  }

  @Test
  void onlyOneConcurrentCreationSucceeds() throws Exception {
    for (int i = 0; i < 20; i++) {
      var origin = "z" + i + ".";
      var first = CompletableFuture.supplyAsync(() -> edit(n1, createZone(origin, 2)));
      var other = CompletableFuture.supplyAsync(() -> edit(n2, createZone(origin, 1)));
      var third = edit(n1, createZone(origin, 0));
      var all = List.of(first.get(), other.get(), third);
      assertEquals(1, all.stream().filter(EditProgress::hasCommitted).count(), all.toString());
      all.stream()
          .filter(EditProgress::hasRefused)
          .forEach(refusal -> assertRefused(Refused.Kind.ZONE_EXISTS, refusal));
      assertEquals(i + 1, zones(n1, 100).size());
    }
  }

  @Test
  void aZoneThatIsRefusedLeavesItsNameFree() throws Exception {
    var broken = ZoneText.newBuilder().setText("@ 300 NS ns");
    assertRefused(Refused.Kind.INVALID, edit(n1, createZone("example.", 2).setCreate(broken)));
    assertCommitted(edit(n1, createZone("example.", 1)));
  }

  /// A client repeats its request, as it would after a lost reply.
  @Test
  void aRepeatedRequestCreatesItsZoneOnce() {
    var changeset =
        Changeset.newBuilder().setRequestId(n1.requestId()).addZones(createZone("example.", 2));
    assertCommitted(edit(n1, changeset));
    assertTrue(edit(n2, changeset).getCommitted().getRepeated());
    var removal = Changeset.newBuilder().setRequestId(n1.requestId()).addZones(remove("example."));
    assertCommitted(edit(n1, removal));
    assertCommitted(edit(n1, createZone("example.", 2)));
    edit(n1, removal);
    assertEquals(2, zone(n1, "example").getGroup());
  }

  /// While a name is only reserved, queries for it are still answered from the enclosing zone.
  @Test
  void aZoneNameIsOnlyReservedUntilTheZoneExists() {
    var changeset =
        Changeset.newBuilder().setRequestId(n1.requestId()).addZones(createZone("example.", 2));
    second.log.leader(false);
    assertRefused(Refused.Kind.NO_LEADER, edit(n1, changeset));
    assertEquals(changeset.getRequestId(), placed(n1, "example.").getMaker());
    second.log.leader(true);
    assertCommitted(edit(n1, changeset));
    assertTrue(placed(n1, "example.").getMaker().isEmpty());
  }

  private static List<String> zones(TestNode at, int pageSize) {
    var names = new ArrayList<String>();
    var request = ListZonesRequest.newBuilder().setPageSize(pageSize);
    while (true) {
      var page = at.admin().listZones(request.build());
      assertTrue(page.getZonesCount() <= pageSize, "a page of " + page.getZonesCount());
      page.getZonesList().forEach(zone -> names.add(zone.getOrigin()));
      if (!page.getMore()) {
        return names;
      }
      request.setAfter(names.getLast());
    }
  }

  @Test
  void allZonesAreListedInOneOrder() {
    var zones = new ArrayList<DomainName>();
    for (int group = 0; group < 3; group++) {
      var changeset = Changeset.newBuilder().setRequestId(n1.requestId());
      for (int i = 0; i < 40; i++) {
        // The zones of group 2 sort last.
        var origin = "z" + i + (group == 2 ? ".z." : ".g" + i % 7 + group + ".");
        zones.add(DomainName.parse(origin));
        changeset.addZones(createZone(origin, group));
      }
      assertCommitted(edit(n1, changeset));
    }
    var sorted = zones.stream().sorted().map(Object::toString).toList();
    for (int pageSize : new int[] {1, 7, 50, 1_000}) {
      assertEquals(sorted, zones(n1, pageSize));
    }
  }

  @Test
  void anEditCannotSpanGroups() {
    assertRefused(Refused.Kind.OTHER_GROUP, edit(n1, createZone("a.", 1), createZone("b.", 2)));
    assertCommitted(edit(n1, createZone("a.", 1)));
    assertCommitted(edit(n1, createZone("b.", 2)));
    assertRefused(
        Refused.Kind.OTHER_GROUP,
        edit(n1, setAddress("a.", "192.0.2.7"), setAddress("b.", "192.0.2.7")));
    var condition = Precondition.newBuilder().setOrigin("a.").setZoneExists(false);
    assertRefused(
        Refused.Kind.OTHER_GROUP,
        edit(
            n1,
            Changeset.newBuilder()
                .setRequestId(n1.requestId())
                .addPreconditions(condition)
                .addZones(setAddress("b.", "192.0.2.7"))));
    assertEquals(1, zone(n1, "a").getSerial());
  }

  @Test
  void waitLiveCoversOnlyTheGroupsNodes() {
    second.liveNodes.clear();
    second.liveNodes.put("n2", "draining");
    var replies = new ArrayList<EditProgress>();
    n1.admin()
        .edit(
            EditRequest.newBuilder()
                .setWait(Wait.LIVE)
                .setChangeset(
                    Changeset.newBuilder()
                        .setRequestId(n1.requestId())
                        .addZones(createZone("example.", 2)))
                .build())
        .forEachRemaining(replies::add);
    assertEquals(
        List.of("n2"),
        replies.getLast().getLive().getNodesList().stream().map(node -> node.getNode()).toList());
  }

  @Test
  void anUnreachableGroupIsReported() {
    assertCommitted(edit(n1, createZone("a.", 1)));
    assertCommitted(edit(n1, createZone("b.", 2)));
    n2.close();
    assertFails(Status.Code.UNAVAILABLE, "placement group 2", () -> zone(n1, "b"));
    var listed = n1.admin().listZones(ListZonesRequest.getDefaultInstance()).getZonesList();
    assertEquals(List.of(false, true), listed.stream().map(ZoneInfo::getUnreachable).toList());
    assertFails(
        Status.Code.NOT_FOUND, "placement group 9 not found", () -> edit(n1, createZone("c.", 9)));
  }

  @Test
  void aZoneInAGroupFollowsNoFile() {
    assertCommitted(edit(n1, createZone("example.", 2)));
    assertFails(
        Status.Code.FAILED_PRECONDITION,
        "swarmctl zone move example. 0",
        () -> n1.admin().followZone(FollowRequest.newBuilder().setOrigin("example").build()));
    n1.admin().releaseZone(ZoneRequest.newBuilder().setOrigin("example").build());
  }

  private void enrolAdministrator(TestNode at, Level level) throws Exception {
    var enrolment = ClusterCa.newEnrolment();
    n1.set(
        Setting.newBuilder()
            .setKey(Settings.key(Kind.ADMIN, "alice"))
            .setAdmin(
                AdminPolicy.newBuilder()
                    .setLevel(level)
                    .setEnrolment(ByteString.copyFrom(HexFormat.of().parseHex(enrolment))))
            .build());
    at.caller = at.admin("alice", enrolment);
  }

  @Test
  void aForwardedCallKeepsItsCaller() throws Exception {
    enrolAdministrator(n1, Level.EDITOR);
    assertCommitted(edit(n1, createZone("example.", 2)));
    assertEquals("alice", zone(n2, "example").getChangedBy());
    enrolAdministrator(n1, Level.READER);
    assertEquals(1, zone(n1, "example").getSerial());
    assertFails(
        Status.Code.PERMISSION_DENIED,
        "alice has the level reader",
        () -> edit(n1, setAddress("example.", "192.0.2.7")));
  }

  private static Metadata claim(String caller) {
    var headers = new Metadata();
    headers.put(Metadata.Key.of("swarmdns-caller", Metadata.ASCII_STRING_MARSHALLER), caller);
    headers.put(Metadata.Key.of("swarmdns-group", Metadata.ASCII_STRING_MARSHALLER), "0");
    return headers;
  }

  private static AdminGrpc.AdminBlockingStub claiming(Channel to, String caller) {
    return AdminGrpc.newBlockingStub(to)
        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(claim(caller)));
  }

  @Test
  void onlyNodesMayForwardAndOnlyZoneCalls() throws Exception {
    enrolAdministrator(n2, Level.READER);
    var request = ListZonesRequest.getDefaultInstance();
    assertFails(
        Status.Code.PERMISSION_DENIED,
        "only cluster nodes may forward calls",
        () -> claiming(n2.channel(), "local").listZones(request));
    var asNode = n1.asNode(n2.channel());
    assertFalse(claiming(asNode, "local").listZones(request).getMore());
    assertFails(
        Status.Code.PERMISSION_DENIED,
        "this operation cannot be forwarded",
        () -> claiming(asNode, "local").listTokens(ListTokensRequest.getDefaultInstance()));
    var unknown = ClusterCa.found(InstantSource.system()).authority().cluster();
    assertFails(
        Status.Code.PERMISSION_DENIED,
        "administrators of its own cluster",
        () ->
            claiming(asNode, "swarmdns:" + unknown + "/admin/alice/" + ClusterCa.newEnrolment())
                .listZones(request));
  }
}
