package io.swarmdns.authority.state;

import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.ApiKey;
import io.swarmdns.proto.AuditEntry;
import io.swarmdns.proto.AuditedZone;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.FinishedChangeset;
import io.swarmdns.proto.FollowedCatalog;
import io.swarmdns.proto.JoinToken;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.PlacedZone;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SwarmPolicy;
import io.swarmdns.proto.TsigKey;
import io.swarmdns.proto.ZoneResult;
import io.swarmdns.zone.sign.KeyData;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Builds audit log entries from committed changesets and settings changes.
///
/// The descriptions of settings changes are stored in the audit files. The audit log's zone filter
/// matches descriptions that start with `zone ORIGIN`.
final class AuditEntries {
  private AuditEntries() {}

  static AuditEntry.Builder of(long index, LogEntry entry, FinishedChangeset changeset) {
    var audited =
        AuditEntry.newBuilder()
            .setTimeMillis(entry.getTimeMillis())
            .setIndex(index)
            .setAuthor(changeset.getAuthor())
            .setNode(changeset.getNode())
            .setComment(changeset.getComment())
            .setRequestId(changeset.getRequestId());
    changeset.getZonesList().forEach(zone -> audited.addZones(zone(zone)));
    return audited;
  }

  private static AuditedZone zone(ZoneResult result) {
    return AuditedZone.newBuilder()
        .setOrigin(ZoneMessages.zone(result.getOrigin()).toString())
        .setSerialBefore(result.getBefore().getSerial())
        .setSerial(result.getAfter().getSerial())
        .setRrsetsChanged(result.getChanges().getChangesCount())
        .setCreated(!result.hasBefore())
        .setDeleted(!result.hasAfter())
        .build();
  }

  /// Builds the audit entry for a settings change. Returns empty for internal bookkeeping, such as
  /// the progress of backups.
  ///
  /// @param before the settings before the change
  static Optional<AuditEntry.Builder> of(
      long index, LogEntry entry, SettingsChange change, Settings before) {
    var sentences = new ArrayList<String>();
    for (var key : change.getRemoveList()) {
      before.get(key.getKind(), key.getName()).ifPresent(old -> sentences.add(removed(old)));
    }
    for (var setting : change.getSetList()) {
      var key = setting.getKey();
      sentences.add(changed(before.get(key.getKind(), key.getName()), setting));
    }
    sentences.removeIf(String::isEmpty);
    return sentences.isEmpty()
        ? Optional.empty()
        : Optional.of(
            AuditEntry.newBuilder()
                .setTimeMillis(entry.getTimeMillis())
                .setIndex(index)
                .setAuthor(change.getAuthor())
                .setNode(change.getNode())
                .setRequestId(change.getRequestId())
                .addAllSettings(sentences));
  }

  /// Describes the removal of a setting. Returns an empty string if the removal is not audited.
  private static String removed(Setting setting) {
    var name = setting.getKey().getName();
    return switch (setting.getKey().getKind()) {
      case NODE -> "node " + name + " removed";
      case TOKEN -> "token " + name + " removed";
      case ADMIN -> "administrator " + name + " revoked";
      case BACKUP_RECIPIENT -> "recipient " + name + " of backups removed";
      case FOLLOWED_ZONE -> "zone " + name + " follows no file any longer";
      case PRIMARY_SOURCE -> "zone " + name + " comes from no primary any longer";
      case PLACED_ZONE -> "zone " + name + " is in group 0, or gone";
      case TSIG_KEY -> "key " + name + " deleted";
      case GRANT -> grant(setting) + " revoked";
      case SECONDARY -> "secondary " + name + " removed";
      case FOLLOWED_CATALOG -> "catalog " + name + " is not followed any longer";
      case OFFERED_CATALOG -> "catalog " + name + " is not kept any longer";
      case CATALOG_TEMPLATE -> "template " + name + " of catalogs removed";
      case SIGNED_ZONE -> "zone " + name + " is signed no longer";
      case API_KEY -> removedApiKey(setting.getApiKey());
      case ZONE_METADATA -> "zone " + name + " has no metadata any longer";
      case AUTO_PRIMARY -> "autoprimary " + name + " removed";
      case POOL, STEERING_POLICY -> steeringSubject(setting) + " deleted";
      case SIGNING_POLICY -> "policy " + name + " for signing removed";
      case VIEW -> "view " + name + " deleted";
      case PRIVATE_ZONE -> "zone " + name + " is no longer private";
      default -> "";
    };
  }

  /// Describes a new or changed setting. Returns an empty string if the change is not audited.
  private static String changed(Optional<Setting> before, Setting now) {
    var name = now.getKey().getName();
    if (now.getPlacedGroup().hasRecovery()) {
      return "placement group " + name + " recovered at " + now.getPlacedGroup().getNodes(0);
    }
    return switch (now.getKey().getKind()) {
      case SWARM ->
          policy(
              before.map(Setting::getSwarm).orElse(SwarmPolicy.getDefaultInstance()),
              now.getSwarm());
      case NODE -> node(name, before.map(Setting::getNode), now.getNode());
      case TOKEN -> "token " + name + " " + token(now.getToken());
      case ADMIN ->
          before.isPresent() // only the public key was recorded
              ? ""
              : "administrator " + name + " made: " + administrator(now.getAdmin());
      case COOKIE_SECRETS -> "secrets of DNS cookies renewed";
      case FOLLOWED_ZONE ->
          "zone " + name + " follows its file at " + now.getFollowedZone().getNode();
      case PRIMARY_SOURCE -> source(name, before, now.getPrimarySource());
      case PLACED_GROUP ->
          "placement group "
              + name
              + " is held by "
              + String.join(", ", now.getPlacedGroup().getNodesList());
      case PLACED_ZONE -> placed(name, now.getPlacedZone());
      case BACKUP_RECIPIENT -> "recipient " + name + " of backups added";
      case BACKUP_SIGNER -> "backups are signed by another key";
      case BACKUP_DRILL -> "restoring the backups was tried";
      case FEATURE_LEVEL -> "feature level " + now.getFeatureLevel();
      case ISSUER -> "certificates are issued by another key";
      case TSIG_KEY -> "key " + name + key(before.map(Setting::getTsigKey), now);
      case GRANT -> grant(now) + " made";
      case SECONDARY -> "secondary " + name + " is told of changes";
      case FOLLOWED_CATALOG -> catalog(name, now.getFollowedCatalog());
      case OFFERED_CATALOG -> "catalog " + name + " lists this swarm's zones";
      case CATALOG_TEMPLATE -> "template " + name + " of catalogs set";
      case SIGNED_ZONE -> signed(name, before, now.getSignedZone());
      case DELETED_ZONE_KEYS ->
          before.isPresent() && now.getSignedZone().getSuperseded()
              ? ""
              : "zone " + name + " is deleted, and its DNSSEC keys are retained";
      case SIGNING_POLICY -> "policy " + name + " for signing set";
      case API_KEY -> before.isPresent() ? "" : apiKey(now.getApiKey());
      case ZONE_METADATA ->
          "zone " + name + " has the metadata " + new ZoneMetadataView(now.getZoneMetadata()).all();
      case AUTO_PRIMARY -> "autoprimary " + name + " added";
      case POOL, STEERING_POLICY -> steering(now);
      case VIEW ->
          "view "
              + name
              + (before.isEmpty() ? " created: " : " changed: ")
              + ViewText.of(now.getView());
      case PRIVATE_ZONE -> "zone " + name + " is private";
      case KIND_UNSPECIFIED,
          KEY_SEAL,
          CATALOG_STANDING,
          REVOCATION, // audited as the removal of the node or administrator
          PRIMARY_CONTACT,
          DELETED_ZONE_SERIAL,
          SAVED_GROUP,
          SAVED_JOURNAL,
          SAVED_FILES,
          UNSAVED_GROUP,
          UNRECOGNIZED ->
          "";
    };
  }

  private static String steeringSubject(Setting setting) {
    var key = setting.getKey();
    var zone = SteeringSettings.zone(key);
    var unowned = SteeringSettings.key(key.getKind(), "", SteeringSettings.name(key));
    return (zone.isEmpty() ? "" : "zone " + zone + " ") + SteeringSettings.describe(unowned);
  }

  private static String steering(Setting setting) {
    if (!SteeringSettings.isLive(setting)) {
      return steeringSubject(setting) + " disabled, because the zone is deleted";
    }
    return steeringSubject(setting) + " set: " + SteeringText.of(setting.getSteering());
  }

  private static String removedApiKey(ApiKey key) {
    if (!key.getInvitedBy().isEmpty()) {
      return lowerCase(key.getPurpose()) + " of " + key.getCreatedBy() + " removed";
    }
    return key.getPurpose() == ApiKey.Purpose.PROGRAM
        ? "API key " + key.getName() + " revoked"
        : "";
  }

  private static String apiKey(ApiKey key) {
    if (key.getPurpose() == ApiKey.Purpose.LINK && !key.getInvitedBy().isEmpty()) {
      return "link for %s created: %s of %s until %s"
          .formatted(
              key.getCreatedBy(),
              lowerCase(key.getLevel()),
              key.getZonesCount() == 0 ? "all zones" : String.join(", ", key.getZonesList()),
              Instant.ofEpochMilli(key.getSessionExpiresMillis()));
    }
    return switch (key.getPurpose()) {
      case LINK -> "a link to the page made";
      case SESSION -> "signed in to the page as " + lowerCase(key.getLevel());
      case PROGRAM, UNRECOGNIZED ->
          "API key " + key.getName() + " made: " + lowerCase(key.getLevel());
    };
  }

  private static String key(Optional<TsigKey> before, Setting now) {
    if (before.isEmpty()) {
      return " made";
    }
    return before.get().getSecret().equals(now.getTsigKey().getSecret())
        ? ": its secret was shown"
        : " replaced";
  }

  private static String signed(String name, Optional<Setting> before, SignedZone now) {
    if (before.isEmpty()) {
      return "zone " + name + (now.getDormant() ? " has an unused DNSSEC key" : " is signed");
    }
    var then = before.get().getSignedZone();
    if (then.getEnding() != now.getEnding()) {
      return "signing of zone " + name + (now.getEnding() ? " is to end" : " is to go on");
    }
    if (!manualKeys(then).equals(manualKeys(now))) {
      return now.getManual()
          ? "the DNSSEC keys of zone " + name + " are set to " + manualKeys(now)
          : "the DNSSEC keys of zone " + name + " are managed automatically";
    }
    return now.getKeysCount() > then.getKeysCount() ? "zone " + name + " has another key" : "";
  }

  private static List<String> manualKeys(SignedZone zone) {
    return zone.getKeysList().stream()
        .filter(SigningKey::hasManual)
        .map(AuditEntries::manualKey)
        .toList();
  }

  private static String manualKey(SigningKey key) {
    return KeyData.tag(
            KeyData.of(key.getFlags(), key.getAlgorithm(), key.getPublicKey().toByteArray()))
        + (key.getManual().getActive() ? " active" : " inactive")
        + (key.getManual().getPublished() ? "" : " unpublished");
  }

  private static String catalog(String name, FollowedCatalog catalog) {
    int removals = catalog.getRemovalsAllowed();
    return "catalog "
        + name
        + (removals == 0 ? " is followed" : " may delete " + removals + " zones at once");
  }

  private static String grant(Setting setting) {
    return (setting.getGrant().getException() ? "exception " : "grant ")
        + setting.getKey().getName();
  }

  /// Describes a change of a zone's primary servers. A request to refresh the zone modifies the
  /// same setting, but is not audited.
  private static String source(String name, Optional<Setting> before, PrimarySource now) {
    boolean isNew =
        before.filter(known -> known.getPrimarySource().getGiven() == now.getGiven()).isEmpty();
    return isNew ? "zone " + name + " comes from " + String.join(", ", now.getAddressesList()) : "";
  }

  private static String policy(SwarmPolicy before, SwarmPolicy now) {
    if (before.getBackupsAsked() != now.getBackupsAsked()) {
      return "a backup was asked for";
    }
    if (before.getHmacMd5Allowed() != now.getHmacMd5Allowed()) {
      return "hmac-md5 TSIG keys are " + (now.getHmacMd5Allowed() ? "allowed" : "denied");
    }
    if (before.getWantedVoters() != now.getWantedVoters()) {
      return "the wanted number of voters is " + now.getWantedVoters();
    }
    if (before.getGuarded() != now.getGuarded()) {
      return now.getGuarded()
          ? "witnesses and backup nodes change nothing beyond themselves"
          : "who may open the socket of any node is an owner";
    }
    if (!before.getZoneDefaults().equals(now.getZoneDefaults())) {
      var defaults = now.getZoneDefaults();
      return "new zones have the name servers "
          + String.join(", ", defaults.getNameServersList())
          + (defaults.getDatedSerials() ? "; serials are dates" : "");
    }
    return "new zones go into "
        + (now.getPlacedGroups() == 0 ? "group 0" : now.getPlacedGroups() + " groups")
        + (now.getCopies() == 0 ? "" : ", on " + now.getCopies() + " nodes each");
  }

  private static String node(String name, Optional<EnrolledNode> before, EnrolledNode now) {
    if (before.isEmpty()) {
      return "node " + name + " enrolled as " + lowerCase(now.getRole());
    }
    return before.get().getDraining() == now.getDraining()
        ? "" // only the node's key was recorded
        : "node " + name + (now.getDraining() ? " drains" : " is in service");
  }

  private static String token(JoinToken token) {
    return token.getUsedByNode().isEmpty()
        ? "made, for a " + lowerCase(token.getRole())
        : "used by " + token.getUsedByNode();
  }

  private static String administrator(AdminPolicy policy) {
    return lowerCase(policy.getLevel())
        + (policy.getZonesCount() == 0 ? "" : " of " + String.join(", ", policy.getZonesList()));
  }

  /// Describes the placement group to which a zone is assigned. Only the final assignment is
  /// audited, not the intermediate steps of moving or creating the zone.
  private static String placed(String name, PlacedZone zone) {
    boolean isStep = zone.hasMovesTo() || zone.hasMovesFrom() || !zone.getMaker().isEmpty();
    return isStep ? "" : "zone " + name + " is in placement group " + zone.getGroup();
  }

  private static String lowerCase(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }
}
