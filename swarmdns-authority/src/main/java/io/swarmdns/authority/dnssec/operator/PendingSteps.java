package io.swarmdns.authority.dnssec.operator;

import io.swarmdns.authority.dnssec.DsChange;
import io.swarmdns.authority.dnssec.MultiSignerKeys;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.SettingsLookup;
import io.swarmdns.proto.PendingSummary;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.zone.name.ZoneId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Finds the steps that wait for a person. They are not problems, because a zone stays valid
/// meanwhile; [SigningReport#problems] reports the cases in which the wait does harm.
///
/// The steps follow from the settings alone, so every node lists the same ones without reading a
/// zone.
public record PendingSteps(Settings cluster, Instant now) {
  private static final int NAMED_ZONES_MAX = 3;

  /// The zones that can have a pending step, because a status is built several times per second.
  private static final SettingsLookup<List<Candidate>> CANDIDATES =
      new SettingsLookup<>(
          Kind.SIGNED_ZONE,
          all -> all.stream().flatMap(setting -> Candidate.of(setting).stream()).toList());

  /// The part of the classification that depends only on the zone's own setting.
  private record Candidate(
      ZoneId zone, SignedZone signed, Optional<DsChange> ds, boolean awaitsOtherOperator) {
    static Optional<Candidate> of(Setting setting) {
      var signed = setting.getSignedZone();
      var ds = DsChange.awaited(signed);
      boolean awaitsOtherOperator =
          signed.getForeignKeysCount() > 0 && MultiSignerKeys.awaitedStep(signed).isPresent();
      if (ds.isEmpty() && !awaitsOtherOperator && !signed.hasOffline()) {
        return Optional.empty();
      }
      var zone = ZoneId.parse(setting.getKey().getName());
      return Optional.of(new Candidate(zone, signed, ds, awaitsOtherOperator));
    }
  }

  public List<PendingKind> of(ZoneId zone) {
    return cluster
        .get(Kind.SIGNED_ZONE, zone)
        .flatMap(Candidate::of)
        .map(this::kinds)
        .orElse(List.of());
  }

  /// Counts the zones with each kind of step.
  ///
  /// @param isListed tests whether a zone exists and is in the caller's scope
  public PendingSummary summary(Predicate<ZoneId> isListed) {
    var entries = new EnumMap<PendingKind, PendingSummary.Entry.Builder>(PendingKind.class);
    for (var candidate : cluster.lookup(CANDIDATES)) {
      var kinds = kinds(candidate);
      if (kinds.isEmpty() || !isListed.test(candidate.zone())) {
        continue;
      }
      for (var kind : kinds) {
        var entry = entries.computeIfAbsent(kind, PendingKind::toEntry);
        entry.setZoneCount(entry.getZoneCount() + 1);
        if (entry.getFirstZonesCount() < NAMED_ZONES_MAX) {
          entry.addFirstZones(candidate.zone().toString());
        }
      }
    }
    var summary = PendingSummary.newBuilder();
    entries.values().forEach(summary::addSteps);
    return summary.build();
  }

  private List<PendingKind> kinds(Candidate candidate) {
    var kinds = new ArrayList<PendingKind>();
    candidate.ds().flatMap(change -> dsKind(candidate, change)).ifPresent(kinds::add);
    if (OfflineKskSteps.needsRequest(candidate.signed(), now)) {
      kinds.add(PendingKind.OFFLINE_KSK);
    }
    if (candidate.awaitsOtherOperator()) {
      kinds.add(PendingKind.OTHER_OPERATOR);
    }
    return kinds;
  }

  private Optional<PendingKind> dsKind(Candidate candidate, DsChange change) {
    var publisher = DsPublisher.of(cluster, candidate.zone(), candidate.signed(), change);
    if (!publisher.needsPerson()) {
      return Optional.empty();
    }
    if (publisher instanceof DsPublisher.Withheld) {
      return Optional.of(PendingKind.WITHHELD_DS);
    }
    return Optional.of(change.addsRecord() ? PendingKind.ADD_DS : PendingKind.REMOVE_DS);
  }
}
