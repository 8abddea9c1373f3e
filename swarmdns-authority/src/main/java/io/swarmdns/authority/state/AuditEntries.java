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
import io.swarmdns.proto.SwarmPolicy;
import io.swarmdns.proto.TsigKey;
import io.swarmdns.proto.ZoneResult;
import java.util.ArrayList;
import java.util.Locale;
import java.util.Optional;

/// What is kept of a change for whoever asks who has made it.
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
        .setOrigin(ZoneMessages.name(result.getOrigin()).toString())
        .setSerialBefore(result.getBefore().getSerial())
        .setSerial(result.getAfter().getSerial())
        .setRrsetsChanged(result.getChanges().getChangesCount())
        .setCreated(!result.hasBefore())
        .setDeleted(!result.hasAfter())
        .build();
  }

  /// Empty for what nodes note down among themselves, such as how far backups are.
  ///
  /// @param before the settings that were changed
  static Optional<AuditEntry.Builder> of(
      long index, LogEntry entry, SettingsChange change, Settings before) {
    var sentences = new ArrayList<String>();
    for (var key : change.getRemoveList()) {
      before
          .get(key.getKind(), key.getName())
          .flatMap(AuditEntries::removed)
          .ifPresent(sentences::add);
    }
    for (var setting : change.getSetList()) {
      var key = setting.getKey();
      changed(before.get(key.getKind(), key.getName()), setting).ifPresent(sentences::add);
    }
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

  private static Optional<String> removed(Setting setting) {
    var name = setting.getKey().getName();
    return switch (setting.getKey().getKind()) {
      case NODE -> Optional.of("node " + name + " removed");
      case TOKEN -> Optional.of("token " + name + " removed");
      case ADMIN -> Optional.of("administrator " + name + " revoked");
      case BACKUP_RECIPIENT -> Optional.of("recipient " + name + " of backups removed");
      case FOLLOWED_ZONE -> Optional.of("zone " + name + " follows no file any longer");
      case PRIMARY_SOURCE -> Optional.of("zone " + name + " comes from no primary any longer");
      case PLACED_ZONE -> Optional.of("zone " + name + " is in group 0, or gone");
      case TSIG_KEY -> Optional.of("key " + name + " deleted");
      case GRANT -> Optional.of(grant(setting) + " revoked");
      case SECONDARY -> Optional.of("secondary " + name + " removed");
      case FOLLOWED_CATALOG -> Optional.of("catalog " + name + " is not followed any longer");
      case OFFERED_CATALOG -> Optional.of("catalog " + name + " is not kept any longer");
      case CATALOG_TEMPLATE -> Optional.of("template " + name + " of catalogs removed");
      case SIGNED_ZONE -> Optional.of("zone " + name + " is signed no longer");
      case API_KEY ->
          Optional.of("API key " + name + " revoked")
              .filter(_ -> setting.getApiKey().getPurpose() == ApiKey.Purpose.PROGRAM);
      case ZONE_METADATA -> Optional.of("zone " + name + " has no metadata any longer");
      case AUTO_PRIMARY -> Optional.of("autoprimary " + name + " removed");
      case SIGNING_POLICY -> Optional.of("policy " + name + " for signing removed");
      default -> Optional.empty();
    };
  }

  private static Optional<String> changed(Optional<Setting> before, Setting now) {
    var name = now.getKey().getName();
    if (now.getPlacedGroup().hasRecovery()) {
      return Optional.of(
          "placement group " + name + " recovered at " + now.getPlacedGroup().getNodes(0));
    }
    return switch (now.getKey().getKind()) {
      case SWARM ->
          policy(
              before.map(Setting::getSwarm).orElse(SwarmPolicy.getDefaultInstance()),
              now.getSwarm());
      case NODE ->
          node(before.map(Setting::getNode), now.getNode())
              .map(what -> "node " + name + " " + what);
      case TOKEN -> Optional.of("token " + name + " " + token(now.getToken()));
      case ADMIN ->
          before.isPresent() // only their key was noted down
              ? Optional.empty()
              : Optional.of("administrator " + name + " made: " + administrator(now.getAdmin()));
      case COOKIE_SECRETS -> Optional.of("secrets of DNS cookies renewed");
      case FOLLOWED_ZONE ->
          Optional.of("zone " + name + " follows its file at " + now.getFollowedZone().getNode());
      case PRIMARY_SOURCE -> source(name, before, now.getPrimarySource());
      case PLACED_GROUP ->
          Optional.of(
              "placement group "
                  + name
                  + " is held by "
                  + String.join(", ", now.getPlacedGroup().getNodesList()));
      case PLACED_ZONE -> placed(name, now.getPlacedZone());
      case BACKUP_RECIPIENT -> Optional.of("recipient " + name + " of backups added");
      case BACKUP_SIGNER -> Optional.of("backups are signed by another key");
      case BACKUP_DRILL -> Optional.of("restoring the backups was tried");
      case FEATURE_LEVEL -> Optional.of("feature level " + now.getFeatureLevel());
      case ISSUER -> Optional.of("certificates are issued by another key");
      case TSIG_KEY -> Optional.of("key " + name + key(before.map(Setting::getTsigKey), now));
      case GRANT -> Optional.of(grant(now) + " made");
      case SECONDARY -> Optional.of("secondary " + name + " is told of changes");
      case FOLLOWED_CATALOG -> catalog(name, now.getFollowedCatalog());
      case OFFERED_CATALOG -> Optional.of("catalog " + name + " lists this swarm's zones");
      case CATALOG_TEMPLATE -> Optional.of("template " + name + " of catalogs set");
      case SIGNED_ZONE -> signed(name, before, now.getSignedZone());
      case SIGNING_POLICY -> Optional.of("policy " + name + " for signing set");
      case API_KEY -> before.isPresent() ? Optional.empty() : Optional.of(apiKey(now.getApiKey()));
      case ZONE_METADATA ->
          Optional.of(
              "zone "
                  + name
                  + " has the metadata "
                  + new ZoneMetadataView(now.getZoneMetadata()).all());
      case AUTO_PRIMARY -> Optional.of("autoprimary " + name + " added");
      case KIND_UNSPECIFIED,
          KEY_SEAL,
          CATALOG_STANDING,
          REVOCATION, // told with whoever was revoked
          PRIMARY_CONTACT,
          SAVED_GROUP,
          SAVED_JOURNAL,
          SAVED_FILES,
          UNSAVED_GROUP,
          UNRECOGNIZED ->
          Optional.empty();
    };
  }

  private static String apiKey(ApiKey key) {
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

  private static Optional<String> signed(String name, Optional<Setting> before, SignedZone now) {
    if (before.isEmpty()) {
      return Optional.of("zone " + name + " is signed");
    }
    var then = before.get().getSignedZone();
    if (then.getEnding() != now.getEnding()) {
      return Optional.of(
          "signing of zone " + name + (now.getEnding() ? " is to end" : " is to go on"));
    }
    return now.getKeysCount() > then.getKeysCount()
        ? Optional.of("zone " + name + " has another key")
        : Optional.empty();
  }

  private static Optional<String> catalog(String name, FollowedCatalog catalog) {
    int removals = catalog.getRemovalsAllowed();
    return Optional.of(
        "catalog "
            + name
            + (removals == 0 ? " is followed" : " may delete " + removals + " zones at once"));
  }

  private static String grant(Setting setting) {
    return (setting.getGrant().getException() ? "exception " : "grant ")
        + setting.getKey().getName();
  }

  /// That somebody wants a zone's primaries to be asked changes nothing.
  private static Optional<String> source(String name, Optional<Setting> before, PrimarySource now) {
    boolean isNew =
        before.filter(known -> known.getPrimarySource().getGiven() == now.getGiven()).isEmpty();
    return isNew
        ? Optional.of("zone " + name + " comes from " + String.join(", ", now.getAddressesList()))
        : Optional.empty();
  }

  private static Optional<String> policy(SwarmPolicy before, SwarmPolicy now) {
    if (before.getBackupsAsked() != now.getBackupsAsked()) {
      return Optional.of("a backup was asked for");
    }
    if (before.getGuarded() != now.getGuarded()) {
      return Optional.of(
          now.getGuarded()
              ? "witnesses and backup nodes change nothing beyond themselves"
              : "who may open the socket of any node is an owner");
    }
    if (!before.getZoneDefaults().equals(now.getZoneDefaults())) {
      var defaults = now.getZoneDefaults();
      return Optional.of(
          "new zones have the name servers "
              + String.join(", ", defaults.getNameServersList())
              + (defaults.getDatedSerials() ? "; serials are dates" : ""));
    }
    return Optional.of(
        "new zones go into "
            + (now.getPlacedGroups() == 0 ? "group 0" : now.getPlacedGroups() + " groups")
            + (now.getCopies() == 0 ? "" : ", on " + now.getCopies() + " nodes each"));
  }

  private static Optional<String> node(Optional<EnrolledNode> before, EnrolledNode now) {
    if (before.isEmpty()) {
      return Optional.of("enrolled as " + lowerCase(now.getRole()));
    }
    return before.get().getDraining() == now.getDraining()
        ? Optional.empty() // only its key was noted down
        : Optional.of(now.getDraining() ? "drains" : "is in service");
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

  /// The steps of a move and of a zone's making are told by what comes of them.
  private static Optional<String> placed(String name, PlacedZone zone) {
    boolean isStep = zone.hasMovesTo() || zone.hasMovesFrom() || !zone.getMaker().isEmpty();
    return isStep
        ? Optional.empty()
        : Optional.of("zone " + name + " is in placement group " + zone.getGroup());
  }

  private static String lowerCase(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }
}
