package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.Refused;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The change that an undo or a rollback selects, and the marks of dynamic RRsets, through
/// `swarmctl`.
@Tag("slow")
class UndoTest extends SettingsFilesFixture {
  private static final String ZONE = "a.test.";

  @BeforeEach
  void createZone() throws Exception {
    zone("a.test", "www 60 A 192.0.2.1");
    settings(DHCP_GRANT);
    apply(0);
  }

  private String address(String owner) {
    return writers.addresses(ZONE).getOrDefault(owner, "none");
  }

  /// Runs the last command that a refusal names.
  private void runLastCommandIn(String refusal, String... options) throws Exception {
    var commands = Pattern.compile("swarmctl (zone undo .*)").matcher(refusal).results().toList();
    ctl(0, commands.getLast().group(1) + " --yes " + String.join(" ", options));
  }

  @Test
  void aChangeOfPrivacyIsNeverPassedOver() throws Exception {
    ctl(0, "zone set a.test --private --yes");
    ctl(0, "record delete a.test www A");
    ctl(0, "zone set a.test --public --yes");
    assertMentions(ctl(3, "zone undo a.test --yes"), "swarmctl zone set a.test. --private");
    assertMentions(ctl(3, "zone rollback a.test --yes"), "changed no records");
    var refusal = ctl(3, "zone undo a.test 2 --yes");
    assertEquals("none", address("www"));
    runLastCommandIn(refusal, "--override exposure");
    assertEquals("192.0.2.1", address("www"));
  }

  @Test
  void aDynamicUpdateIsUndoneOnlyByItsSerial() throws Exception {
    ctl(0, "record set a.test www A 192.0.2.2");
    writers.dynDns(ZONE, "router", "192.0.2.7");
    assertMentions(ctl(3, "zone rollback a.test --yes"), "is a dynamic update");
    assertTrue(writers.update(ZONE, "laptop", "192.0.2.8"));
    var refusal = ctl(3, "zone undo a.test --dry-run");
    assertMentions(refusal, "swarmctl zone undo a.test. 4");
    runLastCommandIn(refusal);
    assertEquals("192.0.2.1", address("www"));
    assertEquals("192.0.2.7", address("router"));
    assertEquals("192.0.2.8", address("laptop"));
  }

  @Test
  void aSecondWriterInvalidatesThePreview() throws Exception {
    ctl(0, "record set a.test www A 192.0.2.2");
    assertMentions(ctl(0, "zone undo a.test --dry-run"), "reverts serial 2 by");
    var node = cluster.holder().node;
    var request = EditRequest.newBuilder();
    var edit = request.getChangesetBuilder().setRequestId(node.requestId()).addZonesBuilder();
    edit.setOrigin(ZONE).setUndoLast(true);
    edit.setChangeId(
        node.admin().planEdit(request.build()).next().getSummary().getReverted().getRequestId());
    writers.api(ZONE, "other", "192.0.2.9");
    assertEquals(
        Refused.Kind.PRECONDITION,
        node.admin().edit(request.build()).next().getRefused().getKind());
    assertEquals("192.0.2.2", address("www"));
    assertEquals("192.0.2.9", address("other"));
  }

  @Test
  void aRetryRevertsNothingElse() throws Exception {
    ctl(0, "record set a.test www A 192.0.2.2");
    var undo = "zone undo a.test --yes --request-id " + "5a".repeat(16);
    ctl(0, undo);
    assertMentions(ctl(0, "zone history a.test"), "undoes 2");
    writers.api(ZONE, "other", "192.0.2.9");
    assertMentions(ctl(0, undo), "had already applied");
    cluster.advanceTo(cluster.holder().node.context.clock().millis() + 3_600_000);
    writers.api(ZONE, "other", "192.0.2.10"); // The request ledger forgets with the next edit.
    assertMentions(ctl(3, undo), "already applied as serial 3");
    assertEquals("192.0.2.1", address("www"));
    assertEquals("192.0.2.10", address("other"));
  }

  @Test
  void aLeaseStaysDynamic() throws Exception {
    var hosts = List.of("undone", "rolled", "enabled", "disabled", "ttl");
    hosts.forEach(host -> assertTrue(writers.update(ZONE, host, "192.0.2.8")));
    ctl(0, "record delete a.test rolled A");
    ctl(0, "zone rollback a.test --yes");
    ctl(0, "record set a.test undone A 192.0.2.3");
    ctl(0, "zone undo a.test --yes");
    ctl(0, "record disable a.test enabled A");
    ctl(0, "record disable a.test disabled A");
    for (int i = 0; i < 2; i++) {
      ctl(0, "record enable a.test enabled A");
      ctl(0, "record set a.test ttl A --ttl 5m");
    }
    ctl(0, "zone undo a.test --dry-run"); // A person has made the last change.
    diff(0);
    ctl(0, "export ~/export");
    assertFalse(Files.readString(home.resolve("export/a.test.zone")).contains("192.0.2.8"));
    ctl(0, "record enable a.test disabled A");
    apply(0);
    hosts.forEach(host -> assertEquals("192.0.2.8", address(host), host));
  }

  @Test
  void aFileReplacesADisabledLeaseOnlyOnRequest() throws Exception {
    assertTrue(writers.update(ZONE, "laptop", "192.0.2.8"));
    ctl(0, "record disable a.test laptop A");
    zone("a.test", "www 60 A 192.0.2.1\nlaptop 60 A 192.0.2.3");
    assertMentions(apply(6), "dynamic");
    apply(0, "--overwrite-dynamic");
    assertEquals("192.0.2.3", address("laptop"));
    diff(0);
  }

  @Test
  void undoingADynamicWriteMakesAnRRsetStaticAgain() throws Exception {
    assertTrue(writers.update(ZONE, "www", "192.0.2.1"));
    ctl(0, "zone undo a.test 2 --yes");
    zone("a.test", "www 60 A 192.0.2.2");
    apply(0);
    assertEquals("192.0.2.2", address("www"));
  }
}
