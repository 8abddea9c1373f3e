package io.swarmdns.authority.dnssec;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.offline.KeyRequest;
import io.swarmdns.zone.offline.KeyResponse;
import io.swarmdns.zone.sign.SignatureEnds;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// What people do with zones whose keys are not all in the swarm: the KSK is kept outside, or
/// others sign the zone, too. Blocks. All say what does not fit by an [IllegalArgumentException].
public record ExternalKeyOperations(DnssecOperations zones) {
  /// Makes the keys that come by then, and writes down what is to be signed outside.
  ///
  /// @param zone signed by the swarm; held meanwhile
  /// @param online whether the KSK that comes next is one of the swarm's
  public KeyRequest createKskRequest(String author, ZoneVersion zone, Duration time, boolean online)
      throws InterruptedException {
    var origin = zone.origin();
    requireReady(signed(origin), online);
    long until = now() + time.toMillis();
    zones.change(
        author,
        origin,
        before -> {
          var policy = cluster().signingPolicy(before);
          return new KeyPregenerator(zones.keys(), origin, policy)
              .generateUntil(before, until, online);
        });
    var signed = signed(origin);
    // What is signed by now may have another TTL than the policy wants.
    var policy = cluster().signingPolicy(signed.toBuilder().clearOffline().build());
    var times = ClusterSigner.times(zone, policy, Instant.ofEpochMilli(now()));
    var waits = new RolloverTiming(signed, policy, SignatureEnds.of(zone).ttlSeconds());
    return new KskRequestBuilder(
            origin,
            signed,
            now() / 1_000 + 1,
            times.renewal() - times.now(),
            (waits.zoneExpiry(waits.dnskeyExpiry(now())) - now()) / 1_000)
        .build(until / 1_000, SigningPolicyValues.keyTtlSeconds(policy));
  }

  private static void requireReady(SignedZone zone, boolean online) {
    if (zone.getEnding() || zone.getStripping()) {
      throw new IllegalArgumentException("the zone is to be signed no more");
    }
    if (online && !zone.hasOffline()) {
      throw new IllegalArgumentException("the zone's KSK is in the swarm already");
    }
    long here =
        zone.getKeysList().stream()
            .filter(key -> !key.getOffline() && ZoneKeys.signsKeys(key))
            .count();
    long algorithms = zone.getKeysList().stream().map(SigningKey::getAlgorithm).distinct().count();
    if (here + (online ? 1 : 0) > 1 || algorithms > 1) {
      throw new IllegalArgumentException(
          "keys are being replaced at this moment: wait until swarmctl dnssec keys shows one at the"
              + " parent, and one algorithm");
    }
  }

  private long now() {
    return zones.keys().clock().millis();
  }

  private Settings cluster() {
    return zones.settings().state().settings();
  }

  private SignedZone signed(DomainName origin) {
    return cluster().signedZone(origin).orElseThrow();
  }

  /// Takes what was signed outside.
  ///
  /// @return false when the zone is not signed here
  public boolean importKskResponse(String author, DomainName origin, String text)
      throws InterruptedException {
    var response = new KskResponseImport(origin, KeyResponse.read(text), now());
    return zones.change(
        author, origin, before -> response.applyTo(before, cluster().signingPolicy(before)));
  }

  /// Shows keys of others who sign the zone, or does so no more.
  ///
  /// @return false when the zone is not signed here
  public boolean changeForeignKeys(
      String author, DomainName origin, List<ByteString> add, List<ByteString> remove)
      throws InterruptedException {
    return zones.change(author, origin, before -> MultiSignerKeys.update(before, add, remove));
  }
}
