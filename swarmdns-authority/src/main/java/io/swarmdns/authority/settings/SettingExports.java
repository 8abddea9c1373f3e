package io.swarmdns.authority.settings;

import io.swarmdns.proto.ApiKey;
import io.swarmdns.proto.Declarations;
import io.swarmdns.proto.DeclaredZone;
import io.swarmdns.proto.Setting;

/// Converts stored settings to declarations, for the rows of [SettingKinds].
final class SettingExports {
  private SettingExports() {}

  static void policy(Setting setting, Declarations.Builder to) {
    to.setZoneDefaults(setting.getSwarm().getZoneDefaults());
    if (setting.getSwarm().getHmacMd5Allowed()) {
      to.setAllowHmacMd5(true);
    }
  }

  static void key(Setting setting, Declarations.Builder to) {
    var algorithm = setting.getTsigKey().getAlgorithm();
    to.addKeysBuilder()
        .setName(name(setting))
        .setAlgorithm(algorithm.equals("hmac-sha256") ? "" : algorithm);
  }

  static void apiKey(Setting setting, Declarations.Builder to) {
    if (setting.getApiKey().getPurpose() == ApiKey.Purpose.PROGRAM) {
      to.addApiKeysBuilder()
          .setKey(
              setting.getApiKey().toBuilder()
                  .clearSecretHash()
                  .clearCreatedBy()
                  .clearCreatedMillis()
                  .clearUsedMillis());
    }
  }

  static void view(Setting setting, Declarations.Builder to) {
    to.addViews(setting.getView().toBuilder().clearPosition());
  }

  static void grant(Setting setting, Declarations.Builder to) {
    to.addGrants(setting.getGrant().toBuilder().clearCreatedMillis());
  }

  static void secondary(Setting setting, Declarations.Builder to) {
    var server = setting.getSecondary();
    to.addSecondariesBuilder()
        .setAddress(name(setting))
        .setKey(server.getKey())
        .addAllZones(server.getZonesList())
        .addAllKeyOverrides(server.getKeyOverridesList())
        .setIncludePrivate(server.getIncludePrivate());
  }

  static void autoPrimary(Setting setting, Declarations.Builder to) {
    to.addAutoprimaries(setting.getAutoPrimary());
  }

  static void offeredCatalog(Setting setting, Declarations.Builder to) {
    var catalog = setting.getOfferedCatalog();
    to.addCatalogsBuilder()
        .setOrigin(name(setting))
        .addAllZones(catalog.getZonesList())
        .setByMetadata(catalog.getByMetadata())
        .setIncludePrivate(catalog.getIncludePrivate());
  }

  static void template(Setting setting, Declarations.Builder to) {
    to.addCatalogTemplatesBuilder()
        .setName(name(setting))
        .setTemplate(setting.getCatalogTemplate());
  }

  static void signingPolicy(Setting setting, Declarations.Builder to) {
    to.addSigningPoliciesBuilder().setName(name(setting)).setPolicy(setting.getSigningPolicy());
  }

  static void recipient(Setting setting, Declarations.Builder to) {
    to.addBackupRecipientsBuilder()
        .setName(name(setting))
        .setRecipient(setting.getBackupRecipient().getRecipient());
  }

  static void steering(Setting setting, Declarations.Builder to) {
    var value = setting.getSteering();
    if (!SteeringSettings.isLive(setting)) {
      return;
    }
    if (value.hasPool()) {
      to.addPoolsBuilder().setPool(value.getPool()).setRestricted(value.getRestricted());
    } else {
      to.addPoliciesBuilder().setPolicy(value.getPolicy()).setRestricted(value.getRestricted());
    }
  }

  static void privacy(Setting setting, Declarations.Builder to) {
    zone(setting, to).setPrivate(true);
  }

  static void metadata(Setting setting, Declarations.Builder to) {
    zone(setting, to).addAllMetadata(setting.getZoneMetadata().getEntriesList());
  }

  /// The primary servers of a member zone follow from its catalog.
  static void primaries(Setting setting, Declarations.Builder to) {
    var source = setting.getPrimarySource();
    if (source.hasMember()) {
      return;
    }
    var declared =
        zone(setting, to)
            .getPrimariesBuilder()
            .getSourceBuilder()
            .addAllAddresses(source.getAddressesList())
            .setKey(source.getKey())
            .setZonemd(source.getZonemd())
            .setValidateDnssec(source.getValidateDnssec())
            .addAllUpdateKeys(source.getUpdateKeysList());
    if (source.hasTrust()) {
      declared.setTrust(source.getTrust());
    }
  }

  static void followedCatalog(Setting setting, Declarations.Builder to) {
    zone(setting, to).getPrimariesBuilder().setCatalog(true);
  }

  static void signing(Setting setting, Declarations.Builder to) {
    var signed = setting.getSignedZone();
    boolean hasPolicy =
        !signed.hasOwnPolicy() && !signed.getPolicy().equals(Settings.DEFAULT_POLICY);
    if (!signed.getEnding() && !signed.getStripping()) {
      zone(setting, to).setSigned(true).setSigningPolicy(hasPolicy ? signed.getPolicy() : "");
    }
  }

  private static DeclaredZone.Builder zone(Setting setting, Declarations.Builder to) {
    return to.addZonesBuilder().setName(name(setting));
  }

  private static String name(Setting setting) {
    return setting.getKey().getName();
  }

  static void protection(Setting setting, Declarations.Builder to) {
    zone(setting, to).setProtection(setting.getZoneProtection());
  }

  static void delegation(Setting setting, Declarations.Builder to) {
    if (DelegationSettings.isActive(setting)) {
      zone(setting, to).setDelegate(true);
    }
  }

  static void ignored(Setting setting, Declarations.Builder to) {
    zone(setting, to).addAllIgnore(setting.getIgnoredRecords().getPatternsList());
  }
}
