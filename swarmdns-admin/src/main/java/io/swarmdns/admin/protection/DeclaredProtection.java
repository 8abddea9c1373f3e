package io.swarmdns.admin.protection;

import io.grpc.StatusRuntimeException;
import io.swarmdns.authority.settings.Protection;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.ZoneProtection;
import io.swarmdns.zone.name.ZoneId;
import java.util.Set;

/// The rules by which a settings file changes the protection of a zone. The preview of an import
/// and the change of the settings both use them.
public final class DeclaredProtection {
  private DeclaredProtection() {}

  /// Returns the part of a protection that pruning keeps. Omitting `protect` never removes it.
  public static ZoneProtection pruned(ZoneProtection old) {
    return old.getProtect()
        ? ZoneProtection.newBuilder().setProtect(true).build()
        : ZoneProtection.getDefaultInstance();
  }

  /// Replaces the fields that are declared.
  public static ZoneProtection merged(ZoneProtection kept, ZoneProtection declared) {
    var next = kept.toBuilder();
    declared.getAllFields().forEach(next::setField);
    return next.build();
  }

  /// New locks take effect after the imports, so that one run can change a record and lock it.
  public static ZoneProtection withoutNewLocks(ZoneProtection next, ZoneProtection old) {
    var locks = Set.copyOf(next.getLocksList());
    return next.toBuilder()
        .clearLocks()
        .addAllLocks(old.getLocksList().stream().filter(locks::contains).toList())
        .build();
  }

  /// Returns the part of a zone's next protection that will judge an import.
  public static ZoneProtection duringImport(Settings settings, ZoneId zone, ZoneProtection next) {
    return withoutNewLocks(
        withAbsoluteLocks(new ProtectionValidator(settings, zone), next),
        Protection.of(settings, zone).own());
  }

  private static ZoneProtection withAbsoluteLocks(
      ProtectionValidator validator, ZoneProtection declared) {
    try {
      return declared.toBuilder()
          .clearLocks()
          .addAllLocks(declared.getLocksList().stream().map(validator::lock).toList())
          .build();
    } catch (StatusRuntimeException _) {
      // The preview of the settings reports an invalid lock, with its position.
      return declared;
    }
  }
}
