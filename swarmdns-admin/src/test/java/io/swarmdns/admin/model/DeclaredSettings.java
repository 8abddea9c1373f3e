package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.swarmdns.authority.settings.SettingKind;
import io.swarmdns.authority.settings.SettingKinds;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.SettingKey.Kind;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// The part of the stored settings that must survive `swarmctl export` and `apply`. Every field of
/// an exported kind belongs to it, unless this class lists the field.
final class DeclaredSettings {
  /// The fields that hold status instead of intent.
  private static final String STATUS =
      """
      SwarmPolicy backups_asked awaited_founders
      TsigKey created_millis shown_millis
      ApiKey created_by created_millis used_millis
      View position
      Grant created_millis
      OfferedCatalog listed_private
      BackupRecipient added_millis
      SteeringSetting lifetime
      TargetSpec state
      PrimarySource asked given member overridden
      FollowedCatalog removals_allowed
      ManagedDelegation child stage obstacle awaits_creation by_default written
      SignedZone by_default
      """;

  /// The fields that describe the nodes of one cluster.
  private static final String OF_NODES =
      """
      SwarmPolicy wanted_voters placed_groups copies balanced guarded
      PrimarySource group
      """;

  /// The fields of sign-ins, and of the DNSSEC keys, which the new cluster generates again.
  private static final String OF_GENERATED_KEYS =
      """
      ApiKey purpose enrolment invited_by session_expires_millis
      SignedZone own_policy keys ending stripping foreign_keys parent_millis parent_keys parent_ttl_seconds
      SignedZone key_ttl zone_ttl planned_keys offline kept_millis imported_chain parent_ds superseded refusal
      SignedZone propagated_millis lagging_servers foreign_servers propagation_seconds manual dormant nsec3
      SignedZone parent_lag
      """;

  private static final Set<String> UNDECLARED = fieldNames(STATUS + OF_NODES + OF_GENERATED_KEYS);

  private DeclaredSettings() {}

  /// @param table has a message and some of its fields on each line
  static Set<String> fieldNames(String table) {
    var names = new TreeSet<String>();
    for (var line : table.lines().toList()) {
      var words = List.of(line.split(" "));
      words.stream().skip(1).forEach(field -> names.add(words.getFirst() + "." + field));
    }
    return names;
  }

  static String name(FieldDescriptor field) {
    return field.getContainingType().getName() + "." + field.getName();
  }

  static boolean includes(FieldDescriptor field) {
    return !UNDECLARED.contains(name(field));
  }

  /// @param deletedZones the zones whose settings are kept only for an undelete
  static void assertSame(Settings original, Set<String> deletedZones, Settings copy) {
    for (var kind : SettingKinds.where(SettingKind::isExported)) {
      assertEquals(
          declared(original, kind, deletedZones),
          declared(copy, kind, Set.of()),
          "the settings of kind " + kind);
    }
  }

  private static Set<String> declared(Settings settings, Kind kind, Set<String> deletedZones) {
    var texts = new TreeSet<String>();
    for (var setting : settings.all(kind)) {
      var declared = setting.toBuilder();
      clearUndeclared(declared);
      if (kind == Kind.GRANT) {
        declared.clearKey(); // The new cluster numbers the grants itself.
      }
      boolean followsFromCatalog = setting.getPrimarySource().hasMember();
      boolean isOfDeletedZone =
          deletedZones.contains(SettingKinds.of(kind).owningZone(setting.getKey()));
      if (!followsFromCatalog && !isOfDeletedZone) {
        texts.add(TextFormat.printer().emittingSingleLine(true).printToString(declared));
      }
    }
    return texts;
  }

  private static void clearUndeclared(Message.Builder message) {
    for (var field : message.getAllFields().keySet()) {
      if (!includes(field)) {
        message.clearField(field);
      } else if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
        clearUndeclared(message, field);
      }
    }
  }

  private static void clearUndeclared(Message.Builder parent, FieldDescriptor field) {
    if (!field.isRepeated()) {
      clearUndeclared(parent.getFieldBuilder(field));
      return;
    }
    for (int i = 0; i < parent.getRepeatedFieldCount(field); i++) {
      clearUndeclared(parent.getRepeatedFieldBuilder(field, i));
    }
  }
}
