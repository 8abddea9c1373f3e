package io.swarmdns.admin.declare;

import io.swarmdns.admin.access.ClusterPolicyHandler;
import io.swarmdns.admin.backup.BackupHandler;
import io.swarmdns.admin.dnssec.DnssecHandler;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.admin.xfr.CatalogHandler;
import io.swarmdns.admin.xfr.PrimaryServerHandler;
import io.swarmdns.admin.xfr.SecondaryServerHandler;
import io.swarmdns.admin.zone.GroupHandlerRegistry;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.AddRecipientRequest;
import io.swarmdns.proto.AutoPrimaryChange;
import io.swarmdns.proto.CatalogTemplate;
import io.swarmdns.proto.Declarations;
import io.swarmdns.proto.SecondarySetting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SigningPolicySetting;
import io.swarmdns.proto.SwarmPolicy;
import io.swarmdns.proto.ZoneDefaults;
import io.swarmdns.zone.name.ZoneId;

/// Adds the declared servers, catalogs, signing policies, backup recipients and zone defaults to a
/// draft. The handlers of the single operations validate them.
record ClusterDeclarations(Draft draft, GroupHandlerRegistry groups) {
  void add() {
    // The zone defaults and the catalog templates refer to the policies.
    draft.eachChanged(
        "signing_policies",
        Kind.SIGNING_POLICY,
        Declarations::getSigningPoliciesList,
        this::addSigningPolicy);
    draft.check("zone_defaults", 0, this::addZoneDefaults);
    addServers();
    draft.pruning.select("signing_policies", Kind.SIGNING_POLICY).forEach(draft::remove);
    draft.eachChanged(
        "backup_recipients",
        Kind.BACKUP_RECIPIENT,
        Declarations::getBackupRecipientsList,
        this::addRecipient);
    draft
        .pruning
        .select("backup_recipients", Kind.BACKUP_RECIPIENT)
        .forEach(
            setting -> draft.pruning.keepForSafety(SettingDifference.subject(setting.getKey())));
    draft.requireAtMost(BackupHandler.RECIPIENTS_MAX, Kind.BACKUP_RECIPIENT, "backup recipients");
  }

  private void addZoneDefaults() {
    var wanted = draft.wanted().getZoneDefaults();
    var defaults = ClusterPolicyHandler.validate(draft.now(), wanted);
    if (draft.wanted().hasZoneDefaults() || draft.scope.isAll()) {
      SettingsChanges.policy(draft.now(), policy -> withDefaults(policy, defaults))
          .ifPresent(draft::apply);
    } else if (!draft.scope.isStated() && draft.before.zoneDefaults().getSerializedSize() > 0) {
      draft.pruning.reportUnpruned("zone-defaults");
    }
    if (draft.scope.isAll() && defaults.getProtect() && !wanted.hasProtect()) {
      draft.pruning.keepForSafety(
          "the default protection of zones; declare protect: true or false in zone-defaults");
    }
    if (draft.scope.isAll() && defaults.getSign() && !wanted.hasSign()) {
      draft.pruning.keepForSafety(
          "the default signing of new zones; declare sign: true or false in zone-defaults");
    }
  }

  /// Empty defaults and absent defaults are the same.
  private static SwarmPolicy.Builder withDefaults(
      SwarmPolicy.Builder policy, ZoneDefaults defaults) {
    return policy.getZoneDefaults().equals(defaults) ? policy : policy.setZoneDefaults(defaults);
  }

  private void addServers() {
    var primaries = new PrimaryServerHandler(draft.context);
    var catalogs = new CatalogHandler(draft.context, primaries);
    draft.eachChanged(
        "secondaries", Kind.SECONDARY, Declarations::getSecondariesList, this::addSecondary);
    draft.pruning.select("secondaries", Kind.SECONDARY).forEach(draft::remove);
    draft.eachChanged(
        "autoprimaries",
        Kind.AUTO_PRIMARY,
        Declarations::getAutoprimariesList,
        server ->
            draft.declare(
                primaries.autoPrimary(AutoPrimaryChange.newBuilder().setPrimary(server).build())));
    draft.pruning.select("autoprimaries", Kind.AUTO_PRIMARY).forEach(draft::remove);
    draft.eachChanged(
        "catalog_templates",
        Kind.CATALOG_TEMPLATE,
        Declarations::getCatalogTemplatesList,
        template -> {
          requireAddresses(template.getTemplate());
          draft.declare(catalogs.template(draft.now(), template));
        });
    draft.pruning.select("catalog_templates", Kind.CATALOG_TEMPLATE).forEach(draft::remove);
    draft.eachChanged(
        "catalogs",
        Kind.OFFERED_CATALOG,
        Declarations::getCatalogsList,
        catalog -> {
          var id = Arguments.zone(catalog.getOrigin());
          if (draft.claim(Settings.key(Kind.OFFERED_CATALOG, id.toString())).isEmpty()) {
            draft.newZones.add(id);
          }
          draft.apply(catalogs.offering(draft.now(), id, catalog));
        });
    draft
        .pruning
        .select("catalogs", Kind.OFFERED_CATALOG)
        .forEach(catalog ->
            draft.apply(
                CatalogHandler.release(draft.now(), ZoneId.parse(catalog.getKey().getName()))));
  }

  private void addSecondary(SecondarySetting server) {
    var name = new SecondaryServerHandler(draft.context, groups).externalName(server.getAddress());
    var setting =
        SettingsChanges.setting(Kind.SECONDARY, name)
            .setSecondary(SecondaryServerHandler.secondary(server));
    draft.claim(setting.getKey());
    SecondaryServerHandler.addChange(draft.now(), setting.build()).ifPresent(draft::apply);
  }

  private void addSigningPolicy(SigningPolicySetting policy) {
    draft.claim(Settings.key(Kind.SIGNING_POLICY, policy.getName()));
    // An unset value would delete the policy.
    draft.apply(
        new DnssecHandler(draft.context)
            .policyChange(draft.now(), policy.toBuilder().setPolicy(policy.getPolicy()).build()));
  }

  private void addRecipient(AddRecipientRequest recipient) {
    var setting = new BackupHandler(draft.context).recipient(recipient);
    var old = draft.claim(setting.getKey()).map(ClusterExport::of);
    if (old.isEmpty()) {
      draft.requireClusterManager();
      draft.set(setting);
    } else if (!old.get().equals(ClusterExport.of(setting.build()))) {
      throw Arguments.invalid(
          "backup recipient %s has another public key; declare the new key under another name"
              .formatted(recipient.getName()));
    }
  }

  private static void requireAddresses(CatalogTemplate template) {
    if (template.getAddressesCount() == 0
        && (!template.getKey().isEmpty()
            || template.hasTrust()
            || template.getZonemd()
            || template.getValidateDnssec())) {
      throw Arguments.invalid(
          "a template's key, tls and zonemd apply only to its own primary servers; add 'from'");
    }
  }
}
