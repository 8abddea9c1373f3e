package io.swarmdns.admin.declare;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.declare.Draft.Phase;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.settings.AccessRole;
import io.swarmdns.authority.settings.GrantNumbers;
import io.swarmdns.authority.settings.ZoneReservations;
import io.swarmdns.proto.AdminGrpc.AdminBlockingStub;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.input.ReverseNames;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Commits a draft. The settings and the reservations come first, so that a new zone is protected
/// from its start. A reservation ends when its zone is configured. Blocks.
final class DraftExecution {
  /// Puts forward zones before the reverse zones that contain their names, and a base zone before
  /// its overlays.
  private static final Comparator<Draft.Call> PUBLICATION_ORDER =
      Comparator.<Draft.Call, Boolean>comparing(
              call -> ReverseNames.isReverse("0." + ZoneId.parse(call.subject()).origin()))
          .thenComparing(Draft.Call::subject);

  private final Draft draft;
  private final List<SettingsChange> first;

  /// The removals of settings that zones use until they are configured.
  private final List<SettingsChange> last;

  private final Set<String> failed = new HashSet<>();

  DraftExecution(Draft draft) {
    this.draft = draft;
    var all = draft.differences();
    first =
        SettingsBatches.of(
            draft.context, all.stream().filter(change -> !comesLast(change)).toList());
    last =
        SettingsBatches.of(draft.context, all.stream().filter(DraftExecution::comesLast).toList());
  }

  private static boolean comesLast(SettingDifference change) {
    return change.isRemoval() && change.has(AccessRole.USED_BY_ZONES);
  }

  void run(AdminBlockingStub admin) throws InterruptedException {
    commit(first);
    call(admin, Phase.BEFORE_IMPORTS);
    if (draft.precedesImports()) {
      return;
    }
    call(admin, Phase.CREATE);
    call(admin, Phase.DELEGATE);
    call(admin, Phase.CONFIGURE);
    call(admin, Phase.PUBLISH);
    endReservations();
    call(admin, Phase.CLEAN_UP);
    if (failed.isEmpty()) {
      commit(last);
    } else if (!last.isEmpty()) {
      draft
          .reply
          .addFailuresBuilder()
          .setSubject("the remaining changes")
          .setMessage("not attempted, because they may depend on the failed ones");
    }
  }

  private void endReservations() throws InterruptedException {
    var ended = new ArrayList<SettingDifference>();
    for (var reservation : draft.now().all(Kind.RESERVED_ZONE)) {
      var zone = reservation.getKey().getName();
      if (failed.contains(zone)) {
        var id = ZoneId.parse(zone);
        draft.warnOfResult(
            List.of(FindingCode.SETTINGS.about(id, ZoneReservations.reason(id)).build()));
      } else if (draft.declaresZone(zone)) {
        ended.add(
            new SettingDifference(reservation.getKey(), reservation, SettingDifference.ABSENT));
      }
    }
    commit(SettingsBatches.of(draft.context, ended));
  }

  private void commit(List<SettingsChange> batches) throws InterruptedException {
    for (var batch : batches) {
      draft.context.change(draft.actor, now -> GrantNumbers.renumbered(now, batch));
    }
  }

  private void call(AdminBlockingStub admin, Phase phase) throws InterruptedException {

    var calls =
        draft.calls.stream()
            .filter(call -> call.phase() == phase && !failed.contains(call.subject()));
    for (var call : (phase == Phase.PUBLISH ? calls.sorted(PUBLICATION_ORDER) : calls).toList()) {
      try {
        draft.warnOfResult(call.action().apply(admin));
      } catch (StatusRuntimeException e) {
        if (Context.current().isCancelled() || e.getStatus().getCode() == Status.Code.UNAVAILABLE) {
          throw e;
        }
        failed.add(call.subject());
        draft
            .reply
            .addFailuresBuilder()
            .setSubject(call.subject())
            .setMessage(String.valueOf(e.getStatus().getDescription()));
      }
    }
  }
}
