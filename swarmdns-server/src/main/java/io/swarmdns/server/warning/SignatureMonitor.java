package io.swarmdns.server.warning;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.problem.Remedy;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.cluster.status.Metric;
import io.swarmdns.cluster.status.MetricSamples;
import io.swarmdns.cluster.status.MetricSource;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.ValidityPeriod;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/// Watches the validity of all signatures that this node serves, including those of secondary zones
/// and of zones that were imported with signatures. A zone is scanned only after it has changed.
/// Thread-safe, but [#check] must not run concurrently with itself.
public final class SignatureMonitor implements MetricSource {
  /// The cluster renews its own signatures a week before they expire, unless a policy sets less.
  private static final long WARNING_SECONDS_MAX = Duration.ofDays(5).toSeconds();

  private static final long WARNING_SECONDS_MIN = Duration.ofDays(1).toSeconds();

  /// Other signers renew later. Knot DNS, by default, renews when a tenth of the lifetime is left.
  private static final int LIFETIME_PARTS = 10;

  /// A changing zone skips one check for each multiple of this size, which bounds the cost of
  /// scans.
  private static final int RECORDS_PER_SKIP = 100_000;

  /// While the signed zones and the settings are unchanged, only every twelfth check evaluates all
  /// zones.
  private static final int IDLE_CHECKS = 12;

  private final ServedZones served;

  /// The signed zones that have changed since their last scan. The value is false after a removal.
  private final Map<ZoneId, Boolean> changed = new ConcurrentHashMap<>();

  private final Map<ZoneId, Scan> scans = new HashMap<>();
  private long checks;

  /// The scanned zones without a primary server, which the cluster does not sign either.
  private List<ZoneId> unmaintained = List.of();

  private Settings lastSettings = Settings.EMPTY;
  private volatile Optional<Summary> summary = Optional.empty();

  /// @param nextCheck the number of the first check that may scan the zone again
  private record Scan(ValidityPeriod period, long nextCheck) {}

  /// @param secondsLeft the shortest remaining validity in any zone
  /// @param expiring the number of zones with signatures that should have been renewed
  /// @param invalid the number of zones with signatures that have expired or are not yet valid
  private record Summary(
      long secondsLeft, long expiring, long invalid, Optional<Problem> warning) {}

  public SignatureMonitor(ServedZones served) {
    this.served = served;
  }

  /// Includes the zones of a store, which must still be empty.
  public void watch(ZoneStore store) {
    store.addListener((zone, before, after) -> {
      if (before != null && before.isSigned() || after != null && after.isSigned()) {
        changed.put(zone, after != null);
      }
    });
  }

  /// Scans the zones that have changed and updates the metrics.
  ///
  /// @param cluster the cluster's settings, which list the zones that the cluster signs
  /// @return a warning about the zone that fails validation first, if any zone is at risk
  public Optional<Problem> check(Settings cluster, Instant now) {
    checks++;
    if (!changed.isEmpty() || !cluster.equals(lastSettings) || checks % IDLE_CHECKS == 0) {
      lastSettings = cluster;
      List.copyOf(changed.keySet()).forEach(id -> scan(id, now));
      summary = scans.isEmpty() ? Optional.empty() : Optional.of(summarize(cluster, now));
      unmaintained =
          scans.keySet().stream()
              .filter(zone ->
                  cluster.signedZone(zone).isEmpty() && cluster.primarySource(zone).isEmpty())
              .toList();
    }
    return summary.flatMap(Summary::warning);
  }

  /// Warns about signed zones that were released without their keys, long before their signatures
  /// expire. A zone that an operator has loaded with signatures is presumed to have a signer. Call
  /// this method after [#check], on the same thread.
  ///
  /// @param wasTransferred whether a zone's current version came from a primary server
  public Optional<Problem> checkReleased(Predicate<ZoneId> wasTransferred) {
    var released = unmaintained.stream().filter(wasTransferred).toList();
    return released.stream()
        .min(Comparator.comparing(this::expiry).thenComparing(Comparator.naturalOrder()))
        .map(zone ->
            new Problem(
                    ProblemKind.RELEASED,
                    "signed zone %s%s was released without its private keys, so its signatures are valid only until %s"
                        .formatted(zone, andMore(released.size() - 1), expiry(zone)),
                    Remedy.of(
                        "Import the keys with ",
                        ShellCommand.of("swarmctl dnssec import", zone, "KEY-FILES")))
                .about("zone " + zone));
  }

  private Instant expiry(ZoneId zone) {
    return Instant.ofEpochSecond(Objects.requireNonNull(scans.get(zone)).period().endSeconds());
  }

  static String andMore(int others) {
    return others == 0 ? "" : " (and " + others + " more)";
  }

  private void scan(ZoneId id, Instant now) {
    var last = scans.get(id);
    if (last != null && checks < last.nextCheck()) {
      return;
    }
    boolean exists = Boolean.TRUE.equals(changed.remove(id));
    scans.remove(id);
    try (var zone = served.lease(id).orElse(null)) {
      if (zone != null) {
        long nextCheck = checks + 1 + zone.get().recordCount() / RECORDS_PER_SKIP;
        ValidityPeriod.of(zone.get(), now)
            .ifPresent(period -> scans.put(id, new Scan(period, nextCheck)));
      } else if (exists) {
        changed.putIfAbsent(id, true); // The zone's placement group is not served yet.
      }
    }
  }

  private Summary summarize(Settings cluster, Instant now) {
    long secondsLeft = Long.MAX_VALUE;
    var atRisk = new ArrayList<Map.Entry<ZoneId, Long>>();
    for (var zone : scans.entrySet()) {
      var period = zone.getValue().period();
      long left = period.secondsLeft(now);
      secondsLeft = Math.min(secondsLeft, left);
      if (left < WARNING_SECONDS_MAX && left < warningSeconds(cluster, zone.getKey(), period)) {
        atRisk.add(Map.entry(zone.getKey(), left));
      }
    }
    long invalid = atRisk.stream().filter(zone -> zone.getValue() < 0).count();
    var warning =
        atRisk.stream()
            .min(Map.Entry.<ZoneId, Long>comparingByValue().thenComparing(Map.Entry::getKey))
            .map(zone -> warning(cluster, zone.getKey(), atRisk.size() - 1, now));
    return new Summary(secondsLeft, atRisk.size() - invalid, invalid, warning);
  }

  private static long warningSeconds(Settings cluster, ZoneId zone, ValidityPeriod period) {
    boolean isRenewedEarly =
        cluster
            .signedZone(zone)
            .map(signed -> Duration.ofDays(cluster.signingPolicy(signed).getSignatureDays()))
            .filter(kept -> kept.isZero() || kept.toSeconds() > WARNING_SECONDS_MAX)
            .isPresent();
    long share = period.lifetimeSeconds() / LIFETIME_PARTS;
    return isRenewedEarly
        ? WARNING_SECONDS_MAX
        : Math.clamp(share, WARNING_SECONDS_MIN, WARNING_SECONDS_MAX);
  }

  private Problem warning(Settings cluster, ZoneId zone, int others, Instant now) {
    var period = Objects.requireNonNull(scans.get(zone)).period();
    var begin = Instant.ofEpochSecond(period.beginSeconds());
    var end = Instant.ofEpochSecond(period.endSeconds());
    var problem =
        begin.isAfter(now)
            ? "are not valid before " + begin
            : (end.isBefore(now) ? "expired at " : "expire at ") + end;
    return new Problem(
            ProblemKind.SIGNATURES,
            "DNSSEC signatures of zone " + zone + andMore(others) + " " + problem,
            remedy(cluster, zone))
        .about("zone " + zone);
  }

  private static Remedy remedy(Settings cluster, ZoneId zone) {
    if (cluster.signedZone(zone).isPresent()) {
      return Remedy.of(
          "Check the clocks, the leader's log and ",
          ShellCommand.of("swarmctl dnssec status", zone));
    }
    return cluster.primarySource(zone).isPresent()
        ? Remedy.of(
            "Re-sign the zone on its primary server, and run ",
            ShellCommand.of("swarmctl zone refresh", zone))
        : Remedy.of(
            "The cluster does not sign this zone: load a newly signed version, or import the private keys with swarmctl dnssec import ZONE KEY-FILES");
  }

  @Override
  public void collect(MetricSamples samples) {
    summary.ifPresent(known -> {
      samples.add(Metric.SIGNATURES_SERVED_VALID, known.secondsLeft());
      samples.add(Metric.SIGNATURES_ZONES, known.expiring(), "expiring");
      samples.add(Metric.SIGNATURES_ZONES, known.invalid(), "invalid");
    });
  }
}
