package io.swarmdns.admin.model;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// Builds a setting of each exported kind, and fills every declared field from the protobuf
/// descriptor. A new field therefore gets a value without a change of this class.
///
/// Some fields exclude each other, so there are two variants. No field may be omitted from both.
enum FilledSettings {
  FIRST(
      """
      Trust pin
      Grant key_name
      SigningPolicy device
      View local_addresses
      OfferedCatalog by_metadata
      ApiKey manage_cluster
      """),
  SECOND(
      """
      Trust name
      Grant key_tree exception
      SignedZone policy
      ViewMatch key
      OfferedCatalog zones include_private
      ApiKey zones names trees types include_private
      """);

  static final String PARENT = "parent.example.";
  static final String CHILD = "team." + PARENT;

  private static final String KEY = "key." + Model.BASE;
  private static final String NAME = "sample";
  private static final String SERVER = "127.0.0.1:1";

  @SuppressWarnings("ImmutableEnumChecker") // The set is unmodifiable.
  final Set<String> omitted;

  FilledSettings(String omitted) {
    this.omitted = Set.copyOf(DeclaredSettings.fieldNames(omitted));
  }

  Setting of(Kind kind) {
    var setting = Setting.newBuilder().setKey(Settings.key(kind, name(kind)));
    if (kind == Kind.POOL || kind == Kind.STEERING_POLICY) {
      fill(setting.getSteeringBuilder());
      // Filling one member of the oneof clears the other.
      fill(
          kind == Kind.POOL
              ? setting.getSteeringBuilder().clearSpec().getPoolBuilder()
              : setting.getSteeringBuilder().clearSpec().getPolicyBuilder());
    } else {
      var value = Setting.getDescriptor().findFieldByName(kind.name().toLowerCase(Locale.ROOT));
      fill(setting.getFieldBuilder(value));
    }
    return setting.build();
  }

  private static String name(Kind kind) {
    return switch (kind) {
      case SWARM -> "";
      case TSIG_KEY -> KEY;
      case GRANT -> "1";
      case SECONDARY -> SERVER;
      case AUTO_PRIMARY -> SERVER + " ns.example.";
      case PRIMARY_SOURCE, FOLLOWED_CATALOG -> Model.OTHER;
      case DELEGATION -> CHILD;
      case OFFERED_CATALOG -> Model.OFFERED_CATALOG;
      case SIGNED_ZONE, PRIVATE_ZONE, ZONE_METADATA, ZONE_PROTECTION, IGNORED_RECORDS -> Model.BASE;
      case POOL, STEERING_POLICY -> Model.BASE + " " + NAME;
      default -> NAME;
    };
  }

  private Message.Builder fill(Message.Builder message) {
    for (var field : message.getDescriptorForType().getFields()) {
      if (DeclaredSettings.includes(field) && !omitted.contains(DeclaredSettings.name(field))) {
        var value = value(message, field);
        message.setField(field, field.isRepeated() ? List.of(value) : value);
      }
    }
    return message;
  }

  private Object value(Message.Builder message, FieldDescriptor field) {
    return switch (field.getJavaType()) {
      case BOOLEAN -> true;
      case INT -> number(field);
      case LONG -> Instant.parse("2200-01-01T00:00:00Z").toEpochMilli();
      case FLOAT -> 0.5f;
      case DOUBLE -> 0.5;
      case STRING -> text(field);
      case BYTE_STRING -> ByteString.copyFromUtf8("0123456789abcdef".repeat(2));
      case ENUM -> constant(field);
      case MESSAGE -> fill(message.newBuilderForField(field)).build();
    };
  }

  private Object constant(FieldDescriptor field) {
    return switch (field.getName()) {
      case "verbs" -> Grant.Verb.UPDATE.getValueDescriptor();
      case "level" -> field.getEnumType().findValueByName(this == FIRST ? "EDITOR" : "OWNER");
      default -> field.getEnumType().getValues().getLast();
    };
  }

  /// Most numbers differ from each other, so that a swap of two fields is detected.
  private static int number(FieldDescriptor field) {
    return switch (field.getName()) {
      case "algorithm" -> 15;
      case "group", "min_healthy" -> 1;
      case "expect_status" -> 204;
      case "interval_millis" -> 20_000;
      case "timeout_millis" -> 3_000;
      case String name when name.endsWith("_seconds") -> 3_600 * field.getNumber();
      case String name when name.endsWith("_days") -> 30 * field.getNumber();
      default -> field.getNumber();
    };
  }

  private static String text(FieldDescriptor field) {
    return switch (DeclaredSettings.name(field)) {
      case "AutoPrimary.address" -> SERVER;
      case "ManagedDelegation.parent" -> PARENT;
      case "Trust.name" -> "tls.example";
      case "KeyOverride.zone" -> "child." + Model.BASE;
      default -> text(field.getName());
    };
  }

  private static String text(String field) {
    return switch (field) {
      case "key", "keys", "update_keys", "exempt_keys", "controller_keys" -> KEY;
      case "zone", "zones", "references" -> Model.BASE;
      case "names", "trees", "contact" -> field + "." + Model.BASE;
      case "name_server", "name_servers" -> "ns.example.";
      case "addresses", "parents" -> SERVER;
      case "address" -> "203.0.113.1";
      case "check_address" -> "203.0.113.2";
      case "network", "networks" -> "10.0.0.0/8";
      case "match" -> "network=10.0.0.0/8";
      case "algorithm" -> "hmac-sha512";
      case "types" -> "TXT";
      case "locks" -> "www." + Model.BASE + " A";
      case "kind" -> "X-TEAM";
      case "url" -> "https://check.example:8443/health";
      case "recipient" -> SettingSamples.RECIPIENT.toString();
      default -> NAME;
    };
  }
}
