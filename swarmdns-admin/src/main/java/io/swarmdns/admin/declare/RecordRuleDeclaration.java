package io.swarmdns.admin.declare;

import io.swarmdns.admin.declare.Draft.Phase;
import io.swarmdns.admin.protection.DeclaredProtection;
import io.swarmdns.admin.protection.ProtectionHandler;
import io.swarmdns.admin.protection.ProtectionValidator;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.proto.DeclaredZone;
import io.swarmdns.proto.IgnoredRecords;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.ZoneProtection;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;

/// Adds the rules for the records of one zone to a draft: its protection and its ignore patterns.
final class RecordRuleDeclaration {
  private final ZoneDeclarations all;
  private final Draft draft;
  private final ZoneId id;
  private final DeclaredZone wanted;
  private final DeclaredZone present;
  private final boolean exists;
  private final boolean prunes;

  RecordRuleDeclaration(
      ZoneDeclarations all, ZoneId id, DeclaredZone wanted, DeclaredZone present) {
    this.all = all;
    this.id = id;
    this.wanted = wanted;
    this.present = present;
    draft = all.draft;
    exists = !all.info(id).getOrigin().isEmpty();
    prunes = draft.pruning.covers("zones");
  }

  void add() {
    var old = present.getProtection();
    var next =
        DeclaredProtection.merged(
            prunes ? DeclaredProtection.pruned(old) : old, wanted.getProtection());
    if (!next.equals(old)) {
      changeProtection(old, next);
    }
    if ((prunes || wanted.getIgnoreCount() > 0)
        && !wanted.getIgnoreList().equals(present.getIgnoreList())) {
      changeIgnorePatterns();
    }
  }

  private void changeProtection(ZoneProtection old, ZoneProtection next) {
    if (draft.context.state().isFromFile(id)) {
      throw Arguments.invalid(
          "zone %s: the zone is served directly from a file on the node; first run swarmctl zone release %1$s"
              .formatted(ShellCommand.word(id)));
    }
    var setting = new ProtectionValidator(draft.now(), id).setting(next).build();
    var after = setting.getZoneProtection();
    draft.expect(setting);
    if (!exists) {
      storeAfterCreation(setting);
      return;
    }
    // The call that follows the imports adds the new locks.
    var first =
        setting.toBuilder()
            .setZoneProtection(
                draft.precedesImports() ? DeclaredProtection.withoutNewLocks(after, old) : after);
    draft.apply(ProtectionHandler.store(draft.now(), first));
    if (!first.getZoneProtection().equals(after)) {
      draft.reply.addChanges(
          new SettingDifference(setting.getKey(), first.build(), setting).preview());
    }
  }

  private void changeIgnorePatterns() {
    var patterns = Arguments.ignorePatterns(id, wanted.getIgnoreList());
    var setting =
        SettingsChanges.setting(Kind.IGNORED_RECORDS, id.toString())
            .setIgnoredRecords(IgnoredRecords.newBuilder().addAllPatterns(patterns.texts()));
    if (patterns.isEmpty()) {
      draft.remove(setting.build());
    } else if (exists) {
      draft.set(setting);
    } else {
      storeAfterCreation(setting.build());
    }
  }

  /// The creation of a zone removes the settings that a deleted zone of its name may have left.
  private void storeAfterCreation(Setting setting) {
    draft.reply.addChanges(
        new SettingDifference(setting.getKey(), SettingDifference.ABSENT, setting).preview());
    draft.calls.add(
        new Draft.Call(
            Phase.CONFIGURE,
            id.toString(),
            admin -> {
              if (!wanted.hasPrimaries()) {
                all.calls.whenPresent(admin, id);
              }
              draft.context.change(
                  draft.actor, now -> SettingsChanges.put(now, setting.toBuilder()));
              return List.of();
            }));
  }
}
