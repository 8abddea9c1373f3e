package io.swarmdns.ctl.apply;

import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.edit.ZoneChangePlan;
import io.swarmdns.ctl.edit.ZoneFilePlan;
import io.swarmdns.ctl.edit.ZoneImportCall;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.proto.PlanPart;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.ZoneDifference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Has the nodes judge the planned imports as one change, although each zone is committed
/// separately. Not thread-safe.
final class WholePlan {
  /// A node accepts 8 MiB. A larger plan is judged in several pieces.
  private static final int PIECE_BYTES_MAX = 7 << 20;

  private static final int PART_BYTES = 256 << 10;

  /// The node replies only after it has checked all zones.
  private static final Duration CHECK_TIME = Duration.ofMinutes(2);

  private final List<List<ZoneDifference>> pieces = new ArrayList<>();
  private final List<Setting> planned;
  private final Map<String, PlanSummary> verdicts = new HashMap<>();

  /// Whether one judgement covers every changed zone.
  private final boolean isComplete;

  /// @param planned the settings that precede the imports
  WholePlan(List<ZoneFilePlan> changed, List<Setting> planned) {
    this.planned = planned;
    var differences =
        changed.stream()
            .map(file -> file.plan().summary())
            .filter(PlanSummary::hasDifference)
            .map(PlanSummary::getDifference)
            .toList();
    pieces.addAll(
        split(
            differences,
            PIECE_BYTES_MAX - planned.stream().mapToInt(Setting::getSerializedSize).sum()));
    isComplete = pieces.size() == 1 && differences.size() == changed.size();
  }

  private static List<List<ZoneDifference>> split(List<ZoneDifference> zones, int bytesMax) {
    var lists = new ArrayList<List<ZoneDifference>>();
    int bytes = 0;
    for (var zone : zones) {
      if (lists.isEmpty() || bytes + zone.getSerializedSize() > bytesMax) {
        lists.add(new ArrayList<>());
        bytes = 0;
      }
      lists.getLast().add(zone);
      bytes += zone.getSerializedSize();
    }
    return lists;
  }

  /// Requests the effects, the warnings and the order of the zones. May be repeated.
  void judge(CommandSession session) throws InterruptedException {
    verdicts.clear();
    for (var piece : pieces) {
      for (var zone : piece) {
        // One node replies for all placement groups that it holds.
        if (!verdicts.containsKey(zone.getOrigin())) {
          request(session, piece, zone.getGroup());
        }
        if (!verdicts.containsKey(zone.getOrigin())) {
          throw CommandFailure.refused(
              "zone %s has moved during the preview; nothing was changed, so repeat the command"
                  .formatted(zone.getOrigin()));
        }
      }
    }
  }

  private void request(CommandSession session, List<ZoneDifference> zones, int group)
      throws InterruptedException {
    var cluster = session.cluster();
    var timeout = cluster.timeout().plus(CHECK_TIME);
    try (var replies = cluster.stream(admin -> send(admin.checkPlan(), zones, group), timeout)) {
      for (var reply = replies.next(); reply != null; reply = replies.next()) {
        verdicts.merge(reply.getSummary().getOrigin(), reply.getSummary(), WholePlan::merged);
      }
    }
  }

  /// A node follows only the changes of the zones that it holds, so a later node can have further
  /// warnings about a zone.
  private static PlanSummary merged(PlanSummary first, PlanSummary later) {
    var warnings = new LinkedHashSet<>(first.getDiagnosticsList());
    warnings.addAll(later.getDiagnosticsList());
    return first.toBuilder().clearDiagnostics().addAllDiagnostics(warnings).build();
  }

  private BlockingClientCall<PlanPart, PlanPiece> send(
      BlockingClientCall<PlanPart, PlanPiece> call, List<ZoneDifference> zones, int group)
      throws StatusException, InterruptedException {
    var next = PlanPart.newBuilder().setGroup(group).addAllPlannedSettings(planned);
    for (var part : split(zones, PART_BYTES)) {
      if (!call.write(next.addAllZones(part).build())) {
        return call;
      }
      next.clearZones().clearPlannedSettings();
    }
    call.halfClose();
    return call;
  }

  /// Prints the effects and the warnings, in the order of the files.
  void print(CommandSession session) {
    // Several nodes can report the same record of a zone that the plan does not change.
    var printed = new HashSet<TextProblem>();
    for (var piece : pieces) {
      for (var zone : piece) {
        var verdict = Objects.requireNonNull(verdicts.get(zone.getOrigin()));
        session.warn(verdict.getDiagnosticsList().stream().filter(printed::add).toList(), "");
        ZoneChangePlan.printEffects(session, verdict);
      }
    }
  }

  /// Returns the plan of a file with the results of the last judgement.
  ZoneFilePlan completed(ZoneFilePlan file) {
    var plan = file.plan();
    var verdict = verdicts.get(plan.summary().getOrigin());
    if (verdict == null) {
      return file;
    }
    var summary =
        plan.summary().toBuilder()
            .clearDifference()
            .setEffects(verdict.getEffects())
            .clearDependsOn()
            .addAllDependsOn(verdict.getDependsOnList())
            .build();
    return new ZoneFilePlan(
        file.header(), file.text(), new ZoneChangePlan(summary, plan.refused(), plan.lines()));
  }

  /// Returns the import of a zone that the guard in-use need not refuse for the state of the other
  /// zones. Call this only if no guard has refused any zone, and all earlier imports have
  /// succeeded.
  ZoneImportCall judgedImport(ZoneFilePlan file) {
    var call = file.toTolerantImport();
    var verdict = verdicts.get(file.plan().summary().getOrigin());
    return verdict == null || !isComplete || verdicts.size() == 1
        ? call
        : new ZoneImportCall(
            call.header().toBuilder().setJudgedSerial(verdict.getFromSerial()).build(),
            call.text());
  }
}
