package io.swarmdns.authority.dnssec.operator;

import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.offline.KeyRequest;
import io.swarmdns.zone.offline.KeyRequest.ListedKey;
import io.swarmdns.zone.offline.KeyRequest.Period;
import io.swarmdns.zone.offline.KeyRequest.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Builds the signing request for an offline KSK. The request covers the zone's current and planned
/// keys.
///
/// The request is divided into periods. Each signature is valid only slightly longer than its
/// period, which limits the replay of old keys. Each period lists every DNSKEY RRset that the zone
/// might publish in that period, so that signatures exist even if a rollover is delayed.
///
/// @param zone the signing state, including all keys planned for the requested time
/// @param minValiditySeconds the minimum remaining validity of a signature while it is served
/// @param rolloverSeconds the time from the publication of a new ZSK to the removal of the old one
public record KskRequestBuilder(
    DomainName origin,
    SignedZone zone,
    long nowSeconds,
    long minValiditySeconds,
    long rolloverSeconds) {
  private static final long STEP_SECONDS = Duration.ofDays(14).toSeconds();

  /// The time from one ZSK rollover to the next, with the ZSKs that are published during the
  /// rollover (`changing`) and after it (`settled`).
  ///
  /// @param beginSeconds the time at which the new ZSK is published
  private record ZskPhase(long beginSeconds, Set<SigningKey> changing, Set<SigningKey> settled) {}

  public KeyRequest build(long untilSeconds, int ttlSeconds) {
    var online =
        Stream.concat(zone.getKeysList().stream(), zone.getPlannedKeysList().stream())
            .filter(key -> key.hasEntry() && !key.getOffline())
            .filter(key -> key.getPlannedMillis() > 0 || ZoneKeys.signsKeys(key))
            .toList();
    var clusterKeys =
        Stream.concat(zone.getKeysList().stream(), zone.getPlannedKeysList().stream())
            .filter(key -> !key.getOffline())
            .toList();
    var periods = new LinkedHashSet<Period>();
    for (long from = nowSeconds; from < untilSeconds; from += STEP_SECONDS) {
      for (var keys : zskSets(from, from + STEP_SECONDS)) {
        for (var more :
            online.isEmpty() ? List.of(online) : List.of(online, List.<SigningKey>of())) {
          var numbers = new TreeSet<Integer>();
          Stream.concat(keys.stream(), more.stream())
              .forEach(key -> numbers.add(clusterKeys.indexOf(key)));
          periods.add(
              new Period(from, from + STEP_SECONDS + minValiditySeconds, List.copyOf(numbers)));
        }
      }
    }
    var keys = new ArrayList<ListedKey>();
    clusterKeys.forEach(key -> keys.add(new ListedKey(Role.SWARM, ZoneKeys.dnskeyRdata(key))));
    zone.getForeignKeysList()
        .forEach(data -> keys.add(new ListedKey(Role.FOREIGN, data.toByteArray())));
    keys.addAll(ksks());
    return new KeyRequest(origin, nowSeconds, untilSeconds, ttlSeconds, keys, List.copyOf(periods));
  }

  private List<ListedKey> ksks() {
    var ksks = new ArrayList<ListedKey>();
    for (var key : zone.getKeysList().reversed()) {
      if (key.getOffline() && ZoneKeys.signsKeys(key)) {
        ksks.addFirst(
            new ListedKey(ksks.isEmpty() ? Role.KSK : Role.FORMER_KSK, ZoneKeys.dnskeyRdata(key)));
      }
    }
    return ksks;
  }

  /// Returns every set of ZSKs that the zone might publish in the given interval.
  private Set<Set<SigningKey>> zskSets(long fromSeconds, long untilSeconds) {
    var phases = phases();
    var sets = new LinkedHashSet<Set<SigningKey>>();
    for (int i = 0; i < phases.size(); i++) {
      var phase = phases.get(i);
      long end =
          i + 1 < phases.size() ? phases.get(i + 1).beginSeconds() + STEP_SECONDS : Long.MAX_VALUE;
      // A rollover that is already due starts when the operator imports the KSK's response, and
      // that time is unpredictable.
      long changed =
          phase.beginSeconds() <= nowSeconds
              ? end
              : phase.beginSeconds() + rolloverSeconds + STEP_SECONDS;
      if (phase.beginSeconds() < untilSeconds) {
        if (fromSeconds < changed) {
          sets.add(phase.changing());
        }
        if (fromSeconds < end) {
          sets.add(phase.settled());
        }
      }
    }
    return sets;
  }

  private List<ZskPhase> phases() {
    var published =
        zone.getKeysList().stream()
            .filter(key -> key.hasZone() && ZoneKeys.isPublished(key))
            .filter(key -> key.getZone().getStage() != Stage.STAGE_UNSPECIFIED)
            .toList();
    var last =
        published.stream()
            .filter(key -> key.getZone().getStage() != Stage.REPLACED)
            .reduce((_, next) -> next)
            .orElseThrow();
    var phases = new ArrayList<>(List.of(new ZskPhase(0, Set.copyOf(published), Set.of(last))));
    for (var next : zone.getPlannedKeysList()) {
      if (next.hasZone()) {
        long begin = next.getPlannedMillis() / 1_000;
        phases.add(new ZskPhase(begin, Set.of(last, next), Set.of(next)));
        last = next;
      }
    }
    return phases;
  }
}
