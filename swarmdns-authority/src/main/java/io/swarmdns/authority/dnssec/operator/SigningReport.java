package io.swarmdns.authority.dnssec.operator;

import io.swarmdns.authority.dnssec.CdsMetadata;
import io.swarmdns.authority.dnssec.KeyStepCheck;
import io.swarmdns.authority.dnssec.KnownDs;
import io.swarmdns.authority.dnssec.LaggingServers;
import io.swarmdns.authority.dnssec.ManualKeys;
import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.proto.ZoneKeyInfo;
import io.swarmdns.proto.ZoneSigning;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.sign.SignatureEnds;
import io.swarmdns.zone.sign.SigningAlgorithm;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RdataText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Builds the DNSSEC status of zones for operators. Needs no access to private keys.
public record SigningReport(Settings cluster) {
  /// @param zone a version on which the caller holds a lease; empty to omit the validity of the
  ///   signatures
  /// @param ttl empty if this node does not have the zone, or the next step does not depend on it
  /// @return empty if the cluster does not sign the zone
  public Optional<ZoneSigning> of(
      ZoneId id, Optional<ZoneVersion> zone, Optional<LongestTtl> ttl, NextSteps steps) {
    return cluster
        .zoneKeys(id)
        .map(signed -> {
          var report = withoutSteps(id, signed, zone, steps.now());
          steps.addTo(report, id, signed, ttl);
          return report.build();
        });
  }

  /// Returns a warning for each zone that fails validation because of its DS records, whose key
  /// rollover is suspended or delayed, or in which a [pending step][PendingSteps] has become
  /// harmful.
  public List<Problem> problems(Instant now) {
    var problems = new ArrayList<Problem>();
    var delayed = new TreeMap<String, List<ZoneId>>();
    for (var setting : cluster.all(Kind.SIGNED_ZONE)) {
      var zone = ZoneId.parse(setting.getKey().getName());
      var signed = setting.getSignedZone();
      problems.addAll(safetyWarnings(zone, signed, now));
      for (var server : new LaggingServers(cluster, zone).delaying(signed, now.toEpochMilli())) {
        delayed.computeIfAbsent(server, _ -> new ArrayList<>()).add(zone);
      }
    }
    delayed.forEach(
        (server, zones) -> problems.add(LaggingServers.problem(cluster, server, zones)));
    return problems;
  }

  private List<Problem> safetyWarnings(ZoneId zone, SignedZone signed, Instant now) {
    var warnings = new ArrayList<>(new KnownDs(zone, signed).warnings());
    if (!signed.getRefusal().isEmpty()) {
      warnings.add(problem(zone, KeyStepCheck.warning(zone, signed.getRefusal())));
    }
    OfflineKskSteps.problem(zone, signed, now).ifPresent(warnings::add);
    EmergencyRollover.problem(cluster, zone, signed).ifPresent(warnings::add);
    return warnings;
  }

  private static Problem problem(ZoneId zone, String message) {
    return new Problem(ProblemKind.DNSSEC, message).inZone(zone);
  }

  private ZoneSigning.Builder withoutSteps(
      ZoneId id, SignedZone signed, Optional<ZoneVersion> zone, Instant now) {
    var report =
        ZoneSigning.newBuilder()
            .setOrigin(id.toString())
            .setPolicy(signed.getPolicy())
            .setManual(signed.getManual())
            .setEnding(signed.getEnding() || signed.getStripping() && !signed.getManual())
            .addAllForeignServers(signed.getForeignServersList());
    var warnings = new ArrayList<String>();
    safetyWarnings(id, signed, now).forEach(problem -> warnings.add(problem.text()));
    warnings.addAll(exposedKeyWarnings(id, signed));
    for (var server : new LaggingServers(cluster, id).delaying(signed, now.toEpochMilli())) {
      warnings.add(LaggingServers.problem(cluster, server, List.of(id)).text());
    }
    warnings.addAll(ManualKeys.warnings(signed));
    CdsMetadata.stored(cluster, id)
        .problem(cluster, id)
        .ifPresent(problem -> warnings.add("the zone's metadata has no effect: " + problem));
    warnings.forEach(text -> report.addDiagnostics(FindingCode.DNSSEC.about(id, text)));
    for (var key : signed.getKeysList()) {
      var info = info(id.origin(), key);
      report.addKeys(
          isSpareKsk(new KnownDs(id, signed), key)
              ? info.toBuilder().setEntry(Stage.WANTED).build()
              : info);
      if (ZoneKeys.needsDs(key) && !signed.getEnding()) {
        report.addDelegation(info.getDs());
      }
    }
    var ends = zone.filter(ZoneVersion::isSigned).map(SignatureEnds::of);
    ends.ifPresent(known -> report.setValidMillis(1_000L * known.firstEndSeconds()));
    report.setOfflineUntilMillis(signed.getOffline().getUntilMillis());
    for (var foreign : signed.getForeignKeysList()) {
      var info = info(id.origin(), foreign.toByteArray()).build();
      report.addForeignKeys(info);
      if (report.getDelegationCount() > 0 && KeyData.isEntryPoint(foreign.toByteArray())) {
        report.addDelegation(info.getDs());
      }
    }
    return report;
  }

  /// Returns a warning for each removed primary node that had copies of the zone's private keys.
  /// The warning persists until the keys are replaced or an operator decides to keep them.
  private List<String> exposedKeyWarnings(ZoneId zone, SignedZone signed) {
    var warnings = new ArrayList<String>();
    for (var setting : cluster.all(Kind.REVOCATION)) {
      var removed = setting.getRevocation();
      var tags =
          signed.getKeysList().stream()
              .filter(key -> !key.getSealed().isEmpty())
              .filter(key -> key.getCreatedMillis() <= removed.getRevokedMillis())
              .map(key -> String.valueOf(ZoneKeys.tag(key)))
              .collect(Collectors.joining(", "));
      if (removed.getHadZoneKeys()
          && removed.getRevokedMillis() > signed.getKeptMillis()
          && !tags.isEmpty()) {
        warnings.add(
            ("the removed node %s had copies of the private keys %s; replace them with"
                    + " %s, or add --keep to confirm that they are not compromised")
                .formatted(
                    removed.getSubject(), tags, ShellCommand.of("swarmctl dnssec roll", zone)));
      }
    }
    return warnings;
  }

  /// An import can leave a second KSK in use, for which the parent has no DS record.
  private static boolean isSpareKsk(KnownDs known, SigningKey key) {
    var active =
        known.zone().getKeysList().stream()
            .filter(each -> each.getEntry().getStage() == Stage.ACTIVE)
            .toList();
    return active.contains(key) && !known.hasDs(key) && active.stream().anyMatch(known::hasDs);
  }

  private static ZoneKeyInfo info(DomainName origin, SigningKey key) {
    var info =
        info(origin, ZoneKeys.dnskeyRdata(key))
            .setId(ZoneKeys.id(key))
            .setZone(key.getZone().getStage())
            .setEntry(key.getEntry().getStage())
            .setCreatedMillis(key.getCreatedMillis())
            .setOffline(key.getOffline())
            .setDeviceKey(key.getDeviceKey());
    return (key.hasManual() ? info.setManual(key.getManual()) : info).build();
  }

  private static ZoneKeyInfo.Builder info(DomainName origin, byte[] data) {
    int algorithm = KeyData.algorithm(data);
    return ZoneKeyInfo.newBuilder()
        .setTag(KeyData.tag(data))
        .setAlgorithm(SigningAlgorithm.of(algorithm).map(Enum::name).orElse("" + algorithm))
        .setDnskey(RdataText.of(RrType.DNSKEY, data))
        .setDs(RdataText.of(RrType.DS, KeyData.delegation(origin, data)));
  }
}
