package io.swarmdns.authority.dnssec;

import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SignedZone.CachedTtl;
import io.swarmdns.proto.SigningKey.Duty;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.proto.SigningPolicy;
import java.util.List;
import java.util.Optional;

/// Computes the times of rollover steps. A key state ends when the records from before that state
/// have expired from all resolver caches (RFC 7583).
///
/// @param zoneTtlSeconds the largest TTL in the zone, if known
public record RolloverTiming(SignedZone zone, SigningPolicy policy, int zoneTtlSeconds) {
  public static final long NEVER = Long.MAX_VALUE;

  private static final long MILLIS = 1_000;

  /// The TTL assumed for the parent's DS records if the real TTL is unknown.
  static final int PARENT_TTL_SECONDS = 86_400;

  /// The end of a wait, and the TTL that determines it.
  private record End(long millis, int ttlSeconds) {}

  private int propagationSeconds() {
    return Math.max(SigningPolicyValues.propagationSeconds(policy), zone.getPropagationSeconds());
  }

  /// Returns the time at which replaced records have expired from all caches.
  ///
  /// @param since the time of the replacement; 0 for an expedited rollover, which does not wait
  private End cacheExpiry(long since, int ttlSeconds, CachedTtl known) {
    if (since == 0) {
      return new End(0, 0);
    }
    long propagated = since + MILLIS * propagationSeconds();
    long ofCurrent = propagated + MILLIS * ttlSeconds;
    long longest = propagated + MILLIS * known.getSeconds();
    long ofKnown = known.getUntilMillis() > 0 ? Math.min(longest, known.getUntilMillis()) : longest;
    return ofKnown > ofCurrent
        ? new End(ofKnown, known.getSeconds())
        : new End(ofCurrent, ttlSeconds);
  }

  CacheExpiry dnskeyWait(long since) {
    var end = cacheExpiry(since, SigningPolicyValues.keyTtlSeconds(policy), zone.getKeyTtl());
    return new CacheExpiry(end.millis(), 0, end.ttlSeconds(), 0, propagationSeconds());
  }

  /// Returns the time at which a DNSKEY RRset that was replaced at `since` has expired from caches.
  public long dnskeyExpiry(long since) {
    return dnskeyWait(since).millis();
  }

  CacheExpiry zoneWait(long since) {
    var end = cacheExpiry(since, zoneTtlSeconds, zone.getZoneTtl());
    return new CacheExpiry(end.millis(), end.ttlSeconds(), 0, 0, propagationSeconds());
  }

  /// Returns the time at which any record that was replaced at `since` has expired from caches.
  public long zoneExpiry(long since) {
    return zoneWait(since).millis();
  }

  private int parentTtlSeconds() {
    return zone.getParentTtlSeconds() == 0 ? PARENT_TTL_SECONDS : zone.getParentTtlSeconds();
  }

  private CacheExpiry dsWait() {
    var end =
        cacheExpiry(zone.getParentMillis(), parentTtlSeconds(), CachedTtl.getDefaultInstance());
    return new CacheExpiry(end.millis(), 0, 0, end.ttlSeconds(), propagationSeconds());
  }

  /// Returns the time at which the parent's previous DS RRset has expired from caches.
  public long dsExpiry() {
    return dsWait().millis();
  }

  CacheExpiry trustWait() {
    var keys = dnskeyWait(zone.getParentMillis() + MILLIS * parentTtlSeconds());
    return new CacheExpiry(
        keys.millis(), 0, keys.dnskeyTtlSeconds(), parentTtlSeconds(), propagationSeconds());
  }

  /// Returns the time after which no resolver expects the zone to be signed, once the parent zone
  /// has removed the DS records. The wait includes the DNSKEY TTL, because a resolver trusts
  /// validated keys while they are cached.
  public long trustExpiry() {
    return trustWait().millis();
  }

  /// Returns the earliest time at which the DS record of a new KSK should be submitted to the
  /// parent zone. Returns [#NEVER] while an earlier DS change is unfinished, because an operator
  /// who confirmed that change a second time would otherwise appear to confirm the new DS record.
  /// An expedited rollover does not wait.
  ///
  /// @param coming the state of the new key's KSK role
  long dsSubmitTime(Duty coming) {
    return dsSubmitWait(coming).map(CacheExpiry::millis).orElse(NEVER);
  }

  Optional<CacheExpiry> dsSubmitWait(Duty coming) {
    long since = coming.getSinceMillis();
    if (since == 0) {
      return Optional.of(CacheExpiry.PASSED);
    }
    if (!zone.getManual() && hasKskIn(Stage.WANTED, Stage.REPLACED)) {
      return Optional.empty();
    }
    // A zone's first KSK must also wait until unsigned answers have expired from caches.
    var published =
        hasKskIn(Stage.ACTIVE) ? dnskeyWait(since) : dnskeyWait(since).orLater(zoneWait(since));
    return Optional.of(published.orLater(dsWait()));
  }

  /// Returns the time at which an old KSK can be removed. By then, caches hold neither the old
  /// key's DS record nor a DNSKEY RRset that is signed only by the old key.
  ///
  /// @param replaced the state of the old key's KSK role
  long kskRemovalTime(Duty replaced) {
    return kskRemovalWait(replaced).millis();
  }

  CacheExpiry kskRemovalWait(Duty replaced) {
    return dsWait().orLater(dnskeyWait(replaced.getSinceMillis()));
  }

  private boolean hasKskIn(Stage... stages) {
    return zone.getKeysList().stream()
        .anyMatch(key -> List.of(stages).contains(key.getEntry().getStage()));
  }
}
