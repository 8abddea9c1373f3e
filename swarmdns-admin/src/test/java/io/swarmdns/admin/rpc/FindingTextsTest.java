package io.swarmdns.admin.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.Message;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.proto.ApplySettingsReply;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.ListViewsReply;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.ViewInfo;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class FindingTextsTest {
  private static final TextProblem FIRST = FindingCode.ZONE.of("first");
  private static final TextProblem SECOND =
      FindingCode.RECORD.of("second").toBuilder().setAdvice("repair it").build();

  /// The node that forwards a reply completes it a second time.
  @SuppressWarnings("unchecked")
  private static <T extends Message> T completed(T reply) {
    var once = FindingTexts.completed(reply, "a.test.");
    assertEquals(once, FindingTexts.completed(once, "a.test."));
    return (T) once;
  }

  @Test
  void aSingleTextJoinsAllFindings() {
    var done = completed(Done.newBuilder().addDiagnostics(FIRST).addDiagnostics(SECOND).build());
    assertEquals("first; second (repair it)", done.getAdvice());
    assertEquals("a.test.", done.getDiagnostics(0).getZone());
  }

  @Test
  void eachItemOfAListGetsItsOwnTexts() {
    var list =
        ListViewsReply.newBuilder()
            .addViews(ViewInfo.newBuilder().addDiagnostics(FIRST))
            .addViews(ViewInfo.getDefaultInstance());
    var views = completed(list.build()).getViewsList();
    assertEquals(List.of("first"), views.getFirst().getWarningsList());
    assertEquals(List.of(), views.getLast().getWarningsList());
  }

  @Test
  void theTextOfAPlanOmitsTheFindingsAboutRecords() {
    var sent =
        PlanSummary.newBuilder().setOrigin("b.test.").addDiagnostics(FIRST).addWarnings(SECOND);
    var summary = completed(PlanPiece.newBuilder().setSummary(sent).build()).getSummary();
    assertEquals("first", summary.getWarning());
    assertEquals(List.of(SECOND.toBuilder().setZone("b.test.").build()), summary.getWarningsList());
    assertEquals(
        List.of("first", "second"),
        summary.getDiagnosticsList().stream().map(TextProblem::getMessage).toList());
  }

  @Test
  void aFindingAboutTheResultIsNoWarningOfThePlan() {
    var reply =
        ApplySettingsReply.newBuilder()
            .addDiagnostics(FIRST)
            .addDiagnostics(SECOND)
            .addResultWarnings("first");
    assertEquals(List.of("second (repair it)"), completed(reply.build()).getWarningsList());
  }

  @Test
  void theManualExplainsEveryCode() throws Exception {
    var manual = Files.readString(Path.of("../docs/reference/api.md"));
    var table =
        manual.substring(
            manual.indexOf("## Errors and warnings"), manual.indexOf("## Empty lists"));
    for (var code : FindingCode.values()) {
      assertTrue(table.contains("`" + code + "`"), code::toString);
    }
  }
}
