package io.swarmdns.authority.dnssec;

import com.google.protobuf.ByteString;
import io.swarmdns.proto.OfflineSignatures;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.offline.KeyRequest;
import io.swarmdns.zone.offline.KeyRequest.Role;
import io.swarmdns.zone.offline.KeyResponse;
import java.time.Instant;
import java.util.Arrays;
import java.util.stream.Stream;

/// What KSKs outside the swarm have signed comes back.
record KskResponseImport(DomainName origin, KeyResponse response, long nowMillis) {
  private KeyRequest request() {
    return response.request();
  }

  /// The zone with these signatures, and with the KSK where that is new.
  ///
  /// @throws IllegalArgumentException where they do not fit
  SignedZone applyTo(SignedZone zone, SigningPolicy policy) {
    requireCurrent(zone);
    var next = zone.toBuilder().setOffline(signatures());
    for (byte[] ksk : request().of(Role.KSK)) {
      if (zone.getKeysList().stream().noneMatch(key -> isOffline(key, ksk))) {
        next.addKeys(OfflineKsks.key(ksk, Stage.COMING, nowMillis));
      }
    }
    if (!OfflineKsks.haveSigned(origin, next.build(), policy, nowMillis)) {
      throw new IllegalArgumentException(
          "is for other keys than the zone has by now: "
              + "write another request with swarmctl dnssec request "
              + origin);
    }
    return next.build();
  }

  private void requireCurrent(SignedZone zone) {
    if (!request().zone().equals(origin)) {
      throw new IllegalArgumentException("is for the zone " + request().zone());
    }
    if (request().untilSeconds() * 1_000 <= nowMillis) {
      throw new IllegalArgumentException(
          "has expired at " + Instant.ofEpochSecond(request().untilSeconds()));
    }
    if (request().writtenSeconds() * 1_000 < zone.getOffline().getRequestedMillis()) {
      throw new IllegalArgumentException(
          "is older than the one that counts, which answers a request of "
              + Instant.ofEpochMilli(zone.getOffline().getRequestedMillis()));
    }
    for (var key : zone.getKeysList()) {
      if (key.getOffline()
          && ksks().noneMatch(data -> isOffline(key, data))
          && ZoneKeys.signsKeys(key)) {
        throw new IllegalArgumentException(
            "is signed by another KSK than the zone's, which has the tag " + ZoneKeys.tag(key));
      }
    }
  }

  private Stream<byte[]> ksks() {
    return Stream.of(Role.KSK, Role.FORMER_KSK).flatMap(role -> request().of(role).stream());
  }

  private static boolean isOffline(SigningKey key, byte[] data) {
    return key.getOffline() && Arrays.equals(ZoneKeys.dnskeyRdata(key), data);
  }

  private OfflineSignatures signatures() {
    var signatures =
        OfflineSignatures.newBuilder()
            .setRequestedMillis(request().writtenSeconds() * 1_000)
            .setUntilMillis(request().untilSeconds() * 1_000)
            .setTtlSeconds(request().ttlSeconds());
    for (var each : response.signatures()) {
      signatures.addSignatures(
          OfflineSignatures.Signature.newBuilder()
              .setRecords(OfflineKsks.hash(each.signer(), each.type(), each.records()))
              .setData(ByteString.copyFrom(each.data())));
    }
    return signatures.build();
  }
}
