package io.swarmdns.authority.alias;

import io.swarmdns.authority.settings.SourcePlans;
import io.swarmdns.proto.AliasStatus;
import io.swarmdns.proto.AliasStatusRequest;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The outcome of the leader's last update of each zone's ALIAS records. Thread-safe.
final class AliasResults {
  private static final Logger LOG = LoggerFactory.getLogger(AliasResults.class);
  private static final int REPORTED_MAX = 10;

  private record ZoneResult(
      int serial, Set<DomainName> pending, Map<DomainName, AliasStatus.Failure> failures) {}

  private final InstantSource clock;
  private final Map<ZoneId, ZoneResult> zones = new HashMap<>();

  AliasResults(InstantSource clock) {
    this.clock = clock;
  }

  /// Call this after the addresses are committed.
  ///
  /// @param serial the serial of the version that the update has read
  synchronized void put(ZoneId zone, int serial, AliasUpdate update) {
    var before = Optional.ofNullable(zones.remove(zone)).map(ZoneResult::failures).orElse(Map.of());
    var failures = new TreeMap<DomainName, AliasStatus.Failure>();
    update
        .failures()
        .forEach((owner, reason) -> {
          var known = before.get(owner);
          failures.put(
              owner,
              (known == null ? failure(owner) : known.toBuilder()).setReason(reason).build());
          if (known == null) {
            LOG.warn(
                "resolving the ALIAS record of {} failed and will be retried: {}",
                SourcePlans.describe(zone, owner),
                reason);
          }
        });
    if (!update.names().isEmpty()) {
      zones.put(zone, new ZoneResult(serial, update.pending(), failures));
      before.keySet().stream()
          .filter(owner -> !failures.containsKey(owner) && !update.pending().contains(owner))
          .forEach(owner ->
              LOG.info(
                  "the ALIAS record of {} no longer fails", SourcePlans.describe(zone, owner)));
    }
    notifyAll();
  }

  private AliasStatus.Failure.Builder failure(DomainName owner) {
    return AliasStatus.Failure.newBuilder()
        .setOwner(owner.toString())
        .setSinceMillis(clock.millis());
  }

  synchronized List<AliasJob.Failure> failures() {
    return zones.entrySet().stream()
        .filter(zone -> !zone.getValue().failures().isEmpty())
        .sorted(Map.Entry.comparingByKey())
        .flatMap(zone ->
            zone.getValue().failures().entrySet().stream()
                .map(each -> describe(zone.getKey(), each.getKey(), each.getValue())))
        .toList();
  }

  private static AliasJob.Failure describe(
      ZoneId zone, DomainName owner, AliasStatus.Failure failure) {
    var since = Instant.ofEpochMilli(failure.getSinceMillis()).truncatedTo(ChronoUnit.SECONDS);
    return new AliasJob.Failure(
        owner,
        "%s: %s (since %s)"
            .formatted(SourcePlans.describe(zone, owner), failure.getReason(), since));
  }

  /// Waits until the requested records have been looked up, and returns their failures. Returns
  /// empty if no update has seen the requested serial in time.
  synchronized Optional<List<AliasStatus.Failure>> await(
      ZoneId zone, AliasStatusRequest request, Duration timeout) throws InterruptedException {
    Predicate<DomainName> isWanted =
        owner ->
            request.getOwnersCount() == 0 || request.getOwnersList().contains(owner.toString());
    long deadline = System.nanoTime() + timeout.toNanos();
    while (true) {
      var result =
          Optional.ofNullable(zones.get(zone))
              .filter(each -> each.serial() - request.getSerial() >= 0);
      long leftNanos = deadline - System.nanoTime();
      if (leftNanos <= 0
          || result.filter(each -> each.pending().stream().noneMatch(isWanted)).isPresent()) {
        return result.map(each -> failures(each, isWanted));
      }
      TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
    }
  }

  private List<AliasStatus.Failure> failures(ZoneResult result, Predicate<DomainName> isWanted) {
    var all = new TreeMap<>(result.failures());
    result
        .pending()
        .forEach(owner ->
            all.put(
                owner,
                failure(owner).setReason("the lookup of the target has not finished").build()));
    all.keySet().removeIf(isWanted.negate());
    return all.values().stream().limit(REPORTED_MAX).toList();
  }
}
