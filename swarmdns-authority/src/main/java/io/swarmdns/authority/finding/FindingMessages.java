package io.swarmdns.authority.finding;

import io.swarmdns.proto.GuardRefusal;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.zone.store.EditError;
import io.swarmdns.zone.text.RecordTypes;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;

/// Converts errors to findings, and findings to text. A finding is always a [TextProblem].
public final class FindingMessages {
  private FindingMessages() {}

  /// Returns the code for a constant, such as `no-such-zone`.
  public static String code(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public static TextProblem of(EditError error) {
    return TextProblem.newBuilder()
        .setOwner(Objects.toString(error.owner(), ""))
        .setType(error.type() == 0 ? "" : RecordTypes.name(error.type()))
        .setMessage(error.message())
        .setAdvice(error.advice())
        .build();
  }

  public static TextProblem of(GuardRefusal refusal) {
    return TextProblem.newBuilder()
        .setCode(refusal.getCode().isEmpty() ? "guard-" + refusal.getGuard() : refusal.getCode())
        .setGuard(refusal.getGuard())
        .setOwner(refusal.getOwner())
        .setType(refusal.getType())
        .setMessage("guard " + refusal.getGuard() + ": " + refusal.getReason())
        .setAdvice(refusal.getRemedy())
        .build();
  }

  /// Copies the code and the zone of a rejection into the problems that lack them.
  public static Refused completed(Refused refused) {
    var defaults =
        TextProblem.newBuilder().setCode(code(refused.getKind())).setZone(refused.getOrigin());
    var completed = refused.toBuilder().clearProblems();
    refused.getProblemsList().forEach(it -> completed.addProblems(defaults.clone().mergeFrom(it)));
    return completed.build();
  }

  /// Sets the zone of the findings that have none.
  public static List<TextProblem> inZone(String zone, List<TextProblem> findings) {
    return findings.stream()
        .map(it -> it.getZone().isEmpty() ? it.toBuilder().setZone(zone).build() : it)
        .toList();
  }

  /// Formats a finding as `message (advice)`.
  public static String text(TextProblem finding) {
    var advice = finding.getAdvice();
    return finding.getMessage() + (advice.isEmpty() ? "" : " (" + advice + ")");
  }

  public static String text(List<TextProblem> findings) {
    return findings.stream().map(FindingMessages::text).collect(Collectors.joining("; "));
  }
}
