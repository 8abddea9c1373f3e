package io.swarmdns.admin.model;

import static io.swarmdns.admin.model.ModelCluster.parse;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.Recipient;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SignerKeys;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// For each kind of setting, a sample and its expected fate in a restore of the cluster.
final class SettingSamples {
  static final String ABSENT_ZONE = "absent.";

  static final Recipient RECIPIENT =
      BackupIdentity.create(SignerKeys.getDefaultInstance(), new SecureRandom()).recipient();

  private SettingSamples() {}

  enum Restored {
    AS_SAVED,
    NEWEST,
    NEVER
  }

  record Sample(Setting setting, Restored restored) {}

  /// Returns empty for a kind that the operations on zones generate.
  static Optional<Sample> of(Kind kind) {
    return switch (kind) {
      case KIND_UNSPECIFIED,
          UNRECOGNIZED,
          FEATURE_LEVEL,
          PLACED_GROUP,
          PLACED_ZONE,
          PRIMARY_SOURCE,
          PRIMARY_CONTACT,
          FOLLOWED_CATALOG,
          CATALOG_STANDING,
          OFFERED_CATALOG,
          SIGNED_ZONE,
          PENDING_SIGNING,
          KEY_SEAL,
          ZONE_METADATA,
          DELETED_ZONE_KEYS,
          DELETED_ZONE_SERIAL,
          POOL,
          STEERING_POLICY,
          TARGET_DRAIN,
          ZONE_PROTECTION,
          GUARD_SUSPENSION,
          GUARD_REFUSAL,
          DELEGATION,
          PRIVATE_ZONE ->
          Optional.empty();
      case SWARM -> sample(kind, "", "swarm {hmac_md5_allowed: true}", Restored.AS_SAVED);
      case CLUSTER_TIME ->
          sample(
              kind, "", "cluster_time {calendar_millis: 1 retention_millis: 1}", Restored.AS_SAVED);
      case RESERVED_ZONE ->
          sample(kind, ABSENT_ZONE, "reserved_zone {author: 'git'}", Restored.AS_SAVED);
      case IGNORED_RECORDS ->
          sample(kind, ABSENT_ZONE, "ignored_records {patterns: '*.pods A'}", Restored.AS_SAVED);
      case LAST_GRANT -> sample(kind, "", "last_grant: 7", Restored.NEWEST);
      case LOST_ZONE -> sample(kind, "lost.", "lost_group: 1", Restored.AS_SAVED);
      case COOKIE_SECRETS ->
          sample(kind, "", "cookie_secrets {secrets: '0123456789abcdef'}", Restored.AS_SAVED);
      case TSIG_KEY ->
          sample(
              kind,
              "key.",
              "tsig_key {algorithm: 'hmac-sha256' secret: '0123456789abcdef'}",
              Restored.AS_SAVED);
      case GRANT -> sample(kind, "9", "grant {verbs: TRANSFER keys: 'key.'}", Restored.AS_SAVED);
      case SECONDARY ->
          sample(
              kind, "127.0.0.1:1", "secondary {key: 'key.' zones: 'unused.'}", Restored.AS_SAVED);
      case CATALOG_TEMPLATE ->
          sample(
              kind,
              "unused",
              "catalog_template {addresses: '127.0.0.1:1' key: 'key.'}",
              Restored.AS_SAVED);
      case VIEW ->
          sample(
              kind,
              "lab",
              "view {name: 'lab' position: 9 clients {key: 'key.'}}",
              Restored.AS_SAVED);
      case AUTO_PRIMARY ->
          sample(
              kind,
              "127.0.0.1:1 ns.example.",
              "auto_primary {address: '127.0.0.1:1' name_server: 'ns.example.'}",
              Restored.AS_SAVED);
      case BACKUP_RECIPIENT ->
          sample(
              kind,
              "vault",
              "backup_recipient {added_millis: 1 recipient: '%s'}".formatted(RECIPIENT),
              Restored.AS_SAVED);
      case TLS_CERTIFICATE ->
          sample(
              kind,
              "",
              "tls_certificate {request {names: 'ns.example'} due_millis: 9000000000000}",
              Restored.NEWEST);
      case SIGNING_POLICY ->
          sample(kind, "unused", "signing_policy {two_keys: true}", Restored.NEWEST);
      case API_KEY ->
          sample(
              kind,
              "unused",
              "api_key {name: 'unused' level: READER secret_hash: '%s'}".formatted("1".repeat(32)),
              Restored.NEWEST);
      case NODE -> sample(kind, "n3", "node {role: BACKUP}", Restored.NEVER);
      case TOKEN -> sample(kind, "1", "token {role: PRIMARY}", Restored.NEVER);
      case ADMIN -> sample(kind, "reader", "admin {level: READER}", Restored.NEVER);
      case REVOCATION -> sample(kind, "1", "revocation {subject: 'n4'}", Restored.NEVER);
      case ISSUER -> sample(kind, "", "issuer {name: 'second'}", Restored.NEVER);
      case FOLLOWED_ZONE ->
          sample(kind, "file.test.", "followed_zone {node: 'n1'}", Restored.NEVER);
      case BACKUP_SIGNER -> sample(kind, "", "backup_signer {swarm: '1'}", Restored.NEVER);
      case BACKUP_DRILL -> sample(kind, "", "backup_drill {groups: 1}", Restored.NEVER);
      case SAVED_GROUP -> sample(kind, "0", "saved_group {sequence: 1}", Restored.NEVER);
      case VAULT_STATE -> sample(kind, "n1", "vault_state {holder: 'n1'}", Restored.NEVER);
      case SAVED_FILES -> sample(kind, "n1", "saved_group {sequence: 1}", Restored.NEVER);
      case SAVED_JOURNAL -> sample(kind, "0", "saved_journal {sequence: 1}", Restored.NEVER);
      case UNSAVED_GROUP -> sample(kind, "0", "unsaved_group {node: 'n1'}", Restored.NEVER);
    };
  }

  static final List<Sample> ALL =
      Arrays.stream(Kind.values()).flatMap(kind -> of(kind).stream()).toList();

  private static Optional<Sample> sample(Kind kind, String name, String value, Restored restored) {
    return Optional.of(
        new Sample(
            parse(Setting.class, value).toBuilder().setKey(Settings.key(kind, name)).build(),
            restored));
  }
}
