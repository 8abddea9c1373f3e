package io.swarmdns.ctl.dnssec;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.proto.KeysAtServer;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.proto.ZoneKeyInfo;
import io.swarmdns.proto.ZoneSigning;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Displays the DNSSEC status and the keys of a signed zone.
public final class DnssecStatusView {
  static final Columns<ZoneSigning> ZONES =
      Columns.<ZoneSigning>none()
          .with("ZONE", "origin", ZoneSigning::getOrigin)
          .with("NEXT STEP", "next", zone -> Cells.orNull(zone.getNext()))
          .with("DUE", "next_at", zone -> Cells.time(zone.getNextMillis()))
          .with("POLICY", "policy", zone -> Cells.orNull(zone.getPolicy()))
          .withDetail("MANUAL KEYS", "manual_keys", zone -> zone.getManual() ? true : null)
          .withDetail("VALID UNTIL", "valid_until", zone -> Cells.time(zone.getValidMillis()))
          .withDetail(
              "KSK SIGNED UNTIL",
              "ksk_signed_until",
              zone -> Cells.time(zone.getOfflineUntilMillis()))
          .withDetail("BEING UNSIGNED", "ending", zone -> zone.getEnding() ? true : null)
          .withDetail(
              "KEYS",
              "key_tags",
              zone -> zone.getKeysList().stream().map(ZoneKeyInfo::getTag).toList())
          .withDetail(
              "FOREIGN KEYS",
              "foreign_key_tags",
              zone ->
                  zone.getForeignKeysCount() == 0
                      ? null
                      : zone.getForeignKeysList().stream().map(ZoneKeyInfo::getTag).toList())
          .withDetail(
              "FOREIGN SERVERS",
              "foreign_servers",
              zone ->
                  zone.getForeignServersCount() == 0
                      ? null
                      : List.copyOf(zone.getForeignServersList()))
          .withDetail(
              "DS FOR PARENT",
              "delegation",
              zone -> zone.getDelegationCount() == 0 ? null : List.copyOf(zone.getDelegationList()))
          .withDetail("SERVED KEYS", "servers", DnssecStatusView::servers)
          .withDetail("LAGGING SERVERS", "behind", DnssecStatusView::laggingServers);

  static final Columns<ZoneKeyInfo> KEYS =
      Columns.<ZoneKeyInfo>none()
          .with("TAG", "tag", ZoneKeyInfo::getTag)
          .with("ALGORITHM", "algorithm", ZoneKeyInfo::getAlgorithm)
          .with("ZSK STATE", "zone", key -> Cells.orNull(keyState(key.getZone())))
          .with("KSK STATE", "entry", key -> Cells.orNull(keyState(key.getEntry())))
          .with("CREATED", "created", key -> Cells.time(key.getCreatedMillis()))
          .withDetail(
              "ACTIVE", "active", key -> key.hasManual() ? key.getManual().getActive() : null)
          .withDetail(
              "PUBLISHED",
              "published",
              key -> key.hasManual() ? key.getManual().getPublished() : null)
          .withDetail("OFFLINE", "offline", key -> key.getOffline() ? true : null)
          .withDetail("HSM KEY", "device_key", key -> Cells.orNull(key.getDeviceKey()))
          .withDetail("DNSKEY", "dnskey", ZoneKeyInfo::getDnskey)
          .withDetail("DS", "ds", ZoneKeyInfo::getDs);

  /// The warning about an offline KSK begins this long before the end of the period for which the
  /// KSK has provided signatures.
  private static final Duration EXPIRY_WARNING_PERIOD = Duration.ofDays(30);

  private DnssecStatusView() {}

  private static @Nullable List<String> servers(ZoneSigning zone) {
    return zone.getServersCount() == 0
        ? null
        : zone.getServersList().stream().map(DnssecStatusView::server).toList();
  }

  private static String server(KeysAtServer each) {
    return each.getServer()
        + ": "
        + (each.getProblem().isEmpty()
            ? "DNSKEY " + tags(each.getKeysList()) + ", CDS " + tags(each.getForParentList())
            : each.getProblem());
  }

  private static String tags(List<Integer> tags) {
    return tags.isEmpty()
        ? "none"
        : tags.stream().sorted().map(String::valueOf).collect(Collectors.joining(" "));
  }

  private static @Nullable List<String> laggingServers(ZoneSigning zone) {
    var lagging =
        zone.getServersList().stream()
            .filter(KeysAtServer::getLags)
            .map(KeysAtServer::getServer)
            .toList();
    return lagging.isEmpty() ? null : lagging;
  }

  private static String keyState(Stage stage) {
    return stage == Stage.STAGE_UNSPECIFIED ? "" : Cells.enumText(stage);
  }

  /// Prints the DNSSEC status of a zone, including the DS records for its parent, and any warnings.
  public static void show(CommandSession session, ZoneSigning zone) {
    session.show(ZONES, zone);
    warnOfOfflineKskExpiry(session, zone);
    zone.getWarningsList().forEach(session::warn);
  }

  /// Warns if the signatures from the zone's offline KSK run out soon, so that the operator must
  /// have a new key signing request signed.
  static void warnOfOfflineKskExpiry(CommandSession session, ZoneSigning zone) {
    var until = Instant.ofEpochMilli(zone.getOfflineUntilMillis());
    if (zone.getOfflineUntilMillis() > 0
        && Instant.now().plus(EXPIRY_WARNING_PERIOD).isAfter(until)) {
      session.warn(
          "the offline KSK of "
              + zone.getOrigin()
              + " has provided signatures only until "
              + until.truncatedTo(ChronoUnit.SECONDS)
              + ", and the zone fails validation a few days after that; create"
              + " and sign a new request (swarmctl dnssec request)");
    }
  }
}
