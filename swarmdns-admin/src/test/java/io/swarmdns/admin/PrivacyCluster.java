package io.swarmdns.admin;

import static io.swarmdns.admin.AdminRequests.assertCommitted;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.View;
import io.swarmdns.proto.ZonePrivacyReply;
import io.swarmdns.proto.ZonePrivacyRequest;
import io.swarmdns.zone.name.ZoneId;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// One node with the placement groups 0 and 1 and the view `office`, for tests of private zones.
final class PrivacyCluster implements AutoCloseable {
  final TestNode node;
  private final List<TestGroup> groups;

  PrivacyCluster(Path directory) throws Exception {
    node = new TestNode(directory);
    groups = List.of(node.rootGroup, node.hold(1));
    node.state.setHeldGroups(number -> Optional.of(groups.get(number).state));
    node.set(setting(Kind.VIEW, "office").setView(View.newBuilder().setName("office")).build());
  }

  static Setting.Builder setting(Kind kind, String name) {
    return Setting.newBuilder().setKey(Settings.key(kind, name));
  }

  TestGroup groupOf(String zone) {
    return groups.get(node.state.settings().placedZone(ZoneId.parse(zone)).getGroup());
  }

  ZonePrivacyReply makePrivate(String zone) {
    return node.admin()
        .setZonePrivacy(ZonePrivacyRequest.newBuilder().setOrigin(zone).setPrivate(true).build());
  }

  ZonePrivacyReply makePublic(String zone) {
    return node.admin().setZonePrivacy(ZonePrivacyRequest.newBuilder().setOrigin(zone).build());
  }

  /// Commits an import, and returns its warning.
  String importText(ImportHeader.Builder header, String text) throws Exception {
    var replies = node.importWithProgress(header, text);
    assertCommitted(replies.getLast());
    return replies.stream()
        .filter(EditProgress::hasImporting)
        .map(reply -> reply.getImporting().getWarning())
        .reduce("", (_, last) -> last);
  }

  boolean hasSetting(String zone) {
    return node.state.settings().isPrivate(ZoneId.parse(zone));
  }

  /// Returns whether the zone has the mark and the setting, which must agree.
  boolean isPrivate(String zone) {
    assertEquals(hasMark(zone), hasSetting(zone), "the setting of " + zone);
    return hasMark(zone);
  }

  boolean hasMark(String zone) {
    try (var held = groupOf(zone).store.lease(ZoneId.parse(zone)).orElseThrow()) {
      return held.get().isPrivate();
    }
  }

  @Override
  public void close() {
    node.close();
  }
}
