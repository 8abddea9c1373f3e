package io.swarmdns.authority.xfrin;

import io.swarmdns.authority.acl.Requester;
import io.swarmdns.authority.client.RRsetClient;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.client.TransferFailed;
import io.swarmdns.authority.settings.MetadataEntries;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.ViewSettings;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.AutoPrimary;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.RdataText;
import io.swarmdns.zone.view.Views;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates a secondary zone when a trusted primary server (an autoprimary) sends NOTIFY for an
/// unknown zone. The zone's NS records must include the name server that is configured for that
/// autoprimary. The NS records are queried over TCP, so a forged NOTIFY cannot create a zone that
/// the primary server does not have. Blocks.
public record AutoPrimaries(SettingsWriter settings, ZoneLocator locator, RRsetClient servers) {

  private static final Logger LOG = LoggerFactory.getLogger(AutoPrimaries.class);

  /// @return whether the zone was configured as a secondary zone with the requester as its primary
  ///   server
  public boolean onNotify(ZoneId zone, Requester requester) throws InterruptedException {
    var now = settings.state().settings();
    if (!isNewPublicZone(now, zone, requester)) {
      return false;
    }
    for (var setting : now.all(SettingKey.Kind.AUTO_PRIMARY)) {
      var primary = setting.getAutoPrimary();
      if (ServerAddress.parse(primary.getAddress()).ip().equals(requester.address())
          && listsOurNameServer(primary, zone)) {
        var author = "autoprimary " + primary.getAddress();
        return settings.tryChange(author, _ -> Optional.of(source(primary, zone, requester)))
            instanceof SettingsWriter.Outcome.Committed;
      }
    }
    return false;
  }

  /// An autoprimary creates zones only in the default view. The primary server may mean an internal
  /// version if the origin exists in any view, or if the TSIG key selects a view.
  private boolean isNewPublicZone(Settings now, ZoneId zone, Requester requester) {
    var views = ViewSettings.views(now);
    var byAddress = views.match(requester.address(), Views.UNKNOWN_ADDRESS, Optional.empty());
    return zone.isInDefaultView()
        && byAddress.equals(
            views.match(requester.address(), Views.UNKNOWN_ADDRESS, requester.key()))
        && RefreshScheduler.inAllViews(now, zone)
            .noneMatch(
                each -> locator.groupOf(each).isPresent() || now.primarySource(each).isPresent());
  }

  private boolean listsOurNameServer(AutoPrimary primary, ZoneId zone) {
    try {
      return servers
          .query(
              ServerAddress.parse(primary.getAddress()), Optional.empty(), zone.origin(), RrType.NS)
          .records()
          .stream()
          .anyMatch(
              name -> RdataText.of(RrType.NS, name).equalsIgnoreCase(primary.getNameServer()));
    } catch (TransferFailed e) {
      LOG.info(
          "ignoring NOTIFY from autoprimary {} for {}, because the NS query failed: {}",
          primary.getAddress(),
          zone,
          e.getMessage());
      return false;
    }
  }

  private SettingsChange.Builder source(AutoPrimary primary, ZoneId zone, Requester requester) {
    var key = Settings.key(SettingKey.Kind.PRIMARY_SOURCE, zone.toString());
    var source =
        PrimarySource.newBuilder()
            .addAddresses(primary.getAddress())
            .setKey(requester.key().map(DomainName::toString).orElse(""))
            .setGroup(locator.groupForNew(zone.toString(), OptionalInt.empty()))
            .setAsked(1)
            .setGiven(1);
    return SettingsChange.newBuilder()
        .addAbsent(key)
        .addSet(Setting.newBuilder().setKey(key).setPrimarySource(source))
        .addSet(
            MetadataEntries.setting(
                zone, Map.of(MetadataEntries.ACCOUNT, List.of(primary.getAccount()))));
  }
}
