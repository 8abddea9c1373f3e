package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.proto.KeysAtServer;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningKey.Duty;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Delays a key rollover until every name server serves the new records. Each rollover step has a
/// waiting period, which assumes that a change reaches all servers within the policy's propagation
/// delay. The servers are checked when that delay has passed. If one is still out of date, the
/// waiting period restarts. Otherwise the result is recorded, so that a server that fails later,
/// with the new records, does not delay the step.
public record KeyPropagation(DnskeyCheck servers) {
  private static final Logger LOG = LoggerFactory.getLogger(KeyPropagation.class);
  private static final Set<Stage> ZSK_TRANSITIONS =
      Set.of(Stage.EARLY, Stage.COMING, Stage.REPLACED, Stage.LATE);

  /// Returns the start time of each key state that is waiting for propagation. A start time of 0
  /// marks an expedited state and is omitted.
  static LongStream stateStartTimes(SignedZone zone) {
    return zone.getKeysList().stream()
        .flatMapToLong(key -> {
          long zskSince = isPropagating(key.getZone()) ? key.getZone().getSinceMillis() : 0;
          long kskSince = isKskPropagating(key) ? key.getEntry().getSinceMillis() : 0;
          var manual = key.getManual();
          return LongStream.of(
              zskSince, kskSince, manual.getPublishedMillis(), manual.getSigningMillis());
        })
        .filter(since -> since > 0);
  }

  private static boolean isPropagating(Duty duty) {
    boolean mustSettle = duty.getStage() == Stage.EARLY || duty.getStage() == Stage.REPLACED;
    return ZSK_TRANSITIONS.contains(duty.getStage()) && (duty.getSettled() || !mustSettle);
  }

  private static boolean isKskPropagating(SigningKey key) {
    return key.getEntry().getStage() == Stage.COMING || key.getEntry().getStage() == Stage.REPLACED;
  }

  /// Returns the time until which all changes of the zone are known to have reached every server. A
  /// time in the future was recorded with a wrong clock, and proves nothing.
  public static long propagatedMillis(SignedZone zone, long nowMillis) {
    return zone.getPropagatedMillis() <= nowMillis ? zone.getPropagatedMillis() : 0;
  }

  /// Returns the time until the next propagation delay ends, or [JobScheduler#NEVER] if all have
  /// ended.
  public static Duration untilDue(
      SignedZone zone, LoweredTtls lowered, SigningPolicy policy, long nowMillis) {
    long propagationMillis = 1_000L * SigningPolicyValues.propagationSeconds(policy);
    return LongStream.concat(stateStartTimes(zone), lowered.times())
        .map(since -> since + propagationMillis - nowMillis)
        .filter(left -> left > 0)
        .min()
        .stream()
        .mapToObj(left -> Duration.ofMillis(left + 1))
        .findFirst()
        .orElse(JobScheduler.NEVER);
  }

  /// Checks the name servers if the propagation delay of a key state or a lowered TTL has ended,
  /// and returns the signing state with the result.
  ///
  /// @param zone a version on which the caller holds a lease
  public SignedZone check(
      ZoneVersion zone, GroupContext group, SignedZone setting, LoweredTtls lowered, long nowMillis)
      throws InterruptedException {
    var cluster = servers.cluster().get();
    long before =
        nowMillis - 1_000L * SigningPolicyValues.propagationSeconds(cluster.signingPolicy(setting));
    long checked = propagatedMillis(setting, nowMillis);
    LongPredicate isDue = since -> since > checked && since <= before;
    boolean isWaiting = stateStartTimes(setting).anyMatch(isDue);
    if (!isWaiting && lowered.times().noneMatch(isDue)) {
      return stateStartTimes(setting).anyMatch(since -> since > checked)
          ? setting
          : setting.toBuilder().clearLaggingServers().build();
    }
    var lagging = lagging(zone, group, before);
    if (lagging.isEmpty()) {
      return withPropagated(setTimers(setting, isDue, before), lowered, before, nowMillis);
    }
    if (!isWaiting) {
      return setting;
    }
    for (var server : lagging) {
      LOG.warn("{}", LaggingServers.problem(cluster, server, List.of(zone.id())).text());
    }
    return setTimers(setting, isDue, nowMillis).toBuilder()
        .clearLaggingServers()
        .addAllLaggingServers(lagging)
        .build();
  }

  private Set<String> lagging(ZoneVersion zone, GroupContext group, long sinceMillis)
      throws InterruptedException {
    var nodes = new LaggingServers(servers.cluster().get(), zone.id());
    var lagging = new TreeSet<>(nodes.nodesBehind(group));
    try (var overlays = new SharedKeyOverlays(group, zone.id())) {
      for (var each : Stream.concat(Stream.of(zone), overlays.versions().stream()).toList()) {
        var history = group.state().history(each.id()).orElse(List.of());
        servers.query(each, history, sinceMillis).stream()
            .filter(KeysAtServer::getLags)
            .forEach(server -> lagging.add(server.getServer()));
      }
    }
    return lagging;
  }

  /// Records that all servers have the changes made until `changedMillis`. A server may have caught
  /// up only just now, so cached records expire one TTL after `nowMillis`.
  private static SignedZone withPropagated(
      SignedZone zone, LoweredTtls lowered, long changedMillis, long nowMillis) {
    int delaySeconds = (int) ((nowMillis - changedMillis) / 1_000);
    return zone.toBuilder()
        .setPropagatedMillis(changedMillis)
        .setPropagationSeconds(Math.max(zone.getPropagationSeconds(), delaySeconds))
        .clearLaggingServers()
        .setKeyTtl(LoweredTtls.extend(zone.getKeyTtl(), lowered.dnskeySeconds(), nowMillis))
        .setZoneTtl(LoweredTtls.extend(zone.getZoneTtl(), lowered.dataSeconds(), nowMillis))
        .build();
  }

  /// Sets the start time to `nowMillis` for each propagating key state that began at or before
  /// `before`.
  public static SignedZone restartTimers(SignedZone setting, long before, long nowMillis) {
    return setTimers(setting, since -> since > 0 && since <= before, nowMillis);
  }

  private static SignedZone setTimers(SignedZone setting, LongPredicate which, long sinceMillis) {
    var next = setting.toBuilder();
    for (var key : next.getKeysBuilderList()) {
      if (isPropagating(key.getZone()) && which.test(key.getZone().getSinceMillis())) {
        key.getZoneBuilder().setSinceMillis(sinceMillis);
      }
      if (isKskPropagating(key.build()) && which.test(key.getEntry().getSinceMillis())) {
        key.getEntryBuilder().setSinceMillis(sinceMillis);
      }
      if (which.test(key.getManual().getPublishedMillis())) {
        key.getManualBuilder().setPublishedMillis(sinceMillis);
      }
      if (which.test(key.getManual().getSigningMillis())) {
        key.getManualBuilder().setSigningMillis(sinceMillis);
      }
    }
    return next.build();
  }
}
