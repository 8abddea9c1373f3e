package io.swarmdns.admin.rpc;

import com.google.protobuf.Message;
import io.swarmdns.authority.finding.FindingMessages;
import io.swarmdns.proto.ApplySettingsReply;
import io.swarmdns.proto.BatchResult;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.ImportProgress;
import io.swarmdns.proto.ListPoolsReply;
import io.swarmdns.proto.ListSigningReply;
import io.swarmdns.proto.ListViewsReply;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.TextProblem;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Derives the text fields of a reply from its findings, so that a handler sets only `diagnostics`.
/// The result is the same if another node has completed the reply already.
final class FindingTexts {
  static final String FIELD = "diagnostics";

  private FindingTexts() {}

  /// @param zone the zone of the findings that name none; can be empty
  static Message completed(Message reply, String zone) {
    return switch (reply) {
      case Refused refused -> FindingMessages.completed(refused);
      case EditProgress progress -> completed(progress, zone);
      case PlanPiece piece -> completed(piece);
      case BatchResult result -> completed(result, zone);
      case ApplySettingsReply applied -> completed(applied);
      case ListSigningReply _, ListPoolsReply _, ListViewsReply _ -> withCompletedItems(reply);
      default -> withTexts(reply, zone);
    };
  }

  private static EditProgress completed(EditProgress progress, String zone) {
    if (progress.hasRefused()) {
      return progress.toBuilder()
          .setRefused(FindingMessages.completed(progress.getRefused()))
          .build();
    }
    return progress.hasImporting()
        ? progress.toBuilder().setImporting(completed(progress.getImporting(), zone)).build()
        : progress;
  }

  private static PlanPiece completed(PlanPiece piece) {
    if (piece.hasRefused()) {
      return piece.toBuilder().setRefused(FindingMessages.completed(piece.getRefused())).build();
    }
    return piece.hasSummary()
        ? piece.toBuilder().setSummary(completed(piece.getSummary())).build()
        : piece;
  }

  private static BatchResult completed(BatchResult result, String zone) {
    var completed = result.toBuilder().clearPlan().clearProgress();
    result.getPlanList().forEach(piece -> completed.addPlan(completed(piece)));
    result.getProgressList().forEach(each -> completed.addProgress(completed(each, zone)));
    return completed.build();
  }

  private static PlanSummary completed(PlanSummary summary) {
    if (summary.getDiagnosticsCount() + summary.getWarningsCount() == 0) {
      return summary;
    }
    var findings =
        ChangeFindings.of(
            summary.getOrigin(), summary.getDiagnosticsList(), summary.getWarningsList());
    return summary.toBuilder()
        .setWarning(FindingMessages.text(findings.ofZone))
        .clearWarnings()
        .addAllWarnings(findings.ofRecords)
        .clearDiagnostics()
        .addAllDiagnostics(findings.all())
        .build();
  }

  private static ImportProgress completed(ImportProgress progress, String zone) {
    var findings =
        ChangeFindings.of(zone, progress.getDiagnosticsList(), progress.getWarningsList());
    return progress.toBuilder()
        .setWarning(FindingMessages.text(findings.ofZone))
        .clearWarnings()
        .addAllWarnings(findings.ofRecords)
        .clearDiagnostics()
        .addAllDiagnostics(findings.all())
        .build();
  }

  /// The handler of a change lists the findings about records in `warnings`.
  private record ChangeFindings(List<TextProblem> ofZone, List<TextProblem> ofRecords) {
    static ChangeFindings of(
        String zone, List<TextProblem> diagnostics, List<TextProblem> warnings) {
      var ofRecords = FindingMessages.inZone(zone, warnings);
      var ofZone = new LinkedHashSet<>(FindingMessages.inZone(zone, diagnostics));
      ofRecords.forEach(ofZone::remove);
      return new ChangeFindings(List.copyOf(ofZone), ofRecords);
    }

    List<TextProblem> all() {
      return Stream.concat(ofZone.stream(), ofRecords.stream()).distinct().toList();
    }
  }

  /// The handler lists the texts of the findings about the result, and the others concern the plan.
  private static ApplySettingsReply completed(ApplySettingsReply reply) {
    var ofPlan = texts(reply.getDiagnosticsList());
    reply.getResultWarningsList().forEach(ofPlan::remove);
    return reply.toBuilder().clearWarnings().addAllWarnings(ofPlan).build();
  }

  private static Message withCompletedItems(Message list) {
    var completed = list.toBuilder();
    list.getAllFields()
        .forEach((field, value) -> {
          if (value instanceof List<?> items && items.getFirst() instanceof Message) {
            completed.setField(
                field, items.stream().map(item -> withTexts((Message) item, "")).toList());
          }
        });
    return completed.build();
  }

  private static Message withTexts(Message reply, String zone) {
    var type = reply.getDescriptorForType();
    var field = type.findFieldByName(FIELD);
    if (field == null || reply.getRepeatedFieldCount(field) == 0) {
      return reply;
    }
    var own = ((List<?>) reply.getField(field)).stream().map(TextProblem.class::cast).toList();
    var findings = FindingMessages.inZone(zone, own);
    var text =
        Stream.of("warnings", "warning", "advice")
            .map(type::findFieldByName)
            .filter(Objects::nonNull)
            .findFirst()
            .orElseThrow();
    return reply.toBuilder()
        .setField(field, findings)
        .setField(text, text.isRepeated() ? texts(findings) : FindingMessages.text(findings))
        .build();
  }

  private static List<String> texts(List<TextProblem> findings) {
    return new ArrayList<>(findings.stream().map(FindingMessages::text).toList());
  }
}
