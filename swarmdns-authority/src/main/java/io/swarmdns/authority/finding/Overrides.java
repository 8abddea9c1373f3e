package io.swarmdns.authority.finding;

import io.swarmdns.proto.GuardRefusal;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.TextProblem;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Decides about findings for one request: a finding that names a guard refuses the request, unless
/// the request overrides that guard.
public record Overrides(Set<Guard> guards) {

  /// Returns a refusal for each finding that stops the request.
  public List<GuardRefusal> refusals(List<TextProblem> findings) {
    var refusals = new ArrayList<GuardRefusal>();
    for (var finding : findings) {
      var guard = finding.getGuard();
      if (!guard.isEmpty() && !guards.contains(Guard.parse(guard))) {
        refusals.add(
            GuardRefusal.newBuilder()
                .setGuard(guard)
                .setCode(finding.getCode())
                .setReason(finding.getMessage())
                .setRemedy(finding.getAdvice() + "; if this is intended, add --override " + guard)
                .setOwner(finding.getOwner())
                .setType(finding.getType())
                .build());
      }
    }
    return refusals;
  }

  /// Like [#refusals], as the rejection of the request.
  public Optional<Refused.Builder> rejection(List<TextProblem> findings) {
    var refused = Refused.newBuilder().setKind(Refused.Kind.GUARDED);
    refusals(findings).forEach(refusal -> refused.addProblems(FindingMessages.of(refusal)));
    return Optional.of(refused).filter(it -> it.getProblemsCount() > 0);
  }

  /// Returns the guards that the findings name.
  public static Set<Guard> neededBy(List<TextProblem> findings) {
    var needed = EnumSet.noneOf(Guard.class);
    findings.stream()
        .filter(finding -> !finding.getGuard().isEmpty())
        .forEach(finding -> needed.add(Guard.parse(finding.getGuard())));
    return needed;
  }

  /// Returns the comment with which the history and the audit log record overridden guards.
  public static String marked(String comment, Set<Guard> overridden) {
    var names = overridden.stream().sorted().map(Guard::toString).toList();
    return names.isEmpty()
        ? comment
        : ("[overrides " + String.join(", ", names) + "] " + comment).strip();
  }
}
