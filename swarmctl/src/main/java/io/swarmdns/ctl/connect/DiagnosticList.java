package io.swarmdns.ctl.connect;

import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.JsonOutput;
import io.swarmdns.proto.ApplySettingsReply;
import io.swarmdns.proto.ApplySteeringReply;
import io.swarmdns.proto.CreateTokenReply;
import io.swarmdns.proto.DelegationReply;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.ExportSettingsReply;
import io.swarmdns.proto.GrantInfo;
import io.swarmdns.proto.ImportProgress;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.proto.PoolInfo;
import io.swarmdns.proto.ProtectionStatus;
import io.swarmdns.proto.SigningCheck;
import io.swarmdns.proto.SteeringExplanation;
import io.swarmdns.proto.TargetDrains;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.ViewInfo;
import io.swarmdns.proto.ZoneKeyPairs;
import io.swarmdns.proto.ZonePrivacyReply;
import io.swarmdns.proto.ZoneSigning;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Collects the coded warnings of the nodes' replies for a command's JSON output. Thread-safe.
public final class DiagnosticList {
  private static final int COUNT_MAX = 10_000;
  private final Set<TextProblem> all = new LinkedHashSet<>();

  /// Ignores a warning without a code.
  public synchronized void add(TextProblem warning) {
    if (!warning.getCode().isEmpty() && all.size() < COUNT_MAX) {
      all.add(warning);
    }
  }

  /// Avoids protobuf's reflection, which would slow down the start of every command.
  public void addFrom(Object reply) {
    List<TextProblem> found =
        switch (reply) {
          case Done it -> it.getDiagnosticsList();
          case CreateTokenReply it -> it.getDiagnosticsList();
          case GrantInfo it -> it.getDiagnosticsList();
          case ZoneKeyPairs it -> it.getDiagnosticsList();
          case SigningCheck it -> it.getDiagnosticsList();
          case ZoneSigning it -> it.getDiagnosticsList();
          case ExportSettingsReply it -> it.getDiagnosticsList();
          case ApplySettingsReply it -> it.getDiagnosticsList();
          case DelegationReply it -> it.getDiagnosticsList();
          case ProtectionStatus it -> it.getDiagnosticsList();
          case ViewInfo it -> it.getDiagnosticsList();
          case ZonePrivacyReply it -> it.getDiagnosticsList();
          case ApplySteeringReply it -> it.getDiagnosticsList();
          case PoolInfo it -> it.getDiagnosticsList();
          case SteeringExplanation it -> it.getDiagnosticsList();
          case TargetDrains it -> it.getDiagnosticsList();
          case PlanSummary it -> it.getDiagnosticsList();
          case ImportProgress it -> it.getDiagnosticsList();
          case null, default -> List.of();
        };
    found.forEach(this::add);
  }

  /// Adds the field `diagnostics` if there are any.
  public synchronized void write(JsonOutput json) {
    if (!all.isEmpty()) {
      json.array("diagnostics");
      all.forEach(each -> write(json, each));
      json.endArray();
    }
  }

  public static void write(JsonOutput json, TextProblem problem) {
    json.object()
        .field("line", problem.getLine() == 0 ? null : problem.getLine())
        .field("message", problem.getMessage())
        .field("advice", Cells.orNull(problem.getAdvice()));
    if (!problem.getCode().isEmpty()) {
      json.field("code", problem.getCode())
          .field("zone", Cells.orNull(problem.getZone()))
          .field("owner", Cells.orNull(problem.getOwner()))
          .field("type", Cells.orNull(problem.getType()))
          .field("data", Cells.orNull(problem.getData()));
    }
    json.endObject();
  }
}
