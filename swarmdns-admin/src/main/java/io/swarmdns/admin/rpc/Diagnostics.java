package io.swarmdns.admin.rpc;

import com.google.protobuf.ByteString;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.zone.check.Finding;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.RdataText;
import io.swarmdns.zone.text.RecordTypes;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Builds errors and warnings with their codes and subjects.
public final class Diagnostics {
  private static final Pattern LEADING_OWNER =
      Pattern.compile("(?:guard [a-z-]+: .{0,60}?(?<= ))?(\\S*\\.):? ");
  private static final Pattern TYPE = Pattern.compile("(?<=\\s)[A-Z][A-Z0-9]*(?=[\\s:,])");

  private Diagnostics() {}

  public static TextProblem of(String code, String message) {
    return TextProblem.newBuilder().setCode(code).setMessage(message).build();
  }

  /// Returns a remark, which does not fail a strict command.
  public static TextProblem remark(String code, String message) {
    return of(code, message).toBuilder().setInformational(true).build();
  }

  public static TextProblem.Builder about(String code, ZoneId zone, String message) {
    return of(code, message).toBuilder().setZone(zone.toString());
  }

  /// Returns the warning of a guard that allows a change.
  public static TextProblem ofGuard(String zone, String message) {
    return of("guard", message).toBuilder().setZone(zone).build();
  }

  /// Returns the code for a constant, such as `no-such-zone`.
  public static String code(Enum<?> kind) {
    return kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /// Joins the messages for a reply that has a single text.
  public static String text(List<TextProblem> warnings) {
    return warnings.stream().map(TextProblem::getMessage).collect(Collectors.joining("; "));
  }

  /// Returns the RDATA of a finding's record, or an empty string.
  public static String data(Finding finding) {
    var data = finding.data();
    return data == null
        ? ""
        : RdataText.of(finding.type(), ByteString.copyFrom(data.duplicate()).toByteArray());
  }

  /// Fills in the fields that the source of a problem has left empty. The released classes of the
  /// zone store, like the nodes of version 0.2.0, report only a text, which starts with the owner
  /// name.
  public static TextProblem completed(TextProblem problem, String code, String zone) {
    var completed = TextProblem.newBuilder().setCode(code).setZone(zone);
    var owner = LEADING_OWNER.matcher(problem.getMessage());
    if (problem.getOwner().isEmpty() && owner.lookingAt()) {
      completed.setOwner(owner.group(1));
      TYPE.matcher(problem.getMessage())
          .results()
          .map(MatchResult::group)
          .filter(word -> RecordTypes.parse(word).isPresent())
          .findFirst()
          .ifPresent(completed::setType);
    }
    return completed.mergeFrom(problem).build();
  }

  public static Refused completed(Refused refused) {
    var completed = refused.toBuilder().clearProblems();
    refused
        .getProblemsList()
        .forEach(problem ->
            completed.addProblems(
                completed(problem, code(refused.getKind()), refused.getOrigin())));
    return completed.build();
  }
}
