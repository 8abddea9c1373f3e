package io.swarmdns.admin.protection;

import io.swarmdns.admin.finding.setting.CheckedChange;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.authority.finding.Guard;
import io.swarmdns.authority.settings.Protection;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.AdminPolicy.Level;
import io.swarmdns.proto.GuardEvent;
import io.swarmdns.proto.ProtectionChange;
import io.swarmdns.proto.ProtectionStatus;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.ZoneProtection;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.DerivedData;
import io.swarmdns.zone.store.OverlayRules;
import io.swarmdns.zone.store.OwnerLookup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Changes the guards, locks and suspensions of a zone. Blocks.
public record ProtectionHandler(AdminContext context) {
  private static final Duration SUSPENSION_DEFAULT = Duration.ofMinutes(10);
  private static final Duration SUSPENSION_MAX = Duration.ofDays(1);

  /// Other nodes must apply the new settings to the client's next change.
  private static final long LIVE_MILLIS_MAX = 1_000;

  public ProtectionStatus change(Actor actor, ProtectionChange request)
      throws InterruptedException {
    var zone = actor.requireZone(request.getOrigin());
    boolean onlyLocks = request.toBuilder().clearOrigin().clearLock().getAllFields().isEmpty();
    actor.require(
        onlyLocks && Protection.of(context.clusterSettings(), zone).isEnabled()
            ? Level.EDITOR
            : Level.OWNER);
    if (!context.locator().isKnown(zone)) {
      throw Arguments.notFound("zone " + zone + " not found; see swarmctl zone list");
    }
    if (context.state().isFromFile(zone)) {
      throw Arguments.failedPrecondition(
          "%s is served directly from a file, so its changes bypass the guards; run swarmctl zone release %1$s, and then change it with swarmctl apply"
              .formatted(ShellCommand.word(zone)));
    }
    var locks =
        request.getLockList().stream()
            .flatMap(text -> existingRRsets(zone, text).stream())
            .toList();
    var findings =
        new CheckedChange(context, actor)
            .commit(now -> {
              var before = Protection.of(now, zone);
              var setting =
                  new ProtectionValidator(now, zone)
                      .setting(changed(before, request).addAllLocks(locks).build());
              var change =
                  setting.getZoneProtection().equals(before.own())
                      ? SettingsChange.newBuilder()
                      : store(now, setting);
              addSuspensions(actor, zone, request, change);
              return Optional.of(change).filter(it -> it.getSetCount() + it.getRemoveCount() > 0);
            });
    var _ = context.rootGroup().waits().awaitAll(context.state().visibleIndex(), LIVE_MILLIS_MAX);
    var after = Protection.of(context.clusterSettings(), zone);
    return after.status(context.clock().millis()).addAllDiagnostics(findings).build();
  }

  /// Returns the change that stores a protection, or removes an empty one.
  public static SettingsChange.Builder store(Settings now, Setting.Builder setting) {
    return setting.getZoneProtection().getSerializedSize() > 0
        ? SettingsChanges.put(now, setting)
        : now.get(Kind.ZONE_PROTECTION, setting.getKey().getName())
            .map(SettingsChanges::remove)
            .orElseGet(SettingsChange::newBuilder);
  }

  private List<String> existingRRsets(ZoneId id, String text) {
    var validator = new ProtectionValidator(context.clusterSettings(), id);
    var selection = validator.selection(text);
    var owner = selection.owner();
    var subject = selection.type().isPresent() ? validator.lock(text) : owner.toString();
    try (var zone = context.state().leaseInAnyGroup(id).orElse(null)) {
      if (zone == null || context.clusterSettings().primarySource(id).isPresent()) {
        throw Arguments.failedPrecondition("the records of a secondary zone cannot be locked");
      }
      var found =
          DerivedData.authored(zone.get(), owner, new OwnerLookup(context.state().hasher()))
              .keySet()
              .stream()
              .filter(type ->
                  validator.isLockable(owner, type)
                      && !OverlayRules.isInherited(zone.get(), owner, type))
              .map(type -> Protection.lock(owner, type))
              .filter(selection::includes)
              .toList();
      if (found.isEmpty()) {
        throw Arguments.notFound(
            "%s has no records of its own to lock in %s; %s"
                .formatted(
                    subject,
                    id,
                    zone.get().isOverlay()
                        ? "lock inherited records in the base zone"
                        : "see swarmctl record list"));
      }
      return found;
    }
  }

  private static ZoneProtection.Builder changed(Protection before, ProtectionChange request) {
    var next = before.own().toBuilder();
    if (request.hasProtect()) {
      next.setProtect(request.getProtect());
    }
    if (request.hasInUseSeconds()) {
      next.setInUseSeconds(request.getInUseSeconds());
    }
    var locks = new ArrayList<>(next.getLocksList());
    for (var text : request.getUnlockList()) {
      if (!locks.removeIf(
          new ProtectionValidator(before.settings(), before.zone()).selection(text)::includes)) {
        throw Arguments.notFound(
            "%s is not locked; see swarmctl zone show %s"
                .formatted(Arguments.printable(text.strip()), ShellCommand.word(before.zone())));
      }
    }
    return Exemptions.change(before, request, next.clearLocks().addAllLocks(locks));
  }

  private void addSuspensions(
      Actor actor, ZoneId zone, ProtectionChange request, SettingsChange.Builder change) {
    var duration = Duration.ofSeconds(Integer.toUnsignedLong(request.getSuspendSeconds()));
    if (duration.compareTo(SUSPENSION_MAX) > 0
        || (request.getSuspendCount() == 0 && !duration.isZero())) {
      throw Arguments.invalid("a suspension needs a guard, and lasts at most one day");
    }
    var suspended = suspensible(request.getSuspendList());
    var resumed = suspensible(request.getResumeList());
    if (!Collections.disjoint(suspended, resumed)) {
      throw Arguments.invalid("a guard cannot be both suspended and resumed");
    }
    long untilMillis =
        context.clock().millis() + (duration.isZero() ? SUSPENSION_DEFAULT : duration).toMillis();
    suspended.forEach(guard ->
        change.addSet(
            SettingsChanges.setting(Kind.GUARD_SUSPENSION, Protection.eventName(zone, guard))
                .setGuardEvent(
                    GuardEvent.newBuilder()
                        .setGuard(guard.toString())
                        .setAuthor(actor.author())
                        .setTimeMillis(untilMillis))));
    resumed.forEach(guard ->
        change.addRemove(Settings.key(Kind.GUARD_SUSPENSION, Protection.eventName(zone, guard))));
  }

  private static Set<Guard> suspensible(List<String> names) {
    var guards = Arguments.guards(names);
    if (!Guard.OF_PROTECTION.containsAll(guards)) {
      throw Arguments.invalid("only the guards in-use, mass-deletion and locked can be suspended");
    }
    return guards;
  }
}
