package io.swarmdns.authority.xfrin;

import io.swarmdns.authority.client.DnsClient;
import io.swarmdns.authority.client.NoResponseException;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.client.TargetServer;
import io.swarmdns.authority.client.TransferFailed;
import io.swarmdns.authority.finding.Guard;
import io.swarmdns.authority.guard.EffectText;
import io.swarmdns.authority.jobs.JobContext;
import io.swarmdns.authority.state.ChangeSources;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.TransferSubmitter;
import io.swarmdns.authority.tsig.TsigSharedKey;
import io.swarmdns.authority.xfrin.ZoneRefresh.Outcome;
import io.swarmdns.proto.HistoryRecord.Source;
import io.swarmdns.proto.PrimaryContact;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.ValidityPeriod;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Refreshes a secondary zone from the primary servers listed in the cluster's settings, and
/// records the result. Thread-safe.
///
/// @param transfers limits the number of concurrent transfers
/// @param counts the number of refreshes, by result
record RefreshJob(
    JobContext context,
    SecondaryZones zones,
    DnsClient client,
    PrimaryProxies proxies,
    PrimaryReachability reachability,
    Semaphore transfers,
    Map<RefreshResult, Long> counts) {
  private static final Logger LOG = LoggerFactory.getLogger(RefreshJob.class);
  private static final int TRANSFERS_MAX = 32;

  RefreshJob(
      JobContext context,
      SecondaryZones zones,
      DnsClient client,
      PrimaryProxies proxies,
      PrimaryReachability reachability) {
    this(
        context,
        zones,
        client,
        proxies,
        reachability,
        new Semaphore(TRANSFERS_MAX),
        new ConcurrentHashMap<>());
  }

  /// Refreshes one zone and returns the result. Blocks.
  ///
  /// @param before the result of the previous refresh
  /// @param onReceived runs when the zone has arrived and the primary server is no longer needed
  PrimaryContact run(
      ZoneId zone,
      PrimarySource source,
      PrimaryContact before,
      GroupContext group,
      Runnable onReceived)
      throws InterruptedException {
    try {
      if (before.getAnswered() > 0 && before.getAnswered() != source.getAsked()) {
        // An operator has requested this refresh, so even unresponsive servers are queried.
        source.getAddressesList().stream()
            .map(ServerAddress::parse)
            .forEach(reachability::clearHoldDown);
      }
      boolean forced = before.getTaken() < source.getGiven();
      // A zone that the cluster has ever signed continues to use local serials. Switching back to
      // the primary server's serials could lower the serial, and this cluster's secondary servers
      // would then stop transferring the zone.
      // Before the first transfer, any signing state belongs to a deleted zone.
      boolean isSigned =
          context.cluster().signedZone(zone).isPresent()
              && (group.state().has(zone) || before.getConfirmedMillis() > 0);
      // The first transfer after a restore is forced, although no operator has requested it.
      boolean isRestored = before.getTaken() == 0;
      boolean hasOwnSerials = isSigned || (before.hasSerial() && (!forced || isRestored));
      var inlineSigned =
          hasOwnSerials
              ? Optional.of(
                  new InlineSignedZone(primarySerial(zone, before, group), group, context.locks()))
              : Optional.<InlineSignedZone>empty();
      var overrides =
          before.getAnswered() < source.getOverridden()
              ? List.of(Guard.MASS_DELETION.toString())
              : List.<String>of();
      var submitter =
          new TransferSubmitter(group, context.nameRegistry(group), context.random(), overrides);
      var outcome =
          new ZoneRefresh(this, zone, source, forced, submitter, inlineSigned, onReceived).run();
      log(zone, before, outcome);
      var result =
          outcome instanceof Outcome.Current current ? current.result() : RefreshResult.FAILED;
      counts.merge(result, 1L, Long::sum);
      return contact(zone, source, before, hasOwnSerials, outcome);
    } catch (RuntimeException e) {
      LOG.error("refresh of zone {} failed unexpectedly", zone, e);
      return before.toBuilder()
          .setFailure(ExceptionText.of(e))
          .setAnswered(source.getAsked())
          .build();
    }
  }

  /// Returns a zone's primary servers; empty if the zone's TSIG key does not exist.
  Optional<List<TargetServer>> primaries(PrimarySource source) {
    if (source.getKey().isEmpty()) {
      return Optional.of(TargetServer.primaries(source, Optional.empty()));
    }
    return TsigSharedKey.of(context.cluster(), DomainName.parse(source.getKey()))
        .map(key -> TargetServer.primaries(source, Optional.of(key)));
  }

  /// Queries a primary server for a zone's SOA record, and records whether the server is reachable.
  PrimaryProxies.RoutedAnswer querySoa(TargetServer primary, DomainName origin, OptionalInt known)
      throws TransferFailed, InterruptedException {
    try {
      var answer = proxies.querySoa(primary, origin, known);
      reachability.markReachable(primary.address());
      return answer;
    } catch (NoResponseException e) {
      reachability.unreachable(primary.address(), e.reason());
      throw e;
    } catch (TransferFailed e) {
      reachability.markReachable(primary.address());
      throw e;
    }
  }

  /// Returns the value for `PrimaryContact.expiry_millis` after a successful refresh. Only a
  /// transfer can shorten the running timer (RFC 7314 §4).
  private long expiryMillis(
      ZoneId zone, PrimaryContact before, Outcome.Current current, long nowMillis) {
    if (current.expireSeconds().isEmpty()) {
      return 0;
    }
    long end = nowMillis + 1_000 * current.expireSeconds().getAsLong();
    return current.result() == RefreshResult.UP_TO_DATE && before.getConfirmedMillis() <= nowMillis
        ? Math.max(end, zones.timers(zone).expiryMillis(before))
        : end;
  }

  /// Returns the primary server's serial for the local content. The serial is unknown after a
  /// forced recovery, because group 0 may record a transfer that the zone's own group has lost.
  static OptionalInt primarySerial(ZoneId zone, PrimaryContact contact, GroupContext group) {
    boolean isRecovered =
        group.state().history(zone).orElse(List.of()).stream()
            .takeWhile(step -> step.getTimeMillis() >= contact.getConfirmedMillis())
            .anyMatch(step -> ChangeSources.of(step) == Source.RECOVERY);
    return contact.hasSerial() && !isRecovered
        ? OptionalInt.of(contact.getSerial())
        : OptionalInt.empty();
  }

  private PrimaryContact contact(
      ZoneId zone,
      PrimarySource source,
      PrimaryContact before,
      boolean hasOwnSerials,
      Outcome outcome) {
    var after = before.toBuilder().setAnswered(source.getAsked());
    long now = zones.clock().millis();
    return switch (outcome) {
      case Outcome.Current current ->
          (hasOwnSerials ? after.setSerial(current.serial()) : after.clearSerial())
              .setConfirmedMillis(now)
              .setExpiryMillis(expiryMillis(zone, before, current, now))
              .setPrimary(current.primary().toString())
              .setTaken(source.getAsked())
              .setWarning(
                  current.result() == RefreshResult.UP_TO_DATE && current.warning().isEmpty()
                      ? before.getWarning()
                      : current.warning())
              .clearFailure()
              .clearHeld()
              .clearFailedMillis()
              .build();
      case Outcome.Failed(var reason, boolean isHeld) ->
          after
              .setHeld(isHeld || before.getHeld())
              .setFailure(after.getHeld() ? reason + expiry(zone, before) : reason)
              .setFailedMillis(before.getFailure().isEmpty() ? now : before.getFailedMillis())
              .build();
    };
  }

  /// Describes how long the version that is kept can be served.
  private String expiry(ZoneId id, PrimaryContact contact) {
    try (var zone = context.heldGroup(id).flatMap(group -> group.store().lease(id)).orElse(null)) {
      if (zone == null || contact.getConfirmedMillis() == 0) {
        return "";
      }
      var signatures =
          ValidityPeriod.of(zone.get(), client.clock().instant())
              .filter(_ -> context.cluster().signedZone(id).isEmpty());
      return "; the held version expires at "
          + EffectText.time(zones.timers(id).expiryMillis(contact))
          + signatures
              .map(period ->
                  ", and its first signature at " + Instant.ofEpochSecond(period.endSeconds()))
              .orElse("");
    }
  }

  private static void log(ZoneId zone, PrimaryContact before, Outcome outcome) {
    switch (outcome) {
      case Outcome.Current(var by, int serial, var fetched, var warning, _) -> {
        if (fetched != RefreshResult.UP_TO_DATE || !before.getFailure().isEmpty()) {
          LOG.atLevel(warning.isEmpty() ? Level.INFO : Level.WARN)
              .log(
                  "zone {} is up to date with primary server {}, serial {}{}{}",
                  zone,
                  by,
                  Integer.toUnsignedString(serial),
                  switch (fetched) {
                    case IXFR -> ", transferred by IXFR";
                    case AXFR -> ", transferred by AXFR";
                    case UP_TO_DATE, FAILED -> "";
                  },
                  warning.isEmpty() ? "" : ": " + warning);
        }
      }
      case Outcome.Failed(var reason, _) -> {
        if (!before.getFailure().startsWith(reason)) {
          LOG.warn("cannot refresh zone {} from its primary servers: {}", zone, reason);
        }
      }
    }
  }
}
