package io.swarmdns.admin.model;

import io.swarmdns.admin.model.ModelRRset.RRsetKey;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.proto.AdminGrpc.AdminBlockingStub;
import io.swarmdns.proto.ProtectionChange;
import java.util.Set;
import java.util.TreeSet;

/// The operations of the model test on change guards.
final class GuardOperations {
  private GuardOperations() {}

  static void toggleProtection(Step step) {
    var id = step.zone(_ -> true);
    var zone = step.model.zone(id);
    zone.protection = zone.protection.toggled();
    change(step, id, "protect: " + zone.protection.isEnabled());
  }

  static void toggleLock(Step step) {
    var id = step.zone(_ -> true);
    var zone = step.model.zone(id);
    toggleLock(
        step,
        id,
        step.pick(
            Model.keys(id),
            key -> zone.get(key).exists() || zone.protection.locks().contains(key)));
  }

  static void toggleLock(Step step, String id, RRsetKey key) {
    var zone = step.model.zone(id);
    var locks = new TreeSet<>(zone.protection.locks());
    if (locks.remove(key)) {
      change(step, id, "unlock: '" + key + "'");
    } else {
      locks.add(key);
      step.mustRefuseIf(zone.isSecondary);
      change(step, id, "lock: '" + key + "'");
    }
    zone.protection = zone.protection.withLocks(locks);
  }

  static void toggleSuspension(Step step) {
    var id = step.zone(zone -> !zone.protection.equals(ModelProtection.NONE));
    var zone = step.model.zone(id);
    var guard = step.pick(ModelProtection.GUARDS);
    var suspended = new TreeSet<>(zone.protection.suspended());
    if (suspended.remove(guard)) {
      resume(step, id, Set.of(guard));
    } else {
      suspended.add(guard);
      suspend(step, id, Set.of(guard));
    }
    zone.protection = zone.protection.withSuspended(suspended);
  }

  static void suspend(Step step, String id, Set<String> guards) {
    change(step, id, "suspend_seconds: 86400 suspend: " + Step.list(guards));
  }

  static void resume(Step step, String id, Set<String> guards) {
    change(step, id, "resume: " + Step.list(guards));
  }

  /// Calls as an owner, even if the step uses a credential that is limited to some zones.
  private static void change(Step step, String id, String fields) {
    var caller = step.at.caller;
    step.at.caller = new Caller.LocalOwner();
    try {
      step.call(
          AdminBlockingStub::changeProtection,
          ProtectionChange.class,
          "origin: '" + id + "' " + fields);
    } finally {
      step.at.caller = caller;
    }
  }
}
