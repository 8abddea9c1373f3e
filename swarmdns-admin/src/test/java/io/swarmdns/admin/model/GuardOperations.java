package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.admin.model.ModelRRset.RRsetKey;
import io.swarmdns.proto.AdminGrpc.AdminBlockingStub;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.GuardRefusal;
import io.swarmdns.proto.ProtectionChange;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.testkit.time.Poll;
import java.util.List;
import org.xbill.DNS.Type;

/// The operations of the model test on change guards.
final class GuardOperations {
  private GuardOperations() {}

  /// Protects a zone across another operation, and then lifts the protection for the following
  /// steps.
  static void guard(Step step) throws Exception {
    var id = step.zone(zone -> !zone.isSecondary);
    var key =
        step.pick(
            Model.keys(id),
            each ->
                !each.isSource()
                    && step.model.zone(id).get(each).exists()
                    && step.model.source(id, each.owner()).isEmpty());
    var lock = "'" + key.owner() + " " + key.type() + "'";
    change(step, id, "protect: true resume: 'in-use' lock: " + lock);
    step.cluster
        .holder()
        .query(
            key.owner() + "." + Model.origin(id),
            Type.value(key.type()),
            Model.Client.trustedFor(id));
    var other =
        step.pick(
            List.of(
                ModelOperation.RESTART,
                ModelOperation.CHANGE_LEADER,
                ModelOperation.SNAPSHOT,
                ModelOperation.MOVE,
                ModelOperation.TOGGLE_SIGNING,
                ModelOperation.CHANGE_POOL));
    step.note(other);
    var nested =
        new Step(
            step.cluster, step.model, step.backups, step.random.nextLong(), new StringBuilder());
    try {
      other.action.run(nested);
      step.model = nested.model;
    } catch (Step.NoChange _) {
      step.note("(skipped)");
    }
    step.cluster.settle(step.model.downTarget);
    step.at = step.cluster.node(step.at.name).node;
    assertRefused(step, id, key, List.of("in-use", "locked"));
    change(step, id, "suspend: 'in-use'");
    assertRefused(step, id, key, List.of("locked"));
    change(step, id, "protect: false unlock: " + lock);
  }

  private static void change(Step step, String id, String fields) {
    step.call(
        AdminBlockingStub::changeProtection,
        ProtectionChange.class,
        "origin: '" + id + "' " + fields);
  }

  private static void assertRefused(Step step, String id, RRsetKey key, List<String> guards)
      throws Exception {
    var request =
        ModelCluster.parse(
            EditRequest.class,
            "changeset {zones {origin: '%s' operations {operations {remove_rrset {owner: '%s' type: '%s'}}}}}"
                .formatted(id, key.owner(), key.type()))
            .toBuilder();
    request.getChangesetBuilder().setRequestId(step.at.requestId());
    var predicted =
        step.at
            .admin()
            .planEdit(request.build())
            .next()
            .getSummary()
            .getEffects()
            .getRefusalsList();
    assertEquals(guards, predicted.stream().map(GuardRefusal::getGuard).toList());
    var refused = step.at.admin().edit(request.build()).next().getRefused();
    assertEquals(
        guards,
        refused.getProblemsList().stream()
            .map(problem -> problem.getMessage().split("[ :]", -1)[1])
            .toList());
    Poll.until(
        "the alerts are stored",
        () ->
            guards.stream()
                .allMatch(guard ->
                    step.cluster.settings().get(Kind.GUARD_REFUSAL, id + " " + guard).isPresent()));
  }
}
