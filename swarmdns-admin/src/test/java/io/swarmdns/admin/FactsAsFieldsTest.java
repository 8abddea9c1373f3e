package io.swarmdns.admin;

import static io.swarmdns.admin.AdminRequests.assertCommitted;
import static io.swarmdns.admin.AdminRequests.createZone;
import static io.swarmdns.admin.AdminRequests.edit;
import static io.swarmdns.admin.AdminRequests.remove;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.swarmdns.authority.settings.SettingKinds;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.Declarations;
import io.swarmdns.proto.FieldAnnotations;
import io.swarmdns.proto.HistoryEntry;
import io.swarmdns.proto.HistoryRecord.Source;
import io.swarmdns.proto.HistoryRequest;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.TsigKey;
import io.swarmdns.proto.ZoneEdit;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that the facts on which the admin service acts are fields, which no name or comment can
/// imitate.
class FactsAsFieldsTest {
  @TempDir Path directory;

  @Test
  void theHistoryStoresTheSourceOfEachChange() throws Exception {
    try (var cluster = new PrivacyCluster(directory)) {
      var node = cluster.node;
      var creation =
          Changeset.newBuilder()
              .setRequestId(node.requestId())
              .setComment("undeleted")
              .addZones(createZone("a."));
      node.leader
          .submit(
              SubmitRequest.newBuilder()
                  .setAuthor("signer")
                  .setAllZonesAllowed(true)
                  .setChangeset(creation)
                  .build())
          .get();
      assertCommitted(edit(node, remove("a.")));
      assertCommitted(
          edit(
              node,
              Changeset.newBuilder()
                  .setRequestId(node.requestId())
                  .setComment("ticket 1")
                  .addZones(ZoneEdit.newBuilder().setOrigin("a.").setUndelete(true))));
      var history = node.admin().getHistory(HistoryRequest.newBuilder().setOrigin("a.").build());
      assertEquals(
          List.of(Source.UNDELETE, Source.CLIENT, Source.CLIENT),
          history.getEntriesList().stream().map(HistoryEntry::getSource).toList());
    }
  }

  @Test
  void theStatusHasACodeForEachWarningAndListsTheJobs() throws Exception {
    try (var node = new TestNode(directory)) {
      node.log.leader(false);
      var status = node.admin().getStatus(StatusRequest.getDefaultInstance());
      assertEquals(status.getWarningsCount(), status.getWarningDetailsCount());
      assertEquals("no-leader", status.getWarningDetails(0).getCode());
      assertEquals("group events", status.getJobs(0).getName());
    }
  }

  @Test
  void everyFieldThatIsNamedLikeAZoneIsMarkedAsOne() {
    var pending = new ArrayDeque<Descriptor>();
    var seen = new HashSet<Descriptor>();
    StatusRequest.getDescriptor()
        .getFile()
        .findServiceByName("Admin")
        .getMethods()
        .forEach(method -> pending.addAll(List.of(method.getInputType(), method.getOutputType())));
    while (!pending.isEmpty()) {
      for (var field : pending.pop().getFields()) {
        if (field.getType() == FieldDescriptor.Type.MESSAGE && seen.add(field.getMessageType())) {
          pending.add(field.getMessageType());
        } else if (field.getType() == FieldDescriptor.Type.STRING
            && field.getName().matches("origins?|zones?|as")) {
          assertTrue(field.getOptions().getExtension(FieldAnnotations.zoneId), field.getFullName());
        }
      }
    }
  }

  @Test
  void anExportedSettingHasNoSecret() {
    var key =
        Setting.newBuilder()
            .setTsigKey(TsigKey.newBuilder().setSecret(ByteString.copyFromUtf8("secret")))
            .build();
    assertEquals(
        ByteString.EMPTY,
        SettingKinds.of(Kind.TSIG_KEY).export(key).getKeys(0).getSecret().getValueBytes());
    assertEquals(
        Declarations.getDefaultInstance(), SettingKinds.of(Kind.COOKIE_SECRETS).export(key));
  }
}
