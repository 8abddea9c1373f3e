package io.swarmdns.ctl.dnssec;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.proto.KeysAtServer;
import io.swarmdns.proto.PendingStep;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.proto.ZoneKeyInfo;
import io.swarmdns.proto.ZoneSigning;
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
          .withDetail("WAITS FOR", "next_wait", zone -> Cells.orNull(zone.getNextWait().getText()))
          .withJson(
              "pending", zone -> zone.getPendingList().stream().map(PendingStep::getCode).toList())
          .withDetail("ALSO PENDING", "also_pending", DnssecStatusView::otherPendingSteps)
          .withDetail("PARENT ZONE", "parent", zone -> Cells.orNull(zone.getParent()))
          .withDetail(
              "DS MAINTAINED", "ds_maintained", zone -> zone.getDsMaintained() ? true : null)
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
              "DS RECORDS",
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

  private DnssecStatusView() {}

  /// A timed step of one key can precede the step of another key that waits for a person.
  private static @Nullable String otherPendingSteps(ZoneSigning zone) {
    return Cells.orNull(
        zone.getPendingList().stream()
            .map(PendingStep::getText)
            .filter(text -> !text.equals(zone.getNext()))
            .collect(Collectors.joining("; ")));
  }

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
    zone.getWarningsList().forEach(session::warn);
  }
}
