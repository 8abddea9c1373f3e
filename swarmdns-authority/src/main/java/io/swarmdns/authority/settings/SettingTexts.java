package io.swarmdns.authority.settings;

import io.swarmdns.proto.ApiKey;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.ZoneDefaults;
import io.swarmdns.system.Plural;
import io.swarmdns.zone.sign.KeyData;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// The audit texts of [SettingKinds] that depend on a setting's value.
final class SettingTexts {
  private static final String WITH_PRIVATE = ", including private zones";

  private SettingTexts() {}

  static String zone(Setting setting, String fact) {
    return "zone " + name(setting) + " " + fact;
  }

  private static String name(Setting setting) {
    return setting.getKey().getName();
  }

  static String group(Setting setting) {
    var group = setting.getPlacedGroup();
    return "placement group "
        + name(setting)
        + (group.hasRecovery()
            ? " was recovered on node " + group.getNodes(0)
            : " is held by " + String.join(", ", group.getNodesList()))
        + (group.getFull() ? ", and is too full for new zones" : "");
  }

  static String view(Optional<Setting> before, Setting now) {
    return "view "
        + name(now)
        + (before.isEmpty() ? " created: " : " changed: ")
        + ViewText.of(now.getView());
  }

  static String retainedKeys(Optional<Setting> before, Setting now) {
    return before.isPresent() && now.getSignedZone().getSuperseded()
        ? ""
        : zone(now, "is deleted, and its DNSSEC keys are retained");
  }

  /// Names a catalog once instead of each of its member zones.
  static String secondaryZone(Setting setting) {
    var catalog = setting.getPrimarySource().getMember().getCatalog();
    return catalog.isEmpty() ? "zone " + name(setting) : "catalog " + catalog;
  }

  static String steeringSubject(Setting setting) {
    var key = setting.getKey();
    var zone = SteeringSettings.zone(key);
    var unowned = SteeringSettings.key(key.getKind(), "", SteeringSettings.name(key));
    return (zone.isEmpty() ? "" : "zone " + zone + " ") + SteeringSettings.describe(unowned);
  }

  static String steering(Setting setting) {
    if (!SteeringSettings.isLive(setting)) {
      return steeringSubject(setting) + " disabled, because the zone is deleted";
    }
    return steeringSubject(setting) + " set: " + SteeringText.of(setting.getSteering());
  }

  static String removedApiKey(ApiKey key) {
    if (!key.getInvitedBy().isEmpty()) {
      return lowerCase(key.getPurpose()) + " of " + key.getCreatedBy() + " removed";
    }
    return key.getPurpose() == ApiKey.Purpose.PROGRAM
        ? "API key " + key.getName() + " revoked"
        : "";
  }

  static String changedApiKey(ApiKey before, ApiKey now) {
    boolean wasOnlyUsed = before.toBuilder().setUsedMillis(now.getUsedMillis()).build().equals(now);
    return wasOnlyUsed ? "" : "API key " + now.getName() + " changed: " + lowerCase(now.getLevel());
  }

  static String apiKey(ApiKey key) {
    if (key.getPurpose() == ApiKey.Purpose.LINK && !key.getInvitedBy().isEmpty()) {
      return "link for %s created: %s of %s until %s"
          .formatted(
              key.getCreatedBy(),
              lowerCase(key.getLevel()),
              key.getZonesCount() == 0 ? "all zones" : String.join(", ", key.getZonesList()),
              Instant.ofEpochMilli(key.getSessionExpiresMillis()));
    }
    return switch (key.getPurpose()) {
      case LINK -> "created a sign-in link for the web page";
      case SESSION -> "signed in to the web page as " + lowerCase(key.getLevel());
      case PROGRAM, UNRECOGNIZED ->
          "API key " + key.getName() + " created: " + lowerCase(key.getLevel());
    };
  }

  static String key(Optional<Setting> before, Setting now) {
    return "TSIG key "
        + name(now)
        + before
            .map(old ->
                old.getTsigKey().getSecret().equals(now.getTsigKey().getSecret())
                        && old.getTsigKey().getAlgorithm().equals(now.getTsigKey().getAlgorithm())
                    ? ": its secret was shown"
                    : " replaced")
            .orElse(" created");
  }

  static String delegation(Optional<Setting> before, Setting now) {
    var parent = now.getDelegation().getParent();
    boolean isKnown =
        before.filter(it -> it.getDelegation().getParent().equals(parent)).isPresent();
    return isKnown ? "" : zone(now, "has a managed delegation in " + parent);
  }

  static String signed(Optional<Setting> before, Setting setting) {
    var name = name(setting);
    var now = setting.getSignedZone();
    if (before.isEmpty()) {
      return "zone " + name + (now.getDormant() ? " has an unused DNSSEC key" : " is signed");
    }
    var then = before.get().getSignedZone();
    if (then.getEnding() != now.getEnding()) {
      return "signing of zone " + name + (now.getEnding() ? " is ending" : " is no longer ending");
    }
    if (!manualKeys(then).equals(manualKeys(now))) {
      return now.getManual()
          ? "the DNSSEC keys of zone " + name + " are set to " + manualKeys(now)
          : "the DNSSEC keys of zone " + name + " are managed automatically";
    }
    return now.getKeysCount() > then.getKeysCount() ? "zone " + name + " has a new DNSSEC key" : "";
  }

  private static List<String> manualKeys(SignedZone zone) {
    return zone.getKeysList().stream()
        .filter(SigningKey::hasManual)
        .map(SettingTexts::manualKey)
        .toList();
  }

  private static String manualKey(SigningKey key) {
    return KeyData.tag(
            KeyData.of(key.getFlags(), key.getAlgorithm(), key.getPublicKey().toByteArray()))
        + (key.getManual().getActive() ? " active" : " inactive")
        + (key.getManual().getPublished() ? "" : " unpublished");
  }

  static String catalog(Setting setting) {
    int removals = setting.getFollowedCatalog().getRemovalsAllowed();
    return "catalog "
        + name(setting)
        + (removals == 0
            ? " is consumed"
            : " may delete " + Plural.of(removals, "zone") + " at once");
  }

  static String grant(Setting setting) {
    return (setting.getGrant().getException() ? "exception " : "grant ")
        + setting.getKey().getName();
  }

  /// Describes a change of a zone's primary servers. A request to refresh the zone modifies the
  /// same setting, but is not audited.
  static String source(Optional<Setting> before, Setting setting) {
    var now = setting.getPrimarySource();
    boolean isNew =
        before.filter(known -> known.getPrimarySource().getGiven() == now.getGiven()).isEmpty();
    return isNew
        ? zone(setting, "is transferred from " + String.join(", ", now.getAddressesList()))
        : "";
  }

  static String policy(Optional<Setting> old, Setting setting) {
    var before = old.orElse(Setting.getDefaultInstance()).getSwarm();
    var now = setting.getSwarm();
    if (before.getBackupsAsked() != now.getBackupsAsked()) {
      return "a backup was requested";
    }
    if (before.getHmacMd5Allowed() != now.getHmacMd5Allowed()) {
      return "hmac-md5 TSIG keys are " + (now.getHmacMd5Allowed() ? "allowed" : "denied");
    }
    if (before.getWantedVoters() != now.getWantedVoters()) {
      return "the target number of voters is " + now.getWantedVoters();
    }
    if (before.getGuarded() != now.getGuarded()) {
      return now.getGuarded()
          ? "the admin sockets of witnesses and backup nodes can change only their own node"
          : "every user of any node's admin socket is an owner";
    }
    if (!before.getZoneDefaults().equals(now.getZoneDefaults())) {
      var defaults = now.getZoneDefaults();
      return "new zones have the name servers "
          + String.join(", ", defaults.getNameServersList())
          + (defaults.getDatedSerials() ? "; serials are dates" : "")
          + (defaults.getProtect() == before.getZoneDefaults().getProtect()
              ? ""
              : "; zones are "
                  + (defaults.getProtect() ? "now" : "no longer")
                  + " protected by default")
          + defaultSigning(before.getZoneDefaults(), defaults);
    }
    return "new zones are placed in "
        + (now.getPlacedGroups() == 0 ? "group 0" : Plural.of(now.getPlacedGroups(), "group"))
        + (now.getCopies() == 0 ? "" : ", on " + Plural.of(now.getCopies(), "node") + " each");
  }

  private static String defaultSigning(ZoneDefaults before, ZoneDefaults now) {
    if (!now.getSign()) {
      return before.getSign() ? "; new zones are no longer signed" : "";
    }
    var policy = now.getSigningPolicy();
    return "; new zones are signed" + (policy.isEmpty() ? "" : " with the policy " + policy);
  }

  static String pendingSigning(Setting setting) {
    var refusal = setting.getPendingSigning().getRefusal();
    return refusal.isEmpty() ? "" : zone(setting, "is not signed by default: " + refusal);
  }

  static String node(Optional<Setting> before, Setting setting) {
    var name = name(setting);
    var now = setting.getNode();
    if (before.isEmpty()) {
      return "node " + name + " enrolled as " + lowerCase(now.getRole());
    }
    return before.get().getNode().getDraining() == now.getDraining()
        ? "" // only the node's key was recorded
        : "node " + name + (now.getDraining() ? " is draining" : " is back in service");
  }

  static String token(Setting setting) {
    var token = setting.getToken();
    return "join token "
        + name(setting)
        + (token.getUsedByNode().isEmpty()
            ? " created, with the role " + lowerCase(token.getRole())
            : " used by " + token.getUsedByNode());
  }

  static String administrator(Optional<Setting> before, Setting setting) {
    var policy = setting.getAdmin();
    return before.isPresent() // only the public key was recorded
        ? ""
        : "administrator "
            + name(setting)
            + " created: "
            + lowerCase(policy.getLevel())
            + (policy.getZonesCount() == 0
                ? ""
                : " of " + String.join(", ", policy.getZonesList()));
  }

  /// Describes the placement group to which a zone is assigned. Only the final assignment is
  /// audited, not the intermediate steps of moving or creating the zone.
  static String placed(Setting setting) {
    var zone = setting.getPlacedZone();
    boolean isStep = !zone.getMove().isEmpty() || !zone.getMaker().isEmpty();
    return isStep ? "" : zone(setting, "is in placement group " + zone.getGroup());
  }

  /// Describes the removal of a zone's assignment. A zone in group 0 needs no assignment. The end
  /// of a failed creation, and the other steps of a move, are not audited.
  static String unplaced(Setting old) {
    var zone = old.getPlacedZone();
    if (zone.getGroup() == 0 && zone.hasMovesFrom()) {
      return zone(old, "is in placement group 0");
    }
    boolean isStep = !zone.getMove().isEmpty() || !zone.getMaker().isEmpty();
    return isStep ? "" : zone(old, "was deleted from placement group " + zone.getGroup());
  }

  private static String lowerCase(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  /// Omits the names, which can be private, and the steps of an order.
  static String certificate(Optional<Setting> before, Setting now) {
    var old = before.orElse(Setting.getDefaultInstance()).getTlsCertificate();
    var next = now.getTlsCertificate();
    if (!old.getRequest().equals(next.getRequest())) {
      return "a TLS certificate was requested from " + next.getRequest().getDirectory();
    }
    return old.getIssued().equals(next.getIssued()) ? "" : "a TLS certificate was issued";
  }

  /// Names zones by their IDs, so that the sentence is withheld from callers who may not see them.
  static String terms(Grant grant) {
    return String.join(", ", grant.getVerbsList().stream().map(SettingTexts::lowerCase).toList())
        + zones(grant.getZonesList())
        + (grant.getIncludePrivate() ? WITH_PRIVATE : "")
        + (grant.getNetworksCount() == 0
            ? "; any address"
            : ViewText.list("networks", grant.getNetworksList()))
        + ViewText.list("keys", grant.getKeysList())
        + ViewText.list("names", grant.getNamesList())
        + ViewText.list("names at or below", grant.getTreesList())
        + (grant.getKeyName() ? "; the key's name" : "")
        + (grant.getKeyTree() ? "; names at or below the key's name" : "")
        + ViewText.list("types", grant.getTypesList());
  }

  static String secondary(Optional<Setting> before, Setting now) {
    var server = now.getSecondary();
    var kept = Set.copyOf(server.getZonesList());
    var removed =
        before.stream()
            .flatMap(old -> old.getSecondary().getZonesList().stream())
            .filter(zone -> !kept.isEmpty() && !kept.contains(zone))
            .toList();
    return "secondary server "
        + name(now)
        + (before.isEmpty() ? " added" : " changed")
        + zones(server.getZonesList())
        + (server.getIncludePrivate() ? WITH_PRIVATE : "")
        + ViewText.list("removed zones", removed);
  }

  private static String zones(List<String> zones) {
    return zones.isEmpty() ? "; all zones" : ViewText.list("zones", zones);
  }

  static String backupSigner(Optional<Setting> before, Setting now) {
    return before
        .filter(
            old -> !old.getBackupSigner().getEd25519().equals(now.getBackupSigner().getEd25519()))
        .map(_ -> "the key that signs backups was replaced")
        .orElse("");
  }

  static String seal(Optional<Setting> before, Setting now) {
    return before
        .filter(
            old -> !old.getKeySeal().getForPrimaries().equals(now.getKeySeal().getForPrimaries()))
        .map(_ -> "the secret that encrypts private keys was replaced")
        .orElse("");
  }
}
