package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.TestNode;
import io.swarmdns.authority.finding.FindingMessages;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.ZoneSerial;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;

/// Checks that the preview of a change has the refusals, the serials and the warnings of its
/// commit. [Prediction] checks the predicted answers.
record PreviewComparison(List<PlanPiece> preview, List<EditProgress> replies) {
  private static final String TIME = "\\d{4}-\\S+Z";

  /// Sends a preview and then its change. If the call of the change fails, the preview must have
  /// failed with the same status.
  static PreviewComparison send(
      Callable<List<PlanPiece>> preview, Callable<List<EditProgress>> change) throws Exception {
    List<PlanPiece> pieces;
    try {
      pieces = preview.call();
    } catch (StatusRuntimeException previewed) {
      var failure = assertThrows(StatusRuntimeException.class, change::call, previewed::toString);
      assertEquals(failure.getMessage(), previewed.getMessage(), "the status of the preview");
      throw failure;
    }
    var replies = assertDoesNotThrow(change::call, () -> "the preview was " + pieces);
    return new PreviewComparison(pieces, replies);
  }

  static PreviewComparison sendEdit(TestNode at, EditRequest request) throws Exception {
    return send(
        () -> Step.all(at.admin().planEdit(request)), () -> Step.all(at.admin().edit(request)));
  }

  /// The warnings follow the outcome.
  EditProgress outcome() {
    return replies.reversed().stream()
        .filter(reply -> !reply.hasImporting() && !reply.hasTimedChange())
        .findFirst()
        .orElseThrow();
  }

  EditProgress checkedOutcome() {
    check();
    return outcome();
  }

  void check() {
    var outcome = outcome();
    if (isUnchangedReadOnlyZone(outcome.getRefused())) {
      return;
    }
    assertEquals(refusals(outcome), previewedRefusals(), this::toString);
    if (outcome.hasCommitted()) {
      checkSerials(outcome.getCommitted().getZonesList());
      checkWarnings();
    }
  }

  private List<PlanSummary> summaries() {
    return preview.stream().filter(PlanPiece::hasSummary).map(PlanPiece::getSummary).toList();
  }

  /// A documented exception: the preview accepts a file that equals a secondary zone.
  private boolean isUnchangedReadOnlyZone(Refused refused) {
    return refused.getKind() == Refused.Kind.HAS_PRIMARY
        && preview.size() == 1
        && preview.getFirst().hasSummary()
        && !preview.getFirst().getSummary().hasEffects();
  }

  private static Set<String> refusals(EditProgress outcome) {
    var refusals = new TreeSet<String>();
    if (outcome.getRefused().getKind() == Refused.Kind.GUARDED) {
      outcome.getRefused().getProblemsList().forEach(problem -> refusals.add(problem.getCode()));
    } else if (outcome.hasRefused()) {
      refusals.add(outcome.getRefused().getKind().name());
    }
    return refusals;
  }

  private Set<String> previewedRefusals() {
    var refusals = new TreeSet<String>();
    for (var piece : preview) {
      if (piece.hasRefused()) {
        refusals.add(piece.getRefused().getKind().name());
      }
      for (var refusal : piece.getSummary().getEffects().getRefusalsList()) {
        refusals.add(FindingMessages.of(refusal).getCode());
      }
    }
    return refusals;
  }

  private void checkSerials(List<ZoneSerial> committed) {
    for (var summary : summaries()) {
      int serial = summary.getFromSerial();
      for (var zone : committed) {
        if (zone.getOrigin().equals(summary.getOrigin())) {
          serial = zone.getRemoved() ? 0 : zone.getSerial();
        }
      }
      assertEquals(serial, summary.getToSerial(), this::toString);
    }
  }

  /// A commit has the warnings about a whole zone in the field `warning`, so those are compared by
  /// their texts.
  private void checkWarnings() {
    var reported = new HashSet<TextProblem>();
    var reportedText = "";
    for (var reply : replies) {
      reported.addAll(reply.getImporting().getWarningsList());
      if (!reply.getImporting().getWarning().isEmpty()) {
        reportedText = reply.getImporting().getWarning(); // Progress messages repeat the text.
      }
    }
    var previewed = new HashSet<TextProblem>();
    var previewedTexts = new ArrayList<String>();
    for (var summary : summaries()) {
      previewedTexts.add(summary.getWarning());
      for (var warning : summary.getWarningsList()) {
        if (reportedText.contains(warning.getMessage())) {
          previewedTexts.add(warning.getMessage());
        } else {
          previewed.add(warning);
        }
      }
    }
    var all = new ArrayList<>(reported);
    all.addAll(previewed);
    if (all.stream().anyMatch(warning -> warning.getMessage().contains("had no statistics from"))) {
      // On a busy machine, a node can miss the deadline of one of the two requests.
      reported.removeIf(warning -> warning.getCode().equals("guard"));
      previewed.removeIf(warning -> warning.getCode().equals("guard"));
    }
    assertEquals(comparable(reported), comparable(previewed), "the warnings of the preview");
    assertEquals(
        clauses(reportedText),
        clauses(String.join("; ", previewedTexts)),
        "the warning text of the preview");
  }

  /// Removes the parts of the warnings that depend on the moment.
  private static Set<TextProblem> comparable(Set<TextProblem> warnings) {
    var comparable = new HashSet<TextProblem>();
    for (var warning : warnings) {
      var builder =
          warning.toBuilder()
              .setMessage(warning.getMessage().replaceAll(TIME, "TIME"))
              .setAdvice(warning.getAdvice().replaceAll(TIME, "TIME"));
      comparable.add(
          (warning.getCode().equals("guard") ? builder.clearInformational() : builder).build());
    }
    return comparable;
  }

  private static Set<String> clauses(String text) {
    var clauses = new TreeSet<>(List.of(text.split("; ", -1)));
    clauses.remove("");
    return clauses;
  }
}
