package io.swarmdns.server.zones;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.TestNode;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.authority.submit.ZoneImport;
import io.swarmdns.authority.submit.ZoneNameRegistry;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.FollowRequest;
import io.swarmdns.proto.FollowedZone;
import io.swarmdns.proto.HistoryRequest;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.Sockets;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.proto.ZoneText;
import io.swarmdns.zone.name.ZoneId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests cluster zones that follow the zone files on one node.
@Tag("slow")
class FollowedDirectoryTest {
  @TempDir Path directory;
  private Path zones = Path.of("zones");
  private TestNode node;
  private FollowedDirectory followed;
  private long written;

  @BeforeEach
  void start() throws Exception {
    zones = Files.createDirectory(directory.resolve("zones"));
    node = new TestNode(directory);
    followed = followed();
  }

  private FollowedDirectory followed() {
    return followed(new SecureRandom());
  }

  private FollowedDirectory followed(SecureRandom random) {
    var settings = new SettingsWriter(node.leader, node.state, node.log, random);
    return new FollowedDirectory(
        new ZoneFileLayout(zones, List.of(), ".zone"),
        new FollowedDirectory.Context(
            "n1",
            node.store,
            node.state,
            node.leader,
            new ZoneImport(
                node.context.rootGroup(),
                settings,
                new ZoneNameRegistry(node.context.rootGroup(), node.context.rootGroup(), settings)),
            settings,
            random),
        InstantSource.system());
  }

  @AfterEach
  void stop() {
    node.close();
  }

  /// Writes a file, and gives it a modification time that no earlier file had.
  private void write(String name, String text) throws Exception {
    var file = Files.writeString(zones.resolve(name), text);
    Files.setLastModifiedTime(file, FileTime.from(Instant.ofEpochSecond(1_000_000 + written++)));
  }

  private static String zone(int serial, String address) {
    return """
    $TTL 300
    @   SOA ns1 hostmaster %d 3600 600 604800 300
        NS  ns1
    ns1 A   192.0.2.53
    www A   %s
    """
        .formatted(serial, address);
  }

  private Optional<Integer> serial(String origin) {
    return node.store
        .lease(ZoneId.ofOrigin(origin))
        .map(lease -> {
          try (var held = lease) {
            return held.get().serial();
          }
        });
  }

  private Refused edited(ZoneEdit.Builder edit) {
    var replies =
        node.admin()
            .edit(
                EditRequest.newBuilder()
                    .setChangeset(
                        Changeset.newBuilder()
                            .setRequestId(node.requestId())
                            .addZones(edit.setOrigin("example.")))
                    .build());
    return replies.next().getRefused();
  }

  @Test
  void newFilesBecomeZonesThatRefuseOtherEdits() throws Exception {
    write("example.zone", zone(7, "192.0.2.1"));
    write("example.net.zone", zone(1, "192.0.2.1"));
    var report = followed.load().report();
    assertEquals(2, report.loaded(), report.toString());
    assertEquals(Optional.of(7), serial("example."));
    assertEquals(Optional.of("n1"), node.state.settings().zoneFileNode("example."));
    var newest =
        node.admin()
            .getHistory(HistoryRequest.newBuilder().setOrigin("example.").build())
            .getEntries(0);
    assertEquals("node n1", newest.getAuthor());
    assertEquals("file example.zone", newest.getComment());
    assertEquals(
        Refused.Kind.FOLLOWS_FILE, edited(ZoneEdit.newBuilder().setRemove(true)).getKind());
    assertEquals(
        0, followed.load().report().loaded(), "an unchanged file must not be loaded again");
    assertEquals(
        0,
        followed().load().report().loaded(),
        "an unchanged file must not be loaded after a restart");
    assertEquals(Optional.of(7), serial("example."));
  }

  @Test
  void aFileNeverReplacesAZoneThatWasCreatedJustBeforeItsMark() throws Exception {
    write("example.zone", zone(7, "192.0.2.1"));
    var creation =
        ZoneEdit.newBuilder().setCreate(ZoneText.newBuilder().setText(zone(3, "192.0.2.2")));
    // A request ID is drawn between the decision to mark a zone and the commit of that mark.
    var creating =
        new SecureRandom() {
          private static final long serialVersionUID = 1L;

          @Override
          public void nextBytes(byte[] bytes) {
            if (serial("example.").isEmpty()) {
              assertEquals(Refused.getDefaultInstance(), edited(creation));
            }
            super.nextBytes(bytes);
          }
        };

    var report = followed(creating).load().report();

    assertEquals(1, report.failed(), report.toString());
    assertEquals(Optional.of(3), serial("example."));
    assertEquals(Optional.empty(), node.state.settings().zoneFileNode("example."));
  }

  @Test
  void changesAreEditsAndRaiseTheSerial() throws Exception {
    write("example.zone", zone(7, "192.0.2.1"));
    followed.load();
    write("example.zone", zone(7, "192.0.2.2"));
    assertEquals(1, followed.load().report().loaded());
    assertEquals(Optional.of(8), serial("example."));
    write("example.zone", zone(20, "192.0.2.3"));
    followed.load();
    assertEquals(Optional.of(20), serial("example."));
    var newest =
        node.admin()
            .getHistory(HistoryRequest.newBuilder().setOrigin("example.").build())
            .getEntries(0);
    assertFalse(
        newest.getWholeZone(), "the change must be incremental, not a replacement of the zone");
    assertEquals(2, newest.getRrsetsChanged());
  }

  @Test
  void aChangedIncludeFileReloadsTheZone() throws Exception {
    write("hosts.inc", "www A 192.0.2.1\n");
    write("example.zone", zone(1, "192.0.2.9") + "$INCLUDE hosts.inc\n");
    assertEquals(1, followed.load().report().loaded());
    write("hosts.inc", "www A 192.0.2.2\n");
    assertEquals(1, followed.load().report().loaded());
    assertEquals(Optional.of(2), serial("example."));
  }

  @Test
  void anInvalidFileKeepsTheLastGoodVersion() throws Exception {
    write("example.zone", zone(7, "192.0.2.1"));
    followed.load();
    write("example.zone", zone(8, "192.0.2.2") + "bad FOO bar\n");
    var outcome = followed.load();
    assertTrue(outcome.complete(), "an invalid file must not cause a retry");
    assertEquals(1, outcome.report().failed());
    var failure = outcome.report().failures().getFirst();
    assertEquals(6, failure.cause().line());
    assertTrue(failure.cause().file().endsWith("example.zone"), failure.toString());
    assertEquals(Optional.of(7), serial("example."));
    write("example.zone", zone(8, "192.0.2.2"));
    assertEquals(0, followed.load().report().failed());
    assertEquals(Optional.of(8), serial("example."));
  }

  @Test
  void aMissingFileRemovesItsZoneUnlessAllFilesAreMissing() throws Exception {
    write("example.zone", zone(7, "192.0.2.1"));
    write("example.net.zone", zone(1, "192.0.2.1"));
    followed.load();
    Files.delete(zones.resolve("example.zone"));
    assertEquals(1, followed.load().report().removed());
    assertEquals(Optional.empty(), serial("example."));
    assertEquals(Optional.empty(), node.state.settings().zoneFileNode("example."));
    Files.delete(zones.resolve("example.net.zone"));
    var report = followed.load().report();
    assertEquals(0, report.removed());
    assertEquals(1, report.problemCount());
    assertEquals(Optional.of(1), serial("example.net."));
  }

  @Test
  void aReleasedZoneIgnoresItsFileUntilFollowedAgain() throws Exception {
    write("example.zone", zone(7, "192.0.2.1"));
    followed.load();
    node.admin().releaseZone(ZoneRequest.newBuilder().setOrigin("example").build());
    write("example.zone", zone(9, "192.0.2.2"));
    var report = followed.load().report();
    assertEquals(1, report.failed());
    assertTrue(
        report.failures().getFirst().cause().toString().contains("swarmctl zone follow"),
        report.failures().toString());
    assertEquals(Optional.of(7), serial("example."));
    node.admin().followZone(FollowRequest.newBuilder().setOrigin("example").build());
    assertEquals(1, followed.load().report().loaded());
    assertEquals(Optional.of(9), serial("example."));
    Files.delete(zones.resolve("example.zone"));
    write("other.zone", zone(1, "192.0.2.1"));
    node.admin().releaseZone(ZoneRequest.newBuilder().setOrigin("example").build());
    assertEquals(
        0, followed.load().report().removed(), "a released zone must not be removed with its file");
  }

  @Test
  void aBackupNodeOfAGuardedClusterCreatesNoZones() throws Exception {
    write("example.zone", zone(7, "192.0.2.1"));
    followed.load();
    var _ = node.admin().setSockets(Sockets.newBuilder().setGuarded(true).build());
    node.enrol("n1", Role.BACKUP, true);
    write("example.zone", zone(8, "192.0.2.2"));
    write("other.zone", zone(1, "192.0.2.1"));
    var report = followed.load().report();
    assertEquals(1, report.failed());
    assertTrue(
        report
            .failures()
            .getFirst()
            .cause()
            .toString()
            .contains("cannot create the zone from its file: n1 is not a primary node"),
        report.failures().toString());
    assertEquals(Optional.of(8), serial("example."), "an existing zone must still follow its file");
  }

  @Test
  void aZoneThatFollowsAnotherNodesFileIsNotLoaded() throws Exception {
    node.set(
        Setting.newBuilder()
            .setKey(Settings.key(Kind.FOLLOWED_ZONE, "example."))
            .setFollowedZone(FollowedZone.newBuilder().setNode("n2"))
            .build());
    write("example.zone", zone(7, "192.0.2.1"));
    assertEquals(1, followed.load().report().failed());
    assertEquals(Optional.empty(), serial("example."));
  }

  @Test
  void aZoneOnlyFollowsNodesThatAreEnrolled() throws Exception {
    write("example.zone", zone(7, "192.0.2.1"));
    followed.load();
    assertThrows(
        StatusRuntimeException.class,
        () ->
            node.admin()
                .followZone(FollowRequest.newBuilder().setOrigin("example").setNode("n9").build()));
  }

  @Test
  void aZoneOnlyFollowsNodesThatFollowFiles() throws Exception {
    write("example.zone", zone(7, "192.0.2.1"));
    followed.load();
    node.enrol("n2", Role.PRIMARY, true);
    node.setFollowsFiles("n2", false);
    var request = FollowRequest.newBuilder().setOrigin("example").setNode("n2").build();
    var refused =
        assertThrows(StatusRuntimeException.class, () -> node.admin().followZone(request));
    assertTrue(String.valueOf(refused.getMessage()).contains("swarm.follow: true"));
    node.setFollowsFiles("n2", true);
    node.admin().followZone(request);
    assertEquals(Optional.of("n2"), node.state.settings().zoneFileNode("example."));
  }

  @Test
  void aLoadWithoutALeaderIsRetried() throws Exception {
    write("example.zone", zone(7, "192.0.2.1"));
    followed.load();
    node.log.leader(false);
    write("example.zone", zone(8, "192.0.2.2"));
    var outcome = followed.load();
    assertFalse(outcome.complete());
    assertEquals(
        0, outcome.report().failed(), "a missing leader must not count as an error in the file");
    node.log.leader(true);
    assertTrue(followed.load().complete());
    assertEquals(Optional.of(8), serial("example."));
  }

  @Test
  void largeZonesAreUploaded() throws Exception {
    var text = new StringBuilder(zone(1, "192.0.2.1"));
    for (int i = 0; i < 60_000; i++) {
      text.append("h").append(i).append(" A 10.0.").append(i >> 8).append('.').append(i & 255);
      text.append('\n');
    }
    write("example.zone", text.toString());
    var report = followed.load().report();
    assertEquals(60_004, report.records(), report.toString());
    assertEquals(Optional.of(1), serial("example."));
  }
}
