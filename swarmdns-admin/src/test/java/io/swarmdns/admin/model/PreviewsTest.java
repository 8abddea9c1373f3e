package io.swarmdns.admin.model;

import static io.swarmdns.admin.model.ModelCluster.parse;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.admin.TestNode;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.proto.ChangeEffects;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.ZoneFields;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares the preview with the commit for changes that the life-cycle model does not draw. All
/// calls go to a follower.
class PreviewsTest {
  private static final String NAME = "example.";
  private static final String ZONE =
      "@ 300 SOA ns hostmaster 1 7200 3600 1209600 300\n@ 300 NS ns\nns 300 A 192.0.2.1\n";

  @TempDir Path directory;
  private TestNode leader;
  private TestNode follower;

  @BeforeEach
  void start() throws Exception {
    leader = new TestNode(directory.resolve("n1"));
    follower = new TestNode("n2", directory.resolve("n2"), leader);
    leader.set(
        parse(Setting.class, "key {kind: FEATURE_LEVEL} feature_level: " + FeatureLevel.CURRENT));
    assertTrue(importText(ZONE).outcome().hasCommitted());
  }

  @AfterEach
  void stop() {
    leader.close();
    follower.close();
  }

  @Test
  void aDeletedRecordsTtlIsNotTheTimeOfNegativeAnswers() throws Exception {
    importText(ZONE + "www 3600 A 192.0.2.2\n");
    importText(ZONE);
    var effects = effectsOfAddingWww();
    assertEquals(300, effects.getNegativeSeconds());
    assertTrue(effects.getCachedSeconds() > 300, effects::toString);
  }

  @Test
  void aRecentlyLoweredNegativeTtlStillCounts() throws Exception {
    importText(ZONE.replace("@ 300 SOA", "@ 7200 SOA").replace("1209600 300", "1209600 3600"));
    importText(ZONE);
    var effects = effectsOfAddingWww();
    assertTrue(
        effects.getNegativeSeconds() > 300 && effects.getNegativeSeconds() <= 3600,
        effects::toString);
    assertEquals(effects.getNegativeSeconds(), effects.getCachedSeconds());
  }

  private ChangeEffects effectsOfAddingWww() throws Exception {
    var request =
        parse(
            EditRequest.class,
            "changeset {zones {origin: 'example.' operations {operations {set {owner: 'www' type: 'A' records: '192.0.2.2'}}}}}")
            .toBuilder();
    request.getChangesetBuilder().setRequestId(leader.requestId());
    var pieces = new ArrayList<PlanPiece>();
    leader.admin().planEdit(request.build()).forEachRemaining(pieces::add);
    return pieces.getFirst().getSummary().getEffects();
  }

  private PreviewComparison importText(String text) throws Exception {
    return importText(follower.header(NAME), text);
  }

  private PreviewComparison importText(ImportHeader.Builder header, String text) throws Exception {
    long index = leader.state.position().index();
    var preview = follower.plan(header, text);
    assertEquals(index, leader.state.position().index(), "the preview has written to the log");
    return checked(preview, follower.importWithProgress(header.setReportWarnings(true), text));
  }

  private PreviewComparison edit(String changeset) {
    var request =
        EditRequest.newBuilder()
            .setChangeset(
                parse(Changeset.class, changeset).toBuilder().setRequestId(follower.requestId()))
            .setReportWarnings(true)
            .build();
    long index = leader.state.position().index();
    var preview = new ArrayList<PlanPiece>();
    follower.admin().planEdit(request).forEachRemaining(preview::add);
    assertEquals(index, leader.state.position().index(), "the preview has written to the log");
    var replies = new ArrayList<EditProgress>();
    follower.admin().edit(request).forEachRemaining(replies::add);
    return checked(preview, replies);
  }

  private static PreviewComparison checked(List<PlanPiece> preview, List<EditProgress> replies) {
    var comparison = new PreviewComparison(preview, replies);
    comparison.check();
    return comparison;
  }

  private static PlanSummary summary(PreviewComparison change) {
    return change.preview().getFirst().getSummary();
  }

  private static List<String> codes(PreviewComparison change) {
    return summary(change).getWarningsList().stream().map(TextProblem::getCode).toList();
  }

  private static void assertRefused(Refused.Kind kind, PreviewComparison change) {
    assertEquals(kind, change.outcome().getRefused().getKind(), change::toString);
  }

  @Test
  void aChangeOfFieldsHasTheDiffAndTheDigestOfTheEquivalentImport() throws Exception {
    var ofImport = follower.plan(follower.header(NAME), ZONE.replace(" 300 ", " 60 "));
    var change =
        importText(follower.header(NAME).setFields(ZoneFields.newBuilder().setTtlSeconds(60)), "");
    assertTrue(change.outcome().hasCommitted());
    assertEquals(ofImport.getLast().getLines(), change.preview().getLast().getLines());
    assertEquals(ofImport.getFirst().getSummary().getDigest(), summary(change).getDigest());
  }

  @Test
  void theImportOfAZoneThatFollowsAFileIsRefusedAfterItsDiff() throws Exception {
    leader.set(
        parse(
            Setting.class,
            "key {kind: FOLLOWED_ZONE name: 'example.'} followed_zone {node: 'n1'}"));
    var change = importText(ZONE + "www 300 A 192.0.2.2\n");
    assertRefused(Refused.Kind.FOLLOWS_FILE, change);
    assertTrue(change.preview().get(1).getLines().contains("192.0.2.2"));
    assertTrue(follower.plan(follower.header(NAME), ZONE).getLast().hasSummary());
  }

  @Test
  void anImportedLoopOfAliasRecordsIsRefused() throws Exception {
    var loop = ZONE + "a 300 ALIAS b\nb 300 ALIAS a\n";
    assertRefused(Refused.Kind.INVALID, importText(loop));
    assertRefused(Refused.Kind.INVALID, importText(follower.header("new."), loop));
  }

  @Test
  void aChangesetThatExceedsALogEntryIsRefused() {
    var operations = new StringBuilder();
    for (int i = 0; i < 3_000; i++) {
      operations.append(
          "operations {set {owner: 'h%d' type: 'TXT' records: '%s'}}"
              .formatted(i, "x".repeat(200)));
    }
    assertRefused(
        Refused.Kind.TOO_LARGE, edit("zones {origin: 'example.' operations {" + operations + "}}"));
  }

  @Test
  void aChangesetForTwoPlacementGroupsIsRefused() throws Exception {
    follower.hold(2);
    assertTrue(importText(follower.header("other.").setGroup(2), ZONE).outcome().hasCommitted());
    assertRefused(
        Refused.Kind.OTHER_GROUP,
        edit("zones {origin: 'example.' remove: true} zones {origin: 'other.' remove: true}"));
  }

  @Test
  void anUndeletionHasAPreview() {
    var undeletion = "zones {origin: 'example.' undelete: true}";
    assertTrue(edit("zones {origin: 'example.' remove: true}").outcome().hasCommitted());
    assertEquals(3, summary(edit(undeletion)).getRecordsAdded());
    assertRefused(Refused.Kind.ZONE_EXISTS, edit(undeletion));
  }

  @Test
  void theCommitAlsoWarnsAboutDeletedLeases() throws Exception {
    var lease = "pc 300 DHCID AAIBY2/AuCccgoJbsaxcQc9TUapptP69lOjxfNuVAA2kjEA=\n";
    assertFalse(codes(importText(ZONE + lease)).contains("leases-deleted"));
    assertTrue(codes(importText(ZONE)).contains("leases-deleted"));
  }

  @Test
  void thePreviewAlsoWarnsWhenAPublicZoneSucceedsAPrivateOne() throws Exception {
    assertTrue(importText(follower.header("lan.").setPrivate(true), ZONE).outcome().hasCommitted());
    assertTrue(edit("zones {origin: 'lan.' remove: true}").outcome().hasCommitted());
    var change =
        edit("zones {origin: 'lan.' create {text: '%s'}}".formatted(ZONE.replace("\n", "\\n")));
    assertTrue(summary(change).getWarning().contains("was private when it was deleted"));
  }
}
