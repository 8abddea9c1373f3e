package io.swarmdns.authority.dnssec.operator;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.dnssec.ClusterSigner;
import io.swarmdns.authority.dnssec.DnssecOperations;
import io.swarmdns.authority.dnssec.KeyPregenerator;
import io.swarmdns.authority.dnssec.ManualKeys;
import io.swarmdns.authority.dnssec.MultiSignerKeys;
import io.swarmdns.authority.dnssec.RolloverTiming;
import io.swarmdns.authority.dnssec.SigningPolicyValues;
import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.ForeignKeysChange;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.offline.KeyRequest;
import io.swarmdns.zone.offline.KeyResponse;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.sign.SignatureEnds;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// Administrative operations for zones that have keys outside the cluster: an offline KSK, or the
/// keys of other providers in a multi-signer setup (RFC 8901). All methods block, and throw
/// [IllegalArgumentException] if the request is invalid.
public record ExternalKeyOperations(DnssecOperations zones) {
  /// Generates in advance the keys needed for the given period, and returns a signing request for
  /// the offline KSK.
  ///
  /// @param zone a zone that the cluster signs; the caller holds a lease
  /// @param online whether the next KSK will be stored in the cluster instead of offline
  public KeyRequest createKskRequest(String author, ZoneVersion zone, Duration time, boolean online)
      throws InterruptedException {
    var id = zone.id();
    requireReady(signed(id), online);
    long until = now() + time.toMillis();
    zones.change(
        author,
        id,
        before -> {
          var policy = cluster().signingPolicy(before);
          return new KeyPregenerator(zones.keys(), id, policy).generateUntil(before, until, online);
        });
    var signed = signed(id);
    // Use the policy's DNSKEY TTL, which might differ from the TTL in the current offline
    // signatures.
    var policy = cluster().signingPolicy(signed.toBuilder().clearOffline().build());
    var times = ClusterSigner.times(zone, policy, Instant.ofEpochMilli(now()));
    var waits = new RolloverTiming(signed, policy, SignatureEnds.of(zone).ttlSeconds());
    return new KskRequestBuilder(
            zone.origin(),
            signed,
            now() / 1_000 + 1,
            times.renewal() - times.now(),
            (waits.zoneExpiry(waits.dnskeyExpiry(now())) - now()) / 1_000)
        .build(until / 1_000, SigningPolicyValues.keyTtlSeconds(policy));
  }

  private static void requireReady(SignedZone zone, boolean online) {
    ManualKeys.requireAutomatic(zone, "keep the KSK offline");
    if (zone.getEnding() || zone.getStripping()) {
      throw new IllegalArgumentException(
          "cannot create a signing request: DNSSEC is being disabled for the zone");
    }
    if (online && !zone.hasOffline()) {
      throw new IllegalArgumentException(
          "cannot use --online: the zone's KSK is already stored in the cluster");
    }
    long here =
        zone.getKeysList().stream()
            .filter(key -> !key.getOffline() && ZoneKeys.signsKeys(key))
            .count();
    long algorithms = zone.getKeysList().stream().map(SigningKey::getAlgorithm).distinct().count();
    if (here + (online ? 1 : 0) > 1 || algorithms > 1) {
      throw new IllegalArgumentException(
          "a KSK or algorithm rollover is in progress: wait until swarmctl dnssec"
              + " keys shows only one key with a KSK STATE and only one algorithm");
    }
  }

  private long now() {
    return zones.keys().clock().millis();
  }

  private Settings cluster() {
    return zones.settings().state().settings();
  }

  private SignedZone signed(ZoneId zone) {
    return cluster().zoneKeys(zone).orElseThrow();
  }

  /// Imports the offline KSK's response to a signing request.
  ///
  /// @return false if the cluster does not sign the zone
  public boolean importKskResponse(String author, ZoneId zone, String text)
      throws InterruptedException {
    var response = new KskResponseImport(zone, KeyResponse.read(text), now());
    return zones.change(
        author, zone, before -> response.applyTo(before, cluster().signingPolicy(before)));
  }

  /// Changes the other providers' keys and name servers, or confirms that they publish the new
  /// ZSKs.
  ///
  /// @return false if the cluster does not sign the zone
  public boolean changeForeignKeys(String author, ZoneId zone, ForeignKeysChange change)
      throws InterruptedException {
    return zones.change(author, zone, before -> apply(change, before));
  }

  private SignedZone apply(ForeignKeysChange change, SignedZone before) {
    ManualKeys.requireAutomatic(before, "change foreign keys");
    var zone = before;
    if (change.getAddCount() > 0 || change.getRemoveCount() > 0) {
      zone = MultiSignerKeys.update(zone, change.getAddList(), change.getRemoveList());
    }
    if (change.getSetServers()) {
      var servers =
          change.getServersList().stream().map(text -> ServerAddress.parse(text).toString());
      zone =
          zone.toBuilder()
              .clearForeignServers()
              .addAllForeignServers(servers.distinct().toList())
              .build();
    }
    if (!change.getConfirm()) {
      return zone;
    }
    var awaited = MultiSignerKeys.awaited(zone);
    if (awaited.isEmpty()) {
      throw new IllegalArgumentException(
          "no new key of the zone is waiting for another operator; see swarmctl dnssec status");
    }
    return MultiSignerKeys.markPublished(zone, awaited, 0, now());
  }

  /// Returns a warning for each of the given keys that is the zone's own, and is therefore not
  /// added as a foreign key.
  public List<String> skippedKeys(ZoneId id, List<ByteString> add) {
    var zone = cluster().signedZone(id).orElse(SignedZone.getDefaultInstance());
    return add.stream()
        .filter(key -> MultiSignerKeys.isOwn(zone, key))
        .map(key ->
            "skipped key " + KeyData.tag(key.toByteArray()) + ", which is this cluster's own key")
        .toList();
  }
}
