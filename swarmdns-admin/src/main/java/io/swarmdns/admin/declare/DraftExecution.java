package io.swarmdns.admin.declare;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.declare.Draft.Phase;
import io.swarmdns.proto.AdminGrpc.AdminBlockingStub;
import io.swarmdns.proto.SettingsChange;
import java.util.Comparator;
import java.util.List;

/// Commits a draft. Most settings change before the zone files are imported, so that a new zone is
/// protected from its start. Changes that are safe only with the new zones come last. Blocks.
final class DraftExecution {
  private final Draft draft;
  private final InterimSettings settings;

  DraftExecution(Draft draft) {
    this.draft = draft;
    settings = new InterimSettings(draft);
  }

  void run(AdminBlockingStub admin) throws InterruptedException {
    commit(settings.first);
    call(admin, Phase.BEFORE_IMPORTS);
    if (draft.precedesImports()) {
      return;
    }
    call(admin, Phase.CREATE);
    // The failure of a public secondary zone affects nothing else.
    long harmless =
        draft.reply.getFailuresList().stream()
            .filter(failure -> !settings.shadowing.contains(failure.getSubject()))
            .count();
    // The metadata of a new public zone must not take effect without the internal zones.
    boolean hasInternalZones = draft.reply.getFailuresCount() == harmless;
    var reached = hasInternalZones ? Phase.CONFIGURE : Phase.CREATE;
    if (hasInternalZones) {
      call(admin, Phase.CONFIGURE);
    }
    if (draft.reply.getFailuresCount() == harmless) {
      call(admin, Phase.PUBLISH);
    }
    if (draft.reply.getFailuresCount() == harmless) {
      commit(settings.last);
      call(admin, Phase.CLEAN_UP);
    } else if (!settings.last.isEmpty()
        || draft.calls.stream().anyMatch(call -> call.phase().compareTo(reached) > 0)) {
      draft
          .reply
          .addFailuresBuilder()
          .setSubject("the remaining changes")
          .setMessage(
              "not attempted, because they may depend on the failed ones; update and transfer grants may be missing until the run succeeds");
    }
  }

  private void commit(List<SettingsChange> batches) throws InterruptedException {
    for (var batch : batches) {
      draft.context.change(draft.actor, _ -> batch.toBuilder());
    }
  }

  private void call(AdminBlockingStub admin, Phase phase) throws InterruptedException {
    // Sorting puts a base zone before its overlays.
    var calls = draft.calls.stream().filter(call -> call.phase() == phase);
    for (var call :
        (phase == Phase.PUBLISH ? calls.sorted(Comparator.comparing(Draft.Call::subject)) : calls)
            .toList()) {
      try {
        draft.reply.addAllResultWarnings(call.action().apply(admin));
      } catch (StatusRuntimeException e) {
        if (Context.current().isCancelled() || e.getStatus().getCode() == Status.Code.UNAVAILABLE) {
          throw e;
        }
        draft
            .reply
            .addFailuresBuilder()
            .setSubject(call.subject())
            .setMessage(String.valueOf(e.getStatus().getDescription()));
      }
    }
  }
}
