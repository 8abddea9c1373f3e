package io.swarmdns.admin;

import static io.swarmdns.admin.AdminRequests.assertCommitted;
import static io.swarmdns.admin.AdminRequests.assertFails;
import static io.swarmdns.admin.AdminRequests.assertRefused;
import static io.swarmdns.admin.AdminRequests.createZone;
import static io.swarmdns.admin.AdminRequests.edit;
import static io.swarmdns.admin.AdminRequests.remove;
import static io.swarmdns.admin.AdminRequests.setAddress;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Context;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.swarmdns.admin.rpc.GossipNodeState;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.MetadataEntries;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.AdminPolicy.Level;
import io.swarmdns.proto.ApiKey;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.DiffRequest;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.ExportRequest;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.HistoryRequest;
import io.swarmdns.proto.ListZonesRequest;
import io.swarmdns.proto.MetadataChange;
import io.swarmdns.proto.PutPoolRequest;
import io.swarmdns.proto.ReadZoneRequest;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.SecondarySetting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SignZoneRequest;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.proto.View;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.proto.ZonePrivacyRequest;
import io.swarmdns.zone.name.ZoneId;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests what a credential with a zone list learns about private zones and views. The names of the
/// hidden zones contain [#NAME_MARKER], and their records and comments contain [#DATA_MARKER].
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // initialized by start()
@Tag("slow")
class HiddenZonesTest {
  private static final String NAME_MARKER = "covert";
  private static final String DATA_MARKER = "secret-data";
  private static final String PUBLIC = "example.org.";
  private static final String PRIVATE = "covert.example.org.";
  private static final String IN_VIEW = "covert-lab.example.org..office";
  private static final String DELETED = "covert-old.example.org.";
  private static final List<String> HIDDEN = List.of(PRIVATE, IN_VIEW, DELETED);

  private TestNode node;
  private int administrators;

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    node = new TestNode(directory);
    node.set(
        SettingsChanges.setting(Kind.FEATURE_LEVEL, Settings.SINGLETON)
            .setFeatureLevel(FeatureLevel.CURRENT)
            .build());
    node.set(
        SettingsChanges.setting(Kind.VIEW, "office")
            .setView(View.newBuilder().setName("office").addReferences(PRIVATE))
            .build());
    assertCommitted(edit(node, createZone(PUBLIC)));
    assertCommitted(edit(node, createZone("example.net.")));
    for (var zone : HIDDEN) {
      createMarked(zone);
      configure(zone);
    }
    assertCommitted(edit(node, remove(DELETED)));
    node.enrol("n2", Role.PRIMARY, true);
    var n2 = Objects.requireNonNull(node.gossip.get("n2"));
    var metadata = n2.metadata().toBuilder();
    metadata
        .addTroublesBuilder()
        .setText("the ALIAS at www." + PRIVATE + " to " + DATA_MARKER + " fails");
    metadata.addTroublesBuilder().setText("zone " + IN_VIEW + ": " + DATA_MARKER);
    metadata.addTroublesBuilder().setText("zone " + PUBLIC + " has a public problem");
    node.gossip.put("n2", new GossipNodeState(metadata.build(), true, n2.lastHeardMillis()));
  }

  private void createMarked(String zone) {
    var creation = createZone(zone).setPrivate(ZoneId.parse(zone).isInDefaultView());
    creation.getCreateBuilder().setText(AdminRequests.ZONE + DATA_MARKER + " 300 TXT x\n");
    assertCommitted(
        edit(
            node,
            Changeset.newBuilder()
                .setRequestId(node.requestId())
                .setComment(DATA_MARKER)
                .addZones(creation)));
  }

  private void configure(String zone) throws Exception {
    var admin = node.admin();
    var _ =
        admin.addGrant(
            Grant.newBuilder()
                .addVerbs(Grant.Verb.TRANSFER)
                .addZones(zone)
                .addNetworks("10.0.0.0/8")
                .build());
    var _ =
        admin.addSecondary(
            SecondarySetting.newBuilder()
                .setAddress("127.0.0.1:" + (1 + HIDDEN.indexOf(zone)))
                .addZones(zone)
                .build());
    var _ = admin.signZone(SignZoneRequest.newBuilder().setOrigin(zone).build());
    var _ =
        admin.changeMetadata(
            MetadataChange.newBuilder()
                .setOrigin(zone)
                .addEntries(MetadataEntries.entry("X-NOTE", List.of(DATA_MARKER)))
                .build());
    var pool = PutPoolRequest.newBuilder();
    pool.getPoolBuilder()
        .setName(DATA_MARKER)
        .setZone(zone)
        .addTargetsBuilder()
        .setAddress("10.0.0.1");
    var _ = admin.putPool(pool.build());
    var _ = editor(false, zone);
  }

  @AfterAll
  void stop() {
    node.close();
  }

  @BeforeEach
  void becomeOwner() {
    node.caller = TestNode.OWNER;
  }

  private Caller editor(boolean includesPrivate, String zone) throws Exception {
    var name = "editor" + ++administrators;
    var enrolment = "%032x".formatted(administrators);
    var policy =
        AdminPolicy.newBuilder()
            .setLevel(Level.EDITOR)
            .addZones(zone)
            .setIncludePrivate(includesPrivate)
            .setEnrolment(ByteString.fromHex(enrolment));
    node.set(SettingsChanges.setting(Kind.ADMIN, name).setAdmin(policy).build());
    return node.admin(name, enrolment);
  }

  /// Returns the replies or the error as text. Of an endless stream, only the first reply is read.
  private <Q, R> String call(MethodDescriptor<Q, R> method, Message request) {
    var text = new StringBuilder();
    try (var context = Context.current().withCancellation()) {
      context.run(() -> {
        var replies =
            ClientCalls.blockingServerStreamingCall(
                node.admin().getChannel(),
                method,
                CallOptions.DEFAULT,
                method.parseRequest(request.toByteString().newInput()));
        while (replies.hasNext()
            && (text.isEmpty() || !method.equals(AdminGrpc.getWatchStatusMethod()))) {
          text.append(replies.next()).append('\n');
        }
      });
    } catch (StatusRuntimeException e) {
      text.append(e.getMessage());
    }
    return text.toString();
  }

  private static Message emptyRequest(MethodDescriptor<?, ?> method) {
    return (Message) method.parseRequest(InputStream.nullInputStream());
  }

  /// Returns one request for each string field up to a depth, with the text in that field.
  private static Stream<Message> requestsWith(String text, Message empty, int depth) {
    return empty.getDescriptorForType().getFields().stream()
        .flatMap(field -> {
          Stream<?> values =
              switch (field.getJavaType()) {
                case STRING -> Stream.of(text);
                case MESSAGE ->
                    depth == 1
                        ? Stream.empty()
                        : requestsWith(
                            text, empty.toBuilder().newBuilderForField(field).build(), depth - 1);
                default -> Stream.empty();
              };
          return values.map(value ->
              empty.toBuilder()
                  .setField(field, field.isRepeated() ? List.of(value) : value)
                  .build());
        });
  }

  @Test
  @Tag("no-mutants")
  void noOperationRevealsTheNameOrTheDataOfAHiddenZone() throws Exception {
    var key = ApiKey.newBuilder().setName("scoped").setLevel(Level.EDITOR).addZones(PUBLIC);
    var _ = node.admin().createApiKey(key.build());
    for (var caller : List.of(editor(false, PUBLIC), new Caller.KeyHolder("scoped"))) {
      node.caller = caller;
      for (var row : node.service.operations()) {
        var empty = emptyRequest(row.method());
        if (call(row.method(), empty).contains("requires the level owner")) {
          continue;
        }

        var harmless =
            Stream.of("*", "covurt.example.org.", "covurt-old.example.org.")
                .flatMap(text -> requestsWith(text, empty, 3));
        for (var request : Stream.concat(Stream.of(empty), harmless).toList()) {
          var reply = call(row.method(), request);
          assertFalse(
              reply.contains(NAME_MARKER) || reply.contains(DATA_MARKER),
              () -> row.method().getBareMethodName() + " " + request + reply);
        }
        for (var request : HIDDEN.stream().flatMap(zone -> requestsWith(zone, empty, 3)).toList()) {
          var reply = call(row.method(), request);
          assertFalse(
              reply.contains(DATA_MARKER),
              () -> row.method().getBareMethodName() + " " + request + reply);
        }
      }
    }
  }

  @Test
  void theListsShowTheHiddenZonesToACallerWithoutAScope() {
    for (var method :
        List.of(
            AdminGrpc.getListZonesMethod(),
            AdminGrpc.getListDeletedZonesMethod(),
            AdminGrpc.getListGrantsMethod(),
            AdminGrpc.getListSecondariesMethod(),
            AdminGrpc.getListSigningMethod(),
            AdminGrpc.getListPoolsMethod(),
            AdminGrpc.getListAdminsMethod(),
            AdminGrpc.getListViewsMethod(),
            AdminGrpc.getGetStatusMethod())) {
      assertTrue(
          call(method, emptyRequest(method)).contains(NAME_MARKER), method::getFullMethodName);
    }
  }

  @Test
  void publicZonesAndTheirWarningsRemainVisible() throws Exception {
    node.caller = editor(false, PUBLIC);
    assertTrue(listed(ListZonesRequest.newBuilder()).containsAll(List.of("example.net.", PUBLIC)));
    assertTrue(
        call(AdminGrpc.getGetStatusMethod(), StatusRequest.getDefaultInstance())
            .contains("has a public problem"));
  }

  @Test
  void aListCanBeLimitedToSubtrees() {
    assertEquals(
        List.of("example.net.", PRIVATE),
        listed(ListZonesRequest.newBuilder().addWithin(PRIVATE).addWithin("net.")));
    var inView = listed(ListZonesRequest.newBuilder().addWithin("..office"));
    assertTrue(inView.contains(IN_VIEW) && !inView.contains(PUBLIC), inView::toString);
  }

  private List<String> listed(ListZonesRequest.Builder request) {
    return node.admin().listZones(request.build()).getZonesList().stream()
        .map(ZoneInfo::getOrigin)
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "covert.example.org., false, covert.example.org.",
    "example.org., true, covert.example.org.",
    "..office, false, covert-lab.example.org..office",
    "example.org..office, true, covert-lab.example.org..office"
  })
  void aScopeCoversOnlyWhatItNames(String scope, boolean includesPrivate, String covered)
      throws Exception {
    node.caller = editor(includesPrivate, scope);
    assertEquals(
        List.of(covered),
        listed(ListZonesRequest.newBuilder().setContains(NAME_MARKER).setPageSize(1)));
    assertTrue(AdminRequests.exportText(node, covered).contains(DATA_MARKER));
    assertCommitted(edit(node, setAddress(covered, "10.0.0.2")));
    var other = covered.equals(PRIVATE) ? IN_VIEW : PRIVATE;
    assertFails(
        Status.Code.PERMISSION_DENIED, other, () -> edit(node, setAddress(other, "10.0.0.2")));
  }

  @Test
  void theListCanBeLimitedToOneView() {
    assertEquals(List.of(IN_VIEW), listed(ListZonesRequest.newBuilder().setView("office")));
    assertFalse(listed(ListZonesRequest.newBuilder().setView("")).contains(IN_VIEW));
    assertTrue(AdminRequests.zone(node, PRIVATE).getPrivate());
  }

  @Test
  void aScopeCannotPublishOrCopyAPrivateZoneThatItDoesNotCover() throws Exception {
    node.caller = editor(false, PUBLIC);
    assertFails(Status.Code.PERMISSION_DENIED, PRIVATE, () -> publish(PRIVATE));
    assertRefused(
        Refused.Kind.NOT_ALLOWED, edit(node, createZone("new.example.org.").setPrivate(true)));
    node.caller = editor(true, "..office");
    var overlay = ZoneEdit.newBuilder().setOrigin(PRIVATE + ".office").setOverlay(true);
    assertFails(Status.Code.PERMISSION_DENIED, PRIVATE, () -> edit(node, overlay));
  }

  @Test
  void aScopeCannotCopyTheNamesOfAHiddenZoneIntoItsReverseZone() throws Exception {
    var reverse = "10.in-addr.arpa.";
    assertCommitted(edit(node, createZone(reverse).setPrivate(true)));
    node.caller = editor(false, reverse);

    assertFails(Status.Code.PERMISSION_DENIED, PRIVATE, () -> edit(node, follow(reverse, PRIVATE)));
    assertCommitted(edit(node, follow(reverse, PUBLIC)));
  }

  private static ZoneEdit.Builder follow(String reverse, String forward) {
    var change = ZoneEdit.newBuilder().setOrigin(reverse);
    change.getOperationsBuilder().addOperationsBuilder().getPtrSourcesBuilder().addZones(forward);
    return change;
  }

  @Test
  void anRRsetThatAnOverlayHidesIsNotListed() {
    var overlay = "example.net..office";
    var hide = ZoneEdit.newBuilder().setOrigin(overlay);
    hide.getOperationsBuilder().addOperationsBuilder().setRemoveName("www");
    var read = ReadZoneRequest.newBuilder().setOrigin(overlay).build();
    assertCommitted(edit(node, setAddress("example.net.", "192.0.2.9")));
    assertCommitted(edit(node, ZoneEdit.newBuilder().setOrigin(overlay).setOverlay(true)));
    var before = call(AdminGrpc.getReadZoneMethod(), read);
    assertCommitted(edit(node, hide));
    var after = call(AdminGrpc.getReadZoneMethod(), read);
    assertCommitted(edit(node, remove(overlay)));

    assertTrue(before.contains("owner: \"www."), before);
    assertFalse(after.contains("owner: \"www."), after);
  }

  @Test
  void aRollbackWarnsOnlyIfItPublishesAPrivateVersion() {
    var zone = "rolled.example.org.";
    assertCommitted(edit(node, createZone(zone).setPrivate(true)));
    int privateSerial = AdminRequests.zone(node, zone).getSerial();
    assertCommitted(edit(node, setAddress(zone, "192.0.2.8")));
    int publishedSerial = AdminRequests.zone(node, zone).getSerial();
    publish(zone);
    assertCommitted(edit(node, setAddress(zone, "192.0.2.9")));

    for (var method : List.of(AdminGrpc.getPlanEditMethod(), AdminGrpc.getEditMethod())) {
      assertFalse(call(method, rollback(zone, publishedSerial)).contains("was private"));
      assertTrue(call(method, rollback(zone, privateSerial)).contains("was private"));
    }
  }

  private EditRequest rollback(String zone, int serial) {
    var request = EditRequest.newBuilder();
    request
        .getChangesetBuilder()
        .setRequestId(node.requestId())
        .addZones(ZoneEdit.newBuilder().setOrigin(zone).setRollBackTo(serial));
    return request.build();
  }

  private void publish(String zone) {
    var _ = node.admin().setZonePrivacy(ZonePrivacyRequest.newBuilder().setOrigin(zone).build());
  }

  @Test
  void thePrivatePastOfAPublishedZoneStaysHidden() throws Exception {
    var zone = "published.example.org.";
    assertCommitted(edit(node, createZone(zone).setPrivate(true)));
    assertCommitted(edit(node, setAddress(zone, "10.9.9.9")));
    var past =
        ExportRequest.newBuilder()
            .setOrigin(zone)
            .setSerial(AdminRequests.zone(node, zone).getSerial())
            .build();
    assertCommitted(edit(node, setAddress(zone, "192.0.2.9")));
    publish(zone);
    node.caller = editor(true, PUBLIC);
    assertTrue(call(AdminGrpc.getExportZoneMethod(), past).contains("10.9.9.9"));

    node.caller = editor(false, PUBLIC);
    assertFalse(call(AdminGrpc.getExportZoneMethod(), past).contains("10.9.9.9"));
    assertFalse(
        call(AdminGrpc.getGetDiffMethod(), DiffRequest.newBuilder().setOrigin(zone).build())
            .contains("10.9.9.9"));
    assertRefused(
        Refused.Kind.NO_SUCH_SERIAL,
        edit(node, ZoneEdit.newBuilder().setOrigin(zone).setRollBackTo(past.getSerial())));
    assertEquals(
        1,
        node.admin()
            .getHistory(HistoryRequest.newBuilder().setOrigin(zone).build())
            .getEntriesCount());
  }
}
