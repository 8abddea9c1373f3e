package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.ReplacedTtl;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SignedZone.CachedTtl;
import io.swarmdns.proto.SigningKey;
import java.util.List;
import java.util.stream.LongStream;

/// The lowered TTLs of a zone that are not yet known to have reached every name server. Such a TTL
/// counts as still being served, because a lagging server continues to fill caches with it.
///
/// @param pending the replaced TTLs that exceed the current ones
public record LoweredTtls(List<ReplacedTtl> pending) {
  /// @param replaced the TTLs of the RRsets that the zone no longer serves
  /// @param zoneTtlSeconds the largest TTL that the zone has now
  public static LoweredTtls of(
      List<ReplacedTtl> replaced,
      int zoneTtlSeconds,
      SignedZone zone,
      Settings cluster,
      long nowMillis) {
    var policy = cluster.signingPolicy(zone);
    int keyTtl = SigningPolicyValues.keyTtlSeconds(policy);
    long propagation = SigningPolicyValues.propagationSeconds(policy);
    // Propagation is not tracked before the zone has keys. A
    // TTL from such a time is pending until it would have expired, or while some server lags.
    long created =
        zone.getKeysList().stream().mapToLong(SigningKey::getCreatedMillis).min().orElse(0);
    long trackedSince = zone.getLaggingServersCount() > 0 ? 0 : created;
    return new LoweredTtls(
        replaced.stream()
            .filter(ttl -> ttl.getSeconds() > (ttl.getDnskey() ? keyTtl : zoneTtlSeconds))
            .filter(ttl -> ttl.getTimeMillis() > KeyPropagation.propagatedMillis(zone, nowMillis))
            .filter(ttl ->
                ttl.getTimeMillis() >= trackedSince
                    || ttl.getTimeMillis() + 1_000 * (ttl.getSeconds() + propagation) > nowMillis)
            .toList());
  }

  public int dnskeySeconds() {
    return pending.stream()
        .filter(ReplacedTtl::getDnskey)
        .mapToInt(ReplacedTtl::getSeconds)
        .reduce(0, Math::max);
  }

  public int dataSeconds() {
    return pending.stream()
        .filter(ttl -> !ttl.getDnskey())
        .mapToInt(ReplacedTtl::getSeconds)
        .reduce(0, Math::max);
  }

  /// Returns the times at which the TTLs were lowered.
  LongStream times() {
    return pending.stream().mapToLong(ReplacedTtl::getTimeMillis);
  }

  /// Returns `known`, extended to cover records with the given TTL that were served until
  /// `servedMillis`.
  static CachedTtl extend(CachedTtl known, int seconds, long servedMillis) {
    if (seconds == 0 || known.getUntilMillis() == 0 && known.getSeconds() >= seconds) {
      return known;
    }
    return CachedTtl.newBuilder()
        .setSeconds(Math.max(known.getSeconds(), seconds))
        .setUntilMillis(Math.max(known.getUntilMillis(), servedMillis + 1_000L * seconds))
        .build();
  }
}
