package io.swarmdns.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.ExportRequest;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.Operations;
import io.swarmdns.proto.PlacedZone;
import io.swarmdns.proto.RRsetText;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.proto.ZoneText;
import io.swarmdns.zone.name.ZoneId;

/// Shorthands for the zone requests and assertions that the admin service tests share.
public final class AdminRequests {
  static final String ZONE =
      """
      @ 300 SOA ns hostmaster 1 7200 3600 1209600 300
      @ 300 NS ns
      ns 300 A 192.0.2.1
      """;

  public static EditProgress edit(TestNode at, ZoneEdit.Builder... zones) {
    var changeset = Changeset.newBuilder().setRequestId(at.requestId());
    for (var zone : zones) {
      changeset.addZones(zone);
    }
    return edit(at, changeset);
  }

  static EditProgress edit(TestNode at, Changeset.Builder changeset) {
    return at.admin().edit(EditRequest.newBuilder().setChangeset(changeset).build()).next();
  }

  /// Commits an edit whose first reply is a warning, and returns that warning.
  static String commitWithWarning(TestNode at, ZoneEdit.Builder zone) {
    var changeset = Changeset.newBuilder().setRequestId(at.requestId()).addZones(zone);
    var replies = at.admin().edit(EditRequest.newBuilder().setChangeset(changeset).build());
    var warning = replies.next().getImporting().getWarning();
    assertCommitted(replies.next());
    return warning;
  }

  static ZoneEdit.Builder createZone(String origin, int group) {
    return createZone(origin).setGroup(group);
  }

  public static ZoneEdit.Builder createZone(String origin) {
    return ZoneEdit.newBuilder().setOrigin(origin).setCreate(ZoneText.newBuilder().setText(ZONE));
  }

  static ZoneEdit.Builder remove(String origin) {
    return ZoneEdit.newBuilder().setOrigin(origin).setRemove(true);
  }

  static ZoneEdit.Builder setAddress(String origin, String address) {
    var set = RRsetText.newBuilder().setOwner("www").setType("A").addRecords(address);
    return ZoneEdit.newBuilder()
        .setOrigin(origin)
        .setOperations(Operations.newBuilder().addOperations(Operation.newBuilder().setSet(set)));
  }

  public static void assertCommitted(EditProgress progress) {
    assertTrue(progress.hasCommitted(), progress.toString());
  }

  static void assertRefused(Refused.Kind kind, EditProgress progress) {
    assertEquals(kind, progress.getRefused().getKind(), progress.toString());
  }

  static ZoneInfo zone(TestNode at, String origin) {
    return at.admin().getZone(ZoneRequest.newBuilder().setOrigin(origin).build());
  }

  public static void assertFails(Status.Code code, String part, Runnable call) {
    var failure = assertThrows(StatusRuntimeException.class, call::run);
    assertEquals(code, failure.getStatus().getCode(), failure.toString());
    assertTrue(String.valueOf(failure.getMessage()).contains(part), failure.toString());
  }

  /// Returns the recorded placement of a zone, or the default (group 0) if none is recorded.
  static PlacedZone placed(TestNode at, String origin) {
    return at.state
        .settings()
        .placedZones()
        .getOrDefault(ZoneId.ofOrigin(origin), PlacedZone.getDefaultInstance());
  }

  /// Exports a zone from a node, and collapses each run of spaces to one space.
  static String exportText(TestNode at, String origin) {
    var text = new StringBuilder();
    at.admin()
        .exportZone(ExportRequest.newBuilder().setOrigin(origin).build())
        .forEachRemaining(piece -> text.append(piece.getText()));
    return text.toString().replaceAll(" +", " ");
  }

  private AdminRequests() {}
}
