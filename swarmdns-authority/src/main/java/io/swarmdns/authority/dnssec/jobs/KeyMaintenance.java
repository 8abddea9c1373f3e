package io.swarmdns.authority.dnssec.jobs;

import io.swarmdns.authority.dnssec.KeyPropagation;
import io.swarmdns.authority.dnssec.KeyRollover;
import io.swarmdns.authority.dnssec.KeyStepCheck;
import io.swarmdns.authority.dnssec.LoweredTtls;
import io.swarmdns.authority.dnssec.OfflineKskRollover;
import io.swarmdns.authority.dnssec.ParentDsMonitor;
import io.swarmdns.authority.dnssec.RolloverStep;
import io.swarmdns.authority.dnssec.SharedKeyOverlays;
import io.swarmdns.authority.dnssec.SigningPolicyValues;
import io.swarmdns.authority.dnssec.ZoneKeyGenerator;
import io.swarmdns.authority.dnssec.keys.HsmZoneKeys;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.system.TrustedTime;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.DueSignatures;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Advances the key rollovers of a signed zone whose signatures are up to date. Blocks.
///
/// @param cluster supplies the cluster's settings
/// @param keys generates keys and gives access to the HSM
/// @param parent reads the parent zone's DS records
/// @param safety refuses steps that would make the zone bogus
/// @param propagation delays rollovers while name servers lag
/// @param bootstrapping publishes the signaling records for a zone's first DS record (RFC 9615)
public record KeyMaintenance(
    Supplier<Settings> cluster,
    SignedZoneWriter writer,
    ZoneKeyGenerator keys,
    ParentDsMonitor parent,
    KeyStepCheck safety,
    KeyPropagation propagation,
    DnssecBootstrapping bootstrapping) {
  private static final Duration SOON = SigningJob.SOON;
  private static final Duration RETRY = SigningJob.RETRY;

  /// The maximum polling interval while a rollover waits for an event that has no fixed time.
  private static final Duration WAIT_POLL = Duration.ofMinutes(1);

  /// Takes all rollover steps that are due.
  ///
  /// @param zone a version on which the caller holds a lease
  /// @param due the result of a scan of `zone`
  /// @return the delay until the next step
  Duration advance(
      ZoneVersion zone,
      SharedKeyOverlays overlays,
      SignedZone setting,
      DueSignatures due,
      GroupContext group)
      throws InterruptedException {
    var policy = cluster.get().signingPolicy(setting);
    var trusted = keys.clock().trustedTime();
    long now = trusted.map(TrustedTime::millis).orElseGet(keys.clock()::millis);
    int ttl = Math.max(due.ttlSeconds(), overlays.ttlSeconds());
    var lowered = LoweredTtls.of(overlays.replacedTtls(), ttl, setting, cluster.get(), now);
    var held = trusted.isEmpty() ? setting : propagation.check(zone, group, setting, lowered, now);
    if (held.equals(setting)) {
      held = propagation.servers().checkOtherSigners(zone.id(), setting, keys.clock());
    }
    if (!held.equals(setting)) {
      return writer.change(zone.id(), setting, Optional.of(held)) ? SOON : RETRY;
    }
    var checked = parent.update(zone.id(), setting, policy);
    var inputs =
        new KeyRollover.Inputs(
            keys.clock().millis(),
            Math.max(ttl, lowered.dataSeconds()),
            due.unsettled(),
            lowered.dnskeySeconds());
    // The queries above can take seconds, so the clock is checked again.
    var stillTrusted = trusted.flatMap(_ -> keys.clock().trustedTime());
    var proposed =
        stillTrusted.isPresent()
            ? nextState(zone, checked, policy, inputs, stillTrusted.get())
            : KeyRollover.nextWithoutWaits(checked, policy, inputs);
    var next = safety.apply(zone, checked, proposed);
    // Delete the HSM keys that were generated for a refused step.
    HsmZoneKeys.deleteRetired(zone.id(), proposed, next, cluster.get(), keys.sealer().hsm());
    bootstrapping.updateSignals(zone, setting, policy);
    if (!next.equals(setting)) {
      return changeKeys(zone.id(), setting, next);
    }
    return Stream.of(
            KeyPropagation.untilDue(next, lowered, policy, now), untilNextStep(next, policy, ttl))
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }

  private SignedZone nextState(
      ZoneVersion zone,
      SignedZone setting,
      SigningPolicy policy,
      KeyRollover.Inputs inputs,
      TrustedTime now) {
    return setting.hasOffline()
        ? new OfflineKskRollover(zone.origin(), policy, inputs).next(setting, now)
        : KeyRollover.next(keys.rollIfDue(zone.id(), setting, policy), policy, inputs, now);
  }

  /// Commits the next state of the zone's keys. On success, deletes the retired keys from the HSM.
  /// If a concurrent change was committed first, deletes the newly generated keys instead, because
  /// they are now unused.
  private Duration changeKeys(ZoneId zone, SignedZone before, SignedZone next)
      throws InterruptedException {
    var hsm = keys.sealer().hsm();
    return switch (writer.tryChange(zone, before, Optional.of(next))) {
      case COMMITTED -> {
        HsmZoneKeys.deleteRetired(zone, before, next, cluster.get(), hsm);
        yield SOON;
      }
      case SUPERSEDED -> {
        HsmZoneKeys.deleteRetired(zone, next, before, cluster.get(), hsm);
        yield SOON;
      }
      case FAILED -> RETRY;
    };
  }

  /// Restarts the waiting periods of a zone's keys just before the zone is first signed. The DS
  /// record must not be added until unsigned answers have expired from caches, so the wait must
  /// count from the actual signing. Signing can happen long after the operator's request if there
  /// was no leader or the keys were unusable.
  ///
  /// @return false if the settings change failed
  boolean restartTimers(ZoneId zone, SignedZone setting) throws InterruptedException {
    long now = keys.clock().millis();
    var next = KeyPropagation.restartTimers(setting, now - RETRY.toMillis(), now);
    return next.equals(setting) || writer.change(zone, setting, Optional.of(next));
  }

  private Duration untilNextStep(SignedZone zone, SigningPolicy policy, int zoneTtlSeconds) {
    var step = RolloverStep.of(zone, policy, zoneTtlSeconds);
    if (step.isEmpty()) {
      return JobScheduler.NEVER;
    }
    // While the step waits for the parent zone or an operator, poll at least once per DNSKEY TTL.
    long pollSeconds = Math.min(WAIT_POLL.toSeconds(), SigningPolicyValues.keyTtlSeconds(policy));
    long left = step.get().atMillis() - keys.clock().millis();
    return left > 0 ? Duration.ofMillis(left + 1) : Duration.ofSeconds(pollSeconds);
  }
}
